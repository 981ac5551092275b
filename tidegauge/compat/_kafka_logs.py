"""Helpers about logs that release 13c8ed7a offered under `model.kafka.mechanisms`."""

from __future__ import annotations

from typing import Any, Final

from tidegauge.model.kafka._protocol import logs


def send_log_start(state: Any, follower: Any, leader: Any) -> None:
    state.replicas[follower].answers[leader].log_start = state.replicas[leader].log_start


def send_no_log_start(state: Any, follower: Any, leader: Any) -> None:
    state.replicas[follower].answers[leader].log_start = 0


class Logs:
    """The questions that invariants ask about logs, as methods."""

    deletes = False
    cases = staticmethod(logs.cases)
    keeps = staticmethod(logs.keeps)
    has_committed = staticmethod(logs.has_committed)
    serves = staticmethod(logs.serves_at)
    agree_at = staticmethod(logs.agree_at)
    has_copy = staticmethod(logs.has_copy)
    are_equal = staticmethod(logs.are_equal)


WHOLE: Final = Logs()
