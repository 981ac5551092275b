"""Small names of the first release that have no successor."""

from __future__ import annotations

import html
import json
import re
from collections.abc import Iterator
from typing import Any, Final

from tidegauge.checker._base.text import printable
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.analysis.mutant_results import MutantStatus as Finding
from tidegauge.compat import _kafka_rules as _rules
from tidegauge.model.kafka.core.rules import Membership, always
from tidegauge.model.language import Protocol

NO_LONGER, MALFORMED, INCONCLUSIVE, INTERNAL, INTERNAL_ERROR, MOST_REPLICAS = 1, 2, 3, 70, 70, 8
INTERRUPTED, DIED = Stopped.INTERRUPTED.text, Stopped.DIED.text
STOPPED_IN_WORDS: Final = {key: each.text for each in Stopped for key in (each, each.value)}
EXIT_CODE: Final = {Verdict.HOLDS: 0, Verdict.VIOLATED: 1, Verdict.INCONCLUSIVE: 3}
FORMATS: Final = ("dot", "graphml", "jsonl")
KEEPS_LAST_MEMBER: Final = Membership(_rules.store_isr, True, always, _rules.as_it_was)
type.__setattr__(Finding, "CAUGHT", Finding.KILLED)
# These served as annotations only.
Liftable = Subject = Expected = SearchProgress = Row = Found = Compared = Proof = Stored = Swept = SweptSubject = Any


def expressions(protocol: Protocol) -> Iterator[Any]:
    for step in protocol.steps:
        yield from (*(each.expr for each in step.guard), *(each.value for each in step.updates))
    yield from (each.expr for each in (*protocol.invariants, *protocol.witnesses))


def escape(text: str) -> str:
    return html.escape(printable(text))


def breakable(text: str) -> str:
    return re.sub("(?<=[a-z])(?=[A-Z])", "<wbr>", escape(text))


def embedded(data: object) -> str:
    return json.dumps(data, separators=(",", ":")).replace("<", "\\u003c")
