"""Tar archives are unpacked completely and safely, or refused."""

import io
import tarfile
import tempfile

import pytest

from tidegauge.checker.study.operations.disk.archives import unpack
from tidegauge.checker.study.operations.disk.diagnosis import Question, diagnose
from tidegauge.checker.study.operations.disk.directories import DirectoryError


def write(folder, codec="", **fields):
    first, second = tarfile.TarInfo("a/first"), tarfile.TarInfo("a/second")
    first.size = 4
    for name, value in fields.items():
        setattr(second, name, value)
    with tarfile.open(folder / "archive", f"w:{codec}") as tar:
        tar.addfile(first, io.BytesIO(b"data"))
        tar.addfile(second, io.BytesIO(bytes(second.size)))
    return folder / "archive"


@pytest.mark.parametrize("codec", ["", "gz", "bz2", "xz"])
def test_each_codec_whole_and_truncated(tmp_path, codec):
    archive = write(tmp_path, codec)
    unpack(archive, tmp_path / "out")
    assert (tmp_path / "out/a/first").read_bytes() == b"data"
    archive.write_bytes(archive.read_bytes()[: -4 if codec else 1024])
    with pytest.raises(DirectoryError):
        unpack(archive, tmp_path / "out")


@pytest.mark.parametrize("case", ["parent", "absolute", "symlink", "hard link", "fifo", "size", "header"])
def test_an_unsafe_member_is_refused(tmp_path, case):
    fields = {
        "parent": {"name": "../outside"},
        "absolute": {"name": str(tmp_path / "outside")},
        "symlink": {"type": tarfile.SYMTYPE, "linkname": "../.."},
        "hard link": {"type": tarfile.LNKTYPE, "linkname": "../archive"},
        "fifo": {"type": tarfile.FIFOTYPE},
        "size": {"size": 2**22},
        "header": {"pax_headers": {"comment": "x" * 2**21}},
    }
    with pytest.raises(DirectoryError):
        unpack(write(tmp_path, "gz", **fields[case]), tmp_path / "out", limit=2**22)
    assert {each.name for each in tmp_path.rglob("*")} == {"archive", "out", "a", "first"}


def test_errors_name_the_archive_and_nothing_is_left(tmp_path, monkeypatch):
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))
    archive = write(tmp_path, name="a/meta.properties")
    with pytest.raises(DirectoryError, match="archive/a is not"):
        diagnose([archive], Question())
    assert list(tmp_path.iterdir()) == [archive]
