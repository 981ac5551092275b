"""Tab completion for the names of specs, shipped counterexamples, invariants, and the values of `--set`.

The commands pass these functions to click as `shell_complete` callbacks. `_TIDEGAUGE_COMPLETE=bash_source tidegauge`
prints the script for bash, and zsh and fish have scripts too.
"""

from __future__ import annotations

import dataclasses
from collections.abc import Iterable
from typing import Final

import click
from click.shell_completion import BashComplete, CompletionItem, add_completion_class, shell_complete

from tidegauge.checker.base.shipped_files import list_counterexamples
from tidegauge.model.errors import TidegaugeError

_FILES: Final = "file"  # to click's scripts: complete files yourself


class _Bash(BashComplete):
    """Adapts click to bash, which splits `truncation=none` into three words and wants only the last word completed."""

    name = "bash"

    def get_completion_args(self) -> tuple[list[str], str]:
        words, incomplete = super().get_completion_args()
        joined: list[str] = []
        for word in (*words, incomplete):
            if joined and (word == "=" or joined[-1].endswith("=")):
                joined[-1] += word
            else:
                joined.append(word)
        return joined[:-1], joined[-1]

    def get_completions(self, args: list[str], incomplete: str) -> list[CompletionItem]:
        completions = super().get_completions(args, incomplete)
        return (
            [CompletionItem(completion.value.rpartition("=")[2], completion.type) for completion in completions]
            if "=" in incomplete
            else completions
        )


def answer(application: click.Command, question: str) -> int:
    """Respond to a shell: `bash_source` asks for the script, `bash_complete` for completions. Returns an exit code."""
    add_completion_class(_Bash)
    return shell_complete(application, {}, "tidegauge", "_TIDEGAUGE_COMPLETE", question)


def specs(_context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """Shipped specs, or else files."""
    return _complete_name_or_file(incomplete, _shipped_specs())


def traces(_context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """Shipped counterexamples, or else files."""
    return _complete_name_or_file(incomplete, _shipped_traces())


def specs_and_traces(_context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """Whatever is shipped, or else files."""
    return _complete_name_or_file(incomplete, [*_shipped_specs(), *_shipped_traces()])


def invariants(context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """The invariants of the spec that is already on the command line."""
    from tidegauge.checker.spec import load_spec

    try:  # the option has no value yet, for which click leaves the arguments before it unread
        vocabulary = load_spec(context.args[0]).vocabulary()
        # `_on_request` has the shipped properties that are built only if a spec asks for them.
        return _complete_name(incomplete, (*vocabulary.invariants, *vocabulary._on_request))
    except (TidegaugeError, IndexError):
        return []


def settings(_context: click.Context, _parameter: click.Parameter, incomplete: str) -> list[CompletionItem]:
    """Complete the name of a Kafka feature or, once only one feature matches, its values: `truncation=kip-101`."""
    from tidegauge.model.kafka import Variant

    choices = {field.name: field.metadata["choices"] for field in dataclasses.fields(Variant)}
    features = [f"{name}=" for name in choices]
    matching_features = [
        feature for feature in features if feature.startswith(incomplete) or incomplete.startswith(feature)
    ]
    if len(matching_features) > 1:
        return _complete_name(incomplete, matching_features)
    return _complete_name(
        incomplete, [f"{feature}{rule}" for feature in matching_features for rule in choices[feature.rstrip("=")]]
    )


def _shipped_specs() -> list[str]:
    from tidegauge.checker.base.shipped_files import shipped_specs

    return list(shipped_specs())


def _shipped_traces() -> list[str]:

    return sorted(path.stem for path in list_counterexamples())


def _complete_name_or_file(incomplete: str, names: Iterable[str]) -> list[CompletionItem]:
    return _complete_name(incomplete, names) or [CompletionItem(incomplete, _FILES)]


def _complete_name(incomplete: str, names: Iterable[str]) -> list[CompletionItem]:
    return [CompletionItem(name) for name in names if name.startswith(incomplete)]
