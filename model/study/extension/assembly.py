"""Defines `Model`, the builder from which one configuration (variant) of the Kafka protocol is assembled.

Each extension (mechanism), shipped or written by a user, has a function `install(model)`. That of compaction makes
calls like these:

    model.replica_variables(cleaned=model.offset)  # a new variable on every broker
    model.add(clean)                               # a new action
    model.on("truncate", truncate_gaps)            # a callback (handler) for an event (hook)
    model.provide(keys=2)                          # a named value or function (rule)
    model.wrap("is_stored", unless_compacted)      # a change to an existing rule

Rules are injected by name: an action or invariant with the keyword-only parameter `keys` now receives 2. Related rules
may be grouped in a dataclass (a bundle), and then have names such as `commitment.waits_for`.

The builder only collects and validates these pieces. They are translated to formulas later. Actions then see only the
dict `rules`, so it also carries the bounds, the features and the handlers. See docs/study/mechanisms.md.
"""

from __future__ import annotations

import dataclasses
import functools
import inspect
from collections.abc import Callable, Collection, Iterable, Mapping
from typing import Any, Final, TypeAlias

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.display.meanings import MEANINGS
from tidegauge.model.kafka.feature import Feature, is_user_rule
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.kafka.state import CONTROLLER_ORDER, GLOBAL_ORDER, REPLICA_ORDER, domains
from tidegauge.model.kafka.truncation.loading import is_custom, want_signature
from tidegauge.model.language import Map, Range, Record, Sequence, Set
from tidegauge.model.language.domains import Domain, Scalar
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role
from tidegauge.model.language.reductions import Late, Reduction
from tidegauge.model.study.core.initial import Initial
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.extension.handlers import AFTER, BEFORE, HOOKS, OF_ACTIONS, handle, run_handler
from tidegauge.model.study.extension.loader import CONDITION, MEMBERS, Usage, load_rule
from tidegauge.model.study.extension.order import in_order
from tidegauge.model.study.extension.wiring import Wiring

Part: TypeAlias = ActionFunction | PredicateFunction | Reduction
_Declared: TypeAlias = "Domain | tuple[Domain, str]"

#: The key in `rules` for the variables of the shipped model. Once it is set, any further variable is a user's.
SHIPPED_VARIABLES: Final = "_shipped_variables"


class Structural(PredicateFunction):
    """A helper invariant that serves only to prove a search's shortcuts (reductions) sound, and not to prove safety."""


def structural(*lemmas: PredicateFunction) -> list[PredicateFunction]:
    return [Structural(lemma.function, Role.LEMMA) for lemma in lemmas]


