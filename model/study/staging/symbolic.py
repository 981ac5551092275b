"""Builds the Kafka protocol with unknown bounds, for proofs that cover all sizes and for the export to TLA+.

An ordinary check fixes a bound such as `log_size = 2`, so a statement about every offset becomes one about offsets 0
and 1. With `unknown={"log_size": 1}`, the size is any integer from 1 on, and the same Python code gives a formula "for
all offsets".

`unknown_bounds` chooses the bounds to leave open. `symbolic_kafka` then calls `assemble`, which collects the variables
and Python functions (`parts`) for a variant, that is, a choice of Kafka's behaviours. It hands those to a `Form`, which
turns each function into formulas on request.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import partial
from pathlib import Path

from tidegauge.model.kafka.bounds import LEAST, Bounds
from tidegauge.model.kafka.feature import is_user_rule
from tidegauge.model.kafka.lemmas import logs
from tidegauge.model.language.marks import ActionFunction, Role
from tidegauge.model.language.symbolic import Form, bound
from tidegauge.model.study.optional.clients.own_commits import record_own_commits
from tidegauge.model.study.roles.initial import STARTS
from tidegauge.model.study.staging.build import assemble, marked
from tidegauge.model.study.variant import Variant


def unknown_bounds(variant: Variant, bounds: Bounds, fixed: Collection[str] = ()) -> dict[str, int]:
    """Return the least value of each bound that the variant uses and that is not `fixed`."""
    least = dict(LEAST)
    # Under a user's crash rule, a bound of 0 switches the count off. So 0 stays fixed, and any other value becomes an
    # unknown from 1 on.
    if is_user_rule(variant.crash):
        for name in ("crashes", "losses"):
            least[name] = 1
            if not getattr(bounds, name):
                fixed = (*fixed, name)
    return {name: value for name, value in least.items() if name not in (*fixed, *variant.unused_bounds)}


def symbolic_kafka(
    variant: Variant,
    bounds: Bounds,
    unknown: Mapping[str, int],
    mechanisms: Collection[Path | str] = (),
    settings: Mapping[str, str] | None = None,
    requested: Collection[str] = (),
) -> Form:
    """Build the protocol with an unknown integer for each bound in `unknown`, which gives its least value.

    `mechanisms` are the user's extension files, and `settings` the options chosen in them. `requested` names invariants
    to include even if the model leaves them out by default.
    """
    sizes = replace(bounds)
    for name, least in unknown.items():
        object.__setattr__(sizes, name, bound(name, least))  # `Bounds` itself accepts only numbers
    model = assemble(variant, sizes, None, mechanisms, settings)
    # A user's election rule is analysed on the same model with concrete bounds.
    model._with_numbers = partial(assemble, variant, bounds, None, mechanisms, settings)
    # Run the setup that had to wait until every extension was installed.
    for finish in model.deferred:
        finish()
    if model.has_custom_updates:
        # A user's code may move a high watermark, and the invariants must hear of those commits.
        record_own_commits(model)
    # Collect the invariants, the conditions that some run must reach (witnesses), and the lemmas.
    functions = [*marked(model, Role.INVARIANT), *marked(model, Role.WITNESS), *marked(model, Role.LEMMA)]
    # Some invariants, with their lemmas, are not among the parts but wait in `_on_request` until a spec selects them.
    requested = {*requested} - {function.name for function in functions}
    # The arguments are the variables, the function that sets the initial state, the actions, the properties, the types
    # of parameters, the values of keyword parameters, and the variables' descriptions. Hints are small facts about what
    # a step does to logs, which the prover may use once it has proved them.
    return Form(
        model.state(),
        STARTS[model.features.start],
        [part for part in model.parts if isinstance(part, ActionFunction)],
        [
            *functions,
            *(function for name, parts in model._on_request.items() if name in requested for function in parts),
        ],
        model.domains,
        model.rules,
        model._meanings,
        hint_functions=logs.HINTS if variant.uses_epoch_caches else (),
    )
