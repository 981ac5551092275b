"""Guesses lemmas for a proof, by listing the short statements that are true in all sampled reachable states.

Suppose that a user adds a kind of request. A template lists comparisons (atoms) about such a request, say `offset <=
hw` and `epoch == leader_epoch`. If no sampled request has the leader's epoch and an offset above `hw`, one guess is
"`offset <= hw` or not `epoch == leader_epoch`". A guess is always such a clause, of one or two atoms or negated atoms.
It may be limited to where a further atom, its context, is true.

A state has room for several requests. Each is an instance of the template, with its own copy of the atoms, and a
premise such as "this request is in flight". A valuation is a row with the truth of each atom, for one instance in one
state. Literal `2n` stands for atom `n`, and literal `2n + 1` for its negation.

A guess that no sample refutes may still have no proof. `give_up_on` then rules it out, which makes room for its weaker
forms: if `a` fails, `a or b` may hold. The proofs of safety (`selection.py`) and of recovery (`ranking_search.py`) both
ask `violated_in` for the guesses that would exclude a state.
"""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from itertools import starmap
from typing import Final

import numpy as np

from tidegauge.checker.core.prove.guesses import Guess, LemmaTemplate
from tidegauge.checker.heuristics.learn.batch_circuit import Array, CircuitEvaluator, true_lanes
from tidegauge.checker.heuristics.learn.transition_system import TransitionSystem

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
        #: For each context, whether each two literals were false together. The diagonal is for single literals.
        self._is_refuted = self._find_refuted_pairs(self._distinct_valuations(samples))
        self._clauses = self._list_shortest_clauses()
        self._get_guess = cache(self._make_guess)  # guesses are compared by identity

    def violated_in(self, state: Array) -> list[Guess]:
        """Return the guesses that are false of some instance in the state."""
        return self._to_guesses(self._clauses[self._test_clauses(state)])

    def give_up_on(self, state: Array, may_weaken: bool) -> None:
        """Drop the guesses that are false in this state. With `may_weaken`, offer their weaker forms from now on."""
        if may_weaken:
            violated = self._find_refuted_pairs(self._evaluate_instances(state))
            self._is_refuted = {context: pairs | violated[context] for context, pairs in self._is_refuted.items()}
            self._clauses = self._list_shortest_clauses()
        else:
            self._clauses = self._clauses[~self._test_clauses(state)]

    def find_violations(self, guesses: Sequence[Guess], states: Array) -> Array:
        """Return a table with a row for each guess, which says in which of the states the guess is false."""
        values = np.stack(np.split(self._evaluator.evaluate_table(states), len(self._template.instances)))
        # Pad each clause to three literals by repetition, so that all clauses fit in one array.
        clauses = np.array([(guess.clause * 3)[:3] for guess in guesses])
        # The axes are the instance, the guess, its literals and the states. Row 0 of an instance is its premise.
        is_false = values[:, 1 + clauses[..., 0]] ^ -clauses[..., 1:]
        return np.asarray(np.bitwise_or.reduce(np.bitwise_and.reduce(is_false, axis=2) & values[:, :1]))

    def guess_no_self_send(self) -> list[Guess]:
        """Return the guess that no broker sends the message to itself, unless that is refuted."""
        atom = self._template.self_send_atom
        if atom is None:
            return []
        is_negated_atom = (self._clauses == 2 * atom + 1).all(axis=1)
        return self._to_guesses(self._clauses[is_negated_atom])

    def _list_shortest_clauses(self) -> Array:
        """Return the unrefuted clauses that need each of their parts.

        A row has the negated context and two literals. The first literal stands in for a missing part.
        """
        rows = [np.empty((0, 3), np.int64)]
        for context, is_refuted in self._is_refuted.items():
            needs_partner = is_refuted.diagonal() & self._template.allows_two_literals
            is_offered = np.outer(needs_partner, needs_partner) | np.eye(len(needs_partner), dtype=bool)
            if context is not None:
                is_offered &= self._is_refuted[None]
            if is_refuted.any():  # a context that no sample meets gives no evidence for any clause
                first, second = np.divmod(np.flatnonzero(np.triu(is_offered & ~is_refuted)), len(is_refuted))
                premises = first if context is None else np.full_like(first, 2 * context + 1)
                rows.append(np.stack([premises, first, second], axis=1))
        return np.concatenate(rows)

    def _test_clauses(self, state: Array) -> Array:
        """Return for each clause whether all its literals are false of some instance in the state."""
        return np.asarray(_false_literals(self._evaluate_instances(state))[:, self._clauses].all(axis=2).any(axis=0))

    def _to_guesses(self, clauses: Array) -> list[Guess]:
        return [*filter(None, starmap(self._get_guess, clauses.tolist()))]

    def _make_guess(self, premise: int, *literals: int) -> Guess | None:
        context = None if premise == literals[0] else premise // 2
        clause = tuple((literal // 2, literal % 2 == 0) for literal in dict.fromkeys(literals))
        guess = Guess(self._template, context, clause)
        return guess if guess.is_worth_trying else None

    def _evaluate_instances(self, state: Array) -> Array:
        values = self._evaluator.evaluate_state(state).reshape(len(self._template.instances), -1)
        return values[values[:, 0], 1:]  # Column 0 is the premise, which says whether the instance applies.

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

    def _find_refuted_pairs(self, valuations: Array) -> dict[int | None, Array]:
        """Return for each context whether some valuation in that context makes each two literals false."""
        is_false = _false_literals(valuations).astype(np.float32)
        rows_by_context = {context: is_false[valuations[:, context]] for context in self._template.contexts}
        # The product counts, for each pair of literals, the rows in which both are false.
        return {context: rows.T @ rows > 0 for context, rows in [(None, is_false), *rows_by_context.items()]}


def _false_literals(valuations: Array) -> Array:
    """Turn a column for each atom into a column for each literal, which says whether the literal is false."""
    return np.stack([~valuations, valuations], axis=2).reshape(len(valuations), 2 * valuations.shape[1])
