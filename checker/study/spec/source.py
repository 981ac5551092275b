"""`KafkaSource`, the recipe for one configuration of the Kafka model, as read from a spec or a stored trace.

The model has switches, called features, and a `Variant` chooses a rule for each. For example, a spec may name the
variant `brokers/kip-320`, and set `truncation = "mine.py"`. Its source has that variant's rules, but the user's file
decides where followers truncate. Users may also bring other rules (`file.py:function`), and mechanisms, which are
extensions that add state and actions.

`kafka_source` reads a spec, as a `Table` of TOML values that knows their lines. `kafka_source_of` reads a trace. The
`with_…` methods return changed copies. `protocol()` stages the model: it runs its Python to build steps and properties.

Some variants send and deliver a fetch in separate steps. If that makes states too large, the model falls back to one
merged step, unless the user has chosen that feature explicitly. `KafkaTraits.fit_features` decides this when a spec is
loaded or changed, and stores its decision in the source.

The bound `losses` limits the crashes that lose records. A user who writes `losses = 0` means "none", but may get this:

    controller   crash rule    0 means     so a stated 0 is
    KRaft        power         none        accepted (only here does the model count losses: `counts_losses`)
    KRaft        the user's    no limit    refused by `with_bounds` if it lowers the bound, or else in `_ignored_bounds`
    ZooKeeper    the user's    no limit    in `_ignored_bounds`
    ZooKeeper    shipped       no limit    refused by `_with_losses_checked`

The last three rows apply only if some crash really changes a log.
"""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field, fields, replace
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.spec.keys import FALLBACK, FEATURES, INITIAL, MECHANISMS, VARIANT
from tidegauge.checker.spec.protocol_source import (
    Vocabulary,
    option_of,
    require_use_for,
    unknown_code,
    vocabulary_of,
)
from tidegauge.checker.spec.table import Table, blaming, shown
from tidegauge.checker.spec.user_invariants import OWN_INVARIANTS
from tidegauge.checker.study.spec.initial import initial_document, initial_from
from tidegauge.checker.study.spec.mechanisms import UserMechanisms, file_among, user_mechanisms, user_mechanisms_of
from tidegauge.checker.study.spec.settings import canonical_rule
from tidegauge.checker.study.spec.size import estimate
from tidegauge.checker.study.spec.vocabulary import kafka_vocabulary
from tidegauge.model.errors import ModelFault, TraceError, UsageError, nearest
from tidegauge.model.internal.seen import READ, files_read, is_current, warn
from tidegauge.model.internal.switches import AS_IN_0_4, MAY_MERGE, switched
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Initial, Variant, kafka
from tidegauge.model.kafka.conditions import HELPERS
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.truncation.loading import rephrase
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.sources import watched
from tidegauge.model.study.assembly.features import HIDEABLE, MESSAGES, Inherited
from tidegauge.model.study.assembly.initial import want_possible
from tidegauge.model.study.extension.assembly import name_of
from tidegauge.model.study.extension.features import user_file
from tidegauge.model.study.staging.build import MOST_KEPT, assemble, fitting
from tidegauge.model.study.staging.fallback import MERGED, Fallback, ruled_out
from tidegauge.model.study.variant import named_variant
from tidegauge.model.user_code import SUFFIX as OWN_POLICY

TRUNCATION: Final = "truncation"  # the feature whose rule may be a file of the user's own
# For each feature with separate messages, a variable that a stored state has only if the feature is on.
_MESSAGE_VARIABLES: Final = {"fetch_requests": "'late_fetch'", "isr_messages": "'late_copies'"}

#: Named variants in which every property holds (a test checks their specs).
SAFE: Final = ("published/kip-320", "brokers/kip-320", "brokers/truncate-on-fetch")

#: The bounds of a trial staging of the user's code. A policy needs a follower, and an epoch for it to adopt.
REHEARSAL: Final = Bounds(replicas=2, log_size=1, records=1, epochs=2)


