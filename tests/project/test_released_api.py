"""Programs written against a release keep working. To fix a failure, add a line to `tidegauge/compat.py`."""

import re

import pytest
from released_api import breaks, flags
from source_tree import ROOT

from tidegauge.checker.cli.application import application

RECORDS = sorted((ROOT / "tests/data/releases").glob("*/api.txt"))
EXTRAS = ("ray", "crc32c")


@pytest.fixture(params=RECORDS, ids=lambda path: path.parent.name)
def recorded(request):
    return [line.split() for line in request.param.read_text(encoding="utf-8").splitlines()]


@pytest.mark.filterwarnings("ignore:.* is deprecated; use tidegauge:DeprecationWarning")
def test_modules_names_and_signatures_still_resolve(recorded):
    broken = []
    for module, *entries in recorded:
        try:
            broken += [] if module.startswith("$") else breaks(module, entries)
        except ModuleNotFoundError as error:
            if error.name not in EXTRAS:
                broken.append(f"{module}: {error}")
    assert not broken, "\n".join(broken)


def test_commands_and_flags_still_exist(recorded):
    today = flags(application)
    old = {name[1:]: entries for name, *entries in recorded if name.startswith("$")}
    assert old.keys() <= today.keys()
    assert [f"{name} {flag}" for name in old for flag in old[name] if flag not in today[name]] == []


def test_the_documented_api_exists_and_is_not_deprecated():
    lines = (ROOT / "docs/reference.md").read_text(encoding="utf-8").splitlines()
    rows = [re.findall(r"`([\w.]+)`", line) for line in lines if re.match(r"\| `tidegauge[.`]", line)]
    assert rows
    assert [each for module, *names in rows for each in breaks(module, names)] == []
