"""A search that began without an edited invariant resumes without it. `tests/project/` resumes the recorded ones."""

import json
from dataclasses import replace
from pathlib import Path

import pytest
from checkpoint_identities import identity_of
from typed_edits import SMALL, project

from tidegauge.checker.migrations.checkpoints import as_begun
from tidegauge.checker.spec import load_spec

pytestmark = [pytest.mark.usefixtures("elsewhere"), pytest.mark.slow]

STRICTER_DURABILITY = "return 0 <= offset < len(log) and", "return offset == 0 and 0 <= offset < len(log) and"


@pytest.mark.parametrize("had_edited_form", [False, True])
def test_a_search_resumes_with_the_invariants_that_it_began_with(had_edited_form):
    spec = load_spec(project("", STRICTER_DURABILITY, f"progress = []\n{SMALL}"))
    begun = spec
    if not had_edited_form:
        source = replace(spec.protocol_source, edited_invariants=())
        begun = replace(spec, protocol_source=source, invariants=("Durability", "Agreement"))
    Path("identity").write_text(json.dumps({"origin": identity_of(begun)["origin"]}))
    resumed = as_begun(spec, Path())
    assert resumed.protocol().content_hash == begun.protocol().content_hash
    assert ("EditedDurability" in resumed.notes) != had_edited_form
