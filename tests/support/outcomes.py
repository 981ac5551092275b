"""Outcomes without the fields that vary between runs."""

from __future__ import annotations


def timeless(document: str) -> str:
    return "\n".join(line for line in document.splitlines() if "econds" not in line and "_per_" not in line)
