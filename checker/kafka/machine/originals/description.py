"""The form in which a shipped machine is described to the checker. Verdicts rely on these descriptions.

The rest of the package asks for roles, such as "the crashes", and never for an action by its name. No role has a
default, and `test_originals.py` fails if a description leaves out a variable, an action or a shortcut.
"""

from __future__ import annotations

import enum
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cached_property, partial
from pathlib import Path
from typing import Any, Final, NamedTuple

from tidegauge.checker.spec.keys import (
    RESTRICTS,
    SHORTCUT,
)
from tidegauge.model import errors
from tidegauge.model.kafka.layout import Layout
from tidegauge.model.kafka.truncation.loading import load_policy
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.marks import PredicateFunction
from tidegauge.model.language.protocol import Cell

MACHINES_FOLDER: Final = Path(errors.__file__).parent / "machines"
#: The rule by which every machine's followers cut their logs after a change of leader.
MACHINE_POLICY: Final = "kip-279"
MAIN_INVARIANTS: Final = ("Durability", "Agreement")
#: Every copy gets this witness, without which its invariants are vacuous.
MAIN_WITNESS: Final = "RecordAcknowledged"
#: These can own a variable, or be an end (the sender or the receiver) of an original's message.
CONTROLLER: Final = "Controller"
HOLDER: Final = "the broker that it is stored with"
BROKERS: Final = "any broker"

#: The actions, of any original, that a recovery may need. `Recoverability` notices if a design holds one back for good.
#: It would not notice the same of a fault, a step of the network or the disk, a write, a fencing, a shrink or a stop.
RECOVERING_ACTIONS: Final = (
    *("become_leader", "follow", "advance_high_watermark"),
    *("ask_and_truncate", "fetch_diverging", "fetch_record", "fetch_nothing", "fetch_out_of_range", "restart_log"),
    *("propose_expansion", "controller_alters_isr", "controller_refuses_isr"),
    *("leader_learns_isr", "leader_replays_partition"),
    *("unfence", "unfence_and_elect", "register_cleanly", "register_uncleanly", "register_uncleanly_and_elect"),
)


class Role(enum.Enum):
    """What a variable stands for."""

    MEMORY = "memory"
    DISK = "disk"
    FLUSHED = "flushed"  # no crash cuts the log below it
    LOG_START = "log start"  # nor below this, and the entries below it are only padding
    CHECKPOINT = "checkpoint"  # a stop restores the high watermark from it
    DELETIONS = "deletions"  # the history of the records that the properties excuse
    MESSAGE = "message"
    HISTORY = "history"  # only the properties may read it
    CRASH_HISTORY = "crash history"  # the guard of a crash may read it too
    CRASH_BUDGET = "crash budget"  # a step that assigns it is a crash
    BUDGET = "budget"  # it counts towards another bound


class Variable(NamedTuple):
    owner: str | None
    role: Role
    #: If an edited step must give it the original's value, the reason, as a report gives it.
    protection: str = ""


class MessageLayout(NamedTuple):
    """How an original stores one kind of message. Such a message is there if its first field is set."""

    depth: int  # the length of one message's path: 3 for `replicas[A].proposal`
    sender: str
    receiver: str
    is_remembered: bool = False  # whether a real sender would have it in its own state too


class ActionKind(enum.Enum):
    ORDINARY = "ordinary"
    WRITE = "a client's write"
    FETCH = "a follower's request to its leader, with the response"
    CRASH = "an unclean stop that may lose records"
    PROCESS_CRASH = "an unclean stop that loses no record"
    STOP = "a clean stop"
    REGISTRATION = "a restart"
    TAKEOVER = "a leader reads its announcement"
    REPLAY = "a leader reads the partition's metadata, which it has at hand"
    DELAY = "a follower sends a late fetch"
    LATE_FETCH = "that fetch arrives"
    RETRY = "a leader sends its ISR request again"
    REFUSAL = "the controller refuses an ISR request"
    ACCEPTANCE = "the controller accepts an ISR request"
    LATE_ACCEPTANCE = "it accepts a late copy of one"


class ActionRole(NamedTuple):
    kind: ActionKind
    #: The other party of a merged request: the controller, or the parameter that names a broker.
    partner: str = ""
    #: The parameter that names the actor, if that is not the first.
    actor: str = ""
    #: Whether the partner's answer is at hand before the first line.
    has_answer: bool = False


