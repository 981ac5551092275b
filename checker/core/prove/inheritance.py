"""Decides which obligations of an induction are settled by shipped theorems. This code and those files are trusted.

Most steps of an edited machine do to the original's variables what they did before, and so preserve the original's
lemmas for the same reasons. The project's tests prove those obligations, and a file lists them. Each theorem says:

    where these premises and this claim hold, the claim still holds after these changes to the variables that it reads.

The premises are conjuncts of the step's guard, and the few lemmas that the proof needs. So a design that loses one
lemma still inherits most others. The file has only digests of formulas, and no names. A changed helper, type, bound or
term changes a digest, and the theorem then does not apply.

A theorem may have arguments, as in "`is_known_committed(state, end, epoch)` stays true, whatever `end` and `epoch`
are". A part of a design's own lemma has that *shape* if it is the same formula, with a new variable for each argument.
Unless the part is negated, it is then enough to prove it with the original's variables as they were before the step.

Both provers use this one decision, each on its own formulas: `inherited_steps.py` at fixed bounds, and
`all_sizes/inherited_steps.py` for all sizes.
"""

from __future__ import annotations

import json
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache, reduce
from hashlib import sha256
from operator import or_
from pathlib import Path
from typing import Any, Final, Generic, NamedTuple, TypeVar

from tidegauge.model.language.expr import walk

#: `make theorems` writes the digest of the shipped files here, so that other theorems void every cached proof.
SHIPPED_DIGEST: Final = "9c5f378c569ad09ad39bdc082006fd0b"
_DIGEST_LENGTH: Final = 24

Node = TypeVar("Node")
Reading = TypeVar("Reading")


class Theorems(NamedTuple):
    """The theorems about one original, in one encoding. All of them take the `assumptions` as further premises."""

    variables: frozenset[str]
    assumptions: frozenset[str]
    #: By the shape of a claim and then by the changes, each set of premises that is enough.
    premises: Mapping[str, Mapping[str, Sequence[frozenset[str]]]]


class Variable(NamedTuple):
    """A variable of the state. An argument of a theorem stands for any new variable of its type."""

    name: str
    type: str


class Transition(NamedTuple):
    """One step under one hypothesis, as digests: what holds before it, and the new value of each variable."""

    known: frozenset[str]
    changes: Mapping[Variable, str]


def digest_text(text: str) -> str:
    return sha256(text.encode()).hexdigest()[:_DIGEST_LENGTH]


@cache
def read_theorems(path: Path) -> Theorems:
    content = json.loads(path.read_bytes())
    formulas = content["formulas"]
    premises = {
        shape: {
            changes: [frozenset(map(formulas.__getitem__, numbers)) for numbers in choices]
            for changes, choices in by_changes.items()
        }
        for shape, by_changes in content["premises"].items()
    }
    return Theorems(frozenset(content["variables"]), frozenset(content["assumptions"]), premises)


def choose_theorems(files: Iterable[Path], variables: Iterable[Variable]) -> Theorems | None:
    """Return the theorems whose variables the protocol has, with the same types."""
    digests = {digest_text(repr(variable)) for variable in variables}
    return next((theorems for theorems in map(read_theorems, files) if theorems.variables <= digests), None)


