"""Starts, pauses and kills the JVMs of the controller and the brokers for `tidegauge lab`, and manages their files.

To start faster, the JVMs share an archive of loaded classes (class data sharing), which an earlier run has saved. Nodes
that `settings._patch` names load the user's classes in place of Kafka's. Every process inherits the lease of the
temporary workspace, a file descriptor that marks the folder as in use.
"""

from __future__ import annotations

import contextlib
import hashlib
import os
import re
import shutil
import socket
import subprocess
import sys
import zipfile
from collections.abc import Iterable, Mapping, Sequence
from pathlib import Path
from typing import Final

from tidegauge.checker.base.files import replace_file
from tidegauge.checker.study.operations.children import Workspace, run_guarded
from tidegauge.checker.study.operations.conform.jars import kafka_jars
from tidegauge.checker.study.operations.jvm import failed_to_start, failure_reason, jvm_environment
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, HOST, Settings, node_name
from tidegauge.model.errors import ExitCode, MissingError, TidegaugeError

#: Without performance data, a killed JVM leaves nothing in /tmp/hsperfdata_*.
_JVM_OPTIONS: Final = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Xms64m", "-Xmx256m")
_SOURCES: Final = tuple(
    Path(__file__).with_name(name) for name in ("Node.java", "Reader.java", "StaticLoggerBinder.java")
)
_CLUSTER_ID: Final = "dGlkZWdhdWdlLWxhYi0wMQ"
_ARCHIVE_SECONDS: Final = 120
#: A stopped JVM cannot notice that tidegauge has ended, so a shell resumes it when its own input closes.
_PAUSE_SCRIPT: Final = 'kill -STOP "$0"; echo; read -r _; kill -CONT "$0"'


class LabError(TidegaugeError):
    """The cluster could not be driven. This says nothing about the trace."""

    exit_code = ExitCode.INCONCLUSIVE


def find_jdk() -> tuple[str, str]:
    """The paths of java and javac. Raises `MissingError`."""
    java = shutil.which("java")
    javac = shutil.which("javac")
    if java is None or javac is None:
        raise MissingError("lab needs a Java JDK, version 17 or later, on the PATH")
    return str(Path(java).absolute()), str(Path(javac).absolute())  # they are run in other directories


