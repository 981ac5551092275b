"""Defines a truncation policy: three functions that decide where a follower truncates (docs/policies.md).

After a change of leader, a follower may have records that the new leader lacks. Say that it has three records of epoch
0, and the leader has only two of them. `asked` picks epoch 0, the leader's `answer` is `EpochEnd(0, 2)`, and `cut`
returns `Cut(2, True)`. Each function reads an epoch cache, which maps epochs to their first offsets.

Users write such functions, so the model calls them through the methods of `Policy`, which check each result. They run
while the model is built, so a `Number` or a `Truth` is a formula over the state, and only its range is known.

A result of the wrong type is refused at once. An offset outside the log is never clamped. If it is wrong in only some
states, it becomes a negative log length there, which the checker reports if a run reaches such a state.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NoReturn

from tidegauge.model.errors import ModelError, reason_of
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.kafka.epoch_cache import NOT_KNOWN, UNDEFINED, EpochEnd, compare_fetch
from tidegauge.model.language import MapValue, Number, Truth, where
from tidegauge.model.language.plain.files import USE_PLAIN, want_loaded
from tidegauge.model.language.values.sizeless import is_symbolic, marked_unless
from tidegauge.model.user_code import definition, line_in


@dataclass(frozen=True, slots=True)
class Cut:
    """A policy's decision: the follower truncates its log to `offset`. If `finished` is false, the follower then asks
    the leader again."""

    offset: Any  # a number, of the explicit dialect or of plain Python
    finished: Any


def either_cut(condition: Truth | bool, then: Cut, otherwise: Cut) -> Cut:
    """Return `then` where the condition holds, and else `otherwise`. This is for policies in the explicit dialect,
    the style of model in which Python's `if` cannot test the state.
    """
    return Cut(where(condition, then.offset, otherwise.offset), where(condition, then.finished, otherwise.finished))


@dataclass(frozen=True, slots=True)
class FetchCheck:
    """What a leader makes of a fetch that carries its last epoch: it serves it, or answers that the logs diverge. If
    neither, the fetch is out of range."""

    served: Truth
    diverging: Truth


@dataclass(frozen=True, slots=True)
class Policy:
    """Three functions over epoch caches, log ends and high watermarks."""

    name: str
    asked: Callable[[MapValue], Any]
    answer: Callable[[MapValue, Any, Any], EpochEnd]
    cut: Callable[[MapValue, Any, Any, EpochEnd], Cut]
    asks_without_epoch: bool = False  # before KAFKA-6859 a follower asked even about no epoch at all

    def epoch_asked_by(self, follower: Any) -> Any:
        """The epoch that the follower asks about, or UNDEFINED."""
        return self._asked(follower.epoch_cache)

    def is_silent(self, follower: Any) -> Any:
        """The follower has nothing to ask about."""
        return False if self.asks_without_epoch else self.epoch_asked_by(follower) == UNDEFINED

    def round(self, follower: Any, leader: Any) -> Cut:
        """Return the cut after one whole exchange: the follower asks, the leader answers, and the follower decides."""
        return self.cut_by(follower, self.answered_by(leader, self.epoch_asked_by(follower)))

    def answered_by(self, leader: Any, epoch: Any) -> EpochEnd:
        """What a leader answers who is asked about an epoch."""
        return self._answer(leader.epoch_cache, leader.log.length, epoch)

    def fetch_check(
        self, cache: Any, log_end: Number | int, last_epoch: Number | int, fetch_offset: Number | int
    ) -> FetchCheck:
        """The leader's comparison of a fetch with the policy's answer for its last epoch."""
        return FetchCheck(*compare_fetch(self._answer(cache, log_end, last_epoch), last_epoch, fetch_offset))

    def without_answer(self, follower: Any) -> Cut:
        """Return the cut of a follower with no epoch to ask about. If the policy asks anyway, keep the log for now."""
        return Cut(follower.log.length, False) if self.asks_without_epoch else self.cut_by(follower, NOT_KNOWN)

    def cut_by(self, follower: Any, answer: EpochEnd) -> Cut:
        """What a follower does with such an answer."""
        return self._cut(follower.epoch_cache, follower.log.length, follower.high_watermark, answer)

    # Each of these three calls the function of that name, and checks its result.

    def _asked(self, cache: MapValue) -> Any:
        return _epoch(self.asked, _called(self.asked, _read_only(cache)))

    def _answer(self, cache: MapValue, log_end: Number | int, epoch: Number | int) -> EpochEnd:
        return _epoch_end(self.answer, _called(self.answer, _read_only(cache), log_end, epoch))

    def _cut(self, cache: MapValue, log_end: Number, high_watermark: Number, answer: EpochEnd) -> Cut:
        cut = _cut(self.cut, _called(self.cut, _read_only(cache), log_end, high_watermark, answer))
        # In a proof for all sizes, logs have no known maximum length to compare with.
        if is_symbolic(log_end):  # which has no range
            return _inside(cut, log_end)
        # Refuse at once an offset that is outside the log in every state.
        low, high = _range_of(cut.offset)
        if high < 0 or low > log_end.domain.high:
            shown = low if low == high else f"{low}..{high}"
            _refuse(
                self.cut,
                f"a Cut at {shown}, outside every log",
                "Give an offset, 0 to log_end; the answer's may be UNDEFINED",
            )
        return _inside(cut, log_end)

    @staticmethod
    def _mirrored(offset: Number | int) -> Any:
        """Encode an offset as a very negative number. The error report applies this again to get the offset back."""
        return -10 * LARGEST_BOUND - offset


# What the functions return


def _called(function: Callable[..., Any], *given: Any) -> Any:
    """Call a function of a policy; an error in it is reported at its own line."""
    # Refuse a plain Python policy that was imported without tidegauge's loader, which has to rewrite its tests.
    want_loaded(function)
    place = definition(function)
    try:
        return function(*given)
    except KeyboardInterrupt:  # not of the policy's making
        raise
    except BaseException as error:
        where = line_in(place.file, error.__traceback__) if place else None
        if isinstance(error, ModelError):
            error.where = where or error.where
            # If the error advises switching to plain Python, add the alternative that a policy has.
            if error.instead.startswith(USE_PLAIN):
                error.instead = f"{USE_PLAIN}. Or choose a Cut with either_cut(condition, a, b)"
            raise
        what = f"{_name(function)} raised {type(error).__name__}: {reason_of(error)}"
        raise ModelError(what, where=where or place) from error


def _read_only(cache: MapValue) -> MapValue:
    """Return a copy of the epoch cache, so that a policy cannot change the broker's state through it."""
    return cache.mapped(lambda _, start: start)


