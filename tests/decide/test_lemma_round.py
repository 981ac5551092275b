"""`tidegauge lemmas`, restated terms and guessed lemmas."""

import json
import re
import shlex
from pathlib import Path

import jsonschema
import pytest
from command_line import tidegauge
from source_tree import ROOT
from typed_edits import COMMITS, action, field, net, project, redesign

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.symbolic import protocol_for_induction, symbolic_form
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.lemmas.restated import TERMS
from tidegauge.model.language.symbolic.terms import FALSE

pytestmark = pytest.mark.usefixtures("elsewhere")

FILE = "mine/machine.py"
SCHEMA = json.loads((ROOT / "docs/result.schema.json").read_text(encoding="utf-8"))
TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
THREE = TINY.replace("replicas = 2", "replicas = 3")
IMPORTS = "from tidegauge.model.kafka.argument import restates\nfrom tidegauge.model.plain import lemma"


def lemmas(*options, file=FILE):
    ended = tidegauge("lemmas", file, "--workers=1", "--json=-", *options)
    assert ended.out, ended.err
    jsonschema.validate(result := json.loads(ended.out), SCHEMA)
    return ended.code, result


def listing(code):
    """Adds the functions of some code as lemmas."""
    names = ", ".join(re.findall(r"(?m)^def (\w+)", code))
    return "\nactions = [", f"\n{IMPORTS}\n{code}\nactions = [", "witnesses=[", f"lemmas=[{names}], witnesses=["


def lemma(name, condition):
    return f"@lemma\ndef {name}(state: State) -> bool:\n    return {condition}\n"


LEMMA_TERMS = [name for name in TERMS if name != "assigned"]  # that one changes Recoverability


def term(name, value):
    return f'@restates("{name}")\ndef own_{name}(state, {", ".join(TERMS[name])}):\n    return {value}\n'


@pytest.mark.slow
def test_a_proof_is_confirmed_at_larger_bounds():
    project("", listing(lemma("never_writes", "state.next_record == 0")), TINY)
    code, result = lemmas()
    assert (code, result["proved_at_first"]["epochs"], result["bounds"]["epochs"]) == (0, 2, 3)
    assert result["not_needed"] == ["NeverWrites"]


COUNTERS = """
from tidegauge.model.plain import Range, action, invariant, protocol, require

@action
def count(state):
    require(state.a < 5)
    state.a += 1
    state.b = min(state.b + 1, 5)

@action
def restart(state):
    require(state.a == 5)
    state.a = state.b

@invariant
def never_falls(before, after):
    return after.a >= before.a

p = protocol("p", variables={"a": Range(0, 5), "b": Range(0, 5)}, actions=[count, restart], invariants=[never_falls])
"""


def test_an_invariant_about_steps_is_broken_by_the_step_that_violates_it():
    Path("counters.py").write_text(COUNTERS)
    Path("counters.toml").write_text('title = "Counters"\nprotocol = "counters.py:p"\ninvariants = ["NeverFalls"]\n')
    code, result = lemmas(file="counters.toml")
    assert (code, [claim["actions"] for claim in result["claims"]]) == (3, [["restart"]])


@pytest.mark.slow
def test_the_users_claims_come_first_each_with_its_fate():
    own = lemma("never_writes", "state.next_record == 0")
    own += lemma(
        "only_leaders_note", "all(not e.joinable or e.leader_epoch is not None for e in state.replicas.values())"
    )
    own += lemma("noted_are_others", "all(each not in e.joinable for each, e in state.replicas.items())")
    project("", (*redesign("right-joinable"), *listing(own)), THREE)
    code, result = lemmas()
    first, *rest = result["claims"]
    assert (code, result["invariants_follow"]) == (3, True)
    assert (first["name"], first["own"], first["status"]) == ("NeverWrites", True, "false")
    assert [each.partition("(")[0] for each in first["run"]] == ["write"]
    broken = next(each for each in rest if each["status"] == "broken")
    assert broken["actions"] == ["propose_expansion"]
    assert "joinable" in json.dumps(broken["counterexample_to_induction"])


@pytest.mark.slow
def test_a_broken_lemma_shows_the_edited_line_its_false_case_and_the_history_that_it_read():
    project("", PERMIT, TINY)
    line = Path(FILE).read_text().splitlines().index(f"    {PERMIT[-1]}") + 1
    ended = tidegauge("lemmas", FILE, "--workers=1")
    assert f"at machine.py:{line} then sets" in ended.unwrapped
    assert f"+ {PERMIT[-1]}" in ended.unwrapped
    assert re.search(r"is false for [^:]*offset = 0.* first committed\[0\]=m0", ended.unwrapped)


GRANT = "class Grant(Struct):\n    sender: Replica\n    receiver: Replica\n"
SENDS = "state.net.grant.send(sender=replica, receiver=to)"


