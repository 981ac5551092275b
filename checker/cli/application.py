"""The `tidegauge` command group, which `cli.main` starts through `run`.

Commands are imported on first use, so that `--help` is fast. Any error ends in a short message and an exit code, and
not in a traceback.
"""

from __future__ import annotations

import contextlib
import importlib
import io
import os
import signal
import sys
import traceback
from collections.abc import Sequence
from typing import Any

import click
from click.exceptions import NoArgsIsHelpError

from tidegauge.checker.base.limits import LimitReached, interrupt, room_for_depth
from tidegauge.checker.base.stopping import Interruption
from tidegauge.checker.base.text import one_line
from tidegauge.model.errors import ExitCode, InternalError, OutputError, TidegaugeError, UsageError, nearest
from tidegauge.model.internal.seen import snapshot, warned_lines

NAME = "tidegauge"
ARGUMENTS = "tidegauge.arguments"  # the key of the command line in click's context
DEBUG_VARIABLE = "TIDEGAUGE_DEBUG"
COMPLETION_VARIABLE = "_TIDEGAUGE_COMPLETE"  # the name that click's scripts for shells give it

#: The commands by job, each with its line in the help. Each is `command` in a module of `cli/`, loaded on first use.
GROUPS = {
    "Start here": {
        "new": "Create a project with a machine to edit, a policy or another protocol.",
        "check": "Check an edited machine, a truncation policy or a spec.",
        "export": "Convert a trace to HTML, SVG, a graph or ITF.",
        "explore": "Step through a model or a trace interactively.",
        "gate": "Check specs against their expectations, for CI.",
    },
    "Work on a design": {
        "explain": "Print a trace step by step.",
        "replay": "Replay a trace on the current model.",
        "lemmas": "Make one round of a proof, and say which lemma to write.",
        "mutate": "Mutate the model and report which specs catch it.",
        "testgen": "Write traces that test an implementation of a design.",
    },
    "Look at the shipped models": {
        "overview": "Compare the truncation policies and check current Kafka.",
        "list": "List the shipped specs, or those that match a filter.",
        "show": "Print the variables, actions and invariants of a spec.",
    },
    "For operators of Kafka": {
        "assess": "Find out from a cluster's settings whether it can lose data.",
        "disk": "Inspect stopped brokers' logs for divergence and data loss.",
    },
    "Rarely needed": {
        "certify": "Prove invariants by induction, at bounds beyond any search.",
        "prove": "Prove symmetry and reductions; it checks no invariant.",
        "compare": "Check several specs and print a table of results.",
        "simulate": "Run random walks through a spec too large to check.",
        "shrink": "Minimise the bounds and rules of a violated spec.",
        "graph": "Write the state graph of a small model.",
        "diff": "Find a trace that only one of two specs allows.",
        "lab": "Run a counterexample on a temporary Kafka cluster.",
        "conform": "Compare Kafka's own classes with the model.",
    },
}
COMMANDS = {name: summary for group in GROUPS.values() for name, summary in group.items()}
#: The commands whose module is not in `cli/`.
_ELSEWHERE = {
    "overview": "study.overview.cli",
    **{name: f"study.operations.{name}.cli" for name in ("assess", "disk", "lab", "conform")},
}

#: The libraries on which results depend. `--version` lists them without importing them.
ENGINE = ("llvmlite", "numpy", "z3-solver")


