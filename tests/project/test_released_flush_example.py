"""The flush example gained a variable in 9647c38b. What users stored with either version of it keeps working."""

import json
import shutil
import tarfile
import zipfile
from pathlib import Path

import pytest
from command_line import tidegauge
from source_tree import ROOT

from tidegauge.checker.migrations.checkpoints import as_begun
from tidegauge.checker.spec import load_spec

NAME, FILE = "examples/flush-before-ack", "flush_before_ack.py"
BEFORE, SINCE = "94d1a521", "9647c38b"
RECORDS = ROOT / "tests/data/releases"
KEPT = Path("flush-plain/kept")
BOUNDS = ("--replicas=2", "--log-size=2", "--records=2", "--epochs=3", "--crashes=1", "--losses=1")
SEARCH = ("--invariant=Agreement", "--method=search", "--no-reductions", "--workers=1", "--depth=11")

pytestmark = pytest.mark.usefixtures("elsewhere")


def released_file(release):
    with tarfile.open(RECORDS / release / "files.tar.xz") as archive:
        return archive.extractfile(f"specs/examples/{FILE}").read()


def unpack_checkpoint(release):
    with zipfile.ZipFile(RECORDS / release / "checkpoint.zip") as archive:
        archive.extractall(members=[each for each in archive.namelist() if each.startswith("flush-plain/")])


def written(path, text):
    Path(path).parent.mkdir(exist_ok=True)
    Path(path).write_text(text, encoding="utf-8")
    return path


@pytest.mark.slow
@pytest.mark.parametrize("release", [BEFORE, SINCE])
@pytest.mark.parametrize("is_extended", [False, True])
def test_a_checkpoint_chooses_the_file_of_its_release(release, is_extended):
    unpack_checkpoint(release)
    spec = load_spec(written("mine.toml", f'extends = "{NAME}"\n') if is_extended else NAME)
    begun = as_begun(spec, KEPT)
    assert begun.protocol_source.path.read_bytes() == released_file(release)
    assert as_begun(begun, KEPT) is begun


@pytest.mark.slow
def test_a_users_file_of_the_same_name_is_never_replaced():
    unpack_checkpoint(BEFORE)
    Path(FILE).write_bytes(released_file(SINCE))
    spec = load_spec(FILE)
    assert as_begun(spec, KEPT) is spec


@pytest.mark.slow
def test_the_command_resumes_the_older_checkpoint():
    unpack_checkpoint(BEFORE)
    ended = tidegauge("check", NAME, *BOUNDS, *SEARCH, f"--resume={KEPT}", "--json=-")
    expected = json.loads(KEPT.with_name("result.json").read_bytes())
    assert json.loads(ended.out)["explored"]["distinct"] == expected["explored"]["distinct"]


@pytest.mark.slow
@pytest.mark.parametrize("release", [BEFORE, SINCE])
@pytest.mark.parametrize("base", [NAME, "between.toml"])
def test_a_spec_with_a_copy_of_the_file_inherits_the_variables_that_it_has(release, base):
    Path(FILE).write_bytes(released_file(release))
    written("between.toml", f'extends = "{NAME}"\n')
    spec = load_spec(written("mine.toml", f'extends = "{base}"\nprotocol = "{FILE}"\n'))
    assert spec.document.data["durable"] == ["replicas.flushed", *["replicas.on_disk"] * (release == SINCE)]


@pytest.mark.slow
@pytest.mark.parametrize(("renamed", "remaining"), [("flushed", "on_disk"), ("on_disk", "flushed")])
def test_a_renamed_variable_does_not_switch_the_list_off(renamed, remaining):
    written(FILE, released_file(SINCE).decode().replace(renamed, "synced"))
    spec = load_spec(written("mine.toml", f'extends = "{NAME}"\nprotocol = "{FILE}"\n'))
    assert spec.document.data["durable"] == [f"replicas.{remaining}"]


def test_a_spec_without_a_file_of_its_own_inherits_the_list():
    spec = load_spec(written("mine.toml", f'extends = "{NAME}"\n'))
    assert spec.document.data["durable"] == ["replicas.flushed", "replicas.on_disk"]


@pytest.mark.slow
@pytest.mark.parametrize(("file", "expected"), [(FILE, []), ("other.py", None)])
def test_a_users_own_list_applies_to_a_copy_with_the_same_name(file, expected):
    written("base/base.toml", f'protocol = "{FILE}"\ndurable = []\n')
    Path("base", FILE).write_bytes(released_file(SINCE))
    shutil.copy(Path("base", FILE), file)
    spec = load_spec(written("mine.toml", f'extends = "base/base.toml"\nprotocol = "{file}"\n'))
    assert spec.document.data.get("durable") == expected
