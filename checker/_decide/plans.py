"""Each command as a list of methods. Budgets count states and work, so that results do not depend on the machine."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Final

from tidegauge.checker._decide.actions import actions, actions_after_learning
from tidegauge.checker._decide.causes import diagnosis, failed_step
from tidegauge.checker._decide.deep import (
    MOST_SAMPLED,
    SHORT_TURN,
    before_proof,
    before_search,
    brief_width,
    smaller_bounds,
    width,
    witnesses,
)
from tidegauge.checker._decide.induction import certified, expected_proof, idle_induction, induction, proof_or_bug
from tidegauge.checker._decide.inquiry import Method
from tidegauge.checker._decide.known_runs import known_runs
from tidegauge.checker._decide.learning import idle_learning, learning, recalled_lemmas
from tidegauge.checker._decide.searches import (
    first_look,
    last_search,
    remaining_search,
    search_for_fault,
    search_if_proved,
    second_search,
    short_search,
    third_search,
)

#: After a failed induction, the searches for a bug and for lemmas take ever longer turns.
SHORT_TURNS: Final = (partial(width, states=500_000), partial(learning, work=6_000), partial(width, states=SHORT_TURN))
LONG_TURNS: Final = (
    partial(learning, work=20_000),
    partial(width, states=10_000_000),
    partial(learning, work=60_000),
    smaller_bounds,
    partial(width, states=MOST_SAMPLED),
    partial(learning, work=120_000),
)
_IF_UNPROVED: Final = (recalled_lemmas, failed_step, second_search, *SHORT_TURNS, third_search, *LONG_TURNS, diagnosis)
_IDLE_TURN: Final = partial(idle_learning, work=6_000)
_IF_UNSEEN: Final = (_IDLE_TURN, actions_after_learning)

_FROM_PROOF_ON: Final = (actions, induction, *_IF_UNPROVED, *_IF_UNSEEN, witnesses, remaining_search)
AUTO: Final = (expected_proof, short_search, *_FROM_PROOF_ON)
QUICK: Final = (known_runs, expected_proof, before_search, short_search, before_proof, *_FROM_PROOF_ON)
#: At the sizes that `sizes/` chooses: a breadth-first search, the start of a proof, and where induction fails.
FIRST_LOOK: Final = (first_look,)
ONE_SIZE: Final = (actions, induction, witnesses, search_if_proved)
DEEP: Final = (brief_width, search_for_fault)
#: For a caller that has looked for a counterexample already, and has more to try.
PROOF_FIRST: Final = (actions, induction, witnesses, remaining_search)

CERTIFY: Final = (certified, recalled_lemmas, known_runs, short_search, failed_step, *SHORT_TURNS)
DIAGNOSE: Final = (proof_or_bug, *CERTIFY)
CERTIFY_FURTHER: Final = (*LONG_TURNS, diagnosis, last_search)
#: Learned lemmas are for one size, so a proof for all sizes has no use for them.
REFUTE: Final = (known_runs, short_search, partial(width, states=MOST_SAMPLED), smaller_bounds, last_search)
ACTIONS: Final = (actions, idle_induction, _IDLE_TURN)


@dataclass(frozen=True)
class Command:
    """The plans for the methods `auto` and `quick`, and what is asked beyond the verdicts."""

    auto: Sequence[Method] = AUTO
    quick: Sequence[Method] = QUICK
    may_stop_early: bool = False  # else a spec's `quick` means `auto`
    compares_lengths: bool = False  # then `auto` gives a shortest counterexample or none
    judges_idle: bool = False  # whether `never_enabled` is a claim, and not an excuse
    tests_vacuity: bool = True
    later: tuple[str, ...] = ()  # for the checklist: the stages that follow the plan


CHECK: Final = Command(may_stop_early=True)
GATE: Final = Command(judges_idle=True)
#: For `compare`, `overview`, `diff` and `shrink`.
EXACT: Final = Command(compares_lengths=True)
STRETCH: Final = Command(tests_vacuity=False)
#: For `assess`.
VERDICT_ONLY: Final = Command(auto=PROOF_FIRST, tests_vacuity=False)
