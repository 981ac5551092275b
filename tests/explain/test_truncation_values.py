"""Sentences and arrows give the values that a follower and its leader exchange. They are those of KAFKA-6361."""

import re
from pathlib import Path

import pytest

from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.spec import load_spec
from tidegauge.model.language.evaluate import enabled, step_text
from tidegauge.model.language.show import drawn_step

#: A has a record of epoch 0 and leads epoch 2. B has a record of epoch 1.
STEPS = """write(leader=A); elect_preferred(replica=B); become_leader(leader=B, epoch=1); write(leader=B);
elect_preferred(replica=A); become_leader(leader=A, epoch=2); follow(follower=B, leader=A, epoch=2)"""

POLICY = """
from tidegauge.model.kafka.epoch_cache import EpochEnd, latest

def asked(own_cache):
    return latest(own_cache) + 4

def answer(cache, log_end, epoch):
    return EpochEnd(latest(cache), log_end + epoch)
"""


@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    ("features", "actions", "asked", "response"),
    [
        ({}, "ask_and_truncate", "1", "01"),
        ({"truncation": "kip-101"}, "ask_and_truncate", "1", "1"),
        ({"truncation": "mine.py"}, "ask_and_truncate", "5", "26"),
        ({"truncates": "on-fetch"}, "fetch_diverging", "11", "01"),
        (
            {"truncates": "on-fetch", "fetch_answers": "may-be-late"},
            "send_diverging_fetch receive_divergence",
            "11",
            "01",
        ),
    ],
)
def test_the_request_the_cache_and_the_response(features, actions, asked, response):
    Path("mine.py").write_text(POLICY)
    model = load_spec("policies/truncation").changed({"replicas": 2}, features).full_protocol()
    named = {step_text(model, step): step for step in model.steps}
    texts = [*re.split(r";\s", STEPS), *(f"{each}(follower=B, leader=A)" for each in actions.split())]
    start = next(each for each in model.initial if enabled(named[texts[0]], each))
    trace = replay(model, WALK, start, [named[each] for each in texts])
    steps = list(zip(trace.steps, trace.states, trace.states[1:], strict=False))[7:]
    drawn = [re.sub(r"\D", "", each.text) for step in steps for each in drawn_step(model, *step)]
    cache = "0021"  # epoch 0 from offset 0, and epoch 2 from offset 1
    assert drawn[:3] == ([asked, cache, response] if "fetch" in actions else [cache, asked, response])
    assert re.sub(r"\D", "", trace.sentences()[7]).startswith(asked + cache + response)
