"""What a draft undoes: a handler that goes wrong without its guard, and a block that is skipped or cannot finish."""

import pytest

from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import (
    Bool,
    Map,
    Range,
    Record,
    Sequence,
    Set,
    action,
    protocol,
    record,
    require,
    successors,
)
from tidegauge.model.language.expr import TRUE, Expr
from tidegauge.model.language.show import to_json
from tidegauge.model.language.staging.clashes import NO_CELL, Clash, Effect, Raised
from tidegauge.model.language.staging.conditional import only_if, unguarded, unless_it_needs_its_guard
from tidegauge.model.language.staging.draft import Draft, draft_of

Digit = Range(0, 2)
VARIABLES = {
    "flag": Bool(),
    "n": Digit,
    "log": Sequence(Digit, 2),
    "nodes": Map(Range(0, 1), Record(term=Digit)),
    "members": Set(Digit),
}


def toggle_flag(state):
    state.flag = ~state.flag


def build_initial_state(function):
    def initialise(state):
        with unguarded(state):
            function(state)

    staged = protocol("p", variables=VARIABLES, actions=[action(toggle_flag)], initial=initialise)
    return to_json(staged, staged.initial[0])


def decrement(state):
    """Go out of range in the initial state, where the guard is ignored."""
    require(state.n > 0)
    state.n -= 1


def list_next_states(function, flag=False):
    def initialise(state):
        state.flag = flag

    staged = protocol("p", variables=VARIABLES, actions=[action(function)], initial=initialise)
    return [to_json(staged, after) for _, after in successors(staged, staged.initial[0])]


def test_a_snapshot_covers_every_inner_object():
    owners = [owner for owner, _ in Draft([])._snapshot()]
    copied_or_immutable = dict | list | set | tuple | int | Expr | None
    for owner in owners:
        for name, value in vars(owner).items():
            assert isinstance(value, copied_or_immutable) or value in owners, f"list {name} in Draft._snapshot"


def test_an_undone_handler_assigns_nothing():
    def initialise(state):
        with unless_it_needs_its_guard():
            state.flag = True
            decrement(state)
        state.n = 2

    initial_state = build_initial_state(initialise)
    assert not initial_state["flag"]
    assert initial_state["n"] == 2


def test_an_undone_handler_leaves_no_error():
    def initialise(state):
        with unless_it_needs_its_guard():
            require(state.log.length > 0)
            state.log.pop()
        state.log.append(1)

    assert build_initial_state(initialise)["log"] == [1]


def test_an_undone_handler_hides_no_later_error():
    def initialise(state):
        with unless_it_needs_its_guard():
            decrement(state)
        # This is how plain Python records an exception.
        draft_of("a test").forbid(NO_CELL, Clash(TRUE, 1, Raised("raises KeyError", ""), _effect=Effect.STOPS))

    with pytest.raises(ModelError, match="KeyError"):
        build_initial_state(initialise)


def test_an_undone_handler_detaches_no_reference():
    def initialise(state):
        state.nodes[0] = record(term=1)
        node = state.nodes[0]
        with unless_it_needs_its_guard():
            state.nodes[0] = record(term=node.term - 1)
            decrement(state)
        state.nodes[1] = record(term=1)  # this reuses the time of the undone replacement
        node.term += 1
        state.n = state.nodes[0].term

    assert build_initial_state(initialise)["n"] == 2


def test_a_handler_that_works_without_its_guard_is_kept():
    def initialise(state):
        with unless_it_needs_its_guard():
            require(state.flag)
            state.n = 1

    assert build_initial_state(initialise)["n"] == 1


def test_a_handler_without_a_guard_keeps_its_error():
    def initialise(state):
        with unless_it_needs_its_guard():
            state.log.pop()

    with pytest.raises(ModelError, match="the initial state pops"):
        build_initial_state(initialise)


def test_a_handler_without_a_guard_keeps_its_exception():
    def initialise(_state):
        with unless_it_needs_its_guard():
            raise ModelError("the handler is wrong")

    with pytest.raises(ModelError, match="the handler is wrong"):
        build_initial_state(initialise)


def test_an_abandoned_block_only_requires_that_it_is_skipped():
    def act(state):
        with only_if(state.flag):
            state.nodes[state.n].term = 1  # the key may be invalid
            state.n = 1
            require(False)

    assert [state["n"] for state in list_next_states(act)] == [0]
    assert list_next_states(act, flag=True) == []


def test_a_skipped_block_has_no_effect():
    def act(state):
        with only_if(state.flag):
            require(state.n == 2)
            state.n = 1
            state.log.pop()

    assert [state["n"] for state in list_next_states(act)] == [0]


@pytest.mark.parametrize("can_finish", [True, False], ids=["ended", "abandoned"])
def test_an_error_after_a_skipped_block_is_reported(can_finish):
    def act(state):
        with only_if(state.flag):
            require(can_finish)
        state.log.pop()
        require(state.n == 1)

    with pytest.raises(ModelFault):
        list_next_states(act)


def test_a_wrong_value_that_an_abandoned_block_has_read_is_unread_again():
    unread_counts = []

    def act(state):
        faults = draft_of("a test")._faults
        state.log.truncate(state.n - 1)
        with only_if(state.flag):
            require(state.log.length > 0)
            unread_counts.append(len(faults.unread))
            require(False)
        unread_counts.append(len(faults.unread))

    protocol("p", variables=VARIABLES, actions=[action(act)])
    assert unread_counts == [0, 1]