class _Commands(click.Group):
    """A group that lists its commands in the order of use, and knows what a mistyped one may have meant."""

    def list_commands(self, ctx: click.Context) -> list[str]:  # noqa: ARG002  # click's signature
        return list(COMMANDS)

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:  # noqa: ARG002  # click's signature
        if cmd_name not in COMMANDS:
            return None
        module = _ELSEWHERE.get(cmd_name, f"cli.{cmd_name}")
        command: click.Command = importlib.import_module(f"tidegauge.checker.{module}").command
        return command

    def invoke(self, ctx: click.Context) -> Any:
        """Run the command, and report a time or memory limit as inconclusive if the command has not handled it."""
        try:
            return super().invoke(ctx)
        except LimitReached as limit:
            return _report(f"inconclusive: {limit}", ExitCode.INCONCLUSIVE)

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:  # noqa: ARG002
        """As click does it, but without loading the commands, and with those that a new user needs first."""
        width = max(map(len, COMMANDS))
        for title, names in GROUPS.items():
            with formatter.section(title):
                formatter.write_dl([(name.ljust(width), COMMANDS[name]) for name in names])

    def resolve_command(
        self, ctx: click.Context, args: list[str]
    ) -> tuple[str | None, click.Command | None, list[str]]:
        name = args[0]
        ctx.meta[ARGUMENTS] = list(args)
        if name not in COMMANDS and not name.startswith("-"):
            raise click.UsageError(f"there is no command {name!r}. {nearest(name, COMMANDS)}", ctx)
        return super().resolve_command(ctx, args)


def _print_versions(context: click.Context, _parameter: click.Parameter, is_requested: bool) -> None:
    if not is_requested or context.resilient_parsing:
        return
    import platform

    click.echo(f"{NAME} {_look_up_version(NAME)}")
    click.echo(f"python {platform.python_version()}")
    for package in ENGINE:
        click.echo(f"{package} {_look_up_version(package)}")
    context.exit()


def _look_up_version(package: str) -> str:
    from importlib import metadata  # it brings half of the standard library along

    try:
        return metadata.version(package)
    except metadata.PackageNotFoundError:
        return "(not installed)"


@click.group(cls=_Commands, context_settings={"help_option_names": ["-h", "--help"], "max_content_width": 100})
@click.option(
    "--version",
    is_flag=True,
    is_eager=True,
    expose_value=False,
    callback=_print_versions,
    help="Print the versions of tidegauge and its engines.",
)
def application() -> None:
    """An exhaustive model checker for Kafka-style log replication.

    To design a protocol, copy Kafka's state machine with `tidegauge new mine`, edit it, and run
    `tidegauge check mine`. For a known bug, try `tidegauge check --policy kip-101`.

    Exit codes: 0 passed, 1 violated or unexpected, 2 usage or model error, 3 inconclusive, 70 internal error.
    """


def run(arguments: Sequence[str]) -> int:
    """Run one command and return the exit code. Any error is reported on standard error."""
    _prepare_streams()
    warned_lines.clear()
    if completion_request := os.environ.get(COMPLETION_VARIABLE):
        from tidegauge.checker.cli.completion import answer

        return answer(application, completion_request)
    try:
        # Allow deep recursion, and read each of the user's files only once (`snapshot`).
        with room_for_depth(), _handle_stop_signals(), snapshot():
            code = application.main(list(arguments), prog_name=NAME, standalone_mode=False)
        return int(code or 0)
    except click.ClickException as error:
        return _report_click_error(error)
    except TidegaugeError as error:
        return _report_tidegauge_error(error)
    except (click.Abort, KeyboardInterrupt):
        return _report("interrupted before there was a result", ExitCode.INCONCLUSIVE)
    except MemoryError:
        return _report(
            "inconclusive: out of memory; use --memory-limit to stop earlier with partial results",
            ExitCode.INCONCLUSIVE,
        )
    except OSError as error:
        file_text = "" if error.filename is None else f" at {os.fsdecode(error.filename)}"
        return _report(f"error: operating system error{file_text}: {error.strerror or error}.", OutputError.exit_code)
    except BaseException as error:  # noqa: BLE001  # the last line of defence: a sentence, and never an exit code of 0
        return _report_internal_error(f"{type(error).__name__}: {error}")


def _handle_stop_signals() -> contextlib.AbstractContextManager[None]:
    """SIGTERM ends a command as Ctrl-C does: the results so far are reported. An ignored signal, such as Ctrl-C in a
    shell's background job, stays ignored."""
    active_signals = [
        number for number in (signal.SIGINT, signal.SIGTERM) if signal.getsignal(number) is not signal.SIG_IGN
    ]
    return Interruption(*active_signals).heeded(_by=interrupt)


