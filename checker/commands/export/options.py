"""Flags of `tidegauge export`. They are not in `formats.py`, where every name becomes part of the public API."""

from __future__ import annotations

from typing import Final

WITH_MESSAGES: Final = "--with messages"
WITH_PANELS: Final = "--with panels"
