"""Emits the LLVM IR that normalises a packed state before a search stores it, as in dead-variable reduction.

A rewrite is a guard with updates, like a step, and maps a state to an equivalent state. For example, it resets a value
that nothing will read again, so that states which differ only in that value are stored once. `prove/reductions/` proves
that this changes no verdict, and `canonical.py` calls this module.
"""

from __future__ import annotations

from collections.abc import Sequence

from llvmlite import ir

from tidegauge.checker.core.search.compile.expand import WordWriter
from tidegauge.checker.core.search.compile.expressions import WORD, Emitter, joined, number_type
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.model.language.protocol import Step

#: Computing a few values in vain costs less than a mispredicted branch.
_MAX_BRANCHLESS_UPDATES = 8


def emit_rewrites(
    builder: ir.IRBuilder, packing: Packing, words: list[ir.Value], rewrites: Sequence[Step]
) -> list[ir.Value]:
    """Emit the rewrites in order, and return the words after them. They are proved to need no range checks."""
    is_vector = isinstance(words[0].type, ir.VectorType)
    for rewrite in rewrites:
        assigned_domains = [packing.protocol.cells[update.cell].domain for update in rewrite.updates]
        # An `Emitter` turns expressions into IR that reads these words, and computes in a type that fits all values.
        integer_type = number_type(list(rewrite.expressions()), assigned_domains)
        emitter = Emitter(builder, packing, WORD if is_vector else integer_type, words)  # converting vectors is slow
        guard_holds = emitter.all_of(condition.expr for condition in rewrite.guard)
        computed_count = sum(not update.value.is_constant for update in rewrite.updates)
        if is_vector or computed_count <= _MAX_BRANCHLESS_UPDATES:
            # Compute the new words in any case, and select. The lanes of a vector cannot take different branches.
            pairs = zip(_emit_updates(emitter, rewrite), words, strict=True)
            words = [old if new is old else builder.select(guard_holds, new, old) for new, old in pairs]
            continue
        block_before = builder.block
        with builder.if_then(guard_holds):
            new_words = _emit_updates(emitter, rewrite)
            block_inside = builder.block
        # `joined` is a phi node, which gives the new word only if the guarded block ran.
        words = [
            joined(builder, {block_before: old, block_inside: new}) for new, old in zip(new_words, words, strict=True)
        ]
    return words


def _emit_updates(emitter: Emitter, rewrite: Step) -> list[ir.Value]:
    """Emit a rewrite's updates, without its guard, and return the new words."""
    return WordWriter(emitter).words_changed(emitter.words, [(update.cell, update.value) for update in rewrite.updates])
