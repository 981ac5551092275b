"""Processor operations that the kernels need and Python lacks.

They are access to memory, calls of compiled functions, prefetching, a comparison of a whole line of slots, and locks.
An array is passed as its address, which is an int64.

A function with `@as_intrinsic` runs while a kernel is translated, and emits LLVM instructions with its `builder`. The
kernel leaves that argument out: it writes `read(words, i)` for `words[i]`.
"""

from __future__ import annotations

from typing import Any, Final

from llvmlite import ir

from tidegauge.checker._core.compile.translator.functions import as_intrinsic

_WORD: Final = ir.IntType(64)


def _pointer(builder: Any, array: Any, index: Any, kind: ir.Type) -> Any:
    return builder.gep(builder.inttoptr(array, kind.as_pointer()), [index])


def memory(bits: int, sign: str = "uint") -> tuple[Any, Any]:
    """Return the intrinsics that read and write an item of an array of numbers with this many bits."""
    kind = ir.IntType(bits)

    @as_intrinsic(signed=sign == "int")
    def read(builder: Any, array: Any, index: Any) -> Any:
        return builder.load(_pointer(builder, array, index, kind))

    @as_intrinsic()
    def write(builder: Any, array: Any, index: Any, value: Any) -> Any:
        builder.store(builder.trunc(value, kind), _pointer(builder, array, index, kind))

    return read, write


read, write = memory(64)
read_32, write_32 = memory(32)
read_16, write_16 = memory(16)


def _call(builder: Any, result: ir.Type, function: Any, *pointers: Any) -> Any:
    """Emit a call of the C function at an address."""
    kind = ir.FunctionType(result, [pointer.type for pointer in pointers])
    return builder.call(builder.inttoptr(function, kind.as_pointer()), pointers)


@as_intrinsic(signed=True)
def call_expand(builder: Any, expand: Any, state: Any, successors: Any, steps: Any) -> Any:
    """Call the protocol's `expand`, and return the number of successors. That is negative for a faulty step."""
    return _call(builder, _WORD, expand, state, successors, steps)


@as_intrinsic()
def call_violated(builder: Any, violated: Any, words: Any, start: Any) -> Any:
    """Call `violated` on the state that begins at index `start` of the words."""
    return _call(builder, _WORD, violated, _pointer(builder, words, start, _WORD))


@as_intrinsic()
def call_canonical(builder: Any, canonical: Any, words: Any, start: Any) -> Any:
    """Call `canonical`, in place, on the state that begins at index `start` of the words."""
    state = _pointer(builder, words, start, _WORD)
    _call(builder, ir.VoidType(), canonical, state, state)


@as_intrinsic()
def call_many(builder: Any, canonical_many: Any, words: Any, count: Any) -> Any:
    """Call `canonical_many` on the first `count` states."""
    _call(builder, ir.VoidType(), canonical_many, words, count)


def _prefetching(to_write: int) -> Any:
    """Return the intrinsic that prefetches a word's cache line, to read or to write. An invalid address is harmless."""

    @as_intrinsic()
    def prefetch(builder: Any, words: Any, index: Any) -> None:
        byte = ir.IntType(8).as_pointer()
        number = ir.IntType(32)
        kind = ir.FunctionType(ir.VoidType(), [byte, number, number, number])
        ask = builder.module.declare_intrinsic("llvm.prefetch", [byte], kind)
        address = builder.bitcast(_pointer(builder, words, index, _WORD), byte)
        # LLVM's last two arguments: keep it in all levels of cache (3), and it is data, not code (1).
        builder.call(ask, [address, number(to_write), number(3), number(1)])

    return prefetch


prefetch = _prefetching(0)
prefetch_to_write = _prefetching(1)


@as_intrinsic()
def compare(builder: Any, slots: Any, line: Any, hashed: Any) -> Any:
    """Compare a line of slots with a hash: bits 0 to 7 mark which have its tag, bits 8 to 15 which are empty.

    A *line* is eight slots of the hash table. A slot is 0 if it is empty, and its upper half, the *tag*, is otherwise
    that of a state's hash.
    """
    vector = ir.VectorType(_WORD, 8)
    number = ir.IntType(32)
    loaded = builder.load(_pointer(builder, slots, line, vector), align=64)
    # Copy the hash to all eight lanes.
    first = builder.insert_element(vector(ir.Undefined), hashed, number(0))
    hashes = builder.shuffle_vector(first, vector(ir.Undefined), ir.VectorType(number, 8)([0] * 8))
    empty = builder.icmp_unsigned("==", loaded, vector([0] * 8))
    # The tag is the upper half, so two tags are equal if the XOR has bits only in the lower half.
    same_tag = builder.icmp_unsigned("<", builder.xor(loaded, hashes), vector([2**32] * 8))
    tagged = builder.and_(same_tag, builder.not_(empty))
    bits = [builder.zext(builder.bitcast(flags, ir.IntType(8)), _WORD) for flags in (tagged, empty)]
    return builder.or_(bits[0], builder.shl(bits[1], _WORD(8)))


@as_intrinsic()
def lowest(builder: Any, bits: Any) -> Any:
    """The index of the lowest bit that is set."""
    return builder.cttz(bits, ir.IntType(1)(1))


@as_intrinsic()
def lock(builder: Any, word: Any) -> None:
    """Take a spin lock: wait until the word is zero, and set it to one.

    What other threads wrote before they released it is then visible. A waiting thread only reads, so that the word's
    cache line need not move between processors.
    """
    pointer = builder.inttoptr(word, _WORD.as_pointer())
    again, free, held = (builder.function.append_basic_block(name) for name in ("again", "free", "held"))
    builder.branch(again)
    builder.position_at_end(again)
    taken = builder.load_atomic(pointer, "monotonic", 8)
    builder.cbranch(builder.icmp_unsigned("==", taken, _WORD(0)), free, again)
    builder.position_at_end(free)
    exchanged = builder.cmpxchg(pointer, _WORD(0), _WORD(1), "acquire", "monotonic")
    builder.cbranch(builder.extract_value(exchanged, 1), held, again)
    builder.position_at_end(held)


@as_intrinsic()
def unlock(builder: Any, word: Any) -> None:
    """Release a spin lock."""
    builder.store_atomic(_WORD(0), builder.inttoptr(word, _WORD.as_pointer()), "release", 8)
