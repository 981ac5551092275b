"""Tells an operator which failures can lose acknowledged records, and which settings would prevent that.

Topics with the same durability settings form a group. A scenario is a kind of failure, such as a power loss. `assess`
fills a table with a `Cell` for each group and scenario. For example, a cell may say that a group with acks=1 loses a
record in an election. Its `Fix` is the smallest change to stricter settings that is shown to be safe.

A `_GroupAssessor` checks three versions of Kafka. "As released" has the release's modelled bugs. With the bugs fixed, a
loss is due to the settings alone. With one bug at a time, a loss can be blamed on that bug.

Each question becomes a `Spec` (rules and bounds) for the `Decider`, which remembers its answers. Its `decide` may run a
long search. Its `_without_search` only uses earlier answers, replays known losses and, with `proves`, tries a proof. It
returns None if those fail. `Answer._loss` is the counterexample, if any. ELR is eligible leader replicas (KIP-966).
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Final

from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Stopped, Verdict, find_worst
from tidegauge.checker.methods.replayer import Run
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.study.operations.assess.bugs import EXPANSIONS, TRIGGERS, bugs_of
from tidegauge.checker.study.operations.assess.decide import Answer, Decider
from tidegauge.checker.study.operations.assess.groups import Group
from tidegauge.checker.study.operations.assess.settings import (
    ELR,
    SCENARIOS,
    Durability,
    Scenario,
    combined_scenario,
    released_spec,
    scenario_spec,
    spec_for,
    stricter,
)
from tidegauge.checker.study.operations.configuration import MIN_ISR
from tidegauge.model.errors import ExitCode
from tidegauge.model.study.bugs import RAISED_MIN_ISR, KnownBug
from tidegauge.model.study.releases import Release

#: The scenarios with the most failures come first, since their proofs also cover those with fewer failures.
_SCENARIO_ORDER: Final = (
    *("power-loss-and-stop", "dropped-directory", "replaced-disk", "power-loss", "process-crash"),
    *("rolling-restart", "reassignment", "min-isr-change", "elections"),
)
_ELECTIONS: Final = SCENARIOS["elections"]
RAISED_MIN_ISR_WARNING: Final = f"With ELR, raising {MIN_ISR} can itself lose a write ({RAISED_MIN_ISR.name})."


@dataclass(frozen=True, slots=True)
class Fix:
    """The smallest change of settings that was shown to prevent a loss, with the evidence; empty if none was.
    `is_conclusive` if every smaller change, or else every change, was shown to lose data."""

    changes: Mapping[str, str] = field(default_factory=dict)
    answer: Answer | None = None
    is_conclusive: bool = True


@dataclass(frozen=True, slots=True)
class Cell:
    """The answer for one scenario. A loss has a `fix`, unless none was asked for. With `_by_elections`, the answer
    is the loss in `elections`, which every scenario includes."""

    scenario: Scenario
    answer: Answer
    fix: Fix | None = None
    _by_elections: bool = field(default=False, kw_only=True)


@dataclass(frozen=True, slots=True)
class BugResult:
    """The effect of one bug alone. `cells` cover the scenarios that are safe without the bug, up to the first loss.
    If there are no cells, `reason` says why the bug was not checked.
    """

    bug: KnownBug
    cells: tuple[Cell, ...] = ()
    reason: str = ""

    @property
    def _protection(self) -> str:
        """Which settings avoid the bug: the group's own, ELR turned off, stricter settings, none, or unknown."""
        first_cell = self.cells[0] if self.cells else None
        if first_cell and all(bug_cell.answer.verdict is Verdict.HOLDS for bug_cell in self.cells):
            return "current-settings"
        if self.bug.needs_elr:
            return "no-elr"
        # The search for a fix has either found safe settings, or shown that all stricter settings lose data too.
        if first_cell and first_cell.fix and (first_cell.fix.answer or first_cell.fix.is_conclusive):
            return "stricter-settings" if first_cell.fix.answer else "none"
        return "unknown"


@dataclass(frozen=True, slots=True)
class GroupResult:
    """The results of one group of topics, numbered from 1. `cells` assume that the modelled bugs are fixed.
    `_released` has the cells for Kafka with those bugs, and omits any scenario that was not checked.
    """

    number: int
    group: Group
    cells: tuple[Cell, ...]
    bugs: tuple[BugResult, ...] = ()
    _released: tuple[Cell, ...] = field(default=(), kw_only=True)

    @property
    def all_cells(self) -> tuple[Cell, ...]:
        return (*self.cells, *(cell for bug in self.bugs for cell in bug.cells), *self._released)


