"""Which tests run: `--target` selects those of one make target, and `--shard` those of one run of CI.

CI runs the tests marked `required`, the unmarked tests, and one shard of the tests marked `slow`. It never runs those
marked `outside_ci`, which `--outside-ci` selects. Without these options, pytest runs every test.
"""

from functools import cache
from zlib import crc32

import pytest

SHARDS = tuple(range(1, 17))
#: `make test` runs the cheap and the required tests whose paths under `tests/` begin with one of these.
CORE = (
    # The provers, the search and the judge
    "core/prove/",
    "core/search/reduced/",
    "core/search/progress/",
    "core/result/evidence/",
    "core/search/explore/test_breadth_first.py",
    "decide/certify/test_certify_verdicts.py",
    "decide/recovery/test_recovery_oracle.py",
    "decide/test_model_and_engine_errors.py",
    "decide/test_no_false_holds.py",
    # The compiler
    "core/search/compile/",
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
    "study/model/test_published_tlc.py",
    "project/test_architecture.py",
    "project/test_public_api.py",
    "project/test_released_hashes.py",
    "migrations/",
)
#: The marks of tests that need an outside program, each of which has a target of its name.
PROGRAMS = ("kafka", "cluster", "peers")
TARGETS = ("core", "slow", "tools", "fixes", *PROGRAMS)
_FIXES = "study/operations/conform/test_conform_fixes_upstream.py"


def leave_out_of_ci(values):
    """Return these parameter values with the mark `outside_ci`, where listing their ids would be long."""
    return [pytest.param(value, marks=pytest.mark.outside_ci) for value in values]


def has_mark(item, name):
    """Tell whether a mark applies to a case. `slow("a")` marks only the id "a", `slow(except_for=["a"])` all others."""
    case_id = item.callspec.id if hasattr(item, "callspec") else None
    return any(
        (not mark.args or case_id in mark.args) and case_id not in mark.kwargs.get("except_for", ())
        for mark in item.iter_markers(name)
    )


def list_shards(item):
    """Return the shards whose runs of CI include a case.

    The shard depends only on the case's own id, so that no change to other tests can make a case miss its turn.
    """
    if has_mark(item, "required"):
        return SHARDS
    if has_mark(item, "outside_ci"):
        return ()
    if has_mark(item, "slow"):
        return (SHARDS[crc32(item.nodeid.encode()) % len(SHARDS)],)
    return SHARDS


def _choose_target(file, program, runs_always):
    if file == _FIXES:
        return "fixes"
    if program:
        return program
    if file.startswith("study/operations/"):
        return "tools"
    if file.startswith(CORE) and runs_always:
        return "core"
    return "slow"


def find_target(item):
    """Return the one target that a case belongs to."""
    file = item.nodeid.partition("::")[0].removeprefix("tests/")
    program = next(filter(item.get_closest_marker, PROGRAMS), None)
    return _choose_target(file, program, list_shards(item) == SHARDS)


@cache
def _list_possible_targets(path, root):
    """Return the targets that may have a test in a file, from its text. Importing every file takes half a minute."""
    file = path.relative_to(root / "tests").as_posix()
    text = path.read_text(encoding="utf-8")
    programs = [None, *(program for program in PROGRAMS if f"mark.{program}" in text)]
    return {_choose_target(file, program, runs_always) for program in programs for runs_always in (True, False)}


def pytest_addoption(parser):
    parser.addoption("--target", choices=TARGETS, help="run only the tests of this make target")
    parser.addoption("--shard", choices=["all", *map(str, SHARDS)], help="run only what CI runs with this shard")
    parser.addoption("--outside-ci", action="store_true", help="run only what no shard has")


def pytest_ignore_collect(collection_path, config):
    target = config.getoption("target")
    if target and collection_path.match("test_*.py"):
        return target not in _list_possible_targets(collection_path, config.rootpath) or None
    return None


def _is_selected(item):
    target = find_target(item)
    if target not in _list_possible_targets(item.path, item.config.rootpath):
        raise pytest.UsageError(f"no target would run {item.nodeid}: write `pytest.mark.{target}` in its own file")
    if item.config.getoption("target") not in (None, target):
        return False
    if item.config.getoption("outside_ci"):
        return not list_shards(item)
    shard = item.config.getoption("shard")
    return shard is None or any(shard in ("all", str(number)) for number in list_shards(item))


def pytest_collection_modifyitems(config, items):
    selected, deselected = [], []
    for item in items:
        (selected if _is_selected(item) else deselected).append(item)
    config.hook.pytest_deselected(items=deselected)
    items[:] = selected