class Inheritance(ABC, Generic[Node]):
    """Applies theorems to the formulas of one protocol. Those are hash-consed, and have their operands in `args`."""

    def __init__(self, theorems: Theorems, variables: Sequence[Variable]) -> None:
        self._theorems = theorems
        # A set of variables is a bit mask.
        self._bits = {variable: 1 << position for position, variable in enumerate(variables)}
        self._new_variables = sum(
            bit for variable, bit in self._bits.items() if digest_text(repr(variable)) not in theorems.variables
        )
        self._reads: dict[Any, int] = {}
        self._digests: dict[Any, str] = {}
        self._shapes: dict[Node, str] = {}
        self._stable_parts: dict[tuple[Node, bool], frozenset[Node]] = {}

    @abstractmethod
    def _find_variable(self, node: Node) -> Variable | None:
        """Return the variable of the state that the node reads, if it is a read."""

    @abstractmethod
    def _label(self, node: Node) -> str:
        """Return all that any other node says, beside its operands."""

    @abstractmethod
    def _list_operands(self, node: Node, is_positive: bool) -> Sequence[tuple[Node, bool]]:
        """Return the operands of a negation, conjunction or disjunction, each with its sign. Other nodes have none."""

    @abstractmethod
    def list_conjuncts(self, condition: Node) -> Sequence[Node]: ...

    def is_new(self, variable: Variable) -> bool:
        return bool(self._bits[variable] & self._new_variables)

    def digest(self, formula: Any) -> str:
        if formula in self._digests:
            return self._digests[formula]
        node: Any
        for node in walk([formula], _known=self._digests):
            variable = self._find_variable(node)
            label = repr(variable) if variable else self._label(node)
            self._digests[node] = digest_text(f"{label} {[self._digests[arg] for arg in node.args]}")
            own_bit = self._bits[variable] if variable else 0
            self._reads[node] = reduce(or_, (self._reads[arg] for arg in node.args), own_bit)
        return self._digests[formula]

    def digest_facts(self, facts: Iterable[Node]) -> frozenset[str]:
        """Return the digests of conditions that hold, and of their conjuncts."""
        return frozenset(self.digest(part) for fact in facts for part in (fact, *self.list_conjuncts(fact)))

    def has_arguments(self, formula: Node) -> bool:
        """Whether the formula reads a variable that the original lacks."""
        self.digest(formula)
        return bool(self._reads[formula] & self._new_variables)

    def digest_shape(self, formula: Node) -> str:
        """Return a digest in which each new variable counts only by its type, and by the order of first reads."""
        positions: dict[Variable, int] = {}
        digests: dict[Any, str] = {}

        def visit(node: Any) -> str:
            if not self.has_arguments(node):
                return self._digests[node]
            if node not in digests:
                variable = self._find_variable(node)
                label = repr(variable) if variable else self._label(node)
                if variable and self.is_new(variable):
                    label = f"argument {positions.setdefault(variable, len(positions))} {variable.type}"
                digests[node] = digest_text(f"{label} {[*map(visit, node.args)]}")
            return digests[node]

        if formula not in self._shapes:
            self._shapes[formula] = visit(formula)
        return self._shapes[formula]

    def digest_changes(self, formula: Node, transition: Transition) -> str:
        """Return a digest of what the step does to those of the original's variables that the formula reads."""
        self.digest(formula)
        variables = self._reads[formula] & ~self._new_variables
        changes = (change for change in transition.changes.items() if self._bits[change[0]] & variables)
        return digest_text(repr(sorted(changes)))

    def has_theorem_for(self, formula: Node, transition: Transition) -> bool:
        """Whether the step keeps the formula true, if the new variables are left as they are."""
        by_changes = self._theorems.premises.get(self.digest_shape(formula), {})
        choices = by_changes.get(self.digest_changes(formula, transition), ()) if by_changes else ()
        is_assumed = transition.known.issuperset
        return any(map(is_assumed, choices)) and is_assumed(self._theorems.assumptions)

    def is_inherited(self, claim: Node, transition: Transition) -> bool:
        """Whether the step preserves this claim of the hypothesis, so that nothing is left to prove."""
        return not self.has_arguments(claim) and self.has_theorem_for(claim, transition)

    def _list_stable_parts(self, formula: Node, is_positive: bool) -> frozenset[Node]:
        """Return the parts that are not negated, and have the shape of some theorem."""
        if (formula, is_positive) not in self._stable_parts:
            operands = self._list_operands(formula, is_positive)
            parts = [part for operand in operands for part in self._list_stable_parts(*operand)]
            if is_positive and self.digest_shape(formula) in self._theorems.premises:
                parts.append(formula)
            self._stable_parts[formula, is_positive] = frozenset(parts)
        return self._stable_parts[formula, is_positive]

    def strengthen(
        self,
        claim: Node,
        transition: Transition,
        read_after: Callable[[Node], Reading],
        read_arguments_after: Callable[[Node], Reading],
        connect: Callable[[Node, list[Reading]], Reading],
    ) -> Reading | None:
        """Return an easier goal that implies the claim after the step, if a theorem applies to a part of the claim.

        `read_arguments_after` reads the new variables after the step, and the original's before it. `connect` applies
        the connective of a node to the readings of its operands.
        """
        kept_parts = {part for part in self._list_stable_parts(claim, True) if self.has_theorem_for(part, transition)}

        def read(formula: Node, is_positive: bool) -> Reading:
            if kept_parts.isdisjoint(self._list_stable_parts(formula, is_positive)):
                return read_after(formula)
            if is_positive and formula in kept_parts:  # it may occur with both signs
                return read_arguments_after(formula)
            return connect(formula, [read(*operand) for operand in self._list_operands(formula, is_positive)])

        return read(claim, True) if kept_parts else None
