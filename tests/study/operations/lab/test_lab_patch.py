"""`lab run --classes` without Java: which classes are accepted, and which nodes get them."""

from __future__ import annotations

import contextlib
import hashlib
import os
import zipfile
from pathlib import Path
from unittest.mock import Mock

import pytest

from tidegauge.checker.study.operations.lab import nodes
from tidegauge.checker.study.operations.lab.patch import read_patch
from tidegauge.checker.study.operations.lab.settings import Settings
from tidegauge.model.errors import UsageError

pytestmark = pytest.mark.usefixtures("elsewhere")

NODES = {"controller": 100, "A": 1, "B": 2}
PARTITION = "kafka/cluster/Partition.class"


def write(folder, name=PARTITION, *constants):
    """A file with these strings as a constant pool has them."""
    path = Path(folder, name)
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(b"\xca\xfe\xba\xbe" + b"".join(b"\1" + len(each).to_bytes(2) + each for each in constants))
    return path


@pytest.fixture
def jars():
    Path("4.3.1").mkdir()
    with zipfile.ZipFile("4.3.1/kafka_2.13-4.3.1.jar", "w") as jar:
        for name in (PARTITION, "org/apache/kafka/common/Uuid.class"):
            jar.writestr(name, "")
    return Path("4.3.1")


@pytest.mark.parametrize("given", ["fixed", "fixed/classes"])
def test_the_output_of_conform_fixes_or_its_classes_can_be_given(given):
    content = write("fixed/classes").read_bytes()
    patch = read_patch(Path(given), (), NODES, "4.3.1")
    assert (patch.folder, patch.nodes, patch.classes) == (Path("fixed/classes"), NODES, ["kafka.cluster.Partition"])
    assert patch.digest == hashlib.sha256(f"{hashlib.sha256(content).hexdigest()}  {PARTITION}\n".encode()).hexdigest()


@pytest.mark.parametrize("chosen", [["B,controller"], ["B", "controller"], ["controller, B", "B"]])
def test_nodes_are_chosen_by_name(chosen):
    write("fixed")
    assert read_patch(Path("fixed"), chosen, NODES, "4.3.1").nodes == {"controller": 100, "B": 2}


@pytest.mark.parametrize("constant", [b"org/apache/kafka/later/Log", b"(ILorg/apache/kafka/later/Log$Reader;)V"])
def test_classes_of_another_version_are_refused(constant, jars):
    write("fixed", PARTITION, b"org/apache/kafka/common/Uuid", b"github.com/apache/kafka/Pull", constant)
    with pytest.raises(UsageError, match=r"4\.3\.1.*org\.apache\.kafka\.later\.Log"):
        read_patch(Path("fixed"), (), NODES, "4.3.1").install(jars, Path("copy"))
    write("fixed", "org/apache/kafka/later/Log.class")  # a patch may add a class
    read_patch(Path("fixed"), (), NODES, "4.3.1").install(jars, Path("copy"))
    assert len(list(Path("copy").rglob("*.class"))) == 2


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_the_output_of_conform_fixes_names_its_fixes_and_its_version(encoding):
    write("fixed/classes")
    Path("fixed/classes/tidegauge-fixes.json").write_text('{"kafka": "4.3.1", "fixes": ["re-election"]}\r\n', encoding)
    assert read_patch(Path("fixed"), (), NODES, "4.3.1").fixes == ["re-election"]
    with pytest.raises(UsageError, match=r"4\.3\.1, not 4\.4\.0"):
        read_patch(Path("fixed"), (), NODES, "4.4.0")


@pytest.mark.parametrize("content", [b"", b"\xff", b"[]", b'{"kafka": "4.3.1"}', b"[" * 10_000], ids=range(5))
def test_a_damaged_list_of_fixes_is_an_error(content):
    write("fixed")
    Path("fixed/tidegauge-fixes.json").write_bytes(content)
    with pytest.raises(UsageError, match=r"tidegauge-fixes\.json"):
        read_patch(Path("fixed"), (), NODES, "4.3.1")


def test_classes_that_java_would_ignore_are_refused(jars):
    write("projects", f"kafka/core/build/classes/{PARTITION}")
    with pytest.raises(UsageError, match="replaces"):
        read_patch(Path("projects"), (), NODES, "4.3.1").install(jars, Path("copy"))


@pytest.fixture
def started(jars, monkeypatch, tmp_path):
    """Nodes of which only A is patched, and their commands. No process is started."""
    monkeypatch.setattr(nodes, "find_jdk", lambda: ("java", "javac"))
    monkeypatch.setattr(nodes, "kafka_jars", lambda _: jars)
    monkeypatch.setattr(nodes, "_build_launcher", lambda *_: Path("launcher.jar"))
    monkeypatch.setattr(nodes, "_has_base_archive", lambda _: True)
    monkeypatch.setattr(nodes.Nodes, "_spawn", lambda _, command, _log: command)
    write(f"fixed{os.pathsep}1")
    settings = Settings("4.3.1", {}, {}, False, _patch=read_patch(Path(f"fixed{os.pathsep}1"), ["A"], NODES, "4.3.1"))
    with contextlib.closing(nodes.Nodes(settings, [1, 2], Mock(folder=tmp_path), tmp_path)) as cluster:
        for node in NODES.values():
            cluster.start(node, cluster.ports)
        commands, cluster._processes = cluster._processes, {}
        yield cluster, commands


def test_only_chosen_nodes_load_the_classes_and_none_of_them_writes_the_shared_archive(started):
    _, commands = started
    first = {node: Path(each[each.index("-cp") + 1].split(os.pathsep)[0]) for node, each in commands.items()}
    assert [node for node, entry in first.items() if (entry / PARTITION).exists()] == [1]
    assert not any("Archive" in each for each in commands[1])


def test_a_missing_method_is_an_error_even_if_kafka_only_logs_it(started):
    cluster, _ = started
    cluster._require_linked()
    cluster.directory(1).with_suffix(".log").write_text("ERROR\njava.lang.NoSuchMethodError: 'void Log.trim()'\n")
    with pytest.raises(UsageError, match=r"Log\.trim"):
        cluster._require_linked()
