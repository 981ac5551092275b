"""What other programs read: documents in JSON that fit their schemas, and nothing beside them on standard output."""

from __future__ import annotations

import json
from pathlib import Path

import jsonschema
import pytest
from command_line import HOLDS, SMALL, VIOLATES, schema, tidegauge

pytestmark = pytest.mark.usefixtures("elsewhere")


def test_json_on_standard_output_is_all_there_is() -> None:
    ended = tidegauge(*VIOLATES, "--json", "-")
    document = json.loads(ended.out)
    schema("result").validate(document)
    assert (ended.code, document["verdict"]) == (1, "violated")
    assert document["explored"]["complete"] is True
    assert document["invariants"]["WeakIsr"] == {
        "verdict": "violated",
        "steps": 8,
        "trace": "tidegauge-out/published-truncate-to-high-watermark-WeakIsr.json",
        "method": "search",
    }
    holds = {"verdict": "holds", "steps": None, "trace": None, "method": "search"}
    assert document["invariants"]["LeaderInIsr"] == holds


def test_json_in_a_file_leaves_the_report() -> None:
    ended = tidegauge(*HOLDS, "--json", "new/result.json")
    assert "HOLDS" in ended.out
    schema("result").validate(json.loads(Path("new/result.json").read_text(encoding="utf-8")))


def test_stored_traces_fit_their_schema() -> None:
    tidegauge(*VIOLATES, "--quiet")
    for path in Path("tidegauge-out").iterdir():
        document = json.loads(path.read_text(encoding="utf-8"))
        schema("trace").validate(document)
        assert len(document["states"]) == len(document["steps"]) + 1


@pytest.mark.slow("arguments0-list", "arguments3-comparison")
@pytest.mark.parametrize(
    ("arguments", "kind"),
    [
        (("list",), "list"),
        (("prove", "kip-320", *SMALL), "proof"),
        ((*HOLDS, "--max-states", "20"), "result"),
        (("compare", "kip-320", "truncate-to-high-watermark", *SMALL), "comparison"),
    ],
)
def test_documents_fit_their_schema(arguments: tuple[str, ...], kind: str) -> None:
    document = json.loads(tidegauge(*arguments, "--json", "-").out)
    schema("result").validate(document)
    assert document["schema"] == f"tidegauge/{kind}/1"


def test_documents_are_the_same_on_every_run() -> None:
    one, other = (json.loads(tidegauge(*VIOLATES, "--json", "-").out) for _ in range(2))
    for document in (one, other):
        del document["explored"]["seconds"], document["explored"]["states_per_second"]
    assert json.dumps(one) == json.dumps(other)


def test_the_schema_refuses_what_is_no_result() -> None:
    document = json.loads(tidegauge(*VIOLATES, "--json", "-").out)
    document["invariants"]["LeaderInIsr"]["steps"] = 3
    with pytest.raises(jsonschema.ValidationError):
        schema("result").validate(document)
