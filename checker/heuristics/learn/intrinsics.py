"""The low-level operations that the lemma learner's inner loops (`kernels.py`) need and Python lacks.

Those loops are translated to LLVM IR. At each call of a function below, the translator passes an IR builder as an extra
first argument, and the function emits its instructions. A block is a vector of 256 bits that supports `&`, `|` and `^`.
It holds one Boolean value for each of 256 states.

`signed=True` tells the translator to treat a function's result as a signed integer.
"""

from __future__ import annotations

from typing import Any, Final

from llvmlite import ir

from tidegauge.checker.core.search.compile.translator.functions import as_intrinsic

_BLOCK_TYPE: Final = ir.VectorType(ir.IntType(64), 4)

# These cast an address to an array of 64-bit words or of bytes, which a loop can then index.
words_at = as_intrinsic(signed=True)(lambda builder, address: builder.inttoptr(address, ir.IntType(64).as_pointer()))
bytes_at = as_intrinsic()(lambda builder, address: builder.inttoptr(address, ir.IntType(8).as_pointer()))


@as_intrinsic()
def load_block(builder: Any, array_address: Any, index: Any) -> Any:
    """Read the block at an index of an array of blocks. The array need only be aligned to a word."""
    return builder.load(builder.gep(builder.inttoptr(array_address, _BLOCK_TYPE.as_pointer()), [index]), align=8)


@as_intrinsic()
def store_block(builder: Any, array_address: Any, index: Any, block: Any) -> None:
    builder.store(block, builder.gep(builder.inttoptr(array_address, _BLOCK_TYPE.as_pointer()), [index]), align=8)


@as_intrinsic()
def broadcast(builder: Any, word: Any) -> Any:
    """Return a block that consists of four copies of a 64-bit word."""
    first_element = builder.insert_element(_BLOCK_TYPE(None), word, ir.IntType(32)(0))
    # A shuffle mask of all zeros, which llvmlite writes as None, selects element 0 four times.
    return builder.shuffle_vector(first_element, first_element, ir.VectorType(ir.IntType(32), 4)(None))


@as_intrinsic(signed=True)
def popcount_block(builder: Any, block: Any) -> Any:
    return builder.trunc(builder.ctpop(builder.bitcast(block, ir.IntType(256))), ir.IntType(64))


@as_intrinsic(signed=True)
def popcount_word(builder: Any, word: Any) -> Any:
    return builder.ctpop(word)
