"""The interface through which the generic checker learns what a user has changed in a built-in protocol.

Users copy a one-file model of Kafka (the original) and edit the copy. The checker compares the two for three purposes:
to reuse the original's proofs, to blame a counterexample on an edited line, and to notice an edit that makes an
invariant hold only by changing the assumptions, for example by forbidding crashes. `_kafka/machine/` implements this
interface.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple
from typing import Protocol as Interface

from tidegauge.checker.spec._internal.guesses import Aids, LemmaTemplate
from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.protocol import Protocol, State, Step


class ChangedAssumption(NamedTuple):
    """A way in which an action may change the assumptions. It really does so if any state satisfies `states`.

    `description` completes the sentence "This lets the action …".
    """

    action: str
    variable: str
    description: str
    place: SourceLocation
    states: Expr
    is_remote: bool = False  # The action uses a variable of another node.
    # It does so like the original's steps that model a request and its response as one. A spec declares this with
    # `ACTION:merged-request`.
    is_merged: bool = False


class Shortcut(NamedTuple):
    """An action that keeps a rule in the original only because some states are unreachable there.

    The rules keep an edit from hiding a loss. For example, no step may take back an ISR request that is in flight. The
    original forgets a request once it must be outdated, but an edit elsewhere could keep it valid for longer. A spec
    can accept such a breach by listing it under its key `restricts`.
    """

    action: str
    variable: str
    what: str  # completes "lets the action …"
    #: Each of the action's steps in the copy, with the states from which it breaks the rule.
    breaches: Sequence[tuple[Step, Expr]]
    #: The rule as a Python function of the states before and after a step, for a proof for all sizes.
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
    """A step of a trace at which the copy behaves differently from the original.

    In the original, step `number` would lead to `original_successor`, which is the state before the step if the step is
    disabled there. `guards` are the conditions in which the two differ. A new action has an entry in `details` for each
    line that changes the state.
    """

    number: int
    place: SourceLocation
    original_successor: State | None  # None if the initial state differs
    text: str = ""
    guards: tuple[Expr, ...] = ()
    details: tuple[Deviation, ...] = ()


class Assumptions(Interface):
    """What a copy assumes of the disk and the network."""

    def broker_variables(self) -> list[str]:
        """Return the variables that the edit adds to a broker, as the spec's key `durable` names them."""

    def durable_variables(self) -> list[str]:
        """Return the new broker variables that a crash keeps or reads."""

    def crash_blocking_states(self) -> dict[str, Expr]:
        """Return for each broker the states in which its own new variables keep it from crashing."""

    def crash_actions(self) -> set[str]:
        """Return the actions that stop a broker uncleanly."""

    def election_actions(self) -> set[str]:
        """Return the actions that begin a leader epoch."""

    def message_kinds(self) -> list[str]: ...

    def lossless_kinds(self) -> list[str]:
        """Return the kinds of message that always arrive."""

    def dropped_kinds(self) -> list[str]:
        """Return the kinds of message that are dropped when their receiver crashes."""

    def per_pair(self) -> dict[str, int]:
        """Return the most messages in flight from one sender to one receiver, for each kind that has such a limit."""


