"""Compares two specs for `tidegauge diff`: their rules, bounds and verdicts, and the shortest trace that one spec
allows and the other forbids.

A spec forbids a trace if it cannot take the last step, or if that step gives a shared variable a different value. The
search explores the synchronous product of the two protocols (`Product`), so a complete search that finds no difference
shows that there is none within the bounds. A `side` is 0 for the first spec and 1 for the second.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import TypeAlias

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.commands.analysis.product import Label, Product
from tidegauge.checker.commands.suite.compare import compare
from tidegauge.checker.core.result.outcome import InvariantOutcome
from tidegauge.checker.core.result.result import Result
from tidegauge.checker.core.search.exhaustive import Prepared, prepare
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import MECHANISMS
from tidegauge.checker.spec.user_protocol import PROTOCOL
from tidegauge.model.errors import ExitCode, SourceLocation, UsageError
from tidegauge.model.language.evaluate import enabled, evaluate
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.show import show_expr

#: The values of one setting or verdict in the two specs, with None for a spec that lacks it.
Pair: TypeAlias = "tuple[str | int | None, str | int | None]"


@dataclass(frozen=True, slots=True)
class Obstacle:
    """A condition that the forbidding protocol requires of the step, and that is false; with the line that says so."""

    text: str
    place: SourceLocation | None


@dataclass(frozen=True, slots=True)
class Disagreement:
    """A variable that the last step leaves with two values, as readers see them."""

    path: str
    allowed: str
    forbidding: str


@dataclass(frozen=True, slots=True)
class Forbidden:
    """A trace of one protocol, the last step of which the other forbids. `obstacles` say why it cannot be taken there,
    `disagreements` that it can, with another effect; neither: the other has no such step at all."""

    trace: Trace
    obstacles: tuple[Obstacle, ...] = ()
    disagreements: tuple[Disagreement, ...] = ()


@dataclass(frozen=True, slots=True)
class OneWay:
    """The result in one direction. `found` is the shortest trace that one spec allows and the other forbids.
    `unmatched` counts the initial states that the other spec lacks, and `distinct` the pairs of states explored.
    `stopped` says why the search ended early.
    """

    found: Forbidden | None = None
    unmatched: int = 0
    distinct: int = 0
    stopped: Stopped | None = None


@dataclass(frozen=True, slots=True)
class Difference:
    """The comparison of two specs. Each pair has the first spec's entry, then the second's.

    `rows` has the result of checking each spec alone, `actions` the actions that only that spec has, and `ways` the
    search for a trace that only that spec allows. `left_out` names the variables that are not compared because their
    initial values differ. `incomparable` says why the product could not be searched, if so.
    """

    rows: tuple[Result, Result]
    settings: Mapping[str, Pair]
    actions: tuple[tuple[str, ...], tuple[str, ...]]
    ways: tuple[OneWay, OneWay] = field(default=(OneWay(), OneWay()))
    left_out: tuple[str, ...] = ()
    incomparable: str = ""

    @property
    def verdicts(self) -> dict[str, Pair]:
        """The verdicts on each invariant that either of them checks: `holds`, `violated in 3 steps`, `inconclusive`."""
        first, second = (
            {invariant.name: _describe_verdict(invariant) for invariant in row.outcome.invariants} for row in self.rows
        )
        return {name: (first.get(name), second.get(name)) for name in dict.fromkeys((*first, *second))}

    @property
    def _has_different_verdicts(self) -> bool:
        """Whether an invariant that both check has two verdicts, or counterexamples of different lengths."""
        first, second = (
            {invariant.name: (invariant.verdict, invariant.steps) for invariant in row.outcome.invariants}
            for row in self.rows
        )
        return any(first[name] != second[name] for name in first.keys() & second.keys())

    @property
    def exit_code(self) -> ExitCode:
        """Failure if the two behave differently, inconclusive if that could not be determined."""
        if self._has_different_verdicts or any(way.found or way.unmatched for way in self.ways):
            return ExitCode.FAILED
        is_undecided = any(row.outcome.reasons for row in self.rows) or any(way.stopped for way in self.ways)
        return ExitCode.INCONCLUSIVE if is_undecided or self.incomparable else ExitCode.PASSED


def _describe_verdict(invariant: InvariantOutcome) -> str:
    if invariant.steps is None:
        return invariant.verdict.value
    return f"{invariant.verdict.value} in {steps_text(invariant.steps)}"


def diff(first: Spec, second: Spec, options: Options = DEFAULTS, observer: Observer = SILENT) -> Difference:
    """Compare two specs at their own bounds. Raises what `check` raises, and `KeyboardInterrupt` if interrupted."""
    rows = compare([replace(spec, quick_source=None) for spec in (first, second)], options, observer).rows
    if any(row.outcome.was_interrupted for row in rows):
        raise KeyboardInterrupt
    protocols = first.protocol(), second.protocol()
    action_names = [[action.name for action in protocol.actions if not action._is_derived] for protocol in protocols]
    exclusive_actions = [
        tuple(name for name in action_names[side] if name not in action_names[1 - side]) for side in (0, 1)
    ]
    difference = Difference(
        (rows[0], rows[1]), _find_differing_settings(first, second), (exclusive_actions[0], exclusive_actions[1])
    )
    try:
        return _search_both_directions(difference, Product(*protocols), options, observer)
    except UsageError as error:
        return replace(difference, incomparable=error.what)


def _find_differing_settings(first: Spec, second: Spec) -> dict[str, Pair]:
    """Features and bounds in which the two differ, whether a spec changes them or its variant has them so."""
    settings = [_collect_settings(spec) for spec in (first, second)]
    names = dict.fromkeys((*settings[0], *settings[1]))
    pairs = {name: (settings[0].get(name), settings[1].get(name)) for name in names}
    return {name: pair for name, pair in pairs.items() if pair[0] != pair[1]}


def _collect_settings(spec: Spec) -> dict[str, str | int]:
    protocol = spec.model_document().get(PROTOCOL, "Kafka's")
    files = ", ".join(spec.model_document().get(MECHANISMS, ["none"]))
    return {PROTOCOL: protocol, MECHANISMS: files, **spec.all_features(), **spec.used_bounds()}


def _search_both_directions(
    difference: Difference, product: Product, options: Options, observer: Observer
) -> Difference:
    observer.spec("both, side by side")
    prepared = prepare(product.protocol, replace(options, symmetry="off"), observer)
    ways = [_search_one_direction(product, prepared, side, options, observer) for side in (0, 1)]
    return replace(difference, ways=(ways[0], ways[1]), left_out=product.left_out)


def _search_one_direction(
    product: Product, prepared: Prepared, side: int, options: Options, observer: Observer
) -> OneWay:
    """The shortest trace that the first (0) or the second (1) protocol allows and the other forbids."""
    observer.phase("searching")
    # The product's invariants are: shared variables agree, the second allows every step of the first, and the reverse.
    # The mask has a bit for each invariant whose violation ends the search.
    same_effect = product.protocol.invariants[0]
    other_allows = product.protocol.invariants[1 + side]
    goals = (same_effect, other_allows)
    mask = sum(1 << product.protocol.invariants.index(predicate) for predicate in goals)
    search = prepared.search(replace(options, symmetry="off", fail_fast=False), observer, stop_mask=mask)
    model_error = search.fault()
    if model_error is not None:
        raise model_error
    unmatched = product.unmatched(side)
    explored = search.exploration
    if explored.stopped is Stopped.INTERRUPTED:
        raise KeyboardInterrupt
    for predicate in goals:  # a differing effect is seen after its step, a missing step before it
        trace = search.trace_to(predicate)
        if trace is not None:
            return OneWay(_explain_forbidden_trace(product, side, trace), unmatched, explored.distinct)
    return OneWay(None, unmatched, explored.distinct, explored.stopped)


def _explain_forbidden_trace(product: Product, side: int, product_trace: Trace) -> Forbidden:
    """Turn a trace of the product into a trace of the protocol that allows it, and say why the other forbids it."""
    labels = [product.labels[step.number] for step in product_trace.steps]
    last_state = product_trace.states[-1]
    disagreements = tuple(_list_disagreements(product, side, last_state))
    if disagreements:
        return Forbidden(_replay_on_side(product, side, product_trace.states[0], labels), disagreements=disagreements)
    # The states still agree, so the forbidden step is the next: one that only this side has enabled.
    label = product.difference(last_state, side)
    assert label is not None
    trace = _replay_on_side(product, side, product_trace.states[0], [*labels, label])
    step = product.steps[1 - side].get(label)
    if step is None:
        return Forbidden(trace)
    halves = product.halves(last_state)
    forbidding_protocol, state = (product.first, halves.first) if side else (product.second, halves.second)
    return Forbidden(trace, _find_false_guards(forbidding_protocol, step, state))


def _replay_on_side(product: Product, side: int, start: State, labels: Sequence[Label]) -> Trace:
    protocol = (product.first, product.second)[side]
    halves = product.halves(start)
    steps = [product.steps[side][label] for label in labels]
    # A trace must have a predicate, although this one is no counterexample.
    placeholder_predicate = Predicate("", protocol.invariants[0].formula, None, "")
    return replay(protocol, placeholder_predicate, halves.second if side else halves.first, steps)


def _find_false_guards(protocol: Protocol, step: Step, state: State) -> tuple[Obstacle, ...]:
    assert not enabled(step, state)
    false_conditions = (condition for condition in step.guard if not evaluate(condition.expr, state))
    return tuple(Obstacle(show_expr(protocol, condition.expr), condition.place) for condition in false_conditions)


def _list_disagreements(product: Product, side: int, state: State) -> list[Disagreement]:
    disagreements = []
    for cell, first_code, second_code in product.disagreements(state):
        value_texts = (
            cell.domain.show(first_code),
            product.second.cells[product.shared[cell.number]].domain.show(second_code),
        )
        disagreements.append(Disagreement(str(cell.path), value_texts[side], value_texts[1 - side]))
    return disagreements
