"""Two-phase commit, after Gray and Lamport, "Consensus on Transaction Commit" (2004).

Resource managers agree with a transaction manager whether to commit. Messages may come late, and be read again, but are
not lost.
"""

from typing import Annotated

from tidegauge.model.plain import (
    Enum,
    FullDict,
    Individual,
    Struct,
    action,
    invariant,
    lemma,
    parameter,
    protocol,
    reachable,
    require,
)

managers = parameter(3)

Phase = Annotated[str, Enum("Phase", ("working", "prepared", "committed", "aborted"))]
Decision = Annotated[str, Enum("Decision", ("undecided", "commit", "abort"))]


class Manager(Individual, count=managers):
    """A resource manager."""


class State(Struct):
    """The managers, and the votes between them."""

    phase: FullDict[Manager, Phase]
    decision: Decision  # of the transaction manager
    prepared_sent: set[Manager]  # the managers that have voted to commit
    prepared_heard: set[Manager]  # the managers whose votes have reached the transaction manager


@action(describe=lambda before, after, manager: f"{manager} is prepared, and says so.")
def prepare(state: State, manager: Manager) -> None:
    require(state.phase[manager] == "working")
    state.phase[manager] = "prepared"
    state.prepared_sent.add(manager)


@action(describe=lambda before, after, manager: f"{manager} gives up before it was prepared.")
def give_up(state: State, manager: Manager) -> None:
    require(state.phase[manager] == "working")
    state.phase[manager] = "aborted"


@action(describe=lambda before, after, manager: f"The transaction manager hears that {manager} is prepared.")
def hear(state: State, manager: Manager) -> None:
    require(state.decision == "undecided", manager in state.prepared_sent)
    state.prepared_heard.add(manager)


@action(describe=lambda before, after: "The transaction manager has every vote and decides to commit.")
def decide_to_commit(state: State) -> None:
    require(state.decision == "undecided", len(state.prepared_heard) == managers)
    state.decision = "commit"


@action(describe=lambda before, after: "The transaction manager decides to abort.")
def decide_to_abort(state: State) -> None:
    require(state.decision == "undecided")
    state.decision = "abort"


@action(describe=lambda before, after, manager, decision: f"{manager} hears what was decided: {decision}.")
def obey(state: State, manager: Manager, decision: Decision) -> None:
    require(decision != "undecided", state.decision == decision)
    state.phase[manager] = "committed" if decision == "commit" else "aborted"


@invariant
def all_or_nothing(state: State) -> bool:
    """No resource manager commits while another aborts."""
    phases = state.phase.values()
    return not any(first == "committed" and second == "aborted" for first in phases for second in phases)


@reachable
def somebody_commits(state: State) -> bool:
    return "committed" in state.phase.values()


# With these lemmas the invariant is inductive, so `tidegauge certify` proves it without a search.
@lemma
def votes_are_heard(state: State) -> bool:
    """Only votes that were sent are heard, and a decision to commit takes all of them."""
    is_unanimous = all(manager in state.prepared_heard for manager in Manager)
    return state.prepared_heard <= state.prepared_sent and (state.decision != "commit" or is_unanimous)


@lemma
def votes_are_binding(state: State) -> bool:
    """A manager that has voted stays prepared, or commits, unless the decision is to abort."""
    return all(
        state.phase[manager] != "working" and (state.phase[manager] != "aborted" or state.decision == "abort")
        for manager in state.prepared_sent
    )


@lemma
def commits_follow_the_decision(state: State) -> bool:
    """No manager commits before the decision to commit."""
    return all(phase != "committed" or state.decision == "commit" for phase in state.phase.values())


two_phase_commit = protocol(
    "two_phase_commit",
    variables=State,
    actions=[prepare, give_up, hear, decide_to_commit, decide_to_abort, obey],
    invariants=[all_or_nothing],
    witnesses=[somebody_commits],
    lemmas=[votes_are_heard, votes_are_binding, commits_follow_the_decision],
)
