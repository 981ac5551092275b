"""`--classes` of `conform` must never test the release in place of the patch."""

from __future__ import annotations

import json

import pytest

from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.conform.overrides import MANIFEST, class_path_entry
from tidegauge.model.errors import UsageError


def output_of_fixes(folder, version="4.3.1"):
    (folder / "classes/kafka").mkdir(parents=True)
    (folder / "classes/kafka/Patch.class").touch()
    (folder / "classes" / MANIFEST).write_text(json.dumps({"kafka": version, "fixes": ["re-election"]}))
    return folder


@pytest.mark.parametrize("given", ["", "classes"])
def test_the_output_of_conform_fixes_stands_for_its_classes(given, tmp_path):
    folder = output_of_fixes(tmp_path / "my fixes")
    assert class_path_entry(folder / given, "4.3.1") == (folder / "classes").resolve()


@pytest.mark.parametrize(
    ("written", "version", "given", "named"),
    [("a", "4.4.0", "a/classes", "4.4.0"), ("a:b", "4.3.1", "a:b/classes", "':'"), ("a", "4.3.1", "typo", "typo")],
)
def test_every_program_refuses_classes_that_it_cannot_use(written, version, given, named, tmp_path, monkeypatch):
    output_of_fixes(tmp_path / written, version)
    monkeypatch.setenv("PATH", "")
    with pytest.raises(UsageError, match=named), running("Rules", tmp_path / "4.3.1", tmp_path / given):
        pass
