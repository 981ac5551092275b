"""For each group of topics: what the release loses, what the settings allow, and what prevents each loss."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import product
from typing import Final

from tidegauge.checker._base.observer import SILENT, Observer
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._decide.methods.replayer import Run
from tidegauge.checker._operations.assess.bugs import EXPANSIONS, TRIGGERS, bugs_of
from tidegauge.checker._operations.assess.decide import Answer, Decider
from tidegauge.checker._operations.assess.groups import Group
from tidegauge.checker._operations.assess.settings import (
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
from tidegauge.checker._operations.configuration import MIN_ISR
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import ExitCode
from tidegauge.model.kafka._bugs import RAISED_MIN_ISR
from tidegauge.model.kafka.releases import KnownBug, Release

#: The most failures first: one proof then serves for the scenarios with fewer.
_ORDER: Final = (
    *("power-loss-and-stop", "dropped-directory", "replaced-disk", "power-loss", "process-crash"),
    *("rolling-restart", "reassignment", "min-isr-change", "elections"),
)
_ELECTIONS: Final = SCENARIOS["elections"]
RAISING: Final = f"With ELR, raising {MIN_ISR} can itself lose a write ({RAISED_MIN_ISR.name})."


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
    """`cells` are the otherwise safe scenarios, up to the first with a loss. Without any, see `reason`."""

    bug: KnownBug
    cells: tuple[Cell, ...] = ()
    reason: str = ""

    @property
    def _protection(self) -> str:
        """Which settings avoid the bug in the checked scenarios; `docs/result.schema.json` lists the values."""
        cell = self.cells[0] if self.cells else None
        if cell and all(each.answer.verdict is Verdict.HOLDS for each in self.cells):
            return "current-settings"
        if self.bug.needs_elr:
            return "no-elr"
        if cell and cell.fix and (cell.fix.answer or cell.fix.is_conclusive):
            return "stricter-settings" if cell.fix.answer else "none"
        return "unknown"


@dataclass(frozen=True, slots=True)
class GroupResult:
    """`cells` assume that the modelled bugs are fixed. `_released` have them, and leave out a scenario that was not
    checked. Groups are numbered from 1."""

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

    def _counted(self, result: GroupResult) -> tuple[Cell, ...]:
        return result._released if self._as_released else result.cells

    @property
    def _unclear(self) -> list[str]:
        """The notes on what could change a modelled setting and was not understood."""
        return list(dict.fromkeys(note for each in self.groups for note in each.group._scope.unclear))

    def verdict(self, scenario: str) -> Verdict:
        """The worst among all groups. A required scenario holds only if all of the inputs was understood."""
        cells = (cell for each in self.groups for cell in self._counted(each))
        found = {cell.answer.verdict for cell in cells if cell.scenario.name == scenario}
        found |= {Verdict.INCONCLUSIVE} if self._unclear and scenario in self.required else set()
        return next(each for each in (Verdict.VIOLATED, Verdict.INCONCLUSIVE, Verdict.HOLDS) if each in found)

    @property
    def exit_code(self) -> ExitCode:
        """Only a required scenario fails; without any, the code says whether the assessment is complete."""
        if self.required:
            verdicts = set(map(self.verdict, self.required))
            if Verdict.VIOLATED in verdicts:
                return ExitCode.FAILED
            if self._unclear:
                return ExitCode.MISTAKE
        else:
            verdicts = {cell.answer.verdict for each in self.groups for cell in each.all_cells}
        is_open = Verdict.INCONCLUSIVE in verdicts or (self.stopped and not self.required)
        return ExitCode.INCONCLUSIVE if is_open else ExitCode.PASSED


@dataclass(frozen=True, slots=True)
class Finding:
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
    _decided: Callable[[Finding], None] = lambda _finding: None,
    *,
    _as_released: bool = False,
    _reuses: bool = False,
) -> Assessment:
    """The most important answers come first, so that a time limit costs the least: required scenarios, a loss as
    released, the other scenarios, single bugs, fixes. With `quick` there are neither single bugs nor fixes, only the
    required scenarios if any are, and no search of the rules as released unless `_as_released` makes them count."""
    decider = Decider(options, observer, _reuses=_reuses)
    asked = [each for name, each in SCENARIOS.items() if name in required or not (quick and required)]
    askers = [
        _Asker(number, len(groups), each, release, asked, decider, observer, _decided)
        for number, each in enumerate(groups, 1)
    ]
    ordered = sorted(asked, key=lambda each: _ORDER.index(each.name))
    first, later = ([each for each in ordered if (each.name in required) == wanted] for wanted in (True, False))
    for scenario, asker in product(first, askers):
        if _as_released:
            asker.released(scenario, searches=True)
        else:
            asker.with_fixed_bugs(scenario)
    for asker in askers:
        asker.released_elections()
    for scenario, asker in product((*first, *later), askers):
        asker.with_fixed_bugs(scenario)
    for scenario, asker in product(ordered, askers):
        asker.released(scenario, searches=_as_released or not quick)
    results = [asker.result(quick) for asker in askers]
    if not quick:
        decider._needs_traces = False  # of a change that does not prevent a loss, no trace is shown
        results = [asker.with_fixes(result) for asker, result in zip(askers, results, strict=True)]
        results = [with_warnings(result, release) for result in results]
    required = tuple(dict.fromkeys(required))
    return Assessment(release, tuple(results), required, decider.stopped, _as_released=_as_released)


def with_warnings(result: GroupResult, release: Release) -> GroupResult:
    """Fixes are checked without other bugs and with settings that never change. A group without ELR does not list the
    bugs that ELR would bring."""
    return replace(result, group=replace(result.group, notes=result.group.notes | warnings_of(result, release)))


def warnings_of(result: GroupResult, release: Release) -> set[str]:
    changed = {name for cell in result.all_cells if cell.fix for name in cell.fix.changes}
    notes = set()
    if ELR in changed and (names := ", ".join(bug.name for bug in bugs_of(release) if bug.needs_elr)):
        notes.add(f"The fix {ELR}=1 exposes known bugs: {names}.")
    if MIN_ISR in changed and result.group.settings.elr and RAISED_MIN_ISR in release.bugs:
        notes.add(RAISING)
    return notes


@dataclass(frozen=True, slots=True)
class _Asker:
    """The questions about one group. `cells` and `released_cells` collect the answers, by scenario."""

    number: int
    total: int
    group: Group
    release: Release
    asked: Sequence[Scenario]
    decider: Decider
    observer: Observer
    decided: Callable[[Finding], None]
    cells: dict[Scenario, Cell] = field(default_factory=dict)
    released_cells: dict[Scenario, Cell] = field(default_factory=dict)

    def announced(self, cell: Cell, bug: KnownBug | None = None, *, as_released: bool = False) -> Cell:
        if not self.decider.stopped:
            self.decided(Finding(self.number, cell, bug, as_released))
        return cell

    def _named(self, spec: Spec, name: str, purpose: str = "") -> Spec:
        self.observer.spec(f"group {self.number} of {self.total}, {name}{purpose}")
        return replace(spec, name=f"group-{self.number}/{name}")

    # With the modelled bugs fixed, or all but one

    def with_fixed_bugs(self, scenario: Scenario) -> None:
        if scenario not in self.cells:
            self.cells[scenario] = self.announced(self.cell(scenario))

    def cell(self, scenario: Scenario, bug: KnownBug | None = None, changed: Durability | None = None) -> Cell:
        settings = changed or self.group.settings
        name = f"{bug.name}-bug-{scenario.name}" if bug else scenario.name
        spec = self._named(spec_for(self.release, settings, scenario, bug), name, ", trying a fix" if changed else "")
        shared = None if self.decider._knows(spec) else self._shared(settings, scenario, bug)
        answer = self.decider._without_search(replace(shared, name=spec.name), proves=True) if shared else None
        if not (bug and answer and answer.verdict is Verdict.HOLDS):  # the decider sees what a scenario's proof covers
            answer = self.decider.decide(spec)
        return _judged(scenario, settings, answer, spec)

    def _shared(self, settings: Durability, scenario: Scenario, bug: KnownBug | None) -> Spec | None:
        """Rules that answer this question and others with one proof, where one is to be expected."""
        if bug is None:
            is_hopeful = settings.replicas == 1 or (settings.acks == "all" and not settings.unclean)
            combined = combined_scenario(settings, scenario, self.asked) if is_hopeful else None
            return spec_for(self.release, settings, combined) if combined else None
        if bug in EXPANSIONS and settings.min_isr == settings.replicas:
            both = {name: rule for each in EXPANSIONS for name, rule in each.features.items()}
            return scenario_spec(self.release, settings, scenario, both, "with the bugs of ISR expansions")
        if bug.needs_reassignment and settings.min_isr == 1:
            epochs = max(each.more_epochs for each in TRIGGERS.values())
            return scenario_spec(
                self.release, settings, scenario, TRIGGERS[bug].features, "with the bugs of the ELR", epochs
            )
        return None

    # As released

    def _released_spec(self, scenario: Scenario) -> Spec:
        return self._named(released_spec(self.release, self.group.settings, scenario), f"as-released-{scenario.name}")

    def released_elections(self) -> Answer | None:
        """The loss that elections alone cause, if it is known or a stored run shows it."""
        answer = self.decider._without_search(self._released_spec(_ELECTIONS), proves=False)
        if answer is None or answer._loss is None:
            return None
        if _ELECTIONS not in self.released_cells:
            self.released_cells[_ELECTIONS] = self.announced(Cell(_ELECTIONS, answer), as_released=True)
        return answer

    def released(self, scenario: Scenario, *, searches: bool) -> None:
        lost = self.released_elections()
        if scenario in self.released_cells:
            return
        if lost:
            self.released_cells[scenario] = Cell(scenario, lost, _by_elections=True)
            return
        spec = self._released_spec(scenario)
        answer = self.decider.decide(spec) if searches else self.decider._without_search(spec, proves=True)
        if answer:
            cell = _judged(scenario, self.group.settings, answer, spec)
            self.released_cells[scenario] = self.announced(cell, as_released=True)

    # Single bugs, and fixes

    def result(self, quick: bool) -> GroupResult:
        bugs = (bug for bug in bugs_of(self.release) if self.group.settings.elr or not bug.needs_elr)
        return GroupResult(
            self.number,
            self.group,
            tuple(self.cells[each] for each in self.asked),
            tuple(self._bug(bug, quick) for bug in bugs),
            _released=tuple(self.released_cells[each] for each in self.asked if each in self.released_cells),
        )

    def _bug(self, bug: KnownBug, quick: bool) -> BugResult:
        if bug not in TRIGGERS or quick:
            return BugResult(bug, reason="--quick was given" if bug in TRIGGERS else "assess does not model it")
        needed = SCENARIOS[TRIGGERS[bug].scenario]
        safe = [each for each in self.asked if self.cells[each].answer.verdict is Verdict.HOLDS]
        if needed not in safe:
            return BugResult(bug, reason=f"{needed.name} is not known to be safe without it")
        return BugResult(bug, tuple(self._until_spoiled(bug, safe if needed is _ELECTIONS else [needed])))

    def _until_spoiled(self, bug: KnownBug, scenarios: Sequence[Scenario]) -> Iterator[Cell]:
        """Beyond the first scenario, only what the rules as released or a stored run show."""
        for scenario in scenarios:
            cell = self.released_cells[scenario]
            if cell.answer.verdict is Verdict.HOLDS:
                yield cell
                continue
            if scenario is scenarios[0]:
                cell = self.cell(scenario, bug)
            elif cell._by_elections or not (lost := self._replayed(scenario, bug)):
                continue
            else:
                cell = lost
            yield self.announced(cell, bug)
            if cell.answer.verdict is not Verdict.HOLDS:
                return

    def _replayed(self, scenario: Scenario, bug: KnownBug) -> Cell | None:
        spec = self._named(
            spec_for(self.release, self.group.settings, scenario, bug), f"{bug.name}-bug-{scenario.name}"
        )
        answer = self.decider._without_search(spec, proves=False)
        return _judged(scenario, self.group.settings, answer, spec) if answer else None

    def with_fixes(self, result: GroupResult) -> GroupResult:
        """The table says how to avoid a bug that needs ELR."""

        def fixed(cell: Cell, bug: KnownBug | None = None) -> Cell:
            if not cell.answer._loss or (bug and (bug.needs_elr or cell.scenario.name != TRIGGERS[bug].scenario)):
                return cell
            return self.announced(replace(cell, fix=self._fix(cell.scenario, bug)), bug)

        cells = {name: fixed(self.cells[SCENARIOS[name]]) for name in _ORDER}
        cells |= self._agreeing({key: cell for key, cell in cells.items() if cell.fix and MIN_ISR in cell.fix.changes})
        bugs = tuple(replace(each, cells=tuple(fixed(cell, each.bug) for cell in each.cells)) for each in result.bugs)
        return replace(result, cells=tuple(cells[each.name] for each in self.asked), bugs=bugs)

    def _agreeing(self, cells: dict[str, Cell]) -> dict[str, Cell]:
        """A group has one min ISR: of those that its fixes name, the lowest with which each of these has a fix."""
        values = sorted({int(cell.fix.changes[MIN_ISR]) for cell in cells.values() if cell.fix})
        if len(values) < 2:
            return {}
        for value in values:
            fixed = {name: replace(cell, fix=self._fix(cell.scenario, None, value)) for name, cell in cells.items()}
            if all(cell.fix and cell.fix.answer for cell in fixed.values()):
                return {name: self.announced(cell) for name, cell in fixed.items()}
        return {}

    def _fix(self, scenario: Scenario, bug: KnownBug | None, min_isr: int | None = None) -> Fix:
        is_conclusive = True
        for settings in stricter(self.group.settings, self.release):
            if min_isr not in (None, settings.min_isr):
                continue
            if self.cells[_ELECTIONS].answer._loss and self._loses_by_elections(settings):
                continue
            answer = self.cell(scenario, bug, settings).answer
            if answer.verdict is Verdict.HOLDS:
                return Fix(settings.changes_from(self.group.settings), answer, is_conclusive)
            is_conclusive &= answer.verdict is Verdict.VIOLATED
        return Fix(is_conclusive=is_conclusive)

    def _loses_by_elections(self, settings: Durability) -> bool:
        spec = self._named(spec_for(self.release, settings, _ELECTIONS), _ELECTIONS.name, ", trying a fix")
        answer = self.decider._without_search(spec, proves=False)
        return bool(answer and answer._loss)


def _judged(scenario: Scenario, settings: Durability, answer: Answer, spec: Spec) -> Cell:
    """Where the model differs from the settings or the scenario, only one of the two verdicts carries over."""
    if settings.acks == "0" and answer.verdict is Verdict.HOLDS:
        answer = Answer(Verdict.INCONCLUSIVE, spec, reason="with acks=0 a record may never reach a broker")
    if scenario.wipes_disk and answer._loss and not _only_wipes(answer._loss.run):
        answer = Answer(Verdict.INCONCLUSIVE, spec, reason="the counterexample found keeps part of the disk")
    return Cell(scenario, answer)


def _only_wipes(run: Run) -> bool:
    """A replaced disk is the power loss that keeps nothing: safety carries over, a counterexample may not."""
    return all(re.search(r"\bkept=0\b", step) for step in run if step.startswith("lose_power("))