@dataclass(frozen=True, slots=True)
class Assessment:
    """`required` names the scenarios that must not lose data, with `_as_released` not even by a modelled bug.
    `not_modelled` are the given settings that were ignored."""

    release: Release
    groups: tuple[GroupResult, ...]
    required: tuple[str, ...] = ()
    stopped: Stopped | None = None
    not_modelled: tuple[str, ...] = ()
    _as_released: bool = field(default=False, kw_only=True)

    def _deciding_cells(self, result: GroupResult) -> tuple[Cell, ...]:
        return result._released if self._as_released else result.cells

    @property
    def _unclear_notes(self) -> list[str]:
        """The notes on what could change a modelled setting and was not understood."""
        return list(dict.fromkeys(note for result in self.groups for note in result.group._scope.unclear))

    def verdict(self, scenario: str) -> Verdict:
        """Return the worst verdict of all groups. A required scenario holds only if all input was understood."""
        cells = (cell for result in self.groups for cell in self._deciding_cells(result))
        verdicts = {cell.answer.verdict for cell in cells if cell.scenario.name == scenario}
        verdicts |= {Verdict.INCONCLUSIVE} if self._unclear_notes and scenario in self.required else set()
        return find_worst(verdicts)

    @property
    def exit_code(self) -> ExitCode:
        """Any loss fails, unless scenarios are required: then only a loss in one of those does."""
        if self.required:
            verdicts = set(map(self.verdict, self.required))
        else:
            verdicts = {cell.answer.verdict for result in self.groups for cell in result.all_cells}
        if Verdict.VIOLATED in verdicts:
            return ExitCode.FAILED
        if self.required and self._unclear_notes:
            return ExitCode.MISTAKE
        is_incomplete = self.stopped or any(len(result._released) < len(result.cells) for result in self.groups)
        is_open = Verdict.INCONCLUSIVE in verdicts or (is_incomplete and not self.required)
        return ExitCode.INCONCLUSIVE if is_open else ExitCode.PASSED


@dataclass(frozen=True, slots=True)
class InterimResult:
    """A cell that has just been decided, or has got its fix."""

    group: int
    cell: Cell
    bug: KnownBug | None
    as_released: bool = False


def assess(
    groups: Sequence[Group],
    release: Release,
    required: Sequence[str] = (),
    options: Options = DEFAULTS,
    observer: Observer = SILENT,
    quick: bool = False,
    _decided: Callable[[InterimResult], None] = lambda _finding: None,
    *,
    _as_released: bool = False,
    _reuses: bool = False,
) -> Assessment:
    """Assess every group, and pass each result to the callback `_decided` as soon as it is known.

    The most important answers come first, so that a time limit costs the least. `quick` skips single bugs and fixes,
    and also the other scenarios if any is required. With `_as_released`, a required scenario must be safe even with
    the release's bugs. With `_reuses`, answers may come from the cache on disk.
    """
    decider = Decider(options, observer, _reuses=_reuses)
    scenarios = [scenario for name, scenario in SCENARIOS.items() if name in required or not (quick and required)]
    assessors = [
        _GroupAssessor(number, len(groups), group, release, scenarios, decider, observer, _decided)
        for number, group in enumerate(groups, 1)
    ]
    sorted_scenarios = sorted(scenarios, key=lambda scenario: _SCENARIO_ORDER.index(scenario.name))
    required_scenarios, other_scenarios = (
        [scenario for scenario in sorted_scenarios if (scenario.name in required) == is_required]
        for is_required in (True, False)
    )
    # First decide what the exit code depends on.
    for scenario, assessor in product(required_scenarios, assessors):
        if _as_released:
            assessor.check_as_released(scenario, searches=True)
        else:
            assessor.check_with_bugs_fixed(scenario)
    # Then fill both tables. A loss by elections alone is cheap to replay, and settles every scenario as released.
    for assessor in assessors:
        assessor.find_election_loss()
    for scenario, assessor in product((*required_scenarios, *other_scenarios), assessors):
        assessor.check_with_bugs_fixed(scenario)
    for scenario, assessor in product(sorted_scenarios, assessors):
        assessor.check_as_released(scenario, searches=_as_released or not quick)
    # Last come single bugs and fixes. They need both tables to be full, which they are unless `quick` is set.
    results = [assessor.build_result(quick) for assessor in assessors]
    if not quick:
        decider._needs_traces = False  # the report shows no trace for a rejected fix
        results = [assessor.add_fixes(result) for assessor, result in zip(assessors, results, strict=True)]
        results = [with_warnings(result, release) for result in results]
    required = tuple(dict.fromkeys(required))
    return Assessment(release, tuple(results), required, decider.stopped, _as_released=_as_released)


