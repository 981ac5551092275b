"""Loads the explorer's design again when the user saves one of its files, and takes walks over to the new version.

Each version keeps the text of its files, so that it quotes its own lines whatever is on the disk by now.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.core.trace.reason import unmet_requirement
from tidegauge.checker.core.trace.trace_file import SUFFIX as TRACE_SUFFIX
from tidegauge.model.errors import ModelFault, StaleTraceError, TidegaugeError, UsageError
from tidegauge.model.internal.seen import snapshot
from tidegauge.model.internal.switches import switched
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.show import show_state
from tidegauge.model.sources import SNAPSHOT, WATCHER

#: A version takes some megabytes. The earlier ones serve pages and links that have not yet caught up.
MOST_VERSIONS: Final = 8


@dataclass(frozen=True, slots=True)
class KeptWalk:
    """What is left of a walk in another version of its design. `dropped` has a sentence on each step that is not."""

    walk: Walk
    dropped: tuple[str, ...]

    @property
    def notes(self) -> tuple[str, ...]:
        return "The saved design is loaded.", *(self.dropped or ["No step was dropped."])


class WatchedDesign:
    """The versions of a design. `explorer` has the last that could be loaded, and `revision` counts the loads.

    `error` says why the files that are now on the disk cannot be loaded, and is empty if they can.
    """

    def __init__(self, explorer: Explorer) -> None:
        self.explorer = explorer
        self.revision = 0
        self.error = ""
        self._reload = explorer.reload
        # A check may overwrite a stored trace, which is no change to the design.
        files = {path: content for path, content in SNAPSHOT.get({}).items() if path.suffix != TRACE_SUFFIX}
        self._versions = deque([(explorer, files)], MOST_VERSIONS)
        self._contents: dict[Path, bytes | None] = {path: files[path] for path in files if path.is_file()}

    @property
    def has_files(self) -> bool:
        return bool(self._contents)

    def refresh(self) -> bool:
        """Load the design again if one of its files has changed, and return whether one has."""
        contents = {path: _read_content(path) for path in self._contents}
        if contents == self._contents or not self._reload:
            return False
        self._contents = contents
        files: dict[Path, bytes] = {}
        try:
            with snapshot(files), switched(WATCHER, self._watch):
                self.explorer = self._reload()
        except TidegaugeError as error:
            self.error = f"The saved design cannot be loaded, so this is still the earlier one. {error}"
        else:
            self._versions.append((self.explorer, files))
            self.revision += 1
            self.error = ""
        return True

    def _watch(self, path: Path) -> None:
        if path not in self._contents:
            self._contents[path] = _read_content(path)

    @contextmanager
    def open_version(self, model: str = "") -> Iterator[Explorer]:
        """Give the version with this hash, or else the latest. Inside the block, its files read as they did then."""
        matches = [(explorer, files) for explorer, files in self._versions if model in ("", explorer.model)]
        if not matches:
            raise UsageError("the trace is for a different model or different bounds")
        explorer, files = matches[-1]
        with snapshot(dict(files)):  # a copy, or it would keep the stored traces that are read inside
            yield explorer

    def keep_walk(self, earlier: Explorer, walk: Walk) -> KeptWalk:
        """Take the steps of an earlier version's walk in the latest, and leave out those that are not possible."""
        trace = earlier.trace_of(walk)
        protocol = self.explorer.protocol
        steps = {step_text(protocol, step): step for step in protocol.steps}
        state = _find_nearest_start(protocol, set(show_state(trace.protocol, trace.states[0])))
        start = protocol.initial.index(state)
        kept = []
        dropped = []
        with self.open_version():
            for position, earlier_step in enumerate(trace.steps, start=1):
                text = step_text(trace.protocol, earlier_step)
                try:
                    state = _take_step(protocol, steps.get(text), state)
                except (StaleTraceError, ModelFault) as error:
                    name = name_step(trace.protocol, earlier_step)
                    dropped.append(f"Step {position}, {name}, was dropped. {error.message}")
                else:
                    kept.append(steps[text].number)
        return KeptWalk(Walk(start, tuple(kept)), tuple(dropped))


def _read_content(path: Path) -> bytes | None:
    with suppress(OSError):
        if path.is_file():  # reading a pipe would block
            return path.read_bytes()
    return None


def _find_nearest_start(protocol: Protocol, values: set[tuple[str, str]]) -> State:
    """Return the initial state that has the most of these values, since an edit may add or remove variables."""
    return max(protocol.initial, key=lambda state: len(values.intersection(show_state(protocol, state))))


def _take_step(protocol: Protocol, step: Step | None, state: State) -> State:
    if step is None:
        raise StaleTraceError("The design no longer has this step")
    if not enabled(step, state):
        raise StaleTraceError(unmet_requirement(protocol, step, state))
    return apply(protocol, step, state)
