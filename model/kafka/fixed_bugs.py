"""The bugs of Kafka's releases that a machine takes to be fixed. Its verdict names them."""

from typing import Final

BUG_SUMMARIES: Final = {
    "re-election": "A re-elected leader advances the high watermark using stale follower offsets",
    "forgotten-expansion": "Late metadata makes a leader forget a pending ISR expansion",
    "overtaken-request": "An ISR expansion is accepted after the leader gave it up because its retry was refused",
    "pre-crash-fetch": (
        "A leader counts a fetch from before a crash, because it does not check the broker epoch of a fenced follower"
    ),
    "trimmed-epoch": "A leader that has deleted up to a follower's log end cannot tell that the follower has diverged",
}
