"""Traces that the evaluator has replayed, and how they are presented."""

from tidegauge.checker._core.trace.trace import WALK, Trace, replay, unpermuted

__all__ = ["WALK", "Trace", "replay", "unpermuted"]
