"""Three nodes write, edit and copy a block of data. `cells` sets the width of a state, but not the state graph."""

from tidegauge.model.language import *


@progress
def nodes_are_released(state):
    return always_eventually(any_of(own.phase == 0 for own in state.nodes.values()))


@progress
def all_are_released_at_once(state):
    return always_eventually(all_of(own.phase == 0 for own in state.nodes.values()))


def wide(cells=168):
    Node, last = Scalarset("Node", 3), cells - 1
    Own = Record(phase=Range(0, 2), data=Map(Range(0, last), Range(0, 15)), origin=Option(Node))

    @action
    def write(state, node: Node):
        own = state.nodes[node]
        require(own.phase == 0)
        own.phase = 1
        for at in range(cells):
            own.data[at] = 1 + at % 15 if at < last else 1

    @action
    def edit(state, node: Node):
        """The states before and after differ in one bit."""
        own = state.nodes[node]
        require(own.phase == 1, own.data[last] == 1)
        own.data[last] = 9

    @action
    def copy(state, node: Node, origin: Node):
        own = state.nodes[node]
        require(own.phase == 0, state.nodes[origin].phase == 1)
        own.phase, own.origin, own.data = 2, origin, state.nodes[origin].data

    @action(fair="weak")
    def release(state, node: Node):
        own = state.nodes[node]
        require(own.phase != 0)
        own.phase, own.origin = 0, none

    @normaliser
    def unused_edit(state, node: Node):
        own = state.nodes[node]
        require(own.phase == 0)
        own.data[last] = 0

    @invariant
    def data_is_there(state):
        return all_of(implies(own.phase != 0, own.data[0] == 1) for own in state.nodes.values())

    @invariant
    def one_copy_of_an_edit(state):
        return count((own.phase == 2) & (own.data[last] == 9) for own in state.nodes.values()) <= 1

    return protocol(
        "wide",
        variables={"nodes": Map(Node, Own)},
        actions=[write, edit, copy, release],
        invariants=[data_is_there, one_copy_of_an_edit],
        progress=[nodes_are_released, all_are_released_at_once],
        reductions=[unused_edit],
    )
