"""The methods for a question about all sizes. They work at bounds of their choice, and only one proves anything."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._decide import plans
from tidegauge.checker._decide.actions import custom_actions
from tidegauge.checker._decide.searches import FIRST_STATES
from tidegauge.checker._decide.sizes.proof import SMALL, attempt_at
from tidegauge.checker._decide.sizes.question import MOST_RECORDS, Question, with_fewest_replicas
from tidegauge.checker._evidence.verdict import Evidence, Inductive
from tidegauge.checker._internal.notes import tell_so_far
from tidegauge.checker.options import AUTO, SEARCH
from tidegauge.checker.prove._all_sizes.solver import Context, tuned
from tidegauge.checker.prove._internal.first_failure import first_failure
from tidegauge.checker.prove.circuit import TooWide
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError, SpecError, UsageError

#: Nearly every wrong policy fails here.
_FIRST: Final = {"log_size": 3, "records": 4, "epochs": 5, "crashes": 1, "losses": 1}
MOST_EPOCHS: Final = 7
#: The code, a search or the solver does not take the bounds.
_TOO_LARGE: Final = (ModelError, SpecError, UsageError, TooWide)


def first_search(question: Question) -> Iterator[Evidence]:
    yield from question.from_fewest_replicas(question.at(_FIRST), plans.FIRST_LOOK, SEARCH)


def small_induction(question: Question) -> Iterator[Evidence]:
    """It also reaches the witnesses, and sees which actions run."""
    states = question.options.max_states or FIRST_STATES
    question.small = question.inquiry(question.at(SMALL), AUTO, max_states=states, reductions=False)
    yield from question.pursued(question.small, plans.ONE_SIZE)


def all_sizes_induction(question: Question) -> Iterator[Evidence]:
    """After its first failure it could still succeed with fewer lemmas, but a bug is likelier and cheaper to find."""
    if not question.small or question.small.unproved:
        return
    tell_so_far(question.clock.observer, f"{question.covered()} Trying all sizes.")
    spec = question.at(SMALL)
    try:
        with tuned():
            attempt = attempt_at(spec, question.lifted, question.options, question.clock, Context(0, None))
            for step in attempt.failed_steps():
                yield from larger_bounds(question, step.partition("(")[0])
                if question.is_refuted:
                    return
    except ModelError as error:  # the code needs the value of a bound, which a search can give it
        question.obstacle = f"There is no proof for all sizes: {error}"
    else:
        yield from [Inductive.for_all_sizes(attempt.certificate, spec)] if attempt.certificate else ()


def past_thresholds(question: Question) -> Iterator[Evidence]:
    """A fault may hide behind a number in the code, and the proof for all sizes takes far longer to fail."""
    yield from with_few_replicas(question) if question.has_threshold else ()


def larger_bounds(question: Question, action: str = "") -> Iterator[Evidence]:
    """`action` is the one that a proof has failed on."""
    yield from with_few_replicas(question, action)
    for spec in _not_inductive(question, action, lambda same: same):
        yield from question.pursued(question.inquiry(spec), plans.DEEP)


def with_few_replicas(question: Question, action: str = "") -> Iterator[Evidence]:
    for spec in _not_inductive(question, action, with_fewest_replicas):
        with suppress(*_TOO_LARGE):
            yield from question.from_fewest_replicas(spec, plans.DEEP)


def _not_inductive(question: Question, action: str, searched: Callable[[Spec], Spec]) -> Iterator[Spec]:
    """The spec at each of the growing bounds at which induction fails, since elsewhere there is no bug. It may fail
    from a state that only larger bounds reach, so they rise further until the question is decided."""
    replicas = searched(question.spec).all_bounds()["replicas"]
    if replicas in question.grown or not question.is_open:
        return
    question.grown.add(replicas)
    specs = [replace(question.at(bounds), reachable=()) for bounds in _growing()]
    is_suspect = action or (question.small and question.small.unproved)
    if is_suspect or _fails(question, searched(specs[-1]), action) is not False:
        yield from (each for each in specs if not question.is_refuted and _fails(question, searched(each), action))


def _growing() -> Iterator[dict[str, int]]:
    """Longer logs and more epochs apart, since a search gets less far with both. One record does not fit the log, so
    that a full log can diverge."""
    log_size, epochs = SMALL["log_size"], SMALL["epochs"]
    for more in range(1, MOST_RECORDS - log_size):
        if epochs + more <= MOST_EPOCHS:
            yield SMALL | {"records": log_size + more, "epochs": epochs + more}
        yield SMALL | {"log_size": log_size + more, "records": log_size + more + 1}
    for size in (log_size + 2, MOST_RECORDS - 1):
        yield SMALL | {"log_size": size, "records": size + 1, "epochs": MOST_EPOCHS}


def _fails(question: Question, spec: Spec, action: str) -> bool | None:
    """Whether the action, or else one that runs custom code, breaks a lemma or an invariant. None if unknown."""
    with suppress(*_TOO_LARGE), question.clock.phase("trying larger bounds"), prints_aside():
        whole = spec.full_protocol()
        names = [action] if action in whole.action_named else custom_actions(whole) or whole.action_named
        steps = [each for each in whole.steps if each.action in names]
        return first_failure(whole, (*whole.lemmas, *whole.selecting(spec.invariants).invariants), steps) is not None
    return None


def small_learning(question: Question) -> Iterator[Evidence]:
    """Learned lemmas are for one size, so a proof can only add to what an inconclusive result says."""
    if (small := question.small) and small.unproved:
        yield from question.pursued(replace(small, tests_vacuity=False), plans.AUTO)
