"""How Maven and the JVMs are started and ended, with shell scripts in their place."""

import os
import subprocess
import sys
import time
import zipfile
from pathlib import Path

import psutil
import pytest

from tidegauge.checker.base.cache import user_cache
from tidegauge.checker.study.operations.conform import jars
from tidegauge.checker.study.operations.conform.java import running
from tidegauge.checker.study.operations.lab.nodes import LabError, Nodes
from tidegauge.checker.study.operations.lab.workspace import workspace
from tidegauge.model.errors import MissingError

UNTESTED = "4.3.0"

#: As Maven does, it resolves the output against another directory, and only warns about a checksum unless told to fail.
MAVEN = """
repository=$HERE/local.jar
for each; do case $each in
  -DoutputDirectory=*) out=${each#*=} ;; --strict-checksums) strict=1 ;; -Dmaven.repo.local=*) repository=private.jar ;;
esac; done
if [ ! -e "$repository" ]; then
  if [ -e "$HERE/wrong-checksum" ] && [ "$strict" ]; then
    mkdir -p "$out"; printf '\\033[0m[ERROR] Checksum validation failed\\n[ERROR] \\n'; exit 1
  fi
  cp "$HERE/remote.jar" "$repository"
fi
jar=$(realpath "$repository"); cd "$HERE/package" && mkdir -p "$out" && cp "$jar" "$out/kafka.jar"
"""
#: As a JVM does, it refuses a second collector, and says so on standard output.
JVM = """
all="$JAVA_TOOL_OPTIONS|$JDK_JAVA_OPTIONS|$_JAVA_OPTIONS"
echo "$all" >>"$HERE/options"
[ -z "$JAVA_TOOL_OPTIONS" ] || echo "Picked up JAVA_TOOL_OPTIONS: $JAVA_TOOL_OPTIONS" >&2
case $all in *G1*|*Flags=*)
  printf 'Error occurred during initialization of VM\\nMultiple garbage collectors selected\\n'; exit 1 ;;
esac
"""
COMPILE = 'while [ "$1" != -d ]; do shift; done; mkdir -p "$2"; touch "$2/Caches.class"'
#: A script that does not exec its JVM.
SLOW = 'touch partial; sleep 300 & echo $$ $! >"$HERE/started"; mv "$HERE/started" "$HERE/pids"; wait'


