"""Loops over consecutive states in memory."""

from __future__ import annotations

from collections.abc import Callable

from llvmlite import ir

from tidegauge.checker._core.compile.builder import Builder
from tidegauge.checker._core.compile.expressions import WORD, word


def loop(function: ir.Function, stride: int, body: Callable[[ir.IRBuilder, ir.Value], None]) -> None:
    """Fill a function with a loop from 0 up to its second argument, which must be at least 1, in steps of `stride`.

    `body` emits the loop's body, given the index.
    """
    builder = Builder(function.append_basic_block("entry"))
    entry = builder.block
    again = function.append_basic_block("loop")
    done = function.append_basic_block("done")
    builder.branch(again)
    builder.position_at_end(again)
    index = builder.phi(WORD)
    index.add_incoming(word(0), entry)
    body(builder, index)
    following = builder.add(index, word(stride))
    index.add_incoming(following, builder.block)
    builder.cbranch(builder.icmp_unsigned("<", following, function.args[1]), again, done)
    builder.position_at_end(done)
    builder.ret_void()


def state_at(builder: ir.IRBuilder, states: ir.Value, index: ir.Value, words: int) -> ir.Value:
    """The address of one of the states."""
    return builder.gep(states, [builder.mul(index, word(words))], source_etype=WORD)
