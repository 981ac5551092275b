"""Exports a spec to TLA+, so that a user can check the same protocol with TLC, the model checker of TLA+.

For a spec with the invariant Durability and logs of 3 records, `export_tla` returns a module with the actions and that
invariant, and a configuration that sets the log size to 3. It also lists what TLC will not check, such as liveness.

tidegauge translates a model's Python into formulas in two ways. Its own search uses `spec.protocol()`, in which the
bounds are numbers. The export uses `symbolic_form(spec)`, in which they are named constants, and which `Module` prints
as TLA+. If the spec has user-written code (`spec.code`), `_compare_translations` checks that the two mean the same.
"""

from __future__ import annotations

from dataclasses import replace
from functools import partial

from tidegauge.checker.base.text import listed
from tidegauge.checker.commands.tla.module import Files, Module
from tidegauge.checker.core.result.meaning import assuming
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.symbolic import induction_protocol_at, lifted_bounds, symbolic_form
from tidegauge.checker.spec.wording import weakened_text
from tidegauge.model.errors import ModelError, TidegaugeError, UsageError
from tidegauge.model.language.marks import Role
from tidegauge.model.language.symbolic import Action, Predicate

_OFFSETS_NOTE = "Offsets count from 0, so the record at offset n is log[n + 1]. The configuration has the bounds."
_FIXED_REPLICAS_NOTE = " The number of replicas is fixed here: for another number, export again."


def export_tla(spec: Spec) -> tuple[Files, list[str]]:
    """The files, and what they leave out. Raises `UsageError` or `ModelError` if the spec has no symbolic form."""
    if not (traits_of(spec.protocol_source).is_shipped or spec._is_machine):
        raise UsageError(
            "a custom protocol cannot be exported to TLA+",
            where=spec.place("protocol"),
            why="Only Kafka's model and a machine can",
            instead="Print it with --format text",
        )
    protocol = spec.protocol()
    bounds = spec.all_bounds()
    module = _build_module(spec)
    has_fixed_replicas = _depends_on_replicas(spec, module)
    included = {prop.name for prop in module.invariants}
    # A witness is a condition that some run must reach. A step invariant relates the states before and after a step.
    omitted = {
        "fairness and liveness": [prop.name for prop in protocol.progress],
        "other properties": [prop.name for prop in protocol.invariants if prop.name not in included],
        "witnesses": [witness.name for witness in protocol.witnesses],
        "steps that change nothing, in step invariants": module.step_invariants,
    }
    left_out = _list_left_out(spec, module, omitted)
    features = listed([f"{name}={rule}" for name, rule in spec.changed_features.items()])
    origin = f"Exported by tidegauge from the spec {spec.name}{f' with {features}' if features else ''}."
    assumptions_text = assuming(spec)
    introduction = [
        spec.title,
        f"{origin} {_OFFSETS_NOTE}{_FIXED_REPLICAS_NOTE if has_fixed_replicas else ''}",
        assumptions_text,
        f"Left out: {'; '.join(left_out)}.",
    ]
    return module.render_files(spec.name, list(filter(None, introduction)), bounds, has_fixed_replicas), left_out


def _list_left_out(spec: Spec, module: Module, omitted: dict[str, list[str]]) -> list[str]:
    """Return a phrase for each thing that TLC will not check. `omitted` has the names of properties, by category."""
    left_out = [f"{category} ({', '.join(names)})" for category, names in omitted.items() if names]
    if not omitted["fairness and liveness"]:  # this is said even if there is no such property to name
        left_out.insert(0, "fairness and liveness")
    checked = " and ".join(["TypeOK", *(check.name for check in module.checks)])
    left_out += ["symmetry and reductions", f"checks for model errors other than {checked}"]
    if spec.code and not _compare_translations(spec, module):
        left_out += ["the check that custom code means the same here as in a search"]
    # Some models take two of Kafka's steps as one. The export does too, so it repeats the check's warning.
    warns_of_merged_steps = bool(weakened_text(spec))
    if warns_of_merged_steps:
        left_out += [
            f"separate steps for {merged_step}, which can hide a loss"
            for merged_step in traits_of(spec.protocol_source).merged_steps()
        ]
    return left_out


