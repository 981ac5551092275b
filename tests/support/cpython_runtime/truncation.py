"""Kafka's epoch cache and the truncation of KIP-279 on ordinary dicts, under the names that machines call."""

from typing import NamedTuple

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


def assigned(cache, epoch, offset):
    """Return the cache with an epoch that starts at this offset, and without the entries that contradict that."""
    if epoch == max(cache, default=None) and cache[epoch] <= offset:
        return cache
    new_cache = {earlier: start for earlier, start in truncated(cache, offset).items() if earlier < epoch}
    if epoch != UNDEFINED:
        new_cache[epoch] = offset
    return new_cache


def truncated(cache, log_end):
    return {epoch: cache[epoch] for epoch in cache if cache[epoch] < log_end}


def _find_epoch_end(cache, log_end, requested_epoch):
    if requested_epoch == UNDEFINED:
        return EpochEnd()
    previous_epoch = requested_epoch
    for epoch, start in sorted(cache.items()):
        if epoch > requested_epoch:
            return EpochEnd(previous_epoch, start)
        previous_epoch = epoch
    return EpochEnd(requested_epoch, log_end) if requested_epoch in cache else EpochEnd()


class Policy:
    def epoch_asked_by(self, follower):
        return max(follower.epoch_cache, default=UNDEFINED)

    def is_silent(self, follower):
        return self.epoch_asked_by(follower) == UNDEFINED

    def answered_by(self, leader, epoch):
        return _find_epoch_end(leader.epoch_cache, len(leader.log), epoch)

    def without_answer(self, follower):
        if follower.high_watermark > len(follower.log):
            return Cut(_INVALID_OFFSET, finished=True)
        return Cut(follower.high_watermark, finished=True)

    def cut_by(self, follower, answer):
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

    def round(self, follower, leader):
        answer = self.answered_by(leader, self.epoch_asked_by(follower))
        return self.cut_by(follower, answer)

    def fetch_check(self, cache, log_end, last_epoch, fetch_offset):
        answer = _find_epoch_end(cache, log_end, last_epoch)
        if UNDEFINED in answer:
            return FetchCheck(served=last_epoch == UNDEFINED, diverging=False)
        is_match = answer.epoch == last_epoch and fetch_offset <= answer.end_offset
        return FetchCheck(served=is_match, diverging=not is_match)
