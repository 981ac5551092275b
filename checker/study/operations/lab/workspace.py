"""The lab's temporary directory, which is removed even if tidegauge is killed."""

from __future__ import annotations

from contextlib import AbstractContextManager

from tidegauge.checker.study.operations.children import Workspace, temporary_folder


def workspace() -> AbstractContextManager[Workspace]:
    """Leaving the block waits until the directory is gone."""
    return temporary_folder("tidegauge-lab-")
