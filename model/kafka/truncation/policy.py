"""Defines a truncation policy: three functions that decide where a follower truncates its log (docs/policies.md).

`asked` picks the epoch that the follower asks about, `answer` is the leader's response, and `cut` gives the offset.
Users write such functions, so each result is checked before the model uses it. An offset below 0 or beyond the log end
is never clamped. It is reported as an error in the policy if a follower can get there.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NoReturn

from tidegauge.model.errors import ModelError, reason_of
from tidegauge.model.kafka.bounds import LARGEST_BOUND
from tidegauge.model.kafka.epoch_cache import NOT_KNOWN, UNDEFINED, EpochEnd, compare_fetch
from tidegauge.model.language import MapValue, Number, Truth, where
from tidegauge.model.language._internal.sizeless import is_symbolic, marked_unless
from tidegauge.model.language._plain.files import USE_PLAIN, want_loaded
from tidegauge.model.user_code import definition, line_in


@dataclass(frozen=True, slots=True)
class Cut:
    """A policy's decision: the follower truncates its log to `offset`. If `finished` is false, the follower then asks
    the leader again."""

    offset: Any  # a number, of the explicit dialect or of plain Python
    finished: Any


def either_cut(condition: Truth | bool, then: Cut, otherwise: Cut) -> Cut:
    """Return the `Cut` `then` where the condition holds, and `otherwise` elsewhere. A policy in the explicit dialect
    uses this instead of `if`."""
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
        """Question, answer, cut."""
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
        """What a follower does that has nothing to ask about; nothing if it asks nevertheless."""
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
        if is_symbolic(log_end):  # which has no range
            return _inside(cut, log_end)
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
        """A number so far below 0 that no log has that length. Mirrored again it is the offset."""
        return -10 * LARGEST_BOUND - offset


# What the functions return


def _called(function: Callable[..., Any], *given: Any) -> Any:
    """Call a function of a policy; an error in it is reported at its own line."""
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
            if error.instead.startswith(USE_PLAIN):
                error.instead = f"{USE_PLAIN}. Or choose a Cut with either_cut(condition, a, b)"
            raise
        what = f"{_name(function)} raised {type(error).__name__}: {reason_of(error)}"
        raise ModelError(what, where=where or place) from error


def _read_only(cache: MapValue) -> MapValue:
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
    """The cut, changed so that one beyond the log's end is a fault: truncating to there would change nothing."""
    return Cut(marked_unless(cut.offset <= log_end, cut.offset, Policy._mirrored), cut.finished)
