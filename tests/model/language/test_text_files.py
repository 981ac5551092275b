"""Text files read alike, however they were saved."""

import pytest

from tidegauge.model.errors import SourceLocation, SpecError
from tidegauge.model.text_files import decode_text, read_text

TEXT = "größe = 1\n\n# 𝄞\n"


@pytest.mark.parametrize("newline", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize("encoding", ["", "utf-8", "utf-16-le", "utf-16-be"])
def test_marks_and_line_ends_make_no_difference(encoding, newline):
    text = TEXT.replace("\n", newline)
    assert decode_text(f"\ufeff{text}".encode(encoding) if encoding else text.encode(), "file") == TEXT


@pytest.mark.parametrize(
    ("content", "line"),
    [
        (b"a\rb\r\n\xf6", 3),
        (b"a\n\0", 2),
        ("a\nb".encode("utf-16")[:-1], 2),
        ("a".encode("utf-32"), 1),
        (b"a" * 1025, 0),
        (None, 0),
    ],
    ids=["latin-1", "nul", "truncated", "utf-32", "too large", "missing"],
)
def test_errors_have_the_file_and_line(tmp_path, content, line):
    path = tmp_path / "file"
    if content:
        path.write_bytes(content)
    with pytest.raises(SpecError) as raised:
        read_text(path, error=SpecError, limit=1024)
    assert raised.value.where == SourceLocation(str(path), line)


def test_a_stray_byte_spoils_no_other_line_and_adds_no_syntax():
    content = "größe\n".encode() + "José".encode("latin-1")
    assert decode_text(content, "file", errors="replace") == "größe\nJos\ufffd"
