"""Code that means something else with unknown bounds, or that fails at the least sizes, gets no proof for all sizes."""

import json

import pytest
from command_line import tidegauge
from typed_edits import COMMITS, WRITES, after, project

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.decide.sizes.proof_setup import start_proof
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.proof import SIZES
from tidegauge.model.errors import ModelError
from tidegauge.model.language.plain import runtime

pytestmark = pytest.mark.usefixtures("elsewhere")


def skips_wait_if(definition):
    return "Epoch = ", f"{definition}\nEpoch = ", COMMITS, f"require(SKIPS or {COMMITS.removeprefix('require(')}"


def start(edit):
    spec = load_spec(project("", edit, "progress = []"))
    options = Options(workers=1)
    return start_proof(spec, SIZES, options, options.clock(SILENT), SolverContext(), certify_lemmas=False)


#: With the number 50, no comparison at fixed sizes can see these.
REFUSED = {
    "is": skips_wait_if("N = 50\nSKIPS = log_size is N"),
    "is-true": skips_wait_if("SKIPS = (log_size > 50) is True"),
    "is-in-a-helper": skips_wait_if("def same(a, b):\n    return a is b\nSKIPS = same(log_size, 50)"),
    "operator": skips_wait_if("from operator import is_ as same\nSKIPS = same(log_size, 50)"),
    "id": skips_wait_if("SKIPS = len({*map(id, (log_size, 50))}) == 1"),
    "f-string": skips_wait_if('SKIPS = f"{log_size}" == "50"'),
    "str": skips_wait_if('SKIPS = str([log_size]) == "[50]"'),
    "percent": skips_wait_if('SKIPS = "%s" % log_size == "50"'),
    "text-of-a-type": skips_wait_if('SKIPS = "50" in str(Range(0, log_size))'),
    "text-in-an-action": after(WRITES, 'require(f"{log_size}" != "50")'),
    "empty-loop": after(WRITES, "if own.truncating:", "    for _ in own.log.offsets[1:]: require(False)"),
    "no-staging-at-size-1": after(WRITES, "require(own.log.offsets[1] > 0)"),
}


@pytest.mark.slow
@pytest.mark.parametrize("case", REFUSED)
@pytest.mark.required("is", "empty-loop")
def test_the_proof_is_refused_at_the_users_line(case):
    with pytest.raises(ModelError) as raised:
        start(REFUSED[case])
    assert raised.value.where.file.endswith("machine.py")


@pytest.mark.slow
@pytest.mark.parametrize("size", [1, 2])
@pytest.mark.usefixtures("fresh_machines")
def test_an_action_that_seems_unedited_is_compared_at_the_least_sizes(size, monkeypatch):
    monkeypatch.setattr(runtime, "require_known_identity", lambda operand: operand)
    with pytest.raises(ModelError, match="advance_high_watermark"):
        start(skips_wait_if(f"N = {size}\nSKIPS = log_size is N"))


@pytest.mark.slow
def test_is_may_still_test_a_switch():
    assert start(skips_wait_if("SKIPS = fencing is False or log_size is None")).failures == {}


@pytest.mark.slow
def test_the_verdict_within_bounds_stays():
    file = project("", skips_wait_if("ONE = 1\nSKIPS = log_size is ONE"), "progress = []\nbounds = { replicas = 3 }")
    verdict = json.loads(tidegauge("check", str(file), "--workers=1", "--json=-").out)["invariants"]["Durability"]
    assert verdict["verdict"] == "holds"
    assert verdict.get("scope", {}).get("log_size") != "unbounded"