@pytest.fixture(autouse=True)
def _with_relative_paths(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for name in ("bin", "package", "temp"):
        Path(name).mkdir()
    variables = {
        "HERE": tmp_path,
        "PATH": f"bin:{os.defpath}",
        "TIDEGAUGE_CACHE_DIR": "cache",
        "TMPDIR": tmp_path / "temp",
    }
    for name, value in variables.items():
        monkeypatch.setenv(name, str(value))
    for name in ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"):
        monkeypatch.delenv(name, raising=False)
    with zipfile.ZipFile("remote.jar", "w") as jar:
        jar.writestr("Kafka.class", "classes" * 20)
    program("mvn", MAVEN)
    program("javac", JVM + COMPILE)
    program("java", f"{JVM}read -r _; echo '[1]'")


def program(name, script):
    Path("bin", name).write_text(f"#!/bin/sh\n{script}\n")
    Path("bin", name).chmod(0o755)


def eventually(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def has_ended(pid):
    try:
        return psutil.Process(pid).status() == psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return True


def fetched():
    return (jars.kafka_jars(UNTESTED) / "kafka.jar").read_bytes()


def test_jars_arrive_in_a_relative_cache():
    assert fetched() == Path("remote.jar").read_bytes()
    assert (list(Path("package").iterdir()), list(Path("cache/kafka").iterdir())) == (
        [],
        [Path("cache/kafka", UNTESTED)],
    )


@pytest.mark.parametrize(
    ("chosen", "expected"), [("cache", "cache"), ("~/cache", "home/cache"), ("", "home/.cache/tidegauge")]
)
def test_the_cache_directory_is_absolute(tmp_path, monkeypatch, chosen, expected):
    monkeypatch.delenv("XDG_CACHE_HOME", raising=False)
    monkeypatch.setenv("HOME", "home")
    monkeypatch.setenv("TIDEGAUGE_CACHE_DIR", chosen)
    assert user_cache().directory == tmp_path / expected


def test_a_wrong_checksum_is_refused_until_the_repository_is_repaired():
    Path("wrong-checksum").touch()
    with pytest.raises(MissingError, match="checksum"):
        fetched()
    Path("wrong-checksum").unlink()
    assert fetched() == Path("remote.jar").read_bytes()


@pytest.mark.parametrize("is_pinned", [False, True])
@pytest.mark.parametrize("damage", [lambda jar: jar[:50], lambda jar: jar.replace(b"classes", b"flipped", 1)])
def test_a_damaged_jar_in_the_local_repository_is_downloaded_again(monkeypatch, damage, is_pinned):
    whole = Path("remote.jar").read_bytes()
    if is_pinned:
        Path("package/kafka.jar").write_bytes(whole)
        monkeypatch.setitem(jars.TESTED, UNTESTED, jars.digest(Path("package")))
    Path("local.jar").write_bytes(damage(whole))
    assert fetched() == whole


def test_other_jars_than_the_tested_ones_are_not_cached():
    with pytest.raises(MissingError):
        jars.kafka_jars(jars.DEFAULT)
    assert list(Path("cache/kafka").iterdir()) == []


def test_a_cache_that_cannot_be_created_is_reported():
    Path("cache").touch()
    with pytest.raises(MissingError, match="TIDEGAUGE_CACHE_DIR"):
        fetched()


def test_a_timeout_ends_maven_and_its_children(monkeypatch):
    program("mvn", SLOW)

    def time_out(process, timeout):
        eventually(Path("pids").exists)
        raise subprocess.TimeoutExpired(process.args, timeout)

    monkeypatch.setattr(subprocess.Popen, "communicate", time_out)
    with pytest.raises(MissingError, match="not finished"):
        fetched()
    eventually(lambda: all(has_ended(int(pid)) for pid in Path("pids").read_text().split()))
    assert list(Path("cache/kafka").iterdir()) == []


@pytest.mark.parametrize(
    ("slow", "call"),
    [
        ("mvn", "jars.kafka_jars('4.3.0')"),
        ("javac", "java._IN_MEMORY = 'temp'; java.running('Caches', java.Path()).__enter__()"),
    ],
)
def test_nothing_outlives_sigkill(slow, call):
    program(slow, SLOW)
    code = f"from tidegauge.checker.study.operations.conform import jars, java; {call}"
    with subprocess.Popen([sys.executable, "-c", code]) as tool:
        eventually(Path("pids").exists)
        assert list(Path().rglob("partial"))
        tool.kill()
    eventually(lambda: all(has_ended(int(pid)) for pid in Path("pids").read_text().split()))
    eventually(lambda: not [*Path().glob("cache/kafka/*"), *Path().glob("temp/*")])


def test_the_compiler_process_ends_when_its_parent_is_gone():
    command = [sys.executable, "-m", "tidegauge.checker.core.search.compile.toolchain", "", str(os.getppid())]
    with subprocess.Popen(command, stdin=subprocess.PIPE) as compiler:
        assert compiler.wait(60) == 1


class OneNode:
    version, format_arguments, _two_disks, _patch = UNTESTED, (), (), None

    def properties(self, *_, **__):
        return ""


def start_a_node():
    """The script ends at once, which `require_alive` reports with the reason from its log."""
    with workspace() as space:
        nodes = Nodes(OneNode(), [1], space, space.folder)
        try:
            nodes.start(1, {})
            eventually(nodes.require_alive)
        finally:
            nodes.close()


@pytest.mark.parametrize("variable", ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"])
def test_every_jvm_gets_the_user_s_options_except_those_that_clash(monkeypatch, variable):
    kept = '-XX:-UseContainerSupport -Dname="a -Xmx1g"'
    monkeypatch.setenv(variable, f"-XX:+UseG1GC -Xms8g {kept} '-javaagent:/a b.jar' -verbose:gc")
    with running("Caches", Path()) as ask:
        assert ask([]) == [1]
    program("java", JVM)
    with pytest.raises(LabError, match="status 0"):
        start_a_node()
    assert [line.strip("|") for line in Path("options").read_text().splitlines()] == [kept] * 4


@pytest.mark.parametrize("failing", ["javac", "java"])
def test_a_jvm_that_does_not_start_names_the_reason_and_the_variable(monkeypatch, failing):
    monkeypatch.setenv("JAVA_TOOL_OPTIONS", "-XX:Flags=file")
    program("javac", JVM if failing == "javac" else COMPILE)
    reason = "Multiple garbage collectors.*JAVA_TOOL_OPTIONS"
    with pytest.raises(MissingError, match=reason), running("Caches", Path()) as ask:
        ask([])
    with pytest.raises((MissingError, LabError), match=reason) as raised:
        start_a_node()
    assert "JDK 17" not in str(raised.value)


def test_a_warning_of_the_jvm_is_not_taken_for_an_answer():
    """As for -XX:+UseStringDeduplication with the serial collector. A JVM logs to standard output by default."""
    warn = (
        """case "$*" in *"-Xlog:disable -Xlog:all=warning:stderr"*) ;; *) echo '[0.001s][warning] disabled' ;; esac"""
    )
    program("java", f"{warn}; read -r _; echo '[1]'")
    with running("Caches", Path()) as ask:
        assert ask([]) == [1]


def test_missing_jars_are_not_blamed_on_the_jdk():
    program("javac", "echo 'error: cannot find symbol'; echo 'error: package kafka.tools does not exist'; exit 1")
    with pytest.raises(MissingError, match=f"Remove .*{UNTESTED}"):
        start_a_node()


def test_maven_keeps_the_user_s_options(monkeypatch):
    monkeypatch.setenv("JAVA_TOOL_OPTIONS", "-XX:+UseG1GC")
    program("mvn", JVM)
    with pytest.raises(MissingError, match="Multiple garbage collectors"):
        fetched()
