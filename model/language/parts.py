"""The data classes that make up a `Protocol`, which is what the checker's searches and proofs read.

`staging` builds them by running a model's functions on symbolic values. The variables are flattened into cells, each
holding one integer code, so a state is a tuple of integers. An action becomes one step for each choice of its
arguments. For example, `acquire(client=A)` has the guard `holder == none` and an update that sets the cell `holder` to
A. A field named `place` is a line in the model's source. The module `protocol` re-exports most of these classes.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Container, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple, TypeAlias

from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.calls.roles import DerivedAction, StepRole
from tidegauge.model.language.domains import (
    Key,
    Part,
    Path,
    Record,
    Scalar,
    Scalarset,
)
from tidegauge.model.language.expr import TRUE, Expr, conjunction, read
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.messages.messages import Kind
from tidegauge.model.language.sequence_diagram import StepDrawer
from tidegauge.model.language.values.subsets import Subsets

State: TypeAlias = tuple[int, ...]

#: Returns the sentence for a step. It takes the states before and after, and the arguments by name, as plain values.
Describer: TypeAlias = "Callable[..., str]"

_BUILT_IN = " (built in)"  # no Python function can have a name that ends so


@dataclass(frozen=True, slots=True)
class Cell:
    """One scalar of the state, such as `replicas[A].epoch`. Its number is its index in the state's tuple."""

    number: int
    path: Path
    domain: Scalar

    def read(self) -> Expr:
        return read(self.number, self.domain.sort, self.domain.low, self.domain.high)


@dataclass(frozen=True, slots=True)
class Condition:
    """One conjunct of a guard, and the line that requires it. `formula` keeps what it was made of, if that is known."""

    expr: Expr
    place: SourceLocation | None
    formula: Formula | None = field(default=None, compare=False, repr=False)


@dataclass(frozen=True, slots=True)
class Choice:
    """A condition on which an action branches, for coverage reports.

    `site` tells it from other branches on the same line, by the bytecode offset and the number of the case.
    """

    expr: Expr
    place: SourceLocation | None
    site: tuple[int, int]


class Branch(NamedTuple):
    """One side of a test in a user's file. It is the same at any bounds, and for any arguments of the step."""

    place: SourceLocation
    offset: int  # in the bytecode, which tells apart the tests on one line
    is_true: bool


@dataclass(frozen=True, slots=True)
class Update:
    """The new value of one cell.

    `proved` says that interval analysis shows the value to be in the cell's domain. Otherwise every back end checks
    that whenever the step is taken.
    """

    cell: int
    value: Expr
    place: SourceLocation | None
    proved: bool
    #: Conditions under which `value` is outside the domain only to signal a model error, each with its text.
    errors: tuple[tuple[Expr, str], ...] = field(default=(), compare=False, repr=False)
    #: For each of the `errors`, the cell that it is about and its line.
    _sites: tuple[tuple[int, SourceLocation | None], ...] = field(default=(), compare=False, repr=False)


@dataclass(frozen=True, slots=True)
class Step:
    """An action with fixed `arguments`, which are codes in the order of the action's parameters.

    If the action is fair only under a condition, `fair_where` is that condition. `choices` are the step's branches.
    """

    number: int
    action: str
    arguments: tuple[int, ...]
    guard: tuple[Condition, ...]
    updates: tuple[Update, ...]
    fair_where: Expr = TRUE
    choices: tuple[Choice, ...] = field(default=(), compare=False, repr=False)
    #: Each branch that the step may take, with the states in which it does if it is enabled.
    _branches: tuple[tuple[Branch, Expr], ...] = field(default=(), compare=False, repr=False, kw_only=True)
    #: The cell and the line of each change that a later assignment replaced.
    _overwritten: tuple[tuple[int, SourceLocation | None], ...] = field(
        default=(), compare=False, repr=False, kw_only=True
    )

    @property
    def enabled(self) -> Expr:
        """The whole guard."""
        return conjunction(condition.expr for condition in self.guard)

    def expressions(self) -> Iterator[Expr]:
        """What its guard and its updates consist of."""
        yield from (condition.expr for condition in self.guard)
        yield from (update.value for update in self.updates)


@dataclass(frozen=True, slots=True)
class Parameter:
    """One parameter of an action, and what it ranges over."""

    name: str
    domain: Scalar


class Fairness(enum.Enum):
    """The fairness of an action that the system takes by itself: it is eventually taken if it stays enabled (weak), or
    if it is enabled infinitely often (strong)."""

    WEAK = "weak"
    STRONG = "strong"


