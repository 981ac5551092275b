"""Loads a truncation policy, and reports mistakes at the user's line.

A policy is a whole file. It defines which epoch a follower asks about (`asked`), what the leader replies (`answer`),
and where the follower then truncates (`cut`). A function that it leaves out is that of KIP-279. What a policy may
import can neither restrict a step nor change the state. This is no sandbox: naming a file runs its code.
"""

from __future__ import annotations

import ast
import inspect
from collections.abc import Collection
from pathlib import Path
from typing import Any, Final

from tidegauge.model.errors import ModelError, ModelFault, SourceLocation, nearest
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.kafka.truncation.plain_policy import compare_with_python, for_the_model
from tidegauge.model.kafka.truncation.policies import (
    high_watermark,
    kip_101,
    kip_101_first_form,
    kip_279,
    kip_279_first_form,
)
from tidegauge.model.kafka.truncation.policies import none as no_truncation
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.plain.files import PLAIN, is_plain
from tidegauge.model.user_code import Kind, definition, parsed, run


def want_signature(
    function: Any, name: str, takes: Collection[str], file: SourceLocation | None = None, rules: Collection[str] = ()
) -> None:
    """Raise `ModelError` unless a rule, handler or function of a policy can be called with `takes`, and with the
    keywords `rules`."""
    head = f"Write def {name}({', '.join(takes)})"
    if not callable(function):
        raise ModelError(f"{name} is {function!r}, not a function", where=file, instead=head)
    try:
        inspect.signature(function).bind(*takes, **dict.fromkeys(rules))
    except (TypeError, ValueError) as error:
        what = f"{name} is called with {', '.join(takes)}"
        raise ModelError(what, where=definition(function) or file, instead=head) from error


def _locate_file(path: Path) -> SourceLocation:
    return SourceLocation(str(path), 0)


def is_custom(function: object) -> bool:
    """Whether it is a function from a user's file."""
    return inspect.isfunction(function) and not function.__module__.startswith("tidegauge.")


#: What a policy may define, with the names of what each function is given.
FUNCTIONS: Final = {
    "asked": ("own_cache",),
    "answer": ("cache", "log_end", "epoch"),
    "cut": ("own_cache", "log_end", "high_watermark", "answer"),
}


DEFAULT: Final = "kip-279"


_SHIPPED: Final = {
    module.__name__.rpartition(".")[2].replace("_", "-"): vars(module)
    for module in (high_watermark, kip_101, kip_101_first_form, kip_279, kip_279_first_form, no_truncation)
}


# A policy may import these pure helpers of the language, and the public names of `epoch_cache`.
_COMPUTING: Final = (
    *("MapValue", "Member", "Number", "Truth", "all_of", "any_of", "count", "first", "implies", "maximum"),
    *("minimum", "none", "where"),
)


_OF_CACHES: Final = tuple(
    name
    for name, value in vars(epoch_cache).items()
    if not name.startswith("_") and getattr(value, "__module__", epoch_cache.__name__) == epoch_cache.__name__
)


#: What a policy may import from tidegauge, by module.
_OURS: Final = {
    "tidegauge.model.language": _COMPUTING,
    "tidegauge.model.kafka": ("UNDEFINED", "Cut", "EpochEnd", "either_cut", "end_offset_for", "latest"),
    "tidegauge.model.kafka.epoch_cache": _OF_CACHES,
    "tidegauge.model.kafka.truncation.policy": ("Cut", "either_cut"),
}


# It may also reuse the parts of the shipped policies.
_OF_POLICIES: Final = {
    policy["__name__"]: tuple(name for name in (*FUNCTIONS, "ASKS_WITHOUT_EPOCH") if name in policy)
    for policy in _SHIPPED.values()
}


_POLICY: Final = Kind(
    "truncation policy",
    "A policy is a single file that computes a truncation offset",
    (_OURS | _OF_POLICIES).get,
    (PLAIN, *_OURS, "tidegauge.model.kafka.truncation.policies.*"),
)


