"""Deletion redefines the terms of the invariants, and groups some differently. Where nothing is deleted, that must
change no invariant's value."""

import pytest

import tidegauge
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds
from tidegauge.model.language import invariant
from tidegauge.model.language.marks import Role
from tidegauge.model.language.signature import mechanisms_for
from tidegauge.model.study.optional.storage.deletion import allow_deletion
from tidegauge.model.study.protocol import assemble
from tidegauge.model.study.staging.build import marked, stage

BROKEN = {"election": "unclean", "truncation": "none", "truncates": "by-asking", "reads": "log-end"}


def agreement(model, *forms):
    def agree(state):
        one, other = (form(state, **mechanisms_for(form.function, model.rules)) for form in forms)
        return one == other

    agree.__name__ = f"agree_on_{forms[0].function.__name__}"
    return invariant(agree)


@pytest.mark.slow
def test_both_forms_agree_in_every_reachable_state_of_a_variant_that_violates_them():
    variant = NAMED_VARIANTS["kraft/kafka-3"].changed({**BROKEN, "fetch_answers": "arrive", "crash": "none"})
    model = assemble(variant, Bounds(replicas=2, log_size=2, records=2, epochs=3))
    plain = marked(model, Role.INVARIANT)
    allow_deletion(model)
    twice = [each for each in plain if model.get(each.name) is not each]
    agreements = [agreement(model, each, model.get(each.name)) for each in twice]
    model.add(*agreements)
    expected = {each.name: "violated" for each in twice} | {each.name: "holds" for each in agreements}
    found = tidegauge.check(stage(model).selecting(list(expected), []), workers=1)
    assert len(twice) == 8
    assert {name: verdict.value for name, verdict in found.properties.items()} == expected
