"""`conform fixes` without Java: its edits, its patches and its errors."""

from __future__ import annotations

import json
import subprocess
from pathlib import Path

import kafka_tests
import pytest
from command_line import tidegauge

from tidegauge.checker.study.operations.conform.fixes import output, patches, sources
from tidegauge.checker.study.operations.conform.fixes.patches import Edit, Fix
from tidegauge.model.errors import MissingError, OutputError, UsageError

FILE, TEST = "server/src/main/java/A.java", "server/src/test/java/ATest.java"
TEXT = "one\ntwo words\nthree words"


def fix(*edits):
    return Fix("sample", "Subject", "Body\n", edits)


@pytest.mark.parametrize(
    ("edit", "expected"),
    [
        ({"before": "ne", "add": "x\n"}, "x\none\ntwo words\nthree words"),
        ({"before": "words\nthree", "add": "x\n"}, "one\nx\ntwo words\nthree words"),
        ({"after": "one\ntwo", "add": "x\n"}, "one\ntwo words\nx\nthree words"),
        ({"replace": "words", "by": "long …", "times": 2}, "one\ntwo long words\nthree long words"),
    ],
)
def test_an_edit_finds_its_place(edit, expected):
    assert patches.apply_fixes([fix(Edit(FILE, **edit))], {FILE: TEXT}.get) == {FILE: expected}


@pytest.mark.parametrize("edit", [Edit(FILE, before="four"), Edit(FILE, after="words"), Edit(TEST, before="one")])
def test_an_edit_that_does_not_apply_is_named(edit):
    with pytest.raises(UsageError, match=f"edit 2 of sample .* {edit.file}"):
        patches.apply_fixes([fix(Edit(FILE, before="one", add="x\n"), edit)], {FILE: TEXT}.get)


@pytest.mark.parametrize("text", [TEXT, f"{TEXT}\n", f"\f{TEXT}\n"])
def test_git_applies_a_patch(text, tmp_path):
    (tmp_path / FILE).parent.mkdir(parents=True)
    (tmp_path / FILE).write_text(text, encoding="utf-8")
    patch = patches.patch(fix(Edit(FILE, replace="two", by="2")), {FILE: text}.get)
    subprocess.run(["git", "init", "--quiet"], cwd=tmp_path, check=True)
    subprocess.run(["git", "apply"], input=patch, text=True, cwd=tmp_path, check=True)
    assert (tmp_path / FILE).read_text(encoding="utf-8") == text.replace("two", "2")


@pytest.mark.parametrize("version", ["4.3.1", "4.4.0"])
def test_every_fix_has_a_comment_and_a_regression_test(version):
    for each in patches.load([], version):
        assert any("//" in edit.add + edit.by for edit in each.edits if "/src/main/" in edit.file)
        assert kafka_tests.regression_tests(each)
        assert all(bool(edit.add) != bool(edit.replace) and edit.anchor for edit in each.edits)


def test_bugs_with_one_fix_select_it_once():
    assert [each.name for each in patches.load(["cancelled-reassignment", "replaced-replica"], "4.3.1")] == [
        "replaced-replica"
    ]


@pytest.mark.parametrize(
    "arguments", [["reelection"], ["../edits/re-election"], ["--kafka", "4.2.2"], ["--kafka", "4"]]
)
def test_an_unknown_name_or_release_is_refused(arguments, tmp_path):
    ended = tidegauge("conform", "fixes", *arguments, "-o", str(tmp_path / "out"))
    assert (ended.code, arguments[-1] in ended.err, list(tmp_path.iterdir())) == (2, True, [])


