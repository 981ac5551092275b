"""The `Traits` of Kafka specs, and of custom protocols, which may call `kafka()`."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress
from dataclasses import asdict, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker._kafka.printer import KafkaPrinter
from tidegauge.checker._kafka.spec.bounds_table import KafkaBounds
from tidegauge.checker._kafka.spec.initial import initial_text
from tidegauge.checker._kafka.spec.mechanisms import UserMechanisms
from tidegauge.checker._kafka.spec.offers import Offer, offers
from tidegauge.checker._kafka.spec.settings import canonical_rule, split_settings
from tidegauge.checker._kafka.spec.size import estimate
from tidegauge.checker._kafka.spec.source import KafkaSource, differences
from tidegauge.checker._kafka.spec.vocabulary import kafka_vocabulary
from tidegauge.checker.spec._internal.keys import FEATURES, INITIAL
from tidegauge.checker.spec._internal.traits import Change, OtherRules, Place, Traits
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import ProtocolSource, Vocabulary, prints_aside, sized_for_proofs
from tidegauge.checker.spec.toml_file import Document, load_document
from tidegauge.checker.spec.user_protocol import UserSource
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError, UsageError
from tidegauge.model.kafka._assembly.features import HIDEABLE
from tidegauge.model.kafka._bugs.fixes import FAULTS, FIXES
from tidegauge.model.kafka._display.abridged import abridged
from tidegauge.model.kafka._display.mistakes import mistake
from tidegauge.model.kafka._extension.context import SELECTED, Selected
from tidegauge.model.kafka._extension.features import is_user_rule
from tidegauge.model.kafka._extension.loader import FUNCTIONS, read_policy
from tidegauge.model.kafka._extension.wiring import Wiring
from tidegauge.model.kafka._proofs.assumption import assumption
from tidegauge.model.kafka._protocol.invariants import STRONGER
from tidegauge.model.kafka._protocol.liveness import EXEMPT
from tidegauge.model.kafka._staging.build import excerpt
from tidegauge.model.kafka._staging.custom_mechanism import load_mechanisms
from tidegauge.model.kafka._staging.fallback import MERGED, Misfit, extensions_of, fallback_text, first_fitting
from tidegauge.model.kafka.protocol import assemble
from tidegauge.model.kafka.registry import SHIPPED_FEATURES
from tidegauge.model.kafka.truncation.policies import kip_279
from tidegauge.model.kafka.variant import Variant, named_variant

if TYPE_CHECKING:
    from tidegauge.model.language._symbolic import Form
    from tidegauge.model.language.protocol import Protocol

_SUFFIX: Final = "-messages"
_STEPS: Final = {
    "isr_messages": "AlterPartition responses and metadata records",
    "fetch_requests": "fetch requests and their arrival",
}
#: Without its partner, a further record would fit no log, and a further crash could lose nothing.
_RAISED: Final = {
    "epochs": "",
    "records": "log_size",
    "crashes": "losses",
    "replicas": "",
    "log_size": "",
    "losses": "",
}
#: No known loss or divergence needs more.
_ENOUGH: Final = {"log_size": 3, "records": 3, "epochs": 4, "crashes": 2, "losses": 2}
_GLOSSES: Final = {"Durability": "no acks=all loss", "Agreement": "no divergence below the high watermark"}
#: The defaults of these features leave a failure out of the model, and fix nothing.
_LEFT_OUT: Final = ("page_cache", "fetch_recording", "failed_directory")
_BOOKKEEPING: Final = {
    **dict.fromkeys(("next_epoch", "next_record", "recovering"), "raised"),
    **dict.fromkeys(("crashes_left", "losses_left"), "lowered"),
    **dict.fromkeys(("acknowledged", "visible"), "cleared"),
    # Messages in flight, which the model stores with their sender or receiver, and what excuses a missing record.
    **dict.fromkeys(("requests", "unread", "known_record", "late_copies", "stands", "isr_response"), "assigned"),
    **dict.fromkeys(("late_fetch", "further_fetches", "stalled_fetches", "answers", "waiting"), "assigned"),
    **dict.fromkeys(("deleting", "removal_epochs", "first_min_insync", "deleted_records"), "assigned"),
}
_FORMER_MOST_BITS: Final = 512


def merged_name(variant: str) -> str:
    """The variant that the presets had in place of this one."""
    return variant.removesuffix(_SUFFIX)


class CustomTraits(Traits):
    """A protocol that calls `kafka()` has its invariants, and may have fallen back to merged steps."""

    stronger = STRONGER | EXEMPT
    glosses = _GLOSSES
    printer = KafkaPrinter

    def fallback(self) -> dict[str, str]:
        with suppress(TidegaugeError), sized_for_proofs(), prints_aside():  # its file may have changed since
            return dict(self.source.protocol()._conflict)
        return {}

    def slips(self) -> dict[SourceLocation, str]:
        return self._wiring().slips

    def handlers(self) -> dict[tuple[str, SourceLocation], bool]:
        return self._wiring().handlers()

    def _wiring(self) -> Wiring:
        source = self.source
        with suppress(TidegaugeError), sized_for_proofs(), prints_aside():  # its file may have changed since
            if isinstance(source, KafkaSource) and not source.mechanisms.paths:  # staging would add nothing
                return assemble(source.variant, source.size)._wiring if source.code else Wiring()
            if isinstance(variant := source.protocol()._context.get(SELECTED), Selected):
                return variant.wiring
        return Wiring()

    def uncorrected(self) -> ProtocolSource:
        source = self.source
        if isinstance(source, KafkaSource) and (source.code or source.rules.assumption != "none"):
            return replace(source, _as_in_0_4=True)
        return replace(source, _as_in_0_4=True) if isinstance(source, UserSource) else source

    def fallback_warnings(self) -> dict[str, str]:
        return {name: fallback_text(name, reason) for name, reason in self.fallback().items()}

    def merged_steps(self) -> list[str]:
        return [steps for name, steps in _STEPS.items() if name in self.fallback()]


class KafkaTraits(CustomTraits):
    """`Traits` documents the methods."""

    source: KafkaSource
    is_shipped = True
    later_features = HIDEABLE
    abridged = staticmethod(abridged)
    mistake = staticmethod(mistake)
    bookkeeping = _BOOKKEEPING

    def sizes(self) -> Collection[str]:
        """A custom crash rule, or the ZooKeeper controller, may take 0 crashes or losses for no limit."""
        if self.source.rules.counts_losses and not self.has_custom_crashes():
            return (*SIZES, *COUNTS)
        return tuple(SIZES)

    def split(self, settings: Mapping[str, str], bounds: Mapping[str, int]) -> tuple[dict[str, str], dict[str, int]]:
        return split_settings(settings, bounds, self.source.rules)

    def stating(self, bounds: Collection[str]) -> KafkaSource:
        return self.source._honouring_losses(is_stated=True) if "losses" in bounds else self.source

    def fitted(self, stated: Collection[str] = (), change: Change = lambda same: same) -> ProtocolSource:
        """Without the messages of its variant that would bypass its custom code or make its states too large. Each
        call decides that anew, except for features that are `stated` now or were before."""
        source = self.source
        if not source.name.endswith(_SUFFIX):
            return change(source)
        left_out = dict(source._left_out)
        stated = source._stated.union(stated)
        whole = replace(source, rules=source.rules.changed(left_out), _stated=stated, _fitted=None)
        whole = replace(whole, _conflict=tuple(each for each in source._conflict if each[0] not in left_out))

        def changed(rules: Variant) -> KafkaSource:
            found = change(replace(whole, rules=rules, _left_out=tuple(differences(whole.rules, rules).items())))
            assert isinstance(found, KafkaSource)
            return found

        def attempt(rules: Variant) -> KafkaSource:
            found = changed(rules)
            found._require_size()
            if found.code:
                for name, reason in found.protocol()._conflict:
                    raise Misfit(f"{name} does not fit", why=reason)
            return replace(found, _fitted=found)

        found, fallback = first_fitting(whole.rules, stated, attempt, otherwise=changed)  # staging reports the error
        return replace(found, _conflict=(*found._conflict, *fallback))

    def stretched_bounds(self) -> dict[str, str]:
        used = self.source.used_bounds()
        if used.get("losses", 0) >= used.get("crashes", 0):
            used.pop("losses", None)  # every crash may lose records already
        return {name: partner for name, partner in _RAISED.items() if name in used}

    def bounds_table(self) -> KafkaBounds:
        return KafkaBounds()

    def smaller_bounds(self) -> list[dict[str, int]]:
        """As few replicas as min ISR allows. Then one more, with one record."""
        own = self.source.used_bounds()
        fewest = max(2, self.source.size.min_insync)
        limits = {**_ENOUGH, "replicas": fewest}, {**_ENOUGH, "replicas": fewest + 1, "records": 1, "log_size": 1}
        sizes = [{name: most for name, most in each.items() if most < own.get(name, 0)} for each in limits]
        return [each for each in sizes if each]

    def has_custom_crashes(self) -> bool:
        return is_user_rule(self.source.features.get("crash", ""))

    def fixes(self, actions: Collection[str]) -> Iterator[OtherRules]:
        for bug, faulty, action, rule in FIXES:
            ((name, fixed),) = bug.fix.items()
            if getattr(self.source.rules, name) == faulty and action in (*actions, ""):
                with suppress(UsageError):  # the feature means nothing to these rules
                    source = replace(self.source, rules=self.source.rules.changed({name: fixed}))
                    fault = f"{FAULTS.get(bug.name, 'has a known bug')} ({bug.name})"
                    yield OtherRules(f"the fix for {bug.name}", source, f"With {name}={fixed}, {rule}.", fault)

    def offers(self) -> Iterator[Offer]:
        return offers(self.source.mechanisms.paths, self.source.mechanisms.chosen)

    def other_choices(self) -> Iterator[OtherRules]:
        if self.source.policy:
            yield OtherRules("truncation=kip-279", self.source.with_features({"truncation": "kip-279"}))
        mine = self.source.mechanisms
        for feature in (each for mechanism in load_mechanisms(mine.paths) for each in mechanism.features):
            for choice in (each for each in feature.choices if each != mine.chosen[feature.name]):
                with suppress(UsageError):
                    yield OtherRules(f"{feature.name}={choice}", self.source.with_features({feature.name: choice}))

    def excerpt(self, invariant: str, steps: Collection[str], /) -> Protocol | None:
        source = self.source
        is_plain = not (source.code or source.initial or source._as_in_0_4)
        return excerpt(source.variant, source.size, (invariant,), frozenset(steps)) if is_plain else None

    def vocabulary_with(self, requested: tuple[str, ...]) -> Vocabulary:
        if self.source.mechanisms.paths:
            return super().vocabulary_with(requested)
        # Its own bounds may be too large to stage.
        return kafka_vocabulary(self.source.variant, _keep=self.source._stated, _requested=requested)

    def symbolic_form(
        self, fixed: Collection[str], requested: Collection[str], place: Place
    ) -> tuple[Form, dict[str, int]]:
        from tidegauge.model.kafka._staging.symbolic import symbolic_kafka, unknown_bounds

        if self.has_initial():
            what = "a spec with [initial] has no symbolic form"
            raise UsageError(what, where=place(INITIAL), instead="Remove the table")
        source = self.source._as_staged()
        unknown = unknown_bounds(source.variant, source.size, fixed)
        mine = source.mechanisms
        return symbolic_kafka(source.variant, source.size, unknown, mine.paths, mine.chosen, requested), unknown

    @prints_aside()
    def require_sizeless(self) -> None:
        """A missing `cut` defaults to KIP-279's, which would be proved in place of the user's."""
        if (path := self.source.policy) and "cut" not in read_policy(path):
            instead = f"Define cut({', '.join(FUNCTIONS['cut'])}), or import Kafka's from {kip_279.__name__}"
            raise ModelError("the policy has no function cut", where=SourceLocation(str(path), 0), instead=instead)

    @prints_aside()
    def restricted_actions(self) -> list[str]:
        """Of those that are not `possible`, the ones that a mechanism leaves no step, or names and adds a guard to."""
        if not self.source.mechanisms.paths:
            return []
        with suppress(TidegaugeError):  # a file has changed, or a custom rule needs the mechanism
            source = self.source._as_staged()
            staged = source.protocol()
            mine = source.mechanisms
            model = assemble(source.variant, source.size, source.initial, mine.paths, mine.chosen)
            places = ((step.action, each.place) for step in staged.steps for each in step.guard)
            guarded = {action for action, place in places if place and not place.is_ours}
            usual = {step.action for step in replace(source, mechanisms=UserMechanisms()).protocol().steps}
            emptied = usual - {step.action for step in staged.steps}
            excused = (each.name for each in staged.actions if not each.possible)
            return [name for name in excused if name in emptied or (name in guarded and extensions_of(model, [name]))]
        return []

    def without_code(self, document: Document) -> KafkaSource | None:
        source = self.source
        # A policy cannot call `require`, but on a fetch its answer decides which step is taken.
        own = [*source._own_rules]
        if source.policy and source.rules.truncates == "on-fetch":
            own.append("truncation")
        if not (own or source.mechanisms.paths):
            return None
        usual = asdict(named_variant(source.name))
        if own:  # a spec that this one extends may have chosen another shipped rule than the variant's
            for path in reversed(document.files):
                stated = load_document(path).data.get(FEATURES, {})
                rules = {name: canonical_rule(name, stated[name]) for name in own if name in stated}
                usual |= {name: rule for name, rule in rules.items() if rule in SHIPPED_FEATURES[name].choices}
        variant = replace(source._as_staged().rules, **{name: usual[name] for name in own})
        return replace(source, rules=variant, mechanisms=UserMechanisms())

    def has_initial(self) -> bool:
        return self.source.initial is not None

    def epochs_per_broker(self) -> int:
        """Its view and its registration. Under KRaft it has only one of the two at a time."""
        return 1 if self.source.rules.controller == "kraft" else 2

    def assumption(self) -> str:
        return assumption(self.source.rules, self.source.size.min_insync)

    def unreleased_fixes(self) -> list[str]:
        rules = asdict(self.source._as_staged().rules)
        return [
            bug.name
            for bug, faulty, *_ in FIXES
            for name, fixed in bug.fix.items()
            if rules["controller"] == "kraft" and rules[name] != faulty and name not in _LEFT_OUT
            if not any(SHIPPED_FEATURES[name]._unmet(rules | {name: each}) for each in (faulty, fixed))
        ]

    def initial_text(self) -> str:
        return initial_text(self.source.document().get(INITIAL, {}))

    def ignored_bounds(self) -> list[str]:
        return self.source._ignored_bounds()

    def fallback(self) -> dict[str, str]:
        return dict(self.source._as_staged()._conflict)

    def merged_steps(self) -> list[str]:
        rules = self.source._as_staged().rules
        merged = [steps for name, steps in _STEPS.items() if getattr(rules, name) == MERGED[name]]
        if rules.shutdown == "controlled" and rules.clean_stops != "any":
            merged.append("a leader's clean stop and its handover")
        if rules.controller != "kraft":  # only the KRaft controller has these messages
            return []
        return merged

    def merged_features(self) -> dict[str, str]:
        rules = self.source._as_staged().rules
        merged = {name: rule for name, rule in MERGED.items() if getattr(rules, name) == rule}
        return merged if rules.controller == "kraft" else {}

    def lacks_messages(self, written: ProtocolSource | None) -> bool:
        source = self.source._as_staged()
        expected = [named_variant(source.name)]
        if isinstance(written, KafkaSource):
            expected.append(written.rules)
        merged = [(name, rule) for name, rule in MERGED.items() if getattr(source.rules, name) == rule]
        return bool(source._conflict) or any(getattr(each, name) != rule for name, rule in merged for each in expected)

    def before_messages(self) -> KafkaSource:
        off = {name: SHIPPED_FEATURES[name].choices[0] for name in HIDEABLE}
        return replace(self.source, name=self.earlier_name(), rules=self.source.rules.changed(off))

    def earlier_name(self) -> str:
        return merged_name(self.source.name)

    def narrowed_features(self, chosen: Collection[str]) -> dict[str, str]:
        source = self.source
        absent = MERGED.keys() - {*chosen, *source._stated}
        merged = {name: rule for name, rule in MERGED.items() if name in absent and getattr(source.rules, name) != rule}
        is_wide = merged and estimate(source.variant, source.size, source.mechanisms).bits > _FORMER_MOST_BITS
        return merged if is_wide else {}

    def default_features(self) -> dict[str, str]:
        return asdict(Variant())