def _build_module(spec: Spec) -> Module:
    form, minimum_bounds = symbolic_form(spec)
    invariants = {function.name: function for function in form.functions if function.role is Role.INVARIANT}
    return Module(form, minimum_bounds, [invariants[name] for name in spec.invariants if name in invariants])


def _compare_translations(spec: Spec, module: Module) -> bool:
    """Compare the two translations at small bounds, and then at bounds above the constants in the code.

    Raise `ModelError` if they differ, and return False if they cannot be built or a constant in the code is too large.
    Step invariants are never compared, and that alone does not make the result False.
    """
    from tidegauge.checker.core.prove.all_sizes.audit import LARGEST_CONSTANT, LargerBoundsAudit
    from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
    from tidegauge.checker.core.prove.all_sizes.system import System
    from tidegauge.checker.decide.sizes.unedited_actions import find_unedited_actions

    try:
        # Cap the logs, records and epochs at 4. `System` turns the exported form into formulas for a solver.
        small_spec = spec._resized({name: min(spec.all_bounds()[name], 4) for name in SIZES})
        protocol = small_spec.protocol()
        system = System(module.form)
        claims = {
            prop.name: system.formula_of(prop) for prop in module.invariants if prop.name not in module.step_invariants
        }
    except ModelError:
        return False

    # Fill these bounds into the exported form, and prove that each step and invariant equals that of a search.
    small_comparison = EncodingPair(system, protocol, small_spec.all_bounds())
    small_comparison.require_same_steps()
    for prop in protocol.invariants:
        if prop.name in claims:
            small_comparison.require_same_claim(prop.name, prop.place, claims[prop.name], prop.expr)

    # Code such as `if epoch > 5` never runs at the small bounds, so compare each function again at bounds above the
    # largest number in its code (`largest[0]`). If that number is too large, skip the function.
    raisable_bounds = lifted_bounds(small_spec, kept=())  # the sizes, and every fault count above 0
    functions: list[Action | Predicate] = [*system.actions, *module.invariants]
    skipped = {function.name for function in functions if function.largest[0] > LARGEST_CONSTANT}
    # At such bounds a state may be too large for a search, so build the protocol as a proof does, which stores none.
    build_protocol_at = partial(induction_protocol_at, small_spec)
    small_sizes = {name: small_comparison.sizes[name] for name in raisable_bounds}
    # As in a proof for all sizes, the project's tests have made this comparison for a machine's unedited actions.
    unedited_actions = find_unedited_actions(spec, system, fixed_bounds=())
    larger_comparison = LargerBoundsAudit(system, build_protocol_at, small_sizes, unedited_actions=unedited_actions)
    larger_comparison.compare_actions(without=skipped)
    for invariant in module.invariants:
        if invariant.name in claims and invariant.name not in skipped:
            larger_comparison.compare_claim(invariant)
    return not skipped


def _depends_on_replicas(spec: Spec, module: Module) -> bool:
    """Return whether another number of replicas needs a new export, and not just another configuration.

    Unlike the other bounds, this number is visible to the model's Python, and so can shape the formulas.
    """
    # Assume so for any user's code, and for a module that itself lists the replicas by name.
    if spec.code or module.is_listed("Replica"):
        return True
    # For shipped code, it is enough to export with one other number and see whether the text changes.
    source = spec.protocol_source.with_bounds({"replicas": 2 if spec.bounds.replicas > 2 else 3}, spec.name)
    try:
        other_module = _build_module(replace(spec, protocol_source=source))
    except TidegaugeError:
        return True
    return (other_module.sections, other_module.print_sets()) != (module.sections, module.print_sets())
