"""The command `tidegauge explore`: opens the interactive explorer in a browser or in the terminal.

An `Explorer` holds the model, and a `Walk` the steps taken so far. `model` has the flags that change a spec, and
`known` the flags that name the user's code for a trace.
"""

from __future__ import annotations

import contextlib
import sys
from collections.abc import Iterator
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import Any

import click

from tidegauge.checker.base.shipped_files import (
    locate_counterexamples,
    shipped_specs,
)
from tidegauge.checker.base.text import Line, line
from tidegauge.checker.cli import completion
from tidegauge.checker.cli.options import ModelChoice, beside_trace, model_options
from tidegauge.checker.cli.project import is_folder_name, project_argument
from tidegauge.checker.cli.specs import chosen_spec
from tidegauge.checker.commands.export.project import DEFAULT_FOLDER, last_counterexample
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace.trace_file import is_trace_name, load, read_trace_document, trace_path
from tidegauge.checker.migrations.merged_steps import allow_merging
from tidegauge.checker.report.console import Console, warn
from tidegauge.checker.spec import Known, load_spec, spec_for_trace
from tidegauge.checker.spec.load import NOTHING_KNOWN
from tidegauge.model.errors import ExitCode, TraceError


@click.command()
@project_argument("subject", metavar="[SPEC|TRACE]", shell_complete=completion.specs_and_traces)
@click.option("--terminal", is_flag=True, help="Read commands from standard input instead of opening a browser.")
@click.option(
    "--port", type=click.IntRange(1, 65_535), metavar="N", help="Port to listen on.  [default: any free port]"
)
@click.option("--no-browser", is_flag=True, help="Print the URL without opening it.")
@model_options
@beside_trace
def command(
    subject: str, terminal: bool, port: int | None, no_browser: bool, model: ModelChoice, known: Known
) -> ExitCode:
    """Step through a model interactively: choose an enabled step, inspect the state and the invariants, see why other
    steps are disabled, and backtrack.

    Given a SPEC, the explorer starts in its initial state; given a TRACE, in its last state. Given a project's folder,
    it opens the last counterexample that check or gate has stored, if that still applies.

    When you save the design, the explorer loads it again, and keeps the steps that are still possible.

    The page is served on localhost, at a URL with a secret token, until Ctrl-C.
    """
    if terminal and (port or no_browser):
        raise click.UsageError(f"{'--port' if port else '--no-browser'} cannot be combined with --terminal")
    explorer, walk = _open_explorer(subject, model, known)
    with contextlib.suppress(KeyboardInterrupt):  # expected: Ctrl-C is the normal way to stop
        if terminal:
            _run_in_terminal(explorer, walk)
        else:
            _serve(explorer, walk, port or 0, opens_browser=not no_browser)
    return ExitCode.PASSED


def _open_explorer(subject: str, model: ModelChoice, known: Known) -> tuple[Explorer, Walk]:
    """Open a spec in its initial state, or a trace or a project's last counterexample in its last state."""
    # An empty `ModelChoice` changes no bound, feature or invariant.
    has_flags = model != ModelChoice({}, {}, ())
    if not is_trace_name(subject):
        if known != NOTHING_KNOWN:
            raise click.UsageError("--spec and --policy apply only to a TRACE")
        spec = chosen_spec(subject, model)
        if is_folder_name(subject) and not has_flags and (last_trace := last_counterexample(spec)):
            try:
                return _open_explorer(str(last_trace), model, Known(spec))
            except TraceError:
                warn(f"{last_trace} no longer applies, so the explorer starts in the initial state")
        return _open_spec(subject, model), Walk()
    if has_flags:
        raise click.UsageError("the bounds and rules of a TRACE cannot be changed")
    return _open_trace(trace_path(subject), known)


