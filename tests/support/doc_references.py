"""The manual's references of commands and of public names, written from the help and the docstrings."""

from __future__ import annotations

import inspect
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from importlib import import_module
from typing import Any, Final

import click
from source_tree import ROOT

from tidegauge.checker.cli.application import application
from tidegauge.model.language.marks import PredicateFunction

HELP_WIDTH: Final = 100
#: The public modules, each with the public names that its `__all__` omits so that `import *` stays as released.
MODULES: Final = {
    "tidegauge.model.plain": (
        "BoundedList",
        "FullDict",
        "Individual",
        "Messages",
        "MessageSet",
        "NotNone",
        "Struct",
        "parameter",
    ),
    "tidegauge.model.language": (),
    "tidegauge.model.kafka.argument": (),
    "tidegauge.model.kafka": (),
}
#: A signature would mislead for these: users do not call them, or their docstring or another page shows how.
WITHOUT_SIGNATURE: Final = (
    *("BoundedList", "FullDict", "Individual", "Struct", "parameter", "none", "Model", "Protocol", "Variant"),
    *("MessageSet", "NotNone"),
    *("MapValue", "Member", "Number", "RecordValue", "SequenceValue", "SetValue", "Truth"),
)
#: Constants and type aliases cannot have docstrings of their own.
DESCRIPTIONS: Final = {
    "UNDEFINED": "The number -1, which Kafka uses for an unknown epoch or offset.",
    "NAMED_VARIANTS": "The shipped variants of the Kafka model by name, such as `published/kip-101`.",
    "Epoch": "In a mechanism, the annotation of an action's parameter that takes every leader epoch.",
    "Offset": "In a mechanism, the annotation of an action's parameter that takes every offset.",
    "RecordId": "In a mechanism, the annotation of an action's parameter that takes every record's id.",
    "Replica": "In a mechanism, the annotation of an action's parameter that takes every replica.",
}


def describe_commands() -> str:
    """Return the help of every command. It comes from a new process, since commands keep state from earlier calls."""
    code = "import doc_references; print(doc_references.format_all_help(), end='')"
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "tests/support"), "PYTHONUTF8": "1"}
    return subprocess.check_output([sys.executable, "-c", code], cwd=ROOT, env=environment, encoding="utf-8")


def format_all_help() -> str:
    """Return the help of every command, at a width that does not depend on the terminal."""
    settings = application.context_settings | {"terminal_width": HELP_WIDTH}
    return "\n".join(_describe_command(click.Context(application, info_name="tidegauge", **settings)))


def _describe_command(context: click.Context) -> Iterator[str]:
    yield f"## {context.command_path}\n\n```text\n{context.get_help()}\n```\n"
    if isinstance(context.command, click.Group):
        for name in sorted(context.command.list_commands(context)):
            command = context.command.get_command(context, name)
            if command is not None and not command.hidden:
                yield from _describe_command(click.Context(command, parent=context, info_name=name))


def describe_names() -> str:
    """Return an entry for every public name, under the first module that exports it."""
    sections = []
    described_names: set[str] = set()
    for module_name, unlisted_names in MODULES.items():
        module = import_module(module_name)
        names = sorted({*module.__all__, *unlisted_names}, key=lambda name: (name.lower(), name))
        sections.append(f"## {module_name}\n")
        if unlisted_names:
            sections.append(f"Import these by name, since `import *` omits them: `{'`, `'.join(unlisted_names)}`.\n")
        if repeated_names := [name for name in names if name in described_names]:
            sections.append(f"This module also has these names from above: `{'`, `'.join(repeated_names)}`.\n")
        sections += [_describe_name(name, getattr(module, name)) for name in names if name not in described_names]
        described_names.update(names)
    return "\n".join(sections)


def _describe_name(name: str, value: Any) -> str:
    if name in DESCRIPTIONS:
        return f"### {name}\n\n{DESCRIPTIONS[name]}\n"
    if isinstance(value, PredicateFunction):
        value = value.function
    assert value.__doc__, f"give the public name {name} a docstring"
    return f"### {name}\n\n{_format_signature(name, value)}{inspect.cleandoc(value.__doc__)}\n"


def _format_signature(name: str, value: Any) -> str:
    """Return how to call the value, without annotations, which mostly name private types."""
    if name in WITHOUT_SIGNATURE:
        return ""
    signature = inspect.signature(value)
    parameters = [
        parameter.replace(annotation=parameter.empty)
        for parameter in signature.parameters.values()
        if not parameter.name.startswith("_")
    ]
    # A default such as a function prints with its address, which differs from run to run.
    parameter_list = re.sub(r"<[^>]*>", "…", str(inspect.Signature(parameters)))
    return f"`{name}{parameter_list}`\n\n"
