"""Pins the table "Public API" of the manual. A change to its snapshot needs an upgrade step, unless it only adds."""

import inspect
import re
from importlib import import_module

from source_tree import ROOT


def read_table():
    """Return the names of each module in the table, with those of its `__all__` where the table says so."""
    section = (ROOT / "docs/reference.md").read_text(encoding="utf-8").partition("### Public API")[2]
    table = {}
    for row in re.findall(r"(?m)^\| `tidegauge.*", section):
        module_name, *names = re.findall(r"`([\w.]+)`", row)
        module = __import__(module_name, fromlist=names)  # this also loads a name that is a submodule
        table[module_name] = {*names, *(module.__all__ if "__all__" in names else ())} - {"__all__"}
    return table


def format_entry(name, value):
    """Return the name, with a function's public parameters. An optional parameter ends in `=`."""
    if not inspect.isfunction(value):
        return name
    parameters = inspect.signature(value).parameters.values()
    public_parameters = (parameter for parameter in parameters if not parameter.name.startswith("_"))
    texts = (parameter.name + ("" if parameter.default is parameter.empty else "=") for parameter in public_parameters)
    return f"{name}({', '.join(texts)})"


def test_the_public_names_are_those_of_the_snapshot(snapshot):
    lines = [
        f"{module_name}.{format_entry(name, getattr(import_module(module_name), name))}"
        for module_name, names in read_table().items()
        for name in sorted(names)
    ]
    assert "\n".join(lines) == snapshot
