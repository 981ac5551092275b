"""What the kernels need and numba lacks: arrays at an address, and blocks of 256 bits with `&`, `|` and `^`."""

from __future__ import annotations

import operator
from typing import Any, Final

from llvmlite import ir
from numba import extending
from numba.core import types

from tidegauge.checker.explore.core.numba_frontend import intrinsic

_numba: Final[Any] = extending  # it has no annotations
_VECTOR: Final = ir.VectorType(ir.IntType(64), 4)
_BLOCK: Final = type("Block", (types.Type,), {"__module__": __name__})("block")
_numba.register_model(type(_BLOCK))(lambda manager, kind: _numba.models.PrimitiveModel(manager, kind, _VECTOR))


def _define(operation: Any, emit: Any) -> None:
    _numba.type_callable(operation)(lambda _: lambda left, right: _BLOCK if left == right == _BLOCK else None)
    _numba.lower_builtin(operation, _BLOCK, _BLOCK)(lambda _context, builder, _types, args: emit(builder, *args))


_define(operator.and_, ir.IRBuilder.and_)
_define(operator.or_, ir.IRBuilder.or_)
_define(operator.xor, ir.IRBuilder.xor)


def _array_of(item: Any) -> Any:
    typed = intrinsic(types.CPointer(item)(types.int64))  # type: ignore[no-untyped-call]
    return typed(lambda context, builder, address: builder.inttoptr(address, context.get_data_type(item).as_pointer()))


words, flags = _array_of(types.int64), _array_of(types.uint8)


@intrinsic(_BLOCK(types.int64, types.int64))
def load(_context: Any, builder: Any, blocks: Any, index: Any) -> Any:
    return builder.load(builder.gep(builder.inttoptr(blocks, _VECTOR.as_pointer()), [index]), align=8)


@intrinsic(types.none(types.int64, types.int64, _BLOCK))
def store(_context: Any, builder: Any, blocks: Any, index: Any, block: Any) -> None:
    builder.store(block, builder.gep(builder.inttoptr(blocks, _VECTOR.as_pointer()), [index]), align=8)


@intrinsic(_BLOCK(types.int64))
def repeated(_context: Any, builder: Any, word: Any) -> Any:
    first = builder.insert_element(_VECTOR(None), word, ir.IntType(32)(0))
    return builder.shuffle_vector(first, first, ir.VectorType(ir.IntType(32), 4)(None))


@intrinsic(types.int64(_BLOCK))
def population(_context: Any, builder: Any, block: Any) -> Any:
    return builder.trunc(builder.ctpop(builder.bitcast(block, ir.IntType(256))), ir.IntType(64))


@intrinsic(types.int64(types.int64))
def ones(_context: Any, builder: Any, word: Any) -> Any:
    return builder.ctpop(word)
