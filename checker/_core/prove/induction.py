"""The induction checker: the largest inductive subset of some candidate predicates (the Houdini algorithm).

Candidates that are false initially are dropped. Then any that a step can break, from a state in which all remaining
candidates hold, are dropped, until no step breaks any. What is left holds in every reachable state. A step that assigns
a value outside its domain is a model error and has no successor; whether that can happen is proved separately.

A *claim* is a candidate, or the *normal form* of sequences: that their unused places hold the lowest value. `given` is
an earlier certificate, whose invariant is `known` and may be assumed. `now` is the arbitrary state before a step, as a
SAT circuit, and to *lower* an expression is to add it to that circuit. The *orbit* of a step is the steps that differ
from it only in the names of replicas.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Sequence
from dataclasses import InitVar, dataclass, field, replace
from itertools import zip_longest
from typing import Final

from tidegauge.checker._base.cache import NO_CACHE, Cache
from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._core.prove.answers import Proved
from tidegauge.checker._core.prove.erasure import want_erasable
from tidegauge.checker._core.prove.group import Group
from tidegauge.checker._core.prove.inductive_step import DOMAINS, Problem, StepPool
from tidegauge.checker._core.prove.normal_form import normal_form
from tidegauge.checker._core.prove.sat import BUDGET, SatSolver
from tidegauge.checker._core.prove.step_cache import StepCache
from tidegauge.checker._core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker._core.prove.symmetry_cache import is_whole, symmetry_of
from tidegauge.model.errors import InternalError, ModelFault
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate
from tidegauge.model.language.expr import TRUE, Expr, cells_read, conjunction
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

NORMAL_FORM: Final = "normal form of sequences"
IN_DOMAINS: Final = "every value is in its domain"
#: The token without which no certificate can be made.
_ISSUER: Final = object()


class Reason(enum.Enum):
    """Why a candidate is not proved."""

    INITIAL = "false initially"
    NOT_INDUCTIVE = "not inductive"
    UNKNOWN = "unknown"


@dataclass(frozen=True, slots=True)
class Dropped:
    """A candidate that is false in the initial `state`, or after the `step` from `state`, which may be unreachable.

    `assumed` is the induction hypothesis at that moment, which `state` satisfies.
    """

    name: str
    reason: Reason
    state: State | None = None
    step: int | None = None
    assumed: tuple[Expr, ...] = field(default=(), repr=False)


@dataclass(frozen=True)
class InductionCertificate:
    """The candidates that hold in every reachable state of the protocol with this content hash.

    `invariant` is their conjunction, with the normal form of sequences if that is proved too. `dropped` is in the order
    of dropping. `out_of_domain` is a step that is not proved to stay within the domains. Only this module makes
    certificates.
    """

    model_hash: str
    proved: tuple[Predicate, ...]
    dropped: tuple[Dropped, ...]
    invariant: Expr
    normal_form: bool
    out_of_domain: Dropped | None
    group: Group
    steps_checked: int
    issuer: InitVar[object]
    #: The state that the proof was about, so that the next proof need not lower the lemmas again. Copies have none.
    _now: Symbolic | None = field(default=None, kw_only=True, compare=False, repr=False)

    def __post_init__(self, issuer: object) -> None:
        if issuer is not _ISSUER:
            raise InternalError("an induction certificate was made by something other than the induction checker")

    def __getstate__(self) -> dict[str, object]:
        return {**vars(self), "_now": None}

    @property
    def in_domains(self) -> bool:
        """Whether it is proved that no reachable step assigns a value outside its domain."""
        return self.out_of_domain is None

    @property
    def names(self) -> tuple[str, ...]:
        return tuple(each.name for each in self.proved)

    def require_for(self, protocol: Protocol) -> None:
        """Raise `InternalError` if this certificate is for another protocol."""
        if self.model_hash != protocol.content_hash:
            raise InternalError(f"the induction certificate was made for another protocol than {protocol.name}")


def prove_inductive(
    protocol: Protocol,
    candidates: Iterable[Predicate],
    budget: int = BUDGET,
    *,
    given: InductionCertificate | None = None,
    symmetry: bool = False,
    workers: int = 1,
    observer: Observer = SILENT,
    cache: Cache = NO_CACHE,
    _on_drop: Callable[[], None] | None = None,
) -> InductionCertificate:
    """Prove the largest subset of the candidates that is inductive together with what is `given`.

    `budget` is in conflicts for each question. With `symmetry`, one step stands for all that are proved to differ from
    it in names only. The result does not depend on the number of `workers`, or on the steps that the `cache` holds.
    Raises `TooWide`.
    """
    if given is not None:
        given.require_for(protocol)
    known = _claim("what is already proved", given.invariant if given else TRUE)
    # A candidate like any other: it is never assumed unproved.
    normal = _claim(NORMAL_FORM, normal_form(protocol.cells))
    candidates = tuple(candidates)
    claims, dropped = _true_initially(protocol, (normal, *candidates))

    # The hypothesis is lowered first, so that its gates have the same numbers here as in a worker.
    now = arbitrary(protocol.cells)
    for each in (known, *claims):
        now.holds(each.expr)
    steps = protocol.steps
    group = Group()
    if symmetry:
        with now.scratch():
            group = symmetry_of(_to_prove_symmetric(protocol, given, known, claims), budget, now, cache)
        steps = one_of_each_orbit(protocol, group)

    problem = Problem.of(protocol.cells, steps, known.expr, claims, budget)
    with StepPool(problem, workers, now=now) as pool:
        checker = StepCache(cache, problem, pool) if cache.directory else pool
        kept, broken, out_of_domain = _fixed_point(protocol, steps, known.expr, claims, checker, observer, _on_drop)

    proved = tuple(each for each in kept if each is not normal)
    lost = (each for each in (*dropped, *broken) if each.name != NORMAL_FORM)
    named = {each.name: each for each in candidates}
    return InductionCertificate(
        protocol.content_hash,
        proved=(*given.proved, *proved) if given else proved,
        dropped=tuple(_at_its_step(protocol, each, named[each.name]) for each in lost),
        invariant=conjunction(each.expr for each in (known, *kept)),
        normal_form=normal in kept,
        out_of_domain=out_of_domain,
        group=group,
        steps_checked=len(steps),
        issuer=_ISSUER,
        _now=now,
    )


def with_consequences(
    protocol: Protocol,
    given: InductionCertificate,
    candidates: Iterable[Predicate],
    budget: int = BUDGET,
    *,
    _now: Symbolic | None = None,
) -> InductionCertificate:
    """Add to the certificate those candidates that its invariant implies.

    That takes one question for a candidate, where induction takes one for each step.
    """
    given.require_for(protocol)
    now = _now or arbitrary(protocol.cells)  # not the certificate's own, which other threads may be using
    with now.scratch(), SatSolver(now, budget) as solver:
        solver.assume(now.holds(given.invariant))
        implied = [each for each in candidates if solver.prove_each(now.holds(each.expr)) == Proved()]
    return replace(given, proved=(*given.proved, *implied), issuer=_ISSUER)


def without_history(
    plain: Protocol, rich: Protocol, given: InductionCertificate, candidates: Iterable[Predicate]
) -> InductionCertificate | None:
    """Turn a proof about `rich`, which is `plain` with history, into one about `plain`.

    The result has those candidates that the proof implies and that do not read the history. There is none if a value
    may leave its domain, since the history could then block a step.
    """
    want_erasable(plain, rich)
    given.require_for(rich)
    if not given.in_domains:
        return None
    count = len(plain.cells)
    normal = _claim(NORMAL_FORM, normal_form(plain.cells))
    asked = [each for each in (normal, *candidates) if all(cell < count for cell in cells_read(each.expr))]
    # Only what the proof does not have already needs a question to the solver.
    known = {each.expr for each in given.proved}
    implied = with_consequences(rich, given, [each for each in asked if each.expr not in known], _now=given._now)
    true = {each.expr for each in implied.proved}
    shown = [each for each in asked if each.expr in true]
    return InductionCertificate(
        plain.content_hash,
        proved=tuple(each for each in shown if each is not normal),
        dropped=(),
        invariant=conjunction(each.expr for each in shown),
        normal_form=normal in shown,
        out_of_domain=None,
        group=Group(),
        steps_checked=given.steps_checked,
        issuer=_ISSUER,
    )


def _claim(name: str, expr: Expr) -> Predicate:
    """Wrap an expression as a predicate without a source location."""
    return Predicate(name, Formula(Shape.ATOM, expr), None, "")


def _to_prove_symmetric(
    protocol: Protocol, given: InductionCertificate | None, known: Predicate, claims: Sequence[Predicate]
) -> Protocol:
    """Return the protocol whose symmetries let one step stand for its orbit: the steps, with the hypothesis.

    Each claim must be symmetric by itself, so that any subset of them is too.
    """
    everything = replace(protocol, invariants=(known, *claims), witnesses=(), progress=())
    if given and is_whole(protocol, given.group):
        # The given proof has shown that every permutation preserves the steps and what is known.
        return replace(everything, steps=(), invariants=tuple(claims))
    return everything


def _true_initially(protocol: Protocol, claims: Sequence[Predicate]) -> tuple[list[Predicate], list[Dropped]]:
    """Split the claims into those that hold in every initial state, and those that are dropped."""
    kept = list(claims)
    dropped = []
    for state in protocol.initial:
        memo: Memo = {}
        dropped += [Dropped(each.name, Reason.INITIAL, state) for each in kept if not evaluate(each.expr, state, memo)]
        kept = [each for each in kept if evaluate(each.expr, state, memo)]
    return kept, dropped


def one_of_each_orbit(protocol: Protocol, group: Group) -> tuple[Step, ...]:
    """Return the steps, without those that a swap of the group turns into an earlier one.

    The first step of an orbit is never left out, so every orbit keeps at least one.
    """
    swaps = group.transpositions()

    def is_first(step: Step) -> bool:
        twins = (protocol.permuted_step(step, swap) for swap in swaps)
        return all(twin is None or twin.number >= step.number for twin in twins)

    return tuple(filter(is_first, protocol.steps))


def _fixed_point(
    protocol: Protocol,
    steps: Sequence[Step],
    known: Expr,
    claims: Sequence[Predicate],
    pool: StepPool | StepCache,
    observer: Observer,
    on_drop: Callable[[], None] | None,
) -> tuple[list[Predicate], list[Dropped], Dropped | None]:
    """Drop claims until every step preserves all that are left.

    Return those claims, the dropped ones, and the first step that may leave a domain.
    """
    order = _spread(steps)
    kept = tuple(range(len(claims)))
    dropped: list[Dropped] = []
    out_of_domain = None
    done = 0  # this many steps of `order` preserve the claims that are kept now
    rounds = 1
    while done < len(order):
        observer.done(done, len(order), f"steps of round {rounds}")
        if observer.interrupted():
            raise KeyboardInterrupt
        failures = pool.check(order[done:], kept)
        step = protocol.steps[order[done]]
        assumed = [known, *(claims[index].expr for index in kept)]
        if DOMAINS in failures:
            out_of_domain = out_of_domain or _confirmed(protocol, step, assumed, None, failures[DOMAINS])
        if broken := [index for index in kept if index in failures]:
            if on_drop:
                on_drop()
            dropped += [_confirmed(protocol, step, assumed, claims[index], failures[index]) for index in broken]
            kept = tuple(index for index in kept if index not in failures)
            # The hypothesis is weaker now, so every step must be checked again. This one is likely to break more, so it
            # comes first, and those just checked come last.
            order = [*order[done:], *order[:done]]
            done = 0
            rounds += 1
        else:
            done += 1
    return [claims[index] for index in kept], dropped, out_of_domain


def _spread(steps: Sequence[Step]) -> list[int]:
    """Return the steps' numbers with the actions interleaved, so that an action that breaks a claim comes up soon."""
    by_action: dict[str, list[int]] = {}
    for step in steps:
        by_action.setdefault(step.action, []).append(step.number)
    return [number for row in zip_longest(*by_action.values()) for number in row if number is not None]


