"""Turns a user's `machine.py`, an edited copy of a shipped one-file model of Kafka, into a protocol to check.

The user's file is the copy, and the shipped file that it began as is the original. The copy can stay short, because
the description of its original adds Kafka's properties and lemmas.

A copy declares its bounds in lines such as `replicas = parameter(3)`. The base class `UserSource` turns the file into
one function of those parameters, `_definition()`. Calling it stages the model: its actions run on symbolic values, and
become the formulas of a `Protocol`.

`load_machine_source` finds the bounds, and stores them as pairs in `sizes`. Callers then ask for what they need:

    source.as_written()    the staged copy, with only what the file says
    source.pair()          the staged copy and the staged original, to compare their steps
    source.source_diff()   the edited lines
    source.protocol()      what gets checked: the copy plus Kafka's properties, lemmas and fairness (a variant)
"""

from __future__ import annotations

import inspect
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, replace
from functools import lru_cache, partial
from pathlib import Path
from typing import Any, Final, NamedTuple, cast

from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES, Auxiliaries
from tidegauge.checker.kafka.machine.assumptions.fault_model import add_message_losses
from tidegauge.checker.kafka.machine.comparison.pair import (
    MachinePair,
    load_original_function,
    run_original,
)
from tidegauge.checker.kafka.machine.comparison.source_diff import MACHINE_FUNCTION, SourceDiff
from tidegauge.checker.kafka.machine.comparison.staging import stage_only_actions
from tidegauge.checker.kafka.machine.harsher.undoing import UNDOING_BOUNDS
from tidegauge.checker.kafka.machine.loading.variant import as_variant, with_claims
from tidegauge.checker.kafka.machine.originals.description import (
    MACHINE_POLICY,
    Original,
    Treatment,
)
from tidegauge.checker.kafka.machine.originals.small import truncates_on_fetch
from tidegauge.checker.kafka.machine.proofs.history import imports_facts
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE, make_visible_domain
from tidegauge.checker.kafka.size import Estimate, estimate_size
from tidegauge.checker.migrations.guessed_steps import GUESSING_BOUNDS, rename_guessing_bounds
from tidegauge.checker.spec.keys import EDITED_PREFIX
from tidegauge.checker.spec.lowered_bounds import is_reading
from tidegauge.checker.spec.protocol_source import option_of, prints_aside
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource, called
from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, UsageError
from tidegauge.model.internal.switches import UNSTAGED, switched
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka.conditions import HELPERS
from tidegauge.model.kafka.lemmas.restated import ASSIGNED
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.kafka.truncation.loading import load_policy, rephrase
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.calls.roles import WAITING_CALLS
from tidegauge.model.language.calls.syntax import list_read_names
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.values.variables import resolve_variables
from tidegauge.model.sources import source_text
from tidegauge.model.user_code import definition

#: The bounds that every machine has, with their defaults.
DEFAULT_MACHINE_BOUNDS: Final = {
    "replicas": 3,
    "log_size": 3,
    "records": 3,
    "epochs": 4,
    "crashes": 2,
    "losses": 2,
    "min_insync": 2,
}


class GivenPolicy(NamedTuple):
    """A truncation policy for the shipped small machine."""

    name: str  # a shipped policy, or the path of the user's file
    text: str  # of that file, so that no cache mistakes one version for another
    on_fetch: bool


def read_given_policy(name: str, on_fetch: bool) -> GivenPolicy:
    return GivenPolicy(name, source_text(name) if is_user_policy(name) else "", on_fetch)


