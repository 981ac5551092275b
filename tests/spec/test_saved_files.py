"""Specs, code and traces are read however they were saved, are never skipped silently, and cause bounded work."""

import json
from pathlib import Path

import pytest
from command_line import VIOLATES, tidegauge
from gate_specs import spec_text, written
from source_tree import ROOT

from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.query import NEVER, Query
from tidegauge.checker.spec.search import find_specs

pytestmark = pytest.mark.usefixtures("elsewhere")

SPEC = spec_text('WeakIsr = "holds"\n')
FORMS = {
    "bom": lambda text: text.encode("utf-8-sig"),
    "cr": lambda text: text.replace("\n", "\r").encode(),
    "utf-16 with crlf": lambda text: text.replace("\n", "\r\n").encode("utf-16"),
}


@pytest.fixture(params=FORMS.values(), ids=list(FORMS))
def saved(request):
    return request.param


@pytest.fixture
def trace():
    assert tidegauge(*VIOLATES, "--invariant", "WeakIsr", "--quiet").code == 1
    return next(Path("tidegauge-out").glob("*WeakIsr.json"))


def test_a_spec_and_its_protocol(saved):
    for name in ("lock-service.toml", "lock_service.py"):
        Path(name).write_bytes(saved((ROOT / "specs/examples" / name).read_text(encoding="utf-8")))
    [candidate] = find_specs(["."]).specs
    spec, clean = candidate.load(), load_spec("examples/lock-service")
    assert spec.protocol().content_hash == clean.protocol().content_hash
    assert (spec.expect, spec.place("expect").line) == (clean.expect, clean.place("expect").line)


def test_a_trace(saved, trace):
    trace.write_bytes(saved(trace.read_text(encoding="utf-8")))
    assert tidegauge("replay", str(trace)).code == 0


@pytest.mark.slow("bom", "cr")
def test_update_keeps_the_encoding_and_line_ends(saved):
    Path("s.toml").write_bytes(saved(spec_text("WeakIsr = { violated = 3 }\n")))
    assert tidegauge("gate", "s.toml", "--update", "--yes").code == 0
    assert Path("s.toml").read_bytes() == saved(SPEC)


def test_every_toml_file_in_a_folder_is_checked_or_listed():
    for name in ("d/Upper.TOML", "d/real/s.toml", "d/.hidden.toml", "elsewhere/linked.toml"):
        written(name, SPEC)
    written("d/pyproject.toml", "[project]\n")
    Path("d/no-mark.toml").write_bytes(SPEC.encode("utf-16-le"))
    for link, target in {"link": "../elsewhere", "cycle": ".", "alias": "real", "dangling.toml": "gone"}.items():
        Path("d", link).symlink_to(target)
    found = find_specs(["d"])
    assert [each.name for each in found.specs] == ["d/Upper", "d/dangling", "d/link/linked", "d/no-mark", "d/real/s"]
    assert found.skipped == ("d/.hidden.toml", "d/pyproject.toml")


@pytest.mark.slow("loops", "doubling")
@pytest.mark.parametrize(
    "query",
    [
        "exists([False for i in range(99999999999)])",
        "exists(False for i in range(999) for j in range(999) for k in range(999))",
        "exists([False] * 99999999999)",
        "exists(quiet() for i in range(9999))",
        "(lambda f: " + "f(" * 60 + "9" + ")" * 60 + ")(lambda x: x * x) > 0",
        "(lambda f: " + "f(" * 60 + "WeakIsr(state)" + ")" * 60 + ")(lambda x: x & x)",
        "exists([" + "False, " * 2000 + "])",
    ],
    ids=["range", "loops", "repetition", "calls", "squares", "doubling", "length"],
)
def test_a_query_in_a_trace_is_bounded(trace, query):
    trace.write_text(json.dumps(json.loads(trace.read_bytes()) | {"query": query}))
    ended = tidegauge("replay", str(trace))
    assert ended.code == 2
    assert "limit" in ended.err


def test_a_large_ordinary_query_is_within_the_limit():
    loops = " ".join(f"for {name} in state.replicas" for name in "abc")
    ends = " + ".join(f"state.replicas[{name}].log.length" for name in "abc")
    query = Query(NEVER, f"exists({ends} == 2 * n {loops} for n in range(4))")
    spec = load_spec("published/kip-320").changed({"replicas": 5}).asking([query])
    assert spec.protocol().invariant_names == (query.name,)
