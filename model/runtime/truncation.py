"""Kafka's epoch cache and the truncation of KIP-279 on ordinary dicts, under the names that machines call."""

from collections.abc import Mapping
from typing import Any, NamedTuple

__all__ = [
    "UNDEFINED",
    "Cut",
    "EpochEnd",
    "FetchCheck",
    "Policy",
    "assigned",
    "end_offset_for",
    "latest",
    "trimmed",
    "truncated",
]

UNDEFINED = -1
#: The library turns a cut beyond the log's end into a very negative offset, which is an error only once a step uses it.
_INVALID_OFFSET = -1_000_000


class EpochEnd(NamedTuple):
    epoch: int = UNDEFINED
    end_offset: int = UNDEFINED


class Cut(NamedTuple):
    offset: int
    finished: bool


class FetchCheck(NamedTuple):
    served: bool
    diverging: bool


def assigned(cache: Mapping[int, int], epoch: int, offset: int) -> Mapping[int, int]:
    """Return the cache with an epoch that starts at this offset, and without the entries that contradict that."""
    if epoch == max(cache, default=None) and cache[epoch] <= offset:
        return cache
    new_cache = {earlier: start for earlier, start in truncated(cache, offset).items() if earlier < epoch}
    if epoch != UNDEFINED:
        new_cache[epoch] = offset
    return new_cache


def truncated(cache: Mapping[int, int], log_end: int) -> Mapping[int, int]:
    return {epoch: cache[epoch] for epoch in cache if cache[epoch] < log_end}


def trimmed(cache: Mapping[int, int], start: int) -> Mapping[int, int]:
    """Of the entries up to the log start, keep only the latest, and move that entry up to the log start."""
    first_epoch = latest(truncated(cache, start + 1))
    return {epoch: max(cache[epoch], start) for epoch in cache if epoch == first_epoch or cache[epoch] > start}


def latest(cache: Mapping[int, int]) -> int:
    return max(cache, default=UNDEFINED)


def end_offset_for(cache: Mapping[int, int], log_end: int, epoch: int) -> EpochEnd:
    if epoch == UNDEFINED:
        return EpochEnd()
    previous_epoch = epoch
    for cached_epoch, start in sorted(cache.items()):
        if cached_epoch > epoch:
            return EpochEnd(previous_epoch, start)
        previous_epoch = cached_epoch
    return EpochEnd(epoch, log_end) if epoch in cache else EpochEnd()


class Policy:
    def epoch_asked_by(self, follower: Any) -> int:
        return latest(follower.epoch_cache)

    def is_silent(self, follower: Any) -> bool:
        return self.epoch_asked_by(follower) == UNDEFINED

    def answered_by(self, leader: Any, epoch: int) -> EpochEnd:
        return end_offset_for(leader.epoch_cache, len(leader.log), epoch)

    def without_answer(self, follower: Any) -> Cut:
        if follower.high_watermark > len(follower.log):
            return Cut(_INVALID_OFFSET, finished=True)
        return Cut(follower.high_watermark, finished=True)

    def cut_by(self, follower: Any, answer: EpochEnd) -> Cut:
        if answer.end_offset == UNDEFINED:
            return self.without_answer(follower)
        local = self.answered_by(follower, answer.epoch)
        is_finished = local.epoch in (answer.epoch, UNDEFINED)
        ends = [len(follower.log)]
        if local.end_offset != UNDEFINED:
            ends.append(local.end_offset)
        if is_finished:
            ends.append(answer.end_offset)
        return Cut(min(ends), is_finished)

    def round(self, follower: Any, leader: Any) -> Cut:
        answer = self.answered_by(leader, self.epoch_asked_by(follower))
        return self.cut_by(follower, answer)

    def fetch_check(self, cache: Mapping[int, int], log_end: int, last_epoch: int, fetch_offset: int) -> FetchCheck:
        answer = end_offset_for(cache, log_end, last_epoch)
        if UNDEFINED in answer:
            return FetchCheck(served=last_epoch == UNDEFINED, diverging=False)
        is_match = answer.epoch == last_epoch and fetch_offset <= answer.end_offset
        return FetchCheck(served=is_match, diverging=not is_match)