class Edits(Interface):
    """A user's copy, compared with its original. A proof may add history variables, which record past leader epochs."""

    #: Identifies the original among the shipped machines, for cache keys.
    original_name: str
    #: The original's proof that it can recover from faults. It is checked again for the copy.
    recovery_proof_file: Path
    #: Counterexamples to deliberately broken versions of the original, which are replayed on the copy.
    mutant_runs_file: Path
    #: Runs that lose a record if the leader commits without replica C. Any number of replicas can play B or C.
    lagging_replica_runs: Sequence[tuple[str, ...]]

    def instantiations_file(self, any_cluster: bool, has_history: bool = False) -> Path:
        """Return the file with the quantifier instances of the original's proof for all sizes, which are tried
        first.
        """

    def in_any_cluster(self) -> ProtocolSource | None:
        """Return the copy with the number of replicas and min ISR left symbolic too, if its original supports that."""

    def with_auxiliaries(self, auxiliaries: Aids) -> ProtocolSource:
        """Return the copy with auxiliary lemmas and history variables. Nothing but a proof may use the result."""

    def reads_history(self) -> bool:
        """Return whether the copy's lemmas or definitions read history variables, and so are usable only with them."""

    def can_use_history(self) -> bool:
        """Return whether the original has history variables, and the copy has new messages or variables to relate
        to them.
        """

    def without_steps_of(self, actions: Collection[str]) -> ProtocolSource:
        """Return the copy without the steps of these actions, except for crashes, so that it is quicker to build."""

    def changed_assumption(self, fixed: Collection[str]) -> str:
        """Return a message if the copy has the original's assumption on crashes at these bounds, but not in any
        cluster.

        The bounds in `fixed` keep their values.
        """

    def crash_line(self) -> SourceLocation:
        """Return the line at which the copy edits the original's crash."""

    def unchanged_actions(self) -> Collection[str]:
        """Return the actions that have the same steps at these bounds as an original whose encoding the tests
        verify.
        """

    def as_written(self) -> Protocol:
        """Return the copy without Kafka's properties and lemmas, which is quicker to build."""

    def with_action_at(self, location: SourceLocation) -> Protocol:
        """Return `as_written` with the steps of only the action whose function contains this line, if there is one."""

    def variables(self) -> Collection[str]:
        """Return the variables that a `ChangedAssumption` can name."""

    def actions(self) -> Collection[str]:
        """Return the actions that run an edited line, even if that makes no difference at these bounds."""

    def new_actions(self) -> Collection[str]: ...

    def largest_number(self) -> int:
        """Return the largest constant in the edited lines, the new bounds and the new domains."""

    def fault_model(self) -> Assumptions: ...

    def with_lossy_messages(self, kinds: Collection[str]) -> ProtocolSource:
        """Return the copy on a network that loses these kinds of message."""

    def with_one_more_per_pair(self) -> ProtocolSource:
        """Return the copy with each `per_pair` limit raised by one. An extra bound records that in its stored
        traces.
        """

    def lemma_templates(self) -> list[LemmaTemplate]:
        """Return the templates from which lemmas about the edit may be guessed."""

    def terms_in(self, lemma: str) -> list[str]:
        """Return the definitions that a built-in lemma uses and that the copy may replace with its own."""

    def plain_history(self) -> Expr:
        """Return the condition that the history variables only repeat the copy's own variables."""

    def history(self, state: State, /) -> Mapping[str, str]:
        """Return what a report should call each history variable in a state."""

    def assumption_changes(self) -> Iterator[ChangedAssumption]:
        """Yield the ways in which a step of the copy may change the assumptions."""

    def list_shortcuts(self) -> Iterator[Shortcut]:
        """Yield the original's shortcuts that an edit of another action could make unsafe."""

    def affects_assumptions(self, variable: str) -> bool:
        """Return whether writing this variable differently may change the assumptions, as for the counter of a
        bound.
        """

    def responsible_edit(self, action: str, location: SourceLocation | None) -> SourceLocation:
        """Return the edited line that is behind a difference that shows at this location."""

    def is_edited(self, location: SourceLocation) -> bool: ...

    def diff(self, location: SourceLocation) -> Iterator[str]:
        """Yield the edit at a line of the copy, as lines that begin with `-` or `+`."""

    def quote(self, places: Collection[SourceLocation]) -> list[str]:
        """Return these lines of a new action with the conditions above them, as lines that begin with `+`."""

    def find_deviations(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        """Yield each edit by which a step of a trace departs from the original."""

    def removed_actions_enabled_in(self, state: State) -> list[str]:
        """Return the actions that the original can take in a state, and that the copy has removed."""
