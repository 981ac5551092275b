"""Proposes the plans and lemmas of a proof of recovery within bounds for a proof for all sizes.

Within bounds, a plan may be "commit, commit, commit", or "follow in epoch 3". For all sizes that becomes one commit,
which reduces a distance, or "follow in the controller's epoch". The `RankingProver` checks every proposal.
"""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from itertools import chain, groupby, pairwise
from typing import Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.ranking import Plan, Position, RankingProver
from tidegauge.checker.core.prove.all_sizes.substitution import read_bounded
from tidegauge.checker.core.prove.all_sizes.system import Step
from tidegauge.checker.core.prove.answers import RecoveryNotProved
from tidegauge.checker.heuristics.learn.lemmas import restore_lemmas
from tidegauge.checker.heuristics.recovery.candidate_proof import CandidateProof
from tidegauge.model.errors import ModelError
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.protocol import Step as BoundedStep

#: The most plans in the last proposal. With more, z3 takes longer to fail than a proof within bounds takes.
_MAX_PREFIXES: Final = 150


def propose_proof(
    prover: RankingProver,
    candidate: CandidateProof,
    guesses: Sequence[PredicateFunction],
    original: CandidateProof | None = None,
) -> None:
    """Prove every position. Raises `RecoveryNotProved` at the first that fails.

    The plans of the `original` come first, since they are fewer, and the instances that z3 needs for them are stored.
    """
    protocol = prover.encodings.protocol
    system = prover.encodings.system
    lemmas = restore_lemmas(protocol, candidate.lemmas).lemmas
    formulas = [read_bounded(lemma.expr, protocol.cells, system.before) for lemma in lemmas]
    # A lemma that looks up an epoch or an offset carries over only as Python, which those from templates have.
    for guess in guesses:
        with suppress(ModelError):  # it may be about a variable that an edit has removed
            formulas.append(system.formula_of(system.form.predicate(guess)))
    prover.add_lemmas(f.conjuncts(f.and_(*formulas)))
    plans_at = _translate_plans(prover, candidate)
    original_plans_at = _translate_plans(prover, original or candidate)
    # Ranks without plans make the others easier. After those, an edit most often breaks a plan of the last ranks.
    for position in sorted(plans_at, key=lambda position: (bool(plans_at[position]), -position.rank)):
        plans = plans_at[position]
        choices = (original_plans_at[position], plans) if plans else (plans,)
        proposals = dict.fromkeys(chain(*(_list_proposals(prover, position, choice) for choice in choices)))
        if not any(prover.prove_position(position, proposal) for proposal in proposals):
            raise RecoveryNotProved(f"the plans do not rule out that {prover.get_subgoal(position).summary}")


def _translate_plans(prover: RankingProver, candidate: CandidateProof) -> dict[Position, list[Plan]]:
    protocol = prover.encodings.protocol
    patterns = {step: _compile_name(protocol, step) for step in prover.encodings.system.steps}
    find_step = cache(lambda name: next((step for step in patterns if patterns[step].fullmatch(name)), None))
    plans = defaultdict[tuple[int, str], list[Plan]](list)
    for (clause, rank), named_plans in candidate.plans.items():
        summary = candidate.summaries.get((clause, rank), "")
        plans[clause, summary] += (tuple(filter(None, map(find_step, names))) for names in named_plans)
    return {
        position: plans[position.clause, prover.get_subgoal(position).summary] for position in prover.list_positions()
    }


def _compile_name(protocol: Protocol, step: Step) -> re.Pattern[str]:
    """Return a pattern for the names that the step has in traces, with any epoch or offset for each variable."""
    codes = tuple(argument if isinstance(argument, int) else 0 for argument in step.arguments)
    pattern = re.escape(step_text(protocol, BoundedStep(0, step.action.name, codes, (), ())))
    for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
        if isinstance(argument, Formula):
            pattern = re.sub(rf"\b({parameter.name}=)\w+", r"\1[^,]+", pattern)
    return re.compile(pattern)


def _list_proposals(prover: RankingProver, position: Position, plans: Sequence[Plan]) -> Iterator[tuple[Plan, ...]]:
    """Yield sets of plans, the cheapest first."""
    short_plans = [*dict.fromkeys(tuple(step for step, _ in groupby(plan)) for plan in plans)]
    choices: list[Iterable[Plan]] = [short_plans, plans]
    if prover.get_subgoal(position).distance is not f.ZERO:
        single_steps = [(step,) for step in chain(*plans)]
        choices = [single_steps, *_propose_prepared_steps(prover, position, short_plans), *choices]
    for choice in choices:
        yield tuple(plan for plan in dict.fromkeys(choice) if _suits_leader(plan, position.case))
    prefixes = tuple(dict.fromkeys(plan[: end + 1] for plan in (*short_plans, *plans) for end in range(len(plan))))
    if len(prefixes) <= _MAX_PREFIXES:
        yield prefixes


def _propose_prepared_steps(prover: RankingProver, position: Position, plans: Sequence[Plan]) -> Iterator[list[Plan]]:
    """Yield plans of one step that may meet the subgoal or reduce its distance, and then of two such steps too.

    Each is preceded by all other steps, which only prepare for it, as a flush does if a follower must flush before it
    fetches. Within bounds, every order of flushes and fetches has a plan of its own, and z3 is slow to go through them
    all. Two steps are needed if the first increases the distance, as a restart of the log does.
    """
    subgoal = prover.get_subgoal(position)
    paths = {node.value.path for node in f.walk([subgoal.holds, subgoal.distance]) if node.kind is f.CELL}
    plans = [plan for plan in plans if _suits_leader(plan, position.case)]
    steps = dict.fromkeys(chain(*plans))
    preparation = tuple(step for step in steps if paths.isdisjoint(prover.encodings.system.changes(step)))
    single_steps = [(*preparation, step) for step in steps if step not in preparation]
    yield single_steps
    pairs = chain(*(pairwise(step for step in plan if step not in preparation) for plan in plans))
    yield [*single_steps, *((*preparation, first, *preparation, second) for first, second in pairs)]


def _suits_leader(plan: Plan, leader: Formula) -> bool:
    arguments = (pair for step in plan for pair in zip(step.action.parameters, step.arguments, strict=True))
    return all(argument == leader.value for parameter, argument in arguments if parameter.name == "leader")
