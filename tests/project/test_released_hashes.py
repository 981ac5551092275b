"""Released specs and named variants keep their content hashes, on which checkpoints depend."""

import json
import tarfile
from dataclasses import replace
from fnmatch import fnmatch

import pytest
from checkpoint_identities import identity_of
from source_tree import ROOT

from tidegauge.checker.base.cache import key_of
from tidegauge.checker.migrations.checkpoints import as_begun
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka

RECORDS = ROOT / "tests/data/releases"


def rows(name):
    return [line.split() for line in (RECORDS / name).read_text(encoding="utf-8").splitlines()]


def as_resumed(spec, release, folder):
    """The spec as it resumes a checkpoint that has the digests of that release's files."""
    with tarfile.open(RECORDS / release / "files.tar.xz") as archive:
        files = [archive.extractfile(each).read() for each in archive if fnmatch(each.name, "specs/*.py")]
    origin = identity_of(spec)["origin"]
    origin["subject"]["code"] = [key_of(each.hex()) for each in files]
    (folder / "identity").write_text(json.dumps({"origin": origin}))
    return as_begun(spec, folder)


def specs():
    latest = {name: rest for each in ("4490167", "2d996a79", "13c8ed7a") for name, *rest in rows(f"{each}/specs.txt")}
    for name, (model, packing, _) in latest.items():
        yield pytest.param(name, model, packing, id=name)


def variants():
    for name, bounds, expected in rows("2d996a79/variants.txt"):
        size = Bounds(*map(int, bounds.split(",")))
        yield pytest.param(name, size, expected, id=f"{name}-{size.replicas}")


@pytest.mark.slow(
    "releases/kafka-4.1",
    "releases/kafka-4.4-fixed",
    "lifecycle/all-defaults",
    "losses/all-fixed",
    "losses/all-fixed-with-stops",
    "losses/raised-min-isr",
    "losses/re-election",
    "current/kafka",
    "current/kafka-fixed",
    "current/without-abandoned-future-log",
    "current/without-forgotten-expansion",
    "current/without-late-offset",
    "current/without-overtaken-request",
    "current/without-pre-crash-fetch",
    "current/without-raised-min-isr",
    "current/without-re-election",
    "current/without-replaced-replica",
    "current/without-trimmed-epoch",
    "slow/kafka-fixed-all-sizes",
    "strong/fixed-release",
    "strong/policy-on-fetch",
)
@pytest.mark.parametrize(("name", "model", "packing"), list(specs()))
def test_a_shipped_spec_keeps_its_model_and_layout(name, model, packing):
    spec = load_spec(name)
    if spec.all_features().get("assumption") == "careful-operation":  # corrected since; a checkpoint resumes with this
        spec = replace(spec, protocol_source=traits_of(spec.protocol_source).earlier.uncorrected())
    today = identity_of(spec)
    assert (today["model"], today["packing"]) == (model, packing)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("release", "name", "model", "packing"),
    [
        pytest.param(release, *row[:3], id=f"{release}-{row[0]}")
        for release in ("2b5f52e4", "45f1759e", "94d1a521", "9647c38b", "dd5dfb49", "16069db5")
        for row in rows(f"{release}/specs.txt")
    ],
)
def test_a_spec_that_a_later_release_added_or_corrected_keeps_its_model_and_layout(
    release, name, model, packing, tmp_path
):
    today = identity_of(as_resumed(load_spec(name), release, tmp_path))
    assert (today["model"], today["packing"]) == (model, packing)


@pytest.mark.slow("brokers/kip-279-3", "kraft/kafka-4-messages-3")
@pytest.mark.parametrize(("name", "bounds", "expected"), list(variants()))
def test_a_named_variant_keeps_its_model(name, bounds, expected):
    assert kafka(NAMED_VARIANTS[name], bounds).content_hash == expected
