"""Translates the gates of a circuit to the clauses that the SAT solvers in `sat.py` and `in_order.py` take.

A clause is a tuple of literals, one of which must be true. For the gate `g = a AND b`, `Clauses` gives all of (-g, a),
(-g, b) and (g, -a, -b), so that a model has the right value for every gate. `implied` gives only the first two where g
must be true, and the third where g must be false. That is enough to show that there is no model.

A gate is a tuple of its kind and its arguments. Beside AND and IF there is INPUT, a free variable that implies its one
argument. Inputs encode integers by thresholds, where "x >= 2" implies "x >= 1".
"""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from operator import neg

from tidegauge.checker.core.prove.circuit import AND, IF, Circuit, Integer, Literal
from tidegauge.model.language.protocol import State


class Clauses:
    """The Tseitin encoding of a circuit, made on demand. Each gate is translated at most once.

    `names` maps a literal of the circuit to the solver's literal. The solver's variables are numbered without gaps.
    """

    def __init__(self, circuit: Circuit) -> None:
        self._circuit = circuit
        self.names: dict[Literal, int] = {}

    def below(self, root: Literal) -> list[tuple[int, ...]]:
        """Return the clauses that define a literal, except those returned earlier."""
        names = self.names
        gates = self._circuit.gates
        new_gates = set()
        stack = [root]
        while stack:
            number = abs(stack.pop())
            if number not in names and number not in new_gates:
                new_gates.add(number)
                stack += gates[number][1:]

        clauses: list[tuple[int, ...]] = []
        for number in sorted(new_gates):  # a gate's arguments have lower numbers, so they are named before it
            output = len(names) // 2 + 1  # each variable has two entries, one for each sign
            names[number] = output
            names[-number] = -output
            gate = gates[number]
            args = [names[arg] for arg in gate[1:]]
            if gate[0] == IF:
                condition, then, otherwise = args
                # The third clause of each line is redundant, but it helps unit propagation.
                clauses += (-condition, -then, output), (condition, -otherwise, output), (-then, -otherwise, output)
                clauses += (-condition, then, -output), (condition, otherwise, -output), (then, otherwise, -output)
                continue
            # Both an AND and an INPUT imply their arguments. Only an AND also follows from them.
            clauses += [(-output, arg) for arg in args]
            if gate[0] == AND:
                clauses.append((output, *[-arg for arg in args]))
        return clauses

    def state(self, cells: Sequence[Integer], true: Container[int | None]) -> State:
        """Read the value of each state variable (`cells`) from a model, which is given as the literals that are `true`.

        The number of a variable's true thresholds is the index of its value. An input that the solver never saw counts
        as false, which breaks no implication between thresholds.
        """
        # The first threshold, "at least the lowest value", is always true and so is not counted.
        return tuple(
            cell.values[sum(self.names.get(threshold) in true for threshold in cell.thresholds[1:])] for cell in cells
        )


def implied(circuit: Circuit, roots: Iterable[Literal], done: set[Literal]) -> list[tuple[int, ...]]:
    """Return only the clauses that say what the `roots` imply (the encoding of Plaisted and Greenbaum).

    The solver's literals are those of the circuit. Literals in `done` are skipped, and the others are added to it.
    """
    clauses: list[tuple[int, ...]] = []
    stack = list(roots)
    while stack:
        if (literal := stack.pop()) in done:
            continue
        done.add(literal)
        gate = circuit.gates[abs(literal)]
        if gate[0] == IF:
            # The negation of a choice is the choice between the negated branches.
            condition, then, otherwise = gate[1:] if literal > 0 else (gate[1], -gate[2], -gate[3])
            clauses += (-literal, -condition, then), (-literal, condition, otherwise), (-literal, then, otherwise)
            stack += condition, -condition, then, otherwise
        elif literal > 0:  # a true AND or INPUT implies each argument
            for arg in gate[1:]:
                clauses.append((-literal, arg))
                stack.append(arg)
        elif gate[0] == AND:  # a false AND has a false argument
            clause = (-literal, *map(neg, gate[1:]))
            clauses.append(clause)
            stack += clause[1:]
        else:  # a false INPUT implies nothing, but the clause of the true one keeps the thresholds in order
            stack.append(-literal)
    return clauses
