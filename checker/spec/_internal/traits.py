"""What the checker asks of a source beyond `ProtocolSource`, which is released and so cannot gain members."""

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

Change: TypeAlias = Callable[[ProtocolSource], ProtocolSource]
#: The line of a key in the spec.
Place: TypeAlias = Callable[[str], SourceLocation | None]


class OtherRules(NamedTuple):
    """Rules under which to replay a counterexample. Of a known fix, `rule` says what it does, and `fault` what the
    bug does."""

    name: str
    source: ProtocolSource
    rule: str = ""
    fault: str = ""


class Traits:
    """These are the answers for a protocol of which the checker knows nothing more."""

    #: Whether the protocol is tidegauge's own, apart from the source's `code`.
    is_shipped: ClassVar[bool] = False
    #: By invariant: what it skips, and the stronger one that does not.
    stronger: ClassVar[Mapping[str, tuple[str, str]]] = {}
    #: By invariant: what it means, in a few words.
    glosses: ClassVar[Mapping[str, str]] = {}
    #: The features that 0.2.0 lacks.
    later_features: ClassVar[Collection[str]] = ()
    #: Variables that no node could change, each with the change that loses behaviour: `raised`, `lowered`, `cleared`,
    #: or `assigned` by a user's line.
    bookkeeping: ClassVar[Mapping[str, str]] = {}
    #: How `show` prints a function.
    printer: ClassVar[type[Printer]] = Printer

    def __init__(self, source: ProtocolSource) -> None:
        self.source = source

    def sizes(self) -> Collection[str]:
        """The bounds that only limit runs, so that a run at lower values is one at these too."""
        return ()

    # Changes

    def split(self, settings: Mapping[str, str], bounds: Mapping[str, int]) -> tuple[dict[str, str], dict[str, int]]:
        """The settings for `with_settings`, and the bounds with those that the other settings give."""
        return dict(settings), dict(bounds)

    def stating(self, _bounds: Collection[str]) -> ProtocolSource:
        """With these bounds asked for, even where they have their defaults. Raises `UsageError`."""
        return self.source

    def fitted(self, _stated: Collection[str] = (), change: Change = lambda same: same) -> ProtocolSource:
        """After a change, with the features that are not stated chosen to fit the custom code and the bounds."""
        return change(self.source)

    def stretched_bounds(self) -> dict[str, str]:
        """The bounds that `--stretch` raises, each with one that rises too if the two are equal."""
        return dict.fromkeys(self.source.used_bounds(), "")

    def smaller_bounds(self) -> list[dict[str, int]]:
        """Changes of the bounds with which `quick` searches slices, the cheapest first."""
        return []

    def bounds_table(self) -> BoundsTable | None:
        """None unless the checker can choose the bounds."""
        return None

    def has_custom_crashes(self) -> bool:
        return False

    def fixes(self, _actions: Collection[str]) -> Iterable[OtherRules]:
        """With the fix for each known bug that it has and that a trace of these actions can show."""
        return ()

    def other_choices(self) -> Iterable[OtherRules]:
        """With each other choice of a custom feature, and without a custom policy."""
        return ()

    def mistake(
        self, _safe: Protocol, _step: Step, _old: State, _new: State | None, _own: Snapshot, /
    ) -> tuple[str, str]:
        """What a step that leads to `_own` does wrong, and what the safe protocol does instead. Either may be empty."""
        return "", ""

    # Staging

    def excerpt(self, _invariant: str, _steps: Collection[str], /) -> Protocol | None:
        """The protocol with only these, if the rest cannot matter to them."""
        return None

    def vocabulary_with(self, requested: tuple[str, ...]) -> Vocabulary:
        """With invariants that are staged only on request."""
        return vocabulary_of(self.source.protocol()._including(requested))

    def for_induction(self, _actions: Collection[str] | None, /) -> ProtocolSource:
        """With the same invariants, lemmas and steps of these actions (or of all), and perhaps nothing else."""
        return self.source

    def symbolic_form(
        self, _fixed: Collection[str], _requested: Collection[str], place: Place
    ) -> tuple[Form, dict[str, int]]:
        """The form, and the least value of each bound that is unknown in it. Raises `UsageError` if there is none."""
        what = "a custom protocol has no symbolic form, because its bounds are plain numbers"
        raise UsageError(what, where=place("protocol"), instead="Use the Kafka model with custom mechanisms")

    def require_sizeless(self) -> None:
        """Raise `UsageError` or `ModelError` unless the method `all-sizes` can check it."""
        raise UsageError("a custom protocol has no proof for all sizes", instead='Write method = "auto"')

    def restricted_actions(self) -> list[str]:
        """Actions that may stay idle in the shipped protocol, where custom code could be the reason."""
        return []

    def without_code(self, _document: Document) -> ProtocolSource | None:
        """With the rules that the spec would have without its custom code. None if no code can restrict a step."""
        return None

    def edits(self) -> Edits | None:
        """None unless the protocol is an edited copy of a shipped one."""
        return None

    def completed(self, document: Document) -> Document:
        """With the keys that its spec may leave out."""
        return document

    def has_initial(self) -> bool:
        """Whether the spec gives the initial state."""
        return False

    def epochs_per_broker(self) -> int:
        """How many epochs of its own a broker may hold at a time, which normalisers reset."""
        return 2

    # What a report says

    def assumption(self) -> str | None:
        """Completes "assuming that …". None if only the staged protocol can say."""
        return None

    def abridged(self, sentence: str, /) -> str:
        """The sentence of a step, without what the logs beside it show."""
        return sentence

    def unreleased_fixes(self) -> list[str]:
        """The known bugs of the real system that these rules take to be fixed."""
        return []

    def initial_text(self) -> str:
        return ""

    def ignored_bounds(self) -> list[str]:
        """Those that are 0 and do not limit a custom crash rule."""
        return []

    def fallback(self) -> dict[str, str]:
        """The features that have merged steps although nobody asked for that, each with the reason."""
        return {}

    def slips(self) -> dict[SourceLocation, str]:
        """Warnings for the lines of custom code that misname a parameter or a choice."""
        return {}

    def offers(self) -> Iterable[tuple[str, str, SourceLocation, bool]]:
        """Choices, functions and files of the user's: each with what to say if it is not used, and whether it is."""
        return ()

    def handlers(self) -> dict[tuple[str, SourceLocation], bool]:
        """By hook and line, whether the protocol has the event of a custom handler."""
        return {}

    def fallback_warnings(self) -> dict[str, str]:
        """The same features, each with a sentence."""
        return {}

    def merged_steps(self) -> list[str]:
        """The real system's steps that the rules merge, although that can hide a loss."""
        return []

    def merged_features(self) -> dict[str, str]:
        """The choices of features that merge such steps."""
        return {}

    def lacks_messages(self, _written: ProtocolSource | None) -> bool:
        """Whether messages are switched off that its variant has, or its spec as written."""
        return bool(self.fallback())

    # What earlier releases stored

    def before_messages(self) -> ProtocolSource:
        """Without the `later_features`."""
        return self.source

    def uncorrected(self) -> ProtocolSource:
        """Without the corrections of 0.5.0."""
        return self.source

    def earlier_name(self) -> str:
        """The name that it had then."""
        return self.source.name

    def narrowed_features(self, _chosen: Collection[str]) -> dict[str, str]:
        """What 0.3.0 changed, besides the chosen features, to fit its limit on the size of a state."""
        return {}

    def default_features(self) -> dict[str, str]:
        return {}


OLDER_RULES: Final = (
    "This began with an earlier tidegauge, and keeps the rules that the spec had then. "
    "They lack behaviour of Kafka that it has now, so check it again."
)
