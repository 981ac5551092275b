"""Builds the Kafka protocol that a spec asks for. The public function `kafka()` ends up here.

The input is a variant (a choice for each feature, such as `controller="kraft"`), bounds such as three replicas, and any
plugin files of the user's, called mechanisms. The result is a `Protocol`, with formulas for each step, such as
`write(leader=A)`. There are two phases:

1. `assemble` fills a `Model`, a registry of variables and Python functions. `model.parts` has the actions, properties
   and lemmas. `model.rules` has what those may ask for by name: bounds, replaceable functions and the features.
   The generic language calls that dict `mechanisms`, although it is not the plugins.
2. `stage` runs the functions on symbolic values, which gives the formulas.

`fitting` runs both phases, and refuses a user's code that late messages would bypass. `staged_once` is the
cached route for models without such code, and `excerpt` builds only the steps that its caller names.
"""

from __future__ import annotations

from collections.abc import Collection, Container, Mapping, Sequence
from contextlib import suppress
from dataclasses import asdict, replace
from functools import cache, lru_cache, partial
from itertools import chain
from pathlib import Path
from typing import Final

from tidegauge.model.errors import UsageError
from tidegauge.model.internal.switches import AS_IN_0_4
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.display.epoch_lookup import with_lookup
from tidegauge.model.kafka.display.lanes import lanes
from tidegauge.model.kafka.display.network import in_flight
from tidegauge.model.kafka.display.shipped import hide_custom_variables
from tidegauge.model.kafka.display.whereabouts import whereabouts
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.recovery.recoverability import with_recoverability
from tidegauge.model.kafka.truncation.any_protocol import FULL_TRUNCATION
from tidegauge.model.kafka.truncation.loading import FUNCTIONS, is_custom
from tidegauge.model.language import Protocol, protocol
from tidegauge.model.language.domains import Domain
from tidegauge.model.language.marks import ActionFunction, PredicateFunction, Role
from tidegauge.model.language.protocol import Predicate
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.language.reductions import Reduction
from tidegauge.model.language.staging.functions import adding
from tidegauge.model.language.twins import Twins
from tidegauge.model.study.assembly.features import MODULES, SHIPPED_FEATURES
from tidegauge.model.study.assembly.initial import want_possible
from tidegauge.model.study.core.initial import Initial
from tidegauge.model.study.extension.assembly import SHIPPED_VARIABLES, Model, Structural
from tidegauge.model.study.extension.features import Choices
from tidegauge.model.study.extension.order import PROPERTY_ORDER, in_order
from tidegauge.model.study.extension.wiring import Choice
from tidegauge.model.study.optional.clients.own_commits import record_own_commits
from tidegauge.model.study.proofs.lemmas import rules_out_divergence, spare
from tidegauge.model.study.roles.follower import truncate_log
from tidegauge.model.study.roles.initial import STARTS, starting_from
from tidegauge.model.study.roles.state import RESPONSE
from tidegauge.model.study.staging.custom_mechanism import choices_of, load_mechanisms
from tidegauge.model.study.staging.fallback import require_no_bypass
from tidegauge.model.study.variant import NAMED_VARIANTS, Variant

_FLAGS_BY_VARIABLE: Final = {
    "quorum.fenced": "has_fencing",
    "quorum.shutting_down": "has_shutdowns",
    "quorum.removed": "has_removals",
    "quorum.eligible": "has_elr",
    "replicas.up": "has_crashes",
    "replicas.clean": "has_clean_mark",
    "replicas.proposal": "has_proposals",
    "replicas.idle": "has_idle_fetchers",
    "replicas.flushed": "has_flushed_offset",
}
#: Staged protocols that are kept in case they are asked for again: half a megabyte each at usual bounds, more at the
#: largest.
MOST_KEPT: Final = 12
_SHOWN_AS: Final[dict[tuple[Domain, str], str]] = {(RESPONSE, "pending"): "none"}  # no response is in flight


def fitting(
    variant: Variant,
    bounds: Bounds,
    initial: Initial | None = None,
    mechanisms: Collection[Path | str] = (),
    settings: Mapping[str, str] | None = None,
    keep: Collection[str] = (),
) -> Protocol:
    """Build the protocol. Raises `Misfit` if messages bypass the user's code, unless `keep` names their feature."""
    # Only a model without users' files is cached. `AS_IN_0_4` asks for an older model, to resume a checkpoint.
    if variant.is_shipped and not mechanisms and not settings and not AS_IN_0_4.get():
        return staged_once(variant, bounds, initial)
    assembled = partial(assemble, variant, bounds, initial, mechanisms, settings)
    staged = stage(assembled())
    require_no_bypass(variant, keep, assembled, staged)
    # A user's truncation policy does not count as such code here, since it can use only its own broker's state.
    if mechanisms or any(map(is_user_rule, asdict(variant).values())):
        # Recoverability is built only if a spec selects it. It must tell the user's steps from Kafka's, so give its
        # builder a way to find each step's unedited counterpart.
        recoverable = partial(
            staged._on_request[RECOVERABILITY], twins=partial(_pair_with_shipped_steps, staged, variant, bounds)
        )
        staged = replace(staged, _on_request={**staged._on_request, RECOVERABILITY: recoverable})
    return staged


