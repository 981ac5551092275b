"""A truncation policy that causes a model fault."""

from __future__ import annotations

POLICY = """
from tidegauge.model.kafka.truncation.policy import Cut

def cut(own_cache, log_end, high_watermark, answer):
    return Cut(log_end - 1, finished=True)
"""
