"""Programs written against a release keep working. To fix a failure, add a line to `tidegauge/compat.py`."""

import pytest
from released_api import breaks, flags
from source_tree import ROOT

from tidegauge.checker.cli.application import application

RECORDS = sorted((ROOT / "tests/data/releases").glob("*/api.txt"))
EXTRAS = ("ray", "crc32c")

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated; use tidegauge:DeprecationWarning")


@pytest.fixture(params=RECORDS, ids=lambda path: path.parent.name)
def recorded(request):
    return [line.split() for line in request.param.read_text(encoding="utf-8").splitlines()]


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
