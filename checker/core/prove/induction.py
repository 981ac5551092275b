"""Finds the largest inductive subset of some candidate predicates, by SAT at fixed bounds.

This is the Houdini algorithm (Flanagan and Leino, "Houdini, an Annotation Assistant for ESC/Java"). Candidates that are
false initially are dropped. Then any candidate that a step can break, from a state in which all remaining candidates
hold, is dropped, until no step breaks any. What is left holds in every reachable state, and the certificate says so.
`rounds.py` calls this to prove invariants, and `reductions/selection.py` to prove the lemmas of reductions.

The claims of a proof are the candidates and the normal form of sequences, which says that unused slots hold the lowest
value. A step that assigns a value outside a variable's domain is a model error and has no successor. Whether that can
happen is proved separately.

`arbitrary(cells)` encodes any state as a SAT circuit, and its `holds` gives the literal of a condition. What is encoded
within `scratch()` is discarded afterwards. A `StepPool` runs the solver for each step, and a `StepCache` in front of
the pool skips what earlier runs have proved.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Iterable, Sequence
from dataclasses import InitVar, dataclass, field, replace
from itertools import zip_longest
from typing import Final

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.erasure import require_erasable
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.inductive_step import DOMAINS, Problem, StepPool
from tidegauge.checker.core.prove.inheritance import choose_theorems
from tidegauge.checker.core.prove.inherited_steps import list_variables
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.checker.core.prove.sat import BUDGET, SatSolver
from tidegauge.checker.core.prove.step_cache import StepCache
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.core.prove.symmetry_cache import is_full_group, prove_symmetry_group
from tidegauge.model.errors import InternalError, ModelFault
from tidegauge.model.language.evaluate import Memo, apply, enabled, evaluate
from tidegauge.model.language.expr import TRUE, Expr, cells_read, conjunction
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.staging.step_invariants import StepInvariant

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
    #: The SAT encoding of an arbitrary state, which spares the next proof from encoding the lemmas. Copies have none.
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
        return tuple(claim.name for claim in self.proved)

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
    """Prove the largest subset of the candidates that is inductive, assuming the earlier certificate `given`.

    `budget` is in SAT conflicts for each question. With `symmetry`, one step stands for its orbit: all steps that are
    proved to differ from it only in the names of replicas. The result does not depend on the number of `workers`, or on
    what the `cache` holds. Raises `TooWide` if a number has too many values to encode.
    """
    if given is not None:
        given.require_for(protocol)
    already_proved = _as_predicate("what is already proved", given.invariant if given else TRUE)
    # The normal form is a candidate like any other, so it is never assumed unproved.
    normal_form_claim = _as_predicate(NORMAL_FORM, normal_form(protocol.cells))
    candidates = tuple(candidates)
    claims, false_initially = _check_initial_states(protocol, (normal_form_claim, *candidates))

    # The hypothesis is encoded first, so that its gates have the same numbers here as in a worker.
    any_state = arbitrary(protocol.cells)
    for claim in (already_proved, *claims):
        any_state.holds(claim.expr)
    steps = protocol.steps
    group = Group()
    if symmetry:
        with any_state.scratch():
            symmetry_problem = _symmetry_problem(protocol, given, already_proved, claims)
            group = prove_symmetry_group(symmetry_problem, budget, any_state, cache)
        steps = orbit_representatives(protocol, group)

    problem = _state_problem(protocol, steps, given, claims, budget, cache)
    with StepPool(problem, workers, now=any_state) as pool:
        checker = StepCache(cache, problem, pool) if cache.directory else pool
        surviving_claims, not_inductive, out_of_domain = _drop_until_inductive(
            protocol, steps, already_proved.expr, claims, checker, observer, _on_drop
        )

    proved = tuple(claim for claim in surviving_claims if claim is not normal_form_claim)
    failures = (failure for failure in (*false_initially, *not_inductive) if failure.name != NORMAL_FORM)
    by_name = {claim.name: claim for claim in candidates}
    return InductionCertificate(
        protocol.content_hash,
        proved=(*given.proved, *proved) if given else proved,
        dropped=tuple(point_to_violating_step(protocol, failure, by_name[failure.name]) for failure in failures),
        invariant=conjunction(claim.expr for claim in (already_proved, *surviving_claims)),
        normal_form=normal_form_claim in surviving_claims,
        out_of_domain=out_of_domain,
        group=group,
        steps_checked=len(steps),
        issuer=_ISSUER,
        _now=any_state,
    )


def _state_problem(
    protocol: Protocol,
    steps: Sequence[Step],
    given: InductionCertificate | None,
    claims: Sequence[Predicate],
    budget: int,
    cache: Cache,
) -> Problem:
    problem = Problem.of(protocol.cells, steps, given.invariant if given else TRUE, claims, budget)
    if not cache.directory:  # everything is then proved from the start
        return problem
    proved_claims = given.proved if given else ()
    known_claims = tuple(claim.expr for claim in proved_claims)
    theorems = choose_theorems(protocol._further_lemmas.theorem_files, list_variables(protocol.cells))
    return replace(problem, known_claims=known_claims, theorems=theorems)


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
    any_state = _now or arbitrary(protocol.cells)  # not the certificate's own, which other threads may be using
    with any_state.scratch(), SatSolver(any_state, budget) as solver:
        solver.assume(any_state.holds(given.invariant))
        implied = [claim for claim in candidates if solver.prove_each(any_state.holds(claim.expr)) == Proved()]
    # `invariant` stays as it is, since it already implies the added claims.
    return replace(given, proved=(*given.proved, *implied), issuer=_ISSUER)


def erase_history(
    base: Protocol, extended: Protocol, certificate: InductionCertificate, candidates: Iterable[Predicate]
) -> InductionCertificate | None:
    """Turn a proof about `extended`, which is `base` with added history variables, into a proof about `base`.

    The result has the candidates that the proof implies and that do not read the history. Return None if a value may
    leave its domain, since the history could then block a step.
    """
    require_erasable(base, extended)
    certificate.require_for(extended)
    if not certificate.in_domains:
        return None
    # A cell is a scalar state variable. The history's cells are numbered after all others.
    base_cell_count = len(base.cells)
    normal_form_claim = _as_predicate(NORMAL_FORM, normal_form(base.cells))
    base_claims = [
        claim
        for claim in (normal_form_claim, *candidates)
        if all(cell < base_cell_count for cell in cells_read(claim.expr))
    ]
    # Only what the proof does not have already needs a question to the solver.
    proved_exprs = {claim.expr for claim in certificate.proved}
    enlarged = with_consequences(
        extended, certificate, [claim for claim in base_claims if claim.expr not in proved_exprs], _now=certificate._now
    )
    true_exprs = {claim.expr for claim in enlarged.proved}
    proved_claims = [claim for claim in base_claims if claim.expr in true_exprs]
    return InductionCertificate(
        base.content_hash,
        proved=tuple(claim for claim in proved_claims if claim is not normal_form_claim),
        dropped=(),
        invariant=conjunction(claim.expr for claim in proved_claims),
        normal_form=normal_form_claim in proved_claims,
        out_of_domain=None,
        group=Group(),
        steps_checked=certificate.steps_checked,
        issuer=_ISSUER,
    )


def _as_predicate(name: str, expr: Expr) -> Predicate:
    """Wrap an expression as a predicate without a source location."""
    return Predicate(name, Formula(Shape.ATOM, expr), None, "")


def _symmetry_problem(
    protocol: Protocol,
    earlier_proof: InductionCertificate | None,
    already_proved: Predicate,
    claims: Sequence[Predicate],
) -> Protocol:
    """Return the protocol whose symmetries let one step stand for its orbit: the steps, with the hypothesis.

    Each claim must be symmetric by itself, so that any subset of them is too.
    """
    with_hypothesis = replace(protocol, invariants=(already_proved, *claims), witnesses=(), progress=())
    if earlier_proof and is_full_group(protocol, earlier_proof.group):
        # The earlier proof has shown that every permutation preserves the steps and its own invariant.
        return replace(with_hypothesis, steps=(), invariants=tuple(claims))
    return with_hypothesis


def _check_initial_states(protocol: Protocol, claims: Sequence[Predicate]) -> tuple[list[Predicate], list[Dropped]]:
    """Split the claims into those that hold in every initial state, and those that are dropped."""
    surviving_claims = list(claims)
    dropped = []
    for state in protocol.initial:
        memo: Memo = {}
        dropped += [
            Dropped(claim.name, Reason.INITIAL, state)
            for claim in surviving_claims
            if not evaluate(claim.expr, state, memo)
        ]
        surviving_claims = [claim for claim in surviving_claims if evaluate(claim.expr, state, memo)]
    return surviving_claims, dropped


def orbit_representatives(protocol: Protocol, group: Group) -> tuple[Step, ...]:
    """Return the steps, without those that a swap of the group turns into an earlier one.

    The first step of an orbit is never left out, so every orbit keeps at least one.
    """
    swaps = group.transpositions()

    def is_first(step: Step) -> bool:
        # A step has no image if the permuted step was left out of the protocol as never enabled.
        images = (protocol.permuted_step(step, swap) for swap in swaps)
        return all(image is None or image.number >= step.number for image in images)

    return tuple(filter(is_first, protocol.steps))


def _drop_until_inductive(
    protocol: Protocol,
    steps: Sequence[Step],
    already_proved: Expr,
    claims: Sequence[Predicate],
    pool: StepPool | StepCache,
    observer: Observer,
    on_drop: Callable[[], None] | None,
) -> tuple[list[Predicate], list[Dropped], Dropped | None]:
    """Drop claims until every step preserves all that are left.

    Return those claims, the dropped ones, and the first step that may leave a domain.
    """
    # A machine's new actions are the likeliest to break a claim, which would void the work on the others.
    copied_actions = {action.name for action in protocol.actions if action._is_copied}
    order = _interleave_actions(sorted(steps, key=lambda step: step.action in copied_actions))
    surviving = tuple(range(len(claims)))
    dropped: list[Dropped] = []
    out_of_domain = None
    checked_count = 0  # this many steps of `order` preserve the surviving claims
    round_number = 1
    while checked_count < len(order):
        observer.done(checked_count, len(order), f"parts of round {round_number}")
        if observer.interrupted():
            raise KeyboardInterrupt
        # The result is about the first of these steps, and idle workers look ahead at the others. It maps the index of
        # each broken claim to a counterexample, or to None if the solver gave up.
        failures = pool.check(order[checked_count:], surviving)
        step = protocol.steps[order[checked_count]]
        hypothesis = [already_proved, *(claims[index].expr for index in surviving)]
        # This special index says that the step may leave a domain. It then has no successor, so no claim is dropped.
        if DOMAINS in failures:
            out_of_domain = out_of_domain or _confirm_failure(protocol, step, hypothesis, None, failures[DOMAINS])
        if broken_indices := [index for index in surviving if index in failures]:
            if on_drop:
                on_drop()
            dropped += [
                _confirm_failure(protocol, step, hypothesis, claims[index], failures[index]) for index in broken_indices
            ]
            surviving = tuple(index for index in surviving if index not in failures)
            # The hypothesis is weaker now, so every step must be checked again. This one is likely to break more, so it
            # comes first, and those just checked come last.
            order = [*order[checked_count:], *order[:checked_count]]
            checked_count = 0
            round_number += 1
        else:
            checked_count += 1
    return [claims[index] for index in surviving], dropped, out_of_domain


def _interleave_actions(steps: Sequence[Step]) -> list[int]:
    """Return the steps' numbers with the actions interleaved, so that an action that breaks a claim comes up soon."""
    by_action: dict[str, list[int]] = {}
    for step in steps:
        by_action.setdefault(step.action, []).append(step.number)
    return [number for row in zip_longest(*by_action.values()) for number in row if number is not None]


