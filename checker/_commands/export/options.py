"""Options of `export` that have no released name."""

from __future__ import annotations

from typing import Final

WITH_MESSAGES: Final = "--with messages"
WITH_PANELS: Final = "--with panels"
