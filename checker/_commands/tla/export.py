"""What the export of a spec contains, and what it leaves out."""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from tidegauge.checker._base.text import listed
from tidegauge.checker._commands.tla.module import Files, Module
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.meaning import assuming
from tidegauge.checker.spec._internal.symbolic import lifted_bounds, staged_at, symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.wording import weakened_text
from tidegauge.model.errors import ModelError, TidegaugeError
from tidegauge.model.language._symbolic import Action, Predicate
from tidegauge.model.language.marks import Role

_READING = "Offsets count from 0, so the record at offset n is log[n + 1]. The configuration has the bounds."
_REPLICAS = " The number of replicas is fixed here: for another number, export again."


def exported(spec: Spec) -> tuple[Files, list[str]]:
    """The files, and what they leave out. Raises `UsageError` or `ModelError` if the spec has no symbolic form."""
    protocol = spec.protocol()
    bounds = spec.all_bounds()
    module = _module(spec)
    is_fixed = _depends_on_replicas(spec, module)
    included = {each.name for each in module.invariants}
    omitted = {
        "fairness and liveness": [each.name for each in protocol.progress],
        "other properties": [each.name for each in protocol.invariants if each.name not in included],
        "witnesses": [each.name for each in protocol.witnesses],
        "steps that change nothing, in step invariants": module.of_steps,
    }
    left_out = [f"{what} ({', '.join(names)})" for what, names in omitted.items() if names]
    if not protocol.progress:
        left_out.insert(0, "fairness and liveness")
    checked = " and ".join(["TypeOK", *(each.name for each in module.checks)])
    left_out += ["symmetry and reductions", f"checks for model errors other than {checked}"]
    if spec.code and not _audited(spec, module):
        left_out += ["the check that custom code means the same here as in a search"]
    if weakened_text(spec):
        left_out += [
            f"separate steps for {each}, which can hide a loss"
            for each in traits_of(spec.protocol_source).merged_steps()
        ]
    features = listed([f"{name}={rule}" for name, rule in spec.changed_features.items()])
    origin = f"Exported by tidegauge from the spec {spec.name}{f' with {features}' if features else ''}."
    introduction = [spec.title, f"{origin} {_READING}{_REPLICAS if is_fixed else ''}", assuming(spec)]
    introduction += [f"Left out: {'; '.join(left_out)}."]
    return module.files(spec.name, list(filter(None, introduction)), bounds, is_fixed), left_out


def _module(spec: Spec) -> Module:
    form, least = symbolic_form(spec)
    marked = {each.name: each for each in form.functions if each.role is Role.INVARIANT}
    return Module(form, least, [marked[name] for name in spec.invariants if name in marked])


def _audited(spec: Spec, module: Module) -> bool:
    """Raises `ModelError` if the two stagings differ. False if they cannot be compared in full."""
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT, Audit
    from tidegauge.checker._core.prove.all_sizes.finite import Finite
    from tidegauge.checker._core.prove.all_sizes.system import System

    try:
        small = spec._resized({name: min(spec.all_bounds()[name], 4) for name in SIZES})
        protocol = small.protocol()
        system = System(module.form)
        claims = {each.name: system.holds(each) for each in module.invariants if each.name not in module.of_steps}
    except ModelError:
        return False
    finite = Finite(system, protocol, small.all_bounds())
    finite.audit()
    for each in (each for each in protocol.invariants if each.name in claims):
        finite.audit_claim(each.name, each.place, claims[each.name], each.expr)
    lifted = lifted_bounds(small, ())
    functions: list[Action | Predicate] = [*system.actions, *module.invariants]
    skipped = {each.name for each in functions if each.largest[0] > LARGEST_CONSTANT}
    above = Audit(system, partial(staged_at, small), {name: finite.sizes[name] for name in lifted})
    above.steps(without=skipped)
    for predicate in (each for each in module.invariants if each.name in claims.keys() - skipped):
        above.claim(predicate)
    return not skipped


def _depends_on_replicas(spec: Spec, module: Module) -> bool:
    """Python code sees that number, unlike the other bounds. Trying a second one is enough only for our own code."""
    if spec.code or module.is_listed("Replica"):
        return True
    source = spec.protocol_source.with_bounds({"replicas": 2 if spec.bounds.replicas > 2 else 3}, spec.name)
    try:
        other = _module(replace(spec, protocol_source=source))
    except TidegaugeError:
        return True
    return (other.sections, other.sets()) != (module.sections, module.sets())
