"""Where a follower cuts its log when it gets a new leader.

A policy sees what a broker sees: epoch caches, log ends and high watermarks. `policy` says what one is made of,
`policies` has those that Kafka has released, and `loading` reads a user's.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.user_code import SUFFIX

ON_EPOCH_CACHES: Final = ("high-watermark", "none", "kip-101", "kip-101-first-form", "kip-279", "kip-279-first-form")


def is_user_policy(name: str) -> bool:
    """Whether a policy is named by its file."""
    return name.endswith(SUFFIX)