_compared: set[tuple[Path, str]] = set()  # one check loads its policy many times


def read_policy(path: Path) -> dict[str, Any]:
    """Run the file and return what it defines. Raises `ModelError`, with the file's line, for whatever is wrong."""
    tree = parsed(path, _POLICY)
    _require_known_functions(path, tree)
    namespace = run(path, _POLICY, tree)
    for name in FUNCTIONS.keys() & namespace.keys():
        want_signature(namespace[name], name, FUNCTIONS[name], _locate_file(path))
    if not FUNCTIONS.keys() & namespace.keys():
        instead = f"Define at least cut({', '.join(FUNCTIONS['cut'])})"
        raise ModelError(f"the file defines none of {', '.join(FUNCTIONS)}", where=_locate_file(path), instead=instead)
    # A policy in plain Python is translated for the model, so the translation is compared with Python on samples.
    if not is_plain(tree):
        return namespace
    user_functions = {name: namespace[name] for name in FUNCTIONS if is_custom(namespace.get(name))}
    key = (path, ast.dump(tree))
    if key not in _compared:
        for name, function in user_functions.items():
            compare_with_python(name, function)
    _compared.add(key)
    return namespace | {name: for_the_model(function) for name, function in user_functions.items()}


def _require_known_functions(path: Path, tree: ast.Module) -> None:
    """Refuse a public function that nothing will call, since its name is probably misspelt."""
    used_names = (
        {*FUNCTIONS, *(reference.id for reference in ast.walk(tree) if isinstance(reference, ast.Name))}
        if is_plain(tree)
        else FUNCTIONS
    )
    for node in tree.body:
        if isinstance(node, ast.FunctionDef) and not node.name.startswith("_") and node.name not in used_names:
            raise ModelError(
                f"a truncation policy has no function {node.name!r}",
                where=SourceLocation(str(path), node.lineno),
                instead=f"{nearest(node.name, FUNCTIONS)} A helper's name begins with an underscore",
            )


def rephrase(fault: ModelFault, name: str) -> ModelFault:
    """If a user's policy truncated outside the log, return an error that says so. Return other errors unchanged."""
    match fault.cell:
        case ("replicas", replica, "log", "length") if is_user_policy(name):
            return _cut_outside(fault, replica, definition(load_policy(name).cut))
        case _:
            return fault


def _cut_outside(fault: ModelFault, replica: str, where: SourceLocation | None) -> ModelFault:
    # An offset beyond the log end is encoded as a negative length, so that the range check catches it. This decodes it.
    beyond = Policy._mirrored(fault.value)
    if beyond < 0:
        offset = f"{fault.value}"
        instead = "Check for UNDEFINED first"
    else:
        offset = f"{beyond}, beyond its end"
        instead = "Take the minimum with log_end where that is meant"
    return ModelFault(
        f"the truncation policy truncates the log of {replica} at offset {offset}",
        assignment=fault.assignment,
        cell=fault.cell,
        value=fault.value,
        where=where,
        why=fault.why,
        instead=instead,
    )


def load_policy(name: str) -> Policy:
    """The policy of a shipped name, or of a user's file (a path ending in `.py`). Raises `ModelError`.

    A file is Python that is run: only a file that the user named is ever loaded, and nothing of it is kept.
    """
    default = _SHIPPED[DEFAULT]
    namespace = read_policy(Path(name)) if is_user_policy(name) else _SHIPPED[name]
    functions = {function: namespace.get(function, default[function]) for function in FUNCTIONS}
    return Policy(name, **functions, asks_without_epoch=_read_asks_without_epoch(name, namespace))


def _read_asks_without_epoch(name: str, namespace: dict[str, Any]) -> bool:
    """Read the policy's option that makes a follower ask the leader even if it has no epoch to ask about."""
    flag = namespace.get("ASKS_WITHOUT_EPOCH", False)
    if not isinstance(flag, bool):
        raise ModelError(f"ASKS_WITHOUT_EPOCH is {flag!r}", where=SourceLocation(name, 0), instead="Give True or False")
    return flag
