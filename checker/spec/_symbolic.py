"""A spec's protocol in symbolic form."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace

from tidegauge.checker.spec.kafka_source import KafkaSource
from tidegauge.checker.spec.proof import COUNTS, SIZES
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.user_invariants import _properties
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka._symbolic import symbolic_kafka, unknown_bounds
from tidegauge.model.language._symbolic import Form
from tidegauge.model.language.protocol import Protocol


def lifted_bounds(spec: Spec, kept: Collection[str]) -> tuple[str, ...]:
    """Those that a proof for all sizes lifts: the spec's crashes and losses stay if they are 0 or `kept`."""
    used = spec.used_bounds()
    counts = (name for name in COUNTS if name in spec.unbounded or (used.get(name) and name not in kept))
    return tuple(name for name in (*SIZES, *counts) if name in used)


def staged_above(spec: Spec, bounds: Collection[str], size: int) -> tuple[Protocol, dict[str, int]]:
    """The ordinary staging with these bounds raised to at least `size`, and all its bounds."""
    with sized_for_proofs():
        larger = spec._resized({name: max(spec.all_bounds()[name], size) for name in bounds})
        return larger.full_protocol(), larger.all_bounds()


def symbolic_form(spec: Spec, fixed: Collection[str] = ()) -> tuple[Form, dict[str, int]]:
    """The form, and the least value of each bound that is unknown in it. The others, which include `fixed` and the
    number of replicas, have the spec's values. Raises `UsageError` for a spec that has no such form."""
    source = spec.window().protocol_source
    if not isinstance(source, KafkaSource):
        what = "a custom protocol has no symbolic form, because its bounds are plain numbers"
        raise UsageError(what, where=spec.place("protocol"), instead="Use the Kafka model with custom mechanisms")
    if source.initial is not None:
        what = "a spec with [initial] has no symbolic form"
        raise UsageError(what, where=spec.place("initial"), instead="Remove the table")
    source = source._as_staged()
    unknown = unknown_bounds(source.variant, source.size, fixed)
    own = [] if spec.user_invariants is None else _properties(spec.user_invariants.path, ())
    mechanisms, requested = source.mechanisms, {*spec._requested} - {each.name for each in own}
    form = symbolic_kafka(source.variant, source.size, unknown, mechanisms.paths, mechanisms.chosen, requested)
    return replace(form, functions=[*form.functions, *own]), unknown
