"""Random programs, several statements long, against plain Python: as actions, initial states and invariants."""

import random
import re
from collections import Counter

import plain_python as py
import pytest
from random_programs import BOOL, Program

from tidegauge.model import language as tg
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language.staging.draft import draft_of

FILE = "<program>"
NODE = tg.Scalarset("Node", 2)
NAMES = vars(tg) | {
    "neg": lambda truth: ~truth,
    "allow_overwriting": lambda: draft_of("the test").allow_overwriting(),
}
#: Why docs/language.md lets staging refuse a program without looking at a state.
REFUSALS = (
    "which is outside|is never in|which ranges over|told apart|assigned a second time|was replaced|"
    "Let both ranges begin|limited to 1,024"
)


def scalar(values):
    if isinstance(values[0], bool):
        return tg.Bool()
    if values[0] is None:
        return tg.Option(scalar(values[1:]))
    return NODE if "A" in values else tg.Range(values[0], values[-1])


def domain(kind):
    match kind:
        case ("scalar", values):
            return scalar(values)
        case ("set", values):
            return tg.Set(scalar(values))
        case ("map", keys, entry):
            return tg.Map(scalar(keys), domain(entry))
        case ("seq", element, capacity):
            return tg.Sequence(domain(element), capacity)
    return tg.Record(**{name: domain(part) for name, part in kind[1].items()})


def cells(kind, value):
    match kind:
        case ("scalar", values):
            return [-1 if value is None and "A" in values else scalar(values).code_of(value)]
        case ("set", values):
            return [int(each in value) for each in values]
        case ("map", keys, entry):
            return [code for key in keys for code in cells(entry, value[key])]
        case ("seq", element, capacity):
            padded = [*value, *[py.lowest(element)] * (capacity - len(value))]
            return [len(value), *(code for each in padded for code in cells(element, each))]
    return [code for name, part in kind[1].items() for code in cells(part, value[name])]


def function(program, names):
    scope, text = dict(names), "\n    ".join(["def run(s, p=True):", *program.lines])
    exec(compile(text if "when" in names else text.replace("with when(", "if ("), FILE, "exec"), scope)
    return scope["run"]


def in_python(program, run, values, p, rng):
    """The outcomes that the language may have, the preferred one first."""
    notes = py.Run(rng)
    state = py.built(notes, program.whole, values)
    try:
        result = run(state, p)
    except py.Disabled:
        return ["disabled", *["error"] * bool(notes.excuses or notes.errors)]
    except IndexError:
        return ["error"]
    except TypeError:  # arithmetic with none, which was assigned to a number
        assert notes.excuses
        return ["error", "disabled"]
    if notes.errors or not py.fits(program.whole, state):
        return ["error"]
    return [tuple(cells(program.whole, state)) if result is None else result, *["error"] * bool(notes.excuses)]


def has_line(error, program):
    return error.where is not None and error.where.file == FILE and 1 < error.where.line <= len(program.lines) + 1


def stepped(program, protocol, state, p):
    step = next((each for each in protocol.steps if each.arguments == (p,)), None)
    if step is None or not tg.evaluate(step.enabled, state):
        return "disabled"
    try:
        return tg.apply(protocol, step, state)
    except ModelFault as fault:
        assert has_line(fault, program)  # noqa: PT017  # only some programs fail
        return "error"


def started(program, run, variables, values):
    def initial(s):
        draft = draft_of("the test")
        given = zip(draft.cells, cells(program.whole, values), strict=True)
        draft.cells[:] = [tg.expr.constant(code, old.sort) for old, code in given]
        run(s)

    try:
        return tg.protocol("p", variables=variables, actions=[], initial=initial).initial[0]
    except ModelError as error:
        if "no initial state" in error.what:
            return "disabled"
        assert has_line(error, program)  # noqa: PT017  # only some programs fail
        return "refused" if re.search(REFUSALS, str(error)) else "error"


def compare(seed, tally, states, has_blocks=False):
    rng, is_invariant = random.Random(seed), seed % 5 == 0 and not has_blocks
    program = Program(rng, is_invariant, has_blocks)
    ours, theirs = function(program, NAMES), function(program, py.NAMES)
    variables, about = domain(program.whole).fields, "\n".join([f"seed {seed}", str(program.whole), *program.lines])

    def act(s, p: tg.Bool()):
        ours(s, p)

    def judge(role, found, values, p):
        allowed = in_python(program, theirs, values, p, rng)
        assert found in [*allowed, "refused"], f"{about}\n{role}, p={p}, in {values}"
        tally[role, found if isinstance(found, str) else "computed"] += 1

    if not is_invariant:
        values = py.drawn(rng, program.whole)
        judge("initial", started(program, ours, variables, values), values, True)
    role = "invariant" if is_invariant else "action"
    parts = {"actions": [], "invariants": [tg.invariant(ours)]} if is_invariant else {"actions": [tg.action(act)]}
    try:
        protocol = tg.protocol("p", variables=variables, **parts)
    except ModelError as error:
        assert re.search(REFUSALS, str(error)) and has_line(error, program), f"{about}\n{error}"  # noqa: PT017, PT018  # as above
        tally[role, "refused"] += states
        return
    for _ in range(states):
        values, p = py.drawn(rng, program.whole), py.drawn(rng, BOOL)
        state = tuple(cells(program.whole, values))
        if is_invariant:
            judge(role, bool(tg.evaluate(protocol.invariants[0].expr, state)), values, p)
        else:
            judge(role, stepped(program, protocol, state, p), values, p)


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(400), range(400, 2_000)], ids=str)
def test_programs_compute_what_python_does(seeds):
    tally = Counter()
    for seed in seeds:
        compare(seed, tally, states=20)
    for role, least in {"action": 0.35, "initial": 0.35, "invariant": 0.7}.items():
        total = sum(times for (each, _), times in tally.items() if each == role)
        assert tally[role, "computed"] >= least * total, tally
    assert tally["action", "error"]


@pytest.mark.slow
@pytest.mark.parametrize("seeds", [range(50), range(50, 400)], ids=str)
def test_when_blocks_compute_what_if_does(seeds):
    tally = Counter()
    for seed in seeds:
        compare(seed, tally, states=20, has_blocks=True)
    assert tally["action", "computed"] >= 0.3 * 20 * len(seeds), tally
    assert tally["action", "error"] and tally["action", "disabled"]  # noqa: PT018  # one claim
