"""Small protocols whose progress others have published: in tlaplus/Examples, in Lamport's "Specifying Systems", in
Dijkstra's notes. Each is as its source has it, so that numbers of states can be compared too.

They are fair as their sources have it: where one of those waits for some process, and not for each, either `fair_each`
says so, or no two could take the step anyway.
"""

from __future__ import annotations

import inspect
from collections.abc import Callable
from typing import Any

from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Protocol,
    Range,
    Set,
    action,
    all_of,
    always_eventually,
    always_reachable,
    any_of,
    count,
    eventually_always,
    implies,
    invariant,
    leads_to,
    progress,
    protocol,
    require,
    where,
)
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.scalars import member


def taking(*domains: Scalar) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """Let a function of the state take so many parameters, each over its domain: for domains that are made here."""

    def mark(function: Callable[..., None]) -> Callable[..., None]:
        names = [name for name in inspect.signature(function).parameters if name != "state"]
        names = names if len(names) == len(domains) else [f"p{number}" for number in range(len(domains))]
        kind = inspect.Parameter.POSITIONAL_OR_KEYWORD
        given = [inspect.Parameter(n, kind, annotation=d) for n, d in zip(names, domains, strict=True)]
        function.__signature__ = inspect.Signature([inspect.Parameter("state", kind), *given])  # type: ignore[attr-defined]
        return function

    return mark


@invariant
def one_inside(state: Any) -> Any:
    return count(state.place[p] == "inside" for p in state.place) <= 1


@progress
def whoever_asks_gets_in(state: Any) -> Any:
    return leads_to(state.place[0] == "asking", state.place[0] == "inside")


@progress
def one_is_inside_again_and_again(state: Any) -> Any:
    """Nobody has to ask."""
    return always_eventually(state.place[0] == "inside")


def peterson(fair: str | None = "weak") -> Protocol:
    """Mutual exclusion for two (tlaplus/Examples, locks_auxiliary_vars/Peterson.tla): whoever asks gets in."""
    process = Range(0, 1)
    place = Enum("Place", ("outside", "asking", "polite", "waiting", "inside", "leaving"))

    @action
    @taking(process)
    def ask(state: Any, p: Any) -> None:
        """Nobody has to."""
        require(state.place[p] == "outside")
        state.place[p] = "asking"

    @action(fair=fair)
    @taking(process)
    def raise_flag(state: Any, p: Any) -> None:
        require(state.place[p] == "asking")
        state.flag[p] = True
        state.place[p] = "polite"

    @action(fair=fair)
    @taking(process)
    def give_way(state: Any, p: Any) -> None:
        require(state.place[p] == "polite")
        state.turn = 1 - p
        state.place[p] = "waiting"

    @action(fair=fair)
    @taking(process)
    def enter(state: Any, p: Any) -> None:
        require(state.place[p] == "waiting")
        require(~state.flag[1 - p] | (state.turn == p))
        state.place[p] = "inside"

    @action(fair=fair)
    @taking(process)
    def finish(state: Any, p: Any) -> None:
        require(state.place[p] == "inside")
        state.place[p] = "leaving"

    @action(fair=fair)
    @taking(process)
    def lower_flag(state: Any, p: Any) -> None:
        require(state.place[p] == "leaving")
        state.flag[p] = False
        state.place[p] = "outside"

    return protocol(
        "peterson",
        variables={"place": Map(process, place), "flag": Map(process, Bool()), "turn": process},
        actions=[ask, raise_flag, give_way, enter, finish, lower_flag],
        invariants=[one_inside],
        progress=[whoever_asks_gets_in, one_is_inside_again_and_again],
    )


