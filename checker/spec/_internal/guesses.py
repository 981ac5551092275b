"""What lemmas may be guessed about, and a guess as a formula and as Python."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Final, NamedTuple

from tidegauge.model.language import expr as ex

PASTE: Final = "These lemmas were guessed. To keep them, paste them above the list of actions:"


class Aids(NamedTuple):
    """What a machine's proof has beyond its file: the history of epochs, and the source of guessed lemmas."""

    has_history: bool = False
    guesses: str = ""


NO_AIDS: Final = Aids()


class Atom(NamedTuple):
    """A comparison as Python, and its negation. One that `is_new` is about something that the edit has added. One that
    `lasts` is a fact about the history that stays true by itself, and is never negated."""

    true: str
    false: str
    is_new: bool
    lasts: bool = False

    @property
    def is_fixed(self) -> bool:
        """Whether it reads only the fields of a message."""
        return "state" not in self.true


@dataclass(frozen=True, eq=False)
class Subject:
    """Such as a kind of message. An instance is one message: whether it is there, and the value of each atom.
    `contexts` are the atoms that may be a clause's premise. `source` is a lemma, with `{}` for its clauses."""

    imports: Mapping[str, str]  # the module of each name that a lemma may use
    source: str
    atoms: Sequence[Atom]
    contexts: Sequence[int]
    instances: Sequence[tuple[ex.Expr, Sequence[ex.Expr]]]
    has_pairs: bool = True  # whether a clause may have two literals
    to_itself: int | None = None  # the atom that a message's sender is its receiver


@dataclass(frozen=True, eq=False)
class Guess:
    """Of every instance: if the `context` holds, so does one of the `literals`, each an atom and a truth value."""

    subject: Subject
    context: int | None
    literals: tuple[tuple[int, bool], ...]

    @cached_property
    def lasts(self) -> bool:
        """Whether only the sending of a message can break it."""
        atoms = (self.subject.atoms[at] for at, _ in self.clause)
        return all(each.lasts or each.is_fixed for each in atoms)

    @property
    def rank(self) -> tuple[int, bool, bool]:
        return len(self.literals), not self.lasts, self.context is not None

    @property
    def spares_steps(self) -> bool:
        """Whether it says that no broker sends the message to itself. Such steps are the hardest for all sizes."""
        return self.clause == ((self.subject.to_itself, False),)

    @property
    def is_of_use(self) -> bool:
        if any(self.subject.atoms[at].lasts and not sign for at, sign in self.literals):
            return False
        atoms = [at for at, _ in self.literals]
        return self.context not in atoms and any(self.subject.atoms[at].is_new for at in atoms)

    @property
    def clause(self) -> tuple[tuple[int, bool], ...]:
        return self.literals if self.context is None else ((self.context, False), *self.literals)

    @cached_property
    def expr(self) -> ex.Expr:
        return self.about(self.subject.instances)

    def about(self, instances: Iterable[tuple[ex.Expr, Sequence[ex.Expr]]]) -> ex.Expr:
        """Return what it says of some of its subject's instances."""
        return ex.conjunction(
            ex.disjunction(
                (ex.negate(premise), *(atoms[at] if sign else ex.negate(atoms[at]) for at, sign in self.clause))
            )
            for premise, atoms in instances
        )

    @property
    def text(self) -> str:
        atoms = self.subject.atoms
        return " or ".join(atoms[at].true if sign else atoms[at].false for at, sign in self.clause)


def as_source(guesses: Sequence[Guess]) -> str:
    """The imports, one lemma for each subject, and how to list them."""
    lemmas = []
    for subject in dict.fromkeys(each.subject for each in guesses):
        margin = next(each for each in subject.source.splitlines() if "{}" in each).partition("{}")[0]
        clauses = (f"({each.text})" for each in guesses if each.subject is subject)
        lemmas.append(subject.source.replace("{}", f"\n{margin}and ".join(clauses)))
    source = "\n\n\n".join(lemmas)
    used: dict[str, list[str]] = {}
    for name, module in sorted(guesses[0].subject.imports.items(), key=lambda each: each[::-1]):
        if re.search(rf"\b{name}\b", source):
            used.setdefault(module, []).append(name)
    imports = "\n".join(f"from {module} import {', '.join(names)}" for module, names in used.items())
    listed = ", ".join(re.findall(r"(?m)^def (guessed_[^(]*)", source))
    return f"{imports}\n\n\n{source}\n\n\n# lemmas=[{listed}]"
