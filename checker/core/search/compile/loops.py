"""Emits the LLVM IR of a loop over an array of packed states, for compiled functions of the form `f(states, count,
…)`.
"""

from __future__ import annotations

from collections.abc import Callable

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import Builder
from tidegauge.checker.core.search.compile.expressions import WORD, word


def loop(function: ir.Function, stride: int, body: Callable[[ir.IRBuilder, ir.Value], None]) -> None:
    """Fill a function with a loop from 0 up to its second argument, which must be at least 1, in steps of `stride`.

    `body` emits the loop's body, given the index.
    """
    builder = Builder(function.append_basic_block("entry"))
    entry_block = builder.block
    loop_block = function.append_basic_block("loop")
    exit_block = function.append_basic_block("done")
    builder.branch(loop_block)
    builder.position_at_end(loop_block)
    # The phi node is the loop variable: 0 on entry, and `next_index` when the loop repeats.
    index = builder.phi(WORD)
    index.add_incoming(word(0), entry_block)
    body(builder, index)
    next_index = builder.add(index, word(stride))
    # The body may have added blocks, so the jump back comes from the builder's current block.
    index.add_incoming(next_index, builder.block)
    builder.cbranch(builder.icmp_unsigned("<", next_index, function.args[1]), loop_block, exit_block)
    builder.position_at_end(exit_block)
    builder.ret_void()


def state_at(builder: ir.IRBuilder, states: ir.Value, index: ir.Value, words: int) -> ir.Value:
    """Return the address of state number `index` in an array whose states have `words` words each."""
    return builder.gep(states, [builder.mul(index, word(words))], source_etype=WORD)