def _epoch(function: Callable[..., Any], found: Any) -> Any:
    if not _is_number(found):
        _refuse(function, f"{_shown(found)}, which is no epoch", "Return an epoch, or UNDEFINED")
    return found


def _epoch_end(function: Callable[..., Any], found: Any) -> EpochEnd:
    if not isinstance(found, EpochEnd):
        _refuse(function, f"{_shown(found)}, not an EpochEnd", "Return EpochEnd(epoch, end_offset)")
    for name, part in (("epoch", found.epoch), ("end_offset", found.end_offset)):
        if not _is_number(part):
            _refuse(function, f"an EpochEnd whose {name} is {_shown(part)}", "Give a number, or UNDEFINED")
    return found


def _cut(function: Callable[..., Any], found: Any) -> Cut:
    if not isinstance(found, Cut):
        _refuse(function, f"{_shown(found)}, not a Cut", "Return Cut(offset, finished)")
    if not _is_number(found.offset):
        _refuse(function, f"a Cut whose offset is {_shown(found.offset)}", "Give an offset, 0 to log_end")
    if not isinstance(found.finished, Truth | bool):
        _refuse(function, f"a Cut whose finished is {_shown(found.finished)}", "Give a condition, True or False")
    return found


def _is_number(found: Any) -> bool:
    return isinstance(found, Number) or (isinstance(found, int) and not isinstance(found, bool))


def _range_of(found: Any) -> tuple[int, int]:
    return (found.domain.low, found.domain.high) if isinstance(found, Number) else (found, found)


def _refuse(function: Callable[..., Any], what: str, instead: str) -> NoReturn:
    raise ModelError(f"{_name(function)} returns {what}", where=definition(function), instead=instead)


def _shown(found: Any) -> str:
    return "nothing" if found is None else repr(found)


def _name(function: Callable[..., Any]) -> str:
    return getattr(function, "__name__", repr(function))


# Cuts outside the log


def _inside(cut: Cut, log_end: Number | int) -> Cut:
    """Return the cut, with an offset beyond the log end replaced by its negative encoding.

    Truncating beyond the end would change nothing, and so hide the policy's bug. A negative length fails a range check.
    """
    return Cut(marked_unless(cut.offset <= log_end, cut.offset, Policy._mirrored), cut.finished)