def _open_spec(subject: str, model: ModelChoice) -> Explorer:
    spec = chosen_spec(subject, model)
    # The explorer offers the traces in these two folders as places to jump to.
    folders = Path(DEFAULT_FOLDER), locate_counterexamples(spec.name)
    return Explorer(spec, spec.protocol(), folders, reload=partial(_open_spec, subject, model))


def _open_trace(path: Path, known: Known) -> tuple[Explorer, Walk]:
    trace_file = load(path, known)
    if trace_file.warning:
        warn(trace_file.warning)
    trace = trace_file.trace
    # Loading rebuilds a spec from the trace's JSON, with all ordinary properties. Only the spec that produced the trace
    # (passed by the user, or shipped under that name) says which properties matter. The explorer lists those first.
    rebuilt_spec = trace_file.spec
    origin_spec = known.spec
    if not origin_spec and (file := shipped_specs().get(rebuilt_spec.name)):
        origin_spec = load_spec(file)
    featured_properties: tuple[str, ...] = ()
    if not trace.is_walk:  # a saved walk leads to no property
        featured_properties = (trace.predicate.name,)
    if origin_spec:
        featured_properties = (*featured_properties, *origin_spec.invariants)
    # The trace's copy of the rebuilt spec also knows which spec files it extends. The explorer needs those to explain a
    # violation, by comparing the trace's rules with theirs.
    spec_with_files = trace._spec or rebuilt_spec
    explorer = Explorer(
        spec_with_files,
        trace.protocol._including(featured_properties),  # `Recoverability` is there only on request
        (path.parent, locate_counterexamples(spec_with_files.name)),
        featured_properties,
    )
    reload = partial(_reload_trace_model, explorer, read_trace_document(path), known)
    return replace(explorer, reload=reload), explorer.walk_of(trace)


@allow_merging()
def _reload_trace_model(explorer: Explorer, document: dict[str, Any], known: Known) -> Explorer:
    """Build a trace's model from the user's files as they are now, without its steps, which may no longer apply."""
    spec_files = explorer.spec.document
    featured = explorer.featured
    if known.spec and known.spec.path:
        saved_spec = load_spec(known.spec.path)
        # The bounds follow the spec, except where the check chose others for this trace.
        chosen_bounds = dict(document["bounds"].items() - known.spec.used_bounds().items())
        document = document | {"bounds": saved_spec.used_bounds() | chosen_bounds}
        known = replace(known, spec=saved_spec)
        spec_files = saved_spec.document
        featured = (*featured, *saved_spec.invariants)
    spec = replace(spec_for_trace(document, known), document=spec_files)
    return Explorer(spec, spec.full_protocol()._including(featured), explorer.folders, featured)


def _run_in_terminal(explorer: Explorer, walk: Walk) -> None:
    from tidegauge.checker.commands.web.terminal import Terminal, converse

    console = Console()
    is_script = not sys.stdin.isatty()
    input_lines = (text.rstrip("\n") for text in sys.stdin) if is_script else _prompt_for_lines()
    converse(Terminal(explorer, walk, console.width), input_lines, console.show, is_script)


def _prompt_for_lines() -> Iterator[str]:
    """The lines that the user types, with history on the arrow keys if Python has readline."""
    with contextlib.suppress(ImportError):
        import readline  # noqa: F401  # input() uses it once it is there
    with contextlib.suppress(EOFError):
        while True:
            yield input("> ")


def _serve(explorer: Explorer, walk: Walk, port: int, opens_browser: bool) -> None:
    from tidegauge.checker.commands.web.server import Site

    with Site(explorer, walk, port) as site:
        Console().show(_describe_address(explorer, site.address))
        if opens_browser and not site.open_browser():
            warn("no browser found; open the URL yourself, or use --terminal")
        site.serve()


def _describe_address(explorer: Explorer, address: str) -> list[Line]:
    return [
        line(f"Exploring {spec_display_name(explorer.spec)} at"),
        line(f"  {address}"),
        line("Anyone on this machine with the URL can open it. Press Ctrl-C to stop."),
    ]