class Model:
    """The Kafka model under construction, which a mechanism's `install(model)` extends.

    It holds variables, rules, hook handlers, actions and properties. A rule is any value that an action or property
    requests as a keyword-only parameter. Every method raises `ModelError` for a name or value that does not fit."""

    def __init__(self, features: Features, bounds: Bounds, initial: Initial | None = None) -> None:
        self.features = features
        self.bounds = bounds
        self.initial = initial
        # These are the types for new variables. `domains` has them by the names that annotate actions' parameters.
        self.replica, self.epoch, self.offset = domains(dataclasses.asdict(bounds)).values()
        self.record = Range(0, bounds.records - 1, label="m{}")
        self.domains: dict[str, Any] = {**domains(dataclasses.asdict(bounds)), "RecordId": self.record}
        self.parts: list[Part] = []
        self.optional: set[str] = set()  # actions that are not reported if never enabled
        self._hooks: dict[str, list[Function]] = {hook: [] for hook in HOOKS}
        self.rules: dict[str, Any] = {**dataclasses.asdict(bounds), "initial": initial, "hooks": self._hooks}
        # This entry has users' `before` and `after` handlers, by side, action name and number of parameters.
        self.rules[OF_ACTIONS] = {}
        self.deferred: list[Callable[[], None]] = []  # run once every mechanism is installed
        # A proof for all sizes has unknown bounds. It sets this to build the same model at concrete bounds, at which a
        # user's election rule can be analysed.
        self._with_numbers: Callable[[], Model] | None = None
        # Optional invariants by name, each with its lemmas. They are built only if a spec selects them.
        self._on_request: dict[str, list[PredicateFunction]] = {}
        self._assumes = ""  # completes the report's sentence "assuming that …"
        self._taken: set[tuple[object, str]] = set()  # the kind and name of each part, to refuse duplicates
        self.usage = Usage()  # finds custom rules that are never called
        self._wiring = Wiring()  # collects warnings about wrongly connected custom code
        # Set once a user's code may assign variables. It could then move a high watermark, for example, so a proof for
        # all sizes must also watch for commits outside Kafka's own action.
        self.has_custom_updates = False
        # These have the types of the variables in each of the three scopes, and the variables' descriptions by path.
        self._controller: dict[str, Domain] = {}
        self._replica: dict[str, Domain] = {}
        self._global: dict[str, Domain] = {}
        self._meanings: dict[str, str] = {}
        self._custom_variables: set[str] = set()  # their paths, as in `_meanings`

    # Variables

    def variables(self, **declared: _Declared) -> None:
        """Declare `state.NAME`, with a domain or `(domain, "meaning")`. A variable starts at its lowest value unless a
        `start` handler assigns it."""
        self._declare(self._global, "", declared)

    def controller_variables(self, **declared: _Declared) -> None:
        """Declare `state.quorum.NAME`."""
        self._declare(self._controller, "quorum.", declared)

    def replica_variables(self, **declared: _Declared) -> None:
        """Declare `state.replicas[replica].NAME`."""
        self._declare(self._replica, "replicas.", declared)

    def _declare(self, scope: dict[str, Domain], prefix: str, declared: Mapping[str, Any]) -> None:
        for name, declaration in declared.items():
            has_meaning = isinstance(declaration, tuple) and len(declaration) == 2 and isinstance(declaration[1], str)
            domain, meaning = declaration if has_meaning else (declaration, "")
            if SHIPPED_VARIABLES not in self.rules:
                meaning = MEANINGS.get(prefix + name, meaning)
            if name in scope or prefix + name in ("quorum", "replicas"):
                raise ModelError(f"the model already has a variable {name!r}", instead="Rename it")
            if not isinstance(domain, Scalar | Record | Map | Set | Sequence):
                instead = 'Give one such as Bool() or Range(0, 2), or a pair such as (Bool(), "its meaning")'
                raise ModelError(f"the variable {name} has no domain: {declaration!r}", instead=instead)
            scope[name] = domain
            self._custom_variables |= {prefix + name} if SHIPPED_VARIABLES in self.rules else set()
            self._meanings |= {prefix + name: meaning} if meaning else {}

    def state(self) -> dict[str, Domain]:
        """Every variable declared so far."""
        quorum = Record(**in_order(self._controller, CONTROLLER_ORDER))
        replicas = Map(self.replica, Record(**in_order(self._replica, REPLICA_ORDER)))
        return in_order({**self._global, "quorum": quorum, "replicas": replicas}, GLOBAL_ORDER)

    # Actions, properties, lemmas and reductions

    def add(self, *parts: Part) -> None:
        """Add functions marked with `@action`, `@invariant`, `@lemma`, `@normaliser` and so on."""
        self._insert(len(self.parts), parts)

    def get(self, name: str | Part) -> Any:
        """The action or property of that name, with whatever earlier mechanisms have added to it."""
        name = name_of(name) if isinstance(name, Part) else name
        parts_by_name = {name_of(part): part for part in reversed(self.parts)}
        if name not in parts_by_name:
            raise ModelError(
                f"this variant has no action or property {name!r}", instead=nearest(str(name), parts_by_name)
            )
        return parts_by_name[name]

    def replace(self, old: str | Part, *new: Part) -> None:
        """Put any number of actions or properties in the place of one."""
        place = self.parts.index(self.get(old))
        self._taken.discard(_key(self.parts.pop(place)))
        self._insert(place, new)

    def before(self, action: str | Part, handler: Function) -> None:
        """Run `handler`, which takes the action's parameters or the first of them, at the start of each step of the
        action, also where that is part of a larger step."""
        self._extend(self.get(action), handler, BEFORE)

    def after(self, action: str | Part, handler: Function) -> None:
        """As `before`, at the end of the step."""
        self._extend(self.get(action), handler, AFTER)

    def on(self, hook: str, handler: Function) -> None:
        """Run `handler` in every step that reaches a hook."""
        if hook not in HOOKS:
            raise ModelError(f"there is no hook {hook!r}", instead=nearest(str(hook), HOOKS))
        _require_handler(handler, HOOKS[hook])
        self._wiring.check_order(handler, f"the hook {hook}", HOOKS[hook])
        self._hooks[hook].append(handler)

    def _insert(self, place: int, parts: Iterable[object]) -> None:
        for index, part in enumerate(parts, start=place):
            if not isinstance(part, Part):
                what = f"{getattr(part, '__name__', repr(part))} is not an action, property, lemma or reduction"
                raise ModelError(what, instead="Write @action, @invariant or another mark above a function")
            # A `Late` is a condition for skipping steps. Several actions may share its function, and so its name.
            if not isinstance(part, Late) and _key(part) in self._taken:
                raise ModelError(f"the model already has {name_of(part)}", instead="Rename it, or use model.replace")
            self._taken.add(_key(part))
            self.parts.insert(index, part)

    def _extend(self, action: Part, handler: Function, side: str) -> None:
        """Replace the action with a wrapper that calls the handler before or after it, as `side` says."""
        if not isinstance(action, ActionFunction):
            raise ModelError(f"{name_of(action)} is not an action", instead="Use model.replace to change it")
        parameters = _list_positional_names(action.function)
        # Do not rename `taken`: to print the handler's call, `tidegauge show` looks it up in the closure of `extended`.
        taken = _count_handler_arguments(handler, parameters)
        # The wrapper below serves only this action. A user's handler is also recorded, so that another action that does
        # the same job can run it: a handler of `propose_shrink` must hear of a request that removes several followers.
        if is_custom(handler):
            self._wiring.check_order(handler, name_of(action), parameters)
            self.rules[OF_ACTIONS].setdefault((side, name_of(action), len(parameters)), []).append((handler, taken))

        @functools.wraps(action.function)
        def extended(*arguments: Any, **rules: Any) -> Any:
            if side == BEFORE:
                handle(side, handler, *arguments[:taken])
            result = action.function(*arguments, **rules)
            if side == AFTER:
                handle(side, handler, *arguments[:taken])
            return result

        self.replace(action, dataclasses.replace(action, function=extended))

    def _as_part(self, action: str | Part) -> Function:
        """Return a function that runs the action inside a larger step, with the changes of all later mechanisms.

        If a later mechanism removes the action or changes its number of parameters, the function runs it as it is now.
        """
        current_action = self.get(action)
        name = name_of(current_action)
        count = len(_list_positional_names(current_action.function))

        @functools.cache
        def final() -> Function:
            # The lookup waits for the first call, by which time all mechanisms are installed.
            namesakes = (
                part.function for part in self.parts if isinstance(part, ActionFunction) and name_of(part) == name
            )
            return next(
                (function for function in namesakes if len(_list_positional_names(function)) == count),
                current_action.function,
            )

        def run(*arguments: Any, **rules: object) -> None:
            run_handler(final(), *arguments, **rules)

        return run

    # Rules

    def provide(self, **rules: object) -> None:
        """Add rules under new names."""
        for name in sorted(rules.keys() & self.rules.keys()):
            raise ModelError(f"the model already has a rule {name!r}", instead="Rename it, or use model.override")
        self.rules |= rules

    def rule(self, name: str) -> Any:
        """A rule, or a function in a bundle of them: `isr_expansion`, `commitment.waits_for`."""
        bundles = {key: rule for key, rule in self.rules.items() if dataclasses.is_dataclass(rule)}
        # List the rules, and each bundle's fields as `bundle.field`. The entry `SELECTED` only has the settings.
        rules_by_name = {key: rule for key, rule in self.rules.items() if key != SELECTED} | {
            f"{key}.{part.name}": getattr(rule, part.name)
            for key, rule in bundles.items()
            for part in dataclasses.fields(rule)
        }
        if name not in rules_by_name:
            raise ModelError(f"this variant has no rule {name!r}", instead=nearest(str(name), rules_by_name))
        return rules_by_name[name]

    def final(self, name: str) -> Function:
        """A function that calls the rule as the last mechanism leaves it."""

        def call(*arguments: Any) -> Any:
            return self.rule(name)(*arguments)

        return call

    def override(self, name: str, rule: object) -> None:
        """Replace a rule."""
        if isinstance(self.rule(name), ActionFunction):
            raise ModelError(f"{name} is an action", instead=f'Write model.replace(model.rule("{name}"), …)')
        if callable(self.rule(name)) and not callable(rule):
            raise ModelError(f"the rule {name} cannot be {rule!r}", instead="Give a function")
        if is_custom(rule) and inspect.isfunction(old_rule := self.rule(name)) and not is_custom(old_rule):
            self._wiring.check_order(rule, f"the rule {name}", _list_positional_names(old_rule))
        # Wrap a user's function, to notice if it is never called.
        rule = self.usage.watched(rule, name)
        bundle, _, part = name.partition(".")
        self.rules[bundle] = dataclasses.replace(self.rules[bundle], **{part: rule}) if part else rule

    def wrap(self, name: str, wrapper: Callable[[Any], object]) -> None:
        """Replace a rule with `wrapper(rule)`."""
        self.override(name, wrapper(self.rule(name)))

    def chosen(self, feature: Feature) -> Any:
        """The shipped or custom rule that the variant names for a feature."""
        choice = getattr(self.features, feature.name)
        # `kind` has the feature's shipped rules by name, and says what a user's rule must take and return.
        kind = feature.custom
        assert kind is not None
        if not is_user_rule(choice):
            return kind.rules[choice]
        # Assume that the rule assigns variables, unless it is one function that returns a condition or a set.
        self.has_custom_updates |= kind.bundle is not None or kind.gives not in (CONDITION, MEMBERS)
        rule = load_rule(kind, choice)
        self._wiring.check_order(rule, f"the rule {feature.name}", kind.takes)
        return self.usage.watched(rule, feature.name)


