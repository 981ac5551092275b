"""Implements `with when(condition):`, the `if` for a condition that depends on the model's state.

A model's function runs only once, on placeholders that stand for every state. An object called the draft records its
assignments and `require` calls as formulas. So the block always runs, and `only_if` turns an assignment in it into "the
new value if the condition holds, else the old one". An effect on plain Python cannot be made conditional:

    with when(state.up):
        step = 2        # refused, since it would also be 2 where `up` is false
    state.n += step

Most of this module detects such effects. `_When.__enter__` notes the caller's locals and the objects that it can reach,
and `__exit__` compares them. `_CacheWatcher` does the same job for functions with `functools.cache`.
"""

from __future__ import annotations

import inspect
import re
import sys
from types import FrameType, TracebackType
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language.plain.files import is_in_plain_file
from tidegauge.model.language.scalars import as_truth
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.staging.draft import Impossible, draft_of
from tidegauge.model.language.staging.heap_snapshot import HeapSnapshot, make_root_reader
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.syntax.blocks import find_entered_block
from tidegauge.model.language.values.sizeless import is_false

_USAGE_ADVICE = "Write `with when(condition):` in a function that does not yield"


def when(condition: Any) -> _When:
    """In `with when(condition):`, assignments, sends and `require` apply only in the states where the condition holds.

    Raises `ModelError` if the block is left early, changes a Python object, or assigns a local name that is read later.
    """
    return _When(condition)


class _When:
    """The context manager. It leaves an error pending in the draft, and withdraws it once the block ends properly."""

    def __init__(self, condition: Any) -> None:
        self._draft = draft_of("when()")
        self._condition = as_truth(condition)
        self._place = here()
        self._pending_errors: list[ModelError] = []
        # The draft raises what is left in `_unfinished` when the function ends. A draft for unknown bounds
        # (`is_symbolic`) has no such list, and leaves these errors to the run with known bounds.
        if not self._draft.is_symbolic:
            self._pending_errors = self._draft._unfinished
        # File the error in advance, so that a call of `when(...)` without `with` is reported too.
        instead = "Write `if condition:`" if is_in_plain_file(self._place) else _USAGE_ADVICE
        self._usage_error = ModelError("when() needs exactly one block", where=self._place, instead=instead)
        self._pending_errors.append(self._usage_error)

    def _record_error(self, problem: str, instead: str) -> ModelError:
        """Return an error, which is raised again when the model's function ends, in case the function catches it."""
        why = "The block is staged once, for the states where the condition holds and for the others"
        self._pending_errors.append(ModelError(problem, where=self._place, why=why, instead=instead))
        return self._pending_errors[-1]

    def __enter__(self) -> None:
        frame = sys._getframe(1)
        # `block` analyses the caller's `with` statement. A generator is refused, since it could yield inside the block.
        block = find_entered_block(frame)
        is_reused = self._usage_error not in self._pending_errors
        if is_reused or block is None or frame.f_code.co_flags & inspect.CO_GENERATOR:
            raise self._usage_error
        self._block = block
        self._locals = dict(frame.f_locals)
        # The snapshot notices changes to any reachable Python object, except that an iterator has advanced.
        self._heap_before = HeapSnapshot(make_root_reader(frame))
        self._may_advance_iterator = self._heap_before.has_iterator() and self._uses_iterator(frame)
        self._caches: list[_CacheWatcher] = []
        if not self._draft.is_symbolic:
            self._caches = [_CacheWatcher(function, self) for function in self._heap_before.cached_functions()]
        # A `require` that can never hold sets `is_ruled_out` and raises `Impossible`. The flag stays set if the model's
        # code catches that exception.
        self._was_ruled_out = self._draft.is_ruled_out
        # Overwriting an unread assignment is usually refused, but here the old value survives where the block is
        # skipped.
        self._draft.allow_overwriting()
        self._scope = only_if(self._condition)
        self._scope.__enter__()

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> bool:
        """End the block in one of three ways: pass its exception on, discard its effects, or make them conditional."""
        for watcher in self._caches:
            watcher.leave()
        never_runs = is_false(self._condition)
        # `Impossible` only means that the block must be skipped. Under a condition that is always false, any error is
        # harmless, since Python's `if` would not have met it.
        harmless_errors = Exception if never_runs else Impossible
        if error is not None and not isinstance(error, harmless_errors):
            # The model is rejected even if it catches the exception, so `only_if` need not finish its work.
            self._record_error("an exception leaves this block and is caught", "Catch it inside the block")
            return False
        self._require_no_python_effect(sys._getframe(1), is_at_end=error is not None)
        error_index = self._pending_errors.index(self._usage_error)
        # If the block never runs, the errors of the blocks inside it are withdrawn too.
        del self._pending_errors[error_index : None if never_runs else error_index + 1]
        never_finishes = error is not None or never_runs or self._draft.is_ruled_out
        if never_finishes:
            # Given `Impossible`, `only_if` undoes the block, requires that the condition is false, and clears
            # `is_ruled_out`. An undone assignment that was never read must not keep later code from assigning.
            self._draft.allow_overwriting()
            self._scope.__exit__(Impossible, Impossible(), None)
        else:
            self._scope.__exit__(None, None, None)
        # Undoing this block must not excuse a `require` that failed before it.
        self._draft.is_ruled_out |= self._was_ruled_out
        return True

    def _uses_iterator(self, frame: FrameType) -> bool:
        """Return whether a variable that the block reads leads to an iterator, which the block might advance."""
        variables = (frame.f_globals | self._locals).items()
        return HeapSnapshot(lambda: [value for name, value in variables if self._block.reads(name)]).has_iterator()

    def _is_read_later(self, name: str, frame: FrameType) -> bool:
        """Return whether a local is live after the block, perhaps through a format string such as `"{name}"`."""
        # Look for `{name` or `(name` in the function's string constants and in the strings that it could reach.
        texts = (text for text in (*frame.f_code.co_consts, *self._heap_before._before) if isinstance(text, str))
        return self._block.reads_later(name, any(re.search(rf"[{{(]{name}\b", text) for text in texts))

    def _require_no_python_effect(self, frame: FrameType, is_at_end: bool) -> None:
        """Refuse a block that jumps out, rebinds a local that is still needed, or changes a Python object.

        `is_at_end` skips the test for jumps, for a block that a swallowed exception has ended.
        """
        if not is_at_end and self._block.is_left_early(frame.f_lasti):
            instead = "Put what it would skip under `with when(~condition):`, or compute the result with where(...)"
            raise self._record_error("return, break or continue leaves this block", instead)
        locals_after = dict(frame.f_locals)
        for name in self._locals | locals_after:
            # `self` stands in for an unbound name.
            if locals_after.get(name, self) is not self._locals.get(name, self) and self._is_read_later(name, frame):
                instead = f"Write {name} = where(condition, new, old) outside the block"
                raise self._record_error(f"this block assigns the local name {name}, which is read later", instead)
        if self._may_advance_iterator or self._heap_before.has_changed():
            instead = "Change only the state in it. Give it lists in place of iterators"
            raise self._record_error("this block may change a Python object", instead)


