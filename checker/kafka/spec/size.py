"""How large a Kafka protocol would be, computed without making it, so that impossible bounds are refused at once.

>>> from tidegauge.model.kafka import Bounds, Variant
>>> estimate(Variant(), Bounds(3, 2, 2, 3)).bits
77
>>> estimate(Variant(), Bounds(50, 2, 2, 900)).problems[0]
'50 replicas (at most 8)'

A variant is a choice of the model's options. The bounds in these examples are the replicas, log size, records and
epochs.
"""

from __future__ import annotations

from dataclasses import dataclass
from math import prod

from tidegauge.checker.kafka.spec.mechanisms import UserMechanisms
from tidegauge.checker.spec.protocol_source import MOST_INDIVIDUALS, beyond_limits, most_bits
from tidegauge.model.kafka import Bounds, Variant
from tidegauge.model.kafka.staging.build import assemble
from tidegauge.model.language.domains import Domain, Map, Record, Scalar, Sequence, Set
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.language.protocol import STEP_LIMIT
from tidegauge.model.language.signature import parameters_of


@dataclass(frozen=True, slots=True)
class Estimate:
    """The size of a protocol. A state has `cells` scalar values, which are packed into `bits`.

    `steps` counts every action with every choice of arguments. It is an upper bound, since some choices are impossible.
    """

    replicas: int
    cells: int
    bits: int
    steps: int

    @property
    def problems(self) -> tuple[str, ...]:
        """What is beyond a limit, with the limit; empty if the protocol can be checked."""
        return beyond_limits(
            (
                (self.replicas, MOST_INDIVIDUALS, "replicas"),
                (self.bits, most_bits(), "bits per state"),
                (self.steps, STEP_LIMIT, "possible steps"),
            )
        )


def estimate(variant: Variant, bounds: Bounds, mechanisms: UserMechanisms | None = None) -> Estimate:
    """Return the size of `kafka(variant, bounds)` with the user's extensions. Takes the same time for any bounds."""
    extensions = mechanisms or UserMechanisms()
    # Collect the model's variables and Python functions (`parts`), without running any action. None stands for the
    # usual initial state. The extensions are the user's files, with the options chosen in them.
    model = assemble(variant, bounds, None, extensions.paths, extensions.chosen)
    cells, bits = _count_cells_and_bits(Record(**model.state()))
    parameter_lists = [
        parameters_of(part.function, model.domains) for part in model.parts if isinstance(part, ActionFunction)
    ]
    steps = sum(prod(parameter.domain.size for parameter in parameters) for parameters in parameter_lists)
    return Estimate(bounds.replicas, cells, bits, steps)


def _count_cells_and_bits(domain: Domain) -> tuple[int, int]:
    """Return the size of a value of this type. A map or list always has room for all its possible entries."""
    match domain:
        case Map(key, value):
            return _scale_size(key.size, _count_cells_and_bits(value))
        case Set(element):
            # one flag for each possible element
            return element.size, element.size
        case Sequence(capacity=capacity, slot=slot):
            cells, bits = _scale_size(capacity, _count_cells_and_bits(slot))
            # one more cell has the length
            return cells + 1, bits + capacity.bit_length()
        case Record(fields=fields):
            parts = [_count_cells_and_bits(part) for part in fields.values()]
            return sum(cells for cells, _ in parts), sum(bits for _, bits in parts)
        case Scalar():
            return 1, domain.bits


def _scale_size(count: int, size: tuple[int, int]) -> tuple[int, int]:
    return count * size[0], count * size[1]
