"""Traces that the evaluator has replayed, why their last state is a violation, and the files that store them."""

from tidegauge.checker.core.trace.trace import WALK, Trace, replay, unpermuted

__all__ = ["WALK", "Trace", "replay", "unpermuted"]
