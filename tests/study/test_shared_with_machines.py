"""What an original states for itself is what the full model has for the same rules."""

import pytest
from command_line import elsewhere, shared_cache
from typed_edits import project

from tidegauge.checker.kafka.machine.policy_specs import build_policy_spec
from tidegauge.checker.kafka.policy import POLICIES
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.language import step_text
from tidegauge.model.language.twins import translate_expressions

BOUNDS = {"replicas": 2, "log_size": 2, "records": 2, "epochs": 2, "crashes": 1, "losses": 1, "min_insync": 2}
EQUAL_SPECS = {
    "small": "strong/policy-kip-279",
    "messages": "strong/fixed-release",
    "storage": "strong/rules-with-storage",
}


@pytest.fixture(autouse=True)
def _elsewhere(tmp_path, tmp_path_factory, monkeypatch):
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)


@pytest.mark.required
@pytest.mark.parametrize("name", EQUAL_SPECS)
def test_an_original_has_the_properties_lemmas_and_fairness_of_its_spec(name):
    machine_spec = load_spec(project(name, ())).changed(BOUNDS)
    full_spec = load_spec(EQUAL_SPECS[name]).changed(BOUNDS)
    machine, full = machine_spec.full_protocol(), full_spec.full_protocol()
    claims = {claim.name: claim.expr for claim in (*full.invariants, *full.lemmas)}
    machine_claims = {claim.name: claim.expr for claim in (*machine.invariants, *machine.lemmas)}
    shared_names = [*machine_spec.protocol_source.base.invariants, *(lemma.name for lemma in full.lemmas)]
    shared_claims = {name: claims[name] for name in shared_names}
    translate = translate_expressions(
        [*shared_claims.values(), *(step.fair_where for step in full.steps)], full, machine
    )
    assert [name for name, claim in shared_claims.items() if translate(claim) is not machine_claims[name]] == []

    def list_fair_steps(protocol, convert):
        steps = (step for step in protocol.steps if protocol.action_named[step.action].fairness)
        return {step_text(protocol, step).replace("_if_matching", ""): convert(step.fair_where) for step in steps}

    assert list_fair_steps(machine, lambda condition: condition) == list_fair_steps(full, translate)
    machine_traits, full_traits = (traits_of(spec.protocol_source) for spec in (machine_spec, full_spec))
    assert machine_traits.unreleased_fixes() == full_traits.unreleased_fixes()
    assert {*machine_traits.merged_steps()} >= {*full_traits.merged_steps()}
    assert machine_spec.never_enabled == full_spec.never_enabled


@pytest.mark.parametrize("policy", [name for name in POLICIES if name != "kip-279-unfenced"])
def test_a_policy_on_the_machine_asks_what_its_spec_asks(policy):
    def describe(spec):
        lengths = {name: expectation.steps for name, expectation in spec.expect.items()}
        return spec.name, spec.title, spec.source, spec.all_bounds(), spec.invariants, spec.never_enabled, lengths

    assert describe(build_policy_spec(policy)) == describe(load_spec(POLICIES[policy]))
