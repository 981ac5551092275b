"""A document that is written in pieces is the same as one that is written whole."""

import json

import pytest

from tidegauge.checker.base.files import write_bytes
from tidegauge.checker.report.result import json_pieces


@pytest.mark.parametrize("document", [{}, {"a": []}, {"a": [{}]}, {'"': {"b": [1]}, "c": [{"d": ["é\n"]}, 2], "e": 0}])
def test_the_text_is_that_of_the_json_module(document):
    lazy = {key: iter(value) if isinstance(value, list) else value for key, value in document.items()}
    assert "".join(json_pieces(lazy)) == json.dumps(document, indent=2, ensure_ascii=False) + "\n"


def test_items_are_made_only_when_they_are_written():
    items = iter(["first", "second"])
    assert any("first" in piece for piece in json_pieces({"items": items}))
    assert list(items) == ["second"]


def test_an_interrupted_write_keeps_the_old_file(tmp_path):
    def pieces():
        yield b"new"
        raise KeyboardInterrupt

    (tmp_path / "file").write_bytes(b"old")
    with pytest.raises(KeyboardInterrupt):
        write_bytes(tmp_path / "file", pieces())
    assert [each.read_bytes() for each in tmp_path.iterdir()] == [b"old"]
