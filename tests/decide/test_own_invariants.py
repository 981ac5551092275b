"""Neither an invariant of the user's own nor learned lemmas lower the verdicts on the standard properties."""

import pytest
from harsher_runs import check_as_command, load
from reports import finish_outcome
from schedule import skip_later_searches

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.finding_kinds import COMPARED_REQUIREMENTS
from tidegauge.checker.core.result.meaning import is_for_all_sizes, is_for_any_cluster

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

#: An invariant of steps has no proof for all sizes.
RISES = "def rises(before: State, after: State) -> bool:\n    return before.next_epoch <= after.next_epoch"
OF_STEPS = "actions = [", f"@invariant\n{RISES}\n\n\nactions = [", "invariants=[", "invariants=[rises, "


@pytest.fixture(autouse=True)
def _only_proofs(monkeypatch):
    skip_later_searches(monkeypatch)


def get_scopes(spec):
    outcome = check_as_command(spec)
    assert outcome.verdict is Verdict.HOLDS
    assert all(row.is_met for row in finish_outcome(spec, outcome).requirements if row.name in COMPARED_REQUIREMENTS)
    return {verdict.name: verdict._bounds for verdict in outcome.invariants}


def test_each_property_has_its_own_scope():
    scopes = get_scopes(load(OF_STEPS, ""))
    assert is_for_any_cluster(scopes["Durability"])
    assert is_for_any_cluster(scopes["Agreement"])
    assert is_for_all_sizes(scopes["Recoverability"])
    assert not is_for_all_sizes(scopes["Rises"])


FETCHED = "min(source.high_watermark, len(own.log))"
APPLY = """@action(by=Broker)
def apply_watermark(state: State, replica: Replica) -> None:
    own = state.replicas[replica]
    require(own.up, own.heard > own.high_watermark)
    own.high_watermark = own.heard
"""
#: A follower applies the leader's high watermark in a later step. The learner proves that, but only at one size.
HEARD = (
    *("    proposal: Proposal\n", "    proposal: Proposal\n    heard: Offset\n"),
    *(f".epoch)\n    own.high_watermark = {FETCHED}", f".epoch)\n    own.heard = {FETCHED}"),
    *(f"log))\n    own.high_watermark = {FETCHED}", f"log))\n    own.heard = {FETCHED}"),
    *('reset(own, "registration",', 'reset(own, "heard", "registration",'),
    *('reset(own, "up",', 'reset(own, "heard", "up",'),
    *("actions = [", f"{APPLY}\n\nactions = [\n    apply_watermark,"),
)


@pytest.mark.outside_ci
def test_learned_lemmas_cost_no_proof_for_all_sizes_whether_new_or_cached():
    spec = load(HEARD, "progress = []")
    for _ in ("cold", "warm"):
        outcome = check_as_command(spec)
        assert all(is_for_all_sizes(verdict._bounds) for verdict in outcome.invariants)
        assert outcome._account.has_history
        assert outcome._account.guesses


CONSUMER = """
class Consumer(Actor):
    position: Offset
    seen: dict[RecordId, Offset]

class State(Struct):"""
READ = """
@action(by=Consumer)
async def consume(state: State, replica: Replica, offset: Offset) -> None:
    own = state.consumer
    id_ = await read(state, replica, offset)
    own.seen[id_] = offset

@handler(by=Broker)
async def read(state: State, replica: Replica, offset: Offset) -> RecordId:
    own = state.replicas[replica]
    require(own.up, offset < own.high_watermark, offset < len(own.log))
    return own.log[offset].id

@invariant
def is_kept(state: State) -> bool:
    seen = state.consumer.seen
    return all(
        seen[id_] < len(state.replicas[each].log) for id_ in seen for each in Replica if is_current_leader(state, each)
    )
"""
POLL = """
@action(by=Consumer)
async def consume(state: State, leader: Replica) -> None:
    end = await latest_offset(state, leader)
    state.consumer.position = end

@handler(by=Broker)
async def latest_offset(state: State, leader: Replica) -> Offset:
    require(state.replicas[leader].leader == leader)
    return state.replicas[leader].high_watermark

@invariant
def is_kept(state: State) -> bool:
    position = state.consumer.position
    return all(position <= len(state.replicas[each].log) for each in Replica if is_current_leader(state, each))
"""


@pytest.mark.parametrize("code", [READ, POLL], ids=["records", "offset"])
def test_what_a_client_holds_is_guessed_to_be_committed_for_all_sizes(code):
    edits = (
        *("import Annotated\n", "import Annotated\nfrom tidegauge.model.plain import Actor, handler\n"),
        *("\nclass State(Struct):", CONSUMER),
        *("    quorum: Controller\n", "    quorum: Controller\n    consumer: Consumer\n"),
        *("actions = [", f"{code}\n\nactions = [\n    consume,"),
        *("invariants=[", "invariants=[is_kept, "),
    )
    outcome = check_as_command(load(edits, "progress = []"))
    assert all(is_for_all_sizes(verdict._bounds) for verdict in outcome.invariants)
    assert outcome._account.guesses