def _pair_with_shipped_steps(design: Protocol, rules: Variant, bounds: Bounds) -> Twins:
    """Pair the design's steps with those of the model without custom code.

    That model has Kafka's rule in place of each user's rule, or else any rule that fits.
    """
    for name, feature in SHIPPED_FEATURES.items():
        for choice in (getattr(NAMED_VARIANTS["kraft/kafka-4"], name), *feature.choices):
            # A choice that conflicts with other features raises. After the first that fits, the rule is no longer
            # custom, so the remaining choices change nothing.
            with suppress(UsageError):
                rules = replace(rules, **{name: choice}) if feature._is_custom(getattr(rules, name)) else rules
    return Twins(design, staged_once(rules, bounds, None))


def assemble(
    variant: Variant,
    bounds: Bounds,
    initial: Initial | None = None,
    mechanisms: Collection[Path | str] = (),
    settings: Mapping[str, str] | None = None,
) -> Model:
    """Install every mechanism. Nothing is staged yet, so the cost does not depend on the bounds."""
    # Refuse a custom start state that the variant or the bounds do not allow.
    if initial is not None:
        want_possible(initial, variant, bounds)
    user_mechanisms = load_mechanisms(map(Path, mechanisms))
    chosen = choices_of(variant, user_mechanisms, settings or {})
    model = Model(Choices(asdict(variant)), bounds, initial)
    # `lanes` draws a state in pictures of a trace.
    model.provide(lanes=partial(lanes, custom=model._custom_variables))
    model.rules[FULL_TRUNCATION] = truncate_log
    for module in MODULES:
        module.install(model)
    # Every variable that is declared after this point is a user's.
    model.rules[SHIPPED_VARIABLES] = model.state()
    # `wiring` collects warnings about the user's code.
    wiring = model.rules[SELECTED].wiring = model._wiring
    # Warn if a function of a user's truncation policy lists its parameters in another order than they are `passed`.
    for name, passed in FUNCTIONS.items():
        wiring.check_order(getattr(model.rules.get("truncation_policy"), name, None), "the model", passed)
    if user_mechanisms:
        # A plugin's feature replaces a shipped feature of the same name.
        all_features = {
            **SHIPPED_FEATURES,
            **{feature.name: feature for mechanism in user_mechanisms for feature in mechanism.features},
        }
        values = (asdict(variant) | chosen).items()
        # Wrap each choice, so that a plugin's comparison of it with a misspelt name is noticed.
        model.features = Choices({name: Choice(choice).watched(all_features[name], wiring) for name, choice in values})
    for mechanism in user_mechanisms:
        mechanism.install(model)
        _adopt_variables(model)
    wiring.hooks = model._hooks
    return model


def _adopt_variables(model: Model) -> None:
    """Let Kafka's actions use an optional variable of theirs that a mechanism declares. Stored traces rely on that."""
    for path in model._custom_variables & _FLAGS_BY_VARIABLE.keys():
        setattr(model.rules[SELECTED], _FLAGS_BY_VARIABLE[path], True)


def marked(model: Model, *roles: Role) -> list[PredicateFunction]:
    """The model's functions of the state that have one of these roles."""
    functions = {part.name: part for part in model.parts if type(part) is PredicateFunction and part.role in roles}
    return list(in_order(functions, "" if Role.LEMMA in roles else PROPERTY_ORDER).values())


def stage(model: Model, *, _only: Container[str] | None = None) -> Protocol:
    """Turn the model into formulas. With `_only`, build just those steps, and no property until it is requested."""
    # Run the setup that had to wait until every plugin was installed.
    for finish in model.deferred:
        finish()
    if _only is not None:
        return _stage_protocol(model, _only)
    staged = _stage_protocol(model)
    # If custom code moves a high watermark, its actions are changed to record the commits, and staged again.
    staged = _stage_protocol(model) if record_own_commits(model, staged) else staged
    bounds = model.bounds  # staging skips the rest of an action that the bounds rule out
    # Refuse a user's rule that was never called, unless small bounds may be the reason.
    if bounds.replicas >= max(2, bounds.min_insync) and bounds.epochs > 1:
        model.usage.check(excused=() if bounds.crashes else ("recovery", "checkpoint"))
    return staged


