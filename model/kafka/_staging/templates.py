"""Generates the starter file of `tidegauge new --rule`.

Some features of the Kafka model, such as `election`, accept a user's rule: a function, an action, or a bundle (a
dataclass of functions). The starter file defines a rule called `ours` that delegates to a shipped rule, ready to edit.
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

MECHANISMS: Final = {name: feature.custom for name, feature in SHIPPED_FEATURES.items() if feature.custom is not None}

_PLAIN: Final = "from tidegauge.model.plain import *  # this file is plain Python"

#: The modules from which custom code imports the shipped functions of `_protocol`.
_IMPORTED_FROM: Final = {
    "positions": "mechanisms.replication.positions",
    "election": "mechanisms.controller.elections",
    "restart": "mechanisms.failures.restarts",
    **dict.fromkeys(("crash", "recovery", "checkpoint"), "mechanisms.failures.crashes"),
}


def _find_public_module(function: Any, feature: str) -> str:
    # A user's file must not import from a private package, so this gives the released module that has the function.
    name: str = function.__module__
    if function is is_enough:
        return "tidegauge.model.kafka.core.state"
    if "._protocol." in name:
        return f"tidegauge.model.kafka.{_IMPORTED_FROM.get(feature, 'core.synchrony')}"
    return name.replace("._optional.", ".mechanisms.")


def rule_of(variant: Variant, feature: str) -> Any:
    """The rule that a variant names for a feature. Raises `ModelError` for an error in a custom one."""
    choice = getattr(variant, feature)
    kind = MECHANISMS[feature]
    if is_user_rule(choice):
        return load_rule(kind, choice)
    shipped = kind.rules[choice]
    # `as_imported` gives the action as users import it, with its rules as keywords. "" stands for either controller.
    return as_imported(shipped, "") if isinstance(shipped, ActionFunction) else shipped


def rule_text(feature: str) -> str:
    """A file with `ours`, which is the shipped example of that mechanism under another name."""
    mechanism = MECHANISMS[feature]
    example = mechanism.rules[mechanism.example]
    if mechanism.bundle is not None:
        return _bundle_text(mechanism.bundle, mechanism.takes, example, feature)
    function = example.function if isinstance(example, ActionFunction) else example
    head = f"from {_find_public_module(function, feature)} import {function.__name__}\n{_PLAIN}"
    doc = f'"""{(inspect.getdoc(function) or feature).splitlines()[0]}"""'
    if isinstance(example, ActionFunction):
        return _action_text(as_imported(example, ""), head, doc)
    parameters = ", ".join(mechanism.takes)
    return f"{head}\n\n\ndef ours({parameters}):\n    {doc}\n    return {function.__name__}({parameters})\n"


def _bundle_text(bundle: type, parts: tuple[str, ...], example: Any, feature: str) -> str:
    functions = {part: getattr(example, part) for part in parts}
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
    """An action takes the mechanisms that it asks for by name."""
    function = example.function
    fair = f'(fair="{example.fairness.value}")' if example.fairness else ""
    rule_names = [
        name
        for name, parameter in inspect.signature(function).parameters.items()
        if parameter.kind is parameter.KEYWORD_ONLY
    ]
    names = ", ".join(rule_names)
    passed = ", ".join(f"{name}={name}" for name in rule_names)
    call = f"{function.__name__}.function(state, replica, {passed})"
    return f'{head}\n\n\n@action{fair}\ndef ours(state, replica: "Replica", *, {names}):\n    {doc}\n    {call}\n'
