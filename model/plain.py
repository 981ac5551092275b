"""Re-exports the modelling language for files that are written in plain Python (docs/language.md).

A model's functions run on formulas, so they normally need `where(c, a, b)` and `&` in place of `if` and `and`. But if
tidegauge's loader finds `from tidegauge.model.plain import …` in a file's source, it rewrites the file so that Python's
own syntax works. For example, this policy says where a follower truncates its log:

    from tidegauge.model.plain import UNDEFINED, Cut

    def cut(own_cache, log_end, high_watermark, answer):
        if answer.end_offset == UNDEFINED:
            return Cut(high_watermark, finished=True)
        return Cut(min(answer.end_offset, log_end), finished=True)

A test can call such a policy with ordinary values. An epoch cache is a dict from epochs to start offsets:

    >>> end_offset_for({0: 0, 2: 5}, 7, 1)
    EpochEnd(epoch=0, end_offset=5)
"""

from tidegauge.model.kafka import UNDEFINED, Cut, Epoch, EpochEnd, Feature, Offset, Replica, truncate_log
from tidegauge.model.kafka.truncation.plain_policy import end_offset_for, latest
from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Option,
    Protocol,
    Range,
    Record,
    Scalarset,
    Sequence,
    Set,
    action,
    copy_of,
    invariant,
    lemma,
    protocol,
    reachable,
    record,
    require,
    reset,
)
from tidegauge.model.language.calls.marks import disk, handler, pause
from tidegauge.model.language.domains import Scalar as _Scalar
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.language.plain.flat import parameter
from tidegauge.model.language.recovered import recovered
from tidegauge.model.language.values.typed import (
    Actor,
    BoundedList,
    FullDict,
    Individual,
    MessageSet,
    NotNone,
    Struct,
    Time,
)
from tidegauge.model.language.values.typed import make_sparse_map as _make_sparse_map

__all__ = [
    "UNDEFINED",
    "Actor",
    "Bool",
    "BoundedList",
    "Cut",
    "Dict",
    "Enum",
    "Epoch",
    "EpochEnd",
    "Feature",
    "FullDict",
    "Individual",
    "Map",
    "MessageSet",
    "Messages",
    "NotNone",
    "Offset",
    "Option",
    "Protocol",
    "Range",
    "Record",
    "Replica",
    "Scalarset",
    "Sequence",
    "Set",
    "Struct",
    "Time",
    "action",
    "copy_of",
    "disk",
    "end_offset_for",
    "handler",
    "invariant",
    "latest",
    "lemma",
    "parameter",
    "pause",
    "protocol",
    "reachable",
    "record",
    "recovered",
    "require",
    "reset",
    "truncate_log",
]


def Dict(key: _Scalar, value: _Scalar) -> Map:  # noqa: N802  # a domain, like the others
    """A dict that may lack keys, and lists them in ascending order. It is stored as `Map(key, Option(value))`."""
    return _make_sparse_map(key, value)
