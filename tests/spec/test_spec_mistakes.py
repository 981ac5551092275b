"""Spec files with mistakes: one sentence each, with file and line, whatever the file holds."""

from __future__ import annotations

import json
import os
import random
import re
import tomllib
from collections.abc import Callable, Iterator
from pathlib import Path

import jsonschema
import pytest
from source_tree import ROOT
from spec_files import BASE, MISTAKES, assert_names, broken, message, written

from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import SourceLocation, SpecError, UsageError


@pytest.fixture(autouse=True)
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Every test works in a directory of its own, so that messages name files without their folders."""
    monkeypatch.chdir(tmp_path)
    return tmp_path


@pytest.mark.parametrize("mistake", MISTAKES)
def test_an_error_has_its_line_and_names_its_cause(mistake):
    *_, line, words = MISTAKES[mistake]
    with pytest.raises(SpecError) as raised:
        load_spec(written(broken(mistake)))
    assert raised.value.where == SourceLocation("my.toml", line)
    assert_names(raised.value, words)


# Files that are no TOML


@pytest.mark.parametrize(
    ("content", "line", "keyword"),
    [
        (b"", 0, "empty"),
        (b" \n\n", 0, "empty"),
        (b"# nothing\n", 0, "variant"),
        (b"a = 1\nb = '\xff'\n", 2, "0xff"),
        (b"a = 1\n\nb\0 = 2\n", 3, "NUL"),
        (b"a = " + b"9" * 5000, 0, "number"),
        (b"a = " + b"[" * 5000, 1, "32"),
        (b"a = " + b"{a = " * 5000, 1, "32"),
        (b"\n" + b"a." * 30_000 + b"a = 1", 2, "32"),
        (b"[" + b"'a'." * 15_000 + b"a]", 1, "32"),
        (b"#" * 70_000, 0, "64 KiB"),
    ],
    ids=lambda value: repr(value)[:16],
)
def test_a_file_that_is_not_toml_or_exceeds_a_limit_is_refused(content, line, keyword):
    with pytest.raises(SpecError, match=keyword) as raised:
        load_spec(written(content))
    assert raised.value.where == SourceLocation("my.toml", line)


@pytest.mark.parametrize(
    ("text", "place"),
    [('a = 1\nb = "x\n', "my.toml:2: "), ("a = 1\na = 2\nb = 3", "my.toml:2: "), ("[a\n", "my.toml:1: ")],
)
def test_a_mistake_of_syntax_has_its_line(text: str, place: str) -> None:
    assert message(written(text)).startswith(place)


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("kip-302", "'kip-302' 'published/kip-320'"),
        ("./kip-320.toml", "'./kip-320.toml' 'published/kip-320'"),
        ("other.toml", "'other.toml'"),
        ("my.py", "'my.py'"),
        ("my.py:protocol", "'my.py'"),
        ("my.toml/x", "'my.toml/x'"),
        (".", ".: directory"),
        ("", "''"),
        ("a\0b", "'a\\x00b'"),
        ("x" * 5000, "long"),
    ],
    ids=[
        "mistyped",
        "like-a-shipped-one",
        "file",
        "python",
        "function",
        "below-a-file",
        "directory",
        "empty",
        "nul",
        "long",
    ],
)
def test_a_spec_that_is_not_there(name: str, expected: str) -> None:
    written(BASE)
    assert_names(message(name), expected)


@pytest.mark.parametrize("name", ["my.py", "my.py:protocol"])
def test_a_protocol_is_no_spec(name: str) -> None:
    written("size = 3\n", "my.py")
    problem = message(name)
    assert 'protocol = "my.py:name"' in problem


@pytest.mark.skipif(not hasattr(os, "geteuid") or os.geteuid() == 0, reason="privileges: root reads anything")
def test_an_unreadable_file() -> None:
    written(BASE).chmod(0)
    assert "Permission denied" in message("my.toml")


def test_a_number_that_python_will_not_print() -> None:
    problem = message(written(BASE.replace("epochs = 2", f"epochs = 0x{'f' * 5000}")))
    assert_names(problem, "my.toml:9: epochs 64")


# Mutants: whatever happens to a file, it loads or it is refused in one sentence

SOURCES = [BASE, (ROOT / "specs/study/published" / "kip-279.toml").read_text(encoding="utf-8")]
OTHER_VALUES = ("1", "-1", "0.5", "nan", "true", '"x"', "[]", "[[1]]", "{}", "{ x = 1 }", "1979-05-27", "0x" + "f" * 40)
SCHEMA = jsonschema.Draft202012Validator(json.loads((ROOT / "docs" / "spec.schema.json").read_text(encoding="utf-8")))


def truncated(text: str) -> Iterator[bytes]:
    content = text.encode()
    yield from (content[:end] for end in range(0, len(content), 11))


def without_a_line(text: str) -> Iterator[bytes]:
    lines = text.splitlines(keepends=True)
    yield from ("".join(lines[:at] + lines[at + 1 :]).encode() for at in range(len(lines)))


def with_a_line_twice(text: str) -> Iterator[bytes]:
    lines = text.splitlines(keepends=True)
    yield from ("".join([*lines[:at], lines[at], *lines[at:]]).encode() for at in range(len(lines)))


def with_another_value(text: str) -> Iterator[bytes]:
    for found in re.finditer(r"= (.*)$", text, re.MULTILINE):
        for value in OTHER_VALUES:
            yield (text[: found.start(1)] + value + text[found.end(1) :]).encode()


def with_another_character(text: str) -> Iterator[bytes]:
    generator = random.Random(len(text))
    for _ in range(60):
        at = generator.randrange(len(text))
        yield (text[:at] + chr(generator.randrange(32, 127)) + text[at + 1 :]).encode()


def with_odd_bytes(text: str) -> Iterator[bytes]:
    generator = random.Random(len(text) + 1)
    content = text.encode()
    for _ in range(60):
        at = generator.randrange(len(content))
        yield content[:at] + generator.randbytes(generator.randrange(1, 4)) + content[at:]


def with_lines_shuffled(text: str) -> Iterator[bytes]:
    generator = random.Random(len(text) + 2)
    lines = text.splitlines(keepends=True)
    for _ in range(20):
        generator.shuffle(lines)
        yield "".join(lines).encode()


MUTATIONS = (
    truncated,
    without_a_line,
    with_a_line_twice,
    with_another_value,
    with_another_character,
    with_odd_bytes,
    with_lines_shuffled,
)


def test_there_are_mutants_enough() -> None:
    assert sum(1 for mutate in MUTATIONS for text in SOURCES for _ in mutate(text)) >= 500


@pytest.mark.slow("with_another_value")
@pytest.mark.parametrize("mutate", MUTATIONS, ids=lambda mutate: mutate.__name__)
def test_no_mutant_gets_through(mutate: Callable[[str], Iterator[bytes]]) -> None:
    refused = [problem for text in SOURCES for mutant in mutate(text) if (problem := result(mutant))]
    assert len(set(refused)) >= 10, "these mutations do too little harm to show anything"


def result(mutant: bytes) -> str:
    """The message that refuses the mutant; empty if it loads, and then the schema must agree."""
    try:
        load_spec(written(mutant))
    except (SpecError, UsageError) as error:
        problem = str(error)
    else:
        assert SCHEMA.is_valid(tomllib.loads(mutant.decode())), mutant.decode()
        return ""
    assert "my.toml" in problem
    assert problem.isprintable(), "one line, and nothing that a terminal could take for a command"
    return problem
