"""Short clauses over given comparisons that no sampled state refutes."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import combinations
from typing import Final

import numpy as np

from tidegauge.checker._heuristics.learn.net import Array, Cone, lanes
from tidegauge.checker._heuristics.learn.system import System
from tidegauge.checker.spec._internal.guesses import Guess, Subject

_MOST_ROWS: Final = 30_000  # samples of one instance of a subject


class Guesses:
    """All guesses about one subject. They are many, so they are evaluated from their atoms, and not as circuits."""

    def __init__(self, system: System, subject: Subject, samples: Array) -> None:
        roots = [system.now.holds(each) for premise, atoms in subject.instances for each in (premise, *atoms)]
        self._subject = subject
        self._cone = Cone(system.net, roots)
        self.all = [*self._unrefuted(self._truths(samples))]
        # Each has three literals, of which some repeat.
        literals = [[2 * at + (not sign) for at, sign in (each.clause * 3)[:3]] for each in self.all]
        self._literals = np.array(literals, np.int64).reshape(-1, 3)

    def false_in(self, state: Array) -> list[Guess]:
        values = self._cone.at(state).reshape(len(self._subject.instances), -1)
        valuations = values[values[:, 0], 1:]  # Column 0 is the premise, which says whether the instance applies.
        false_literals = _failing(valuations)[:, self._literals]
        is_violated = false_literals.all(axis=2).any(axis=0)
        return [self.all[at] for at in np.flatnonzero(is_violated)]

    def _truths(self, samples: Array) -> Array:
        """A row for each valuation of the atoms that some instance has."""
        rows = dict[bytes, None]()
        for values in np.split(self._cone.on(samples), len(self._subject.instances)):
            where = lanes(values[0])
            where = where[:: len(where) // _MOST_ROWS + 1]
            bits = (values[1:, where // 64] >> where % 64 & 1).astype(bool)
            rows |= dict.fromkeys(map(bytes, np.ascontiguousarray(bits.T)))
        return np.frombuffer(b"".join(rows), bool).reshape(len(rows), len(self._subject.atoms))

    def _unrefuted(self, truths: Array) -> Iterator[Guess]:
        """The shortest clauses, each without a context if it needs none."""
        subject = self._subject
        fails = _failing(truths)
        general = set[tuple[int, ...]]()
        for context in (None, *subject.contexts):
            within = (fails if context is None else fails[truths[:, context]]).astype(np.float32)
            together = within.T @ within  # in how many rows both literals are false
            counts = together.diagonal().tolist()
            varying = [at for at, count in enumerate(counts) if 0 < count < len(within) and subject.has_pairs]
            clauses: set[tuple[int, ...]] = {(at,) for at, count in enumerate(counts) if not count}
            clauses |= {(a, b) for a, b in combinations(varying, 2) if not together[a, b] and a // 2 != b // 2}
            new_clauses = sorted(clauses - general) if len(within) else []
            for clause in new_clauses:
                guess = Guess(subject, context, tuple((at // 2, at % 2 == 0) for at in clause))
                if guess.is_of_use:
                    yield guess
            if context is None:
                general = clauses


def _failing(truths: Array) -> Array:
    """For each atom, whether it is false and whether its negation is."""
    return np.stack([~truths, truths], axis=2).reshape(len(truths), 2 * truths.shape[1])
