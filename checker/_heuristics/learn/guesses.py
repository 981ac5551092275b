"""Guesses lemmas for a proof, by listing the short statements that are true in all sampled reachable states.

Suppose that a user adds a kind of request. A template lists comparisons (atoms) about such a request, say `offset <=
hw` and `epoch == leader_epoch`. If no sampled request has the leader's epoch and an offset above `hw`, one guess is
"`offset <= hw` or not `epoch == leader_epoch`". A guess is always such a clause, of one or two atoms or negated atoms.
It may be limited to where a further atom, its context, is true.

A state has room for several requests. Each is an instance of the template, with its own copy of the atoms, and a
premise such as "this request is in flight". A valuation is a row with the truth of each atom, for one instance in one
state. Literal `2n` stands for atom `n`, and literal `2n + 1` for its negation.

The constructor makes all the guesses. `selection.py` picks those that a proof needs, and `violated_in` tells which
guesses would rule out a given state.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Final

import numpy as np

from tidegauge.checker._heuristics.learn.batch_circuit import Array, CircuitEvaluator, true_lanes
from tidegauge.checker._heuristics.learn.transition_system import TransitionSystem
from tidegauge.checker.spec._internal.guesses import Guess, LemmaTemplate

_MAX_SAMPLES_PER_INSTANCE: Final = 30_000


class TemplateGuesses:
    """The unrefuted guesses of one template. They are many, so only their atoms are encoded in the circuit."""

    def __init__(self, system: TransitionSystem, template: LemmaTemplate, samples: Array) -> None:
        # `holds` encodes a condition as a Boolean circuit over the state. For each instance, the outputs are its
        # premise, such as "this message is in flight", and then its atoms.
        roots = [
            system.state.holds(condition) for premise, atoms in template.instances for condition in (premise, *atoms)
        ]
        self._template = template
        self._evaluator = CircuitEvaluator(system.circuit, roots)
        self.guesses = [*self._generate_guesses(self._distinct_valuations(samples))]
        # Pad each clause to three literals by repetition, so that all clauses fit in one array.
        literals = [
            [2 * atom + (not is_positive) for atom, is_positive in (guess.clause * 3)[:3]] for guess in self.guesses
        ]
        self._literals = np.array(literals, np.int64).reshape(-1, 3)

    def violated_in(self, state: Array) -> list[Guess]:
        """Return the guesses that are false of some instance in the state."""
        values = self._evaluator.evaluate_state(state).reshape(len(self._template.instances), -1)
        valuations = values[values[:, 0], 1:]  # Column 0 is the premise, which says whether the instance applies.
        # The axes are the instance, the guess and its three literals. A guess fails if all three are false in some
        # instance.
        false_literals = _false_literals(valuations)[:, self._literals]
        is_violated = false_literals.all(axis=2).any(axis=0)
        return [self.guesses[index] for index in np.flatnonzero(is_violated)]

    def _distinct_valuations(self, samples: Array) -> Array:
        """Return a row for each valuation of the atoms that some instance has in a sample where its premise holds."""
        rows = dict[bytes, None]()
        # The table has a row for each output and a bit for each sample. Take the rows of one instance at a time.
        for values in np.split(self._evaluator.evaluate_table(samples), len(self._template.instances)):
            # Row 0 is the premise, and `true_lanes` gives the samples in which it is true. Thin those out evenly.
            sample_indices = true_lanes(values[0])
            sample_indices = sample_indices[:: len(sample_indices) // _MAX_SAMPLES_PER_INSTANCE + 1]
            # Each 64-bit word holds an atom's values in 64 samples.
            bits = (values[1:, sample_indices // 64] >> sample_indices % 64 & 1).astype(bool)
            # As bytes, the valuations can be keys, which removes duplicates.
            rows |= dict.fromkeys(map(bytes, np.ascontiguousarray(bits.T)))
        return np.frombuffer(b"".join(rows), bool).reshape(len(rows), len(self._template.atoms))

    def _generate_guesses(self, valuations: Array) -> Iterator[Guess]:
        """Yield the shortest clauses that every valuation satisfies. A clause gets a context only if it needs one."""
        template = self._template
        is_false = _false_literals(valuations)
        unconditional = set[tuple[int, ...]]()
        for context in (None, *template.contexts):
            rows_in_context = (is_false if context is None else is_false[valuations[:, context]]).astype(np.float32)
            # The product counts, for each pair of literals, the rows in which both are false.
            both_false = rows_in_context.T @ rows_in_context
            false_counts = both_false.diagonal().tolist()
            # Pair only literals that take both values. With any other, the pair says no more than a single literal.
            varying = [
                literal
                for literal, count in enumerate(false_counts)
                if 0 < count < len(rows_in_context) and template.allows_two_literals
            ]
            # Keep each literal that is never false, and each pair from different atoms that is never false together.
            clauses: set[tuple[int, ...]] = {(literal,) for literal, count in enumerate(false_counts) if not count}
            clauses |= {(a, b) for a, b in combinations(varying, 2) if not both_false[a, b] and a // 2 != b // 2}
            # Skip what holds without the context too. A context that no sample meets gives no evidence for any clause.
            new_clauses = sorted(clauses - unconditional) if len(rows_in_context) else []
            for clause in new_clauses:
                guess = Guess(template, context, tuple((literal // 2, literal % 2 == 0) for literal in clause))
                # This drops, for example, a guess that repeats its context or mentions nothing new in the design.
                if guess.is_worth_trying:
                    yield guess
            if context is None:
                unconditional = clauses


def _false_literals(valuations: Array) -> Array:
    """Turn a column for each atom into a column for each literal, which says whether the literal is false."""
    return np.stack([~valuations, valuations], axis=2).reshape(len(valuations), 2 * valuations.shape[1])