@dataclass(frozen=True, slots=True)
class KafkaSource:
    """The Kafka model with certain rules and bounds (`size`), not yet staged.

    `rules` are those of the variant `name`, changed by the spec's features. The user's files in them are relative to
    `folder`. Sources with the same rules are equal, whatever their names.
    """

    name: str = field(compare=False)
    rules: Variant
    size: Bounds = field(default_factory=Bounds)
    folder: Path = Path()
    initial: Initial | None = None
    mechanisms: UserMechanisms = field(default_factory=UserMechanisms)
    # Whether the user gave the bound `losses` (crashes that lose records), as opposed to leaving its default of 0.
    _states_losses: bool = field(default=False, compare=False, repr=False, kw_only=True)
    # The features that the user chose explicitly, which never fall back.
    _stated: frozenset[str] = field(default=frozenset(), compare=False, repr=False, kw_only=True)
    # The choices that `fit_features` switched off, such as ("fetch_requests", "may-be-late"). Its next call restores
    # them before it decides anew.
    _left_out: tuple[tuple[str, str], ...] = field(default=(), compare=False, repr=False, kw_only=True)
    # Whether this was loaded for a stored trace or checkpoint, so that custom code may cause a fallback too.
    _may_merge: bool = field(default_factory=MAY_MERGE.get, compare=False, repr=False, kw_only=True)
    # Each feature that fell back, with the reason for the report.
    _conflict: Fallback = field(default=(), compare=False, repr=False, kw_only=True)
    # Whether to leave out the corrections of release 0.5.0, in order to open what an older release stored.
    _as_in_0_4: bool = field(default=False, repr=False, kw_only=True)

    @property
    def features(self) -> dict[str, str]:
        """The choices that differ from the named variant, or from the defaults of the user's mechanisms."""
        return differences(self.rules, named_variant(self.name)) | self.mechanisms.changes

    @property
    def policy(self) -> Path | None:
        """The file of a truncation policy of the user's own; none if the policy is a shipped one."""
        rule = self.rules.truncation
        return self.folder / rule if rule.endswith(OWN_POLICY) else None

    @property
    def _user_rule_files(self) -> dict[str, Path]:
        """The files of the user's own rules, by feature."""
        # This avoids `asdict`, which is slow.
        rules = ((feature.name, getattr(self.rules, feature.name)) for feature in fields(self.rules))
        return {name: self.folder / user_file(rule) for name, rule in rules if is_user_rule(rule)}

    @property
    def variant(self) -> Variant:
        """The rules, with the user's own files as paths that can be opened."""
        user_rules = {name: f"{path}:{_name_in_file(self.rules, name)}" for name, path in self._user_rule_files.items()}
        policy = {} if self.policy is None else {TRUNCATION: str(self.policy)}
        return replace(self.rules, **user_rules, **policy) if user_rules or policy else self.rules

    @property
    def code(self) -> tuple[Path, ...]:
        """The user's files that staging runs."""
        files = (*dict.fromkeys(self._user_rule_files.values()), *self.mechanisms.paths)
        if self.policy is None:
            return files
        return (self.policy, *files)

    def bounds(self) -> dict[str, int]:
        return asdict(self.size)

    def used_bounds(self) -> dict[str, int]:
        unused = [*self.rules.unused_bounds]
        if self._has_unlimited_losses:
            unused.append("losses")
        return {name: value for name, value in self.bounds().items() if name not in unused}

    @property
    def _has_unlimited_losses(self) -> bool:
        """Whether `losses` is 0 under KRaft with a user's crash rule, where only a higher value sets a limit."""
        return self.rules.takes_losses and is_user_rule(self.rules.crash) and self.size.losses == 0

    def document(self) -> dict[str, Any]:
        """Return the JSON entries by which results and traces identify this model."""
        initial_entry = {} if self.initial is None else {INITIAL: initial_document(self.initial)}
        files = {MECHANISMS: list(self.mechanisms.files)} if self.mechanisms.files else {}
        return {
            VARIANT: self.name,
            **files,
            FEATURES: {**asdict(self.rules), **self.mechanisms.chosen},
            **initial_entry,
        }

    def vocabulary(self) -> Vocabulary:
        """Return the names that a spec may refer to, such as those of the invariants."""
        if self.mechanisms.paths:  # what they add may depend on the bounds
            return vocabulary_of(self.protocol())
        return kafka_vocabulary(self.variant, _keep=self._stated)

    def names(self) -> dict[str, Any]:
        """Return the bounds and helper functions that a condition on the command line may use."""
        return {**self.used_bounds(), **HELPERS}

    def _require_size(self) -> None:
        size = (
            estimate(self.variant, self.size, self.mechanisms) if self.code else _cached_estimate(self.rules, self.size)
        )
        size.require_limits(self.used_bounds())

    def protocol(self) -> Protocol:
        """Stage the model, after refusing bounds that are too large.

        A protocol with the user's code is reused until one of the files that it read changes.
        """
        self._require_size()
        arguments = self.variant, self.size, self.initial, self.mechanisms.paths, self.mechanisms.chosen
        # Without the user's files, nothing on disk can make a protocol out of date.
        if not self.code and not self._as_in_0_4:
            return kafka(*arguments)
        stated_messages = self._stated.intersection(MESSAGES)
        cache_entry = _protocol_cache_entry(
            self.variant, self.size, self.initial, self.mechanisms, stated_messages, self._as_in_0_4
        )
        # The entry is empty, or has one pair: the protocol, and each file that it read with its content then.
        if not cache_entry or not all(is_current(*file_version) for file_version in cache_entry[0][1]):
            with files_read() as files, switched(AS_IN_0_4, self._as_in_0_4):
                staged = fitting(*arguments, keep=self._stated)
            cache_entry[:] = [(staged, files)]
        # Even a reused protocol must register its files and repeat its warnings.
        protocol, file_versions = cache_entry[0]
        READ.get(set()).update(file_versions)
        warn(protocol._cautions)
        return protocol

    def with_bounds(self, changes: Mapping[str, int], owner: str) -> KafkaSource:
        current_bounds = self.bounds()
        for name in changes:
            if name not in current_bounds:
                raise UsageError(f"there is no bound {name!r}", instead=nearest(name, current_bounds))
        size = Bounds(**{**current_bounds, **changes})
        # Refuse to change a bound that these rules ignore. `owner` names the spec in that error.
        require_use_for([name for name in _find_useless_bounds(size, self.rules) if name in changes], self, owner)
        # A bound that a change of features has left unused goes back to its default.
        default_values = {name: getattr(Bounds(), name) for name in self.rules.unused_bounds}
        source = replace(self, size=replace(size, **default_values))
        # A user who lowers `losses` to 0 expects no losses, so refuse that if it would lift the limit instead.
        is_lowered = "losses" in changes and self.size.losses > 0
        if is_lowered and source._has_unlimited_losses and source._loses_without_limit():
            message = "losses=0 sets no limit on a custom crash rule"
            raise UsageError(message, instead="Give 1 or more, or write a rule that keeps the log")
        return source._with_losses_checked(is_stated=is_lowered)

    def _ignored_bounds(self) -> list[str]:
        """Return the bounds that are 0 and yet do not limit a custom crash rule. `losses` counts only if stated."""
        if not is_user_rule(self.rules.crash):
            return []
        ignored = []
        if not self.size.crashes and self._paths_assigned_by_crashes():
            ignored.append("crashes")
        if self._states_losses and not self.size.losses and self._loses_without_limit():
            ignored.append("losses")
        return ignored

    def _paths_assigned_by_crashes(self) -> list[set[tuple[str, ...]]]:
        """The paths that each crash step assigns."""
        is_custom = is_user_rule(self.rules.crash)
        if not (is_custom or self.size.crashes):
            return []
        staged = self.protocol()
        # A shipped crash is known by its use of the counter `crashes_left`, and a user's crash by its action's name.
        name = name_of(assemble(self.variant, self.size).rule("crash")) if is_custom else None
        paths_by_step = (
            (step, {staged.cells[update.cell].path.names for update in step.updates}) for step in staged.steps
        )
        return [paths for step, paths in paths_by_step if step.action == name or ("crashes_left",) in paths]

    def _with_losses_checked(self, *, is_stated: bool) -> KafkaSource:
        """Raise `UsageError` if losses = 0 was asked for, now or earlier, and shipped crashes lose records anyway."""
        is_stated = is_stated or self._states_losses
        # KRaft counts the losses of its shipped crashes, so this can happen only with ZooKeeper.
        if is_stated and not self.size.losses and not is_user_rule(self.rules.crash) and self._loses_without_limit():
            message = "losses=0 sets no limit under the ZooKeeper controller"
            raise UsageError(message, instead="Leave out the bound, or set crash=process")
        return replace(self, _states_losses=is_stated)

    def _loses_without_limit(self) -> bool:
        """Return whether some crash changes a log, although these rules have no built-in counter of losses."""
        if self.rules.counts_losses or self.rules.crash in ("none", "process"):
            return False
        return any("log" in names for paths in self._paths_assigned_by_crashes() for names in paths)

    def with_settings(self, changes: Mapping[str, str]) -> KafkaSource:
        """Apply the features that `--set` gives, and refuse a change of fencing that would have no effect."""
        source = self.with_features(changes)
        rules = source.rules
        epoch_fencing = "leader-epoch"
        # Fencing rejects a request from another leader epoch. If followers learn where to truncate from fetches, and
        # those are still fenced, it is pointless to relax the fencing of truncation requests.
        is_loosened = rules.truncation_fencing not in (epoch_fencing, self.rules.truncation_fencing)
        if is_loosened and rules.truncates == "on-fetch" and rules.fetch_fencing == epoch_fencing:
            raise UsageError(
                f"truncation_fencing={rules.truncation_fencing} has no effect with truncates=on-fetch",
                key="truncation_fencing",
                why="Followers send no OffsetsForLeaderEpoch requests",
                instead="Set fetch_fencing=none, or truncates=by-asking",
            )
        return source

    def with_features(self, changes: Mapping[str, str]) -> KafkaSource:
        """As `with_settings`, but accepts a choice that has no effect, as stored traces may have one."""
        for name in changes:
            if name in self.bounds():
                raise UsageError(
                    f"{name} is a bound, not a feature", instead=f"Write {option_of(name)} {changes[name]}"
                )
        for rule in filter(_is_user_code, changes.values()):
            if not watched(Path(_file_of(rule))).exists():
                raise UsageError(f"there is no file {_file_of(rule)!r}")
        # All the user's files are relative to one folder, which must stay while an unchanged rule refers to it.
        keeps_user_rule = any(_is_user_code(rule) for name, rule in asdict(self.rules).items() if name not in changes)
        folder = self.folder if keeps_user_rule else Path()
        new_rules = {name: _make_relative_to(folder, rule) for name, rule in changes.items()}
        # `setting` applies each change to Kafka's rules, or to the user's mechanism that has this feature.
        rules, mechanisms = self.mechanisms.setting(self.rules, new_rules)
        source = replace(self, rules=rules, folder=folder, mechanisms=mechanisms, _stated=self._stated.union(changes))
        # Forget why a feature fell back if it is now set, and add the messages that the new rules switch off.
        earlier_fallbacks = ((feature, reason) for feature, reason in self._conflict if feature not in changes)
        source = replace(source, _conflict=(*earlier_fallbacks, *ruled_out(asdict(self.rules) | new_rules, rules)))
        return source.validated() if any(map(_is_user_code, new_rules.values())) else source

    def with_bounds_table(self, table: Table) -> KafkaSource:
        """Apply a spec's table of bounds. Unlike `with_bounds`, report each error at its line, which `blaming` adds."""
        table.want_only(self.bounds())
        size = self.size
        inherited = [name for name in table.values if table.document._is_inherited_from_shipped(*table.path, name)]
        has_user_code = self.code or OWN_INVARIANTS in table.document.data  # which may still read the bound
        for name in table.values:
            if name in self.rules.unused_bounds and name in inherited and not has_user_code:
                continue
            with blaming(table.place(name)):
                size = replace(size, **{name: table.bound(name)})
        for name in _find_useless_bounds(size, self.rules):
            override = f"Write {name} = {getattr(Bounds(), name)} under [{table.path[0]}] in your own spec"
            instead = override if name in inherited else "Remove it"
            raise table.error(f"this spec does not use the bound {name}", name, instead=instead)
        with blaming(table.place("losses")):
            return replace(self, size=size)._with_losses_checked(is_stated="losses" in table.values)

    def with_initial(self, table: Table) -> KafkaSource:
        initial = initial_from(table, self.size.replicas)
        try:
            # Refuse a state that these rules and bounds cannot have. The error's key is a path such as `A.log`.
            want_possible(initial, self.rules, self.size)
        except UsageError as error:
            key = error.key.split(".") if error.key else []
            raise table.error(error.what, *key, why=error.why, instead=error.instead) from error
        return replace(self, initial=initial)

    def relative_to_safe(self) -> KafkaSource:
        """Rename the source after the nearest safe variant, so that `features` lists the suspects for a violation."""
        nearest_safe = min(SAFE, key=lambda name: len(differences(self.rules, named_variant(name))))
        return replace(self, name=nearest_safe)

    def safe_features(self) -> dict[str, str]:
        return {**asdict(named_variant(self.name)), **self.mechanisms.defaults}

    def validated(self) -> KafkaSource:
        """Stage the user's code at tiny bounds, so that its errors are reported before any search."""
        # With mechanisms this is needless, since `vocabulary()` stages the whole model and meets the same errors.
        if self.code and not self.mechanisms.paths:
            fitting(self.variant, REHEARSAL, keep=self._stated)
        return self

    def rephrase(self, fault: ModelFault) -> ModelFault:
        """Reword a model error in the terms of the truncation policy, if that is its cause."""
        return rephrase(fault, self.variant.truncation)


