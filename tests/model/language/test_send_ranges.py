"""A send whose field leaves its range is a model error in exactly those states, in both stagings."""

from itertools import product

import pytest
from command_line import allow_memory, tidegauge
from plain_programs import RAISES, SIZE, Node, for_all_sizes, loaded, program, with_bounds
from symbolic_values import Meaning
from typed_edits import WRITES, after, field, net, project
from typed_edits import action as new_action

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language import Messages, Option, Range, Record, action, protocol
from tidegauge.model.language.symbolic import Form, bound


def declare_variables(size):
    network = Messages(
        ping=Record(n=Range(0, size - 1)),
        call=Record(sender="Client", receiver=Node),
        mark=Record(receiver=Node, n=Range(1, size - 1)),
    )
    return {"n": Range(0, size - 1), "opt": Option(Range(0, size - 1)), "who": Option(Node), "net": network}


def stage(body, folder):
    path = folder / "program.py"
    path.write_text(program(body))
    act = action(loaded(path)["act"])
    return act, protocol("p", variables=declare_variables(SIZE), actions=[act])


@pytest.mark.parametrize(
    ("body", "fails"),
    [
        ("s.net.ping.send(n=s.n + 1)", "n == 2"),
        ("s.net.ping.send(record(n=s.n - 1))", "n == 0"),
        ("s.net.ping.send(n=2 * s.n - (s.opt or 0))", "not 0 <= 2 * n - max(opt, 0) <= 2"),
        ("s.net.ping.send(n=s.opt)", "opt == -1"),
        ("s.net.ping.send(n=None if s.n else 1)", "n > 0"),
        ("s.net.call.send(receiver=s.who)", "who == -1"),
        ("s.net.call.send(receiver=s.who if s.n else None)", "who == -1 or n == 0"),
        ("s.net.mark.send(receiver=s.who, n=s.n)", "who == -1 or n == 0"),
        ("s.net.mark.broadcast(n=s.opt)", "opt < 1"),
        ("if s.n == 1:\n    s.net.ping.send(n=3)", "n == 1"),
        ("require(s.who is None)\ns.net.ping.send(n=s.n + 1)", "who == -1 and n == 2"),
        ("s.net.ping.send(n=s.n + 1)\nrequire(s.net.ping.any())", "n == 2"),
        ("s.net.ping.send(n=s.n + 1)\ns.net.ping.discard()\ns.n = 0", "n == 2"),
    ],
)
def test_both_stagings_fail_where_the_field_is_out_of_range(body, fails, tmp_path):
    act, staged = stage(body, tmp_path)
    (symbolic_step,) = Form(declare_variables(bound("size", 2)), None, [act], [], {}, {}).actions()
    record = Record(**staged.variables)
    slots = {key: {"copies": 0} for key in range(SIZE)}
    empty_network = {"ping": slots, "call": slots, "mark": {node: {1: slots[1], 2: slots[2]} for node in range(3)}}
    for n, opt, who in product(range(SIZE), range(-1, SIZE), range(-1, 3)):  # -1 is the code of None
        state = {"n": n, "opt": opt, "who": who, "net": empty_network}
        outcome = with_bounds(staged, Meaning({}).cells(record, state))
        assert (outcome == RAISES) == eval(fails, dict(state))
        assert outcome == for_all_sizes(symbolic_step, record, state)


def test_a_step_that_its_guard_keeps_in_range_gets_no_test(tmp_path):
    """Releases accept the guard after the send too, so its content hash must not change."""
    lines = ["require(s.n < 2)", "s.net.ping.send(n=s.n + 1)"]
    for body in ("\n".join(lines), "\n".join(reversed(lines))):
        (step,) = stage(body, tmp_path)[1].steps
        assert all(update.proved for update in step.updates)


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("options", ["", ".per_pair(1)"], ids=["key", "payload"])
def test_a_send_that_overflows_only_at_larger_sizes_is_a_model_error(options):
    note = 'class Note(Struct): sender: Replica; receiver: Literal["Controller"]; size: Annotated[int, Range(0, 3)]'
    send = "state.net.note.send(sender=leader, size=len(own.log))"
    machine = project("", (*net(note, f"Messages(note=Note){options}"), *after(WRITES, send)), "progress = []")
    ended = tidegauge("check", str(machine), "--workers=1", allow_memory(4))
    assert ended.code == 2
    assert "0..3" in ended.err
    assert ", ".join(["write(leader=A)"] * 5) in ended.err
    assert "still a model error" in " ".join(tidegauge("replay", str(machine)).out.split())


TYPED_NETWORK = """
from tidegauge.model.plain import MessageSet
class Leave(Struct): sender: Replica; receiver: Replica; epoch: Epoch
class Net(Messages): leave: MessageSet[Leave]
"""


@pytest.mark.slow
@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize("network", ["Net()", "Net().per_pair(2)"])
def test_both_stagings_of_a_machine_agree_on_an_unguarded_send(network):
    send = "state.net.leave.send(Leave(sender=me, receiver=own.leader, epoch=own.leader_epoch))"
    edits = (
        *net(TYPED_NETWORK, network),
        *field("Broker", "asked: dict[Replica, bool]"),
        *new_action("ask(me: Replica)", send, "own.asked[me] = own.truncating"),
    )
    bounds = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2 }"
    spec = load_spec(project("", edits, f"progress = []\n{bounds}"))
    system = System(symbolic_form(spec, ("replicas", "min_insync"))[0])
    others = [staged.name for staged in system.actions if staged.name != "ask"]
    assert len(others) == len(system.actions) - 1
    EncodingPair(system, spec.full_protocol(), spec.all_bounds()).require_same_steps(without=others)