class _CacheWatcher:
    """Watches a function with `functools.cache` that the block can reach.

        with when(state.up):
            size()          # fills the cache from `state.n`, even for the states in which `up` is false
        state.n += 1
        state.m = size()    # refused: where `up` is false, Python would compute the new size

    A cache does not announce its calls, so the watcher compares the counters of `cache_info()` at each use of the
    state. It records what the function does until `leave` is called, and looks for stale hits from then on.
    """

    def __init__(self, function: Any, block: _When) -> None:
        self._function = function
        self._block = block
        self._before = function.cache_info()
        # What the function did in the block: (variable's number, value) for a read, and (None, None) for an effect.
        self._uses: list[tuple[int | None, object]] = []
        self._hits: int | None = None  # counted once the block has ended
        # The draft calls each watch when a cell (a scalar of the state) is read, and on each assignment or `require`.
        block._draft._watches.append(self._watch)

    def leave(self) -> None:
        """End the recording. A function that ran also depends on the cached functions that it may have called."""
        statistics = self._function.cache_info()
        # This list includes the function itself, so its own uses are kept.
        reachable_functions = HeapSnapshot(lambda: [self._function]).cached_functions()
        self._hits = statistics.hits
        has_run = statistics.misses != self._before.misses
        if has_run:
            self._uses = [
                use
                for watcher in self._block._caches
                if watcher._function in reachable_functions
                for use in watcher._uses
            ]

    def _watch(self, cell_read: int | None) -> None:
        if self._hits is None:
            self._record_use_in_block(cell_read)
        else:
            self._refuse_stale_hit(earlier_hits=self._hits)

    def _record_use_in_block(self, cell_read: int | None) -> None:
        statistics = self._function.cache_info()
        # A miss is counted when a call starts, but its result enters the cache only when the call ends.
        is_running = statistics.misses - statistics.currsize != self._before.misses - self._before.currsize
        if is_running:
            self._uses.append((cell_read, None if cell_read is None else self._block._draft.cells[cell_read]))

    def _refuse_stale_hit(self, earlier_hits: int) -> None:
        statistics = self._function.cache_info()
        is_hit = statistics.hits > earlier_hits
        may_be_hit = is_hit or not statistics.misses  # `cache_clear` resets the counters, which could hide a hit
        for cell, value in self._uses:
            skips_effect = cell is None and may_be_hit
            misses_change = cell is not None and is_hit and self._block._draft.cells[cell] is not value
            if skips_effect or misses_change:
                raise self._block._record_error(
                    "this block calls a cached function that is called again later", "Remove the cache"
                )
        self._hits = statistics.hits
