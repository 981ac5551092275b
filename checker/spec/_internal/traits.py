"""The questions whose answers depend on the kind of protocol, so that the generic checker need not know Kafka.

A `ProtocolSource` is a recipe for a protocol at some bounds. It is a public interface and cannot gain members, so
further questions go to `traits_of(source)`. The class here gives neutral answers, and subclasses in `_kafka` override
them.

Kafka's model has features, each of which selects one of several rules, such as how a follower truncates its log. Some
rules merge several real steps into one, which makes the model smaller but can hide a bug. Custom code is the user's
Python that adds or replaces rules.

Kafka's newer rules model a request and its arrival as separate steps, with a message in between. If those messages
would bypass custom code, or make states too large, the feature falls back to merged steps.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Mapping
from typing import TYPE_CHECKING, ClassVar, Final, NamedTuple, TypeAlias

from tidegauge.checker.spec._show.functions import Printer
from tidegauge.checker.spec.protocol_source import ProtocolSource, Vocabulary, vocabulary_of
from tidegauge.checker.spec.toml_file import Document
from tidegauge.model.errors import SourceLocation, UsageError

if TYPE_CHECKING:
    from tidegauge.checker.spec._internal.bounds_table import BoundsTable
    from tidegauge.checker.spec._internal.edits import Edits
    from tidegauge.model.language._symbolic import Form
    from tidegauge.model.language.protocol import Protocol, State, Step
    from tidegauge.model.language.show import Snapshot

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
    #: For each weak invariant, the cases that it skips and the name of an invariant that covers them.
    stronger_invariants: ClassVar[Mapping[str, tuple[str, str]]] = {}
    #: What each invariant means, in a few words.
    invariant_summaries: ClassVar[Mapping[str, str]] = {}
    #: The features that release 0.2.0 lacks.
    later_features: ClassVar[Collection[str]] = ()
    #: The model's own counters and records, which no real node could change. Each has the kind of change by a user's
    #: line that would remove behaviour: `raised`, `lowered`, `cleared` or `assigned`.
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
        """Return the settings and the bounds, after moving each setting that really gives a bound to the bounds."""
        return dict(settings), dict(bounds)

    def with_explicit_bounds(self, _bounds: Collection[str]) -> ProtocolSource:
        """Mark these bounds as requested by the user, even where they have their defaults. May raise `UsageError`."""
        return self.source

    def fit_features(
        self, _stated: Collection[str] = (), change: SourceChange = lambda source: source
    ) -> ProtocolSource:
        """Apply a change, and choose the features that the user did not state to suit the custom code and the
        bounds.
        """
        return change(self.source)

    def stretched_bounds(self) -> dict[str, str]:
        """Return the bounds that `--stretch` raises, each with a bound that must rise too if the two are equal."""
        return dict.fromkeys(self.source.used_bounds(), "")

    def smaller_bounds(self) -> list[dict[str, int]]:
        """Return the reduced bounds at which the method `quick` searches, the cheapest first."""
        return []

    def bounds_table(self) -> BoundsTable | None:
        """Return the table from which the checker can choose bounds by itself, if there is one."""
        return None

    def has_custom_crashes(self) -> bool:
        """Return whether custom code replaces the rule for crashes, which may take a bound of 0 for no limit."""
        return False

    def known_fixes(self, _actions: Collection[str]) -> Iterable[OtherRules]:
        """Return corrected rules for each known bug of the protocol that a trace of these actions can show."""
        return ()

    def other_choices(self) -> Iterable[OtherRules]:
        """Return the rules with each other choice of a custom feature, and without a custom truncation policy."""
        return ()

    def describe_mistake(
        self, _safe: Protocol, _step: Step, _old: State, _new: State | None, _actual: Snapshot, /
    ) -> tuple[str, str]:
        """Say what a step that leads to `_actual` does wrong, and what the safe protocol does. Either may be empty."""
        return "", ""

    # Building the protocol

    def excerpt(self, _invariant: str, _steps: Collection[str], /) -> Protocol | None:
        """Return the protocol with only this invariant and these steps, if the rest cannot affect them."""
        return None

    def vocabulary_with(self, requested: tuple[str, ...]) -> Vocabulary:
        """Return the protocol's names, including those of optional invariants that are built only on request."""
        return vocabulary_of(self.source.protocol()._including(requested))

    def for_induction(self, _actions: Collection[str] | None, /) -> ProtocolSource:
        """Return a source with the same invariants, lemmas and steps of these actions (or of all), and perhaps no
        more.
        """
        return self.source

    def symbolic_form(
        self, _fixed: Collection[str], _requested: Collection[str], place: KeyLocator
    ) -> tuple[Form, dict[str, int]]:
        """Return the protocol with unknown bounds, and the least value of each unknown, or raise `UsageError`."""
        problem = "a custom protocol has no symbolic form, because its bounds are plain numbers"
        raise UsageError(problem, where=place("protocol"), instead="Use the Kafka model with custom mechanisms")

    def require_all_sizes_support(self) -> None:
        """Raise `UsageError` or `ModelError` unless the method `all-sizes` can check the protocol."""
        raise UsageError("a custom protocol has no proof for all sizes", instead='Write method = "auto"')

    def restricted_actions(self) -> list[str]:
        """Return the built-in actions that are allowed never to run, but for which custom code could be the reason."""
        return []

    def without_code(self, _document: Document) -> ProtocolSource | None:
        """Return the source that the spec would have without custom code, or None if no code can restrict a step."""
        return None

    def edits(self) -> Edits | None:
        """Return the user's changes if the protocol is an edited copy of a built-in protocol, and else None."""
        return None

    def with_default_keys(self, document: Document) -> Document:
        """Fill in the keys that a spec of this protocol may leave out."""
        return document

    def has_initial(self) -> bool:
        """Whether the spec gives the initial state."""
        return False

    def epochs_per_broker(self) -> int:
        """Return how many epochs a broker may hold at a time in variables that dead-variable reduction resets."""
        return 2

    # What a report says

    def assumption(self) -> str | None:
        """Return the words that complete "assuming that …", or None if the protocol must be built to find out."""
        return None

    def abridge_sentence(self, sentence: str, /) -> str:
        """Shorten the description of a step, by leaving out what the logs beside it show."""
        return sentence

    def unreleased_fixes(self) -> list[str]:
        """Return the known bugs of the real system that these rules take to be fixed."""
        return []

    def initial_text(self) -> str:
        """Describe the initial state that the spec gives, or return "" if it gives none."""
        return ""

    def ignored_bounds(self) -> list[str]:
        """Return the bounds that are 0 but do not limit a custom crash rule."""
        return []

    def fallback(self) -> dict[str, str]:
        """Return the features that fell back to merged steps although nobody asked for that, each with the reason."""
        return {}

    def misnaming_warnings(self) -> dict[SourceLocation, str]:
        """Return warnings for the lines of custom code that misname a parameter or a choice."""
        return {}

    def custom_definitions(self) -> Iterable[tuple[str, str, SourceLocation, bool]]:
        """List the user's choices, functions and files, each with a warning for if it is unused, and whether it is
        used.
        """
        return ()

    def handlers(self) -> dict[tuple[str, SourceLocation], bool]:
        """Return for each custom event handler, by hook and line, whether the protocol has its event."""
        return {}

    def fallback_warnings(self) -> dict[str, str]:
        """Return a warning for each feature in `fallback`."""
        return {}

    def merged_steps(self) -> list[str]:
        """Return the real system's steps that the rules merge, although that can hide a violation."""
        return []

    def merged_features(self) -> dict[str, str]:
        """Return the choices of features that merge such steps."""
        return {}

    def lacks_messages(self, _written: ProtocolSource | None) -> bool:
        """Return whether messages are switched off that the named version of Kafka, or the spec's file, has."""
        return bool(self.fallback())

    # Reopening what earlier releases stored

    def before_messages(self) -> ProtocolSource:
        """Return the source without the `later_features`."""
        return self.source

    def uncorrected(self) -> ProtocolSource:
        """Return the source without the corrections of release 0.5.0."""
        return self.source

    def earlier_name(self) -> str:
        """Return the name that the protocol had in earlier releases."""
        return self.source.name

    def narrowed_features(self, _chosen: Collection[str]) -> dict[str, str]:
        """Return what release 0.3.0 changed, besides the chosen features, to fit its limit on the size of a state."""
        return {}

    def default_features(self) -> dict[str, str]:
        """Return the default rule of each feature."""
        return {}


# This becomes the notes of a spec that is reopened with an earlier release's rules.
OLDER_RULES: Final = (
    "This began with an earlier tidegauge, and keeps the rules that the spec had then. "
    "They lack behaviour of Kafka that it has now, so check it again."
)
