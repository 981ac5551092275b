"""What lemmas may be guessed about, and a guess as a formula and as Python."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

from tidegauge.model.language import expr as ex

PASTE: Final = "These lemmas were guessed, for one size. To try all sizes, paste them above the list of actions:"


class Atom(NamedTuple):
    """A comparison as Python, and its negation. One that `is_new` is about something that the edit has added."""

    true: str
    false: str
    is_new: bool


@dataclass(frozen=True, eq=False)
class Subject:
    """Such as a kind of message. An instance is one message: whether it is there, and the value of each atom.
    `contexts` are the atoms that may be a clause's premise. `source` is a lemma, with `{}` for its clauses."""

    imports: str
    source: str
    atoms: Sequence[Atom]
    contexts: Sequence[int]
    instances: Sequence[tuple[ex.Expr, Sequence[ex.Expr]]]
    has_pairs: bool = True  # whether a clause may have two literals


@dataclass(frozen=True, eq=False)
class Guess:
    """Of every instance: if the `context` holds, so does one of the `literals`, each an atom and a truth value."""

    subject: Subject
    context: int | None
    literals: tuple[tuple[int, bool], ...]

    @property
    def rank(self) -> tuple[int, bool]:
        return len(self.literals), self.context is not None

    @property
    def is_of_use(self) -> bool:
        atoms = [at for at, _ in self.literals]
        return self.context not in atoms and any(self.subject.atoms[at].is_new for at in atoms)

    @property
    def clause(self) -> tuple[tuple[int, bool], ...]:
        return self.literals if self.context is None else ((self.context, False), *self.literals)

    @cached_property
    def expr(self) -> ex.Expr:
        return ex.conjunction(
            ex.disjunction(
                (ex.negate(premise), *(atoms[at] if sign else ex.negate(atoms[at]) for at, sign in self.clause))
            )
            for premise, atoms in self.subject.instances
        )

    @property
    def text(self) -> str:
        atoms = self.subject.atoms
        return " or ".join(atoms[at].true if sign else atoms[at].false for at, sign in self.clause)


def as_source(guesses: Sequence[Guess]) -> str:
    """The imports, one lemma for each subject, and how to list them."""
    lemmas = [*dict.fromkeys(each.subject.imports for each in guesses)]
    for subject in dict.fromkeys(each.subject for each in guesses):
        margin = next(each for each in subject.source.splitlines() if "{}" in each).partition("{}")[0]
        clauses = (f"({each.text})" for each in guesses if each.subject is subject)
        lemmas.append(subject.source.replace("{}", f"\n{margin}and ".join(clauses)))
    source = "\n\n\n".join(lemmas)
    return f"{source}\n\n\n# lemmas=[{', '.join(re.findall(r'(?m)^def (guessed_[^(]*)', source))}]"
