"""What `make test` leaves to other targets: areas of lower risk, and cases of a test where others show the same."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache

import pytest

#: Marks that few files have, each with the text that such a file contains.
RARE = {"kafka": "mark.kafka", "cluster": "mark.cluster", "peers": "mark.peers", "hypothesis": "hypothesis"}

#: By mark, the paths under `tests/` that get it, except for tests marked `smoke`. They test output, integrations and
#: the adapters for earlier releases, and not how a verdict is reached.
AREAS = {
    "tools": "operations/",
    "periphery": """commands/analysis/ heuristics/simulate/ commands/web/ commands/export/test_compact_picture
        commands/export/test_export_ commands/export/test_page commands/export/test_report_folder
        commands/export/test_space_time commands/export/test_svg core/trace/test_cause core/explore/test_full_disks
        commands/suite/test_gate_update commands/suite/test_pytest_plugin project/test_beside_a_project
        project/test_ci_files project/test_wheel project/test_released_helpers project/test_released_import_hook
        project/test_released_aliases project/test_released_internals project/test_released_files
        project/test_released_mechanism project/test_released_modules spec/test_older_ commands/report/test_lanes
        commands/report/test_reworded core/trace/test_other_rules core/trace/test_story core/trace/test_truncation_
        core/trace/test_turning_point core/trace/test_counterexamples cli/test_show_listing
        core/results/test_coverage""",
}
_PREFIXES = {mark: tuple(f"tests/{path}" for path in paths.split()) for mark, paths in AREAS.items()}


def slow_unless(soon: bool) -> tuple[pytest.MarkDecorator, ...]:
    """The marks of one case: `pytest.param(…, marks=slow_unless(size < 3))`."""
    return () if soon else (pytest.mark.slow,)


def every(step: int, cases: Iterable[object]) -> list[object]:
    """Cases of which the ordinary tests have the first and then every so many, because each takes its time: most need
    machine code of their own."""
    return [pytest.param(case, marks=slow_unless(number % step == 0)) for number, case in enumerate(cases)]


@cache
def may_have(path, mark):
    return RARE[mark] in path.read_text(encoding="utf-8")


def pytest_ignore_collect(collection_path, config):
    """`-m "kafka and not thorough"` imports only the files that may have the mark."""
    wanted = re.fullmatch(r"(\w+)( and not \w+)*", config.getoption("markexpr"))
    if wanted and wanted[1] in RARE and collection_path.match("test_*.py") and not may_have(collection_path, wanted[1]):
        return True
    return None


@pytest.hookimpl(tryfirst=True)  # before `-m` selects
def pytest_collection_modifyitems(items):
    """Under `@pytest.mark.sampled(n)`, n evenly spaced slow cases stay slow and the other slow ones become thorough."""
    tests = {}
    for item in items:
        marks = {mark.name: mark for mark in item.iter_markers()}
        for mark, prefixes in _PREFIXES.items():
            if item.nodeid.startswith(prefixes) and "smoke" not in marks:
                item.add_marker(mark)
        rare = (RARE.keys() & marks) | ({"hypothesis"} if hasattr(getattr(item, "obj", None), "hypothesis") else set())
        for mark in (mark for mark in rare if not may_have(item.path, mark)):
            raise pytest.UsageError(f"-m {mark} would miss {item.nodeid}: its file must contain {RARE[mark]!r}")
        if "sampled" in marks and "slow" in marks and "thorough" not in marks:
            tests.setdefault((item.function, *marks["sampled"].args), []).append(item)
    for (_, size), cases in tests.items():
        kept = {number * len(cases) // size for number in range(size)}
        for number, case in enumerate(cases):
            if number not in kept:
                case.add_marker(pytest.mark.thorough)
