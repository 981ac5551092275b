"""What a check can find beside its verdicts, with one table that says what each kind of finding means for a pass.

A finding may qualify a verdict, as in "holds, but the action `elect` is never enabled", and is then called a caveat.
Or it may compare a result with what the spec expects. Every report, and the exit code of every command, goes by the
finding's row in `FindingKind`. So a new kind needs a row there, and code that yields it: `caveats_of` in `meaning.py`
if it follows from the spec's text, or else a method of the check.
"""

from __future__ import annotations

import enum
from collections.abc import Iterable
from typing import Final, NamedTuple

from tidegauge.checker.spec.keys import LARGER_SIZES, RESTRICTS
from tidegauge.model.errors import ExitCode, SourceLocation


class Requirement(enum.StrEnum):
    """What a machine's pass needs. `core/result/requirements.py` has the table, with the scope of each."""

    PROPERTIES = "properties"
    RESTRICTIONS = "restrictions"
    KNOWLEDGE = "what actors know"
    RULES = "rules on steps"
    SHORTCUTS = "shortcuts"
    DISK = "disk"
    NETWORK = "network"
    THRESHOLDS = "thresholds"
    CLUSTERS = "other clusters"


#: The requirements that the comparison with the original decides.
COMPARED_REQUIREMENTS: Final = (Requirement.RESTRICTIONS, Requirement.KNOWLEDGE, Requirement.RULES, Requirement.DISK)


class Placement(enum.Enum):
    """Where the report of a check puts a caveat. Its JSON lists every finding that has a placement.

    A finding that keeps a design from passing is printed last instead, as a `problem`."""

    ON_REQUEST = enum.auto()  # It appears only where a report asks for this kind.
    WARNING = enum.auto()  # It has a line of its own, as the model differs from the one that was asked for.
    ASIDE = enum.auto()  # It has a line of its own too, although the user did not ask about it.
    HEADLINE = enum.auto()  # It stands beside the verdict, because `holds` may be vacuous.


class Effect(enum.Enum):
    """What a finding does to a pass. The gate lists every finding that has an effect."""

    PASSES = enum.auto()
    WARNS = enum.auto()
    LEAVES_OPEN = enum.auto()
    FAILS = enum.auto()


class KindRow(NamedTuple):
    """The meaning of a kind of finding."""

    json_name: str
    effect: Effect | None = None
    placement: Placement | None = None
    summary: str = ""  # completes "No counterexample was found, but …". `check` objects only to a kind that has one.
    gate_name: str = ""  # the name in the JSON of a gate, if that differs
    is_declarable: bool = False  # whether a spec can accept the finding, by listing its `name` under `restricts`
    needs_restricts: bool = False  # whether it only warns unless the spec has `restricts`, as a machine's always does


def _fails(json_name: str, summary: str, placement: Placement | None = None) -> KindRow:
    return KindRow(json_name, Effect.FAILS, placement, summary)


def _contradicts_spec(json_name: str) -> KindRow:
    """Only a gate fails for this. `check` expects nothing, or has a verdict that says the same."""
    return KindRow(json_name, Effect.FAILS)


def _leaves_open(json_name: str, placement: Placement | None = None) -> KindRow:
    return KindRow(json_name, Effect.LEAVES_OPEN, placement, "a question is open")


_LACKS_DECLARATION: Final = "the spec lacks a declaration"
_MAY_BE_VACUOUS: Final = "the result may be vacuous"