@pytest.mark.slow
@pytest.mark.parametrize(("trusted", "is_to_itself"), [("", False), ("sender=leader, ", True)])
def test_a_message_to_its_own_sender_is_shown_only_if_no_other_breaks_the_lemma(trusted, is_to_itself):
    hasty = f"require(state.net.grant.any({trusted}receiver=leader) or {COMMITS[8:]}"
    sends = action("grant(replica: Replica, to: Replica)", "require(len(state.quorum.isr) > 2)", SENDS)
    project("", (*net(GRANT, "Messages(grant=Grant)"), *sends, COMMITS, hasty), TINY)
    found = next(filter(None, (each["counterexample_to_induction"] for each in lemmas()[1]["claims"])))
    (message,) = found["before"]["net"]["grant"]
    assert (message["sender"] == message["receiver"]) == is_to_itself


@pytest.mark.slow
def test_lemmas_that_suffice_only_at_the_first_bounds_are_no_proof():
    project("", (COMMITS, f"require(offset > 0 or {COMMITS[8:]}"), TINY)
    code, result = lemmas()
    assert (code in (1, 3), result["proved"], result["proved_at_first"]["log_size"]) == (True, False, 1)


#: A leader may commit alone if it has a permit, which nothing grants.
PERMIT = (*field("Broker", "permitted: bool"), COMMITS, f"require(own.permitted or {COMMITS[8:]}")


@pytest.mark.slow
def test_pasted_guesses_are_a_written_proof():
    project("", PERMIT, TINY)
    code, result = lemmas("--guess")
    source, _, names = result["guesses"].rpartition("# ")
    text = Path(FILE).read_text().replace("\nactions = [", f"\n{source}\nactions = [")
    Path(FILE).write_text(text.replace("witnesses=[", f"{names}, witnesses=["))
    again = lemmas()[1]
    assert (code, again["guesses"], again["proved_at_first"]["epochs"]) == (0, None, 2)


@pytest.mark.slow
@pytest.mark.parametrize("value", [False, True])
def test_no_term_lets_a_wrong_design_pass(value):
    terms = "".join(term(name, value) for name in LEMMA_TERMS)
    project("", (COMMITS, "", *listing(terms)), TINY)
    code, result = lemmas("--guess")
    assert (code, result["violation"]["invariant"], result["restated"]) == (1, "Durability", LEMMA_TERMS)


@pytest.mark.slow("electable", "can_commit")
@pytest.mark.parametrize("name", LEMMA_TERMS)
def test_a_term_changes_lemmas_and_nothing_else(name):
    def staged(folder, edit):
        whole = load_spec(project("", edit, TINY)).full_protocol()
        found = whole.content_hash, {each.name: each.expr for each in whole.lemmas}
        Path("mine").rename(folder)
        return found

    usual, restated = staged("usual", ()), staged("restated", listing(term(name, False)))
    assert usual[0] == restated[0]
    assert usual[1] != restated[1]


def test_staging_some_actions_keeps_the_terms_and_lemmas():
    spec = load_spec(project("", listing(term("counts", False) + lemma("idle", "state.next_record == 0")), TINY))
    whole, part = spec.full_protocol(), protocol_for_induction(spec, ["write"])
    assert part.invariant_names == whole.invariant_names
    assert {each.expr for each in part.lemmas} == {each.expr for each in whole.lemmas}


@pytest.mark.slow
def test_a_term_has_a_form_for_all_sizes():
    project("", listing(term("counts", "offset < len(state.replicas[replica].log)")), "bounds = { replicas = 2 }")
    assert tidegauge("certify", FILE, "--all-sizes", "--crashes=0", "--workers=1").code == 0


AS_IN_THE_MANUAL = {
    "electable": "replica in (state.quorum.isr | state.quorum.eligible)"
    " or any(e.proposal.stands and replica in e.proposal.isr for e in state.replicas.values())",
    "can_commit": "len(state.replicas[leader].isr) >= min_insync",
    "waits_for": "follower in (state.replicas[leader].isr | state.replicas[leader].proposal.isr)",
    "starts_able_to_commit": "len(state.requests[epoch].isr) >= min_insync",
    "starts_waiting_for": "follower in state.requests[epoch].isr",
    "counts": "True",
}


@pytest.mark.slow
def test_terms_that_read_at_their_epoch_or_offset_leave_every_lemma_a_form_for_all_sizes():
    log = "state.replicas[replica].log"
    reads = AS_IN_THE_MANUAL | {"counts": f"offset < len({log}) and {log}[offset].epoch >= 0"}
    spec = load_spec(project("", listing("".join(map(term, reads, reads.values()))), TINY))
    system, whole = System(symbolic_form(spec, CLUSTER)[0]), spec.full_protocol()
    finite, marked = EncodingPair(system, whole, spec.all_bounds()), {each.name: each for each in system.form.functions}
    for each in whole.lemmas:  # raises unless both stagings agree
        finite.require_same_claim(
            each.name, each.place, system.formula_of(system.form.predicate(marked[each.name])), each.expr
        )
    assert "SuccessorsGetEveryCommit" in {each.name for each in whole.lemmas}


