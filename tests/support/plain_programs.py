"""Runs a plain program three ways: on CPython's own values, staged with bounds, and staged for all sizes."""

import random
import textwrap
from copy import deepcopy

from symbolic_values import Meaning

from tidegauge.model.errors import ModelFault
from tidegauge.model.language import Record, successors
from tidegauge.model.language.symbolic import Form, Refused, bound
from tidegauge.model.plain import Bool, Dict, Enum, Map, Option, Range, Scalarset, Sequence, Set, action, protocol
from tidegauge.model.user_code import parsed, run, written_in_language

SIZE = 3
HEAD = "from tidegauge.model.plain import *\n"
RAISES, DISABLED = "raises", "disabled"
Node = Scalarset("Node", 3)


def loaded(path):
    kind = written_in_language("program", "")
    return run(path, kind, parsed(path, kind))


def program(body):
    """The body begins on line 3."""
    return f"{HEAD}def act(s):\n{textwrap.indent(body, '    ')}\n"


def variables(size):
    slot = Range(0, size - 1)
    return {
        "out": Range(-500, 500),
        "n": slot,
        "m": slot,
        "flag": Bool(),
        "opt": Option(slot),
        "me": Node,
        "who": Option(Node),
        "role": Enum("Role", ("idle", "busy")),
        "isr": Set(Node),
        "up": Set(Node),
        "seen": Set(slot),
        "cache": Dict(slot, slot),
        **dict.fromkeys(("log", "queue"), Sequence(slot, size)),
        "marks": Map(slot, Bool()),
        "nodes": Map(Node, Record(n=slot, opt=Option(slot))),
    }


class Fields:
    """As documented, an assignment stores a copy."""

    def __setattr__(self, name, value):
        vars(self)[name] = value if value is vars(self).get(name) else deepcopy(value)


class Ascending(dict):
    def __setitem__(self, key, value):
        entries = sorted({**self, key: value}.items()) if key not in self else ()
        self.clear() if entries else super().__setitem__(key, value)
        self.update(entries)


def random_value(domain, rng):
    match domain:
        case Record():
            vars(made := Fields()).update({name: random_value(each, rng) for name, each in domain.fields.items()})
            return made
        case Map(key, value) if domain._is_sparse:
            keys = map(key.to_json, key.codes())
            return Ascending({each: random_value(value.inner, rng) for each in keys if rng.random() < 0.6})
        case Map(key, value):
            return {key.to_json(each): random_value(value, rng) for each in key.codes()}
        case Set(element):
            return {element.to_json(each) for each in element.codes() if rng.random() < 0.5}
        case Sequence(element):
            return [random_value(element, rng) for _ in range(rng.randint(0, SIZE))]
    return domain.to_json(rng.choice(domain.codes()) if domain.size < 10 else 0)


def codes(domain, value):
    """As `Meaning` has it. Raises `ValueError` outside the domain."""
    match domain:
        case Record():
            return {name: codes(each, getattr(value, name)) for name, each in domain.fields.items()}
        case Map(key):
            return {each: codes(domain.value, value.get(key.to_json(each))) for each in key.codes()}
        case Set(element):
            return frozenset(map(element.code_of, value))
        case Sequence(element):
            return tuple(codes(element, each) for each in value)
    return domain.code_of(value)


class DisabledError(Exception):
    pass


def require(*conditions):
    if not all(conditions):
        raise DisabledError


def in_python(act, whole, state):
    try:
        act(state)
    except DisabledError:
        return DISABLED
    except (ArithmeticError, AssertionError, AttributeError, LookupError, StopIteration, TypeError, ValueError):
        return RAISES
    return Meaning({}).cells(whole, codes(whole, state)) if abs(state.out) <= 500 else None


def with_bounds(staged, cells):
    try:
        return next((after for _, after in successors(staged, cells)), DISABLED)
    except ModelFault:
        return RAISES


def for_all_sizes(step, whole, before):
    meaning = Meaning({"size": SIZE, "replicas": SIZE}, before)
    if not all(meaning(each.holds) for case in step.cases for each in case.checks):
        return RAISES
    return next((meaning.cells(whole, after) for after in meaning.successors(step)), DISABLED)


def compare(text, folder, states=12, variables=variables):
    """Asserts that `act` means what it does in CPython, and returns whether it was also staged for all sizes. Raises
    `ModelError` if it is refused."""
    (path := folder / "program.py").write_text(text)
    act, whole, rng = action(loaded(path)["act"]), Record(**variables(SIZE)), random.Random(0)
    staged = protocol("p", variables=whole.fields, actions=[act])
    try:
        (step,) = Form(variables(bound("size", 1)), None, [act], [], {}, {}).actions()
    except Refused:
        step = None
    exec(text, names := {})
    names.update(require=require, copy_of=deepcopy)
    for _ in range(states):
        before = codes(whole, state := random_value(whole, rng))
        if (expected := in_python(names["act"], whole, state)) is not None:
            assert with_bounds(staged, Meaning({}).cells(whole, before)) == expected, f"bounded: {before}\n{text}"
            assert not step or for_all_sizes(step, whole, before) == expected, f"all sizes: {before}\n{text}"
    return step is not None
