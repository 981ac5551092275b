"""The questions whose answers depend on the kind of protocol, so that the generic checker need not know Kafka.

A `ProtocolSource` is a recipe for a protocol at some bounds. It is a public interface and cannot gain members, so
further questions go to `traits_of(source)`. The class here gives neutral answers, and subclasses in `kafka` override
them.

Kafka's model has features, each of which selects one of several rules, such as how a follower truncates its log. Some
rules merge several real steps into one, which makes the model smaller but can hide a bug. Custom code is the user's
Python that adds or replaces rules.

Kafka's newer rules model a request and its arrival as separate steps, with a message in between. If those messages
would make states too large, the feature falls back to merged steps.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Any, ClassVar, Final, NamedTuple, TypeAlias

from tidegauge.checker.spec.earlier_models import EarlierModels
from tidegauge.checker.spec.protocol_source import ProtocolSource, Vocabulary, vocabulary_of
from tidegauge.checker.spec.show.functions import Printer
from tidegauge.checker.spec.toml_file import Document
from tidegauge.model.errors import SourceLocation, UsageError

if TYPE_CHECKING:
    from tidegauge.checker.spec.bounds_table import BoundsTable
    from tidegauge.checker.spec.table import Table
    from tidegauge.model.language.protocol import Protocol, State, Step
    from tidegauge.model.language.show import Snapshot
    from tidegauge.model.language.symbolic import Form

SourceChange: TypeAlias = Callable[[ProtocolSource], ProtocolSource]
#: A function that gives the line of a key in the spec.
KeyLocator: TypeAlias = Callable[[str], SourceLocation | None]


class OtherRules(NamedTuple):
    """Other rules under which to replay a counterexample, to see whether they prevent it.

    For the fix of a known bug, `rule` says what the fix does, and `fault` what the bug does.
    """

    name: str
    source: ProtocolSource
    rule: str = ""
    fault: str = ""


class Traits:
    """The answers for a protocol of which the checker knows nothing more."""

    #: Whether the protocol is tidegauge's built-in model, apart from any custom code.
    is_shipped: ClassVar[bool] = False
    #: Whether the protocol is a user's copy of a machine.
    is_machine: ClassVar[bool] = False
    #: Whether it is the small machine under a truncation policy, whose spec has no file.
    is_policy: ClassVar[bool] = False
    #: For each weak invariant, the cases that it skips and the name of an invariant that covers them.
    stronger_invariants: ClassVar[Mapping[str, tuple[str, str]]] = {}
    #: What each invariant means, in a few words.
    invariant_summaries: ClassVar[Mapping[str, str]] = {}
    #: Variables that only the model has, each with the change by which custom code could hide runs, so that the checker
    #: can warn of it. With {"crashes_left": "lowered"}, it notices a user's action that uses up the allowed crashes.
    bookkeeping: ClassVar[Mapping[str, str]] = {}
    #: How `tidegauge show` prints a function.
    printer: ClassVar[type[Printer]] = Printer

    def __init__(self, source: ProtocolSource) -> None:
        self.source = source

    def monotone_bounds(self) -> Collection[str]:
        """Return the bounds that only limit runs, so that a run at lower values is also a run at higher values."""
        return ()

    # Changing the source

    def split_settings(
        self, settings: Mapping[str, str], bounds: Mapping[str, int]
    ) -> tuple[dict[str, str], dict[str, int]]:
        """Return both, after moving each setting that is really a bound, like min.insync.replicas, to the bounds."""
        return dict(settings), dict(bounds)

    def with_explicit_bounds(self, _bounds: Collection[str]) -> ProtocolSource:
        """Note that the user gave these bounds. Raise `UsageError` if one would be ignored, as `losses=0` can be."""
        return self.source

    def fit_features(
        self, _stated: Collection[str] = (), change: SourceChange = lambda source: source
    ) -> ProtocolSource:
        """Apply a change, and decide anew which features fall back to merged steps. The `_stated` ones never do."""
        return change(self.source)

    # Choosing bounds

    def stretched_bounds(self) -> dict[str, str]:
        """Return the bounds that `--stretch` raises, each with any bound that must rise too if the two are equal.

        Kafka has {"epochs": "", "records": "log_size", …}, since a further record must also fit into a log.
        """
        # A switch of a custom protocol selects another design, and not a larger one.
        switches: list[str] = getattr(self.source, "_list_switches", list)()
        return {name: "" for name in self.source.used_bounds() if name not in switches}

    def smaller_bounds(self) -> list[dict[str, int]]:
        """Return the reduced bounds at which the method `quick` searches, the cheapest first."""
        return []

    def bounds_table(self) -> BoundsTable | None:
        """Return the table from which the checker can choose bounds by itself, if there is one."""
        return None

    def has_custom_crashes(self) -> bool:
        """Return whether custom code replaces the rule for crashes, which may take a bound of 0 for no limit."""
        return False

    # Explaining a counterexample, by replaying it under rules that prevent it

    def known_fixes(self, _actions: Collection[str]) -> Iterable[OtherRules]:
        """Return corrected rules for each known bug of the protocol that a trace of these actions can show."""
        return ()

    def other_choices(self) -> Iterable[OtherRules]:
        """Return the rules with each other choice of a custom feature, and without a custom truncation policy."""
        return ()

    def describe_mistake(
        self, _safe: Protocol, _step: Step, _old: State, _new: State | None, _actual: Snapshot, /
    ) -> tuple[str, str]:
        """Say what a step does wrong ("keeps m0, which B should truncate"), and what the `_safe` protocol does.

        In the counterexample the step leads to `_actual`. In `_safe` it leads from `_old` to `_new`, which is None if
        the step is refused there. Either text may be empty.
        """
        return "", ""

    # Building the protocol

    def excerpt(self, _invariant: str, _steps: Collection[str], /) -> Protocol | None:
        """Build only this invariant and these steps, for a quick replay. Return None if the rest may affect them."""
        return None

    def vocabulary_with(self, requested: tuple[str, ...]) -> Vocabulary:
        """Return the protocol's names, including those of optional invariants that are built only on request."""
        return vocabulary_of(self.source.protocol()._including(requested))

    def for_induction(self, _actions: Collection[str] | None, /) -> ProtocolSource:
        """Return a source that may save time by building only invariants, lemmas and these actions (None for all)."""
        return self.source

    def symbolic_form(
        self, _fixed: Collection[str], _requested: Collection[str], place: KeyLocator
    ) -> tuple[Form, dict[str, int]]:
        """Return the protocol with unknown bounds, and the least value of each unknown, or raise `UsageError`."""
        problem = "a custom protocol has no symbolic form, because its bounds are plain numbers"
        raise UsageError(
            problem, where=place("protocol"), instead="Run check or certify at fixed bounds, and raise them with --set"
        )

    def require_all_sizes_support(self) -> None:
        """Raise `UsageError` or `ModelError` unless the method `all-sizes` can check the protocol."""
        raise UsageError("a custom protocol has no proof for all sizes", instead='Write method = "auto"')

    def find_machine_policy(self) -> tuple[str, bool] | None:
        """If the protocol is the small machine with some policy, return that, and whether it truncates on a fetch."""
        return None

    # What the user has supplied

    def restricted_actions(self) -> list[str]:
        """Return the built-in actions that are normally excused if they never run, but that custom code may block.

        If the user has added a guard to such an action, for example, the report must say that it never runs.
        """
        return []

    def without_code(self, _document: Document) -> ProtocolSource | None:
        """Return the source that the spec would have without custom code, or None if no code can restrict a step."""
        return None

    def edits(self) -> Any:
        """Return a machine's `MachineEdits`, and else None. The layers above Kafka's call `find_edits` instead."""
        return None

    def list_declarations(self, _actions: Collection[str], _plain_names: Sequence[str], /) -> list[str]:
        """Return the names with a colon that a spec may list under `restricts`."""
        return []

    def drop_unfitting_assumptions(self, document: Document, inherited: Collection[str]) -> Document:
        """Adapt the inherited lists `durable` and `reliable` to this protocol."""
        return replace(document, data={key: value for key, value in document.data.items() if key not in inherited})

    def validate_assumption(self, root_table: Table, key: str) -> None:
        """Check the variables that a spec declares `durable`, or the kinds of message that it declares `reliable`."""
        raise root_table.error(f"{key} is only for an edited machine", key, instead="Remove the key")

    def describe_limits(self) -> tuple[str, str]:
        """Say how many messages may be in flight, and how many calls may wait."""
        return "", ""

    def with_edited_invariants(self) -> ProtocolSource:
        """Return the source with the user's edited forms of the standard invariants, under names of their own."""
        return self.source

    def with_edited_forms(self, names: Sequence[str]) -> Sequence[str]:
        """Return these properties, and the user's edited forms of them, which are checked beside them."""
        return names

    def with_default_keys(self, document: Document) -> Document:
        """Fill in the keys that a spec of this protocol may leave out."""
        return document

    def can_get_stuck_as_shipped(self) -> bool:
        """Whether the built-in rules reach a stuck state whatever the user's code does."""
        return False

    def has_initial(self) -> bool:
        """Whether the spec gives the initial state."""
        return False

    # What a report says

    def assumption(self) -> str | None:
        """Return the words that complete "assuming that …", or None if the protocol must be built to find out."""
        return None

    def abridge_sentence(self, sentence: str, /) -> str:
        """Shorten the description of a step, by leaving out what the logs beside it show."""
        return sentence

    def unreleased_fixes(self) -> dict[str, str]:
        """Return the known bugs that the rules take to be fixed, although no release has the fix, with summaries."""
        return {}

    def initial_text(self) -> str:
        """Describe the initial state that the spec gives, or return "" if it gives none."""
        return ""

    def fallback(self) -> dict[str, str]:
        """Return the features that fell back to merged steps although nobody asked for that, each with the reason."""
        return {}

    def merged_steps(self) -> list[str]:
        """Return the real system's steps that the rules merge, as in ["fetch requests and their arrival"]."""
        return []

    def merged_features(self) -> dict[str, str]:
        """Return the choices of features that merge such steps, as in {"isr_messages": "merged"}."""
        return {}

    def lacks_messages(self, _written: ProtocolSource | None) -> bool:
        """Return whether steps are merged that the user would expect to be separate, so that `holds` needs a warning.

        That is so after a fallback, or if a flag merges steps that are separate in the spec's file (`_written`) or in
        the version of Kafka that it names.
        """
        return bool(self.fallback())

    def list_warnings(self) -> Iterable[Any]:
        """Return a `Finding` for each way in which the model may not be what the spec's author expects."""
        return ()

    def list_code_uses(self) -> Iterable[tuple[Any, bool]]:
        """Return each part of the custom code as a `Finding` that it is unused, and whether this spec uses it."""
        return ()

    @property
    def earlier(self) -> EarlierModels:
        return EarlierModels(self.source)


# This becomes the notes of a spec that is reopened with an earlier release's rules.
OLDER_RULES: Final = (
    "This began with an earlier tidegauge, and keeps the rules that the spec had then. "
    "They lack behaviour of Kafka that it has now, so check it again."
)