class _Forgiving(io.FileIO):
    """A reader may close its pipe early. click would turn that into an exit with 1, whatever the result."""

    def write(self, data: Any) -> int:
        with contextlib.suppress(BrokenPipeError):
            return super().write(data)
        return len(data)


def _prepare_streams() -> None:
    """Output to a closed stream is discarded, and a character that a stream cannot encode is not an error."""
    for name in ("stdout", "stderr"):
        stream = getattr(sys, name)
        if stream is None:
            setattr(sys, name, open(os.devnull, "w", encoding="utf-8"))  # noqa: SIM115, PTH123  # for good
        # The process's own stream goes to a file or a pipe, so reopen it in a way that tolerates a closed pipe.
        elif stream is getattr(sys, f"__{name}__") and not stream.isatty():
            stream.flush()
            buffer = io.BufferedWriter(_Forgiving(stream.fileno(), "w", closefd=False))
            by_line = stream.line_buffering or stream.write_through
            setattr(sys, name, io.TextIOWrapper(buffer, stream.encoding, "replace", line_buffering=by_line))
        elif isinstance(stream, io.TextIOWrapper):
            stream.reconfigure(errors="replace")


def _report_click_error(error: click.ClickException) -> int:
    if isinstance(error, NoArgsIsHelpError):
        return _print_to_stderr(error.format_message(), error.exit_code)
    command = error.ctx.command_path if isinstance(error, click.UsageError) and error.ctx else NAME
    message = " ".join(error.format_message().split())
    full_stop = "" if message.endswith((".", "?", "?)")) else "."
    return _report(f"error: {message[:1].lower()}{message[1:]}{full_stop} See {command} --help.", error.exit_code)


def _report_tidegauge_error(error: TidegaugeError) -> int:
    """Print the error, its source line and any commands that it suggests, and return its exit code."""
    from tidegauge.checker.report.error_stream import quote_source  # not needed for --help

    if isinstance(error, InternalError):
        return _report_internal_error(str(error))
    code = _report(f"error: {error}", error.exit_code)
    if quotation := quote_source(error.where):
        _print_to_stderr(quotation, code)
    if isinstance(error, UsageError) and error.command:
        return _print_to_stderr(f"With the features that it needs:\n  {one_line(error.command)}", code)
    if isinstance(error, UsageError) and (commands := getattr(error, "__notes__", ())):
        return _print_to_stderr("\n".join(commands), code)
    return code


def _report_internal_error(message: str) -> int:
    if os.environ.get(DEBUG_VARIABLE):
        traceback.print_exc()
        advice = "Please report it, with the command line and the traceback above."
    else:
        advice = f"Please report it, with the command line and the traceback that {DEBUG_VARIABLE}=1 shows."
    description = " ".join(message.split())
    _report(f"internal error: {description}", ExitCode.INTERNAL_ERROR)
    return _print_to_stderr(_wrap_for_stderr(f"This is a bug in tidegauge. {advice}"), ExitCode.INTERNAL_ERROR)


def _report(message: str, code: int) -> int:
    return _print_to_stderr(_wrap_for_stderr(f"{NAME}: {one_line(message)}"), code)


def _wrap_for_stderr(text: str) -> str:
    from tidegauge.checker.report.error_stream import wrap_for_stderr  # not needed for --help

    return wrap_for_stderr(text)


def _print_to_stderr(text: str, code: int) -> int:
    """Print the text, and pass the exit code through for the caller to return."""
    try:
        click.echo(text, err=True)
    except OSError:  # the reader has gone; the exit code is enough
        _discard_further_output()
    return code


def _discard_further_output() -> None:
    from tidegauge.checker.report.console import (
        point_at_nothing,  # loaded by any command that has written something
    )

    for stream in (sys.stdout, sys.stderr):
        point_at_nothing(stream)
