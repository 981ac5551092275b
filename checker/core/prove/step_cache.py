"""Caches which claims (lemmas and invariants) each step was proved to preserve, between runs and across specs.

`induction.py` asks this before the SAT solver, so that after an edit of one action the other steps need no new proof.
The soundness of a proof therefore depends on the cache keys.

An entry says: from any state within the domains in which the already proved invariant, the step's guard and some claims
hold, the step assigns nothing outside a domain, and these claims hold again. That stays true if more is assumed, and
whatever the other steps and variables, the initial states and the symmetries are. So none of those is in the key.

A claim goes by its index. The special index `DOMAINS` is the claim that the step stays within the domains.

For example, if a step has an entry for the claims {P, Q}, a proof of {P, Q, R} asks the solver only about R. A proof of
{P, R} cannot use the entry, since preserving P may have needed Q.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from hashlib import sha256
from typing import Any, Final

from tidegauge.checker.base.cache import Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.inductive_step import DOMAINS, Failures, Problem, StepPool
from tidegauge.checker.core.prove.inherited_steps import name_cells
from tidegauge.model.language.expr import Expr, Op, walk
from tidegauge.model.language.protocol import Cell

_CACHE_KIND: Final = "steps"
#: The most entries of one step. Each round of a proof can add one, and then the oldest goes.
_MAX_ENTRIES: Final = 32


class ExprDigests:
    """Names expressions by their content, in a way that survives edits to the rest of a protocol.

    A cell (scalar state variable) counts by its path and not by its number, or by the `name` that the caller gives it.
    """

    def __init__(self, cells: Sequence[Cell], name: Callable[[Cell], str] | None = None) -> None:
        self._cell_names: list[Any] = [*map(name, cells)] if name else [*name_cells(cells)]
        self._digests: dict[Expr, str] = {}

    def of_expr(self, root: Expr) -> str:
        """Return the digest of an expression."""
        if root in self._digests:
            return self._digests[root]
        # `walk` yields each new node after its arguments. The `value` of a read is the number of its cell.
        for node in walk([root], _known=self._digests):
            value = self._cell_names[node.value] if node.op is Op.READ else node.value
            parts = (node.op.value, node.sort, value, [self._digests[arg] for arg in node.args])
            self._digests[node] = sha256(repr(parts).encode()).hexdigest()[:32]
        return self._digests[root]

    def of_step(self, guard: Expr, updates: Mapping[int, Expr]) -> list[str]:
        """Return a text for the guard, and one for each update. Their order does not depend on the cells' numbers."""
        assignments = (repr((self._cell_names[cell], self.of_expr(value))) for cell, value in updates.items())
        return [self.of_expr(guard), *sorted(assignments)]


class StepCache:
    """Stands in for the `StepPool` that runs the solver, and asks it only what no stored entry answers.

    Each step has a file. Each line of the file is one entry: the digests of its claims.
    """

    def __init__(self, cache: Cache, problem: Problem, pool: StepPool) -> None:
        self._cache = cache
        self._pool = pool
        prover_version = code_hash(__name__), version_of("python-sat"), str(problem.budget)
        digest = ExprDigests(problem.cells)
        # `known` is the invariant that is proved already, and `problem.steps` has each step's guard and updates.
        invariant_digest = digest.of_expr(problem.known)
        self._keys = {
            step: key_of(*prover_version, invariant_digest, *digest.of_step(*exprs))
            for step, exprs in problem.steps.items()
        }
        self._claim_digests = {index: digest.of_expr(claim) for index, claim in enumerate(problem.claims)}
        self._claim_digests[DOMAINS] = "domains"
        self._entries = {step: self._load_entries(step) for step in problem.steps}
        # For each step, the goals that no entry covers. Only those for the latest set of claims are remembered.
        self._uncached_goals: dict[tuple[int, ...], dict[int, list[int]]] = {}

    def check(self, steps: Sequence[int], kept: tuple[int, ...]) -> Failures:
        """Return which of the surviving claims (`kept`) the first step breaks. If it breaks none, store that."""
        goals = (DOMAINS, *kept)
        if kept not in self._uncached_goals:
            self._uncached_goals = {kept: {step: self._find_uncached(step, goals) for step in self._entries}}
        uncached = self._uncached_goals[kept]
        if not uncached[steps[0]]:
            return {}
        # The pool answers for the first step. It gets the later steps so that idle workers can look ahead.
        failures = self._pool.check([step for step in steps if uncached[step]], kept, uncached)
        if not failures:
            self._store_entry(steps[0], goals)
        return failures

    def _load_entries(self, step: int) -> list[list[str]]:
        stored = self._cache.load(_CACHE_KIND, self._keys[step]) or b""
        return [line.split() for line in stored.decode(errors="replace").splitlines()]

    def _find_uncached(self, step: int, goals: Sequence[int]) -> list[int]:
        """Return the goals that no entry shows the step to preserve.

        An entry counts only if all that it assumes is assumed now.
        """
        assumed = {self._claim_digests[index] for index in goals}
        preserved = {digest for entry in self._entries[step] if assumed.issuperset(entry) for digest in entry}
        return [index for index in goals if self._claim_digests[index] not in preserved]

    def _store_entry(self, step: int, goals: Sequence[int]) -> None:
        """Store that the step preserves these goals, if all of them are assumed."""
        entry = [self._claim_digests[index] for index in goals]
        self._entries[step] = [entry, *self._entries[step]][:_MAX_ENTRIES]
        self._cache.store(_CACHE_KIND, self._keys[step], "\n".join(map(" ".join, self._entries[step])).encode())
