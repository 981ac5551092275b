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

from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.study.assembly.features import SHIPPED_FEATURES

# For each feature that accepts a user's rule, a description of such rules (called `mechanism` or `kind` below). Its
# `rules` are the built-in ones by name, `example` names the one to start from, and `takes` lists a rule's parameters,
# or a bundle's fields.
MECHANISMS: Final = {name: feature.custom for name, feature in SHIPPED_FEATURES.items() if feature.custom is not None}

_RULES: Final = "tidegauge.model.kafka.rules"
# This import lets the user's file apply ordinary `if`, `and` and `or` to the model's state.
_PLAIN: Final = "from tidegauge.model.plain import *  # this file is plain Python"


def rule_text(feature: str) -> str:
    """Return the source of the starter file for a feature."""
    mechanism = MECHANISMS[feature]
    example = mechanism.rules[mechanism.example]
    if mechanism.bundle is not None:
        return _bundle_text(mechanism.bundle, mechanism.takes, example)
    function = example.function if isinstance(example, ActionFunction) else example
    imports = f"from {_RULES} import {function.__name__}\n{_PLAIN}"
    doc = f'"""{(inspect.getdoc(function) or feature).splitlines()[0]}"""'
    if isinstance(example, ActionFunction):
        return _action_text(example, imports, doc)
    parameters = ", ".join(mechanism.takes)
    return f"{imports}\n\n\ndef ours({parameters}):\n    {doc}\n    return {function.__name__}({parameters})\n"


def _bundle_text(bundle: type, parts: tuple[str, ...], example: Any) -> str:
    """Return a file with `ours = Bundle(field=function, ...)`, filled with the example's functions."""
    functions = {part: getattr(example, part) for part in parts}
    names = ", ".join([bundle.__name__, *sorted({function.__name__ for function in functions.values()})])
    arguments = "".join(f"    {part}={function.__name__},\n" for part, function in functions.items())
    return f"from {_RULES} import {names}\n{_PLAIN}\n\nours = {bundle.__name__}(\n{arguments})\n"


def _action_text(example: ActionFunction, head: str, doc: str) -> str:
    """Return a file whose action calls the example, and has the same fairness. `head` has the imports."""
    function = example.function
    fair = f'(fair="{example.fairness.value}")' if example.fairness else ""
    call = f"{function.__name__}.function(state, replica)"
    return f'{head}\n\n\n@action{fair}\ndef ours(state, replica: "Replica"):\n    {doc}\n    {call}\n'
