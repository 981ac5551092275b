"""Normalises and checks the `variables` argument of `protocol(...)`, before any action is staged.

A state has a fixed slot for everything that it could hold, including every possible message. So a declaration can be
too large to build, which is an error, or large enough to slow a check, which gets a warning.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from typing import Final

from tidegauge.model._internal.seen import Caution
from tidegauge.model._internal.switches import BIT_LIMIT, MORE_PER_PAIR
from tidegauge.model.errors import ModelError
from tidegauge.model.language._internal.messages import (
    RECEIVER,
    SENDER,
    Kind,
    networks,
    want_outermost,
    with_more_per_pair,
)
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.state_size import (
    StateTooLargeError,
    advise_on_size,
    count_bits,
    explain_size,
    locate_variable,
)
from tidegauge.model.language._internal.typed import Struct, domain_of
from tidegauge.model.language.domains import Domain, leaf_count

#: With this many combinations of key fields, a kind of message slows every step of a check.
_MANY_KEYS: Final = 200


def resolve_variables(declared: Mapping[str, Domain] | type[Struct]) -> Mapping[str, Domain]:
    """Return each variable's domain. The checker sets `MORE_PER_PAIR` to try a model with more messages in flight."""
    variables: Mapping[str, Domain] = domain_of(declared).fields if isinstance(declared, type) else declared
    if extra_slots := MORE_PER_PAIR.get():
        return {
            **variables,
            **{name: with_more_per_pair(network, extra_slots) for name, network in networks(variables).items()},
        }
    return variables


def listable(declared: Mapping[str, Domain] | type[Struct], most: int) -> Mapping[str, Domain]:
    """Resolve the variables, and refuse any with more than `most` scalars before anything of that size is built."""
    caller = here()
    variables = resolve_variables(declared)
    for name, domain in variables.items():
        # A network of messages must be a variable of its own, and not a part of one.
        want_outermost(domain)
        if (count := leaf_count(domain)) > most:
            problem = f"the variable {name} consists of {count:,} values; a state can hold {most:,}"
            declaration = caller and locate_variable(name, variables, caller.file)
            raise ModelError(problem, where=declaration or caller, instead=advise_on_size(domain))
    # The checker sets this limit while it loads a model.
    limit = BIT_LIMIT.get()
    if limit and caller and not caller.is_ours:  # Kafka's model tests its own size
        bits = sum(map(count_bits, variables.values()))
        if bits > limit:
            why, instead = explain_size(variables, caller.file)
            raise StateTooLargeError(f"{bits:,} bits per state (at most {limit:,})", why=why, instead=instead)
    return variables


# A kind's `address` is its key fields. If those are only the sender and the receiver, no advice would help. Shipped
# files (`is_ours`) get no warning. `per_pair` needs both a sender and a receiver.
def warn_of_large_kinds(variables: Mapping[str, Domain]) -> Iterator[Caution]:
    """Yield a warning for each network's largest kind of message, if it has hundreds of keys and could do with
    fewer.
    """
    for domain in networks(variables).values():
        kinds = [candidate for candidate in domain._kinds.values() if candidate.address.keys() - {SENDER, RECEIVER}]
        kind = max(kinds, key=_count_keys, default=None)
        if kind is None or _count_keys(kind) < _MANY_KEYS or domain._place is None or domain._place.is_ours:
            continue
        problem = f"{kind.name} has a slot for each of its {_count_keys(kind):,} keys, which makes a check slow."
        instead = f'To keep two messages for each pair, write .per_pair(2, "{kind.name}") after Messages(…).'
        if kind.lacking_ends:
            instead = "Move fields into its payload. Or give it a sender and a receiver, and write .per_pair(2)."
        yield Caution(domain._place, f"{problem} {instead}")


def _count_keys(kind: Kind) -> int:
    return math.prod(domain.size for domain in kind.keys.values())
