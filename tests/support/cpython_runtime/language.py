"""Executes a machine's file for `machine.py`, with substitutes for the names that the file imports from tidegauge."""

import ast
import builtins
from functools import lru_cache
from types import SimpleNamespace

from cpython_runtime import truncation, values
from cpython_runtime.domains import Scalar, read_domain


class FalseGuard(Exception):
    """Ends an action at a `require` that fails."""


def _require(*conditions):
    for condition in conditions:
        if not condition:
            raise FalseGuard


def _reset(struct, *names):
    fields = read_domain(type(struct)).fields
    for name in names:
        setattr(struct, name, fields[name].make_default())


def _keep_function(function=None, **_options):
    """Stand in for a decorator. Options such as `by` and `fair` do not change what a step does."""
    return _keep_function if function is None else function


class _NotNone:
    def __class_getitem__(cls, annotation):
        return annotation


_SUBSTITUTES = {
    "BoundedList": values.BoundedList,
    "Enum": lambda _name, members: Scalar(members),
    "FetchCheck": truncation.FetchCheck,
    "FullDict": values.SortedDict,
    "Individual": values.Individual,
    "Messages": values.Messages,
    "MessageSet": values.MessageSet,
    "NotNone": _NotNone,
    "Policy": truncation.Policy,
    "Range": lambda low, high: Scalar(range(low, high + 1), low),
    "Struct": values.Struct,
    "action": _keep_function,
    "copy_of": values.copy_of,
    "epoch_cache": truncation,
    "invariant": _keep_function,
    "lemma": _keep_function,
    "protocol": lambda _name, **arguments: arguments,
    "reachable": _keep_function,
    "require": _require,
    "reset": _reset,
}


@lru_cache(maxsize=1)
def _compile_file(text):
    """Return the file's code, and its parameters' names in order, since a call of `parameter` does not say the name."""
    tree = ast.parse(text)
    names = []
    for statement in tree.body:
        match statement:
            case ast.Assign([target], ast.Call(ast.Name("parameter"))):
                names.append(target.id)
            case ast.AnnAssign(target, _, ast.Call(ast.Name("parameter"))):
                names.append(target.id)
    return compile(tree, "machine.py", "exec"), names


def execute_file(text, bounds):
    """Return the keyword arguments that the file passes to `protocol` at these bounds."""
    code, names = _compile_file(text)
    remaining_names = iter(names)
    settings = {"policy": truncation.Policy(), **bounds}

    def read_parameter(default=None):
        return settings.get(next(remaining_names), default)

    def import_substitutes(module, *arguments):
        if module.partition(".")[0] == "tidegauge":
            return SimpleNamespace(parameter=read_parameter, **_SUBSTITUTES)
        return builtins.__import__(module, *arguments)

    namespace = {"__name__": "machine", "__builtins__": vars(builtins) | {"__import__": import_substitutes}}
    exec(code, namespace)
    return namespace["replication"]
