"""Processor operations for kernels, the search's inner loops that are translated from Python to machine code.

These intrinsics provide what Python lacks: access to memory, calls of a protocol's compiled functions, prefetching, a
SIMD comparison for the hash table, and locks. An array is passed as its address, which is an int64.

A function with `@as_intrinsic` runs while a kernel is translated, and emits LLVM instructions with its `builder`. The
kernel leaves that argument out, so it writes `read(words, i)` for `words[i]`.
"""

from __future__ import annotations

from typing import Any, Final

from llvmlite import ir

from tidegauge.checker.core.search.compile.translator.functions import as_intrinsic

_WORD: Final = ir.IntType(64)


def _item_pointer(builder: Any, array: Any, index: Any, item_type: ir.Type) -> Any:
    return builder.gep(builder.inttoptr(array, item_type.as_pointer()), [index])


def memory(bits: int, sign: str = "uint") -> tuple[Any, Any]:
    """Return the intrinsics that read and write an item of an array of numbers with this many bits."""
    item_type = ir.IntType(bits)

    @as_intrinsic(signed=sign == "int")
    def read(builder: Any, array: Any, index: Any) -> Any:
        return builder.load(_item_pointer(builder, array, index, item_type))

    @as_intrinsic()
    def write(builder: Any, array: Any, index: Any, value: Any) -> Any:
        builder.store(builder.trunc(value, item_type), _item_pointer(builder, array, index, item_type))

    return read, write


read, write = memory(64)
read_32, write_32 = memory(32)
read_16, write_16 = memory(16)


def _emit_call(builder: Any, return_type: ir.Type, function: Any, *pointers: Any) -> Any:
    """Emit a call of the C function at an address."""
    function_type = ir.FunctionType(return_type, [pointer.type for pointer in pointers])
    return builder.call(builder.inttoptr(function, function_type.as_pointer()), pointers)


@as_intrinsic(signed=True)
def call_expand(builder: Any, expand: Any, state: Any, successors: Any, steps: Any) -> Any:
    """Write a state's successors and return their number, which is negative if a step assigns outside a domain."""
    return _emit_call(builder, _WORD, expand, state, successors, steps)


@as_intrinsic()
def call_violated(builder: Any, violated: Any, words: Any, start: Any) -> Any:
    """Return the mask of the violated invariants and reached conditions for the state at index `start` of the words."""
    return _emit_call(builder, _WORD, violated, _item_pointer(builder, words, start, _WORD))


@as_intrinsic()
def call_canonical(builder: Any, canonical: Any, words: Any, start: Any) -> Any:
    """Replace the state at index `start` of the words by its representative under symmetry."""
    state = _item_pointer(builder, words, start, _WORD)
    _emit_call(builder, ir.VoidType(), canonical, state, state)


@as_intrinsic()
def call_canonical_many(builder: Any, canonical_many: Any, words: Any, count: Any) -> Any:
    """Replace each of the first `count` states by its representative under symmetry."""
    _emit_call(builder, ir.VoidType(), canonical_many, words, count)


def _make_prefetch(to_write: int) -> Any:
    """Return the intrinsic that prefetches a word's cache line, to read or to write. An invalid address is harmless."""

    @as_intrinsic()
    def prefetch(builder: Any, words: Any, index: Any) -> None:
        byte_pointer = ir.IntType(8).as_pointer()
        int32 = ir.IntType(32)
        function_type = ir.FunctionType(ir.VoidType(), [byte_pointer, int32, int32, int32])
        llvm_prefetch = builder.module.declare_intrinsic("llvm.prefetch", [byte_pointer], function_type)
        address = builder.bitcast(_item_pointer(builder, words, index, _WORD), byte_pointer)
        # LLVM's last two arguments: keep it in all levels of cache (3), and it is data, not code (1).
        builder.call(llvm_prefetch, [address, int32(to_write), int32(3), int32(1)])

    return prefetch


prefetch = _make_prefetch(0)
prefetch_to_write = _make_prefetch(1)


@as_intrinsic()
def compare(builder: Any, slots: Any, line: Any, hashed: Any) -> Any:
    """Compare a hash with the eight slots of the hash table that share a cache line.

    An empty slot is 0. Any other slot has a tag, the upper half of its state's hash. In the result, bits 0 to 7 mark
    the slots with this hash's tag, and bits 8 to 15 mark the empty slots.
    """
    vector = ir.VectorType(_WORD, 8)
    int32 = ir.IntType(32)
    line_slots = builder.load(_item_pointer(builder, slots, line, vector), align=64)
    # Copy the hash to all eight lanes.
    first_lane = builder.insert_element(vector(ir.Undefined), hashed, int32(0))
    hashes = builder.shuffle_vector(first_lane, vector(ir.Undefined), ir.VectorType(int32, 8)([0] * 8))
    is_empty = builder.icmp_unsigned("==", line_slots, vector([0] * 8))
    # The tag is the upper half, so two tags are equal if the XOR has bits only in the lower half.
    same_tag = builder.icmp_unsigned("<", builder.xor(line_slots, hashes), vector([2**32] * 8))
    is_match = builder.and_(same_tag, builder.not_(is_empty))
    bits = [builder.zext(builder.bitcast(flags, ir.IntType(8)), _WORD) for flags in (is_match, is_empty)]
    return builder.or_(bits[0], builder.shl(bits[1], _WORD(8)))


@as_intrinsic()
def lowest(builder: Any, bits: Any) -> Any:
    """Return the index of the lowest bit that is set."""
    # This counts trailing zeros. The flag promises LLVM that `bits` is not 0.
    return builder.cttz(bits, ir.IntType(1)(1))


@as_intrinsic()
def lock(builder: Any, word: Any) -> None:
    """Take a spin lock: wait until the word is zero, and set it to one.

    What other threads wrote before they released it is then visible. A waiting thread only reads, so that the word's
    cache line need not move between processors.
    """
    pointer = builder.inttoptr(word, _WORD.as_pointer())
    spin_block, acquire_block, held_block = (
        builder.function.append_basic_block(name) for name in ("again", "free", "held")
    )
    builder.branch(spin_block)
    builder.position_at_end(spin_block)
    lock_value = builder.load_atomic(pointer, "monotonic", 8)
    builder.cbranch(builder.icmp_unsigned("==", lock_value, _WORD(0)), acquire_block, spin_block)
    builder.position_at_end(acquire_block)
    # Another thread may get there first. Item 1 of the compare-and-swap's result says whether this thread has won.
    exchanged = builder.cmpxchg(pointer, _WORD(0), _WORD(1), "acquire", "monotonic")
    builder.cbranch(builder.extract_value(exchanged, 1), held_block, spin_block)
    builder.position_at_end(held_block)


@as_intrinsic()
def unlock(builder: Any, word: Any) -> None:
    """Release a spin lock."""
    builder.store_atomic(_WORD(0), builder.inttoptr(word, _WORD.as_pointer()), "release", 8)
