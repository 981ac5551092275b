"""Every operation on messages under `per_pair`, for the export."""

from tidegauge.model.kafka.state import Replica
from tidegauge.model.language import Messages, Range, Record, action, invariant, require, when


def install(model):
    count = Range(0, 3)
    net = Messages(
        note=Record(sender=model.replica, receiver=model.replica, number=count),
        echo=Record(sender="Controller", receiver="Controller", origin=model.replica),
    )
    net = net.per_pair(2, "note").per_pair(1, "echo")

    @action
    def tell(state, replica: Replica):
        require(state.told < 3, state.quorum.leader == replica)
        state.told += 1
        state.net.note.broadcast(state.quorum.isr.without(replica), sender=replica, number=state.told)

    @action
    def hear(state, m: net.note):
        with when(m.number == 3):
            state.net.note.send(sender=m.sender, receiver=m.receiver, number=0)
            state.net.echo.send(origin=m.receiver)
        state.net.note.discard(m)

    @action
    def sweep(state, m: net.echo):
        state.net.note.discard(receiver=m.origin, number=0)

    @invariant
    def three_is_taken(state):
        return (state.net.note.count(number=0) == 0) | state.net.note.all(lambda m: m.number != 3)

    model.replace("fence")  # to keep it small
    model.replace("propose_shrink")
    model.variables(net=net, told=count)
    model.add(tell, hear, sweep, three_is_taken)