_cached_estimate = lru_cache(maxsize=500)(estimate)  # only for shipped rules, since a user's files may change


@lru_cache(maxsize=MOST_KEPT)
def _protocol_cache_entry(*_source: object) -> list[tuple[Protocol, set[tuple[Path, bytes]]]]:
    """Return the list that holds a source's last staged protocol, with the versions of the files that staging read."""
    return []


def differences(rules: Variant, named: Variant) -> dict[str, str]:
    """The features in which some rules differ from those of a named variant."""
    names = [rule.name for rule in fields(rules)]
    return {name: getattr(rules, name) for name in names if getattr(rules, name) != getattr(named, name)}


def _find_useless_bounds(bounds: Bounds, variant: Variant) -> list[str]:
    """Return the bounds that the variant does not use, unless they have their defaults, such as 0 crashes."""
    return [name for name in variant.unused_bounds if getattr(bounds, name) != getattr(Bounds(), name)]


# From a spec


def kafka_source(top: Table) -> KafkaSource:
    """Read the rules from a spec's top-level table, with default bounds. Raises `SpecError`, with the line."""
    name = top.text(VARIANT)
    if name not in NAMED_VARIANTS:
        raise top.error(f"there is no variant {shown(name)}", VARIANT, instead=nearest(name, NAMED_VARIANTS))
    rules, mechanisms = _parse_rules(top, name)
    stated_features = top.values.get(FEATURES, {})
    # Note the separate messages that were asked for but that other features rule out, each with the reason.
    fallback = tuple(ruled_out(asdict(named_variant(name)) | stated_features, rules))
    source = KafkaSource(name, rules, folder=_find_user_folder(top), mechanisms=mechanisms)
    return replace(source, _stated=frozenset(stated_features), _conflict=fallback)


