"""Gives an example of each restriction that a machine's spec has yet to declare. No verdict depends on this file."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from typing import Final

from tidegauge.checker.checks.checklist import COMPARING
from tidegauge.checker.checks.conclusion import Conclusion
from tidegauge.checker.checks.rows import Row
from tidegauge.checker.core.result.difference import Difference
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.review.comparison.design import with_code_findings
from tidegauge.checker.review.conditions import (
    is_machine,
    tests_vacuity,
)
from tidegauge.checker.review.findings import gather_findings
from tidegauge.checker.review.scopes import raise_bounds_above_constants
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.lowered_bounds import describe_readings
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs


def add_examples(conclusion: Conclusion) -> Iterator[Finding]:
    with conclusion.clock.phase(COMPARING):
        spec = conclusion.spec
        yield from find_examples(spec, gather_findings(spec, with_code_findings(spec, conclusion.build_outcome())))


def find_examples(spec: Spec, findings: Findings) -> Iterator[Finding]:
    """Yield the examples that the findings lack. One that needs a large number comes from larger bounds."""
    for restriction in findings._list_without_example():
        example = None
        # Whatever goes wrong with an example must not cost the user the verdict. The warning then only quotes the line.
        with suppress(Exception), sized_for_proofs(), prints_aside():
            example = _find_example(spec.window(), restriction)
            example = example or _find_example(raise_bounds_above_constants(spec.window(), SIZES), restriction)
        yield example or Finding(FindingKind.EXAMPLE, "", restriction.key.question, restriction.place)


def _find_example(spec: Spec, restriction: Difference) -> Finding | None:
    from tidegauge.checker.review.comparison.example_states import ExampleFinder
    from tidegauge.checker.review.unrealistic_steps import list_changed_assumptions

    place = restriction.place
    edits = get_edits(spec)
    finder = ExampleFinder(edits.pair, edits.source_diff, edits.source.protocol())
    candidates = list_changed_assumptions(edits)
    example = finder.describe_example(restriction.action, restriction.rule, restriction.variable, place, candidates)
    if example is None:
        return None
    readings = describe_readings(spec.all_bounds())
    start = f"For example, with {readings}," if readings else "For example,"
    text = f"{start} {example.text}"
    return Finding(FindingKind.EXAMPLE, text, restriction.key.question, place, quotes_line=example.quotes_line)


EXAMPLES: Final = Row("examples", add_examples, when=[tests_vacuity, is_machine])
