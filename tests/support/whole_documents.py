"""Gives tests in one piece what the commands read or write in parts."""

from tidegauge.checker.core.trace.trace_file import read_document
from tidegauge.checker.report import list_specs
from tidegauge.checker.study.operations.conform import difference_file
from tidegauge.checker.study.operations.disk.report_document import streamed_disk_document


def list_report(specs, width, *, is_summary=False):
    """Return the report of `list` from loaded specs, although the command itself loads none."""
    listing = []
    for spec in specs:
        violations = [expected.steps is not None for expected in spec.expect.values()]
        is_unexercised = any(expected._is_unexercised for expected in spec.expect.values())
        verdict = list_specs._format_expected_verdict(violations, is_unexercised=is_unexercised)
        listing.append(list_specs.ListedSpec(spec.name, spec.title, spec.source, verdict))
    return list_specs.format_listing(listing, width, is_summary)


def load_differences(path):
    return difference_file.parse_differences(read_document(path, difference_file.SCHEMA, "record of differences"), path)


def disk_document(findings, verified):
    document = streamed_disk_document(findings, verified)
    return {**document, "partitions": list(document["partitions"])}
