"""The keys to making certificates. Only each certificate and its prover import one, and a test sees to that."""

from __future__ import annotations

from typing import Final

SYMMETRY_SEAL: Final = object()
REDUCTION_SEAL: Final = object()