def _parse_rules(top: Table, name: str) -> tuple[Variant, UserMechanisms]:
    """Return the named variant and the user's mechanisms, with the spec's `[features]` applied to both."""
    table = top.table(FEATURES)
    mechanisms = user_mechanisms(top)
    if table is None:
        return mechanisms.setting(named_variant(name), {})
    rules = {feature: canonical_rule(feature, rule) for feature, rule in table.values.items()}
    for feature, rule in rules.items():
        if not isinstance(rule, str):
            raise table.error(f"the feature {shown(feature)} is {shown(rule)}", feature, instead="Give a string")
        # The rule may come from an extended spec in another folder.
        if _is_user_code(rule) and table.folder(feature) != _find_user_folder(top):
            rules[feature] = os.path.relpath(table.folder(feature) / rule, _find_user_folder(top))
        elif feature in HIDEABLE and table.document._is_shipped(FEATURES, feature):
            # The user's spec extends a shipped spec, which may have gained this newer (`HIDEABLE`) feature since. If it
            # conflicts with the user's own choices, an `Inherited` choice is dropped where another would be an error.
            rules[feature] = Inherited(rule)
    try:
        return mechanisms.setting(named_variant(name), rules)
    except UsageError as error:
        raise table.error(error.what, error.key, why=error.why, instead=error.instead) from error


