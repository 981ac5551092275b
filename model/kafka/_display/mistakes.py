"""What a follower's step does wrong, compared with the same step under safe rules."""

from __future__ import annotations

from tidegauge.model.language._internal.arguments import arguments_of
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.show import Snapshot, sentence, snapshot

_TRUNCATING = ("follow", "become_follower", "truncate", "ask_and_truncate", "fetch_diverging", "receive_divergence")
_REQUESTS = ("fetch_", "send_fetch", "send_diverging_fetch", "ask_and_truncate")


def mistake(safe: Protocol, step: Step, before: State, after: State | None, actual: Snapshot) -> tuple[str, str]:
    """The fault, and what safe rules do instead unless their sentence for the step says so. Either may be empty.
    `after` is None if they refuse the step."""
    given = arguments_of(safe, step)
    place = safe.action_named[step.action].place
    if not (place and place.is_ours and {"follower", "leader"} <= given.keys()):
        return "", ""
    follower = given["follower"]
    leader = given["leader"]
    if after is None:
        return _refused(safe, step, before, follower, leader) if step.action.startswith(_REQUESTS) else ("", "")
    if step.action not in _TRUNCATING:
        return "", ""
    own = actual.replicas[follower]
    right = snapshot(safe, after).replicas[follower]
    kept, lost = (" and ".join(each.id for each in a.log[len(b.log) :]) for a, b in ((own, right), (right, own)))
    is_early = getattr(right, "truncating", False) and not getattr(own, "truncating", False)
    if is_early and step.action == "follow":
        fault = f"truncates {lost}" if lost else f"keeps {follower}'s log"
        return f"{fault} without asking the leader", f"{follower} first asks {leader} where its last epoch ends."
    if kept or lost:
        wrong, correct = ("keeps", "truncate") if kept else ("truncates", "keep")
        return f"{wrong} {kept or lost}, which {follower} should {correct}", ""
    return f"ends {follower}'s truncation too early" if is_early else "", ""


def _refused(safe: Protocol, step: Step, before: State, follower: str, leader: str) -> tuple[str, str]:
    possible = {each.action: (each, to) for each, to in successors(safe, before) if each.arguments == step.arguments}
    if diverging := possible.get("fetch_diverging") or possible.get("send_diverging_fetch"):
        return "overlooks that the logs diverge", sentence(safe, diverging[0], before, diverging[1])
    own, theirs = (snapshot(safe, before).replicas[name].leader_epoch for name in (follower, leader))
    if own == theirs or any(action.startswith(_REQUESTS) for action in possible):
        return "", ""
    fault = f"is served although {follower} is in leader epoch {own} and {leader} in {theirs}"
    return fault, f"{leader} refuses the request."
