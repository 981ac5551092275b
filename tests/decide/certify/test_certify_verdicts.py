"""When `certify` and the gate call a spec proved, on protocols of a few lines."""

from dataclasses import replace
from pathlib import Path

import pytest
from tiny_protocols import cases, never_refute, source

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import WorkResult
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.commands.suite import gate as suite
from tidegauge.checker.commands.suite.proofs import judge_proof
from tidegauge.checker.core.prove import rounds
from tidegauge.checker.core.result.certify.result import Status
from tidegauge.checker.core.result.finding_kinds import FindingKind
from tidegauge.checker.decide.proofs import claims
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.decide.proofs.finish import finish_certification
from tidegauge.checker.methods.learning import LemmaLearning
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

BASE = "var x y z: Bool()\naction idle: s.z = False\n"
SOUND = BASE + "invariant p: ~s.x\ninvariant q: ~s.y\n"
COUNTER = "var c: Range(0, 3)\naction up: s.c < top -> s.c = s.c + 1\ninvariant p: s.c < 3\ninvariant q: s.c < 2"


def spec_of(text, more="", selected='invariants = ["P", "Q"]'):
    Path("own.py").write_text(source(text))
    Path("own.toml").write_text(f'title = "Own"\nprotocol = "own.py:tiny"\n{selected}\n{more}')
    return load_spec("own.toml")


# Each case has the statuses of P and Q, then of the lemmas, and whether the spec is proved.
CASES = {
    "sound": (SOUND, "PROVED PROVED", True),
    "by a lemma": (SOUND + "action a: s.x = s.z\nlemma l: ~s.z & ~s.x & ~s.y", "PROVED PROVED PROVED", True),
    "by an invariant that is not selected": (SOUND + "action a: s.x = s.z\ninvariant r: ~s.z", "PROVED PROVED", True),
    "first goal": (SOUND + "action a: s.x = True", "NOT_INDUCTIVE PROVED", False),
    "last goal": (SOUND + "action a: s.y = True", "PROVED NOT_INDUCTIVE", False),
    "false initially": (SOUND + "initial: s.x = True", "FALSE PROVED", False),
    "by a false lemma": (SOUND + "action a: s.x = True\nlemma l: ~s.x", "NOT_INDUCTIVE PROVED NOT_INDUCTIVE", False),
    "despite a false lemma": (SOUND + "lemma l: s.x", "PROVED PROVED FALSE", True),
    "by a false invariant": (
        SOUND + "action a: s.x = s.z\naction b: s.z = True\ninvariant r: ~s.z",
        "NOT_INDUCTIVE PROVED",
        False,
    ),
    "overflow": (
        SOUND + "var c: Range(0, 1)\naction a: s.c = s.c + 1\nlemma l: ~s.x & ~s.y",
        "PROVED PROVED PROVED",
        False,
    ),
    "no overflow given an invariant": (
        SOUND + "var c: Range(0, 1)\naction a: s.z -> s.c = s.c + 1\nlemma l: ~s.x & ~s.y\ninvariant r: ~s.z",
        "PROVED PROVED PROVED",
        True,
    ),
}


def statuses(found):
    return " ".join(each.status.name for each in (*found.invariants, *found.lemmas))


@pytest.mark.parametrize(("text", "expected", "is_proved"), cases(CASES))
def test_certify(text, expected, is_proved, monkeypatch):
    spec = spec_of(text, "[certify]\n")
    for _ in range(2):
        found = certify(spec, diagnose=False)
        assert (statuses(found), found.is_proved) == (expected, is_proved)
        assert finish_certification(found).exit_code == (0 if is_proved else 3)
        assert judge_proof(spec, Options()).kind is (FindingKind.PROVED if is_proved else FindingKind.INCONCLUSIVE)
        never_refute(monkeypatch)
        expected = expected.replace("NOT_INDUCTIVE", "UNKNOWN")


