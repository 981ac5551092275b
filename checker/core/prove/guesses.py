"""Templates for guessing lemmas, and the guesses themselves as formulas and as Python source.

When a user adds messages or variables to the model of Kafka, the built-in lemmas say nothing about them, and induction
may fail. `kafka` then builds templates, and `heuristics/learn/` selects guesses such as "every request in flight has
`request.epoch <= state.epoch`". The report prints the selected guesses for the user to paste.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Final, NamedTuple

from tidegauge.model.language import expr as ex

PASTE_INSTRUCTION: Final = "These lemmas were guessed. To keep them, paste them above the list of actions:"


class Auxiliaries(NamedTuple):
    """What a proof adds to the user's file: history variables that record past epochs, and guessed lemmas as source."""

    has_history: bool = False
    guesses: str = ""


NO_AUXILIARIES: Final = Auxiliaries()


class Atom(NamedTuple):
    """A comparison from which guesses are built, as Python source.

    It `is_new` if it mentions something that the user has added. It `is_stable` if it is a fact about the history that
    stays true once it is true. It `is_about_records` if it says that a copy of records is committed. Neither kind of
    fact is ever negated. It `is_premise` if it says that a step has set a new variable, or that a broker is still in a
    message's epoch. What that step's guards said may then still hold.
    """

    source: str
    negated_source: str
    is_new: bool
    is_stable: bool = False
    is_about_records: bool = False
    is_premise: bool = False

    @property
    def reads_only_message(self) -> bool:
        """Whether the atom uses only a message's own fields. A lemma reaches all else through `state` or `own`."""
        return not re.search(r"\bown\.|state", self.source)


@dataclass(frozen=True, eq=False)
class LemmaTemplate:
    """The material for guesses about one subject, such as a kind of message.

    An instance is one possible message: the condition that it is in flight, and the value of each atom for it.
    `contexts` has the indices of the atoms that may be a guess's premise. `source` is a lemma with `{}` for its
    clauses.
    """

    imports: Mapping[str, str]  # the module of each name that a lemma may use
    source: str
    atoms: Sequence[Atom]
    contexts: Sequence[int]
    instances: Sequence[tuple[ex.Expr, Sequence[ex.Expr]]]
    allows_two_literals: bool = True
    self_send_atom: int | None = None  # the atom that a message's sender is its receiver

    def with_single_atoms(self) -> LemmaTemplate:
        """Return the template whose guesses say one thing, everywhere or under a premise."""
        contexts = [index for index, atom in enumerate(self.atoms) if atom.is_premise]
        return replace(self, contexts=contexts, allows_two_literals=False)


@dataclass(frozen=True, eq=False)
class Guess:
    """The claim that in every instance where the `context` atom holds, one of the `literals` holds.

    A literal is the index of an atom and the truth value that the atom should have.
    """

    template: LemmaTemplate
    context: int | None
    literals: tuple[tuple[int, bool], ...]

    @cached_property
    def is_stable(self) -> bool:
        """Whether only the sending of a message can break the guess."""
        atoms = (self.template.atoms[index] for index, _ in self.clause)
        return all(atom.is_stable or atom.reads_only_message for atom in atoms)

    @property
    def complexity(self) -> tuple[int, int, bool, bool]:
        """A sort key that prefers short guesses, then stable guesses, and then guesses without a context.

        A fact about records says much. So it comes first if it stands alone, and last as a part of a clause.
        """
        has_fact = any(self.template.atoms[index].is_about_records for index, _ in self.literals)
        rank = -has_fact if len(self.clause) == 1 else has_fact
        return len(self.literals), rank, not self.is_stable, self.context is not None

    @property
    def is_worth_trying(self) -> bool:
        """Whether the guess is about something new, negates no stable atom, and does not repeat its context."""
        negated_atoms = (self.template.atoms[index] for index, is_positive in self.literals if not is_positive)
        if any(atom.is_stable or atom.is_about_records for atom in negated_atoms):
            return False
        atoms = [index for index, _ in self.literals]
        is_new = any(self.template.atoms[index].is_new for index in atoms)
        has_new_premise = self.context is not None and self.template.atoms[self.context].is_premise
        return self.context not in atoms and (is_new or has_new_premise)

    @property
    def clause(self) -> tuple[tuple[int, bool], ...]:
        """The guess as one disjunction: "the context implies a or b" becomes "not the context, or a, or b"."""
        return self.literals if self.context is None else ((self.context, False), *self.literals)

    @cached_property
    def expr(self) -> ex.Expr:
        return self.formula_for(self.template.instances)

    def formula_for(self, instances: Iterable[tuple[ex.Expr, Sequence[ex.Expr]]]) -> ex.Expr:
        """Return what the guess says of some of its template's instances."""
        return ex.conjunction(
            ex.disjunction(
                (
                    ex.negate(premise),
                    *(atoms[index] if is_positive else ex.negate(atoms[index]) for index, is_positive in self.clause),
                )
            )
            for premise, atoms in instances
        )

    @property
    def text(self) -> str:
        atoms = self.template.atoms
        return " or ".join(
            atoms[index].source if is_positive else atoms[index].negated_source for index, is_positive in self.clause
        )


def guesses_as_source(guesses: Sequence[Guess]) -> str:
    """Return Python source with the imports, one lemma for each template, and a comment on how to list the lemmas."""
    lemmas = []
    for template in dict.fromkeys(guess.template for guess in guesses):
        indent = next(line for line in template.source.splitlines() if "{}" in line).partition("{}")[0]
        clauses = (f"({guess.text})" for guess in guesses if guess.template is template)
        lemmas.append(template.source.replace("{}", f"\n{indent}and ".join(clauses)))
    source = "\n\n\n".join(lemmas)
    names_by_module: dict[str, list[str]] = {}
    # All templates offer the same imports. Sort them by module, and keep those that the lemmas use.
    for name, module in sorted(guesses[0].template.imports.items(), key=lambda entry: entry[::-1]):
        if re.search(rf"\b{name}\b", source):
            names_by_module.setdefault(module, []).append(name)
    imports = "\n".join(f"from {module} import {', '.join(names)}" for module, names in names_by_module.items())
    lemma_names = ", ".join(re.findall(r"(?m)^def (guessed_[^(]*)", source))
    return f"{imports}\n\n\n{source}\n\n\n# lemmas=[{lemma_names}]"
