"""Shorter forms of the most frequent sentences, for a table that shows the logs and high watermarks beside them."""

from __future__ import annotations

import re
from typing import Final

#: A sentence that fits no pattern stays whole.
_SHORTER: Final = (
    (r"^Initially: leader (\w+), (epoch \d+),", r"\1 leads \2 with"),
    (r"^Preferred leader election: (\w+) leads (epoch \d+) with", r"\1 is elected for \2 with"),
    (r"^The controller elects (\w+) leader of (epoch \d+) with", r"\1 is elected for \2 with"),
    (r"(truncates nothing|its log is intact) \(log end \d+\)", r"\1"),
    (r"^(\w+)'s heartbeats stop, and the controller fences it", r"\1 is fenced"),
    (r", elected from the ISR, leads (epoch \d+) with", r" is elected for \1,"),
    (r"(becomes leader of epoch \d+) with log end \d+ and high watermark \d+", r"\1"),
    (r"becomes follower of (\w+ in epoch \d+)", r"follows \1"),
    (r"at log end (\d+), and (\w+) records that offset", r"at offset \1, which \2 records"),
    (r"; (\w+'s high watermark stays|\w+ learns high watermark|its high watermark is) \d+\.$", "."),
    (r"advances its high watermark to \d+: (\w+) is committed and acknowledged", r"commits and acknowledges \1"),
    (r"advances its high watermark to \d+: (\w+) is committed", r"commits \1"),
    (r"(loses power, and with it [^,:]+).*: its log now ends at \d+", r"\1"),
)


def abridged(sentence: str) -> str:
    for pattern, shorter in _SHORTER:
        sentence = re.sub(pattern, shorter, sentence)
    return sentence
