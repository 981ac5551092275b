"""The flags that choose a command's output. Unlike `options.py`, this is quick to import, which `list` needs."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import click


def document_options(function: Callable[..., Any]) -> Callable[..., Any]:
    """`--json` and `--quiet`."""
    to_file = click.option(
        "--json", "json_file", metavar="FILE", help="Write the result as JSON; - is standard output."
    )
    quiet = click.option("--quiet", is_flag=True, help="Print no report and no progress.")
    return to_file(quiet(function))