def _find_user_folder(top: Table) -> Path:
    """Return the folder of the spec that names the user's rules. Raises `SpecError` if a rule's file is missing."""
    table = top.table(FEATURES)
    folder = Path()
    if not table:
        return folder
    for feature, rule in table.values.items():
        if _is_user_code(rule):
            folder = table.folder(feature)
            file = _file_of(rule)
            if not watched(folder / file).exists():
                raise table.error(f"there is no file {shown(file)} beside this spec", feature)
    return folder


def _is_user_code(rule: object) -> bool:
    """Whether a rule is in a file of the user's own: a truncation policy, or `my_rule.py:its_name`."""
    return isinstance(rule, str) and (rule.endswith(OWN_POLICY) or is_user_rule(rule))


def _file_of(rule: str) -> str:
    """Return the file of a user's rule. A truncation policy is named by its file alone."""
    return user_file(rule) if is_user_rule(rule) else rule


def _name_in_file(rules: Variant, feature: str) -> str:
    return str(getattr(rules, feature)).rpartition(":")[2]


def _make_relative_to(folder: Path, rule: str) -> str:
    """Turn a user's rule that is named from the working directory into one that is relative to the spec's folder."""
    return os.path.relpath(rule, folder) if _is_user_code(rule) and folder != Path() else rule


