"""The lemma that `certify` suggests for custom code: it is proved, and verified only if it completes the proof."""

from pathlib import Path

import pytest
from tiny_protocols import cases, source

from tidegauge.checker.certify._internal import lemma_search, steps
from tidegauge.checker.certify.run import certify
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.report.certify import certification_document, certify_report
from tidegauge.checker.spec import load_spec
from tidegauge.checker.text import text_of

pytestmark = pytest.mark.usefixtures("elsewhere")

SPEC = 'title = "Own"\nprotocol = "own.py:tiny"\ninvariants = ["P"]\n'
FLAGS = "var x y z: Bool()\ninvariant p: ~s.x\naction a: s.y -> s.x = True\n"
# Violated, but only after more steps than a random walk takes.
DEEP = FLAGS + "var c: Range(0, 120)\naction up: s.c < 120 -> s.c = s.c + 1\naction b: s.c == 120 -> s.y = True"
# No short lemma says that the sum is 3.
CHAIN = """var a b c: Bool()
var i j k l: Range(0, 3)
initial start: s.i = 3
action from_c: s.c -> s.b = True
action from_b: s.b -> s.a = True
action from_sum: s.i + s.j + s.k + s.l != 3 -> s.a = True
action shift: s.i, s.j, s.k, s.l = s.j, s.k, s.l, s.i
action give: s.i > 0, s.j < 3 -> s.i, s.j = s.i - 1, s.j + 1
invariant p: ~s.a"""
PROVABLE = {
    "one flag": (FLAGS, 1),
    "a chain": (FLAGS + "action b: s.z -> s.y = True", 2),
    "a name like a placeholder": (
        FLAGS + "var e: Enum('E', ('@7@', 'b'))\naction b: s.e == 'b' -> s.y = True",
        2,
    ),
    "members of sets": (
        """var asked granted: Set(Node)
        var owner: Option(Node)
        action ask(n: Node): s.asked.add(n)
        action grant(n: Node): s.asked.has(n) -> s.granted.add(n)
        action own(n: Node): s.granted.has(n) -> s.owner = n
        invariant p: all_of(implies(s.owner == n, s.asked.has(n)) for n in Node)""",
        1,
    ),
    "numbers": (
        """var end sent acked: Range(0, 3)
        action write: s.end < 3 -> s.end = s.end + 1
        action send: s.sent = s.end
        action ack: s.acked = s.sent
        invariant p: s.acked <= s.end""",
        1,
    ),
}


@pytest.fixture
def without_search(monkeypatch):
    """The small search only costs time here: compiling it takes longer than all the proofs."""
    monkeypatch.setattr(steps, "tested", lambda found, *_: found)


def certified(text, lemmas="", options=DEFAULTS):
    Path("own.py").write_text(source(text))
    Path("lemmas.py").write_text(lemmas)
    Path("own.toml").write_text(SPEC + ('own_invariants = "lemmas.py"' if lemmas else ""))
    return certify(load_spec("own.toml"), options)


@pytest.mark.usefixtures("without_search")
@pytest.mark.parametrize(("text", "count"), cases(PROVABLE))
def test_the_printed_lemmas_complete_the_proof_when_pasted(text, count):
    found = certified(text)
    assert (found.is_proved, certification_document(found)["suggestion"]["verified"]) == (False, True)
    report = text_of(certify_report(found, 80))
    printed = report[report.index("from tidegauge") : report.index("A failed proof")]
    again = certified(text, printed)
    assert (again.is_proved, len(again.lemmas), again.suggestion) == (True, count, None)


@pytest.mark.usefixtures("without_search")
@pytest.mark.parametrize(
    ("depth", "states", "is_tried"),
    [(120, None, False), (40, 5, False), (120, 5, True)],
    ids=["search", "walks", "neither"],
)
def test_a_false_lemma_is_never_suggested_and_tried_only_if_no_test_refutes_it(depth, states, is_tried, monkeypatch):
    tried, prove = [], lemma_search.prove_as_asked
    monkeypatch.setattr(lemma_search, "prove_as_asked", lambda *given, **more: tried.append(1) or prove(*given, **more))
    found = certified(DEEP.replace("120", str(depth)), options=Options(max_states=states))
    assert (found.suggestion, found.stopped, bool(tried)) == (None, None, is_tried)


@pytest.mark.usefixtures("without_search")
@pytest.mark.parametrize(
    ("text", "count"), [(DEEP.replace("s.y = True", "s.x = True"), 1), (CHAIN, 2)], ids=["alone", "chain"]
)
def test_a_lemma_that_does_not_complete_the_proof_is_proved_when_pasted(text, count):
    found = certified(text)
    again = certified(text, found.suggestion.declaration)
    assert (found.suggestion.verified, [each.is_proved for each in again.lemmas]) == (False, [True] * count)


def test_no_lemma_is_suggested_for_a_violated_invariant():
    assert certified(DEEP).suggestion is None
