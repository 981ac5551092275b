"""Protocols of a few lines for testing the provers, and a plain search to judge the provers by.

One declaration a line, with the state called `s`:

    var x y: Bool()
    action copy(n: Node): s.x, ~s.y -> s.y = s.x; s.members.add(n)
    invariant safe: ~s.y

`initial`, `normaliser` and `renaming` are written like `action`, where `guard ->` is optional. `witness`,
`lemma`, `always_reachable` and `late ACTION` are written like `invariant`.
"""

import re
from functools import cache

import pysolvers
import pytest

from tidegauge.model import language
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import apply, enabled, evaluate, successors
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.values.composites import load

_LINE = re.compile(r"(\w+) *([\w ]*?)(?:\((.*?)\))?(?: \[(.*)\])?: (?![^()]*\):)(.*)")
_STEPS = ("action", "initial", "normaliser", "renaming")
_LISTS = {
    "action": "actions",
    "invariant": "invariants",
    "witness": "witnesses",
    "always_reachable": "progress",
    "lemma": "lemmas",
}
_HEADER = """from tidegauge.model.language import *
Node, Pair = Scalarset("Node", 3), Scalarset("Pair", 2)
def tiny(top=1):
"""

#: A prover that wrongly assumes the invariants, the lemmas as declared, or that no witness is reached, proves anything
#: of a protocol with these lines.
HOPELESS = "\ninvariant broken: False\nwitness reached: True\nlemma absurd: False\n"


def scribble(state, path, value):
    """Write to a cell directly, even to an unused place of a sequence."""
    at = [str(leaf.path) for leaf in leaves_of(state._domain)].index(path)
    state._source.store(at, ex.constant(value))


def peek(state, path, value):
    """Whether a cell has the value, even if it is an unused place of a sequence."""
    at = [str(leaf.path) for leaf in leaves_of(state._domain)].index(path)
    return language.scalars.number(load(state)[at]) == value


def _definition(kind, name, parameters, body):
    if kind in _STEPS:
        guard, _, updates = body.rpartition("->")
        body = f"require({guard or True}); {updates}"
    else:
        body = f"return {body}"
    return f"def {name}(s, {parameters or ''}): {body}"


def _marked(kind, name, option):
    if kind == "late":
        return f"late({name!r})({name})"
    mark = {"witness": "reachable"}.get(kind, kind)
    return f"{mark}(late_steps={option!r})({name})" if option else f"{mark}({name})"


def source(text, turn=0):
    """A Python file whose `tiny(top=1)` makes the protocol, with each list of declarations rotated by `turn` places."""
    lists = {name: [] for name in ("variables", "reductions", *_LISTS.values())}
    lines = ["initial = None"]
    for number, line in enumerate(filter(None, map(str.strip, text.splitlines()))):
        kind, name, parameters, option, body = _LINE.fullmatch(line).groups()
        if kind == "var":
            lists["variables"] += [f"({each!r}, {body})" for each in name.split()]
            continue
        lines.append(_definition(kind, name or kind, parameters, body))
        if kind != "initial":
            lines.append(f"line_{number} = {_marked(kind, name, option)}")
            lists[_LISTS.get(kind, "reductions")].append(f"line_{number}")
    for name, parts in lists.items():
        lines.append(f"all_{name} = [{', '.join(parts[(at + turn) % len(parts)] for at in range(len(parts)))}]")
    arguments = ", ".join(f"{name}=all_{name}" for name in list(lists)[1:])
    lines.append(f"return protocol('tiny', variables=dict(all_variables), initial=initial, {arguments})")
    return _HEADER + "".join(f"    {line}\n" for line in lines)


@cache
def tiny(text, turn=0):
    names = {"scribble": scribble, "peek": peek}
    exec(source(text, turn), names)
    return names["tiny"]()


def rotations(text):
    """The protocol in enough orders that each variable, action and property comes first once, and last once."""
    model = tiny(text)
    longest = max(map(len, (model.variables, model.actions, model.invariants, model.witnesses)))
    return [tiny(text, turn) for turn in range(max(2, longest))]


def cases(table):
    """Parameters named by their keys. A text with `{k}` stands for one case for each of the values after its key."""
    return [
        pytest.param(text.replace("{k}", value), *rest, id="-".join(f"{key.partition(' for ')[0]} {value}".split()))
        for key, (text, *rest) in table.items()
        for value in key.partition(" for ")[2].split() or [""]
    ]


def normalised(protocol, state):
    for rewrite in protocol.rewrites:
        state = apply(protocol, rewrite, state) if enabled(rewrite, state) else state
    return state


def distances(protocol):
    """The least number of steps to each violation and witness, by a breadth-first search with the evaluator."""
    queue = [normalised(protocol, state) for state in protocol.initial]
    depth, found = dict.fromkeys(queue, 0), {}
    for state in queue:
        for predicates, wanted in ((protocol.invariants, False), (protocol.witnesses, True)):
            for each in predicates:
                if evaluate(each.expr, state) == wanted:
                    found.setdefault(each.name, depth[state])
        for _, after in successors(protocol, state):
            if (after := normalised(protocol, after)) not in depth:
                depth[after] = depth[state] + 1
                queue.append(after)
    return found


def never_refute(monkeypatch):
    """From now on the SAT solvers give up on every false claim, and still prove the true ones."""
    solve, confirm = pysolvers.cadical195_solve_lim, pysolvers.minisat22_solve_lim
    monkeypatch.setattr(pysolvers, "minisat22_solve_lim", lambda *given: False if confirm(*given) is False else None)
    monkeypatch.setattr(pysolvers, "cadical195_solve_lim", lambda *arguments: min(0, solve(*arguments)))
    monkeypatch.setattr("tidegauge.checker.core.prove.sat._CONFLICTS_PER_SLICE", 10**9)