@dataclass(frozen=True, slots=True)
class Action:
    """What the steps of one action have in common.

    `possible` is false if no choice of arguments makes sense at these bounds, as when a single replica has no peer.
    Such an action has no steps, and gets no warning that it is never enabled. `fairness` is None for an action that
    need never happen. Otherwise it applies to each choice of the parameters in `fair_each`, where None means all of
    them.
    """

    name: str
    parameters: tuple[Parameter, ...]
    possible: bool
    place: SourceLocation | None
    summary: str
    describe: Describer | None = field(default=None, compare=False)
    draws: StepDrawer | None = field(default=None, compare=False)
    fairness: Fairness | None = None
    fair_each: tuple[str, ...] | None = None
    #: The parameters that were declared as messages. Each has become one parameter for each key field: `m_ballot`.
    _messages: Mapping[str, Kind] = field(default_factory=dict, compare=False, repr=False, kw_only=True)
    # The fixed senders of the messages that it can send, such as "Server". Only pictures use them.
    _sender_names: frozenset[str] = field(default=frozenset(), compare=False, repr=False, kw_only=True)
    # Whether it is a fault, such as a crash, on which a recovery must not rely.
    _is_fault: bool = field(default=False, repr=False, kw_only=True)
    _by: Record | None = field(default=None, compare=False, repr=False, kw_only=True)  # the variables of its actor
    # What it stands for, if it stems from an action with `await`.
    _origin: DerivedAction | None = field(default=None, compare=False, repr=False, kw_only=True)
    # Whether it was copied from the shipped one-file model of Kafka.
    _is_copied: bool = field(default=False, compare=False, repr=False, kw_only=True)

    @property
    def _is_new(self) -> bool:
        """Whether a user wrote the action, so that the shipped lemmas were written without it in mind."""
        return not (self._is_copied or (self.place and self.place.is_ours))

    @property
    def _role(self) -> StepRole | None:
        return self._origin.role if self._origin else None

    @property
    def _is_repetition(self) -> bool:
        return self._role is not None and self._role.is_repetition

    @property
    def _is_derived(self) -> bool:
        """Whether it stands for a part of an action with `await`, or for the loss of a call. It need never run."""
        return self._role not in (None, StepRole.PROMPT) or any(kind.is_derived for kind in self._messages.values())

    def waited_for(self, step: Step) -> tuple[int, ...]:
        """Return the arguments to which fairness applies. Steps that agree on them share one fairness constraint."""
        pairs = zip(self.parameters, step.arguments, strict=True)
        return tuple(code for parameter, code in pairs if self.fair_each is None or parameter.name in self.fair_each)


@dataclass(frozen=True, slots=True)
class Situation:
    """A condition that must be reached for an invariant to be put to the test, and the bound to raise if it is not."""

    formula: Formula
    place: SourceLocation | None
    summary: str
    bound: str

    @property
    def expr(self) -> Expr:
        return self.formula.expr


@dataclass(frozen=True, slots=True)
class Predicate:
    """An invariant (must be true in every reachable state) or a witness (must be true in some)."""

    name: str
    formula: Formula
    place: SourceLocation | None
    summary: str
    situations: tuple[Situation, ...] = field(default=(), kw_only=True, compare=False, repr=False)

    @property
    def expr(self) -> Expr:
        return self.formula.expr

    @property
    def _is_built_in(self) -> bool:
        return self.place is not None and self.place.is_ours

    @property
    def _declared_name(self) -> str:
        """The name before any renaming by `_avoid_names`."""
        return self.name.removesuffix(_BUILT_IN)

    def _avoid_names(self, names: Container[str]) -> Predicate:
        """Rename a built-in lemma if its name is taken. Otherwise each new lemma could break some user's project."""
        if self._is_built_in and self.name in names:
            return replace(self, name=self.name + _BUILT_IN)
        return self


class Course(enum.Enum):
    """The temporal operator of a liveness property, which says how runs must meet the goal."""

    ALWAYS_REACHABLE = "always reachable"  # from every state some path leads to it, whether or not a run takes it
    LEADS_TO = "leads to"  # after the premise, sooner or later
    ALWAYS_EVENTUALLY = "always eventually"  # again and again
    EVENTUALLY_ALWAYS = "eventually always"  # from some moment on for ever


@dataclass(frozen=True, slots=True)
class LivenessProperty(Predicate):
    """A liveness property, whose `formula` is the goal.

    A counterexample ends in a state that misses the goal: either the goal is unreachable from there, or a fair run
    returns there infinitely often. An `undisturbed` property applies only to runs that eventually take only fair steps.
    """

    course: Course
    premise: Formula | None = None
    undisturbed: bool = False
    further: tuple[LivenessProperty, ...] = ()

    @property
    def conjuncts(self) -> tuple[LivenessProperty, ...]:
        """What has to hold, each by itself: this goal and the `further` ones, such as one for each replica."""
        return (replace(self, further=()), *self.further) if self.further else (self,)

    @property
    def wants_fairness(self) -> bool:
        """Whether it is about fair runs, and not only about reachability."""
        return self.course is not Course.ALWAYS_REACHABLE


@dataclass(frozen=True, slots=True)
class Permutation:
    """A renaming of interchangeable individuals (a scalarset), for symmetry reduction. Member `i` becomes
    `image[i]`.
    """

    scalarset: str
    image: tuple[int, ...]

    def code(self, domain: Scalar, code: int) -> int:
        """What a value of `domain` becomes."""
        if isinstance(domain, Subsets):
            return domain.code_with(self.code(domain.element, member) for member in domain.members_of(code))
        base_domain = domain.without_none
        # A negative code is none, which names no individual.
        is_renamed = isinstance(base_domain, Scalarset) and base_domain.name == self.scalarset and code >= 0
        return self.image[code] if is_renamed else code

    def path(self, path: Path) -> Path:
        """Where the cell at `path` goes."""
        return Path(tuple(self._permute_part(part) for part in path.parts))

    def _permute_part(self, part: Part) -> Part:
        return Key(part.domain, self.code(part.domain, part.code)) if isinstance(part, Key) else part
