"""KRaft's controller in the model does with a partition what Kafka's does, case by case."""

from __future__ import annotations

from functools import cache
from typing import Any, Final

import pytest
from kafka_elections import REPLICAS, RULES, WITH_ELR, Row, cases, read, row

from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka
from tidegauge.model.language import Protocol, apply
from tidegauge.model.language.evaluate import enabled
from tidegauge.model.language.show import from_json, to_json

TABLE: Final = read()

#: The actions that an event may be, by the name of their first parameter.
EVENTS: Final = {
    "fence": ("replica", ("fence", "fence_leader", "fence_leader_and_elect")),
    "unfence": ("replica", ("unfence", "unfence_and_elect")),
    "register": ("replica", ("register_uncleanly", "register_uncleanly_and_elect")),
    "alter": ("leader", ("controller_alters_isr",)),
}


def test_the_table_is_what_the_reading_gives() -> None:
    assert list(map(row, cases())) == TABLE
    assert len(TABLE) >= 500


@cache
def model(rule: str, min_insync: int) -> Protocol:
    restart = "leaves-isr-and-elr" if rule in WITH_ELR else "leaves-isr"
    rules = {"election": rule, "restart": restart, "election_order": "assignment"}
    bounds = Bounds(replicas=3, log_size=1, records=1, epochs=2, crashes=1, min_insync=min_insync)
    return kafka(NAMED_VARIANTS["kraft/kip-966"].changed(rules), bounds)


def before(made: Protocol, case: Row) -> Any:
    """The model's state: brokers are up unless they register, and the leader has asked for what the case says."""
    state: Any = to_json(made, made.initial[0])
    quorum = {"leader": case.leader or None, "isr": list(case.isr), "fenced": list(case.fenced)}
    more = {"eligible": list(case.elr), "last_leader": case.last_leader or None}
    state["quorum"] |= quorum | {name: value for name, value in more.items() if name in state["quorum"]}
    for name, replica in state["replicas"].items():
        replica |= {"leader": case.leader or None, "up": (case.event, case.subject) != ("register", name)}
        if case.event == "alter" and name == case.leader:
            replica["proposal"] = {"isr": list(case.subject), "stands": True}
    return from_json(made, state)


def after(made: Protocol, case: Row) -> list[dict[str, Any]]:
    """The controller's view after each step that the event can be."""
    parameter, actions = EVENTS[case.event]
    subject = case.leader if case.event == "alter" else case.subject
    state = before(made, case)
    steps = [step for step in made.steps if step.action in actions and made.arguments(step)[parameter] == subject]
    return [to_json(made, apply(made, step, state))["quorum"] for step in steps if enabled(step, state)]  # type: ignore[misc]


def expected(case: Row, quorum: dict[str, Any]) -> dict[str, Any]:
    fenced = set(case.fenced)
    fenced = fenced | {case.subject} if case.event == "fence" else fenced
    fenced = fenced - {case.subject} if case.event == "unfence" else fenced
    whole = {
        "leader_epoch": int(case.new_epoch == "yes"),
        "leader": case.then_leader or None,
        "isr": list(case.then_isr),
        "eligible": list(case.then_elr),
        "last_leader": case.then_last_leader or None,
        "fenced": [name for name in REPLICAS if name in fenced],
    }
    return {name: whole[name] for name in quorum}


@pytest.mark.parametrize("min_insync", [1, 2, 3])
@pytest.mark.parametrize("rule", RULES)
def test_the_model_does_what_kafka_does(rule: str, min_insync: int) -> None:
    made = model(rule, min_insync)
    chosen = [case for case in TABLE if (case.rule, case.min_insync) == (rule, str(min_insync))]
    assert chosen
    for case in chosen:
        found = after(made, case)
        assert found == [expected(case, found[0])] if found else pytest.fail(f"nothing happens: {case}"), case
