"""Which target runs a test. `make test` has a list; a new file is in `make test-slow` until it is added here."""

from __future__ import annotations

import re
from collections.abc import Iterable
from functools import cache
from itertools import product

import pytest
from prover_mutants import mutants
from source_tree import ROOT

#: Marks with a target of their own. Few files have them.
RARE = ("kafka", "cluster", "peers")

#: Paths under `tests/` begin with this for `make test-tools`.
TOOLS = "operations/"
#: And with one of these for `make test`, which also runs the tests marked `smoke` and those that kill a mutant.
CORE = (
    # The provers, the search and the judge
    "core/prove/",
    "core/reduced/",
    "core/progress/",
    "core/evidence/",
    "core/explore/test_breadth_first.py",
    "decide/certify/test_certify_verdicts.py",
    "decide/recovery/test_recovery_oracle.py",
    "decide/test_model_and_engine_errors.py",
    "decide/test_no_false_holds.py",
    # The compiler
    "core/compile/",
    # The language's oracles
    "model/language/test_against_python.py",
    "model/language/test_composites.py",
    "model/language/test_domains.py",
    "model/language/test_expr.py",
    "model/language/test_language.py",
    "model/language/test_messages.py",
    "model/language/test_plain.py",
    "model/language/test_plain_random.py",
    "model/language/test_python_semantics.py",
    "model/language/test_random_",
    "model/language/test_ranges.py",
    "model/language/test_step_invariants.py",
    "model/language/test_symbolic_form.py",
    "model/language/test_staged_truth_values.py",
    "model/language/test_symbolic_loops.py",
    # The small machine
    "kafka/machine/test_machine_end_to_end.py",
    # What is pinned: TLC's counts, layers, types, released hashes
    "model/kafka/test_published_tlc.py",
    "project/test_architecture.py",
    "project/test_released_hashes.py",
)
#: These parts of `CORE` are left to `make test-slow`. Most repeat on Kafka what others show on tiny protocols.
EXCEPT = (
    "core/compile/test_conformance.py::test_the_orbits_found_are_all_states",
    "core/compile/test_conformance.py::test_the_plain_search_and_the_fast_one_find_the_same",
    "core/prove/test_induction.py::test_workers_change_nothing_even_if_they_die",
    "core/prove/test_smt.py::test_assignments_that_staging_calls_proved_are",
    "core/prove/test_step_cache.py::test_proofs_agree_with_and_without_the_cache",
    "core/reduced/test_reduced_kafka.py",
    "core/reduced/test_unbounded_warning.py",
    "project/test_architecture.py::test_functions_are_short",
)
_KILLERS = {each.test for each in mutants()}
_FILES_OF_KILLERS = {each.partition("::")[0] for each in _KILLERS}


@cache
def read_long_tests():
    """Return the ids of the tests and cases that `long_tests.txt` leaves to `make test-thorough`."""
    tests = set()
    for line in (ROOT / "tests/support/long_tests.txt").read_text(encoding="utf-8").splitlines():
        if not line.startswith(" "):
            file = line
        else:
            tests.add(f"tests/{file}::{line.strip()}")
    return tests


def slow_unless(soon: bool) -> tuple[pytest.MarkDecorator, ...]:
    """The marks of one case: `pytest.param(…, marks=slow_unless(size < 3))`."""
    return () if soon else (pytest.mark.slow,)


def every(step: int, cases: Iterable[object]) -> list[object]:
    """Cases of which the ordinary tests have the first and then every so many, because each takes its time: most need
    machine code of their own."""
    return [pytest.param(case, marks=slow_unless(number % step == 0)) for number, case in enumerate(cases)]


@cache
def may_have(path, mark):
    return f"mark.{mark}" in path.read_text(encoding="utf-8")


def area_of(test):
    """The mark that a file, test or case gets unless it is `smoke`. None for `make test`."""
    if test.startswith(TOOLS):
        return "tools"
    if test in _KILLERS or test.partition("[")[0] in _KILLERS:
        return None
    return None if test.startswith(CORE) and not test.startswith(EXCEPT) else "periphery"


def may_select(expression, path):
    """Whether `-m` with this expression could select a test of the file, which is not imported to find out."""
    file = path.resolve().relative_to(ROOT / "tests").as_posix()
    areas = {area_of(each) for each in (file, *EXCEPT) if each.startswith(file)}
    if file in _FILES_OF_KILLERS or may_have(path, "smoke"):
        areas.add(None)
    rare = [None, *(mark for mark in RARE if may_have(path, mark))]
    names = set(re.findall(r"\w+", expression)) - {"and", "or", "not"}
    possible = product(areas, rare, *((None, mark) for mark in names - {"tools", "periphery", *RARE}))
    return any(eval(expression, {}, {name: name in marks for name in names}) for marks in possible)


def pytest_ignore_collect(collection_path, config):
    expression = config.getoption("markexpr")
    is_plain = re.fullmatch(r"[\w ()]+", expression)
    if is_plain and collection_path.match("test_*.py") and not may_select(expression, collection_path):
        return True
    return None


def _check_marks(item, marks):
    """`may_select` and the targets rely on these rules."""
    for mark in (mark for mark in (*RARE, "smoke") if mark in marks and not may_have(item.path, mark)):
        raise pytest.UsageError(f"-m would miss {item.nodeid}: its file must contain 'mark.{mark}'")
    if len(marks.keys() & RARE) > (1 if "slow" in marks else 0):
        raise pytest.UsageError(f"two targets would run {item.nodeid}: mark it slow, and with one of {RARE} at most")


@pytest.hookimpl(tryfirst=True)  # before `-m` selects
def pytest_collection_modifyitems(items):
    """Under `@pytest.mark.sampled(n)`, n evenly spaced slow cases stay slow and the other slow ones become thorough."""
    tests = {}
    for item in items:
        marks = {mark.name: mark for mark in item.iter_markers()}
        _check_marks(item, marks)
        if "smoke" not in marks and (area := area_of(item.nodeid.removeprefix("tests/"))):
            item.add_marker(area)
        if read_long_tests() & {item.nodeid, item.nodeid.partition("[")[0]}:
            item.add_marker(pytest.mark.thorough)
        if "sampled" in marks and "slow" in marks and "thorough" not in marks:
            tests.setdefault((item.function, *marks["sampled"].args), []).append(item)
    for (_, size), cases in tests.items():
        kept = {number * len(cases) // size for number in range(size)}
        for number, case in enumerate(cases):
            if number not in kept:
                case.add_marker(pytest.mark.thorough)