# From a trace


def kafka_source_of(document: Mapping[str, Any], code: Sequence[Path], policy: Path | None) -> KafkaSource:
    """Return the source that a stored trace refers to.

    Only files that the user gave with the trace may be run: `code` has those of a spec, and `policy` is a truncation
    policy that no spec names. Raises `TraceError` if a file that the trace needs is missing, and `UsageError` for names
    that the current model lacks.
    """
    name = document.get(VARIANT)
    if not isinstance(name, str):
        raise TraceError("spec and variant must be strings")
    features = document.get(FEATURES)
    if not isinstance(features, dict):
        raise TraceError("features must be a JSON object")
    reasons = document.get(FALLBACK, {})
    if not isinstance(reasons, dict) or not all(key in MERGED and isinstance(reasons[key], str) for key in reasons):
        raise TraceError(f"{FALLBACK} must give a text for {' or '.join(MERGED)}")
    # Messages that its states have were kept then, whatever today's fallback would decide.
    message_features = frozenset(
        name for name, variable in _MESSAGE_VARIABLES.items() if variable in str(document.get("states"))
    )
    base_source = KafkaSource(
        name, named_variant(name), mechanisms=user_mechanisms_of(document, code), _stated=message_features
    )
    # If a program made the source, an earlier release listed a merged feature only among the reasons.
    features = {name: MERGED[name] for name in reasons} | _resolve_user_files(features, code, policy)
    return replace(base_source.with_features(features), _conflict=tuple(reasons.items()))


def _resolve_user_files(features: dict[str, str], code: Sequence[Path], policy: Path | None) -> dict[str, str]:
    """The features of a trace with the user's own files as they are named now."""
    resolved_features = dict(features)
    for feature, rule in features.items():
        if feature == TRUNCATION and _is_user_code(rule):
            file = policy or file_among(code, rule)
            if file is None:
                raise unknown_code("a custom truncation policy", rule, ", or the file: --policy path/to/policy.py")
            resolved_features[feature] = str(file)
        elif _is_user_code(rule):
            file = file_among(code, user_file(rule))
            function = rule.rpartition(":")[2]
            if file is None:
                raise unknown_code("a custom rule", rule)
            resolved_features[feature] = f"{file}:{function}"
    return resolved_features