class TestCheckout:
    @pytest.fixture
    def checkout(self, tmp_path, monkeypatch):
        forms = {"4.3.0": "one\ntwo", "4.4.0": "moved"}
        monkeypatch.setattr(patches, "load", lambda _, version: [fix(Edit(FILE, replace=forms[version], by=version))])
        for folder in ("core/src/main", Path(FILE).parent):
            (tmp_path / "kafka" / folder).mkdir(parents=True)
        return tmp_path / "kafka"

    def write(self, checkout, *options):
        return tidegauge("conform", "fixes", "--source", str(checkout), "-o", str(checkout.parent / "out"), *options)

    @pytest.mark.parametrize(
        ("text", "form"), [("one\ntwo\n", "4.3.0"), ("one\r\ntwo\r\n", "4.3.0"), ("moved\n", "4.4.0")]
    )
    def test_the_form_that_fits_is_written(self, checkout, text, form):
        (checkout / FILE).write_bytes(text.encode())
        assert (self.write(checkout).code, (checkout / FILE).read_bytes()) == (0, text.encode())
        subprocess.run(["git", "init", "--quiet"], cwd=checkout, check=True)
        subprocess.run(["git", "-c", "core.autocrlf=true", "apply", "../out/sample.patch"], cwd=checkout, check=True)
        assert (checkout / FILE).read_text(encoding="utf-8") == f"{form}\n"

    @pytest.mark.parametrize("content", [None, b"", b"other", b"\xff"])
    def test_a_file_that_does_not_fit_is_named(self, checkout, content):
        if content is not None:
            (checkout / FILE).write_bytes(content)
        ended = self.write(checkout)
        assert (ended.code, FILE in ended.err, (checkout.parent / "out").exists()) == (2, True, False)

    @pytest.mark.parametrize(("content", "code"), [(b"one\n", 0), (b"one\nnew\n", 2)])
    def test_a_fix_is_not_inserted_twice(self, checkout, content, code, monkeypatch):
        monkeypatch.setattr(patches, "load", lambda *_: [fix(Edit(FILE, after="one", add="new\n"))])
        (checkout / FILE).write_bytes(content)
        assert (self.write(checkout).code, (checkout.parent / "out").exists()) == (code, not code)

    def test_another_folder_or_a_release_is_refused(self, checkout):
        (checkout / FILE).write_bytes(b"moved")
        assert self.write(checkout / "core").code == self.write(checkout, "--kafka", "4.3.1").code == 2


class TestOutput:
    @pytest.fixture(autouse=True)
    def _without_java(self, monkeypatch):
        def compile_into(classes, texts, _):
            (classes / "kafka").mkdir(parents=True)
            for file, text in texts.items():
                if "wrong" in text:
                    raise MissingError("cannot be compiled")
                (classes / "kafka" / f"{Path(file).stem}.class").write_text(text, encoding="utf-8")

        monkeypatch.setattr(output, "kafka_jars", Path)
        monkeypatch.setattr(sources, "read", lambda *_: TEXT)
        monkeypatch.setattr(sources, "compile_into", compile_into)

    def files(self, folder):
        return {str(each.relative_to(folder)): each.read_bytes() for each in folder.rglob("*") if each.is_file()}

    def test_the_classes_are_those_of_the_last_choice_only(self, tmp_path):
        output.write([fix(Edit(FILE.replace("A", "B"), replace="one", by="1"))], "4.4.0", tmp_path)
        output.write([fix(*(Edit(each, replace="one", by="1") for each in (FILE, TEST)))], "4.3.1", tmp_path)
        files = self.files(tmp_path)
        assert files.keys() == {"sample.patch", "classes/kafka/A.class", f"classes/{output.MANIFEST}"}
        assert json.loads(files[f"classes/{output.MANIFEST}"]) == {"kafka": "4.3.1", "fixes": ["sample"]}

    def test_a_failure_leaves_the_earlier_output(self, tmp_path):
        output.write([fix(Edit(FILE, replace="one", by="1"))], "4.3.1", tmp_path)
        before = self.files(tmp_path)
        with pytest.raises(MissingError):
            output.write([fix(Edit(FILE, replace="one", by="wrong"))], "4.3.1", tmp_path)
        assert self.files(tmp_path) == before

    @pytest.mark.parametrize("name", ["classes/notes.md", "classes/kafka/A.java", "classes/Mine.class", "sample.patch"])
    def test_a_users_file_in_the_earlier_output_is_refused(self, tmp_path, name):
        fixes = [fix(Edit(FILE, replace="one", by="1"))]
        output.write(fixes, "4.3.1", tmp_path)
        (tmp_path / name).write_text("mine", encoding="utf-8")
        before = self.files(tmp_path)
        with pytest.raises(OutputError, match=name):
            output.write(fixes, "4.3.1", tmp_path)
        assert self.files(tmp_path) == before

    def test_other_classes_are_not_replaced(self, tmp_path):
        (tmp_path / "classes").mkdir()
        (tmp_path / "classes/Mine.class").write_bytes(b"mine")
        ended = tidegauge("conform", "fixes", "-o", str(tmp_path))
        assert (ended.code, self.files(tmp_path)) == (2, {"classes/Mine.class": b"mine"})
