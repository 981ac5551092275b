"""Answers the generic checker's questions about the configurable Kafka model. The base class `Traits` lists them.

The checker knows nothing of Kafka, so it asks here which bounds to try, which known bug might explain a counterexample,
and what a report must warn of. `KafkaTraits` answers for a spec that names a version of Kafka, and `CustomTraits` for a
user's own protocol.

Answers come from `self.source`, an immutable recipe from which `protocol()` builds (stages) the model. It has the
bounds in `size`, and in `rules` a choice for each feature, such as `truncation=kip-279`. Its `variant` is the same with
paths that can be opened, and its `features` are only the choices that differ from the named version. `code` lists the
user's files, which may replace a rule, supply a truncation algorithm (`policy`), or add actions (`mechanisms`).

The methods of `KafkaTraits` are grouped by subject. The group "Merged steps" explains how the model falls back to
fewer messages, which `CustomTraits` reports too.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from typing import TYPE_CHECKING, Final

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.kafka.bounds_table import (
    KafkaBounds,
    choose_stretched_bounds,
    list_smaller_bounds,
)
from tidegauge.checker.kafka.policy import require_cut
from tidegauge.checker.spec.earlier_models import EarlierModels
from tidegauge.checker.spec.keys import FEATURES, INITIAL, LARGER_SIZES
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import ProtocolSource, Vocabulary, prints_aside, sized_for_proofs
from tidegauge.checker.spec.toml_file import Document, load_document
from tidegauge.checker.spec.traits import KeyLocator, OtherRules, SourceChange, Traits
from tidegauge.checker.study.printer import KafkaPrinter
from tidegauge.checker.study.spec.earlier import MESSAGES_SUFFIX, EarlierCustomModels, EarlierVariants
from tidegauge.checker.study.spec.initial import initial_text
from tidegauge.checker.study.spec.mechanisms import UserMechanisms
from tidegauge.checker.study.spec.offers import list_code_usage
from tidegauge.checker.study.spec.policies import find_machine_policy
from tidegauge.checker.study.spec.settings import canonical_rule, split_settings
from tidegauge.checker.study.spec.source import KafkaSource, differences
from tidegauge.checker.study.spec.vocabulary import kafka_vocabulary
from tidegauge.model.errors import TidegaugeError, UsageError
from tidegauge.model.kafka.display.abridged import abridged
from tidegauge.model.kafka.display.meanings import INVARIANT_SUMMARIES
from tidegauge.model.kafka.display.mistakes import mistake
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.study.assembly.features import SHIPPED_FEATURES
from tidegauge.model.study.bugs.fixes import FAULTS, FIXES
from tidegauge.model.study.extension.context import Selected
from tidegauge.model.study.extension.wiring import Wiring
from tidegauge.model.study.proofs.assumption import assumption
from tidegauge.model.study.roles.invariants import STRONGER
from tidegauge.model.study.roles.liveness import EXEMPT
from tidegauge.model.study.staging.build import assemble, excerpt
from tidegauge.model.study.staging.custom_mechanism import load_mechanisms
from tidegauge.model.study.staging.fallback import MERGED, extensions_of, fallback_text, first_fitting
from tidegauge.model.study.variant import Variant, named_variant

if TYPE_CHECKING:
    from tidegauge.model.language.protocol import Protocol
    from tidegauge.model.language.symbolic import Form

_MERGED_STEP_TEXTS: Final = {
    "isr_messages": "AlterPartition responses and metadata records",
    "fetch_requests": "fetch requests and their arrival",
}
#: The defaults of these features leave a failure out of the model, and fix nothing.
_OMITTED_FAILURES: Final = ("page_cache", "fetch_recording", "failed_directory")
# Variables that no real node could change, each with the change by which a user's code would hide behaviour.
_BOOKKEEPING: Final = {
    **dict.fromkeys(("next_epoch", "next_record", "recovering"), "raised"),
    **dict.fromkeys(("crashes_left", "losses_left"), "lowered"),
    **dict.fromkeys(("acknowledged", "visible"), "cleared"),
    # Messages in flight, which the model stores with their sender or receiver, and what excuses a missing record.
    **dict.fromkeys(("requests", "unread", "known_record", "late_copies", "stands", "isr_response"), "assigned"),
    **dict.fromkeys(("late_fetch", "further_fetches", "stalled_fetches", "answers", "waiting"), "assigned"),
    **dict.fromkeys(("deleting", "removal_epochs", "first_min_insync", "deleted_records"), "assigned"),
}


_PRE_0_5_WARNING = (
    "This is from before 0.5.0, and keeps the rules that it had then. They do not acknowledge a commit by custom "
    "code, or lack a step of careful operation. That can hide a loss, so check it again."
)


class CustomTraits(Traits):
    """The answers for a user's own protocol. It may call `kafka()`, and so have Kafka's invariants and fallback."""

    # by invariant: what it skips, and a stronger invariant
    stronger_invariants = STRONGER | EXEMPT
    invariant_summaries = INVARIANT_SUMMARIES
    printer = KafkaPrinter

    def fallback(self) -> dict[str, str]:
        """Return the features that fell back to merged steps, each with the reason."""
        # Allow states too large for a search, and send what the user's code prints to standard error.
        with suppress(TidegaugeError), sized_for_proofs(), prints_aside():  # its file may have changed since
            return dict(self.source.protocol()._conflict)
        return {}

    @property
    def earlier(self) -> EarlierModels:
        return EarlierCustomModels(self.source)

    def list_warnings(self) -> Iterator[Finding]:
        """Yield warnings of steps merged unasked, wrong names in custom code, ignored bounds and outdated rules."""
        for name, reason in self.fallback().items():
            yield Finding(FindingKind.FALLBACK, fallback_text(name, reason), name)
        for location, text in self._wiring().slips.items():
            yield Finding(FindingKind.MISNAMED, text, location.portable, location)
        # A user's own rule for crashes may ignore a bound of 0.
        ignored_bounds = ""
        with suppress(TidegaugeError), sized_for_proofs(), prints_aside():
            if isinstance(self.source, KafkaSource):
                ignored_bounds = listed([f"{name} = 0" for name in self.source._ignored_bounds()])
        if ignored_bounds:
            text = f"The custom crash rule is not limited by {ignored_bounds}. To limit it, give 1 or more."
            yield Finding(FindingKind.UNLIMITED, text, "bounds")
        # This flag is set when work that an earlier release stored is reopened with that release's rules.
        if getattr(self.source, "_as_in_0_4", False):
            yield Finding(FindingKind.OLDER_RULES, _PRE_0_5_WARNING)

    def list_code_uses(self) -> Iterator[tuple[Finding, bool]]:
        """Yield the user's event handlers, and then the choices, functions and files of the user's mechanisms."""
        for (hook, place), runs in self._wiring().handlers().items():
            text = f"The handler of {hook} never runs, because no spec has that event."
            text += " Add a spec whose features and bounds allow it, or remove the handler."
            yield Finding(FindingKind.UNHANDLED, text, hook, place), runs
        if isinstance(self.source, KafkaSource):
            mechanisms = self.source.mechanisms
            for name, text, place, is_used in list_code_usage(mechanisms.paths, mechanisms.chosen):
                yield Finding(FindingKind.UNUSED, text, name, place), is_used

    def _wiring(self) -> Wiring:
        """Return the record of how the user's code was attached to the model."""
        source = self.source
        with suppress(TidegaugeError), sized_for_proofs(), prints_aside():  # its file may have changed since
            if isinstance(source, KafkaSource) and not source.mechanisms.paths:  # staging would add nothing
                return assemble(source.variant, source.size)._wiring if source.code else Wiring()
            # Otherwise build the protocol. If it uses Kafka's model, it carries the record with its selected rules.
            if isinstance(variant := source.protocol()._context.get(SELECTED), Selected):
                return variant.wiring
        return Wiring()

    def merged_steps(self) -> list[str]:
        return [steps for name, steps in _MERGED_STEP_TEXTS.items() if name in self.fallback()]