def name_of(part: Part) -> str:
    """Return the part's name as specs spell it."""
    return part.name if isinstance(part, PredicateFunction) else part.function.__name__


def _key(part: Part) -> tuple[object, str]:
    """Return the kind and name by which duplicates are refused. A lemma may have the same name as an invariant."""
    is_lemma = type(part) is PredicateFunction and part.role is Role.LEMMA
    return (Role.LEMMA if is_lemma else type(part), name_of(part))


def _list_positional_names(function: Function) -> list[str]:
    return [
        parameter.name
        for parameter in inspect.signature(function).parameters.values()
        if parameter.kind is not parameter.KEYWORD_ONLY
    ]


def _count_handler_arguments(handler: Function, parameters: list[str]) -> int:
    """How many of an action's arguments a handler takes: a feature may add a parameter that it does not know."""
    argument_count = len(parameters)
    if inspect.isfunction(handler):
        kinds = [parameter.kind for parameter in inspect.signature(handler).parameters.values()]
        # Without `*args`, pass only as many as the handler has positional parameters. If it has none, the full count
        # stays, so that the check below refuses it.
        if inspect.Parameter.VAR_POSITIONAL not in kinds:
            argument_count = (
                min(argument_count, sum(kind < inspect.Parameter.VAR_POSITIONAL for kind in kinds)) or argument_count
            )
    _require_handler(handler, parameters[:argument_count])
    return argument_count


def _require_handler(handler: object, takes: Collection[str]) -> None:
    if not inspect.isfunction(handler):
        raise ModelError(f"{handler!r} is not a plain function", instead=f"Write def handler({', '.join(takes)})")
    rules = [
        parameter.name
        for parameter in inspect.signature(handler).parameters.values()
        if parameter.kind is parameter.KEYWORD_ONLY
    ]
    want_signature(handler, handler.__name__, takes, rules=rules)
