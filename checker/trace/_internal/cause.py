"""The cause of a counterexample: the step at which the protocol's safety argument, its lemmas, stops holding.

A lemma may be false for a while without harm, as while a response is in flight. So the cause is the earliest step that
breaks a lemma for the rest of the trace. No lemma is trusted here, and none changes a verdict.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Final

from tidegauge.checker.trace._internal.reason import descend, unit_of
from tidegauge.checker.trace.trace import Trace
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.domains import Field, Part
from tidegauge.model.language.evaluate import Memo, evaluate
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import NO_DEADLOCK, Cell, Predicate, State
from tidegauge.model.language.show import show_state

#: Values that have not changed since the initial state are listed only while the list stays this short.
_SHORT: Final = 6


@dataclass(frozen=True, slots=True)
class BrokenLemma:
    """A lemma's name and sentence, and the case in which it is false: `leader = A, follower = B`."""

    name: str
    summary: str
    case: str

    @property
    def text(self) -> str:
        return " ".join(filter(None, (f"{self.name}:", self.summary, self.case and f"False for {self.case}.")))


@dataclass(frozen=True, slots=True)
class Involved:
    """A value that makes a lemma false, and the step that last changed it: 0 if none has."""

    path: str
    value: str
    step: int

    @property
    def since(self) -> str:
        return f"since step {self.step}" if self.step else "initial value"

    @property
    def text(self) -> str:
        return f"{self.path} = {self.value} ({self.since})"


@dataclass(frozen=True, slots=True)
class Cause:
    """The lemmas hold before `step`, counted from 1, and are false after it, for these values."""

    step: int
    lemmas: tuple[BrokenLemma, ...]
    values: tuple[Involved, ...]
    #: An earlier step from which some lemma is always false, though not the same one, and the lemma that it breaks.
    earlier: tuple[int, BrokenLemma] | None = None

    @property
    def lead(self) -> str:
        """The earlier break may be harmless, or the bug itself."""
        return f"See also step {self.earlier[0]}, which breaks {self.earlier[1].text}" if self.earlier else ""

    @property
    def heading(self) -> str:
        return f"Cause: step {self.step} breaks the safety argument"

    @property
    def mark(self) -> str:
        """What to write beside the step."""
        return f"Cause: breaks {' and '.join(each.name for each in self.lemmas)}"

    @property
    def texts(self) -> tuple[str, ...]:
        """What follows the heading, where there is no room for a table."""
        values = "; ".join(each.text for each in self.values)
        return (*(each.text for each in self.lemmas), *filter(None, [values, self.lead]))


def cause_of(trace: Trace) -> Cause | None:
    """None if no lemma applies, or if the argument holds until the last step, which then speaks for itself."""
    lemmas = _lemmas_about(trace)
    memos = [Memo() for _ in trace.states]
    truths = [[evaluate(lemma.expr, *each) for each in zip(trace.states, memos, strict=True)] for lemma in lemmas]
    lasting = {number: len(row) - row[::-1].index(1) for number, row in enumerate(truths) if any(row) and not row[-1]}
    step = min(lasting.values(), default=len(trace.steps))
    if step == len(trace.steps):
        return None
    if any(_starts_broken(trace, lemma) for lemma, row in zip(lemmas, truths, strict=True) if not any(row)):
        return None
    # Lemmas are declared from the most basic on, so the first that this step breaks is the nearest to the bug.
    basic = next(number for number, row in enumerate(truths) if row[step - 1] and not row[step])
    chosen = sorted({basic, next(number for number, since in lasting.items() if since == step)})
    broken, cells = zip(*(_broken(lemmas[number], trace.states[step]) for number in chosen), strict=True)
    first, number = _first_break(truths, step)
    earlier = None if number is None else (first, _broken(lemmas[number], trace.states[first])[0])
    return Cause(step, broken, tuple(_involved(trace, step, cells[0])), earlier)


def _starts_broken(trace: Trace, lemma: Predicate) -> bool:
    """Whether a lemma that is never true turns on values that no step changes, and the violation on one of them. The
    cause is then in the initial state. Other such lemmas just do not describe this protocol."""
    cells = _deciding(lemma.expr, trace.states[0])
    is_untouched = all(state[at] == trace.states[0][at] for state in trace.states for at in cells)
    return is_untouched and not cells.isdisjoint(_deciding(trace.predicate.expr, trace.states[-1]))


def _first_break(truths: Sequence[Sequence[int]], step: int) -> tuple[int, int | None]:
    """Go back from a step while some lemma is false that has been true. Gives the step reached and, if that is an
    earlier one, the lemma that it breaks."""
    first = step
    while any(any(row[:first]) and not row[first - 1] for row in truths):
        first -= 1
    if first == step:
        return step, None
    return first, next(number for number, row in enumerate(truths) if row[first - 1] and not row[first])


def _lemmas_about(trace: Trace) -> Sequence[Predicate]:
    """Lemmas argue for invariants of states. They say nothing of liveness, deadlocks, steps or a user's query."""
    predicate = trace.predicate
    if trace.is_about_runs or isinstance(predicate, StepInvariant) or not trace.is_counterexample:
        return ()
    if predicate.name == NO_DEADLOCK or predicate.place is None:
        return ()
    try:
        lemmas = trace.protocol.lemmas
    except ModelError:  # `certify` reports it; a search does not depend on lemmas
        return ()
    # Nor can they argue for an invariant that turns on a variable which none of them reads.
    cells = trace.protocol.cells
    read = {_variable(cells[node.value]) for node in walk(each.expr for each in lemmas) if node.op is Op.READ}
    return lemmas if all(_variable(cells[at]) in read for at in _deciding(predicate.expr, trace.states[-1])) else ()


def _variable(cell: Cell) -> tuple[Part, ...]:
    return tuple(part for part in cell.path.parts if isinstance(part, Field))


def _broken(lemma: Predicate, state: State) -> tuple[BrokenLemma, frozenset[int]]:
    bindings, premises, scope, _ = descend(lemma.formula, state)
    case = ", ".join(dict.fromkeys(f"{each.name} = {each.shown}" for each in bindings))
    cells = frozenset().union(*(_deciding(each.expr, state) for each in (*premises, scope)))
    return BrokenLemma(lemma.name, " ".join(lemma.summary.split()), case), cells


def _deciding(root: Expr, state: State) -> frozenset[int]:
    """Few cells whose values alone give the expression its value: one false conjunct is enough, and one branch."""
    memo: Memo = {}
    found: dict[Expr, frozenset[int]] = {}
    for node in walk([root]):
        value, parts = evaluate(node, state, memo), node.args
        if node.op is Op.IF:
            parts = (parts[0], parts[1] if memo[parts[0]] else parts[2])
        elif node.op is (Op.OR if value else Op.AND):
            parts = (min((each for each in parts if memo[each] == value), key=lambda each: len(found[each])),)
        found[node] = frozenset([node.value] if node.op is Op.READ else ()).union(*(found[each] for each in parts))
    return found[root]


def _involved(trace: Trace, step: int, cells: frozenset[int]) -> Iterator[Involved]:
    """The latest changes first."""
    history = [dict(show_state(trace.protocol, state)) for state in trace.states[: step + 1]]
    paths = dict.fromkeys(unit_of(str(trace.protocol.cells[cell].path), history[0]) for cell in sorted(cells))

    def last_change(path: str) -> int:
        return next((at for at in range(step, 0, -1) if history[at][path] != history[at - 1][path]), 0)

    values = sorted((Involved(path, history[step][path], last_change(path)) for path in paths), key=lambda v: -v.step)
    return (each for each in values if each.step or len(values) <= _SHORT)
