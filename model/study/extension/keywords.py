"""Wraps Kafka's actions and invariants so that a caller can pass them rules by keyword, or switch a feature off.

Actions look up their rules (replaceable functions) themselves. So for `crash(state, replica, recovery=mine)`, a wrapper
takes the keyword, and `with passing({"recovery": mine})` makes the lookup find `mine`. Changed features are passed in
the same way, under the key `SELECTED`.
"""

from __future__ import annotations

import functools
import inspect
import sys
from dataclasses import replace
from typing import Any

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.kafka.deletion import EXCUSE
from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.language.staging.source_location import in_user_code
from tidegauge.model.study.extension.context import passing, selected


@functools.cache
def allow_calls(action: ActionFunction) -> ActionFunction:
    """Return the action in the form that a user's action can call, with any rule of the model as a keyword.

    The cache makes an action that a user imports the same object as the one in the model.
    """
    function = action.function
    parameters = inspect.signature(function).parameters

    @functools.wraps(function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        draft = draft_of(function.__name__)
        rules = {name: keywords.pop(name) for name in [*keywords] if name not in parameters}
        for name in sorted(rules.keys() - draft.mechanisms.keys()):
            what = f"{function.__name__} takes no rule {name!r}"
            instead = nearest(name, filter(str.isidentifier, draft.mechanisms))
            raise ModelError(what, where=in_user_code(sys._getframe(1)), instead=instead)
        # An assignment that is overwritten before anything reads it is normally reported. Allow that across both
        # ends of the call, so that the action and its caller may overwrite each other's values.
        draft.allow_overwriting()
        with passing(rules):
            result = function(*arguments, **keywords)
        draft.allow_overwriting()
        return result

    return replace(action, function=call)


def override_features(action: ActionFunction, **choices: object) -> ActionFunction:
    """Return the action as it would be with these choices, whatever the spec has."""

    @functools.wraps(action.function)
    def call(*arguments: Any, **keywords: Any) -> Any:
        with passing({SELECTED: selected().changed(choices)}):
            return action.function(*arguments, **keywords)

    return replace(action, function=call)


def excusing_deleted(stated: PredicateFunction, formula: Function, may_lack: Function) -> PredicateFunction:
    """Return a version of the invariant `stated` in which records that were deleted on purpose do not count as lost.

    `stated` gives the name and the description. `formula` is the function to run, which is normally the invariant
    itself. With `excuses_deleted` on, its tests of a log consult two rules: `is_stored` says whether an offset has
    its record, and `_may_lack` whether the replica is excused for missing one. `may_lack` is the default of the latter.
    """

    # The model passes in both rules, which `_request_rules` adds to the signature. `formula` differs from `stated`
    # where a saved search needs an older, equivalent form of the invariant in order to resume.
    def restated(state: Any, *, is_stored: Function, _may_lack: Function = may_lack, **rules: Any) -> Any:
        features = selected().changed({"excuses_deleted": True})
        with passing({SELECTED: features, "is_stored": is_stored, "_may_lack": _may_lack}):
            return formula(state, **rules)

    function = _request_rules(stated.function, restated, "is_stored", "_may_lack")
    function.__doc__ = f"{inspect.getdoc(stated.function)} {EXCUSE}"
    return replace(stated, function=function)


def _request_rules(function: Function, wrapper: Function, *rules: str) -> Function:
    """Give `wrapper` the name and signature of `function`, plus a keyword-only parameter for each of the `rules`.

    The model reads that signature to decide which rules to pass.
    """
    signature = inspect.signature(function)
    rule_parameters = {name: inspect.Parameter(name, inspect.Parameter.KEYWORD_ONLY) for name in rules}
    # The function's own parameters keep both their positions and their definitions.
    parameters = {**signature.parameters, **rule_parameters, **signature.parameters}
    vars(wrapper)["__signature__"] = signature.replace(parameters=list(parameters.values()))
    # `updated=()` keeps any `__signature__` of the function from overwriting the new one.
    return functools.update_wrapper(wrapper, function, updated=())
