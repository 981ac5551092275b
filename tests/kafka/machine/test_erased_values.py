"""No step may use what a shortcut has erased, but a broker may forget a request that can no longer be accepted."""

import json

import pytest
from command_line import tidegauge
from typed_edits import SMALL, TAKES_OVER, action, after, field, net, project, redesign

from tidegauge.checker.review.comparison.design import design_of
from tidegauge.checker.spec import load_spec

pytestmark = pytest.mark.usefixtures("elsewhere")

TINY = "progress = []\nbounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 0, losses = 0 }"
CONTROLLER = "by=Controller"
FOLLOWER_READS_ISR = after('reset(own, "isr", "epoch_start")', "own.isr = state.requests[epoch].isr")
PING = net("class Ping(Struct):\n    sender: Replica\n    receiver: Replica", "Messages(ping=Ping).per_pair(1)")
#: For a message to itself, and only then, this step reads the controller's state.
TAKES_PING = action(
    "take(m: Ping)", "require(own.up, m.sender != m.receiver or not state.quorum.fenced)", "state.net.ping.discard(m)"
)


def queues_request(guard):
    copies = action(
        "queue(leader: Replica)", f"require({guard})", "state.quorum.queued = own.proposal.isr", by=CONTROLLER
    )
    applies = action("apply(replica: Replica)", "change_isr(state, state.quorum.queued)", by=CONTROLLER)
    return *field("Controller", "queued: set[Replica]"), *copies, *applies


def sends_ping(guard):
    sends = action("ping(a: Replica, b: Replica)", f"require({guard})", "state.net.ping.send(sender=a, receiver=b)")
    return *PING, *TAKES_PING, *sends


EDITS = {
    "read-twice": (redesign("announcement-read-twice"), ["become_leader:requests.isr"]),
    "read-twice-unguarded": (
        (*redesign("announcement-read-twice"), "require(leader in state.requests[epoch].isr)", "pass"),
        ["become_leader:requests.isr"],
    ),
    "follower-reads-erased": (FOLLOWER_READS_ISR, ["follow:requests.isr"]),
    "follower-reads-intact": ((*FOLLOWER_READS_ISR, TAKES_OVER, "pass"), []),
    "copy-of-outdated": (queues_request("own.proposal.isr"), ["queue:replicas.proposal"]),
    "copy-of-standing": (queues_request("own.proposal.stands"), []),
    "later-epoch": (redesign("later-epoch-forgets-request"), []),
    "request-recalled": (
        action("recall(leader: Replica)", "require(own.up)", 'reset(own, "proposal")'),
        ["recall:replicas.proposal"],
    ),
    "sees-it-outdated": (
        action("tidy(leader: Replica)", "require(own.up)", 'if not own.proposal.stands: reset(own, "proposal")'),
        ["tidy:replicas.proposal"],
    ),
    "unsent-message": (sends_ping("own.up, a != b"), []),
    "sent-message": (sends_ping("own.up"), ["take:merged-request"]),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", EDITS)
@pytest.mark.required("read-twice", "copy-of-outdated")
def test_the_declarations_that_an_edit_needs(case):
    edit, names = EDITS[case]
    assert design_of(load_spec(project("", edit, SMALL))).restricted == names


def list_restricted_actions(edit, spec):
    ended = tidegauge("check", str(project("", edit, spec)), "--workers=1", "--json=-")
    result = json.loads(ended.out)
    assert {each["verdict"] for each in result["invariants"].values()} == {"holds"}
    return [restriction["action"] for restriction in result.get("restrictions", [])]


@pytest.mark.slow
def test_an_unedited_step_must_not_read_an_erased_announcement():
    lines = "require(own.leader == leader, not own.proposal.isr)", 'reset(own, "leader", "leader_epoch", "isr")'
    assert list_restricted_actions(action("resign(leader: Replica)", *lines), TINY) == ["become_leader"]


@pytest.mark.slow
@pytest.mark.parametrize("spec", [TINY, "progress = []"], ids=["bounded", "all-sizes"])
@pytest.mark.parametrize(("test", "actions"), [("<", []), ("<=", ["step_down"])], ids=["replaced", "current"])
def test_only_a_replaced_leader_may_forget_its_request(test, actions, spec):
    edit = (
        *redesign("deposed-leader-steps-down"),
        *("epoch < number(state.quorum", f"epoch {test} number(state.quorum"),
        # It forgets only a request to shrink the ISR, which keeps Kafka's lemmas true.
        *('reset(own, "leader", "isr", "positions", "epoch_start", "proposal")', 'reset(own, "proposal")'),
        *("own.leader_epoch == m.epoch:", "own.leader_epoch == m.epoch and not own.proposal.isr - own.isr:"),
    )
    assert list_restricted_actions(edit, spec) == actions
