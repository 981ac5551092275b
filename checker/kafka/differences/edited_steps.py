"""Pairs the edited steps of a machine with the original's, as formulas in which the sizes are unknown."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import replace
from itertools import islice
from typing import Final

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.system import Step, System
from tidegauge.checker.kafka.differences.paths import PathConditions
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.lowered_bounds import LEAST_LOWERED
from tidegauge.checker.spec.symbolic import symbolic_form

#: A step with more paths than this counts as not reached at any size.
_MAX_PATHS: Final = 20_000


def stage_edited_actions(spec: Spec, fixed_bounds: Collection[str], unedited_actions: Collection[str]) -> System:
    """Return a machine's symbolic form without the unedited actions. Raises `ModelError` if it has none."""
    form, _ = symbolic_form(replace(spec, user_invariants=None), fixed_bounds)
    functions = [action for action in form.action_functions if action.function.__name__ not in unedited_actions]
    return System(replace(form, action_functions=functions))


def _list_cases(system: System, without: Collection[str]) -> list[Step]:
    steps = (*system.initial_steps, *system.steps)
    return [case for step in steps if step.action.name not in without for case in step.cases()]


class EditedSteps:
    """The edited steps of `system`, which is the spec's symbolic form with these bounds fixed."""

    def __init__(
        self, spec: Spec, system: System, fixed_bounds: Collection[str], unedited_actions: Collection[str]
    ) -> None:
        original_source = traits_of(spec.protocol_source).without_code(spec.document)
        assert original_source is not None
        original_spec = replace(spec, protocol_source=original_source)
        self.original = stage_edited_actions(original_spec, fixed_bounds, unedited_actions)
        self.paths = PathConditions(system)
        #: For each edited step, the original's step with the same action and arguments, if there is one.
        self.twins: dict[Step, Step | None] = dict.fromkeys(_list_cases(system, unedited_actions))
        for twin in _list_cases(self.original, unedited_actions):
            for step in self.twins:
                if (step.action.name, step.arguments[: len(twin.arguments)]) == (twin.action.name, twin.arguments):
                    self.twins[step] = twin

    def _list_paths(self, step: Step) -> list[Formula]:
        return [*islice(self.paths.list_paths(step, self.twins[step]), _MAX_PATHS)]

    def list_erased_steps(self, lowered: EditedSteps, all_sizes: Iterable[dict[str, int]]) -> list[Step]:
        """Return the steps with a path that the real numbers allow, and the `lowered` copy does at none of these sizes.

        No search of that copy says anything about such a path.
        """
        steps = [step for step in self.twins if max(step.action.largest[0], step.action.most_members) >= LEAST_LOWERED]
        unreached = None
        for sizes in all_sizes:
            if unreached is None:
                unreached = self.find_unreached_paths(steps, sizes, lowered)
            elif unreached:
                unreached = lowered.paths.select_unreached(unreached, sizes)
        return [*(unreached or ())]

    def find_last_needed(self, all_sizes: Sequence[dict[str, int]]) -> int | None:
        """Return the first position up to which these sizes together reach every possible path, if there is one."""
        unreached = self.find_unreached_paths(self.twins, all_sizes[0])
        for position, sizes in enumerate(all_sizes):
            if position:
                unreached = self.paths.select_unreached(unreached, sizes)
            if not unreached:
                return position
        return None

    def find_unreached_paths(
        self, steps: Collection[Step], sizes: dict[str, int], lowered: EditedSteps | None = None
    ) -> dict[Step, list[Formula]]:
        """Return the steps with path conditions that these sizes do not reach, although other sizes may.

        With a `lowered` copy, each path is replaced by that copy's. Lowering can make a path impossible, as it does
        `100 < lag and 2 * lag < 1000`, so only the real numbers can excuse a path.
        """
        paths = tested_paths = {step: self._list_paths(step) for step in steps}
        if lowered:
            counterparts = {(step.action.name, step.arguments): step for step in lowered.twins}
            tested_paths = {step: [] for step in steps}
            for step in steps:
                if counterpart := counterparts.get((step.action.name, step.arguments)):
                    tested_paths[step] = lowered._list_paths(counterpart)
        untestable = {step: [f.FALSE] for step in steps if not len(tested_paths[step]) == len(paths[step]) < _MAX_PATHS}
        unreached = (lowered or self).paths.select_unreached(tested_paths | untestable, sizes)
        possible: dict[Step, list[Formula]] = {}
        for step in (step for step in unreached if step not in untestable):
            for path, tested_path in dict(zip(paths[step], tested_paths[step], strict=True)).items():
                if tested_path in unreached[step] and not self.paths.is_impossible(path):
                    possible.setdefault(step, []).append(tested_path)
        return {step: [*dict.fromkeys(conditions)] for step, conditions in possible.items()} | untestable
