"""Explains what a follower's step in a counterexample does wrong, by comparing it with the same step under safe rules.

An example of such an explanation is "keeps m0, which B should truncate".
"""

from __future__ import annotations

from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.show import Snapshot, sentence, snapshot
from tidegauge.model.language.values.arguments import arguments_of

# The actions in which a follower may truncate its log, and the prefixes of those in which it sends a request.
_TRUNCATING = ("follow", "become_follower", "truncate", "ask_and_truncate", "fetch_diverging", "receive_divergence")
_REQUESTS = ("fetch_", "send_fetch", "send_diverging_fetch", "ask_and_truncate")


def mistake(safe: Protocol, step: Step, before: State, after: State | None, actual: Snapshot) -> tuple[str, str]:
    """Return two texts: what the step does wrong, and what the protocol `safe` does instead. Either may be empty.

    `actual` is the state that the step led to. `after` is the state that it leads to in `safe`, or None if `safe`
    refuses the step. The second text is left out if the safe step's own sentence says the same.
    """
    arguments = arguments_of(safe, step)
    place = safe.action_named[step.action].place
    # Only Kafka's own actions between a follower and a leader are explained, as a user's may mean anything.
    if not (place and place.is_ours and {"follower", "leader"} <= arguments.keys()):
        return "", ""
    follower = arguments["follower"]
    leader = arguments["leader"]
    if after is None:
        return (
            _explain_refused_request(safe, step, before, follower, leader)
            if step.action.startswith(_REQUESTS)
            else ("", "")
        )
    if step.action not in _TRUNCATING:
        return "", ""
    actual_replica = actual.replicas[follower]
    safe_replica = snapshot(safe, after).replicas[follower]
    # Name the records that only the actual log still has, and those that only the safe log still has.
    kept_ids, lost_ids = (
        " and ".join(record.id for record in longer.log[len(shorter.log) :])
        for longer, shorter in ((actual_replica, safe_replica), (safe_replica, actual_replica))
    )
    # `truncating` says that a follower has yet to finish truncating, and not every model has it. The step is early if
    # the actual follower is done while the safe follower is not.
    is_early = getattr(safe_replica, "truncating", False) and not getattr(actual_replica, "truncating", False)
    if is_early and step.action == "follow":
        fault = f"truncates {lost_ids}" if lost_ids else f"keeps {follower}'s log"
        return f"{fault} without asking the leader", f"{follower} first asks {leader} where its last epoch ends."
    if kept_ids or lost_ids:
        wrong, correct = ("keeps", "truncate") if kept_ids else ("truncates", "keep")
        return f"{wrong} {kept_ids or lost_ids}, which {follower} should {correct}", ""
    return f"ends {follower}'s truncation too early" if is_early else "", ""


def _explain_refused_request(safe: Protocol, step: Step, before: State, follower: str, leader: str) -> tuple[str, str]:
    """Return the two texts of `mistake` for a request that was served, although the safe protocol refuses it."""
    # What the safe protocol can do instead between the same two brokers shows why it refuses.
    enabled_steps = {
        safe_step.action: (safe_step, next_state)
        for safe_step, next_state in successors(safe, before)
        if safe_step.arguments == step.arguments
    }
    if diverging := enabled_steps.get("fetch_diverging") or enabled_steps.get("send_diverging_fetch"):
        return "overlooks that the logs diverge", sentence(safe, diverging[0], before, diverging[1])
    follower_epoch, leader_epoch = (snapshot(safe, before).replicas[name].leader_epoch for name in (follower, leader))
    # Blame the leader epochs only if they differ and no request at all gets through.
    if follower_epoch == leader_epoch or any(action.startswith(_REQUESTS) for action in enabled_steps):
        return "", ""
    fault = f"is served although {follower} is in leader epoch {follower_epoch} and {leader} in {leader_epoch}"
    return fault, f"{leader} refuses the request."