def with_warnings(result: GroupResult, release: Release) -> GroupResult:
    """Add notes on the bugs to which the advised fixes would expose the group.

    No result shows these bugs: fixes are checked without other bugs and with settings that never change, and a group
    without ELR does not list the bugs that ELR would bring.
    """
    return replace(
        result, group=replace(result.group, notes=result.group.notes | collect_fix_warnings(result, release))
    )


def collect_fix_warnings(result: GroupResult, release: Release) -> set[str]:
    changed_settings = {name for cell in result.all_cells if cell.fix for name in cell.fix.changes}
    notes = set()
    if ELR in changed_settings and (names := ", ".join(bug.name for bug in bugs_of(release) if bug.needs_elr)):
        notes.add(f"The fix {ELR}=1 exposes known bugs: {names}.")
    if MIN_ISR in changed_settings and result.group.settings.elr and RAISED_MIN_ISR in release.bugs:
        notes.add(RAISED_MIN_ISR_WARNING)
    return notes


@dataclass(frozen=True, slots=True)
class _GroupAssessor:
    """The questions about one group. `cells` and `released_cells` collect the answers, by scenario."""

    number: int
    group_count: int
    group: Group
    release: Release
    scenarios: Sequence[Scenario]
    decider: Decider
    observer: Observer
    on_result: Callable[[InterimResult], None]
    cells: dict[Scenario, Cell] = field(default_factory=dict)
    released_cells: dict[Scenario, Cell] = field(default_factory=dict)

    def announce(self, cell: Cell, bug: KnownBug | None = None, *, as_released: bool = False) -> Cell:
        if not self.decider.stopped:
            self.on_result(InterimResult(self.number, cell, bug, as_released))
        return cell

    def _name_and_show_spec(self, spec: Spec, name: str, purpose: str = "") -> Spec:
        self.observer.spec(f"group {self.number} of {self.group_count}, {name}{purpose}")
        return replace(spec, name=f"group-{self.number}/{name}")

    # With the modelled bugs fixed, or all but one

    def check_with_bugs_fixed(self, scenario: Scenario) -> None:
        if scenario not in self.cells:
            self.cells[scenario] = self.announce(self.decide_cell(scenario))

    def decide_cell(
        self, scenario: Scenario, bug: KnownBug | None = None, trial_settings: Durability | None = None
    ) -> Cell:
        """Check a scenario with all bugs fixed except `bug`. `trial_settings` are a candidate fix to check instead."""
        settings = trial_settings or self.group.settings
        name = f"{bug.name}-bug-{scenario.name}" if bug else scenario.name
        spec = self._name_and_show_spec(
            spec_for(self.release, settings, scenario, bug), name, ", trying a fix" if trial_settings else ""
        )
        return _make_cell(scenario, settings, self._decide_sharing_proofs(spec, settings, scenario, bug), spec)

    def _decide_sharing_proofs(
        self, spec: Spec, settings: Durability, scenario: Scenario, bug: KnownBug | None
    ) -> Answer:
        """Decide the spec, but first try to prove a wider spec, since that one proof would answer several questions."""
        if not self.decider._knows(spec) and (covering_spec := self._find_covering_spec(settings, scenario, bug)):
            answer = self.decider._without_search(replace(covering_spec, name=spec.name), proves=True)
            # The decider cannot tell that a proof with several bugs covers each of them, so return that proof here.
            if bug and answer and answer.verdict is Verdict.HOLDS:
                return answer
        # If a spec with more failures has been proved, the decider remembers that and answers at once. A loss in the
        # wider spec says nothing about this spec.
        return self.decider.decide(spec)

    def _find_covering_spec(self, settings: Durability, scenario: Scenario, bug: KnownBug | None) -> Spec | None:
        """Return a wider spec whose proof would answer this question and others, if that proof is likely to succeed."""
        if bug is None:
            is_likely_safe = settings.replicas == 1 or (settings.acks == "all" and not settings.unclean)
            combined = combined_scenario(settings, scenario, self.scenarios) if is_likely_safe else None
            return spec_for(self.release, settings, combined) if combined else None
        # The `EXPANSIONS` bugs admit a lagging follower to the ISR, which should not matter if min ISR is all replicas.
        if bug in EXPANSIONS and settings.min_isr == settings.replicas:
            bug_features = {name: rule for expansion_bug in EXPANSIONS for name, rule in expansion_bug.features.items()}
            return scenario_spec(self.release, settings, scenario, bug_features, "with the bugs of ISR expansions")
        # Two bugs, of a replaced replica and of a cancelled reassignment, have the same switches and leave a removed
        # replica in the ELR. That should not matter with min ISR 1, where the ELR is used only once the ISR is empty.
        if bug.needs_reassignment and settings.min_isr == 1:
            # Allow as many further elections as any bug needs, so that the proof covers each bug's own bounds.
            epochs = max(trigger.more_epochs for trigger in TRIGGERS.values())
            return scenario_spec(
                self.release, settings, scenario, TRIGGERS[bug].features, "with the bugs of the ELR", epochs
            )
        return None

    # As released

    def _released_spec(self, scenario: Scenario) -> Spec:
        return self._name_and_show_spec(
            released_spec(self.release, self.group.settings, scenario), f"as-released-{scenario.name}"
        )

    def find_election_loss(self) -> Answer | None:
        """Return the loss that elections alone cause as released, if it is known or a stored run shows it."""
        answer = self.decider._without_search(self._released_spec(_ELECTIONS), proves=False)
        if answer is None or answer._loss is None:
            return None
        if _ELECTIONS not in self.released_cells:
            self.released_cells[_ELECTIONS] = self.announce(Cell(_ELECTIONS, answer), as_released=True)
        return answer

    def check_as_released(self, scenario: Scenario, *, searches: bool) -> None:
        election_loss = self.find_election_loss()
        if scenario in self.released_cells:
            return
        # Every scenario includes elections, so their loss answers this one too.
        if election_loss:
            self.released_cells[scenario] = Cell(scenario, election_loss, _by_elections=True)
            return
        spec = self._released_spec(scenario)
        answer = self.decider.decide(spec) if searches else self.decider._without_search(spec, proves=True)
        if answer:
            cell = _make_cell(scenario, self.group.settings, answer, spec)
            self.released_cells[scenario] = self.announce(cell, as_released=True)

    # Single bugs, and fixes

    def build_result(self, quick: bool) -> GroupResult:
        bugs = (bug for bug in bugs_of(self.release) if self.group.settings.elr or not bug.needs_elr)
        return GroupResult(
            self.number,
            self.group,
            tuple(self.cells[scenario] for scenario in self.scenarios),
            tuple(self._check_bug(bug, quick) for bug in bugs),
            _released=tuple(
                self.released_cells[scenario] for scenario in self.scenarios if scenario in self.released_cells
            ),
        )

    def _check_bug(self, bug: KnownBug, quick: bool) -> BugResult:
        """Check one bug alone. `TRIGGERS` has each modelled bug, with the scenario and the features that it needs."""
        if bug not in TRIGGERS or quick:
            return BugResult(bug, reason="--quick was given" if bug in TRIGGERS else "assess does not model it")
        trigger_scenario = SCENARIOS[TRIGGERS[bug].scenario]
        safe_scenarios = [
            scenario for scenario in self.scenarios if self.cells[scenario].answer.verdict is Verdict.HOLDS
        ]
        if trigger_scenario not in safe_scenarios:
            return BugResult(bug, reason=f"{trigger_scenario.name} is not known to be safe without it")
        # Every scenario includes elections, so a bug that needs nothing else may show in any of them.
        scenarios = safe_scenarios if trigger_scenario is _ELECTIONS else [trigger_scenario]
        return BugResult(bug, tuple(self._check_until_unsafe(bug, scenarios)))

    def _check_until_unsafe(self, bug: KnownBug, scenarios: Sequence[Scenario]) -> Iterator[Cell]:
        """Yield the bug's cells, up to the first that is not safe.

        The first scenario is the one that triggers the bug (`elections` is listed before all others), and gets a full
        check. The others are left out unless their answer is cheap.
        """
        for scenario in scenarios:
            with_all_bugs = self.released_cells[scenario]
            # The check with all bugs has the usual number of epochs, which is too few for some losses.
            if with_all_bugs.answer.verdict is Verdict.HOLDS and not TRIGGERS[bug].more_epochs:
                yield with_all_bugs  # then it is safe with this bug alone too
                continue
            if scenario is scenarios[0]:
                cell = self.decide_cell(scenario, bug)
            elif with_all_bugs._by_elections:
                continue  # that loss was copied from `elections`, so it is no sign of a problem with this scenario
            elif replayed_cell := self._replay_with_bug(scenario, bug):
                cell = replayed_cell
            else:
                continue
            yield self.announce(cell, bug)
            if cell.answer.verdict is not Verdict.HOLDS:
                return

    def _replay_with_bug(self, scenario: Scenario, bug: KnownBug) -> Cell | None:
        spec = self._name_and_show_spec(
            spec_for(self.release, self.group.settings, scenario, bug), f"{bug.name}-bug-{scenario.name}"
        )
        answer = self.decider._without_search(spec, proves=False)
        return _make_cell(scenario, self.group.settings, answer, spec) if answer else None

    def add_fixes(self, result: GroupResult) -> GroupResult:
        """Look for a fix for each loss. A bug that needs ELR gets none, since turning ELR off is known to avoid it."""

        def add_fix(cell: Cell, bug: KnownBug | None = None) -> Cell:
            # For a bug, only the scenario that triggers it gets a fix.
            if not cell.answer._loss or (bug and (bug.needs_elr or cell.scenario.name != TRIGGERS[bug].scenario)):
                return cell
            return self.announce(replace(cell, fix=self._find_fix(cell.scenario, bug)), bug)

        cells = {name: add_fix(self.cells[SCENARIOS[name]]) for name in _SCENARIO_ORDER}
        cells |= self._unify_min_isr(
            {key: cell for key, cell in cells.items() if cell.fix and MIN_ISR in cell.fix.changes}
        )
        bugs = tuple(
            replace(bug_result, cells=tuple(add_fix(cell, bug_result.bug) for cell in bug_result.cells))
            for bug_result in result.bugs
        )
        return replace(result, cells=tuple(cells[scenario.name] for scenario in self.scenarios), bugs=bugs)

    def _unify_min_isr(self, cells: dict[str, Cell]) -> dict[str, Cell]:
        """Redo the fixes with the lowest of their min ISR values that works for all, since a group has one min ISR."""
        proposed_values = sorted({int(cell.fix.changes[MIN_ISR]) for cell in cells.values() if cell.fix})
        if len(proposed_values) < 2:
            return {}
        for min_isr in proposed_values:
            fixed_cells = {
                name: replace(cell, fix=self._find_fix(cell.scenario, None, min_isr)) for name, cell in cells.items()
            }
            if all(cell.fix and cell.fix.answer for cell in fixed_cells.values()):
                return {name: self.announce(cell) for name, cell in fixed_cells.items()}
        return {}

    def _find_fix(self, scenario: Scenario, bug: KnownBug | None, min_isr: int | None = None) -> Fix:
        """Try stricter settings, the smallest change first. Skip those that a cheap replay shows to lose data."""
        is_conclusive = True
        for settings in stricter(self.group.settings, self.release):
            if min_isr not in (None, settings.min_isr):
                continue
            # Settings that still lose data by elections alone cannot be safe in any scenario.
            if self.cells[_ELECTIONS].answer._loss and self._loses_by_elections(settings):
                continue
            answer = self.decide_cell(scenario, bug, settings).answer
            if answer.verdict is Verdict.HOLDS:
                return Fix(settings.changes_from(self.group.settings), answer, is_conclusive)
            is_conclusive &= answer.verdict is Verdict.VIOLATED
        return Fix(is_conclusive=is_conclusive)

    def _loses_by_elections(self, settings: Durability) -> bool:
        spec = self._name_and_show_spec(spec_for(self.release, settings, _ELECTIONS), _ELECTIONS.name, ", trying a fix")
        answer = self.decider._without_search(spec, proves=False)
        return bool(answer and answer._loss)


def _make_cell(scenario: Scenario, settings: Durability, answer: Answer, spec: Spec) -> Cell:
    """Wrap the answer, and make it inconclusive where the model's verdict does not carry over to the real case."""
    if settings.acks == "0" and answer.verdict is Verdict.HOLDS:
        answer = Answer(Verdict.INCONCLUSIVE, spec, reason="with acks=0 a record may never reach a broker")
    if scenario.wipes_disk and answer._loss and not _always_wipes_disk(answer._loss.run):
        answer = Answer(Verdict.INCONCLUSIVE, spec, reason="the counterexample found keeps part of the disk")
    return Cell(scenario, answer)


def _always_wipes_disk(run: Run) -> bool:
    """Whether every power loss in the run keeps no record. Only then does the run show a replaced disk."""
    return all(re.search(r"\bkept=0\b", step) for step in run if step.startswith("lose_power("))
