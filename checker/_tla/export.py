"""What the export of a spec contains, and what it leaves out."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._tla.module import Files, Module
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._symbolic import symbolic_form
from tidegauge.checker.spec.kafka_source import KafkaSource
from tidegauge.checker.text import listed
from tidegauge.model.errors import TidegaugeError, UsageError
from tidegauge.model.language import domains as d
from tidegauge.model.language._subsets import Subsets
from tidegauge.model.language._symbolic import BINDERS, Form, term_of, walk
from tidegauge.model.language.marks import PredicateFunction, Role

_READING = "Offsets count from 0, so the record at offset n is log[n + 1]. The configuration has the bounds."
_REPLICAS = {
    True: "The text depends on the number of replicas: for another number, export again.",
    False: "With custom code, export again for another number of replicas.",
}


def exported(spec: Spec) -> tuple[Files, list[str]]:
    """The files, and what they leave out. Raises `UsageError` or `ModelError` if the spec has no symbolic form."""
    if not isinstance(spec.protocol_source, KafkaSource):
        what = "a custom protocol cannot be exported to TLA+, because its bounds are plain numbers"
        raise UsageError(what, where=spec.place("protocol"), instead="Use the Kafka model with custom mechanisms")
    window = spec.window()
    protocol, bounds = window.protocol(), window.all_bounds()
    form, least = symbolic_form(spec)
    module = Module(form, least, _invariants(form, spec))
    is_fixed, included = _depends_on_replicas(window, form), {each.name for each in module.invariants}
    omitted = {
        "fairness and liveness": [each.name for each in protocol.progress],
        "other properties": [each.name for each in protocol.invariants if each.name not in included],
        "witnesses": [each.name for each in protocol.witnesses],
        "steps that change nothing, in step invariants": module.of_steps,
        "values beyond the configuration's, of unbounded bounds": list(spec.unbounded),
    }
    left_out = [f"{what} ({', '.join(names)})" for what, names in omitted.items() if names]
    left_out = [*["fairness and liveness"] * (not protocol.progress), *left_out]
    left_out += ["symmetry and reductions", "checks for model errors other than TypeOK"]
    features = listed([f"{name}={rule}" for name, rule in spec.changed_features.items()])
    origin = f"Exported by tidegauge from the spec {spec.name}{f' with {features}' * bool(features)}."
    introduction = [spec.title, f"{origin} {_READING} {_REPLICAS[is_fixed]}", f"Left out: {'; '.join(left_out)}."]
    return module.files(spec.name, list(filter(None, introduction)), bounds, is_fixed), left_out


def _depends_on_replicas(spec: Spec, form: Form) -> bool:
    """Whether another number of replicas gives another form. Python code sees that number, unlike the other bounds."""
    source = spec.protocol_source.with_bounds({"replicas": 2 if spec.bounds.replicas > 2 else 3}, spec.name)
    try:
        return _outline(form, spec) != _outline(symbolic_form(replace(spec, protocol_source=source))[0], spec)
    except TidegaugeError:
        return True


def _outline(form: Form, spec: Spec) -> list[object]:
    """The terms and the limits of the domains, without reference to the scalarsets."""
    actions = [form.initial(), *form.actions()]
    roots = [term for each in actions for case in each.cases for term in (*case.guard, *case.updates.values())]
    roots += [form.predicate(each).term for each in _invariants(form, spec)]
    domains = [*form.variables.values(), *(parameter.domain for each in actions for parameter in each.parameters)]
    roots += [term_of(limit) for each in domains for limit in _limits(each)]
    numbers = {term: number for number, term in enumerate(walk(roots))}
    nodes = [(each.op, each.op in BINDERS or each.value, [numbers[arg] for arg in each.args]) for each in numbers]
    return [*nodes, *(numbers[each] for each in roots)]


def _limits(domain: d.Domain) -> list[int]:
    match domain:
        case d.Record(fields=fields):
            return [limit for part in fields.values() for limit in _limits(part)]
        case d.Map(key, value):
            return _limits(key) + _limits(value)
        case d.Sequence(element, capacity):
            return [capacity, *_limits(element)]
        case d.Set(element) | Subsets(element):
            return _limits(element)
    return [] if domain.sort == "Replica" else [domain.low, domain.high]


def _invariants(form: Form, spec: Spec) -> list[PredicateFunction]:
    marked = {each.name: each for each in form.functions if each.role is Role.INVARIANT}
    return [marked[name] for name in spec.invariants if name in marked]
