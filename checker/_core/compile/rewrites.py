"""Machine code for the rewrites of a reduced protocol: guarded updates of a packed state, one after the other.

A *rewrite* has the form of a step, and maps a state to an equivalent one before it is stored. For example, it resets a
value that nothing will read again. `prove/reductions/` proves that this changes no verdict.
"""

from __future__ import annotations

from collections.abc import Sequence

from llvmlite import ir

from tidegauge.checker._core.compile.expand import WordWriter
from tidegauge.checker._core.compile.expressions import WORD, Emitter, joined, number_type
from tidegauge.checker._core.compile.packing import Packing
from tidegauge.model.language.protocol import Step

#: Computing a few values in vain costs less than a mispredicted branch.
_MOST_WITHOUT_BRANCH = 8


def emit_rewrites(
    builder: ir.IRBuilder, packing: Packing, words: list[ir.Value], rewrites: Sequence[Step]
) -> list[ir.Value]:
    """Emit the rewrites in order, and return the words after them. They are proved to need no range checks."""
    is_vector = isinstance(words[0].type, ir.VectorType)
    for step in rewrites:
        assigned = [packing.protocol.cells[update.cell].domain for update in step.updates]
        number = number_type(list(step.expressions()), assigned)
        emitter = Emitter(builder, packing, WORD if is_vector else number, words)  # converting vectors is slow
        applies = emitter.all_of(condition.expr for condition in step.guard)
        computed = sum(not update.value.is_constant for update in step.updates)
        if is_vector or computed <= _MOST_WITHOUT_BRANCH:
            # Compute the new words in any case, and select. Lanes cannot branch apart.
            pairs = zip(_updated(emitter, step), words, strict=True)
            words = [old if new is old else builder.select(applies, new, old) for new, old in pairs]
            continue
        before = builder.block
        with builder.if_then(applies):
            updated = _updated(emitter, step)
            inside = builder.block
        words = [joined(builder, {before: old, inside: new}) for new, old in zip(updated, words, strict=True)]
    return words


def _updated(emitter: Emitter, step: Step) -> list[ir.Value]:
    """Emit a rewrite's updates, without its guard, and return the new words."""
    return WordWriter(emitter).words_changed(emitter.words, [(each.cell, each.value) for each in step.updates])