class Sentence(NamedTuple):
    """How a trace words an action's step, and which arrows a picture draws for it."""

    describe: Callable[..., Any]
    draws: Callable[..., Any] | None = None


class Treatment(enum.StrEnum):
    """How the check of an edit deals with a shortcut."""

    # `undoing.py` makes a version of the copy that does without it. Traces store these values, so they never change.
    KEEP_POSITIONS = "with positions that outlive a restart"
    KEEP_REQUESTS = "with ISR requests that outlive a crash"
    SEND_OUTDATED = "with ISR requests from an outdated view"
    LOSE_MESSAGES = "with lost requests and responses"
    LOWER_HIGH_WATERMARK = "with a high watermark that a crash lowers"
    LOWER_LOG_START = "with a log start that a crash lowers"
    IGNORE_UNASSIGNED = "with crashes that no unassigned broker blocks"
    SHRINK_FURTHER = "with ISR requests that remove several followers"
    ELECT_LAST_LEADER = "with elections of the last known leader"
    # `unchecked.py` leaves it open if the edit touches it.
    OPEN_IF_COPIES_DIFFER = "open if copies differ"
    OPEN_IF_REPLAY_IS_EDITED = "open if replay is edited"
    # `erasures.py`, `locality.py` or `changed_assumptions.py` proves its premise for the copy.
    PROVED = "proved"
    STATED_IN_VERDICT = "stated in verdict"
    HARMLESS = "harmless"  # one real actor could do the same


class Simplification(NamedTuple):
    """A shortcut: a way in which an original is simpler than Kafka, and which is safe only for its own rules."""

    name: str
    treatment: Treatment
    text: str
    #: The uses that it accounts for, of variables that are not the actor's own. Each is a regular expression for
    #: "ACTION reads VARIABLE" or "ACTION writes VARIABLE".
    uses: Sequence[str] = ()
    #: What a design says of its real system by declaring the shortcut. Without this, it cannot be declared.
    promise: str = ""
    #: The actions from which `added_faults.py` derives the faults that undo it, if those are not the stops.
    actions: Sequence[str] = ()
    #: Completes "assumes that …", if not even the original is proved without it. Only a search undoes it then.
    assumption: str = ""

    @property
    def declaration(self) -> str:
        return self.promise and f"{SHORTCUT}:{self.name}"

    @property
    def explanation(self) -> str:
        if self.promise:
            return f'{self.text} If {self.promise}, add "{self.declaration}" to {RESTRICTS}.'
        return self.text