@enum.unique
class FindingKind(KindRow, enum.Enum):
    """The table of the kinds. Reports list caveats in this order."""

    # These follow from the spec and its code.
    ASSUMES = KindRow("assumes", placement=Placement.ON_REQUEST)  # about faults or operators
    IN_FLIGHT = KindRow("messages in flight", placement=Placement.ON_REQUEST)  # a limit for each pair of nodes
    CALL_LIMIT = KindRow("waiting calls")  # how many calls of an async action may wait at once
    FIXES = KindRow("fixes", placement=Placement.ON_REQUEST)  # The model has fixes that Kafka has not released.
    # The model may merge several of Kafka's steps into one atomic step, which can hide a bug.
    MERGES = KindRow("merges", placement=Placement.ON_REQUEST)  # a summary of all merged steps
    MERGED = KindRow("merged", placement=Placement.ON_REQUEST)  # one group of merged steps
    WEAKENED = KindRow("weakened", placement=Placement.ON_REQUEST)  # The spec's name suggests separate steps.
    SKIPS = KindRow("skips", placement=Placement.ON_REQUEST)  # A stronger invariant covers more cases.
    PROOF_GAP = KindRow("gap in a proof", placement=Placement.WARNING)  # `certify` has proved less than was asked.
    # The checker has merged steps by itself, since separate ones would bypass the user's code or make states too large.
    FALLBACK = _fails("merged steps", "the model merges steps that should be separate", Placement.WARNING)
    # The user's code has a wrong name for a parameter, a function, or a choice of a feature.
    MISNAMED = _fails("wrong name", "the code has a wrong name", Placement.WARNING)
    AMBIGUOUS = _leaves_open("ambiguous code")  # A line of the user's code can be read in two ways.
    # For example: "The custom crash rule is not limited by losses = 0."
    UNLIMITED = _leaves_open("bound ignored", Placement.WARNING)
    # A trace or checkpoint from before tidegauge 0.5.0 is reopened with the model that it had then.
    OLDER_RULES = KindRow("older rules", placement=Placement.WARNING)
    # An error or a time limit prevented the comparison that finds which of Kafka's behaviour the user's code rules out.
    NOT_COMPARED = _leaves_open("not compared", Placement.ON_REQUEST)._replace(
        gate_name="custom code not compared", needs_restricts=True
    )
    # For example, a new variable survives crashes, but the spec does not list it under `durable`. `name` is that key.
    UNDECLARED = _fails("undeclared assumption", _LACKS_DECLARATION, Placement.WARNING)

    # These are found during the check.
    SIZES = KindRow("sizes", placement=Placement.ON_REQUEST)  # what is known beyond the checked bounds
    # The counterexample needs a step that the machine leaves out.
    UNDONE = KindRow("undone shortcut", placement=Placement.ON_REQUEST)
    # The edit depends on a shortcut without which not even the original is proved. The text completes "assumes that".
    ASSUMED_SHORTCUT = KindRow("assumed shortcut", placement=Placement.ON_REQUEST)
    # The property `name` holds only within the bounds in the text, which the checker has chosen.
    BOUNDED = KindRow("bounded")
    # The spec does not list such a property under `within_bounds`.
    UNACCEPTED_BOUNDS = KindRow("unaccepted bounds", Effect.LEAVES_OPEN, Placement.ASIDE, "bounds must be accepted")
    # A property is violated with another number of replicas or min ISR.
    OTHER_CLUSTER = _fails("other cluster", "the design fails in another cluster", Placement.ASIDE)
    # For example: "At some larger size, the edit may block or weaken write."
    LARGER_BOUNDS = _leaves_open("restricted at larger bounds", Placement.ASIDE)._replace(is_declarable=True)
    OPEN = _leaves_open("open", Placement.ASIDE)._replace(is_declarable=True)  # A requirement is undecided.
    # The original erases an ISR request once the controller is sure to refuse it. After the edit, that is not proved.
    UNPROVED_SHORTCUT = _fails("unproved shortcut", _LACKS_DECLARATION, Placement.ASIDE)._replace(is_declarable=True)
    # It is neither proved nor refuted that the partition recovers if the user's new messages can be lost.
    LOSSES_OPEN = _leaves_open("open with lost messages", Placement.ASIDE)
    # The spec lists the steps of an expected counterexample, and the check has not used them.
    UNUSED_RUN = KindRow("unused run", Effect.WARNS, Placement.ASIDE, gate_name="code not used")
    # These three each sum up several properties or actions, which are judged one by one below.
    UNEXERCISED = KindRow("not exercised", placement=Placement.HEADLINE)
    IDLE = KindRow("never enabled", placement=Placement.HEADLINE)
    UNSEEN = KindRow("not seen", placement=Placement.HEADLINE)
    NEVER_WRITTEN = KindRow("never written", placement=Placement.HEADLINE)  # No step changes a variable.
    CANNOT_FAIL = _leaves_open("cannot fail", Placement.HEADLINE)  # An invariant is true whatever the state.

    # Only the table of requirements reads these. For the first three, `name` is the requirement.
    FINISHED = KindRow("finished")  # All the work for it is done.
    CHECKED = KindRow("checked")  # The text says how it was checked.
    NOT_ASKED = KindRow("not asked")  # The spec has asked for less, as by stating its cluster.
    # For these two, `name` is the `question` of a restriction's key.
    DISMISSED = KindRow("dismissed")  # Lemmas rule it out.
    EXAMPLE = KindRow("example")  # The text gives a state in which it occurs, if one was found.
    KEPT = KindRow("kept")  # A crash keeps the variable with this `name`, whether or not the spec declares that.

    # These compare a result with what the spec expects.
    PASSED = KindRow("as wished", Effect.PASSES)
    PROVED = KindRow("proved", Effect.PASSES, gate_name="as wished")  # the proof under `[certify]`
    VIOLATED = _contradicts_spec("unexpectedly violated")
    HOLDS = _contradicts_spec("unexpectedly holding")
    LENGTH = _contradicts_spec("different length")
    COUNTS = _contradicts_spec("different counts")
    NOTHING_EXPECTED = _contradicts_spec("nothing expected")
    SCENARIO = _contradicts_spec("failed scenario")
    UNEXERCISED_PROPERTY = _fails("not exercised", _MAY_BE_VACUOUS)  # The bounds never put it to the test.
    UNREACHED = _fails("witness not reached", _MAY_BE_VACUOUS)
    IDLE_ACTION = _fails("action never enabled", _MAY_BE_VACUOUS)
    NOT_IDLE = _fails("action enabled after all", "an action under never_enabled can run")
    UNSEEN_ACTION = _leaves_open("action not seen")._replace(needs_restricts=True)
    INCONCLUSIVE = _leaves_open("inconclusive")
    CUT_SHORT = _leaves_open("cut short")  # It is open only because the search has stopped.
    UNMET = _leaves_open("unmet requirement")  # It counts only if no other finding says what is wrong.
    ERROR = _fails("error", "the proof under [certify] has an error")

    # These are about the user's code.
    RESTRICTED = _fails("undeclared restriction", _LACKS_DECLARATION)._replace(needs_restricts=True)
    UNREALISTIC = _fails("unrealistic step", _LACKS_DECLARATION)._replace(gate_name="undeclared restriction")
    CHANGED = KindRow("custom code", Effect.WARNS)  # It changes an effect, or forbids steps as the spec declares.
    UNHANDLED = _fails("handler never runs", _MAY_BE_VACUOUS)
    NEVER_CHANGED = _fails("variable never changes", _MAY_BE_VACUOUS)._replace(gate_name="not exercised")
    UNSELECTED = KindRow("property not selected", Effect.WARNS)
    UNUSED = KindRow("code not used", Effect.WARNS)


