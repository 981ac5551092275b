"""Encodes the runtime's values as the formulas do, for `comparison.py`.

The result is nested dicts of integers, such as `{LENGTH: 1, 0: {"id": 2, "epoch": 0}}` for a log with one record.
"""

from functools import lru_cache
from itertools import product

from tidegauge.model.runtime.domains import List, Map, Record, Scalar, Set
from tidegauge.model.runtime.messages import MessageKind

LENGTH = "#"


@lru_cache(maxsize=256)
def _list_codes(scalar):
    """A number is its own code, names count from 0, and None is below all others."""
    values = [value for value in scalar if value is not None]
    first_code = values[0] if isinstance(values[0], int) else 0
    return {value: code for code, value in enumerate([None, *values], first_code - 1)}


def encode_argument(domain, value):
    """A subset's code has one bit for each member."""
    return domain.values.index(value) if isinstance(domain, Set) else encode(domain, value)


def encode(domain, value):
    match domain:
        case Scalar():
            return _list_codes(domain)[value]
        case Record(_, fields):
            return {name: encode(field, getattr(value, name)) for name, field in fields.items()}
        case Set(members):
            return {LENGTH: len(value), **{encode(members, member): member in value for member in members}}
        case List(element_domain):
            return {LENGTH: len(value), **dict(enumerate(encode(element_domain, element) for element in value))}
        case Map(keys, entry_domain):
            return {encode(keys, key): encode(entry_domain, value.get(key)) for key in keys}
        case MessageKind():
            return _encode_pairs(domain, value)


def _encode_pairs(kind, value):
    """Encode messages with `per_pair`. Each pair has that many slots, and a slot holds one copy or none."""
    senders, receivers = kind.keys["sender"], kind.keys["receiver"]
    table = {encode(senders, sender): {} for sender in senders}
    for sender, receiver in product(senders, receivers):
        slots = {position: {"copies": 0} for position in range(kind.per_pair)}
        for position, message in enumerate(value.list_with_key({"sender": sender, "receiver": receiver})):
            slots[position] = {"copies": 1, **encode(kind.message, message)}
            del slots[position]["sender"], slots[position]["receiver"]
        table[encode(senders, sender)][encode(receivers, receiver)] = slots
    return table