@dataclass(frozen=True, eq=False, repr=False)
class Original:
    """A shipped machine, with all that the checker must know about it. No code tests which machine it has."""

    #: Identifies the machine in stamps, in cache keys and in the names of its stored files.
    name: str
    path: Path
    #: Each variable, by the name under which a spec declares it.
    variables: Mapping[str, Variable]
    messages: Mapping[str, MessageLayout]
    actions: Mapping[str, ActionRole]
    #: What Kafka's properties and lemmas must know of its variables.
    layout: Layout
    #: The lemmas that prove its invariants.
    lemmas: Sequence[PredicateFunction]
    #: The actions that need never run. All others are weakly fair.
    unfair_actions: Collection[str]
    #: The actions that are fair only under a condition, which takes the state and the action's arguments.
    fair_where: Mapping[str, Callable[..., Any]]
    sentences: Mapping[str, Sentence]
    #: The bugs of Kafka's releases that it takes to be fixed.
    fixes: Sequence[str]
    #: The actions that never run in it, but may in an edited copy.
    idle_actions: Sequence[str]
    #: The rules of `rules.py` that its steps keep.
    rules: Sequence[Callable[[Any, Any], Any]]
    shortcuts: Sequence[Simplification]
    #: The actions that forget an ISR request which cannot be in flight any more, each with any further lemmas.
    forgets_requests: Mapping[str, Sequence[Callable[[Any], Any]]]
    #: Kafka's lemmas that are enough to justify what it erases. They are proved again for each copy.
    shortcut_lemmas: Sequence[str]
    #: Further lemmas by which no leader forgets a request merely because it names a fenced broker.
    fencing_lemmas: Sequence[Callable[[Any], Any]]
    #: What the verdict lists as merged into one step.
    merged_steps: Sequence[str]
    #: A run that loses a record if A can commit it without C.
    lagging_run: tuple[str, ...]
    #: Its table in `driver_notes.toml`.
    driver_notes: str
    #: The invariants that every copy gets beside `Durability` and `Agreement`.
    further_invariants: Sequence[PredicateFunction] = ()
    has_on_fetch: bool = False  # a parameter lets its followers find divergence by a fetch
    has_any_cluster_proof: bool = False  # it can be proved for any number of brokers
    has_epoch_history: bool = False  # a proof may add the history of epochs
    #: The name of another machine whose stored files it uses. They are only hints, and are checked again.
    hints_from: str = ""
    #: The truncation policy for which its lemmas are stated, and by which its steps are worded.
    policy: Policy = field(default_factory=partial(load_policy, MACHINE_POLICY))

    def __repr__(self) -> str:
        return self.name  # cache keys have this

    def list_variables(self, *roles: Role) -> list[str]:
        return [name for name, variable in self.variables.items() if variable.role in roles]

    def list_actions(self, *kinds: ActionKind) -> list[str]:
        return [name for name, action in self.actions.items() if action.kind in kinds]

    @cached_property
    def invariants(self) -> tuple[str, ...]:
        """The names of Kafka's invariants that every copy gets."""
        return (*MAIN_INVARIANTS, *(invariant.name for invariant in self.further_invariants))

    @cached_property
    def crashes(self) -> list[str]:
        return [*self.list_actions(ActionKind.CRASH), *self.list_actions(ActionKind.PROCESS_CRASH)]

    @cached_property
    def stops(self) -> list[str]:
        """The actions that take a broker down, cleanly or not."""
        return [*self.crashes, *self.list_actions(ActionKind.STOP)]

    @cached_property
    def fault_limits(self) -> list[str]:
        """The variables that limit faults, which only a fault may use."""
        return self.list_variables(Role.CRASH_BUDGET, Role.CRASH_HISTORY)

    @cached_property
    def history(self) -> list[str]:
        """The variables that no broker knows."""
        return [*self.list_variables(Role.HISTORY, Role.DELETIONS), *self.fault_limits]

    @cached_property
    def protections(self) -> dict[str, str]:
        return {name: variable.protection for name, variable in self.variables.items() if variable.protection}

    @cached_property
    def _owners(self) -> dict[str, str | None]:
        """The owner of each field of `State`. That also owns whatever a copy adds to the field."""
        return {name.partition(".")[0]: variable.owner for name, variable in self.variables.items()}

    def find_owner(self, cell: Cell) -> str | None:
        """Return the broker or controller that stores a cell, if any. It does not own a message that it stores."""
        # A path is a tuple of names, such as `("replicas", "A", "up")`.
        owner = self._owners.get(cell.path.names[0])
        return cell.path.names[1] if owner == HOLDER else owner

    @property
    def sketch(self) -> Path:
        """The file with its plans of recovery."""
        return self._locate_hints("sketches")

    def records(self, any_cluster: bool, has_history: bool = False) -> Path:
        """Return the file with the instances of lemmas that z3 needed in its proof for all sizes.

        There are further files for any number of brokers, and for a proof with the history of epochs.
        """
        suffix = "-any-cluster" if any_cluster else ""
        if has_history:
            suffix += "-history"
        return self._locate_hints("records", suffix)

    @property
    def recovery_records(self) -> Path:
        """The same for the proof that it recovers at all sizes."""
        return self._locate_hints("records", "-recovery")

    @cached_property
    def theorem_files(self) -> list[Path]:
        """The obligations that the tests prove of it, in a file for each encoding. They are no hints, but trusted."""
        pattern = self._locate_hints("theorems", "-*")
        return sorted(pattern.parent.glob(pattern.name))

    def _locate_hints(self, folder: str, suffix: str = "") -> Path:
        stem = (self.hints_from or self.name).replace(" ", "-")
        return Path(__file__).parents[1] / folder / f"{stem}{suffix}.json"


class Undoing(NamedTuple):
    """A shortcut of the original that a harsher version of a copy does without."""

    bound: str  # setting this bound to 1 undoes it
    declaration: str  # the name by which a spec may rely on it, or "" if none may
    explanation: str  # sentences for the report of a run that needs it
    assumption: str = ""  # as in `Simplification`