def _confirmed(
    protocol: Protocol, step: Step, assumed: Sequence[Expr], claim: Predicate | None, state: State | None
) -> Dropped:
    """Describe a failure, once the evaluator agrees with the solver's `state`.

    Without a `claim`, the step leaves a domain. Without a `state`, the solver gave up.
    """
    name = claim.name if claim else IN_DOMAINS
    if state is None:
        return Dropped(name, Reason.UNKNOWN, None, step.number)
    memo: Memo = {}
    if not (breaks(protocol, step, claim, state) and all(evaluate(each, state, memo) for each in assumed)):
        raise InternalError(f"the SAT solver refutes {name} with the state {state}, and the evaluator disagrees")
    return Dropped(name, Reason.NOT_INDUCTIVE, state, step.number, tuple(assumed))


def _at_its_step(protocol: Protocol, dropped: Dropped, claim: Predicate) -> Dropped:
    """Make the failure of a step invariant point to the step that violates it.

    The solver sees it as "no step from this state violates it", so it drops it one step earlier, on reaching such a
    state. Other failures are returned as they are.
    """
    if not isinstance(claim, StepInvariant) or dropped.state is None:
        return dropped
    state = dropped.state
    if dropped.step is not None:
        state = apply(protocol, protocol.steps[dropped.step], state)
    step = next(each for each in protocol.steps if evaluate(claim.violation(each), state))
    assumed = tuple(each for each in dropped.assumed if evaluate(each, state))
    return Dropped(claim.name, Reason.NOT_INDUCTIVE, state, step.number, assumed)


def breaks(protocol: Protocol, step: Step, claim: Predicate | None, state: State) -> bool:
    """Whether the evaluator finds that the step makes the claim false or, without a claim, leaves a domain."""
    if not enabled(step, state):
        return False
    try:
        after = apply(protocol, step, state)
    except ModelFault:
        return claim is None
    return claim is not None and not evaluate(claim.expr, after)
