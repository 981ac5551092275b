"""Lets a project's folder stand for its spec, or for its last counterexample, on the command line.

For example, `check joins` checks `joins/machine.toml`, and `explain joins` prints the trace that this check has stored.
Inside `joins`, both commands need no argument.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from pathlib import Path

import click

from tidegauge.checker.cli import completion
from tidegauge.checker.commands.export.project import last_counterexample
from tidegauge.checker.core.trace.trace_file import trace_path
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.report.console import warn
from tidegauge.checker.spec import Known, Spec, load_spec
from tidegauge.checker.spec.designs import is_machine
from tidegauge.checker.spec.folders import is_directory, is_meant, shipped_called
from tidegauge.checker.spec.search import find_specs
from tidegauge.checker.spec.wording import checking
from tidegauge.model.errors import UsageError


def is_in_project() -> bool:
    """Whether the current folder itself has a spec or a machine. A project in a subfolder is never chosen unasked."""
    return any(map(is_meant, Path().glob("*.toml"))) or any(map(is_machine, Path().glob("*.py")))


def _default_to_project(_context: click.Context, _parameter: click.Parameter, name: str | None) -> str:
    """The callback of an argument that may be left out only inside a project."""
    if name is not None:
        return name
    if not is_in_project():
        raise click.MissingParameter("The current folder has no project")
    return "."


#: Declares an argument for which a project's folder may stand, by default the current folder.
project_argument = partial(
    click.argument, required=False, callback=_default_to_project, shell_complete=completion.specs
)


def is_folder_name(name: str) -> bool:
    """Whether an argument means a folder. A shipped spec's name is left to `load_spec`, which refuses an ambiguity."""
    return is_directory(name) and not shipped_called(name)


def load_spec_or_project(name: str) -> Spec:
    return _load_main_spec(Path(name)) if is_folder_name(name) else load_spec(name)


def _load_main_spec(project: Path) -> Spec:
    """Load the project's only spec, or else the spec that is named after its folder, as `tidegauge new` names it."""
    search = find_specs([str(project)])
    for file in search.skipped:
        if file.lower().endswith(".py"):
            warn(f"{file} is not used, since no spec names it.")
    first_spec, *other_specs = search.specs
    if not other_specs:
        return load_spec(first_spec.path)
    main_path = project / f"{project.resolve().name}.toml"
    if not main_path.is_file():
        raise UsageError(f"{project} has several specs", instead=f"Name one, such as {first_spec.path}")
    warn(f"{project} has several specs, and only {main_path} is used. tidegauge gate checks them all.")
    return load_spec(main_path)


def find_trace(name: str, known: Known) -> tuple[Path, Known]:
    """Return the trace file that an argument means. For a project, add its spec to `known`, to load the user's code."""
    path = trace_path(name)
    if not (is_directory(name) or path.suffix.lower() in (".toml", ".py")):
        return path, known
    with allow_merging():
        spec = _load_main_spec(path)
    if last_trace := last_counterexample(spec):
        return last_trace, replace(known, spec=known.spec or spec)
    raise UsageError(f"no counterexample of {spec.path} is stored", instead=f"Run {checking(spec)}, or name a trace")
