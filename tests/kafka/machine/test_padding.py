"""No step and no property of a machine with storage may depend on entries below a log start."""

import pytest
from typed_edits import action, after, field, project

from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

TINY = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }"
EXCUSES_NOTHING = "    if offset < own.log_start:\n        return id_ in state.deleted_records\n", ""
#: Each mark, and the text that adds a function to its list.
LISTS = {
    "invariant": ("flushed_is_in_log],", "flushed_is_in_log, mine],"),
    "reachable": ("[record_acknowledged],", "[record_acknowledged, mine],"),
    "recovered": ("[record_acknowledged],", "[record_acknowledged], progress=[mine],"),
    "lemma": ("[record_acknowledged],", "[record_acknowledged], lemmas=[mine],"),
}


def list_findings(edits, *lines):
    spec = load_spec(project("storage", edits, "\n".join([TINY, *lines])))
    return [name for name in design_of(spec).undeclared if name.endswith(":deleted-entries")]


def predicate(mark, condition):
    code = f"\n@{mark}\ndef mine(state: State) -> bool:\n    return {condition}\n\n\nactions = ["
    return *after("    invariant,", "lemma,", "recovered,"), "\nactions = [", code, *LISTS[mark]


def about_entries(test, offset=0):
    return f"all(own.log[{offset}].epoch == 0 for own in state.replicas.values() if {test})"


@pytest.mark.parametrize("mark", LISTS)
def test_only_a_lemma_may_read_padding(mark):
    findings = list_findings(predicate(mark, about_entries("len(own.log) > 0")))
    assert findings == ([] if mark == "lemma" else ["Mine:deleted-entries"])


def test_a_property_that_tests_the_log_start_is_accepted():
    assert list_findings(predicate("invariant", about_entries("is_stored(own, 0)"))) == []


@pytest.mark.parametrize("offset", [4, 100])
@pytest.mark.parametrize("mark", ["invariant", "recovered"])
def test_padding_is_found_beyond_the_base_bounds(mark, offset):
    edits = predicate(mark, about_entries(f"log_size > {offset} and len(own.log) > {offset}", offset))
    assert list_findings(edits) == ["Mine:deleted-entries"]


@pytest.mark.parametrize("number", [2, 100])
def test_padding_is_found_behind_a_sum_of_numbers(number):
    test = f"own.log_start >= {number} and len(own.log) - own.log_start > {number}"
    assert list_findings(predicate("invariant", about_entries(test))) == ["Mine:deleted-entries"]


def test_an_edited_standard_invariant_may_not_read_padding():
    assert list_findings(EXCUSES_NOTHING) == ["EditedDurability:deleted-entries"]


def test_a_property_on_padding_can_be_declared():
    assert list_findings(EXCUSES_NOTHING, 'restricts = ["EditedDurability:deleted-entries"]') == []


@pytest.mark.parametrize(("owner", "path"), [("Controller", "state.quorum.first"), ("State", "state.first")])
@pytest.mark.parametrize(
    ("guard", "expected"), [("len(own.log) > 0", ["note:deleted-entries"]), ("is_stored(own, 0)", [])]
)
def test_padding_may_not_flow_into_what_only_a_property_reads(owner, path, guard, expected):
    edits = (
        *field(owner, "first: Epoch"),
        *action("note(replica: Replica)", f"require(own.up, {guard})", f"{path} = own.log[0].epoch"),
        *predicate("invariant", f"{path} == 0 or state.next_record < 100"),
    )
    assert list_findings(edits) == expected
