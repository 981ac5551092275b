"""Links to the sources that specs, pages and traces cite: Kafka's proposals and issues, and the published models.

This is the one table of them: every link to a source in pages and pictures is made from it.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final
from urllib.parse import quote_plus

#: Kafka's improvement proposals, by number. A page on the wiki is called by the proposal's whole title.
PROPOSALS: Final = {
    101: "Alter Replication Protocol to use Leader Epoch rather than High Watermark for Truncation",
    106: "Change Default unclean.leader.election.enabled from True to False",
    207: "Offsets returned by ListOffsetsResponse should be monotonically increasing even during a partition leader "
    "change",
    279: "Fix log divergence between leader and follower after fast leader fail over",
    320: "Allow fetchers to detect and handle log truncation",
    380: "Detect outdated control requests and bounced brokers using broker generation",
    392: "Allow consumers to fetch from closest replica",
    405: "Kafka Tiered Storage",
    455: "Create an Administrative API for Replica Reassignment",
    497: "Add inter-broker API to alter ISR",
    500: "Replace ZooKeeper with a Self-Managed Metadata Quorum",
    570: "Add leader epoch in StopReplicaRequest",
    595: "A Raft Protocol for the Metadata Quorum",
    631: "The Quorum-based Kafka Controller",
    679: "Producer will enable the strongest delivery guarantee by default",
    841: "Fenced replicas should not be allowed to join the ISR in KRaft",
    858: "Handle JBOD broker disk failure in KRaft",
    903: "Replicas with stale broker epoch should not be allowed to join the ISR",
    966: "Eligible Leader Replicas",
}
#: The published TLA+ models of Kafka's replication.
MODELS: Final = "https://github.com/hachikuji/kafka-specification"

_WIKI: Final = "https://cwiki.apache.org/confluence/display/KAFKA/"
_ISSUES: Final = "https://issues.apache.org/jira/browse/"
_DASHED: Final = 200  # the titles of older proposals have a dash after the number, later ones a colon

#: A source as texts name it.
NAME: Final = re.compile(r"\b(?:KIP-\d+|KAFKA-\d+|(?:Kip\w+|Kafka\w+)\.tla)\b")


def address(name: str) -> str:
    """Where `KIP-101`, `KAFKA-7128` or `Kip320.tla` is; of a proposal that the table lacks, the list of them all."""
    if name.endswith(".tla"):
        return f"{MODELS}/blob/HEAD/{name}"
    if name.startswith("KAFKA-"):
        return f"{_ISSUES}{name}"
    number = int(name.removeprefix("KIP-"))
    if number not in PROPOSALS:
        return f"{_WIKI}Kafka+Improvement+Proposals"
    return _WIKI + quote_plus(f"{name}{' -' if number < _DASHED else ':'} {PROPOSALS[number]}")


def pieces(text: str) -> Iterator[tuple[str, str]]:
    """A text in pieces, each with the address of the source that it names, or none."""
    end = 0
    for found in NAME.finditer(text):
        if found.start() > end:
            yield text[end : found.start()], ""
        yield found.group(), address(found.group())
        end = found.end()
    if text[end:]:
        yield text[end:], ""
