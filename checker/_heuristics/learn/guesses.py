"""Enumerates the short candidate lemmas of a template that no sampled reachable state refutes.

A template lists comparisons (atoms), such as `request.offset <= hw`, about something of which a state has several
instances, such as the messages of one kind. A guess is a clause of one or two atoms or negated atoms, which may be
required only where a further atom, its context, is true. `selection.py` picks the guesses that a proof needs.

Literal `2n` stands for atom `n`, and literal `2n + 1` for its negation.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Final

import numpy as np

from tidegauge.checker._heuristics.learn.net import Array, Cone, lanes
from tidegauge.checker._heuristics.learn.system import System
from tidegauge.checker.spec._internal.guesses import Guess, Subject

_MOST_ROWS: Final = 30_000


class Guesses:
    """The unrefuted guesses of one template. They are many, so only their atoms are encoded in the circuit."""

    def __init__(self, system: System, template: Subject, samples: Array) -> None:
        roots = [
            system.now.holds(condition) for premise, atoms in template.instances for condition in (premise, *atoms)
        ]
        self._subject = template
        self._cone = Cone(system.net, roots)
        self.all = [*self._unrefuted(self._truths(samples))]
        # Pad each clause to three literals by repetition, so that all clauses fit in one array.
        literals = [
            [2 * atom + (not is_positive) for atom, is_positive in (guess.clause * 3)[:3]] for guess in self.all
        ]
        self._literals = np.array(literals, np.int64).reshape(-1, 3)

    def false_in(self, state: Array) -> list[Guess]:
        """Return the guesses that are false of some instance in the state."""
        values = self._cone.at(state).reshape(len(self._subject.instances), -1)
        valuations = values[values[:, 0], 1:]  # Column 0 is the premise, which says whether the instance applies.
        false_literals = _failing(valuations)[:, self._literals]
        is_violated = false_literals.all(axis=2).any(axis=0)
        return [self.all[index] for index in np.flatnonzero(is_violated)]

    def _truths(self, samples: Array) -> Array:
        """Return a row for each valuation of the atoms that some instance has in a sample where its premise holds."""
        rows = dict[bytes, None]()
        for values in np.split(self._cone.on(samples), len(self._subject.instances)):
            sample_indices = lanes(values[0])
            sample_indices = sample_indices[:: len(sample_indices) // _MOST_ROWS + 1]
            # Each 64-bit word holds an atom's values in 64 samples.
            bits = (values[1:, sample_indices // 64] >> sample_indices % 64 & 1).astype(bool)
            rows |= dict.fromkeys(map(bytes, np.ascontiguousarray(bits.T)))
        return np.frombuffer(b"".join(rows), bool).reshape(len(rows), len(self._subject.atoms))

    def _unrefuted(self, valuations: Array) -> Iterator[Guess]:
        """Yield the shortest clauses that every valuation satisfies. A clause gets a context only if it needs one."""
        template = self._subject
        is_false = _failing(valuations)
        unconditional = set[tuple[int, ...]]()
        for context in (None, *template.contexts):
            rows_in_context = (is_false if context is None else is_false[valuations[:, context]]).astype(np.float32)
            # The product counts, for each pair of literals, the rows in which both are false.
            both_false = rows_in_context.T @ rows_in_context
            false_counts = both_false.diagonal().tolist()
            varying = [
                literal
                for literal, count in enumerate(false_counts)
                if 0 < count < len(rows_in_context) and template.has_pairs
            ]
            clauses: set[tuple[int, ...]] = {(literal,) for literal, count in enumerate(false_counts) if not count}
            clauses |= {(a, b) for a, b in combinations(varying, 2) if not both_false[a, b] and a // 2 != b // 2}
            new_clauses = sorted(clauses - unconditional) if len(rows_in_context) else []
            for clause in new_clauses:
                guess = Guess(template, context, tuple((literal // 2, literal % 2 == 0) for literal in clause))
                if guess.is_of_use:
                    yield guess
            if context is None:
                unconditional = clauses


def _failing(valuations: Array) -> Array:
    """Turn a column for each atom into a column for each literal, which says whether the literal is false."""
    return np.stack([~valuations, valuations], axis=2).reshape(len(valuations), 2 * valuations.shape[1])