def _confirm_failure(
    protocol: Protocol, step: Step, hypothesis: Sequence[Expr], claim: Predicate | None, state: State | None
) -> Dropped:
    """Describe a failure, after checking the solver's `state` by evaluating the step in plain Python.

    Without a `claim`, the failure is that the step leaves a domain. Without a `state`, the solver gave up.
    """
    name = claim.name if claim else IN_DOMAINS
    if state is None:
        return Dropped(name, Reason.UNKNOWN, None, step.number)
    memo: Memo = {}
    if not (breaks(protocol, step, claim, state) and all(evaluate(expr, state, memo) for expr in hypothesis)):
        raise InternalError(f"the SAT solver refutes {name} with the state {state}, and the evaluator disagrees")
    return Dropped(name, Reason.NOT_INDUCTIVE, state, step.number, tuple(hypothesis))


def point_to_violating_step(protocol: Protocol, dropped: Dropped, claim: Predicate) -> Dropped:
    """Make the failure of an invariant about steps (not states) point to the step that violates it.

    The solver sees such an invariant as "no step from this state violates it". So the invariant fails one step early,
    on reaching such a state. Other failures are returned as they are.
    """
    if not isinstance(claim, StepInvariant) or dropped.state is None:
        return dropped
    state = dropped.state
    if dropped.step is not None:
        state = apply(protocol, protocol.steps[dropped.step], state)
    step = next(step for step in protocol.steps if evaluate(claim.violation(step), state))
    assumed = tuple(expr for expr in dropped.assumed if evaluate(expr, state))
    return Dropped(claim.name, Reason.NOT_INDUCTIVE, state, step.number, assumed)


def breaks(protocol: Protocol, step: Step, claim: Predicate | None, state: State) -> bool:
    """Run the step in Python. Return whether it makes the claim false or, without a claim, leaves a domain."""
    if not enabled(step, state):
        return False
    try:
        after = apply(protocol, step, state)
    except ModelFault:
        return claim is None
    return claim is not None and not evaluate(claim.expr, after)
