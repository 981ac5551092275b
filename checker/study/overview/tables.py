"""The shipped specs that `overview` checks, and their labels.

A spec is a TOML file that says what to check. The first table compares the rules by which a follower truncates its log.
The second has the latest modelled release of Kafka, whose spec is named by `CURRENT.preset`.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from tidegauge.model.study.releases import CURRENT

#: For each table, by its heading: the label of each spec.
TABLES: Final[Mapping[str, Mapping[str, str]]] = {
    "Truncation policy": {
        "policies/truncation-none": "none",
        "policies/truncation-high-watermark": "high-watermark",
        "policies/truncation-kip-101": "kip-101",
        "policies/truncation-unfenced": "kip-279-unfenced",
        "policies/truncation": "kip-279",
        "policies/truncation-on-fetch": "kip-279-on-fetch",
    },
    f"Kafka {CURRENT.version}": {CURRENT.preset: "as released", f"{CURRENT.preset}-fixed": "four bugs fixed"},
}
