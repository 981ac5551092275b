"""The methods for all sizes. They work at bounds of their choice, and only one proves anything."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from dataclasses import replace
from typing import Final

from tidegauge.checker._core.evidence.verdict import Evidence, Inductive
from tidegauge.checker._core.prove.circuit import TooWide
from tidegauge.checker._decide.groups.all_sizes import (
    MOST_RECORDS,
    SMALL,
    AllSizesCheck,
    BoundedPlan,
    with_fewest_replicas,
)
from tidegauge.checker._decide.methods.actions import custom_actions
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.symbolic import for_induction
from tidegauge.checker.spec.proof import COUNTS
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.errors import ModelError, SpecError, UsageError

MOST_EPOCHS: Final = 7
MOST_CRASHES: Final = 5
#: The code, a search or the solver does not take the bounds.
TOO_LARGE: Final = (ModelError, SpecError, UsageError, TooWide)


def all_sizes_induction(check: AllSizesCheck, plan: BoundedPlan) -> Iterator[Evidence]:
    """Makes the proof. After a failure it could still succeed with fewer lemmas, but a bug is likelier and cheaper."""
    from tidegauge.checker._core.prove.all_sizes.solver import Context, tuned
    from tidegauge.checker._decide.methods.sizes.attempt import attempt_at

    spec = check.at(SMALL)
    try:
        with tuned():
            attempt = attempt_at(spec, check.lifted, check.options, check.clock, Context(), with_lemmas=False)
            for step in attempt.failed_steps():
                check.has_failed_step = True
                yield from larger_bounds(check, plan, step.partition("(")[0])
                if check.is_refuted:
                    return
    except ModelError as error:  # the code needs the value of a bound, which a search can give it
        check.obstacle = f"There is no proof for all sizes: {error}"
    else:
        if attempt.formless_lemmas and not check.has_failed_step:
            name = attempt.formless_lemmas[0]
            check.obstacle = f"There is no proof for all sizes: {name} {attempt.failures[name]}."
        yield from [Inductive.for_all_sizes(attempt.certificate, spec)] if attempt.certificate else ()


def larger_bounds(check: AllSizesCheck, plan: BoundedPlan, action: str = "") -> Iterator[Evidence]:
    """Runs the plan wherever induction fails at growing bounds. `action` is the one that a proof has failed on."""
    yield from with_few_replicas(check, plan, action)
    for spec in _not_inductive(check, action, lambda same: same):
        yield from check.run_bounded(check.bounded(spec), plan)


def with_few_replicas(check: AllSizesCheck, plan: BoundedPlan, action: str = "") -> Iterator[Evidence]:
    for spec in _not_inductive(check, action, with_fewest_replicas):
        with suppress(*TOO_LARGE):
            yield from check.from_fewest_replicas(spec, plan)


def _not_inductive(check: AllSizesCheck, action: str, searched: Callable[[Spec], Spec]) -> Iterator[Spec]:
    """The spec at each of the growing bounds at which induction fails, since elsewhere there is no bug. It may fail
    from a state that only larger bounds reach, so they rise further until it is decided."""
    replicas = searched(check.spec).all_bounds()["replicas"]
    if replicas in check.grown or not check.is_open:
        return
    check.grown.add(replicas)
    sizes = {tuple(bounds[name] for name in check.lifted): bounds for bounds in _growing()}  # crashes may be fixed
    specs = [replace(check.at(bounds), reachable=()) for bounds in sizes.values()]
    is_suspect = action or (check.small and check.small.unproved)
    if is_suspect or fails(check, searched(specs[-1]), [action]) is not False:
        yield from (each for each in specs if not check.is_refuted and fails(check, searched(each), [action]))


def _growing() -> Iterator[dict[str, int]]:
    """Longer logs, more epochs and more crashes apart, since a search gets less far with all. One record does not fit
    the log, so that a full log can diverge."""
    log_size, epochs = SMALL["log_size"], SMALL["epochs"]
    for more in range(1, MOST_RECORDS - log_size):
        if epochs + more <= MOST_EPOCHS:
            yield SMALL | {"records": log_size + more, "epochs": epochs + more}
        yield SMALL | {"log_size": log_size + more, "records": log_size + more + 1}
        if SMALL["crashes"] + more <= MOST_CRASHES:
            yield SMALL | dict.fromkeys(COUNTS, SMALL["crashes"] + more)
    for size in (log_size + 2, MOST_RECORDS - 1):
        yield dict.fromkeys(COUNTS, MOST_CRASHES) | {"log_size": size, "records": size + 1, "epochs": MOST_EPOCHS}


def fails(check: AllSizesCheck, spec: Spec, actions: Collection[str]) -> bool | None:
    """Whether one of the actions, or else one with custom code, breaks a lemma or an invariant. None if unknown."""
    from tidegauge.checker._core.prove.first_failure import first_failure

    with suppress(*TOO_LARGE), check.clock.phase("trying larger bounds"), prints_aside():
        whole = for_induction(spec, actions if all(actions) else None)
        whole = whole if whole.action_named.keys() & actions else for_induction(spec)
        names = whole.action_named.keys() & actions or custom_actions(whole) or whole.action_named
        steps = [each for each in whole.steps if each.action in names]
        return first_failure(whole, (*whole.lemmas, *whole.selecting(spec.invariants).invariants), steps) is not None
    return None