class About(enum.Enum):
    """What a finding's `name` names."""

    INVARIANT = "invariant"
    COUNT = "count"
    WITNESS = "witness"
    ACTION = "action"
    SPEC = "spec"


#: Precedes the property in the name of a lowered run's file.
LOWERED_PREFIX: Final = "lowered_"


class LoweredRun(NamedTuple):
    """A counterexample to a copy of the design whose large numbers are lowered."""

    property_name: str
    readings: str  # such as "100 read as 2"
    #: The bounds that a proof for all sizes must cover to overrule it: the cluster, and whatever made the copy harsher.
    setting: tuple[tuple[str, int], ...]
    trace_text: str
    is_prompt: bool = False  # whether only its prompt runs are stuck, which no proof overrules

    @property
    def trace_name(self) -> str:
        return LOWERED_PREFIX + self.property_name


class Finding(NamedTuple):
    """One thing that a check has found. `name` is the property, action or key that it is about, and `place` its line.

    The `text` of a finding about the spec is in whole sentences. Any other lacks its subject: "is violated in 9 steps".
    """

    kind: FindingKind
    text: str
    name: str = ""
    place: SourceLocation | None = None
    requirements: tuple[Requirement, ...] = ()  # the rows of the table that it keeps from being shown
    run: LoweredRun | None = None
    about: About = About.SPEC
    expected: str = ""  # what the spec says instead
    is_tolerated: bool = False  # see `needs_restricts`
    quotes_line: bool = False  # only for an `EXAMPLE`: its text quotes the false condition at `place`
    error_code: ExitCode = ExitCode.PASSED  # only for an `ERROR`

    def __str__(self) -> str:
        return f"{self.place.portable}: {self.text}" if self.place else self.text

    @property
    def effect(self) -> Effect | None:
        return Effect.WARNS if self.is_tolerated else self.kind.effect

    @property
    def exit_code(self) -> ExitCode:
        codes = {Effect.FAILS: ExitCode.FAILED, Effect.LEAVES_OPEN: ExitCode.INCONCLUSIVE}
        return self.error_code or codes.get(self.effect or Effect.PASSES, ExitCode.PASSED)

    @property
    def is_inconclusive(self) -> bool:
        return self.effect is Effect.LEAVES_OPEN

    @property
    def gate_name(self) -> str:
        """The kind's name in the reports of a gate, which have one name for whatever is open."""
        kind = FindingKind.INCONCLUSIVE if self.is_inconclusive else self.kind
        return kind.gate_name or kind.json_name

    @property
    def statement(self) -> str:
        """For example: "is violated in 9 steps; the spec expects: holds"."""
        return f"{self.text}; the spec expects: {self.expected}" if self.expected else self.text

    @property
    def sentence(self) -> str:
        """The statement with its subject."""
        return self.statement if self.about is About.SPEC else f"{self.name} {self.statement}"


def leave_open(
    requirements: Iterable[Requirement],
    subject: str,
    problem: str,
    place: SourceLocation | None = None,
    advice: str = "Make the number small",
) -> Finding:
    """Return the caveat that an action, or recovery, is not checked at larger sizes."""
    name = f"{subject}:{LARGER_SIZES}"
    text = f'{problem} {advice}, or add "{name}" to {RESTRICTS}.'
    return Finding(FindingKind.OPEN, text, name, place, tuple(requirements))