@dataclass(frozen=True)
class MachineSource(UserSource):
    """A user's file at certain bounds. Callers `replace` a field to get another version of the same model.

    For example, `replace(source, is_original=True).protocol()` is the unedited model at the same bounds.
    """

    _is_machine = True  # tells generic code, which cannot import this class, that the file is a copy of Kafka
    _pair_class = MachinePair
    # These two choose what `protocol()` returns. If both are set, `is_for_induction` wins.
    is_original: bool = False  # the machine that the file is a copy of
    is_for_induction: bool = False  # only the copy's invariants, lemmas and steps, which are quicker to stage
    # These two choose the copy's steps. If `only_actions` is set, `lossy_kinds` is ignored.
    lossy_kinds: tuple[str, ...] = ()  # add steps that lose these kinds of message
    only_actions: frozenset[str] | None = None  # stage only these actions
    undone: tuple[str, ...] = ()  # the shortcuts that `protocol()` does without, by the bounds that name them
    edited_invariants: tuple[str, ...] = ()  # the file's own form of these is checked beside Kafka's
    unedited_actions: frozenset[str] = frozenset()  # only for a search: take these to be the original's, unseen
    # These two are for proofs.
    is_any_cluster: bool = False  # tells `symbolic.py` to make the replica count and min ISR unknowns too
    auxiliaries: Auxiliaries = NO_AUXILIARIES  # history variables and auxiliary lemmas to add
    given_policy: GivenPolicy | None = None  # set if the file is the original itself, and this is its one edit

    @property
    def policy(self) -> Path | None:
        given = self.given_policy
        return Path(given.name) if given and is_user_policy(given.name) else None

    @property
    def code(self) -> tuple[Path, ...]:
        return (*filter(None, [self.policy]), *super().code)

    def rephrase(self, fault: ModelFault) -> ModelFault:
        return rephrase(fault, self.given_policy.name) if self.given_policy else fault

    @property
    def size(self) -> dict[str, int]:
        """Only the standard bounds, which the original accepts too. A copy may add others."""
        return {name: value for name, value in self.sizes if name in DEFAULT_MACHINE_BOUNDS}

    @property
    def added_sizes(self) -> dict[str, int]:
        """The other bounds, which count as numbers of the edit. The room for calls counts only if the file reads it."""
        sizes = {name: value for name, value in self.sizes if name not in DEFAULT_MACHINE_BOUNDS}
        if WAITING_CALLS in sizes and WAITING_CALLS not in list_read_names(self._syntax()):
            del sizes[WAITING_CALLS]
        return sizes

    @property
    def base(self) -> Original:
        """The description of the original: its name, its file and what it supports."""
        original = self.source_diff().original
        given = self.given_policy
        return _add_policy(original, given) if given and given.name != MACHINE_POLICY else original

    @property
    def reads_history(self) -> bool:
        """Whether the user's lemmas need history variables, which a proof can add to remember earlier epochs.

        The user's overrides of helper functions in Kafka's lemmas count too. This is judged by the file's imports.
        """
        # A source without bounds lets all bounds share one cache entry.
        file = UserSource(self.name, self.path, self.function)
        return self.base.has_epoch_history and _imports_history_functions(file, self._definition())

    @property
    def includes_user_lemmas(self) -> bool:
        """Whether the file's lemmas and overrides are kept. If they read history variables, a proof must add those."""
        return self.auxiliaries.has_history or not self.reads_history

    def bounds(self) -> dict[str, int]:
        return super().bounds() | dict.fromkeys(self.undone, 1)

    used_bounds = bounds

    def pair(self) -> MachinePair:
        """Return the staged copy beside its original."""
        pair, _ = self._pair_and_variant()
        return pair

    def source_diff(self) -> SourceDiff:
        """Return the differences in the text. They do not depend on the bounds, so the cache's key has none."""
        given = self.given_policy
        policy_line = _locate_policy(given) if given and given.name != MACHINE_POLICY else None
        return _diff_with_original(UserSource(self.name, self.path, self.function), self._definition(), policy_line)

    # The decorator sends whatever the user's code prints to standard error.
    @prints_aside()
    def as_written(self) -> Protocol:
        """Stage the copy without Kafka's properties and lemmas."""
        # Refuse bounds that are too large before the slow staging.
        _estimate_original(self.base, **self.size).require_limits(asdict(Bounds(**self.size)))
        copy = (
            self._stage_all_steps()
            if self.only_actions is None
            else stage_only_actions(partial(self.run_with_bounds, {}), self.only_actions)
        )
        copy = self._rename_invariants(copy)
        if self.includes_user_lemmas:
            return copy
        # Without the history variables, drop what may read them: the file's lemmas, its overrides (`_terms`), and the
        # lemmas' Python functions (`_as_given`).
        terms = {name: term for name, term in copy._terms.items() if name == ASSIGNED}
        return replace(copy, lemma_sources=(), _terms=terms, _as_given=((), {}))

    @prints_aside()
    def stage_properties(self) -> Protocol:
        """Stage the copy without any step, which is quick."""
        return self._rename_invariants(stage_only_actions(partial(self.run_with_bounds, {}), (), has_goals=True))

    def _rename_invariants(self, copy: Protocol) -> Protocol:
        if self.edited_invariants:
            copy = replace(
                copy,
                invariants=tuple(replace(claim, name=self.rename(claim.name)) for claim in copy.invariants),
                _stagers={self.rename(name): stager for name, stager in copy._stagers.items()},
                _margins={self.rename(name): sites for name, sites in copy._margins.items()},
            )
        return copy

    def rename(self, name: str) -> str:
        """Return the name under which one of the file's properties is checked."""
        return EDITED_PREFIX + name if name in self.edited_invariants else name

    def _stage_all_steps(self) -> Protocol:
        """Stage every step of the copy, and the steps that lose the messages in `lossy_kinds`."""
        copy = self._build_with(self._policy_argument())
        # A report warns if the bounds are too small to make a comparison such as `offset > 5` true. `_margins` has the
        # comparisons of each property, and of the actions, by their site in the code. Keep only those that involve an
        # edit, as judged by the site's call stack, `site[1]`.
        involves_edit = self.source_diff().involves_edit
        margins = {
            owner: {site: uses for site, uses in sites.items() if involves_edit(site[1])}
            for owner, sites in copy._margins.items()
        }
        if self.lossy_kinds:
            copy = add_message_losses(copy, self.lossy_kinds)
        return replace(copy, _margins=margins)

    def run_with_bounds(self, bounds: Mapping[str, Any]) -> Any:
        """Stage the file with these bounds in place of its own, without the cache that `_build_with` uses.

        The result is a `Protocol`, except in a proof for all sizes, which passes unknowns and gets a symbolic `Form`.
        """
        if self.is_original:
            # The copy's actions show whether its followers truncate while fetching. The original must do the same.
            with switched(UNSTAGED, None):  # the copy may not be staged yet
                on_fetch = truncates_on_fetch(self.pair().copy.action_named)
            return run_original(self.base, on_fetch, {**self.size, **bounds})
        return called(self.path, self._definition(), {**dict(self.sizes), **bounds, **self._policy_argument()})

    def _policy_argument(self) -> dict[str, Any]:
        """Supply Kafka's rule for truncating logs, which the original leaves open as the parameter `policy`.

        Supply nothing if the user has removed that parameter, or has given it a default.
        """
        if given := self.given_policy:
            return {"policy": _load_given_policy(given), "on_fetch": given.on_fetch}
        is_needed = _parameter_defaults(self._definition()).get("policy") is inspect.Parameter.empty
        return {"policy": load_policy(MACHINE_POLICY)} if is_needed else {}

    def protocol(self) -> Protocol:
        """Stage the copy with Kafka's properties and lemmas, or the version of it that the fields select."""
        if self.is_for_induction and not self.undone:
            return with_claims(self.as_written(), self.base, self.size, self.auxiliaries)
        if self.is_original:
            pair, variant = self._pair_and_variant()
            # The original borrows the properties that are staged only if a spec selects them, such as Recoverability.
            return replace(pair.original, _on_request=variant._on_request)
        # Refuse too large a state as soon as it is declared, before the slow staging of its steps.
        with self._limit_bits():
            _, variant = self._pair_and_variant()
        return self._validate_protocol(variant)

    def names(self) -> dict[str, Any]:
        """Return what a query may use: Kafka's helpers, the bounds, and the file's functions and constants."""
        return {**HELPERS, **super().names()}

    def with_bounds(self, changes: Mapping[str, int], owner: str) -> UserSource:
        if undone := [name for name in (*UNDOING_BOUNDS, *GUESSING_BOUNDS) if name in (*changes, *self.undone)]:
            sizes = {name: value for name, value in changes.items() if name not in undone}
            as_written = cast("MachineSource", replace(self, undone=()).with_bounds(sizes, owner))
            return replace(as_written, undone=tuple(name for name in undone if changes.get(name, 1)))
        # This only validates the bounds, and so refuses 0 replicas.
        Bounds(**{name: value for name, value in changes.items() if name in DEFAULT_MACHINE_BOUNDS})
        # No file declares the bounds that enlarge its queues or lower its numbers, so they are added on first use.
        for name in changes:
            if (name == EXTRA_PER_PAIR or is_reading(name)) and name not in self.bounds():
                return replace(self, sizes=(*self.sizes, (name, 0))).with_bounds(changes, owner)
        resized = super().with_bounds(changes, owner)
        return replace(resized, sizes=tuple(size for size in resized.sizes if size != (EXTRA_PER_PAIR, 0)))

    def _pair_and_variant(self) -> tuple[MachinePair, Protocol]:
        """Return the pair and the variant. Two fields do not affect them, and are cleared to share a cache entry."""
        return _stage_pair_and_variant(replace(self, is_original=False, is_any_cluster=False), self._definition())


