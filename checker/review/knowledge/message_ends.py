"""Reports each kind of message that lacks a sender or a receiver, and so escapes the rules on channels."""

from __future__ import annotations

from collections.abc import Iterator

from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Requirement
from tidegauge.checker.kafka.machine.comparison.pair import MachinePair
from tidegauge.checker.kafka.machine.comparison.source_diff import SourceDiff
from tidegauge.model.language.messages.messages import networks


def find_unnamed_ends(pair: MachinePair, source_diff: SourceDiff) -> Iterator[Finding]:
    for network in networks(pair.copy.variables).values():
        for kind in network._kinds.values():
            for end in kind.lacking_ends:
                text = (
                    f"The message {kind.name} has no {end}, so any actor may act as its {end}. "
                    f'Add the field `{end}: Replica`, or `{end}: Literal["Controller"]`.'
                )
                yield Finding(
                    FindingKind.UNDECLARED, text, "", source_diff.locate_field(kind.name), (Requirement.KNOWLEDGE,)
                )
