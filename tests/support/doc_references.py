"""The manual's references of public names, written from their docstrings."""

from __future__ import annotations

import inspect
import os
import re
from collections.abc import Iterator
from importlib import import_module
from typing import Any, Final

from source_tree import ROOT

from tidegauge.model.language.marks import PredicateFunction

#: The public modules.
MODULES: Final = (
    "tidegauge.model.plain",
    "tidegauge.model.language",
    "tidegauge.model.kafka.argument",
    "tidegauge.model.kafka",
)
PAGE_MODULES: Final = {
    "docs/names.md": ("tidegauge.model.plain", "tidegauge.model.kafka.argument"),
    "docs/study/names.md": ("tidegauge.model.language", "tidegauge.model.kafka"),
}
#: Public names that get no entry, after the sentence that sends the reader elsewhere. Links start at `ROOT`.
WITHOUT_ENTRY: Final = {
    "[The language](/docs/language.md#types) describes": "Enum BoundedList FullDict Individual NotNone",
    "[Editing the state machine](/docs/machine.md#a-client-or-a-store) describes": "Actor Time",
    "Only a protocol without types needs": """
        Bool Dict Map Option Record record Scalarset Sequence Set""",
    "[Truncation policies](/docs/policies.md#the-three-functions) describes": "UNDEFINED Cut EpochEnd",
    "[Calls](/docs/calls.md#what-an-await-means) describes": "disk handler pause",
    "[Recoverability](/docs/recovery.md#adding-to-the-goal) describes": "recovered",
    "[The language](/docs/language.md#bounds-and-switches) describes": "parameter",
    "[The language](/docs/language.md#actions) describes": "require",
    "Only a mechanism of the full model needs": "Epoch Offset Replica Feature",
    "[Mechanisms](/docs/study/mechanisms.md) describes": """
        RecordId Model send_alter_partition withdraw_alter_partition write_record""",
    "[The explicit dialect](/docs/study/explicit-dialect.md) describes": """
        all_of any_of count implies maximum minimum none when""",
    "[The language](/docs/language.md#properties) describes": """
        always_reachable invariant progress quiet reachable situation terminal""",
    "[The language](/docs/language.md#messages) describes": "Messages MessageSet",
    "Python's `help` describes": """
        apply evaluate step_text successors declares late normaliser renaming
        MapValue Member Number Protocol RecordValue SequenceValue SetValue Truth""",
}
#: A signature would mislead for these: users do not call them, or their docstring or another page shows how.
WITHOUT_SIGNATURE: Final = ("Struct", "Variant")
#: A constant has no docstring, so its description is here.
DESCRIPTIONS: Final = {
    "NAMED_VARIANTS": "The shipped variants of the Kafka model by name, such as `published/kip-101`.",
}


def describe_names(page: str) -> str:
    """Return the sections of the page's modules, with links that are relative to that page."""
    text = "\n".join(section for module_name, section in _describe_modules() if module_name in PAGE_MODULES[page])
    return re.sub(r"(?<=\]\()/([^)]+)", lambda link: os.path.relpath(ROOT / link[1], (ROOT / page).parent), text)


def _describe_modules() -> Iterator[tuple[str, str]]:
    """Yield each module's name and section. A public name is described under the first module that exports it."""
    described_names: set[str] = set()
    for module_name in MODULES:
        module = import_module(module_name)
        names = sorted(module.__all__, key=lambda name: (name.lower(), name))
        parts = [f"## {module_name}\n"]
        if repeated_names := [name for name in names if name in described_names]:
            parts.append(f"It shares these with [`plain`](/docs/names.md): `{'`, `'.join(repeated_names)}`.\n")
        for pointer, listed_names in WITHOUT_ENTRY.items():
            if new_names := [name for name in listed_names.split() if name in names and name not in described_names]:
                parts.append(f"{pointer} `{'`, `'.join(new_names)}`.\n")
                described_names.update(new_names)
        parts += [_describe_name(name, getattr(module, name)) for name in names if name not in described_names]
        described_names.update(names)
        yield module_name, "\n".join(parts)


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