@lru_cache(maxsize=8)
def _stage_pair_and_variant(source: MachineSource, function: Callable[..., Any]) -> tuple[MachinePair, Protocol]:
    """Stage the copy and its original. `function` is part of the key, since an edit of the file gives another."""
    copy = source.as_written()
    location = definition(function)  # its file and line, for errors
    pair = source._pair_class(copy, source.base, source.size, location, source.unedited_actions)
    undone = rename_guessing_bounds(source.undone, Treatment.LOSE_MESSAGES)
    return pair, as_variant(pair, location, source.source_diff(), source.auxiliaries, undone)


@lru_cache(maxsize=16)
def _estimate_original(base: Original, **bounds: int) -> Estimate:
    def estimate(variables: Any, _start: Any, actions: Any, _predicates: Any, domains: Any, _rules: Any) -> Estimate:
        with_visible = {**resolve_variables(variables), VISIBLE: make_visible_domain(bounds)}
        return estimate_size(with_visible, actions, domains or {}, bounds["replicas"])

    with switched(UNSTAGED, estimate):
        return cast("Estimate", run_original(base, False, bounds))


@lru_cache(maxsize=2)
def _add_policy(original: Original, given: GivenPolicy) -> Original:
    """An original counts by its identity in the caches of stagings, so each policy gets one object."""
    return replace(original, policy=_load_given_policy(given))


