"""Builds the plan with which the report of `assess` opens: a ranked list of advice to the cluster's operator.

The plan names the settings to change, the operations to avoid because of known bugs, the settings to keep, and the log
lines to watch. For example: "Set acks=all in group 2, against elections. Cost: each write waits for …".

The changes come from the cells of the assessment, each the result of one group of topics in one failure scenario. For
each loss, `assess` searches for stricter settings that prevent it, unless --quick is given. Some precautions apply only
with Kafka's eligible leader replicas (ELR).
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, Literal, NamedTuple

from tidegauge.checker.base.text import Line, Style, line, listed, wrap, wrapped
from tidegauge.checker.study.operations.assess.assessment import Assessment, Cell
from tidegauge.checker.study.operations.assess.fixes import costs
from tidegauge.checker.study.operations.assess.report_words import pairs
from tidegauge.checker.study.operations.assess.settings import ACKS, ELR, FLUSH, REPLICATION
from tidegauge.checker.study.operations.configuration import MIN_ISR
from tidegauge.model.study.bugs import LOG_SIGNS

HEADING: Final = "Plan, ranked by how little it takes to lose data"
#: The short plan fits this many lines of this width. It has the same steps at any width.
MOST_LINES: Final = 10
_WIDTH: Final = 80


class PlanStep(NamedTuple):
    """One piece of advice. `against` names the scenarios that a change makes safe, or the bug of a precaution."""

    kind: Literal["change", "avoid", "keep", "watch"]
    text: str
    against: tuple[str, ...] = ()


class _Change(NamedTuple):
    """A change of settings for one group of topics. Groups with equal changes share a step of the plan."""

    fewest_crashes: int
    action: str
    cost: str
    scenarios: tuple[str, ...]


def build_advice_plan(assessment: Assessment) -> list[PlanStep]:
    """Rank the advice by the number of failures that a loss takes, where an operation at a bad moment counts as one
    failure. Among equals, changes of settings come first.
    """
    ranked_steps = sorted((*_rank_changes(assessment), *_rank_precautions(assessment)), key=lambda pair: pair[0])
    # These are phrases from a broker's log that together show a truncation of committed records.
    follower, watermark, truncation = LOG_SIGNS
    watch = (
        f'Watch the logs for "{truncation}" below the "{watermark}" in that partition\'s last "{follower}" line. '
        "Their absence proves nothing."
    )
    return [*(step for _, step in ranked_steps), *_advise_what_to_keep(assessment), PlanStep("watch", watch)]


def format_group_suffix(numbers: Iterable[int], assessment: Assessment) -> str:
    """Return a phrase such as " in groups 1 and 3", or an empty string if these are all the groups."""
    labels = [str(number) for number in sorted(set(numbers))]
    noun = "groups" if len(labels) > 1 else "group"
    return f" in {noun} {listed(labels)}" if len(labels) < len(assessment.groups) else ""


def _rank_changes(assessment: Assessment) -> Iterator[tuple[int, PlanStep]]:
    """Yield each change of settings, with the fewest crashes that lose data without it."""
    group_numbers: dict[_Change, list[int]] = {}
    for number, change in _list_changes(assessment):
        group_numbers.setdefault(change, []).append(number)
    yield from _advise_against_acks_0(assessment)
    for (fewest_crashes, action, cost, names), numbers in group_numbers.items():
        against = listed(names if len(names) < 3 else [names[0], f"{len(names) - 1} more scenarios"])
        text = f"{action}{format_group_suffix(numbers, assessment)}, against {against}.{cost and f' Cost: {cost}.'}"
        yield fewest_crashes, PlanStep("change", text, names)


def _list_changes(assessment: Assessment) -> Iterator[tuple[int, _Change]]:
    """Yield a group's number with each change that it needs. One change may make several scenarios safe."""
    for result in assessment.groups:
        cells_by_advice: dict[tuple[str, str], list[Cell]] = {}
        for cell in result.cells:
            # A fix has an `answer` if it was shown to be safe. Otherwise it has no `changes` to advise.
            if cell.fix and cell.fix.answer:
                cost = "; ".join(costs(result.group.settings, cell.fix.changes).values())
                cells_by_advice.setdefault((f"Set {listed(pairs(cell.fix.changes))}", cost), []).append(cell)
            elif cell.answer._loss and not cell.fix:  # data is lost, but the search was skipped
                cells_by_advice.setdefault(("Run without --quick for the settings to change", ""), []).append(cell)
        for (action, cost), cells in cells_by_advice.items():
            fewest_crashes = min(cell.scenario.crashes for cell in cells)
            scenarios = tuple(cell.scenario.name for cell in cells)
            yield result.number, _Change(fewest_crashes, action, cost, scenarios)


