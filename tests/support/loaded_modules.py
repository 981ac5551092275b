"""Which modules a piece of code imports."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

from source_tree import ROOT

# What `tidegauge --help` must not pay for.
HEAVY = ("jinja2", "llvmlite", "networkx", "numpy", "rich.progress", "scipy", "z3")


def newly_loaded(code: str, folder: Path = ROOT) -> set[str]:
    """The modules that running `code` adds to those of a bare interpreter."""
    program = (
        "import sys\nbefore = set(sys.modules)\n"
        f"{code}\n"
        "import json\nprint(json.dumps(sorted(set(sys.modules) - before)), file=sys.stderr)\n"
    )
    command = [sys.executable, "-c", program]
    ended = subprocess.run(command, cwd=folder, capture_output=True, text=True, check=False)
    assert ended.returncode == 0, ended.stderr
    return set(json.loads(ended.stderr.splitlines()[-1]))
