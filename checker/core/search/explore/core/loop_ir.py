"""Produces the LLVM IR of the search's inner loops, for `search_loop.py` to compile.

The loops are written in a subset of Python, and each module's `source` function translates them. A module is imported
only here, when its machine code is not in the cache.
"""

from __future__ import annotations

import importlib
from functools import cache
from typing import Final

#: The module that defines each group of loops.
MODULES: Final = {
    "kernels": "tidegauge.checker.core.search.explore.kernels.kernels",
    "link_kernels": "tidegauge.checker.core.search.explore.kernels.edge_kernels",
    "round_kernels": "tidegauge.checker.core.search.explore.kernels.round_kernels",
}


@cache
def loop_ir(module: str, words: int) -> str:
    """Return the IR of the loops in `MODULES[module]`, for packed states of this many 64-bit words."""
    return str(importlib.import_module(MODULES[module]).source(words))
