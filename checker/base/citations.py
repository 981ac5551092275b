"""Turns citations such as `KIP-101`, `KAFKA-7128` and `Kip320.tla` into links.

Specs and traces cite Kafka's proposals, its issues and its published TLA+ models. Terminal output, pages and pictures
all take their links from here.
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
_FIRST_KIP_WITH_COLON: Final = 200  # the titles of older proposals have a dash after the number, later ones a colon

#: This matches a citation in running text.
NAME: Final = re.compile(r"\b(?:KIP-\d+|KAFKA-\d+|(?:Kip\w+|Kafka\w+)\.tla)\b")


def address(name: str) -> str:
    """Return the URL of a citation. A proposal that the table lacks gets the URL of the list of all proposals."""
    if name.endswith(".tla"):
        return f"{MODELS}/blob/HEAD/{name}"
    if name.startswith("KAFKA-"):
        return f"{_ISSUES}{name}"
    number = int(name.removeprefix("KIP-"))
    if number not in PROPOSALS:
        return f"{_WIKI}Kafka+Improvement+Proposals"
    return _WIKI + quote_plus(f"{name}{' -' if number < _FIRST_KIP_WITH_COLON else ':'} {PROPOSALS[number]}")


def pieces(text: str) -> Iterator[tuple[str, str]]:
    """Split a text into (piece, URL) pairs, in which the URL is empty unless the piece is a citation."""
    end = 0
    for citation in NAME.finditer(text):
        if citation.start() > end:
            yield text[end : citation.start()], ""
        yield citation.group(), address(citation.group())
        end = citation.end()
    if text[end:]:
        yield text[end:], ""
