"""Speeds up the proof of a user's edited model, by reusing the choices made in the proof of the shipped original.

The solver z3 is not left to reason about "for all" by itself. The prover searches for useful facts to give it, of two
kinds. An `Instance` says "if P(i) for all i, then P(n - 1)". A `SizeComparison` says "if this set of replicas is part
of that set, then it is no larger". An edited model mostly needs the same facts as its original, so these ship in a
file, and `goals.py` tries them before it searches.

The file names each formula by a short hash (digest) of its structure. The instance above is stored as `[hash of the
"for all", hash of n, -1]`. `read_records` loads the file. `FormulaNames` hashes the formulas of the current proof, and
its `resolve_facts` turns the stored entries back into facts about those formulas.

The file is not trusted. A hash can only pick among the prover's own formulas, and facts of both kinds are true of any
formulas. If an edit has changed a formula, its hash matches nothing and the fact is skipped.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.base.shapes import has_shape, read_object
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.counting import CountedSet, SizeComparison
from tidegauge.checker.core.prove.all_sizes.formulas import Formula
from tidegauge.checker.core.prove.all_sizes.instances import Instance, ValidFact
from tidegauge.checker.core.prove.all_sizes.stored import FormulaDigests
from tidegauge.model.language.domains import INT

#: The length of a formula's name, which is the start of its digest.
_NAME_LENGTH: Final = 8
#: The key that stands in place of a step, for the records of the proofs that the lemmas imply a goal.
CONSEQUENCES: Final = "consequences"


class ProofRecord(NamedTuple):
    """What one proof needed: the hashes of further formulas that it assumed, and the stored facts.

    A comparison is stored as three lists: the hashes of the two sets' sizes, with "" for the empty set; for each set,
    whether its complement is meant; and the hashes of the replicas that are left out of both sets.
    """

    premises: Sequence[str] = ()
    facts: Sequence[Any] = ()


#: The records of one step, by the name of the lemma or invariant proved. A helper fact has its hash as its name.
Records: TypeAlias = Mapping[str, ProofRecord]

_StoredFact: TypeAlias = tuple[str, str, int] | tuple[tuple[str, str], tuple[bool, bool], list[str]]
_FindFormula: TypeAlias = Callable[[str], Formula | None]
_FileContent: TypeAlias = dict[str, dict[str, tuple[list[str], list[_StoredFact]]]]


def read_records(path: Path) -> dict[str, Records]:
    """Read the records of each step. A file that is missing or damaged has none."""
    steps = read_object(path)
    if not has_shape(steps, _FileContent):
        return {}
    return {step: {name: ProofRecord(*fields) for name, fields in records.items()} for step, records in steps.items()}


class FormulaNames(FormulaDigests):
    """Names formulas without free variables by short digests, and finds them again by those names."""

    def __init__(self) -> None:
        super().__init__()
        self._formulas: dict[str, Formula] = {}
        # A constant index is recorded as zero plus an offset, so zero must always be found.
        self.name(f.ZERO)

    def _on_new_digest(self, node: Any, digest: str) -> None:
        # The base class calls this for each part of a formula that it hashes. Skip a part that uses the variable of an
        # enclosing quantifier, since it means nothing by itself.
        if not node.free:
            self._formulas[digest[:_NAME_LENGTH]] = node

    def name(self, formula: Formula) -> str:
        """Return the name of a formula. From then on, it and its closed parts can be found by their names."""
        return self._serialise(formula)[:_NAME_LENGTH]

    def resolve_facts(self, record: ProofRecord, unknowns: Collection[Formula]) -> Iterator[ValidFact]:
        """Yield the facts of a record whose formulas still exist.

        `unknowns` are the terms that the solver has met so far. As the caller asserts a fact, it may add unknowns that
        a later fact is about.
        """
        named_count = 0  # how many of the unknowns have a name

        def find(name: str) -> Formula | None:
            nonlocal named_count
            # Digests take time, so the new unknowns are named only when a lookup fails.
            if name not in self._formulas:
                for unknown in islice(unknowns, named_count, None):
                    self.name(unknown)
                named_count = len(unknowns)
            return self._formulas.get(name)

        # Go through the pending facts again, for as long as a pass resolves any.
        pending_facts = [*record.facts]
        while pending_facts:
            unresolved_facts = []
            for stored_fact in pending_facts:
                is_instance = isinstance(stored_fact[-1], int)  # a comparison ends in a list
                fact = _resolve_instance(find, *stored_fact) if is_instance else _resolve_comparison(find, *stored_fact)
                if fact:
                    yield fact
                else:
                    unresolved_facts.append(stored_fact)
            if len(unresolved_facts) == len(pending_facts):
                return
            pending_facts = unresolved_facts


def _resolve_instance(find: _FindFormula, quantifier_name: str, index_name: str, offset: int) -> Instance | None:
    """Return the instance with these names, unless one is unknown or names a formula of the wrong sort."""
    quantifier = find(quantifier_name)
    index = find(index_name)
    if not quantifier or not index:
        return None
    if quantifier.kind is f.ALL and index.sort == INT:
        return Instance(quantifier, f.add(index, f.constant(offset)))
    return None


def _resolve_comparison(
    find: _FindFormula, counts: Sequence[str], complements: Sequence[bool], indices: Sequence[str]
) -> SizeComparison | None:
    """Return the comparison with these names, unless one is unknown or names a formula of the wrong sort."""
    # `counts` names the sizes of the subset and the superset, and `indices` the replicas that are exempt from both.
    by_name = {name: find(name) for name in counts if name}
    count_formulas = {name: formula for name, formula in by_name.items() if formula and formula.kind is f.COUNT}
    exceptions = tuple(formula for formula in map(find, indices) if formula and formula.sort == INT)
    is_complete = len(count_formulas) == len(by_name) and len(exceptions) == len(indices)
    if not (count_formulas and is_complete):
        return None
    # A `COUNT` formula counts the numbers in a range that meet a condition. Both sets must have the same range.
    low, high, _ = next(iter(count_formulas.values())).args
    if any(formula.args[:2] != (low, high) for formula in count_formulas.values()):
        return None
    sets = [
        CountedSet(low, high, count_formulas.get(name), bool(is_complement))
        for name, is_complement in zip(counts, complements, strict=True)
    ]
    return SizeComparison(sets[0], sets[1], exceptions)
