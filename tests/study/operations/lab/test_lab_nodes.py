"""No process of `lab` outlives it. A shell that ends with its input, as the JVMs do, stands in for Java."""

from __future__ import annotations

import contextlib
import signal
import subprocess
import sys
import time

import psutil
import pytest

PROGRAM = """
import contextlib, sys
from pathlib import Path
from tidegauge.checker.study.operations.lab import nodes
from tidegauge.checker.study.operations.lab.consumer import JavaConsumer
from tidegauge.checker.study.operations.lab.settings import Settings
from tidegauge.checker.study.operations.lab.workspace import workspace
from unittest.mock import Mock

nodes.find_jdk = lambda: ("java", "javac")
nodes.kafka_jars = lambda _: Mock(resolve=Path.cwd)
nodes._build_launcher = lambda *_: Path("launcher.jar")
nodes.Nodes._command = lambda *_: ["/bin/sh", "-c", "read -r _"]
settings = Settings("4.3.1", {}, {}, False)
with workspace() as space, contextlib.closing(nodes.Nodes(settings, [1], space, space.folder)) as cluster:
    cluster.start(1, cluster.ports)
    with contextlib.closing(JavaConsumer(cluster, [1], "none")):
        cluster._pause(1)
        print(flush=True)
        sys.stdin.read()
"""


def has_exited(process):
    with contextlib.suppress(psutil.NoSuchProcess):
        return process.status() == psutil.STATUS_ZOMBIE
    return True


@pytest.mark.parametrize("number", [signal.SIGINT, signal.SIGTERM, signal.SIGKILL])
def test_a_paused_node_and_the_consumer_end_with_lab(number, tmp_path, monkeypatch):
    monkeypatch.setenv("TMPDIR", str(tmp_path))
    handler = "import signal; signal.signal(signal.SIGINT, signal.default_int_handler)"  # a background job ignores it
    pipe = subprocess.PIPE
    with subprocess.Popen([sys.executable, "-c", handler + PROGRAM], stdin=pipe, stdout=pipe, cwd=tmp_path) as tool:
        assert tool.stdout.readline() == b"\n"
        children = psutil.Process(tool.pid).children()
        deadline = time.monotonic() + 120
        while not any(each.status() == psutil.STATUS_STOPPED for each in children):
            assert time.monotonic() < deadline
            time.sleep(0.05)
        tool.send_signal(number)
        tool.wait()
    while any(tmp_path.iterdir()) or not all(map(has_exited, children)):
        assert time.monotonic() < deadline
        time.sleep(0.05)
