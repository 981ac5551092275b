"""The tokens without which a certificate of symmetry or of state-space reductions cannot be made.

A search prunes states only with such a certificate, so a certificate made by mistake could hide a violation. Each
certificate's constructor therefore demands its token. Only the certificate and its prover import the token, and a test
checks that.
"""

from __future__ import annotations

from typing import Final

SYMMETRY_SEAL: Final = object()
REDUCTION_SEAL: Final = object()
