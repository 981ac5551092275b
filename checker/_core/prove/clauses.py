"""The gates of a circuit as clauses, for either SAT solver."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from operator import neg

from tidegauge.checker._core.prove.circuit import AND, IF, Circuit, Integer, Literal
from tidegauge.model.language.protocol import State


class Clauses:
    """Translates each gate at most once. `names` has the solver's literal for each, numbered without gaps."""

    def __init__(self, circuit: Circuit) -> None:
        self._circuit = circuit
        self.names: dict[Literal, int] = {}

    def below(self, root: Literal) -> list[tuple[int, ...]]:
        """The clauses that define a literal, except those returned earlier."""
        names, gates = self.names, self._circuit.gates
        new, stack = set(), [root]
        while stack:
            number = abs(stack.pop())
            if number not in names and number not in new:
                new.add(number)
                stack += gates[number][1:]
        clauses: list[tuple[int, ...]] = []
        for number in sorted(new):
            out = len(names) // 2 + 1
            names[number], names[-number] = out, -out
            gate = gates[number]
            args = [names[arg] for arg in gate[1:]]
            if gate[0] == IF:
                condition, then, otherwise = args
                # The third clause of each line is redundant, but it propagates.
                clauses += (-condition, -then, out), (condition, -otherwise, out), (-then, -otherwise, out)
                clauses += (-condition, then, -out), (condition, otherwise, -out), (then, otherwise, -out)
                continue
            clauses += [(-out, arg) for arg in args]
            if gate[0] == AND:
                clauses.append((out, *[-arg for arg in args]))
        return clauses

    def state(self, cells: Sequence[Integer], true: Container[int | None]) -> State:
        """The cells' values in a solver's model. Inputs that it never saw are false, which breaks no implication."""
        return tuple(cell.values[sum(self.names.get(each) in true for each in cell.thresholds[1:])] for cell in cells)


def implied(circuit: Circuit, roots: Iterable[Literal], done: set[Literal]) -> list[tuple[int, ...]]:
    """Only the clauses that say what these literals imply (Plaisted and Greenbaum), with gate numbers as names. Leaves
    out the literals that are `done`, and adds the others to those."""
    clauses: list[tuple[int, ...]] = []
    stack = list(roots)
    while stack:
        if (literal := stack.pop()) in done:
            continue
        done.add(literal)
        gate = circuit.gates[abs(literal)]
        if gate[0] == IF:
            condition, then, otherwise = gate[1:] if literal > 0 else (gate[1], -gate[2], -gate[3])
            clauses += (-literal, -condition, then), (-literal, condition, otherwise), (-literal, then, otherwise)
            stack += condition, -condition, then, otherwise
        elif literal > 0:
            for arg in gate[1:]:
                clauses.append((-literal, arg))
                stack.append(arg)
        elif gate[0] == AND:
            clauses.append(clause := (-literal, *map(neg, gate[1:])))
            stack += clause[1:]
        else:  # an input always implies its argument
            stack.append(-literal)
    return clauses