class KafkaTraits(CustomTraits):
    """The answers for a spec that names a variant of Kafka."""

    source: KafkaSource
    is_shipped = True
    # shortens the sentence of a step
    abridge_sentence = staticmethod(abridged)
    # says what a step does wrong
    describe_mistake = staticmethod(mistake)
    bookkeeping = _BOOKKEEPING

    # Bounds

    def monotone_bounds(self) -> Collection[str]:
        """Return the bounds that only limit runs, so that a run at lower values is also a run at higher values.

        That may exclude crashes and losses: a custom crash rule, or the ZooKeeper controller, may take 0 for no limit.
        """
        if self.source.rules.counts_losses and not self.has_custom_crashes():
            return (*SIZES, *COUNTS)
        return SIZES

    def split_settings(
        self, settings: Mapping[str, str], bounds: Mapping[str, int]
    ) -> tuple[dict[str, str], dict[str, int]]:
        """Separate the features from the bounds, since a setting such as min.insync.replicas is really a bound."""
        return split_settings(settings, bounds, self.source.rules)

    def with_explicit_bounds(self, bounds: Collection[str]) -> KafkaSource:
        """Note that the user gave these bounds explicitly. Raises `UsageError` if `losses=0` would be ignored."""
        return self.source._with_losses_checked(is_stated=True) if "losses" in bounds else self.source

    def stretched_bounds(self) -> dict[str, str]:
        return choose_stretched_bounds(self.source.used_bounds())

    def bounds_table(self) -> KafkaBounds:
        """Return the table from which the checker can choose bounds by itself."""
        return KafkaBounds()

    def smaller_bounds(self) -> list[dict[str, int]]:
        return list_smaller_bounds(self.source.used_bounds(), self.source.size.min_insync)

    # Building the model

    def excerpt(self, invariant: str, steps: Collection[str], /) -> Protocol | None:
        """Stage only this invariant and these steps, or return None if the rest of the model could matter to them."""
        source = self.source
        is_plain = not (source.code or source.initial or source._as_in_0_4)
        return excerpt(source.variant, source.size, (invariant,), frozenset(steps)) if is_plain else None

    def vocabulary_with(self, requested: tuple[str, ...]) -> Vocabulary:
        """Return the names that a spec may use, including those of the `requested` optional invariants."""
        if self.source.mechanisms.paths:
            return super().vocabulary_with(requested)
        # Without mechanisms, the names do not depend on the spec's bounds, which may be too large to stage.
        return kafka_vocabulary(self.source.variant, _keep=self.source._stated, _requested=requested)

    def symbolic_form(
        self, fixed: Collection[str], requested: Collection[str], place: KeyLocator
    ) -> tuple[Form, dict[str, int]]:
        """Return the model with symbolic bounds, for a proof for all sizes, and the least value of each such bound."""
        from tidegauge.model.study.staging.symbolic import symbolic_kafka, unknown_bounds

        if self.has_initial():
            message = "a spec with [initial] has no symbolic form"
            raise UsageError(message, where=place(INITIAL), instead="Remove the table")
        source = self.source
        symbolic_bounds = unknown_bounds(source.variant, source.size, fixed)
        mechanisms = source.mechanisms
        return symbolic_kafka(
            source.variant, source.size, symbolic_bounds, mechanisms.paths, mechanisms.chosen, requested
        ), symbolic_bounds

    def require_all_sizes_support(self) -> None:
        require_cut(self.source.policy)

    def find_machine_policy(self) -> tuple[str, bool] | None:
        return find_machine_policy(self.source)

    def list_declarations(self, _actions: Collection[str], plain_names: Sequence[str], /) -> list[str]:
        """A policy is checked as a machine, which may leave a question about larger sizes open."""
        return [f"{name}:{LARGER_SIZES}" for name in (*plain_names, RECOVERABILITY) if self.source.policy]

    def can_get_stuck_as_shipped(self) -> bool:
        """The published model's controller may remove the last member of a leaderless ISR."""
        return self.source.rules.controller != "kraft"

    def has_initial(self) -> bool:
        return self.source.initial is not None

    def initial_text(self) -> str:
        return initial_text(self.source.document().get(INITIAL, {}))

    # Known bugs and assumptions

    def known_fixes(self, actions: Collection[str]) -> Iterator[OtherRules]:
        """Yield the source with the fix for each known bug that it has, and that a trace of these actions can show."""
        # `action` occurs in every trace of the bug, or is "" if none is required. `rule` describes the fix in words.
        for bug, faulty_rule, action, rule in FIXES:
            ((name, fixed),) = bug.fix.items()
            if getattr(self.source.rules, name) == faulty_rule and action in (*actions, ""):
                with suppress(UsageError):  # the feature means nothing to these rules
                    source = replace(self.source, rules=self.source.rules.changed({name: fixed}))
                    fault = f"{FAULTS.get(bug.name, 'has a known bug')} ({bug.name})"
                    yield OtherRules(f"the fix for {bug.name}", source, f"With {name}={fixed}, {rule}.", fault)

    def unreleased_fixes(self) -> dict[str, str]:
        """Return the known bugs of real Kafka that these rules could model, but take to be fixed."""
        rules = asdict(self.source.rules)
        return {
            bug.name: bug.summary
            for bug, faulty, *_ in FIXES
            for name, fixed in bug.fix.items()
            if rules["controller"] == "kraft" and rules[name] != faulty and name not in _OMITTED_FAILURES
            # Leave out a bug if these rules lack a prerequisite of its faulty or its fixed choice.
            if not any(SHIPPED_FEATURES[name]._unmet(rules | {name: rule}) for rule in (faulty, fixed))
        }

    def assumption(self) -> str:
        """Return the words that follow "assuming that" in a verdict, or an empty string."""
        return assumption(self.source.rules, self.source.size.min_insync)

    # The user's code

    def has_custom_crashes(self) -> bool:
        return is_user_rule(self.source.features.get("crash", ""))

    def other_choices(self) -> Iterator[OtherRules]:
        """Yield the source with Kafka's policy for the user's, and with each other choice of a custom feature."""
        if self.source.policy:
            yield OtherRules("truncation=kip-279", self.source.with_features({"truncation": "kip-279"}))
        mechanisms = self.source.mechanisms
        for feature in (feature for mechanism in load_mechanisms(mechanisms.paths) for feature in mechanism.features):
            for choice in (choice for choice in feature.choices if choice != mechanisms.chosen[feature.name]):
                with suppress(UsageError):
                    yield OtherRules(f"{feature.name}={choice}", self.source.with_features({feature.name: choice}))

    @prints_aside()
    def restricted_actions(self) -> list[str]:
        """Return the shipped actions for which the report must warn if they never run.

        Some actions cannot run at some bounds, so their absence is normally excused. But a user's mechanism may be the
        real cause, if it has removed all the action's steps, or has extended the action and added a guard.
        """
        if not self.source.mechanisms.paths:
            return []
        with suppress(TidegaugeError):  # a file has changed, or a custom rule needs the mechanism
            source = self.source
            staged = source.protocol()
            mechanisms = source.mechanisms
            model = assemble(source.variant, source.size, source.initial, mechanisms.paths, mechanisms.chosen)
            # Find the actions with a precondition that is written in the user's files and not in tidegauge's.
            places = ((step.action, condition.place) for step in staged.steps for condition in step.guard)
            guarded_by_user = {action for action, place in places if place and not place.is_ours}
            # Build the model without the user's mechanisms too, to see which actions have lost all their steps.
            shipped_actions = {step.action for step in replace(source, mechanisms=UserMechanisms()).protocol().steps}
            without_steps = shipped_actions - {step.action for step in staged.steps}
            # An action is not `possible` if its parameters alone rule out each of its steps.
            optional_actions = (action.name for action in staged.actions if not action.possible)
            return [
                name
                for name in optional_actions
                if name in without_steps or (name in guarded_by_user and extensions_of(model, [name]))
            ]
        return []

    def without_code(self, document: Document) -> KafkaSource | None:
        """Return the source with shipped rules in place of the user's code, or None if no code can block a step."""
        source = self.source
        # A policy cannot call `require`, but on a fetch its answer decides which step is taken.
        user_features = [*source._user_rule_files]
        if source.policy and source.rules.truncates == "on-fetch":
            user_features.append("truncation")
        if not (user_features or source.mechanisms.paths):
            return None
        shipped_rules = asdict(named_variant(source.name))
        if user_features:  # a spec that this one extends may have chosen another shipped rule than the variant's
            for path in reversed(document.files):
                file_features = load_document(path).data.get(FEATURES, {})
                rules = {
                    name: canonical_rule(name, file_features[name]) for name in user_features if name in file_features
                }
                shipped_rules |= {name: rule for name, rule in rules.items() if rule in SHIPPED_FEATURES[name].choices}
        variant = replace(source.rules, **{name: shipped_rules[name] for name in user_features})
        return replace(source, rules=variant, mechanisms=UserMechanisms())

    # Merged steps
    #
    # Versions named `…-messages` model a request and its arrival as two steps. If that would make states too large,
    # the feature falls back to its one-step rule in `MERGED`. Reports warn of that, since merging can hide a loss.
    # `_conflict` has the reasons. Custom code causes a fallback only for a stored trace or checkpoint (`_may_merge`).

    def fit_features(self, stated: Collection[str] = (), change: SourceChange = lambda same: same) -> ProtocolSource:
        """Apply `change` to the source, and switch off the messages that do not fit its bounds.

        Each call first restores the messages and decides anew, except for features that the user has stated.
        """
        source = self.source
        if not source.name.endswith(MESSAGES_SUFFIX):
            return change(source)
        stated = source._stated.union(stated)
        with_messages = replace(_undo_fallback(source), _stated=stated)

        def with_rules(rules: Variant) -> KafkaSource:
            """Return the changed source under these rules, noting what they switch off so that it can be restored."""
            switched_off = tuple(differences(with_messages.rules, rules).items())
            candidate = change(replace(with_messages, rules=rules, _left_out=switched_off))
            assert isinstance(candidate, KafkaSource)
            return candidate

        def try_rules(rules: Variant) -> KafkaSource:
            """Return that source, or raise if its states are too large or its messages bypass the user's code."""
            candidate = with_rules(rules)
            candidate._require_size()
            if candidate.code and source._may_merge:
                candidate.protocol()
            return candidate

        # `first_fitting` tries variants with ever fewer messages, until `try_rules` raises no error.
        # If nothing fits, go on regardless, since staging will report the error.
        candidate, fallback = first_fitting(with_messages.rules, stated, try_rules, otherwise=with_rules)
        if fallback and candidate.code and not source._may_merge:
            # Only the size of a state excuses a fallback, so raise any error that the code has with the messages.
            with sized_for_proofs():
                with_rules(with_messages.rules)._require_size()
        return replace(candidate, _conflict=(*candidate._conflict, *fallback))

    def fallback(self) -> dict[str, str]:
        return dict(self.source._conflict)

    def merged_steps(self) -> list[str]:
        """Describe the steps of real Kafka that these rules merge, whether by choice or after a fallback."""
        rules = self.source.rules
        merged = [steps for name, steps in _MERGED_STEP_TEXTS.items() if getattr(rules, name) == MERGED[name]]
        if rules.shutdown == "controlled" and rules.clean_stops != "any":
            merged.append("a leader's clean stop and its handover")
        if rules.controller != "kraft":  # only the KRaft controller has these messages
            return []
        return merged

    def merged_features(self) -> dict[str, str]:
        """Return the choices that merge a message with its arrival, such as {"fetch_requests": "arrive"}."""
        rules = self.source.rules
        merged = {name: rule for name, rule in MERGED.items() if getattr(rules, name) == rule}
        return merged if rules.controller == "kraft" else {}

    def lacks_messages(self, written: ProtocolSource | None) -> bool:
        """Whether messages are switched off that the named variant has, or that the spec has as its file writes it."""
        source = self.source
        expected = [named_variant(source.name)]
        if isinstance(written, KafkaSource):
            expected.append(written.rules)
        merged = [(name, rule) for name, rule in MERGED.items() if getattr(source.rules, name) == rule]
        return bool(source._conflict) or any(
            getattr(variant, name) != rule for name, rule in merged for variant in expected
        )

    @property
    def earlier(self) -> EarlierModels:
        return EarlierVariants(self.source)


def _undo_fallback(source: KafkaSource) -> KafkaSource:
    """Restore the choices that an earlier fallback switched off, and forget its reasons."""
    switched_off = dict(source._left_out)
    other_reasons = tuple((feature, reason) for feature, reason in source._conflict if feature not in switched_off)
    return replace(source, rules=source.rules.changed(switched_off), _conflict=other_reasons)


#: Release 0.5.0 corrected two things: a commit by the user's code now acknowledges the record, and the model of a
#: careful operator has a further step. Older traces and checkpoints are reopened without those corrections.
