"""KIP-279, with its own search of the epoch cache."""

from tidegauge.model.plain import UNDEFINED, Cut, EpochEnd


def asked(own_cache):
    return max(own_cache, default=UNDEFINED)


def lookup(cache, log_end, epoch):
    if epoch == UNDEFINED or not cache:
        return EpochEnd(UNDEFINED, UNDEFINED)
    if epoch == max(cache):
        return EpochEnd(epoch, log_end)
    floor = None
    for known, start in sorted(cache.items()):
        if known > epoch:
            return EpochEnd(epoch if floor is None else floor, start)
        floor = known
    return EpochEnd(UNDEFINED, UNDEFINED)


def answer(cache, log_end, epoch):
    return lookup(cache, log_end, epoch)


def cut(own_cache, log_end, high_watermark, answer):
    if answer.end_offset == UNDEFINED:
        return Cut(high_watermark, finished=True)
    own = lookup(own_cache, log_end, answer.epoch)
    if answer.epoch == UNDEFINED or own.end_offset == UNDEFINED:
        return Cut(min(answer.end_offset, log_end), finished=True)
    return Cut(min(own.end_offset, answer.end_offset, log_end), finished=own.epoch == answer.epoch)
