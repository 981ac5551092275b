"""The lemma that `certify` suggests for custom code: it is proved, and verified only if it completes the proof."""

from pathlib import Path

import pytest
from reports import certify_report
from tiny_protocols import cases, source

from tidegauge.checker.base.text import text_of
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.decide.proofs.finish import finish_certification
from tidegauge.checker.options import DEFAULTS
from tidegauge.checker.report.certify import certification_document
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

SPEC = 'title = "Own"\nprotocol = "own.py:tiny"\ninvariants = ["P"]\n'
FLAGS = "var x y z: Bool()\ninvariant p: ~s.x\naction a: s.y -> s.x = True\n"
# Violated, but only after more steps than a random walk takes.
DEEP = FLAGS + "var c: Range(0, 120)\naction up: s.c < 120 -> s.c = s.c + 1\naction b: s.c == 120 -> s.y = True"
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


def certified(text, lemmas="", options=DEFAULTS):
    Path("own.py").write_text(source(text))
    Path("lemmas.py").write_text(lemmas)
    Path("own.toml").write_text(SPEC + ('own_invariants = "lemmas.py"' if lemmas else ""))
    return certify(load_spec("own.toml"), options)


@pytest.mark.parametrize(("text", "most"), cases(PROVABLE))
def test_the_printed_lemmas_complete_the_proof_when_pasted(text, most):
    found = certified(text)
    assert (found.is_proved, certification_document(finish_certification(found))["suggestion"]["verified"]) == (
        True,
        True,
    )
    report = text_of(certify_report(found, 80))
    again = certified(text, report[report.index("from tidegauge") :])
    assert (again.is_proved, again._learned, again.suggestion) == (True, 0, None)
    assert 0 < len(again.lemmas) <= most


def test_no_lemma_is_suggested_for_a_violated_invariant():
    assert certified(DEEP).suggestion is None
