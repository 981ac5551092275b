"""What the kernels need and Python lacks: arrays at an address, and blocks of 256 bits with `&`, `|` and `^`."""

from __future__ import annotations

from typing import Any, Final

from llvmlite import ir

from tidegauge.checker._core.compile.translator.functions import as_intrinsic

_VECTOR: Final = ir.VectorType(ir.IntType(64), 4)

words = as_intrinsic(signed=True)(lambda builder, address: builder.inttoptr(address, ir.IntType(64).as_pointer()))
flags = as_intrinsic()(lambda builder, address: builder.inttoptr(address, ir.IntType(8).as_pointer()))


@as_intrinsic()
def load(builder: Any, blocks: Any, index: Any) -> Any:
    return builder.load(builder.gep(builder.inttoptr(blocks, _VECTOR.as_pointer()), [index]), align=8)


@as_intrinsic()
def store(builder: Any, blocks: Any, index: Any, block: Any) -> None:
    builder.store(block, builder.gep(builder.inttoptr(blocks, _VECTOR.as_pointer()), [index]), align=8)


@as_intrinsic()
def repeated(builder: Any, word: Any) -> Any:
    first = builder.insert_element(_VECTOR(None), word, ir.IntType(32)(0))
    return builder.shuffle_vector(first, first, ir.VectorType(ir.IntType(32), 4)(None))


@as_intrinsic(signed=True)
def population(builder: Any, block: Any) -> Any:
    return builder.trunc(builder.ctpop(builder.bitcast(block, ir.IntType(256))), ir.IntType(64))


@as_intrinsic(signed=True)
def ones(builder: Any, word: Any) -> Any:
    return builder.ctpop(word)
