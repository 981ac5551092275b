"""Changes states within their domains, for `sampling.py`.

Induction is about unreachable states too, and a short walk never fills a log of 40 records.
"""

from itertools import product

from tidegauge.model.runtime.domains import List, Map, Record, Scalar, Set
from tidegauge.model.runtime.messages import MessageKind


def shift_numbers(domain, value, distance):
    """Raise all numbers and lengths alike, as far as their domains allow, so that most guards keep their values."""

    def shift(part_domain, part):
        return shift_numbers(part_domain, part, distance)

    match domain:
        case Scalar() if type(value) is int:
            return min(value + distance, domain.values[-1])
        case Record(struct, fields):
            return struct(**{name: shift(field, getattr(value, name)) for name, field in fields.items()})
        case Set(member_domain):
            return {shift(member_domain, member) for member in value}
        case List(element_domain, capacity):
            padding = [element_domain.make_default() for _ in range(distance)]
            elements = padding + [shift(element_domain, element) for element in value]
            return elements[-capacity:]
        case Map(key_domain, entry_domain):
            entries = domain.make_default()
            entries.update((shift(key_domain, key), shift(entry_domain, entry)) for key, entry in value.items())
            return entries
        case MessageKind():
            return domain.convert(shift(domain.message, message) for message in value)
    return value


def perturb_value(domain, value, probability, random):
    """Change each part of the value with this probability."""

    def perturb(part_domain, part):
        return perturb_value(part_domain, part, probability, random)

    def draw(part_domain):
        return perturb_value(part_domain, part_domain.make_default(), 1, random)

    is_changed = random.random() < probability
    match domain:
        case Scalar() if is_changed:
            return _draw_scalar(domain, value, random)
        case Record(struct, fields):
            return struct(**{name: perturb(field, getattr(value, name)) for name, field in fields.items()})
        case Set(member_domain) if is_changed:
            return value ^ set(random.choices(member_domain.values, k=random.randint(1, 3)))
        case List(element_domain, capacity):
            length = perturb(Scalar(range(capacity + 1)), len(value))
            elements = [perturb(element_domain, element) for element in value[:length]]
            elements += [draw(element_domain) for _ in range(len(value), length)]
            return elements
        case Map(key_domain, entry_domain, is_full=False):
            keys = sorted(perturb(Set(key_domain), set(value)))
            return {key: perturb(entry_domain, value[key]) if key in value else draw(entry_domain) for key in keys}
        case Map(_, entry_domain):
            return {key: perturb(entry_domain, entry) for key, entry in value.items()}
        case MessageKind():
            messages = []
            for sender, receiver in product(domain.keys["sender"], domain.keys["receiver"]):
                pair = {"sender": sender, "receiver": receiver}
                queue = perturb(List(domain.message, domain.per_pair), value.list_with_key(pair))
                messages += [vars(message) | pair for message in queue]
            return messages
    return value


def _draw_scalar(domain, old_value, random):
    """Prefer the old value's neighbours and the domain's ends, where a comparison that is off by one shows."""
    values = domain.values
    position = values.index(old_value)
    neighbours = values[max(position - 1, 0) : position + 2]
    ends = values[0], values[-1]
    return random.choice(random.choice((neighbours, ends, values)))
