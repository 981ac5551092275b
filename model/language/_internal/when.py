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
from tidegauge.model.language._internal.conditional import only_if
from tidegauge.model.language._internal.draft import Impossible, draft_of
from tidegauge.model.language._internal.heap_snapshot import HeapSnapshot, make_root_reader
from tidegauge.model.language._internal.sizeless import is_false
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._syntax.blocks import find_entered_block
from tidegauge.model.language.scalars import as_truth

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
        self._usage_error = ModelError("when() needs exactly one block", where=self._place, instead=_USAGE_ADVICE)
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
        # `is_ruled_out` means that a `require` can never hold. If that was so before the block, it must stay so.
        self._was_ruled_out = self._draft.is_ruled_out
        # Overwriting an unread assignment is usually refused, but here the old value survives where the block is
        # skipped.
        self._draft.allow_overwriting()
        self._scope = only_if(self._condition)
        self._scope.__enter__()

    def __exit__(self, kind: object, error: BaseException | None, traceback: TracebackType | None) -> bool:
        for watcher in self._caches:
            watcher.leave()
        never_runs = is_false(self._condition)  # so Python would not have met an error in the block
        # Two kinds of exception are swallowed: `Impossible`, from a `require` that always fails, and any error in a
        # block that never runs. Others propagate, and the model must not catch them and go on.
        if error is not None and not isinstance(error, Exception if never_runs else Impossible):
            self._record_error("an exception leaves this block and is caught", "Catch it inside the block")
            return False
        self._require_no_python_effect(sys._getframe(1), is_at_end=error is not None)
        error_index = self._pending_errors.index(self._usage_error)
        # If the block never runs, the errors of the blocks inside it are withdrawn too.
        del self._pending_errors[error_index : None if never_runs else error_index + 1]
        if error is not None or never_runs or self._draft.is_ruled_out:
            # `Impossible` makes `only_if` undo the block, and require that the condition is false.
            self._draft.allow_overwriting()
            self._scope.__exit__(Impossible, Impossible(), None)
        else:
            self._scope.__exit__(None, None, None)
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

    A cache that the block fills is also filled for the states in which Python would skip the block. A later hit is
    wrong there if the call had an effect, or read a value that has changed since.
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
        """End the recording. If the function ran, it also depends on all that the cached functions within it did."""
        statistics = self._function.cache_info()
        inner_functions = HeapSnapshot(lambda: [self._function]).cached_functions()
        self._hits = statistics.hits
        if statistics.misses != self._before.misses:  # it may have its result from another cache
            self._uses = [
                use for watcher in self._block._caches if watcher._function in inner_functions for use in watcher._uses
            ]

    def _watch(self, cell_read: int | None) -> None:
        """Note a read of a cell, or an effect (None), inside the block. After the block, refuse a stale cache hit."""
        statistics = self._function.cache_info()
        cells = self._block._draft.cells
        if self._hits is None:
            # A miss is counted when a call starts, but its result enters the cache only when it ends.
            # So a change in their difference means that a call is running.
            if statistics.misses - statistics.currsize != self._before.misses - self._before.currsize:
                self._uses.append((cell_read, None if cell_read is None else cells[cell_read]))
            return
        is_hit = statistics.hits > self._hits
        may_be_hit = is_hit or not statistics.misses  # `cache_clear` also resets the counts
        # A hit skips the call. That is wrong if the call had an effect, or read a variable that has changed since.
        if any(may_be_hit if cell is None else is_hit and cells[cell] is not value for cell, value in self._uses):
            raise self._block._record_error(
                "this block calls a cached function that is called again later", "Remove the cache"
            )
        self._hits = statistics.hits