# A reduction shrinks a search once it is proved. Lemmas are listed among the `reductions` for that proof to use.
# `with_lookup` lets a trace say which epoch a truncating follower asked about, and the answer. No variable has those.
def _stage_protocol(model: Model, only: Container[str] | None = None) -> Protocol:
    """Run the model's functions through the generic `protocol`, and attach Kafka's helpers for reports and proofs."""
    return _attach_helpers(_stage_parts(model, only), model)


def _stage_parts(model: Model, only: Container[str] | None) -> Protocol:
    def properties(*roles: Role) -> list[PredicateFunction]:
        if only is not None:
            return []
        return marked(model, *roles)

    lemmas = marked(model, Role.LEMMA)
    reductions = [part for part in model.parts if isinstance(part, Reduction | Structural)]
    return protocol(
        "kafka",
        variables=model.state(),
        meanings=model._meanings,
        domains=model.domains,
        initial=STARTS[model.features.start] if model.initial is None else starting_from(model.initial),
        actions=[part for part in model.parts if isinstance(part, ActionFunction)],
        invariants=properties(Role.INVARIANT),
        witnesses=properties(Role.WITNESS),
        progress=properties(Role.PROGRESS, Role.ALWAYS_REACHABLE),
        terminal=properties(Role.TERMINAL),
        lemmas=lemmas,
        reductions=[*reductions, *(lemma for lemma in lemmas if is_custom(lemma.function))],
        mechanisms=model.rules,
        draws_state=model.rules["lanes"],
        _only=only,
    )


def _attach_helpers(staged: Protocol, model: Model) -> Protocol:
    lemmas = marked(model, Role.LEMMA)
    actions = (  # `possible=False` keeps an optional action from being reported as never enabled
        replace(action, possible=False) if action.name in model.optional else action for action in staged.actions
    )
    records = cache(partial(whereabouts, staged, model.record, model.rules))
    sources = zip(lemmas, staged.lemma_sources, strict=True)  # pairs each lemma with the function that stages it
    recoverable = partial(
        with_recoverability, min_insync=model.bounds.min_insync, host=staged, added=model._custom_variables
    )
    shortcuts = {
        "NoDivergenceBelowHighWatermark": tuple(stage for lemma, stage in sources if rules_out_divergence(lemma))
    }
    described_actions = (with_lookup(action, staged, model.rules) for action in actions)
    return replace(
        staged,
        actions=tuple(  # Kafka's own actions are described without the user's variables
            action
            if action.place and not action.place.is_ours
            else hide_custom_variables(model._custom_variables, action)
            for action in described_actions
        ),
        # These properties are built only once a spec selects them, and then get the features from `_context`.
        _on_request={
            name: partial(adding, marked=functions, mechanisms=model.rules)
            for name, functions in model._on_request.items()
        }
        | {RECOVERABILITY: recoverable},
        _assumes=model._assumes,
        _context={SELECTED: model.rules[SELECTED]},
        _presentation=replace(
            staged._presentation,
            records=records,
            in_flight=partial(in_flight, custom=model._custom_variables),
            shown_as=_SHOWN_AS,
        ),
        _further_lemmas=replace(
            staged._further_lemmas, subsets=shortcuts, spare=partial(_stage_lemmas, staged, spare(model), model.rules)
        ),
    )


def _stage_lemmas(
    staged: Protocol, lemmas: Sequence[PredicateFunction], rules: Mapping[str, object]
) -> Sequence[Predicate]:
    """Return the formulas of these further lemmas, without building the protocol's own lemmas."""
    return adding(replace(staged, lemma_sources=()), lemmas, rules).lemmas


@lru_cache(maxsize=MOST_KEPT)
def excerpt(variant: Variant, bounds: Bounds, invariants: tuple[str, ...], steps: frozenset[str]) -> Protocol:
    """Build only these invariants and steps of a shipped variant. A violation there is real, but a pass is no proof."""
    model = assemble(variant, bounds)
    for finish in model.deferred:
        finish()
    all_invariants = chain(marked(model, Role.INVARIANT), *model._on_request.values())
    staged = protocol(
        "kafka",
        variables=model.state(),
        domains=model.domains,
        initial=STARTS[model.features.start],
        actions=[part for part in model.parts if isinstance(part, ActionFunction)],
        invariants=[invariant for invariant in all_invariants if invariant.name in invariants],
        mechanisms=model.rules,
        _only=steps,
    )
    actions = tuple(with_lookup(action, staged, model.rules) for action in staged.actions)
    return replace(staged, actions=actions, _presentation=replace(staged._presentation, shown_as=_SHOWN_AS))


def _assemble_and_stage(variant: Variant, bounds: Bounds, initial: Initial | None) -> Protocol:
    return stage(assemble(variant, bounds, initial))


staged_once = lru_cache(maxsize=MOST_KEPT)(_assemble_and_stage)