def test_liveness_is_never_proved():
    found = certify(spec_of(SOUND + "always_reachable r: ~s.x", selected='invariants = ["P"]\nprogress = ["R"]'))
    assert (statuses(found), found.is_proved) == ("PROVED LIVENESS", False)


def test_a_complete_small_search_proves_nothing(monkeypatch):
    monkeypatch.setattr(LemmaLearning, "goals", [])
    found = certify(spec_of(SOUND + "action a: s.x = s.z"))
    assert (statuses(found), found.search.complete, found.is_proved) == ("NOT_INDUCTIVE PROVED", True, False)


def test_the_small_search_calls_false_only_what_it_violates():
    found = certify(spec_of(SOUND + "action a: s.x = s.z\naction b: s.y = True"))
    assert (statuses(found), found.is_proved) == ("NOT_INDUCTIVE FALSE", False)


@pytest.mark.parametrize("calls", [0, 1])
def test_what_a_limit_cuts_short_is_unknown(calls, monkeypatch):
    answers = [rounds.prove_inductive] * calls

    def limited(*arguments, **named):
        if not answers:
            raise LimitReached(Stopped.TIME_LIMIT, "proving")
        return answers.pop()(*arguments, **named)

    spec = spec_of(SOUND + "action a: s.x = True", "[certify]\n")
    monkeypatch.setattr(rounds, "prove_inductive", limited)
    found = certify(spec)
    assert ({each.status for each in found.invariants}, found.is_proved) == ({Status.UNKNOWN}, False)
    assert found.stopped is Stopped.TIME_LIMIT
    assert judge_proof(spec, Options()).kind is FindingKind.INCONCLUSIVE


def test_without_symmetry_every_step_is_checked():
    spec = spec_of(SOUND + "var up: Set(Node)\naction start(n: Node): s.up.add(n)")
    assert [certify(spec, Options(symmetry=mode)).steps_checked for mode in ("on", "off")] == [2, 4]


def test_a_window_is_not_certified_as_unbounded():
    with pytest.raises(UsageError, match="inductive proof"):
        certify(replace(spec_of(SOUND), unbounded=("epochs",)))


# The gate keeps proofs that succeeded.


def gate(text, request):
    return judge_proof(spec_of(text, f"[certify]\n{request}"), Options()).kind is FindingKind.PROVED


@pytest.mark.parametrize(
    ("text", "asked"),
    [
        pytest.param(COUNTER, 'bounds = { top = 3 }\ninvariants = ["P"]', id="bounds"),
        pytest.param(COUNTER, 'bounds = { top = 2 }\ninvariants = ["P", "Q"]', id="invariants"),
        pytest.param(COUNTER.replace("< top", "<= top"), 'bounds = { top = 2 }\ninvariants = ["P"]', id="code"),
    ],
)
def test_the_gate_does_not_reuse_a_proof_of_other(text, asked):
    assert gate(COUNTER, 'bounds = { top = 2 }\ninvariants = ["P"]')
    assert not gate(text, asked)
    assert not gate(text, asked)


def test_the_gate_does_not_take_a_proof_at_the_bounds_of_the_search_for_a_larger_one(monkeypatch):
    monkeypatch.setattr(
        "tidegauge.checker.commands.suite.proofs._fingerprint_protocol", lambda _: b"proved"
    )  # as without custom code
    assert gate(COUNTER, "")
    assert not gate(COUNTER, "bounds = { top = 3 }")


def counting(monkeypatch, afterwards=lambda: None):
    modes = []

    def counted(spec, options, *arguments, **named):
        modes.append(options.symmetry)
        found = certify(spec, options, *arguments, **named)
        afterwards()
        return found

    monkeypatch.setattr(claims, "certify_within_bounds", counted)
    return modes