def token_ring(machines: int, values: int) -> Protocol:
    """Dijkstra, EWD 426, K-state machines: from whatever state on, one privilege is left in the end. Sufficient are as
    many values as machines but one (Fokkink, Hoepman and Pang, 2005)."""
    machine, value = Range(0, machines - 1), Range(0, values - 1)

    def is_privileged(state: Any, m: int) -> Any:
        return state.held[m] == state.held[machines - 1] if m == 0 else state.held[m] != state.held[m - 1]

    @action(fair="weak", fair_each=[])
    @taking(machine)
    def move(state: Any, m: Any) -> None:
        number = int(m)
        require(is_privileged(state, number))
        own = state.held[number]
        state.held[number] = where(own == values - 1, 0, own + 1) if number == 0 else state.held[number - 1]

    @taking(*[value] * machines)
    def anything(state: Any, *held: Any) -> None:
        for number, each in enumerate(held):
            state.held[number] = each

    @progress
    def one_privilege_in_the_end(state: Any) -> Any:
        return eventually_always(count(is_privileged(state, m) for m in range(machines)) == 1)

    @progress
    def everybody_has_a_turn(state: Any) -> Any:
        return always_eventually(is_privileged(state, 1))

    return protocol(
        "token_ring",
        variables={"held": Map(machine, value)},
        actions=[move],
        progress=[one_privilege_in_the_end, everybody_has_a_turn],
        initial=anything,
    )


def terminated(state: Any) -> Any:
    return all_of(~state.active[i] for i in state.active)


def detected(state: Any) -> Any:
    return all_of(state.token_at == 0, state.token == "white", state.colour[0] == "white", ~state.active[0])


@invariant
def detection_is_right(state: Any) -> Any:
    return implies(detected(state), terminated(state))


@progress
def termination_is_detected(state: Any) -> Any:
    return leads_to(terminated(state), detected(state))


@progress
def everything_terminates(state: Any) -> Any:
    """Nobody has to stop working."""
    return eventually_always(terminated(state))


@always_reachable
def detection(state: Any) -> Any:
    return detected(state)


def ewd_840(nodes: int = 3, is_fair: bool = True) -> Protocol:
    """Termination detection in a ring (tlaplus/Examples, ewd840/EWD840.tla): it is detected once it is there."""
    node, colour = Range(0, nodes - 1), Enum("Colour", ("white", "black"))
    fair = "weak" if is_fair else None

    @action(fair="weak")
    def initiate_probe(state: Any) -> None:
        require(state.token_at == 0)
        require((state.token == "black") | (state.colour[0] == "black"))
        state.token_at = nodes - 1
        state.token = "white"
        state.colour[0] = "white"

    @action(fair=fair)
    @taking(node)
    def pass_token(state: Any, i: Any) -> None:
        require(i != 0, state.token_at == i)
        require(~state.active[i] | (state.colour[i] == "black") | (state.token == "black"))
        state.token_at = i - 1
        state.token = where(state.colour[i] == "black", "black", state.token)
        state.colour[i] = "white"

    @action
    @taking(node, node)
    def send(state: Any, i: Any, j: Any) -> None:
        require(i != j, state.active[i])
        state.active[j] = True
        if int(j) > int(i):
            state.colour[i] = "black"

    @action
    @taking(node)
    def deactivate(state: Any, i: Any) -> None:
        require(state.active[i])
        state.active[i] = False

    @taking(node, *[Bool()] * nodes, *[colour] * nodes)
    def anything(state: Any, token_at: Any, *rest: Any) -> None:
        state.token_at = token_at
        state.token = "black"
        for i in range(nodes):
            state.active[i] = rest[i]
            state.colour[i] = rest[nodes + i]

    return protocol(
        "ewd_840",
        variables={"active": Map(node, Bool()), "colour": Map(node, colour), "token_at": node, "token": colour},
        actions=[initiate_probe, pass_token, send, deactivate],
        invariants=[detection_is_right],
        progress=[termination_is_detected, everything_terminates, detection],
        initial=anything,
    )


def everybody(state: Any, *phases: str) -> Any:
    return all_of(any_of(state.phase[m] == each for each in phases) for m in state.phase)


@progress
def it_ends(state: Any) -> Any:
    return eventually_always(everybody(state, "committed") | everybody(state, "aborted"))


@always_reachable
def an_end(state: Any) -> Any:
    return everybody(state, "committed") | everybody(state, "aborted")


