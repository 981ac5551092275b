"""The classes of a machine's state, which behave as docs/language.md says."""

from functools import total_ordering
from types import SimpleNamespace


def copy_of(value):
    if isinstance(value, Struct):
        return type(value)(**{name: copy_of(field) for name, field in vars(value).items()})
    if isinstance(value, BoundedList):
        return BoundedList(value, value.capacity)  # elements are read-only, so copies can share them
    if isinstance(value, dict):
        return type(value)((key, copy_of(entry)) for key, entry in value.items())
    if isinstance(value, set | frozenset):
        return set(value)
    return value


class IndividualType(type):
    """Lets a machine write `for replica in Replica`."""

    def __iter__(cls):
        return iter(cls.members)

    def __len__(cls):
        return len(cls.members)


@total_ordering
class Individual(metaclass=IndividualType):
    """A name such as a replica's. It is no `int`, since the first replica must be true in a condition."""

    def __init_subclass__(cls, count):
        cls.members = tuple(map(cls, range(count)))

    def __init__(self, position):
        self.position = position

    def __hash__(self):
        """Make CPython's sets list up to eight individuals in ascending order."""
        return self.position

    def __lt__(self, other):
        return self.position < other.position

    def __repr__(self):
        return "ABCDEFGH"[self.position]


class Struct(SimpleNamespace):
    """A record that stores a copy of each value that is assigned to a field."""

    def __init_subclass__(cls, **_options):
        """Ignore options such as `written`, which only affect reports."""

    def __setattr__(self, name, value):
        old_value = getattr(self, name)
        if value is old_value:  # after `own.isr |= ...`, other names for that set must still refer to the state
            return
        if isinstance(old_value, BoundedList):
            value = BoundedList(value, old_value.capacity)
        elif isinstance(old_value, SortedDict):
            value = SortedDict(sorted(value.items()))
        super().__setattr__(name, copy_of(value))


class SortedDict(dict):
    """A dict of the state, which stores copies and lists its keys in ascending order."""

    def __setitem__(self, key, value):
        if key in self and self[key] is value:
            return
        super().__setitem__(key, copy_of(value))
        for next_key in sorted(self):
            super().__setitem__(next_key, self.pop(next_key))


class BoundedList(list):
    """A list with a capacity, which its domain checks at the end of a step."""

    def __init__(self, elements, capacity):
        super().__init__(elements)
        self.capacity = capacity
        self.offsets = range(capacity)

    @property
    def is_full(self):
        return len(self) >= self.capacity

    def append(self, element):
        super().append(copy_of(element))

    def truncate(self, length):
        if length < 0:
            raise ValueError("a list cannot have a negative length")
        self[:] = self[:length]


class MessageSet(dict):
    """The messages of one kind: a `BoundedList` for each pair of sender and receiver, with the oldest message first."""

    def send(self, message):
        messages = self[message.sender, message.receiver]
        if messages.is_full:
            messages.pop(0)
        messages.append(message)

    def discard(self, message=None, **fields):
        if message is None:
            for messages in self.values():
                messages[:] = [other for other in messages if not fields.items() <= vars(other).items()]
            return
        messages = self[message.sender, message.receiver]
        if any(other is message for other in messages):
            messages[:] = [other for other in messages if other is not message]
        elif message in messages:
            messages.remove(message)


class Messages(Struct):
    """A network, whose fields are the kinds of messages."""

    def per_pair(self, capacity):
        type(self).capacity = capacity
        return self
