"""Generates the starter file of `tidegauge new --rule`, with which a user replaces one decision of the Kafka model.

Such a decision, like whom to elect, is a feature, and the code that makes it is a rule. The starter file defines a rule
`ours` that only calls a built-in rule, so it works before it is edited. For a built-in `f(state, replica)`, `rule_text`
gives the imports and, apart from a docstring:

    def ours(state, replica):
        return f(state, replica)

Two other shapes of rule need other text: a whole step of the model, marked `@action` (`_action_text`), and a dataclass
of several functions, called a bundle (`_bundle_text`).
"""

from __future__ import annotations

import inspect
from typing import Any, Final

from tidegauge.model.kafka._extension.features import is_user_rule
from tidegauge.model.kafka._extension.loader import load_rule
from tidegauge.model.kafka._extension.released import as_imported
from tidegauge.model.kafka._protocol.controller import is_enough
from tidegauge.model.kafka.registry import SHIPPED_FEATURES
from tidegauge.model.kafka.variant import Variant
from tidegauge.model.language.marks import ActionFunction

# For each feature that accepts a user's rule, a description of such rules (called `mechanism` or `kind` below). Its
# `rules` are the built-in ones by name, `example` names the one to start from, and `takes` lists a rule's parameters,
# or a bundle's fields.
MECHANISMS: Final = {name: feature.custom for name, feature in SHIPPED_FEATURES.items() if feature.custom is not None}

# This import lets the user's file apply ordinary `if`, `and` and `or` to the model's state.
_PLAIN: Final = "from tidegauge.model.plain import *  # this file is plain Python"

#: By feature, the public module that exports its built-in rules. Those of the other features are in `core.synchrony`.
_IMPORTED_FROM: Final = {
    "positions": "mechanisms.replication.positions",
    "election": "mechanisms.controller.elections",
    "restart": "mechanisms.failures.restarts",
    **dict.fromkeys(("crash", "recovery", "checkpoint"), "mechanisms.failures.crashes"),
}


def _find_public_module(function: Any, feature: str) -> str:
    # A user's file must not import from a private package, so this gives the released module that has the function.
    name: str = function.__module__
    # This general helper is exported with the state, and not with the rules of one feature.
    if function is is_enough:
        return "tidegauge.model.kafka.core.state"
    if "._protocol." in name:
        return f"tidegauge.model.kafka.{_IMPORTED_FROM.get(feature, 'core.synchrony')}"
    return name.replace("._optional.", ".mechanisms.")


def rule_of(variant: Variant, feature: str) -> Any:
    """Return the rule that a configuration of the model selects for a feature.

    A user's rule is loaded from its file, and an error in it raises `ModelError`. Starter files do not need this
    function. It is here for users' programs, as part of the released API.
    """
    choice = getattr(variant, feature)
    kind = MECHANISMS[feature]
    if is_user_rule(choice):
        return load_rule(kind, choice)
    shipped = kind.rules[choice]
    # `as_imported` gives an action the signature that users know, with a keyword parameter for each rule that it uses.
    # Its second argument could force the action's KRaft or ZooKeeper branch, and "" leaves that to the spec.
    return as_imported(shipped, "") if isinstance(shipped, ActionFunction) else shipped


def rule_text(feature: str) -> str:
    """Return the source of the starter file for a feature."""
    mechanism = MECHANISMS[feature]
    example = mechanism.rules[mechanism.example]
    if mechanism.bundle is not None:
        return _bundle_text(mechanism.bundle, mechanism.takes, example, feature)
    function = example.function if isinstance(example, ActionFunction) else example
    imports = f"from {_find_public_module(function, feature)} import {function.__name__}\n{_PLAIN}"
    doc = f'"""{(inspect.getdoc(function) or feature).splitlines()[0]}"""'
    if isinstance(example, ActionFunction):
        return _action_text(as_imported(example, ""), imports, doc)
    parameters = ", ".join(mechanism.takes)
    return f"{imports}\n\n\ndef ours({parameters}):\n    {doc}\n    return {function.__name__}({parameters})\n"


def _bundle_text(bundle: type, parts: tuple[str, ...], example: Any, feature: str) -> str:
    """Return a file with `ours = Bundle(field=function, ...)`, filled with the example's functions."""
    functions = {part: getattr(example, part) for part in parts}
    # Write one import line for each module, with the class before the functions and no name twice.
    modules = sorted({_find_public_module(member, feature) for member in (bundle, *functions.values())})
    members = sorted((bundle, *functions.values()), key=lambda member: (not isinstance(member, type), member.__name__))
    names_by_module = {
        module: dict.fromkeys(member.__name__ for member in members if _find_public_module(member, feature) == module)
        for module in modules
    }
    imports = [f"from {module} import {', '.join(names)}" for module, names in names_by_module.items()]
    arguments = "".join(f"    {part}={function.__name__},\n" for part, function in functions.items())
    return "\n".join([*imports, _PLAIN]) + f"\n\nours = {bundle.__name__}(\n{arguments})\n"


def _action_text(example: ActionFunction, head: str, doc: str) -> str:
    """Return a file whose action calls the example, and has the same fairness. `head` has the imports."""
    function = example.function
    fair = f'(fair="{example.fairness.value}")' if example.fairness else ""
    # An action receives other rules through keyword-only parameters, so `ours` must declare them and pass them on.
    rule_names = [
        name
        for name, parameter in inspect.signature(function).parameters.items()
        if parameter.kind is parameter.KEYWORD_ONLY
    ]
    names = ", ".join(rule_names)
    passed = ", ".join(f"{name}={name}" for name in rule_names)
    call = f"{function.__name__}.function(state, replica, {passed})"
    return f'{head}\n\n\n@action{fair}\ndef ours(state, replica: "Replica", *, {names}):\n    {doc}\n    {call}\n'