def two_phase_commit(managers: int = 3, is_patient: bool = False) -> Protocol:
    """A transaction commits everywhere or nowhere (tlaplus/Examples, transaction_commit/TwoPhase.tla). It comes to an
    end if the transaction manager may give up; a patient one waits for ever for whoever has aborted."""
    manager = Range(0, managers - 1)
    phase = Enum("Phase", ("working", "prepared", "committed", "aborted"))
    decision = Enum("Decision", ("undecided", "commit", "abort"))

    @action(fair="weak")
    @taking(manager)
    def prepare(state: Any, m: Any) -> None:
        require(state.phase[m] == "working")
        state.phase[m] = "prepared"
        state.said.add(m)

    @action
    @taking(manager)
    def give_up(state: Any, m: Any) -> None:
        require(state.phase[m] == "working")
        state.phase[m] = "aborted"

    @action(fair="weak")
    @taking(manager)
    def hear(state: Any, m: Any) -> None:
        require(state.decision == "undecided", state.said.has(m))
        state.heard.add(m)

    @action(fair="weak")
    def commit(state: Any) -> None:
        require(state.decision == "undecided", state.heard.size == managers)
        state.decision = "commit"

    @action(fair=None if is_patient else "weak")
    def abort(state: Any) -> None:
        require(state.decision == "undecided")
        state.decision = "abort"

    @action(fair="weak")
    @taking(manager)
    def obey(state: Any, m: Any) -> None:
        require(state.decision != "undecided")
        state.phase[m] = where(state.decision == "commit", phase_of("committed"), phase_of("aborted"))

    def phase_of(name: str) -> Any:
        return member(phase, phase.members.index(name))

    return protocol(
        "two_phase_commit",
        variables={"phase": Map(manager, phase), "decision": decision, "said": Set(manager), "heard": Set(manager)},
        actions=[prepare, give_up, hear, commit, abort, obey],
        progress=[it_ends, an_end],
    )


def one_broker(keeps_last_member: bool) -> Protocol:
    """What the models of Kafka's replication with KRaft (Vanlightly/kafka-tlaplus) come to with one broker, one value
    and one unclean shutdown. Before KIP-966 the last member stays in the ISR and leads again; with it nobody leads, and
    the broker never hears of the last change, as that begins no leader epoch."""
    stage = Enum("Stage", ("leading", "offline", "starting", "registered", "running"))
    records = Range(1, 3)  # of the controller's metadata log; the shutdown and the registration each write one

    def leads(state: Any) -> Any:
        is_back = (state.stage == "running") & (state.heard == 3)
        return (state.stage == "leading") | (is_back if keeps_last_member else False)

    @action
    def write(state: Any) -> None:
        require(leads(state), ~state.sent)
        state.sent = True
        state.in_log = True

    @action
    def stop_uncleanly(state: Any) -> None:
        require(state.stage == "leading")
        state.stage = "offline"
        state.rejected = state.in_log
        state.in_log = False

    @action(fair="weak")
    def start(state: Any) -> None:
        require(state.stage == "offline")
        state.stage = "starting"

    @action(fair="weak")
    def register(state: Any) -> None:
        require(state.stage == "starting")
        state.stage = "registered"

    @action(fair="weak")
    def run(state: Any) -> None:
        require(state.stage == "registered")
        state.stage = "running"

    @action(fair="weak")
    @taking(records)
    def hear(state: Any, up_to: Any) -> None:
        require(state.stage == "running", state.heard < up_to)
        require(True if keeps_last_member else state.heard == 1)
        state.heard = up_to

    @progress
    def metadata_converges(state: Any) -> Any:
        return eventually_always((state.stage == "leading") | (state.heard == 3))

    @progress
    def write_is_answered(state: Any) -> Any:
        return leads_to(state.sent, state.rejected)

    return protocol(
        "one_broker",
        variables={"stage": stage, "heard": records, **dict.fromkeys(("sent", "in_log", "rejected"), Bool())},
        actions=[write, stop_uncleanly, start, register, run, hear],
        progress=[metadata_converges, write_is_answered],
    )
