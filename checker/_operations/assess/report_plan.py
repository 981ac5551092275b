"""What `assess` advises, from the fixes that it found and the precautions in the release table."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from typing import Final, Literal, NamedTuple

from tidegauge.checker._base.text import Line, Style, line, listed, wrap, wrapped
from tidegauge.checker._operations.assess.assessment import Assessment, Cell
from tidegauge.checker._operations.assess.fixes import costs
from tidegauge.checker._operations.assess.report_words import pairs
from tidegauge.checker._operations.assess.settings import ACKS, ELR, FLUSH, REPLICATION
from tidegauge.checker._operations.configuration import MIN_ISR
from tidegauge.model.kafka._bugs import LOG_SIGNS

HEADING: Final = "Plan, ranked by how little it takes to lose data"
#: The short plan fits this many lines of this width. It has the same steps at any width.
MOST_LINES: Final = 10
_WIDTH: Final = 80


class Step(NamedTuple):
    """`against` names scenarios for a change, and a known loss for a precaution."""

    kind: Literal["change", "avoid", "keep", "watch"]
    text: str
    against: tuple[str, ...] = ()


def plan(found: Assessment) -> list[Step]:
    """By the number of failures that a loss takes, where an operation at a bad moment counts as one. Among equals,
    settings come first."""
    ranked = sorted((*_changes(found), *_precautions(found)), key=lambda each: each[0])
    follows, mark, truncates = LOG_SIGNS
    watch = (
        f'Watch the logs for "{truncates}" below the "{mark}" in that partition\'s last "{follows}" line. '
        "Their absence proves nothing."
    )
    return [*(step for _, step in ranked), *_kept(found), Step("watch", watch)]


def in_groups(numbers: Iterable[int], found: Assessment) -> str:
    """Nothing if these are all."""
    own = [str(each) for each in sorted(set(numbers))]
    groups = "groups" if len(own) > 1 else "group"
    return f" in {groups} {listed(own)}" if len(own) < len(found.groups) else ""


def _changes(found: Assessment) -> Iterator[tuple[int, Step]]:
    """Groups share a step if the change, its cost and its scenarios are the same."""
    groups: dict[tuple[int, str, str, tuple[str, ...]], list[int]] = {}
    for result in found.groups:
        alike: dict[tuple[str, str], list[Cell]] = {}
        for cell in result.cells:
            if cell.fix and cell.fix.answer:
                cost = "; ".join(costs(result.group.settings, cell.fix.changes).values())
                alike.setdefault((f"Set {listed(pairs(cell.fix.changes))}", cost), []).append(cell)
            elif cell.answer._loss and not cell.fix:
                alike.setdefault(("Run without --quick for the settings to change", ""), []).append(cell)
        for (action, cost), cells in alike.items():
            least = min(cell.scenario.crashes for cell in cells)
            names = tuple(cell.scenario.name for cell in cells)
            groups.setdefault((least, action, cost, names), []).append(result.number)
    silent = [each.number for each in found.groups if each.group.settings.acks == "0"]
    if silent and ACKS not in _changed(found):  # the model may show no loss, and so no fix
        yield 0, Step("change", f"Set {ACKS}=all{in_groups(silent, found)}. With {ACKS}=0 no write is confirmed.")
    for (least, action, cost, names), numbers in groups.items():
        against = listed(names if len(names) < 3 else [names[0], f"{len(names) - 1} more scenarios"])
        text = f"{action}{in_groups(numbers, found)}, against {against}.{cost and f' Cost: {cost}.'}"
        yield least, Step("change", text, names)


def _changed(found: Assessment) -> set[str]:
    return {name for result in found.groups for cell in result.cells if cell.fix for name in cell.fix.changes}


def _precautions(found: Assessment) -> Iterator[tuple[int, Step]]:
    """Also those that the advised changes would make necessary."""
    has_elr = any(each.group.settings.elr for each in found.groups) or ELR in _changed(found)
    for bug in found.release.bugs:
        if bug.mitigation and (has_elr or not bug.needs_elr):
            yield 1 + bug._faults, Step("avoid", f"{bug.mitigation[0].upper()}{bug.mitigation[1:]}.", (bug.name,))


def _at_least(values: set[int]) -> str:
    return f"{min(values)}+" if len(values) > 1 else str(min(values))


def _kept(found: Assessment) -> Iterator[Step]:
    """What protects every group, and is not to be changed."""
    every = [result.group.settings for result in found.groups]
    changed = _changed(found)
    replicas = {each.replicas for each in every}
    min_isr = {each.min_isr for each in every}
    protects = {
        f"{ACKS}=all": all(each.acks == "all" for each in every),
        f"{_at_least(replicas)} replicas": 1 not in replicas and REPLICATION not in changed,
        f"min ISR {_at_least(min_isr)}": 1 not in min_isr and MIN_ISR not in changed,
        f"{FLUSH}=1": all(each.flushes for each in every),
        "ELR on": all(each.elr for each in every),
        "unclean elections off": not any(each.unclean for each in every),
    }
    if names := [name for name, is_so in protects.items() if is_so]:
        yield Step("keep", f"Keep {listed(names)}.")


def shortened(steps: Sequence[Step]) -> list[Step]:
    """The steps that fit, in their order: the first changes, and the first precautions in the lines that are left."""
    kept = {steps[0], *(each for each in steps if each.kind in ("keep", "watch"))}
    for kind in ("change", "avoid"):
        for step in (each for each in steps if each.kind == kind):
            if sum(len(wrap(each.text, _WIDTH - 3)) for each in {*kept, step}) > MOST_LINES:
                break
            kept.add(step)
    return [each for each in steps if each in kept]


def plan_lines(found: Assessment, width: int, is_whole: bool) -> Iterator[Line]:
    steps = plan(found)
    shown = steps if is_whole else shortened(steps)
    more = f" ({len(steps) - len(shown)} more with --verbose)" if shown != steps else ""
    yield from wrapped(HEADING + more, width, Style.HEADING)
    for number, step in enumerate(shown, 1):
        head = f"{number}. ".rjust(len(f"{len(shown)}. "))
        yield from hanging(head, step_text(step) if is_whole else step.text, width)


def hanging(head: str, text: str, width: int, style: Style = Style.PLAIN) -> Iterator[Line]:
    for number, each in enumerate(wrap(text, width - len(head))):
        yield line(each, style, " " * len(head) if number else head)


def step_text(step: Step) -> str:
    """A precaution with the name of its loss."""
    return f"{step.text[:-1]} ({step.against[0]})." if step.kind == "avoid" else step.text
