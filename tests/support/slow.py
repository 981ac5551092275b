"""Cases of a test that are left to `make test-slow`, where others show the same sooner."""

from __future__ import annotations

from collections.abc import Iterable

import pytest


def slow_unless(soon: bool) -> tuple[pytest.MarkDecorator, ...]:
    """The marks of one case: `pytest.param(…, marks=slow_unless(size < 3))`."""
    return () if soon else (pytest.mark.slow,)


def every(step: int, cases: Iterable[object]) -> list[object]:
    """Cases of which the ordinary tests have the first and then every so many, because each takes its time: most need
    machine code of their own."""
    return [pytest.param(case, marks=slow_unless(number % step == 0)) for number, case in enumerate(cases)]
