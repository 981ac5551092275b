"""Checks that the `variables` given to `protocol(...)` make a state of a workable size, before any action runs.

A state has a fixed slot for everything that it could hold, including every possible message. Suppose that a kind of
message, `vote`, has the key fields `sender`, `receiver` and `term`, and the payload `granted`. Each combination of keys
gets a slot, which stores the payload. With 5 nodes and 10 terms, that makes 250 slots. `.per_pair(2)` would keep only
two votes for each sender and receiver, in 50 slots.

`listable` raises an error for a state that is too large to build. `warn_of_large_kinds` warns of messages like `vote`,
which only slow a check.
"""

from __future__ import annotations

import math
from collections.abc import Iterator, Mapping
from typing import Final

from tidegauge.model.errors import ModelError
from tidegauge.model.internal.seen import Caution
from tidegauge.model.internal.switches import BIT_LIMIT, MORE_PER_PAIR
from tidegauge.model.language.domains import Domain, leaf_count
from tidegauge.model.language.messages.messages import (
    RECEIVER,
    SENDER,
    Kind,
    networks,
    want_outermost,
    with_more_per_pair,
)
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.state_size import (
    StateTooLargeError,
    advise_on_size,
    count_bits,
    explain_size,
    locate_variable,
)
from tidegauge.model.language.values.typed import Struct, domain_of

#: With this many combinations of key fields, a kind of message slows every step of a check.
_MANY_KEYS: Final = 200


def resolve_variables(declared: Mapping[str, Domain] | type[Struct]) -> Mapping[str, Domain]:
    """Return each variable's domain. The checker sets `MORE_PER_PAIR` to try a model with more messages in flight."""
    # The class of the state may have defaults, which `domain_of` refuses in any other class.
    state_type = getattr(declared, "__record__", declared)
    variables: Mapping[str, Domain] = domain_of(state_type).fields if isinstance(declared, type) else declared
    if extra_slots := MORE_PER_PAIR.get():
        return {
            **variables,
            **{name: with_more_per_pair(network, extra_slots) for name, network in networks(variables).items()},
        }
    return variables


def listable(declared: Mapping[str, Domain] | type[Struct], most: int) -> Mapping[str, Domain]:
    """Return each variable's domain, after checking that the state is small enough for its scalars to be listed.

    Raise an error if a network of messages is nested in another variable, if a variable has more than `most` scalars,
    or if the whole state has too many bits.
    """
    caller = here()
    variables = resolve_variables(declared)
    for name, domain in variables.items():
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


def warn_of_large_kinds(variables: Mapping[str, Domain]) -> Iterator[Caution]:
    """Warn of each network's largest kind of message, if it has hundreds of slots and could do with fewer."""
    for domain in networks(variables).values():
        kinds = [candidate for candidate in domain._kinds.values() if _can_shrink(candidate)]
        kind = max(kinds, key=_count_keys, default=None)
        if kind is None or _count_keys(kind) < _MANY_KEYS:
            continue
        declaration = domain._place
        if declaration is None or declaration.is_ours:  # there is no line that the user could change
            continue
        problem = f"{kind.name} has a slot for each of its {_count_keys(kind):,} keys, which makes a check slow."
        instead = f'To keep two messages for each pair, write .per_pair(2, "{kind.name}") after Messages(…) or Net().'
        lacks_sender_or_receiver = bool(kind.lacking_ends)
        if lacks_sender_or_receiver:
            instead = "Move fields into its payload. Or give it a sender and a receiver, and write .per_pair(2)."
        yield Caution(declaration, f"{problem} {instead}")


def _can_shrink(kind: Kind) -> bool:
    """Return whether the message has a key field besides its sender and receiver, such as `term`."""
    key_fields = kind.address.keys()
    return bool(key_fields - {SENDER, RECEIVER}) and not kind.is_derived


def _count_keys(kind: Kind) -> int:
    """Count the slots. `kind.keys` has the key fields and, with `per_pair`, the position among a pair's messages."""
    return math.prod(domain.size for domain in kind.keys.values())
