"""Mutants: which there are, that one protocol holds them all, and who catches which."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from command_line import schema, tidegauge
from mutant_models import FATES, Client, acquire, counter, lock, one_inside, release
from spec_files import spec_of
from syrupy.assertion import SnapshotAssertion
from unjudged import check_protocol

from tidegauge.checker.base.text import text_of
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.commands.analysis.equivalents import Equivalent, load_equivalents, shipped_file
from tidegauge.checker.commands.analysis.mutant_results import MutantResult, MutantStatus, MutationReport
from tidegauge.checker.commands.analysis.mutation import run_mutants
from tidegauge.checker.core.result.mutants import (
    SELECTOR,
    Change,
    Mutant,
    initial_states_of,
    mutant_schema,
    mutants_of,
)
from tidegauge.checker.options import Options
from tidegauge.checker.report.mutate import mutate_report
from tidegauge.checker.spec import Expectation, load_spec
from tidegauge.model.errors import SpecError, UsageError
from tidegauge.model.language import (
    Option,
    Range,
    Set,
    action,
    invariant,
    protocol,
    require,
    successors,
)

pytestmark = pytest.mark.usefixtures("elsewhere")


# A lock that may be taken twice in all


def key(mutant: Mutant) -> tuple[str, str, Change, int]:
    return (mutant.action, mutant.source, mutant.change, mutant.part)


def test_the_fate_of_every_mutant() -> None:
    found = run_mutants([spec_of(lock())], options=Options(cache=False))
    assert {key(result.mutant): result.how for result in found.results} == FATES
    assert {key(result.mutant)[1:3] for result in found.unexplained if result.spec} == {
        ("state.uses = state.uses + 1", Change.FORGOTTEN),
        ("state.holder = none", Change.FORGOTTEN),
    }
    assert (len(found.killed), len(found.unexplained), found.exit_code) == (6, 4, 1)


@pytest.mark.parametrize("symmetry", ["on", "off"])
def test_each_part_of_a_schema_is_its_mutant(symmetry: str) -> None:
    """The first is the protocol itself; the others change the steps of one action, and nothing else."""
    made = lock()
    mutants = mutants_of(made)
    combined = mutant_schema(made, mutants)
    combined.check()
    assert len(combined.initial) == len(mutants) + 1
    plain = check_protocol(made, Options(cache=False, symmetry=symmetry))
    unchanged = replace(combined, initial=initial_states_of(combined, 0))
    same = check_protocol(unchanged, Options(cache=False, symmetry=symmetry))
    assert same.explored.distinct == plain.explored.distinct
    assert same.explored.generated == plain.explored.generated
    for number, mutant in enumerate(mutants, start=1):
        changed = {
            step.action
            for state in initial_states_of(combined, number)
            for step, after in successors(combined, state)
            if (*after[:-1], 0) not in [found for _, found in successors(combined, (*state[:-1], 0))]
        }
        assert changed <= {mutant.action}


def test_a_schema_has_one_variable_more() -> None:
    combined = mutant_schema(lock(), mutants_of(lock()))
    assert list(combined.variables) == ["holder", "inside", "uses", SELECTOR]
    assert all(state[-1] == number for number in range(11) for state in initial_states_of(combined, number))


def test_what_is_required_twice_is_one_condition() -> None:
    @action
    def twice(state: Any) -> None:
        require(state.uses < 2)
        require(state.uses < 2)
        state.uses = state.uses + 1

    made = protocol("twice", variables={"uses": Range(0, 2)}, actions=[twice], invariants=[small])
    found = run_mutants([spec_of(made)], options=Options(cache=False))
    assert [result.how for result in found.results] == ["twice() assigns 3 to uses, outside its domain"] * 2 + [""]


@invariant
def small(state: Any) -> Any:
    return state.uses <= 2


def test_a_model_that_does_not_stand_catches_nothing() -> None:
    """Else every mutant would seem to be caught."""

    @invariant
    def nobody_inside(state: Any) -> Any:
        return state.inside.size == 0

    made = protocol(
        "lock",
        variables={"holder": Option(Client), "inside": Set(Client), "uses": Range(0, 2)},
        actions=[acquire, release],
        invariants=[one_inside, nobody_inside],
    )
    with pytest.raises(UsageError, match="lock expects that NobodyInside holds, and it does not"):
        run_mutants([spec_of(made, {"NobodyInside": Expectation()})], options=Options(cache=False))
    found = run_mutants([spec_of(made, {"NobodyInside": Expectation(1)})], options=Options(cache=False))
    assert found.broken == {"lock": ("NobodyInside",)}
    output = " ".join(text_of(mutate_report(found, 80)).split())
    assert "NobodyInside is already violated" in output
    same = {how for how in FATES.values() if how and "is not reached" not in how}
    assert {result.how for result in found.killed} == {*same, "release is never enabled"}


def test_a_limit_decides_nothing() -> None:
    made = counter()
    found = run_mutants([spec_of(made)], options=Options(cache=False, max_states=6))
    assert {result.mutant.change: result.how for result in found.results} == {
        Change.DROPPED: Stopped.MAX_STATES.text,
        Change.LOOSENED: "",
        Change.FORGOTTEN: "",
    }
    assert [result.status for result in found.undecided] == [MutantStatus.UNDECIDED]
    with pytest.raises(UsageError, match="not complete"):
        run_mutants([spec_of(made)], options=Options(cache=False, max_states=2))


# Explanations

ENTRY = """
[[equivalent]]
action = ["acquire", "release"]
change = "assignment forgotten"
source = "state.holder = none"
why = \"\"\"Nobody gets
the lock again.\"\"\"
"""


def explanations(text: str = ENTRY) -> tuple[Equivalent, ...]:
    Path("known.toml").write_text(text, encoding="utf-8")
    return load_equivalents(Path("known.toml"))


def test_an_entry_means_mutants_by_their_line() -> None:
    (entry,) = explanations()
    assert [key(mutant) for mutant in mutants_of(lock()) if entry.matches(mutant)] == [
        ("release", "state.holder = none", Change.FORGOTTEN, 1)
    ]
    assert entry.why == "Nobody gets the lock again."
    assert str(entry.place) == "known.toml:2"


def test_an_entry_may_name_the_function() -> None:
    (meant,) = explanations(ENTRY.replace("why =", 'function = "release"\nwhy ='))
    (other,) = explanations(ENTRY.replace("why =", 'function = "acquire"\nwhy ='))
    assert [meant.matches(mutant) for mutant in mutants_of(lock())].count(True) == 1
    assert not any(other.matches(mutant) for mutant in mutants_of(lock()))
    assert {mutant.function for mutant in mutants_of(lock())} == {"acquire", "release"}


def test_an_entry_may_name_several_lines() -> None:
    several = 'source = ["state.holder = none", "state.inside.remove(client)"]'
    found = explanations(ENTRY.replace('source = "state.holder = none"', several))
    assert [entry.source for entry in found] == ["state.holder = none", "state.inside.remove(client)"]
    assert len({(entry.actions, entry.change, entry.why, entry.place) for entry in found}) == 1


def test_explained_survivors_are_no_failure() -> None:
    (entry,) = explanations()
    survivor = next(mutant for mutant in mutants_of(lock()) if entry.matches(mutant))
    caught = MutantResult(survivor, MutantStatus.KILLED, "lock", "OneInside is violated in 2 steps", entry)
    assert MutationReport(("lock",), (MutantResult(survivor, equivalent=entry),)).exit_code == 0
    assert MutationReport(("lock",), (MutantResult(survivor),)).exit_code == 1
    assert MutationReport(("lock",), (caught,)).exit_code == 1  # the explanation is wrong
    assert MutationReport(("lock",), (), (entry,)).exit_code == 1  # it is about nothing
    assert MutationReport(("lock",), (MutantResult(survivor, MutantStatus.UNDECIDED),)).exit_code == 3


def test_an_entry_without_a_mutant_is_stale_if_every_spec_took_part() -> None:
    known = explanations(ENTRY.replace("= none", "= nobody"))
    one = run_mutants([spec_of(lock())], known, Options(cache=False), everything=True)
    assert one.stale == known
    assert run_mutants([spec_of(lock())], known, Options(cache=False)).stale == ()


MISTAKES = {
    "unknown change": ('"assignment forgotten"', '"forgotten"', "known.toml:4: there is no change 'forgotten'. "),
    "no reason": ('"""Nobody gets\nthe lock again."""', '" "', "known.toml:6: why is empty."),
    "no source": ('source = "state.holder = none"', "", "known.toml:2: source is missing. "),
    "part zero": ("why =", "part = 0\nwhy =", "known.toml:6: part is 0. Give a whole number, at least 1."),
    "unknown key": ("why =", "because =", "known.toml:6: [equivalent.0] has no key 'because'. "),
    "no action": ('["acquire", "release"]', "[1]", "known.toml:3: an action is 1. Give names of actions."),
    "no line": ('"state.holder = none"', '["state.holder = none", ""]', "known.toml:5: a source is ''. "),
    "no lines": ('"state.holder = none"', "[]", "known.toml:5: source is an empty list. Give lines of the model."),
    "another table": ("[[equivalent]]", "[[equivalents]]", "known.toml:2: a spec has no key 'equivalents'. "),
    "one table": ("[[equivalent]]", "[equivalent]", "known.toml:2: equivalent is a table. Write [[equivalent]]."),
}


@pytest.mark.parametrize("mistake", MISTAKES)
def test_mistakes_in_the_file_get_their_line(mistake: str) -> None:
    old, new, expected = MISTAKES[mistake]
    assert old in ENTRY
    with pytest.raises(SpecError) as caught:
        explanations(ENTRY.replace(old, new))
    error = str(caught.value)
    assert error.startswith(expected) if expected.endswith(" ") else error == expected


def test_the_shipped_explanations_are_in_order() -> None:
    known = load_equivalents(shipped_file())
    assert known
    meant = [
        (name, entry.change, entry.source, entry.function, entry.part) for entry in known for name in entry.actions
    ]
    assert len(meant) == len(set(meant))
    assert all(entry.why.endswith((".", ".)")) for entry in known)


# The shipped model

#: Rules that KIP-320 stands on: the action, the change, and the line.
IMPORTANT = {
    "clean elections": ("elect_from_isr", Change.DROPPED, "require(state.quorum.isr.has(replica))"),
    "one leader an epoch": ("become_leader", Change.DROPPED, "require(request.leader == leader)"),
    "newer requests only": ("become_leader", Change.DROPPED, "require(own.leader_epoch < epoch)"),
    "an entry at election (KAFKA-7415)": (
        "become_leader",
        Change.FORGOTTEN,
        "replica.epoch_cache = assigned(replica.epoch_cache, epoch, replica.log.length)",
    ),
    "acks=all": (
        "advance_high_watermark",
        Change.DROPPED,
        "require(waits_for.all(lambda follower: is_caught_up(state, follower, leader, offset + 1)))",
    ),
    "joining at the high watermark": (
        "leader_expands_isr",
        Change.DROPPED,
        "has_fetched = (position != none) & (position >= offset)",
    ),
    "fetches are fenced": (
        "fetch_record",
        Change.DROPPED,
        "same_epoch = state.replicas[follower].leader_epoch == state.replicas[leader].leader_epoch",
    ),
    "truncate, then fetch": ("fetch_record", Change.DROPPED, "require(~own.truncating)"),
    "truncation is fenced": (
        "ask_and_truncate",
        Change.DROPPED,
        "return presumes_leadership(state, leader) & (state.replicas[leader].leader_epoch == epoch)",
    ),
    "truncate": ("ask_and_truncate", Change.FORGOTTEN, "replica.log.truncate(to)"),
}


def wanted(rules: Mapping[str, tuple[str, Change, str]]) -> Callable[[Mutant], bool]:
    return lambda mutant: (mutant.action, mutant.change, mutant.source) in rules.values()


@pytest.mark.slow
def test_rules_that_kip_320_stands_on() -> None:
    found = run_mutants([load_spec("kip-320-two-replicas")], wanted=wanted(IMPORTANT))
    caught = {(result.mutant.action, result.mutant.change, result.mutant.source) for result in found.killed}
    assert {name for name, rule in IMPORTANT.items() if rule not in caught} == set()


#: By spec: what brokers believe of each other, or of their disks, and a rule that it stands on.
BELIEVED = {
    "late-answers-two-records": {
        "CountedInThisEpoch": (
            "fetch_unanswered",
            Change.DROPPED,
            "same_epoch = state.replicas[follower].leader_epoch == state.replicas[leader].leader_epoch",
        ),
        "LeaderHasTruncated": (
            "become_leader",
            Change.FORGOTTEN,
            "own.truncating = False",
        ),
        "AnsweredInThisEpoch": ("follow", Change.FORGOTTEN, "answer.fetched_from = none"),
        "AnswersAreWhole": ("follow", Change.FORGOTTEN, "answer.record = none"),
    },
    "followers-flush-first": {
        "FlushedIsInLog": (
            "fetch_diverging",
            Change.FORGOTTEN,
            "own.flushed = minimum(own.flushed, own.log.length)",
        ),
        "CountedIsFlushed": (
            "fetch_record_if_matching",
            Change.DROPPED,
            "may = may & (flushed_end(own) == own.log.length)  # KAFKA-10533",
        ),
    },
}


@pytest.mark.slow
@pytest.mark.parametrize("name", BELIEVED)
def test_beliefs_are_violated_without_the_rules_that_they_depend_on(name: str) -> None:
    found = run_mutants([load_spec(name)], wanted=wanted(BELIEVED[name]))
    mutants = {result.how.partition(" is violated ")[0]: result.mutant for result in found.results}
    assert {belief: (each.action, each.change, each.source) for belief, each in mutants.items()} == BELIEVED[name]


@pytest.mark.outside_ci
def test_every_mutant_is_caught_or_explained() -> None:
    ended = tidegauge("mutate", "--json", "-")
    document = json.loads(ended.out)
    unexplained = [
        f"{each['action']}, {each['change']}: {each['source']} ({each['how']})"
        for each in document["mutants"]
        if each["finding"] != "caught" and each["why"] is None
    ]
    assert not unexplained
    assert not document["wrong_explanations"]
    assert ended.code == 0


# The command

TINY = ("kip-320-two-replicas", "--records", "2", "--epochs", "3")


@pytest.mark.slow
def test_the_command_reports_each_mutant(snapshot: SnapshotAssertion) -> None:
    ended = tidegauge("mutate", *TINY, "--action", "advance_high_watermark", "--action", "follow")
    assert ended.code == 1
    assert re.sub(r"\.py:\d+", ".py:…", ended.out) == snapshot


@pytest.mark.slow
def test_the_document_fits_its_schema() -> None:
    ended = tidegauge("mutate", *TINY, "--action", "become_leader", "--json", "-")
    document = json.loads(ended.out)
    schema("result").validate(document)
    assert document["caught"] + document["explained"] + document["unexplained"] == len(document["mutants"])
    assert all(each["action"] == "become_leader" for each in document["mutants"])


@pytest.mark.slow
def test_explanations_of_shipped_specs_excuse_nobody_else() -> None:
    """Where a mutant of the same line survives a spec of the user's own, nobody has looked why."""
    Path("mine.toml").write_text(f'extends = "{TINY[0]}"\ntitle = "mine"\n', encoding="utf-8")
    shipped, own = (
        json.loads(tidegauge("mutate", name, *TINY[1:], "--action", "follow", "--json", "-").out)
        for name in (TINY[0], "mine.toml")
    )
    assert shipped["explained"] > 0
    assert (own["explained"], own["unexplained"]) == (0, shipped["explained"] + shipped["unexplained"])


@pytest.mark.slow
def test_quiet_leaves_the_exit_code() -> None:
    Path("known.toml").write_text(ENTRY, encoding="utf-8")
    ended = tidegauge("mutate", *TINY, "--action", "follow", "--equivalents", "known.toml", "--quiet")
    assert (ended.code, ended.out, ended.err) == (1, "", "")


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("kip-320", "--action", "writes"), "there is no action 'writes'. Did you mean 'write'?"),
        (("kip-320", "--equivalents", "nowhere.toml"), "no file 'nowhere.toml'"),
        (("kip-321",), "there is no shipped spec"),
    ],
)
def test_mistakes_get_a_sentence(arguments: tuple[str, ...], message: str) -> None:
    ended = tidegauge("mutate", *arguments)
    assert (ended.code, ended.out, len(ended.messages)) == (2, "", 1)
    assert message in ended.err
