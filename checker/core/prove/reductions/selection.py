"""Decides which of a model's hints for shrinking a search are safe, so that `stage.py` can apply only those.

For example, a model may declare that some variable can be reset while its broker is down, so that states which differ
only there are searched once. If a restart reads that variable, the hint could hide a bug. Its result is then "refuted",
and the search does without it. `prove_reductions` tries the hints in this order:

    lemmas        facts about every reachable state, which the other proofs assume
    late steps    steps to skip: an old leader's write after an election could as well have come before the election
    normalisers   resets of values that nothing will read, as in the example

The order matters, since each proof is about the search that the earlier hints leave. The proofs themselves are SAT
queries in the neighbouring files.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.cache import NO_CACHE, Cache
from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.circuit import TooWide
from tidegauge.checker.core.prove.group import Group
from tidegauge.checker.core.prove.induction import Reason, prove_inductive
from tidegauge.checker.core.prove.reductions.certificate import LATE_STEPS, Kind, ReductionResult, timely_steps
from tidegauge.checker.core.prove.reductions.late_steps import LateSteps
from tidegauge.checker.core.prove.reductions.normalisers import sound_normalisers
from tidegauge.checker.core.prove.reductions.obligations import NotProved, Prover
from tidegauge.model.language import expr as ex
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.reductions import Declared


def prove_reductions(
    protocol: Protocol, declared: Declared, group: Group, budget: int, cache: Cache = NO_CACHE
) -> tuple[ReductionResult, ...]:
    """Return whether each hint is proved, refuted or unknown. Only proved hints are applied, so others may be left out.

    `group` has the permutations, as of replicas, that are already proved to be symmetries of the protocol. `budget`
    limits the solver's conflicts in each query.
    """
    try:
        return tuple(_prove_in_order(protocol, declared, group, budget, cache))
    except TooWide:
        return tuple(_unknown_results(declared, "a number with too many values"))


def _prove_in_order(
    protocol: Protocol, declared: Declared, group: Group, conflicts: int, cache: Cache
) -> Iterator[ReductionResult]:
    """Yield the results in order. Each proof assumes only the lemmas and reductions that were proved before it."""
    # Find the largest set of lemmas that hold initially and survive each step. `lemmas.invariant` is their conjunction.
    lemmas = prove_inductive(protocol, declared.lemmas, conflicts, symmetry=not group.is_trivial, cache=cache)
    # A result without a `Finding` means "proved". A failure names where the lemma broke.
    yield from (ReductionResult(name, "lemma") for name in lemmas.names)
    for lemma in lemmas.dropped:
        finding = Finding.UNKNOWN if lemma.reason is Reason.UNKNOWN else Finding.REFUTED
        about = "the initial states" if lemma.step is None else protocol.steps[lemma.step].action
        yield ReductionResult(lemma.name, "lemma", finding, about)
    # Every later proof assumes that values stay in their declared ranges, and that unused slots of sequences hold the
    # lowest value. Without that, a reduction could hide the model's error.
    if not (lemmas.in_domains and lemmas.normal_form):
        yield from _unknown_results(declared, "a value that may leave its domain")
        return

    # `_now` is the SAT encoding of a state that the lemmas' proof has built already.
    prover = Prover(protocol, group, conflicts, lemmas._now)
    late_results = list(_prove_late_steps(prover, declared, lemmas.invariant))
    yield from late_results
    skips_late_steps = any(result.is_used for result in late_results)
    # Skipping late steps adds "is not late" to each guard. The remaining proofs use these guards, or else a reset could
    # make a needed step look late.
    searched_protocol = replace(protocol, steps=timely_steps(protocol, declared)) if skips_late_steps else protocol
    guards = [step.enabled for step in searched_protocol.steps]

    # Some values are read only by late steps, such as the announcement of an old epoch. So a normaliser may be declared
    # only for a search that skips late steps, or only for one that takes them. In the other search it is not tried.
    other_mode = "taken" if skips_late_steps else "skipped"
    candidates = [
        normaliser for normaliser in declared.normalisers if normaliser.passes and normaliser.late_steps != other_mode
    ]
    _, failures = sound_normalisers(prover, candidates, guards, lemmas.invariant)
    yield from (_make_result(normaliser.name, "normaliser", failures.get(normaliser.name)) for normaliser in candidates)


def _prove_late_steps(prover: Prover, declared: Declared, invariant: ex.Expr) -> Iterator[ReductionResult]:
    """Yield the result for the late steps, which stand or fall together, and for each renaming that was tried."""
    if not declared.late:
        return
    proof = LateSteps(prover, declared, invariant)
    try:
        proof.prove()
        yield _make_result(LATE_STEPS, "late steps", failure=None)
    except NotProved as failure:
        yield _make_result(LATE_STEPS, "late steps", failure)
    # Two writes that change places also exchange their record numbers. A renaming is the hint that this is harmless.
    yield from (_make_result(name, "renaming", failure) for name, failure in proof.renamings.items())


def _make_result(name: str, kind: Kind, failure: NotProved | None) -> ReductionResult:
    """Return the result of a proof that has ended with this failure, or with none."""
    if failure is None:
        return ReductionResult(name, kind)
    # A failure has no state if the solver gave up.
    finding = Finding.UNKNOWN if failure.state is None else Finding.REFUTED
    return ReductionResult(name, kind, finding, failure.about)


def _unknown_results(declared: Declared, about: str) -> Iterator[ReductionResult]:
    """Yield an unknown result for every reduction."""
    failure = NotProved(about, None)
    if declared.late:
        yield _make_result(LATE_STEPS, "late steps", failure)
    yield from (_make_result(normaliser.name, "normaliser", failure) for normaliser in declared.normalisers)
