"""Writes the machines that the tests compare, and has tidegauge translate them as it does for a proof."""

import re
from dataclasses import replace
from pathlib import Path
from tempfile import mkdtemp

from exercise import STEP
from source_tree import ROOT

from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.symbolic import symbolic_form
from translation.comparison import Formulas

#: Loading stages the machine at these bounds, so small ones save time.
_SPEC = """protocol = "machine.py"
bounds = { log_size = 2, records = 2, epochs = 2, crashes = 1, losses = 1 }
"""


def edit_machine(*edits, original="small"):
    """Return the text of a shipped machine after the edits, each of which is a pair of old and new text."""
    text = (ROOT / f"model/machines/{original}.py").read_text(encoding="utf-8")
    for old, new in edits:
        assert text.count(old) == 1, old
        text = text.replace(old, new)
    return text


def read_page_edits(page, project):
    """Return the edits that a page of the manual makes to a project's machine."""
    edits = []
    for step in STEP.finditer((ROOT / page).read_text(encoding="utf-8")):
        if step["edited"] == f"{project}/machine.py":
            old = re.findall(r"(?m)^[ -](.*\n)", step["text"])
            new = re.findall(r"(?m)^[ +](.*\n)", step["text"])
            edits.append(("".join(old), "".join(new)))
    assert edits, f"{page} no longer edits {project}"
    return edits


def translate_machine(text):
    """Yield the formulas for one cluster and, if the original has such a proof, for any cluster.

    The project goes into a new folder in the current directory, since tidegauge reads each path only once.
    """
    folder = Path(mkdtemp(prefix="design", dir=Path.cwd()))
    (folder / "machine.py").write_text(text, encoding="utf-8")
    (folder / "machine.toml").write_text(_SPEC, encoding="utf-8")
    spec = load_spec(folder / "machine.py")
    yield _translate_spec(spec)
    if source := traits_of(spec.protocol_source).edits().in_any_cluster():
        yield _translate_spec(replace(spec, protocol_source=source))


def _translate_spec(spec):
    form, least_bounds = symbolic_form(spec, fixed=("replicas", "min_insync"))
    return Formulas(System(form), least_bounds)