def _advise_against_acks_0(assessment: Assessment) -> Iterator[tuple[int, PlanStep]]:
    """With acks=0, a record may never reach a broker. The model does not show that loss, so it may propose no fix."""
    acks_0_groups = [result.number for result in assessment.groups if result.group.settings.acks == "0"]
    if acks_0_groups and ACKS not in _settings_to_change(assessment):
        text = f"Set {ACKS}=all{format_group_suffix(acks_0_groups, assessment)}. With {ACKS}=0 no write is confirmed."
        yield 0, PlanStep("change", text)


def _settings_to_change(assessment: Assessment) -> set[str]:
    return {name for result in assessment.groups for cell in result.cells if cell.fix for name in cell.fix.changes}


def _rank_precautions(assessment: Assessment) -> Iterator[tuple[int, PlanStep]]:
    """Yield the precautions with their ranks, including those that the advised changes would make necessary."""
    has_elr = any(result.group.settings.elr for result in assessment.groups) or ELR in _settings_to_change(assessment)
    for bug in assessment.release.bugs:
        if bug.mitigation and (has_elr or not bug.needs_elr):
            # The risky operation counts as one failure, and `_faults` counts the others that the loss needs.
            yield 1 + bug._faults, PlanStep("avoid", f"{bug.mitigation[0].upper()}{bug.mitigation[1:]}.", (bug.name,))


def _format_minimum(values: set[int]) -> str:
    return f"{min(values)}+" if len(values) > 1 else str(min(values))


def _advise_what_to_keep(assessment: Assessment) -> Iterator[PlanStep]:
    """Yield a step with the settings that protect every group, and are not to be changed."""
    all_settings = [result.group.settings for result in assessment.groups]
    changed_names = _settings_to_change(assessment)
    replicas = {settings.replicas for settings in all_settings}
    min_isr = {settings.min_isr for settings in all_settings}
    protections = {
        f"{ACKS}=all": all(settings.acks == "all" for settings in all_settings),
        f"{_format_minimum(replicas)} replicas": 1 not in replicas and REPLICATION not in changed_names,
        f"min ISR {_format_minimum(min_isr)}": 1 not in min_isr and MIN_ISR not in changed_names,
        f"{FLUSH}=1": all(settings.flushes for settings in all_settings),
        "ELR on": all(settings.elr for settings in all_settings),
        "unclean elections off": not any(settings.unclean for settings in all_settings),
    }
    if names := [name for name, is_in_place in protections.items() if is_in_place]:
        yield PlanStep("keep", f"Keep {listed(names)}.")


def shorten_plan(steps: Sequence[PlanStep]) -> list[PlanStep]:
    """Return the steps that fit, in order: the first changes, and the first precautions in the remaining lines."""
    shown_steps = {steps[0], *(advice for advice in steps if advice.kind in ("keep", "watch"))}
    for kind in ("change", "avoid"):
        for step in (advice for advice in steps if advice.kind == kind):
            if sum(len(wrap(advice.text, _WIDTH - 3)) for advice in {*shown_steps, step}) > MOST_LINES:
                break
            shown_steps.add(step)
    return [advice for advice in steps if advice in shown_steps]


def plan_lines(assessment: Assessment, width: int, is_whole: bool) -> Iterator[Line]:
    steps = build_advice_plan(assessment)
    shown_steps = steps if is_whole else shorten_plan(steps)
    suffix = f" ({len(steps) - len(shown_steps)} more with --verbose)" if shown_steps != steps else ""
    yield from wrapped(HEADING + suffix, width, Style.HEADING)
    for number, step in enumerate(shown_steps, 1):
        head = f"{number}. ".rjust(len(f"{len(shown_steps)}. "))
        yield from wrap_hanging(head, step_text(step) if is_whole else step.text, width)


def wrap_hanging(head: str, text: str, width: int, style: Style = Style.PLAIN) -> Iterator[Line]:
    for number, wrapped_line in enumerate(wrap(text, width - len(head))):
        yield line(wrapped_line, style, " " * len(head) if number else head)


def step_text(step: PlanStep) -> str:
    """Return the step's text, and add the name of the bug to a precaution."""
    return f"{step.text[:-1]} ({step.against[0]})." if step.kind == "avoid" else step.text
