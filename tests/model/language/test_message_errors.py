"""A misused network gives a model error in the user's terms."""

import pytest

from tidegauge.model.errors import ModelError
from tidegauge.model.language import Bool, Messages, Record, action, protocol


@pytest.mark.parametrize("method", ["per_pair", "bag"])
@pytest.mark.parametrize("size", [2.5, None, "vote", 0])
def test_a_size_must_be_a_positive_integer(method, size):
    with pytest.raises(ModelError, match="cannot hold"):
        getattr(Messages(vote=Record(granted=Bool())), method)(size)


def test_an_error_calls_a_kind_of_message_by_its_public_type():
    @action
    def vote(state):
        state.net.vote.send(1, 2)

    with pytest.raises(ModelError, match=r"MessageSet\.send"):
        protocol("votes", variables={"net": Messages(vote=Record(granted=Bool()))}, actions=[vote])
