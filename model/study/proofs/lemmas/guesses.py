"""Guesses what a variable of a user's mechanism may mean, for the automatic search for lemmas (the learner)."""

from __future__ import annotations

from collections.abc import Container, Iterable
from itertools import product
from typing import Any

from tidegauge.model.kafka.lemmas.known_commits import leaders_have_known_commits, state_known_ends
from tidegauge.model.kafka.lemmas.terms import Broker, Rules
from tidegauge.model.kafka.state import Epoch, State
from tidegauge.model.language import Number, Truth, lemma
from tidegauge.model.language.domains import Scalar
from tidegauge.model.language.marks import PredicateFunction


def guess_known_commits(custom_variables: Container[str], offset: Scalar, epoch: Scalar) -> list[PredicateFunction]:
    """Return spare lemmas, which the learner tries on a user's design and keeps if it can prove them.

    Say that the user has added an offset `safe_end` to each broker. It may mark committed records as a high watermark
    does, so guess the lemma above for that variable too. `custom_variables` has paths like "replicas.safe_end".
    """

    # Return the variables in `holder`, a part of the state, that the user added and whose type is `domain` or its
    # optional form. `_domain.fields` has each variable's type.
    def custom(holder: Any, prefix: str, domain: Scalar) -> list[Any]:
        fields = holder._domain.fields.items()
        names = [name for name, field in fields if getattr(field, "without_none", None) is domain]
        return [getattr(holder, name) for name in names if prefix + name in custom_variables]

    @lemma
    def leaders_have_custom_offsets(state: State, *, rules: Rules) -> Truth:
        def ends(broker: Broker) -> Iterable[tuple[Number, Epoch]]:
            current_epoch = state.quorum.leader_epoch
            # The user's variable may be global, the controller's or a broker's. Its epoch is not known, so pair it with
            # its owner's epoch, and with each epoch variable that the user has added there.
            for holder, prefix, own_epoch in (
                (state, "", current_epoch),
                (state.quorum, "quorum.", current_epoch),
                (broker.own, "replicas.", broker.floor),
            ):
                yield from product(custom(holder, prefix, offset), [own_epoch, *custom(holder, prefix, epoch)])

        return state_known_ends(state, rules, ends)

    return [leaders_have_known_commits, leaders_have_custom_offsets]