@lru_cache(maxsize=2)
def _load_given_policy(given: GivenPolicy) -> Policy:
    """Equal arguments let the stagings share their cache."""
    return load_policy(given.name)


def _locate_policy(given: GivenPolicy) -> SourceLocation:
    """Return the line of the policy's `cut`, unless the user has imported that and written another of its functions."""
    policy = _load_given_policy(given)
    lines = definition(policy.cut), definition(policy.answer), definition(policy.asked)
    return min(filter(None, lines), key=lambda line: line.is_ours)


@lru_cache(maxsize=2)
def _diff_with_original(
    source: UserSource, _function: Callable[..., Any], policy_line: SourceLocation | None
) -> SourceDiff:
    """Compare the user's files with the original. `_function` is only part of the cache's key."""
    own_tree = source._syntax()
    imported_trees = source._syntax_of_files(start=1)  # file 0 is the copy itself
    return SourceDiff(source.path, own_tree, [*imported_trees.items()], policy_line)


@lru_cache(maxsize=2)
def _imports_history_functions(source: UserSource, _function: Callable[..., Any]) -> bool:
    """Whether any of the user's files imports a function that reads the history. `_function` only keys the cache."""
    return imports_facts([source._syntax(), *source._syntax_of_files(start=1).values()])


def _parameter_defaults(function: Callable[..., Any]) -> dict[str, Any]:
    return {name: parameter.default for name, parameter in inspect.signature(function).parameters.items()}


def load_machine_source(name: str, path: Path) -> MachineSource:
    """Load a copy, which runs its file."""
    source = MachineSource(name, path, MACHINE_FUNCTION)
    require_default_bounds(source, DEFAULT_MACHINE_BOUNDS)
    return add_bounds(source)


def require_default_bounds(source: MachineSource, defaults: Mapping[str, int]) -> None:
    """Refuse a file that is no copy with these defaults. Other values of the bounds belong in the spec."""
    function = source._definition()
    if not callable(function):
        raise ModelError(f"{source.function} is no function", where=SourceLocation(str(source.path), 0))
    if source.path.resolve() == source.base.path.resolve():
        raise UsageError(f"{source.path} is what copies are compared with", instead="Run tidegauge new NAME")
    copy_defaults = _parameter_defaults(function)
    for bound, value in defaults.items():
        if copy_defaults.get(bound) != value:
            raise _changed_bound_error(source, function, bound)


def add_bounds(source: MachineSource) -> MachineSource:
    """Give the copy the standard bounds. Any further parameter with an integer as its default is a bound too."""
    copy_defaults = _parameter_defaults(source._definition())
    original_defaults = _parameter_defaults(load_original_function(source.base))
    extra_bounds = {
        key: value for key, value in copy_defaults.items() if type(value) is int and key not in original_defaults
    }
    return replace(source, sizes=tuple((DEFAULT_MACHINE_BOUNDS | extra_bounds).items()))


def _changed_bound_error(source: MachineSource, function: Callable[..., Any], bound: str) -> ModelError:
    """Return the error for a copy that has moved or removed a bound, or has changed its default."""
    location = source.source_diff().blame_line(bound, [])
    if bound not in _parameter_defaults(function) and location.file != str(source.path):
        return ModelError(
            f"the parameter {bound} is declared in a second module",
            where=location,
            instead=f"Move all parameters, and the types that use them, back to {source.path.name}",
        )
    return ModelError(
        f"the machine changes the parameter {bound}",
        where=location,
        why="The bounds are part of the question",
        instead=f"Restore it, and give {option_of(bound)} or write {bound} under [bounds] in the spec",
    )
