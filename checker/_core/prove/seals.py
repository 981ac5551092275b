"""The tokens without which a certificate cannot be made.

Only each certificate and its prover import one, and a test checks that.
"""

from __future__ import annotations

from typing import Final

SYMMETRY_SEAL: Final = object()
REDUCTION_SEAL: Final = object()
