"""Runs of the Kafka model in shorthand: `write A; fence B`, with each action's arguments in order."""

import re

from tidegauge.checker.core.search.exhaustive import ANYWHERE
from tidegauge.checker.core.trace import replay
from tidegauge.model.language.evaluate import step_text


def steps_of(protocol, script):
    """`copy F L` stands for a fetch of one record, and the next fetch, which tells the leader of it."""
    named = {
        re.sub(r"\w+=|[,)]", "", step_text(protocol, each)).replace("(", " ").strip(): each for each in protocol.steps
    }
    script = re.sub(r"copy (\w \w)", r"send_fetch \1; receive_record \1; fetch_unanswered \1", script)
    return [named[" ".join(each.split())] for each in script.split(";")]


def played(protocol, script):
    return replay(protocol, ANYWHERE, protocol.initial[0], steps_of(protocol, script))