class Nodes:
    """Starts and kills nodes, whose files are in `folder`. `ports` are the ports they listen on."""

    def __init__(self, settings: Settings, brokers: Iterable[int], space: Workspace, folder: Path) -> None:
        self.folder = folder
        self._settings = settings
        self._space = space
        self._java, javac = find_jdk()
        jars = kafka_jars(settings.version).resolve()
        launcher = _build_launcher(javac, jars, space)
        self._classpath = os.pathsep.join(map(str, (launcher, *sorted(jars.glob("*.jar")))))
        self._archive = launcher.with_suffix(".jsa")
        self._patched: list[int] = []
        if settings._patch:
            self._patched = list(settings._patch.nodes.values())
            settings._patch.install(jars, space.folder / "patch")
        self._processes: dict[int, subprocess.Popen[bytes]] = {}
        self._pausers: dict[int, subprocess.Popen[bytes]] = {}
        self._stopping: set[int] = set()
        self._port_reservations = {node: _reserve_port() for node in (CONTROLLER, *brokers)}
        self.ports: dict[int, int] = {
            node: reservation.getsockname()[1] for node, reservation in self._port_reservations.items()
        }
        self._disks = {node: [self.directory(node)] for node in self.ports}  # each node's log.dirs
        for node in settings._two_disks:
            self._disks[node] = [folder / f"{node_name(node)}-disk-{number}" for number in (1, 2)]

    def directory(self, node: int) -> Path:
        return self.folder / node_name(node)

    def is_up(self, node: int) -> bool:
        return node in self._processes

    def start(self, node: int, advertised: Mapping[int, int]) -> None:
        """Launch the node, formatting the directories that do not exist yet. Does not wait for it."""
        directory = self.directory(node)
        properties = directory.with_suffix(".properties")
        disks = [disk.name for disk in self._disks[node]]
        text = self._settings.properties(node, self.ports[node], advertised, _disks=disks)
        properties.write_text(text, encoding="ascii")
        archive_option = f"-XX:SharedArchiveFile={self._archive}"
        if not self._archive.exists() and node == 1 and _has_base_archive(self._java):
            archive_option = f"-XX:ArchiveClassesAtExit={self._space.folder / self._archive.name}"
        command = self._command(archive_option, "Node", properties.name)
        if node in self._patched:  # the archive is of the released classes
            command = self._command("-Xshare:auto", "Node", properties.name)
            classpath_index = command.index(self._classpath)
            command[classpath_index] = os.pathsep.join([str(self._space.folder / "patch"), self._classpath])
        if not all(disk.exists() for disk in self._disks[node]):
            command += ["format", "-t", _CLUSTER_ID, "-c", properties.name, *self._settings.format_arguments]
            command += ["--ignore-formatted"]
        if sys.platform != "linux":  # only Linux lets the node bind a port that is still reserved
            self._port_reservations[node].close()
        self._processes[node] = self._spawn(command, directory.with_suffix(".log"))

    def _output(self, node: int) -> str:
        return self.directory(node).with_suffix(".log").read_text("utf-8", "replace")

    def _start_consumer(self, arguments: Sequence[str]) -> subprocess.Popen[bytes]:
        command = self._command(f"-XX:SharedArchiveFile={self._archive}", "Reader", *arguments)
        return self._spawn(command, self.folder / "consumer.log", subprocess.PIPE)

    def _command(self, archive_option: str, program: str, *arguments: str) -> list[str]:
        options = [*_JVM_OPTIONS, archive_option, "-Xlog:disable", f"-Djava.io.tmpdir={self._space.folder}"]
        return [self._java, *options, "-cp", self._classpath, f"tidegauge.{program}", *arguments]

    def _spawn(self, command: Sequence[str], log_file: Path, stdout: int | None = None) -> subprocess.Popen[bytes]:
        with log_file.open("ab") as log:
            return subprocess.Popen(
                command,
                bufsize=0,
                cwd=self.folder,
                env=jvm_environment(),
                stdin=subprocess.PIPE,
                stdout=log if stdout is None else stdout,
                stderr=log,
                pass_fds=[self._space.lease],
                start_new_session=True,
            )

    def kill(self, node: int) -> None:
        if node in self._pausers:
            self._resume(node)
        with self._processes[node] as process:
            process.kill()
        del self._processes[node]
        self._stopping.discard(node)

    def _pause(self, node: int) -> None:
        command = ["/bin/sh", "-c", _PAUSE_SCRIPT, str(self._processes[node].pid)]
        shell = self._pausers[node] = self._spawn(command, self.directory(node).with_suffix(".log"), subprocess.PIPE)
        assert shell.stdout is not None
        shell.stdout.readline()

    def _resume(self, node: int) -> None:
        self._pausers.pop(node).communicate()

    def _terminate(self, node: int) -> None:
        """Begin a controlled shutdown. The node counts as up until `kill` is called."""
        self._stopping.add(node)
        self._processes[node].terminate()

    def _has_exited(self, node: int) -> bool:
        return self._processes[node].poll() is not None

    def _is_running(self, node: int) -> bool:
        return self.is_up(node) and node not in self._pausers and node not in self._stopping

    def require_alive(self) -> None:
        """Raise `LabError` if a node has exited by itself."""
        for node, process in self._processes.items():
            if process.poll() is not None and node not in self._stopping:
                log = self._output(node)
                errors = (line for line in reversed(log.splitlines()) if "Exception" in line or "Error" in line)
                reason = failure_reason(log) if failed_to_start(log) else next(errors, "")
                raise LabError(f"{node_name(node)} exited with status {process.returncode}", why=reason[:300])

    def _require_linked(self) -> None:
        """Raise `UsageError` if a patched node has logged that its classes do not fit together."""
        for node in self._patched:
            if self._settings._patch and self.directory(node).with_suffix(".log").exists():
                self._settings._patch.require_linked(self._output(node))

    def save_class_archive(self) -> None:
        """Stop the cluster, and cache the classes that broker 1 has loaded so that later JVMs start faster."""
        for node in self._processes.keys() - {1}:
            self.kill(node)
        with contextlib.suppress(OSError, subprocess.TimeoutExpired):
            self._processes[1].communicate(timeout=_ARCHIVE_SECONDS)
            if self._processes[1].returncode == 0:
                replace_file(self._archive, (self._space.folder / self._archive.name).read_bytes())

    def close(self) -> None:
        for node in list(self._processes):
            self.kill(node)
        for reservation in self._port_reservations.values():
            reservation.close()


def _reserve_port() -> socket.socket:
    """A bound socket that does not listen keeps the port from being handed out while its node is down."""
    reserved = socket.socket()
    reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reserved.bind((HOST, 0))
    return reserved


def _has_base_archive(java: str) -> bool:
    """Without the JDK's own class archive, a JVM that is asked to extend it refuses to start."""
    return (Path(java).resolve().parent.parent / "lib" / "server" / "classes.jsa").exists()


def _build_launcher(javac: str, jars: Path, workspace: Workspace) -> Path:
    """The jar of this package's Java classes, cached for each JDK and Kafka version."""
    jdk = f"{Path(javac).resolve()} {Path(javac).stat().st_mtime_ns}"
    key = hashlib.sha256(b"".join([os.fsencode(jdk), *(source.read_bytes() for source in _SOURCES)])).hexdigest()[:12]
    launcher = jars.with_name(f"{jars.name}-lab-{key}.jar")
    if launcher.exists():
        return launcher
    classes = workspace.folder / "classes"
    new_jar = workspace.folder / launcher.name
    command = [javac, *(f"-J{option}" for option in _JVM_OPTIONS), "-proc:none", "-d", str(classes), "-cp", f"{jars}/*"]
    status, output = run_guarded([*command, *map(str, _SOURCES)], workspace, jvm_environment())
    if status and failed_to_start(output):
        raise MissingError("javac's JVM does not start", why=failure_reason(output))
    if status:
        # With a JDK that is too old, classes cannot be read. If a package is missing, so is a jar.
        missing = re.search(r"package kafka\S* does not exist", output)
        why, instead = (missing[0], f"Remove {jars}") if missing else (failure_reason(output), "Use JDK 17 or later")
        raise MissingError(f"javac cannot compile against Kafka {jars.name}", why=why, instead=instead)
    with zipfile.ZipFile(new_jar, "w") as jar:
        for file in sorted(classes.rglob("*.class")):
            jar.write(file, file.relative_to(classes))
    replace_file(launcher, new_jar.read_bytes())
    return launcher
