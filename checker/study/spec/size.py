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

from tidegauge.checker.kafka.size import Estimate, estimate_size
from tidegauge.checker.study.spec.mechanisms import UserMechanisms
from tidegauge.model.kafka import Bounds, Variant
from tidegauge.model.language.marks import ActionFunction
from tidegauge.model.study.staging.build import assemble


def estimate(variant: Variant, bounds: Bounds, mechanisms: UserMechanisms | None = None) -> Estimate:
    """Return the size of `kafka(variant, bounds)` with the user's extensions. Takes the same time for any bounds."""
    extensions = mechanisms or UserMechanisms()
    # Collect the model's variables and Python functions (`parts`), without running any action. None stands for the
    # usual initial state. The extensions are the user's files, with the options chosen in them.
    model = assemble(variant, bounds, None, extensions.paths, extensions.chosen)
    actions = [part for part in model.parts if isinstance(part, ActionFunction)]
    return estimate_size(model.state(), actions, model.domains, bounds.replicas)
