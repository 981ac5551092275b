"""Records the Python names and command-line flags of a release, and compares a record with today's code.

To record one, run this file with the release on `PYTHONPATH`: `released_api.py PACKAGE > api.txt`, where PACKAGE is
`tidegauge`. A line has a public module, then its names: `name`, `name(required,optional=,*,keyword=)` or
`Class.member`. Private parameters are left out. A line that starts with `$` has a command and its flags.
"""

import ast
import enum
import importlib
import inspect
import sys
from functools import reduce
from inspect import Parameter
from pathlib import Path

import click

#: Private fields of `Options`, `Outcome` and `Protocol`.
DELETED = ("_exercised=", "_judges_idle=", "_may_stop_early=", "_short_search=", "_sliced=", "_is_replayed=")
DELETED += ("_in_place=", "_found=", "_readings=")
VARIADIC = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)


def parameters(value):
    """`["a", "b=", "*", "c="]`; None for what is not a plain function or class."""
    if not (inspect.isfunction(value) or inspect.ismethod(value) or inspect.isclass(value)):
        return None
    if isinstance(value, enum.EnumType):
        return None
    try:
        named = [each for each in inspect.signature(value).parameters.values() if each.kind not in VARIADIC]
    except ValueError:
        return None
    found = []
    for each in named:
        if each.kind is Parameter.KEYWORD_ONLY and "*" not in found:
            found.append("*")
        found.append(each.name + ("" if each.default is Parameter.empty else "="))
    return found


def old_keywords(value):
    """Old -> new names of the keywords that `tidegauge/compat/` translates for a function or constructor."""
    found = {}
    if inspect.isclass(value):
        value = value.__new__ if issubclass(value, tuple) else value.__init__
    while inspect.isfunction(value) and hasattr(value, "__wrapped__") and not hasattr(value, "__signature__"):
        found |= inspect.getclosurevars(value).nonlocals.get("new_names", {})
        value = value.__wrapped__
    return found


def accepts(value, old):
    """Whether every call that fitted the parameters `old` still fits."""
    keywords, old = old_keywords(value), [each for each in old if each not in DELETED]
    old = [keywords.get(each.rstrip("="), each.rstrip("=")) + "=" * each.endswith("=") for each in old]
    names = [each.rstrip("=") for each in old]
    positional = names[: names.index("*")] if "*" in names else names
    signature = inspect.signature(value)
    try:
        bound = signature.bind(*positional, **{name: name for name in names[len(positional) + 1 :]})
    except TypeError:
        return False
    named = {name: each for name, each in signature.parameters.items() if each.kind not in VARIADIC}
    in_place = all(bound.arguments.get(name, name) == name for name in named)
    return in_place and all(name in old for name, each in named.items() if each.default is Parameter.empty)


def breaks(module_name, entries):
    """The recorded names of a module that are missing today, or no longer take the same arguments."""
    module = importlib.import_module(module_name)
    for entry in entries:
        name, is_callable, old = entry.removesuffix(")").partition("(")
        try:
            value = reduce(getattr, name.split("."), module)
        except AttributeError:
            owner, _, member = name.partition(".")
            if member not in getattr(getattr(module, owner, None), "__dataclass_fields__", ()):
                yield f"{module_name}:{name} is missing"
            continue
        if is_callable and not (callable(value) and accepts(value, old.split(",") if old else [])):
            yield f"{module_name}:{entry} now takes ({','.join(parameters(value) or ())})"


def flags(command, name="tidegauge"):
    """The flags of a command and its subcommands, by command. One that takes a value ends in `=`."""
    options = [each for each in command.params if isinstance(each, click.Option)]
    found = {name: [flag + "=" * (not each.is_flag) for each in options for flag in (*each.opts, *each.secondary_opts)]}
    if isinstance(command, click.Group):
        context = click.Context(command)
        for each in command.list_commands(context):
            found |= flags(command.get_command(context, each), f"{name}/{each}")
    return found


def _defined(body):
    for node in body:
        match node:
            case (
                ast.FunctionDef(name=name)
                | ast.ClassDef(name=name)
                | ast.AnnAssign(target=ast.Name(id=name))
                | ast.Assign(targets=[ast.Name(id=name)])
            ) if not name.startswith("_"):
                yield name, node


def format_entry(name, value):
    found = parameters(value)
    if found is None:
        return name
    public = ",".join(each for each in found if not each.startswith("_"))
    return f"{name}({public.removesuffix('*').removesuffix(',')})"


def _entries(module, path):
    listed = module.__all__ if "\n__all__ = " in path.read_text(encoding="utf-8") else ()
    nodes = dict.fromkeys(listed) | dict(_defined(ast.parse(path.read_bytes()).body))
    for name, node in nodes.items():
        value = getattr(module, name)
        yield format_entry(name, value)
        if node is None and inspect.isclass(value) and "._" in value.__module__:  # no other line has its members
            (node,) = ast.parse(inspect.getsource(value)).body
        for member, child in _defined(node.body) if isinstance(node, ast.ClassDef) else ():
            if not isinstance(child, ast.AnnAssign):  # fields are in the constructor
                yield format_entry(f"{name}.{member}", getattr(value, member))


def record(package):
    prefix = f"{package}." if package else ""
    for name, found in flags(importlib.import_module(f"{prefix}checker.cli.application").application).items():
        yield " ".join([f"${name}", *found])
    root = Path(importlib.import_module(f"{prefix}model").__file__).parent.parent
    for path in sorted([*root.glob("__init__.py"), *(root / "model").rglob("*.py"), *(root / "checker").rglob("*.py")]):
        name = (prefix + ".".join(path.relative_to(root).with_suffix("").parts)).removesuffix(".__init__")
        if "checker.cli." not in name and "._" not in name:  # the flags are the interface of the first
            yield " ".join([name, *_entries(importlib.import_module(name), path)])


if __name__ == "__main__":
    sys.stdout.writelines(f"{line}\n" for line in record(sys.argv[1]))