def test_a_lemma_that_indexes_by_a_messages_sender_may_be_defined():
    log = "state.replicas[m.sender].log"
    claim = lemma("of_sender", f"state.net.ping.all(lambda m: len({log}) == 0 or {log}[0].epoch >= 0)")
    ping = net("class Ping(Struct):\n    sender: Replica\n    receiver: Replica", "Messages(ping=Ping)")
    form = symbolic_form(load_spec(project("", (*ping, *listing(claim)), TINY)), CLUSTER)[0]
    assert form.predicate(next(each for each in form.functions if each.name == "OfSender")).is_defined is not FALSE


@pytest.mark.slow
def test_a_term_without_a_form_for_all_sizes_is_named_with_its_line():
    file = project("", listing(term("counts", "offset % 2 < 2")), "progress = []\nbounds = { replicas = 2 }")
    line = file.read_text().splitlines().index("    return offset % 2 < 2") + 1
    result = json.loads(tidegauge("check", FILE, "--workers=1", "--json=-").out)
    assert f"machine.py:{line}" in result["sizes"]


@pytest.mark.slow
def test_kafkas_terms_as_the_manual_has_them_and_the_offered_lemmas_are_proved():
    offered = "watermarks_cover_acknowledged_records, acknowledged_records_have_one_offset"
    terms = listing("".join(map(term, AS_IN_THE_MANUAL, AS_IN_THE_MANUAL.values())))
    project("", (*terms, "import restates", f"import restates, {offered}", "lemmas=[", f"lemmas=[{offered}, "), TINY)
    assert lemmas()[0] == 0
    whole = load_spec(FILE)._resized({"log_size": 2, "records": 2, "epochs": 3}).full_protocol()
    assert {"WatermarksCoverAcknowledgedRecords", "AcknowledgedRecordsHaveOneOffset"} <= {
        *prove_inductive(whole, whole.lemmas).names
    }


@pytest.mark.slow
def test_the_command_after_a_violation_has_its_bounds():
    project("", (COMMITS, f"require(offset > 0 or {COMMITS[8:]}"), TINY)
    command = tidegauge("lemmas", FILE, "--workers=1", "--records=2", "--log-size=2").out.splitlines()[-1]
    assert tidegauge(*shlex.split(command)[1:], "--workers=1").code == 1


@pytest.mark.slow
def test_the_command_after_a_proof_leaves_the_sizes_to_the_check():
    project("", spec=TINY)
    command = tidegauge("lemmas", FILE, "--workers=1", "--epochs=1", "--losses=0").out.splitlines()[-1]
    assert shlex.split(command)[3:] == ["--set=losses=0"]


WRONG_TERMS = {
    "unknown": '@restates("elected")\ndef mine(state, replica):\n    return True\n',
    "parameters": '@restates("electable")\ndef mine(state):\n    return True\n',
    "no value": '@restates("electable")\ndef mine(state, replica):\n    return None\n',
    "bare": "@restates\ndef mine(state, replica):\n    return True\n",
}


@pytest.mark.parametrize("case", WRONG_TERMS)
def test_a_wrong_term_is_refused_with_its_line(case):
    with pytest.raises(ModelError) as refusal:
        load_spec(project("", listing(WRONG_TERMS[case]), TINY)).full_protocol().lemmas  # noqa: B018  # stages them
    assert "@restates" in refusal.value.where.source()


@pytest.mark.slow
def test_a_false_lemma_of_kafkas_names_its_terms():
    for suffix, name in ((".py", "logless_witness"), (".toml", "logless-witness")):
        text = (ROOT / f"specs/examples/{name}{suffix}").read_text(encoding="utf-8")
        Path(name + suffix).write_text(re.sub(r"(?s)lemmas=\[.*\]", "lemmas=[]", text), encoding="utf-8")
    code, result = lemmas("--epochs=2", "--records=1", "--log-size=1", file="logless-witness.toml")
    first = result["claims"][0]
    assert (code, first["name"], first["status"]) == (3, "CandidatesKeepCommits", "false")
    assert "electable" in first["terms"]


REDESIGNS = {
    "messages-late-diverging": "",
    "messages-strict-standbys": "",
    "quorum-failover": "bounds = { replicas = 4, losses = 0 }",
}


@pytest.mark.outside_ci("messages-strict-standbys", "quorum-failover")
@pytest.mark.slow
@pytest.mark.parametrize("name", REDESIGNS)
def test_the_fix_of_a_redesign_is_proved(name):
    project(name, redesign(f"{name}-proved"), REDESIGNS[name])
    assert lemmas()[0] == 0