def test_the_gate_proves_again_without_symmetry_and_without_a_cache(monkeypatch):
    spec, modes = spec_of(SOUND + "invariant r: ~s.z", "[certify]\n"), counting(monkeypatch)
    for options in (Options(), Options(), Options(symmetry="off"), Options(symmetry="off"), Options(cache=False)):
        judge_proof(spec, options)
    assert modes == ["on", "off", "on"]


def test_the_gate_proves_the_version_of_a_file_that_it_first_read(monkeypatch):
    spec = spec_of(SOUND + "invariant changing: ~s.z", "[certify]\n")
    text = Path("own.py").read_text()
    modes, prove = counting(monkeypatch), claims.certify_within_bounds

    def after_a_save(*arguments, **named):
        Path("own.py").write_text("def (")
        return prove(*arguments, **named)

    monkeypatch.setattr(claims, "certify_within_bounds", after_a_save)
    assert judge_proof(spec, Options()).kind is FindingKind.PROVED
    Path("own.py").write_text(text)
    judge_proof(spec, Options())
    assert len(modes) == 1


def test_the_gate_proves_again_if_the_same_files_give_another_protocol(monkeypatch):
    """As they do when custom code loads a file that the spec does not name."""
    monkeypatch.setattr("tidegauge.checker.commands.suite.proofs.cheap_key", lambda *_: "0" * 64)
    for more, kind in (("", FindingKind.PROVED), ("action a: s.x = True", FindingKind.INCONCLUSIVE)):
        spec = spec_of(SOUND + more, "[certify]\n")
        assert judge_proof(spec, Options()).kind is kind


def test_the_gate_keeps_no_proof_of_a_protocol_that_it_cannot_identify(monkeypatch):
    def failing(_):
        raise UsageError("a reduction is malformed")

    monkeypatch.setattr("tidegauge.checker.commands.suite.proofs.cheap_key", lambda *_: "1" * 64)
    monkeypatch.setattr("tidegauge.checker.commands.suite.proofs.content_of", failing)
    assert (gate(SOUND, ""), gate(SOUND + "action a: s.x = True", "")) == (True, False)


def test_the_gate_proves_what_has_no_key(monkeypatch):
    monkeypatch.setattr("tidegauge.checker.commands.suite.proofs.cheap_key", lambda *_: None)
    assert not gate(SOUND + "action a: s.x = True", "")


@pytest.mark.parametrize(
    ("ending", "kinds"),
    [("answers", [FindingKind.PROVED, FindingKind.INCONCLUSIVE]), ("dies", [FindingKind.INCONCLUSIVE] * 2)],
    ids=["answers", "dies"],
)
def test_the_gate_judges_each_spec_by_its_own_proof(ending, kinds, monkeypatch):
    def in_this_process(work, pieces, _stopped, done, _deadline, _limit):
        for number, piece in enumerate(pieces):
            done(number, WorkResult(work(*piece)) if ending == "answers" else WorkResult(None, -9))

    monkeypatch.setattr(suite, "side_by_side", in_this_process)
    specs = [spec_of(COUNTER, more) for more in ("", "[certify]\n", "[certify]\nbounds = { top = 3 }\n")]
    loaded = [suite.Loaded(None, spec) for spec in specs]
    findings = suite._run_proofs(loaded, [suite.CheckResult(None)] * 3, Options(), SILENT, lambda: False)
    assert [finding and finding.kind for finding in findings] == [None, *kinds]


def test_an_error_is_no_proof():
    finding = judge_proof(spec_of(SOUND + "var c: Range(0, 5000)", "[certify]\n"), Options())
    assert (finding.kind, finding.exit_code) == (FindingKind.ERROR, 2)


def test_ctrl_c_in_a_proof_ends_the_gate(monkeypatch):
    def interrupted(*_, **__):
        raise KeyboardInterrupt

    monkeypatch.setattr(rounds, "prove_inductive", interrupted)
    with pytest.raises(KeyboardInterrupt):
        gate(SOUND + "invariant interrupted: ~s.z", "")
