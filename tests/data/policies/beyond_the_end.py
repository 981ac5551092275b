"""Truncates beyond the end of a log that has eight records."""

from tidegauge.model.kafka import UNDEFINED, Cut, either_cut, end_offset_for
from tidegauge.model.language import minimum, where


def cut(own_cache, log_end, high_watermark, answer):
    own = end_offset_for(own_cache, log_end, answer.epoch)
    common = minimum(answer.end_offset, own.end_offset, log_end)

    target = Cut(where(log_end // 2 >= 4, log_end + 1, common), finished=own.epoch == answer.epoch)
    return either_cut(answer.end_offset == UNDEFINED, Cut(high_watermark, finished=True), target)
