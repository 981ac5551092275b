"""What the checker asks about an edited copy of a shipped protocol."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple
from typing import Protocol as Interface

from tidegauge.checker.spec._internal.guesses import Aids, Subject
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.protocol import Protocol, State, Step


class Weakening(NamedTuple):
    """It is one if any state satisfies `states`. `what` completes "lets the action …"."""

    action: str
    variable: str
    what: str
    place: SourceLocation
    states: Expr
    is_remote: bool = False  # it uses another actor's variable
    is_merged: bool = False  # it does so as the original's merged requests do, so `ACTION:merged-request` declares it


class Shortcut(NamedTuple):
    """An action that keeps a rule in the original only because some states are unreachable there."""

    action: str
    variable: str
    what: str  # completes "lets the action …"
    #: Each of the action's steps in the copy, with the states from which it breaks the rule.
    breaches: Sequence[tuple[Step, Expr]]
    #: The rule as an unstaged invariant of a step, for a proof for all sizes.
    rule: PredicateFunction
    #: A step need not keep the rule if it satisfies this from every state, reachable or not.
    exemption: PredicateFunction
    #: The names of the lemmas to try first.
    lemmas: Sequence[str]
    #: A lemma that only this shortcut needs, and that the proof of the invariants therefore lacks.
    further_lemma: PredicateFunction | None

    @property
    def name(self) -> str:
        """What declares it under `restricts`."""
        return f"{self.action}:{self.variable}"


class Deviation(NamedTuple):
    """Under the original, step `number` would lead to `usual`: the state before it, if it cannot be taken. `guards` are
    the conditions in which the two differ. A new action has `details`: one for each line that changes the state."""

    number: int
    place: SourceLocation
    usual: State | None  # None if the initial state differs
    text: str = ""
    guards: tuple[Expr, ...] = ()
    details: tuple[Deviation, ...] = ()


class Assumptions(Interface):
    """What a copy assumes of the disk and the network."""

    def broker_variables(self) -> list[str]:
        """The new ones, as `durable` names them."""

    def on_disk(self) -> list[str]:
        """Those of them that a crash keeps or reads."""

    def without_crash(self) -> dict[str, Expr]:
        """By broker, the states in which its own new variables allow it no crash."""

    def crashes(self) -> set[str]:
        """The actions that stop a broker uncleanly."""

    def elections(self) -> set[str]:
        """The actions that begin a leader epoch."""

    def message_kinds(self) -> list[str]: ...

    def lossless(self) -> list[str]:
        """The kinds of message that always arrive."""

    def dropped_kinds(self) -> list[str]:
        """Those that a crash drops on their way to its broker."""

    def per_pair(self) -> dict[str, int]:
        """By kind, for those that have such a limit, the most messages in flight from one sender to one receiver."""


class Edits(Interface):
    #: Identifies the original among the shipped machines, for cache keys.
    original_name: str
    #: The file with the original's plans of recovery. They are checked like any others.
    sketch: Path
    #: The file with the runs that refute the original's mutants. They are only replayed.
    mined: Path
    #: Runs that lose a record if the leader commits without C. Any number of replicas can play B or C.
    lagging: Sequence[tuple[str, ...]]

    def records(self, any_cluster: bool, has_history: bool = False) -> Path:
        """The file with what the original's proof for all sizes needs. That is only tried first."""

    def in_any_cluster(self) -> ProtocolSource | None:
        """The copy with a symbolic form in which the cluster is unknown too, if its original has one."""

    def with_aids(self, aids: Aids) -> ProtocolSource:
        """The copy as a proof with these aids has it. Nothing but a proof may use that."""

    def reads_history(self) -> bool:
        """Whether the copy's lemmas or terms need the history of epochs. Without it, the copy then has none."""

    def can_use_history(self) -> bool:
        """Whether its original has that history, and it has new messages or variables for the history to explain."""

    def without_steps_of(self, actions: Collection[str]) -> ProtocolSource:
        """The copy without the steps of these actions, unless they are crashes. It is quicker to stage."""

    def changed_assumption(self, fixed: Collection[str]) -> str:
        """Say so if it has the original's assumption on crashes at these bounds, but not in its form for any cluster.
        The bounds in `fixed` keep their values."""

    def crash_line(self) -> SourceLocation:
        """The edit of the original's crash."""

    def like_the_original(self) -> Collection[str]:
        """The actions that have the steps of an original which the tests audit, at these bounds."""

    def as_written(self) -> Protocol:
        """The copy without Kafka's properties and lemmas, which is quicker to stage."""

    def with_action_at(self, place: SourceLocation) -> Protocol:
        """`as_written`, with the steps of only the action whose own function has this line, if one does."""

    def variables(self) -> Collection[str]:
        """Those that a weakening can name."""

    def actions(self) -> Collection[str]:
        """Those that run an edited line, even if that makes no difference at these bounds."""

    def new_actions(self) -> Collection[str]: ...

    def largest_number(self) -> int:
        """Of those in the edited lines, the new bounds and the new domains."""

    def world(self) -> Assumptions: ...

    def losing(self, kinds: Collection[str]) -> ProtocolSource:
        """The copy on a network that loses these kinds of message."""

    def with_one_more_per_pair(self) -> ProtocolSource:
        """The copy with each `per_pair` raised by one. It has a further bound, by which its traces are reopened."""

    def subjects(self) -> list[Subject]:
        """What lemmas may be guessed about."""

    def terms_in(self, lemma: str) -> list[str]:
        """Those in a shipped lemma that the copy can restate."""

    def plain_history(self) -> Expr:
        """Where the variables that proofs add only repeat the copy's own."""

    def history(self, state: State, /) -> Mapping[str, str]:
        """What to call each of those variables in a state."""

    def weakenings(self) -> Iterator[Weakening]:
        """The ways in which a step of the copy may change the question."""

    def list_shortcuts(self) -> Iterator[Shortcut]:
        """Yield the original's shortcuts that an edit of another action could make unsafe."""

    def is_of_the_question(self, variable: str) -> bool:
        """Whether another effect on this variable may be such a way, as for a bound's counter or a history."""

    def line(self, action: str, place: SourceLocation | None) -> SourceLocation:
        """The edit behind a difference that shows at this line."""

    def is_edited(self, place: SourceLocation) -> bool: ...

    def diff(self, place: SourceLocation) -> Iterator[str]:
        """The edit at a line of the copy, as lines that begin with `-` or `+`."""

    def quote(self, places: Collection[SourceLocation]) -> list[str]:
        """These lines of a new action with the conditions above them, as lines that begin with `+`."""

    def causes(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        """Each edit by which a step of a trace departs from the original."""

    def lacking(self, state: State) -> list[str]:
        """The actions that the copy has removed, of those that the original can take in a state."""
