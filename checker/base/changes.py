"""Asks git which files differ from a revision, so that `tidegauge gate --changed-since` can skip the unaffected
specs.
"""

from __future__ import annotations

import os
import subprocess
from collections.abc import Iterable
from pathlib import Path

from tidegauge.model.errors import UsageError


def changed_since(revision: str) -> frozenset[str]:
    """The real paths of all files that differ from `revision` or are not tracked yet, deleted ones included. Raises
    `UsageError` outside a git work tree and for a revision that git does not know."""
    top = _run_git("rev-parse", "--show-toplevel")
    if top is None:
        raise UsageError("--changed-since must be run inside a git work tree", instead="Leave the option out")
    root = Path(top.rstrip("\n"))
    commit = (
        None if revision.startswith("-") else _run_git("rev-parse", "--verify", "--quiet", f"{revision}^{{commit}}")
    )
    if commit is None:
        raise UsageError(
            f"unknown git revision {revision!r}",
            instead="Name a commit, branch or tag; a shallow clone has only the newest (fetch-depth: 0 in GitHub)",
        )
    differing = _list_git_files(root, "diff", "--name-only", "--no-renames", "-z", commit.strip(), "--")
    untracked = _list_git_files(root, "ls-files", "--others", "--exclude-standard", "-z")
    names = [file_name for file_name in (differing + untracked).split("\0") if file_name]
    return frozenset(os.path.realpath(root / file_name) for file_name in names)


def touches(files: Iterable[Path], changed: frozenset[str]) -> bool:
    """Whether any of the paths is a changed file, or a folder that contains a changed file."""
    real_paths = [os.path.realpath(path) for path in files]
    return any(
        path in changed or any(changed_path.startswith(f"{path}{os.sep}") for changed_path in changed)
        for path in real_paths
    )


def _list_git_files(root: Path, *arguments: str) -> str:
    """Return git's list of files. A failure raises, since an empty list would mean that nothing has changed."""
    output = _run_git("-C", str(root), *arguments)
    if output is None:
        raise UsageError(f"git {arguments[0]} fails in {str(root)!r}", instead="Leave --changed-since out")
    return output


def _run_git(*arguments: str) -> str | None:
    """What git prints; none if it refuses. Raises `UsageError` if there is no git."""
    try:
        process = subprocess.run(["git", *arguments], capture_output=True, check=False)
    except OSError as error:
        raise UsageError(f"--changed-since needs git, which cannot be run: {error.strerror or error}") from error
    return os.fsdecode(process.stdout) if process.returncode == 0 else None
