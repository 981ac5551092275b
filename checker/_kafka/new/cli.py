"""The command `tidegauge new`, which writes a starter project and tells the user what to run next.

Its flags choose what the user will edit: a truncation policy (the default), one rule of Kafka, a new mechanism, a
copy of the whole state machine, or another protocol. Each `start` function writes the files of one such project.

A truncation policy decides how a follower cuts its log after a change of leader. A feature is one configurable point of
the model, such as `election`, and a rule is the code chosen for it. A spec is the TOML file that says what to check.
"""

from __future__ import annotations

from pathlib import Path

import click

from tidegauge.checker._commands.report.console import Console
from tidegauge.checker._kafka.new.report import new_report
from tidegauge.checker._kafka.new.start import start, start_machine, start_mechanism, start_protocol, start_rule
from tidegauge.checker.cli.options import PATH
from tidegauge.model.errors import ExitCode, UsageError


@click.command()
@click.argument("name", type=PATH)
@click.option("--machine", is_flag=True, help="Copy Kafka's state machine to edit, with a spec and a CI job.")
@click.option("--messages", is_flag=True, help="With --machine, copy Kafka 4.4 with late messages.")
@click.option("--storage", is_flag=True, help="With --machine, copy the one with flushing, shutdowns and deletion.")
@click.option("--protocol", is_flag=True, help="Write a small protocol that is not Kafka, a spec and a test.")
@click.option("--rule", metavar="FEATURE", help="Write a custom rule for this feature of the full model, and a spec.")
@click.option("--mechanism", is_flag=True, help="Extend the full model with new state and actions, and write a spec.")
def command(
    name: Path,
    rule: str | None,
    mechanism: bool,
    machine: bool = False,
    messages: bool = False,
    protocol: bool = False,
    storage: bool = False,
) -> ExitCode:
    """Create a project in the folder NAME. To change Kafka's protocol, pass --machine, edit NAME/machine.py, and run
    `tidegauge check NAME`.

    Without an option, the project has a custom truncation policy, a spec, a custom invariant, a pytest test and a CI
    job.

    Exit codes: 0 created, 2 the name is invalid or the folder is not empty.
    """
    if machine + mechanism + protocol + (rule is not None) > 1:
        raise UsageError(
            "--rule, --mechanism, --machine and --protocol cannot be combined", instead="Choose one of them"
        )
    if (messages or storage) and not machine:
        raise UsageError(f"--{'messages' if messages else 'storage'} chooses a machine", instead="Add --machine")
    if rule is not None:
        project = start_rule(name, rule)
    elif machine:
        project = start_machine(name, messages=messages, storage=storage)
    elif protocol:
        project = start_protocol(name)
    elif mechanism:
        project = start_mechanism(name)
    else:
        project = start(name)
    console = Console()
    console.show(new_report(name, project, console.width))
    return ExitCode.PASSED
