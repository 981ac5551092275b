"""Runs a cluster's engine in a process of its own.

An engine takes its process over: it prints, and installs signal handlers. If Ray's own processes die, it even exits
silently, with the exit code of a violation. So the coordinator talks to a proxy process, which has the engine:

    coordinator:  (3, "exchange", …)    ->  proxy:   the engine's references are kept under that number
    coordinator:  (4, "barrier", 3, …)  ->  proxy:   Reply(the members' responses)

Only requests that have a result get a response. A proxy whose coordinator is gone, for any reason, cleans up and exits.

The *engine* is the library that carries messages, which is Ray. The *coordinator* is the user's process, and the
*members* are the processes that search. A `part` is the name of a method of theirs.
"""

from __future__ import annotations

import importlib
import os
import shutil
import socket
import subprocess
import sys
import tempfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from multiprocessing.connection import Connection, Pipe
from typing import Any, Final, NamedTuple, Protocol

from tidegauge.checker._core.explore.cluster.coordinator import Cluster, Parcels
from tidegauge.checker._core.explore.cluster.member_config import MemberConfig
from tidegauge.model.errors import MissingError

# The requests that get no response.
UNANSWERED: Final = ("recruit", "exchange", "ask")
LOOK_UP_SECONDS: Final = 1.0
SECONDS_TO_LEAVE: Final = 20.0

#: The environment variable that names the directory for the engine's sockets.
SOCKETS_VARIABLE: Final = "TIDEGAUGE_SOCKET_DIR"
#: The path of a Unix socket may have 103 bytes on macOS (107 on Linux), and Ray appends up to 64.
LONGEST_SOCKET_FOLDER: Final = 103 - 64
#: On any system, this keeps Ray on loopback, where it needs no DNS to find its address. Ray reads it on import.
ON_LOOPBACK: Final = {"RAY_ENABLE_WINDOWS_OR_OSX_CLUSTER": "0"}


class Reply(NamedTuple):
    """A value, or what went wrong."""

    value: Any = None
    error: Exception | None = None


class Engine(Cluster, Protocol):
    """A cluster that can be used for one search after another."""

    def recruit(self, recruits: MemberConfig) -> None:
        """Start members for a search; they get ready while the caller begins it."""

    def join(self) -> None:
        """Wait until the members are ready."""


class ClusterProxy:
    """The coordinator's view of a cluster; see `Cluster`.

    A thread sends and receives, so that Ctrl-C or a limit interrupts only the waiting, and never a message.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._number = 0
        self._talking = ThreadPoolExecutor(1)
        self.members, self.threads = self._talking.submit(self._reply).result()

    def recruit(self, recruits: MemberConfig) -> Callable[[], ClusterProxy]:
        """Start members for a search. Returns a function that waits until they are ready."""
        self._tell("recruit", recruits)

        def joined() -> ClusterProxy:
            self._ask("join")
            return self

        return joined

    def exchange(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method whose results are for the other members. Does not wait."""
        return self._tell("exchange", part, given, parcels)

    def ask(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method whose result is for the coordinator. Does not wait."""
        return self._tell("ask", part, given, parcels)

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait for all members' results, or return None after `seconds`.

        The proxy is only asked to wait briefly, so that it notices if the coordinator is gone.
        """
        while True:
            replies: list[Any] | None = self._ask("barrier", results, LOOK_UP_SECONDS if seconds is None else seconds)
            if replies is not None or seconds is not None:
                return replies

    def mend(self) -> None:
        """Replace the members that are lost."""
        self._ask("mend")

    def _tell(self, *request: object) -> int:
        """Make a request, and return its number."""
        self._number += 1
        self._talking.submit(self._connection.send, (self._number, *request))
        return self._number

    def _ask(self, *request: object) -> Any:
        """Make a request, and wait for its result."""
        self._tell(*request)
        return self._talking.submit(self._reply).result()

    def _reply(self) -> Any:
        """Receive the next response. Raises the error that it carries, if any."""
        try:
            value, error = self._connection.recv()
        except (EOFError, ConnectionError) as gone:
            what = "lost the cluster: Ray's processes on this machine exited"
            raise MissingError(what, instead="If the search had --checkpoint, continue it with --resume") from gone
        if error is None:
            return value
        try:
            raise error
        finally:
            del error  # or a reference cycle would keep every frame of its traceback alive


def starts_cluster(where: str) -> bool:
    """Whether this is a request for a new cluster. Ray replaces `auto` with `RAY_ADDRESS`, which may say `local`."""
    if where.isdecimal():
        return int(where) > 0
    return (os.environ.get("RAY_ADDRESS") if where == "auto" else where) == "local"


@contextmanager
def carried(engine: str, where: str) -> Iterator[ClusterProxy]:
    """Run a cluster for the duration of a `with` block.

    `engine` is a module with a function `serve(connection, where)`. Its process has a session of its own, because a
    Ctrl-C for this process must not reach Ray.
    """
    ours, theirs = Pipe()
    folder = tempfile.mkdtemp(prefix="tidegauge-")  # for its temporary files; it may die before it removes them
    fits = len(os.fsencode(folder)) <= LONGEST_SOCKET_FOLDER
    sockets = folder if fits else tempfile.mkdtemp(prefix="tidegauge-", dir="/tmp")
    command = [sys.executable, "-c", f"from {__name__} import begin; begin()", engine, where, str(theirs.fileno())]
    inherited = os.environ | (ON_LOOPBACK if starts_cluster(where) else {})
    process = subprocess.Popen(
        command,
        env={**inherited, "PYTHONPATH": os.pathsep.join(sys.path), "TMPDIR": folder, SOCKETS_VARIABLE: sockets},
        pass_fds=[theirs.fileno()],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
    theirs.close()
    try:
        yield ClusterProxy(ours)
    finally:
        with socket.socket(fileno=ours.fileno()) as line:  # a thread may be listening still
            line.shutdown(socket.SHUT_RDWR)
            line.detach()
        with suppress(subprocess.TimeoutExpired):
            process.wait(SECONDS_TO_LEAVE)
        shutil.rmtree(folder, ignore_errors=True)
        shutil.rmtree(sockets, ignore_errors=True)


def begin() -> None:
    """The entry point of the proxy's process."""
    engine, where, file = sys.argv[1:]
    connection = Connection(int(file))
    with suppress(EOFError, ConnectionError):  # the coordinator is gone
        try:
            importlib.import_module(engine).serve(connection, where)
        except EOFError:
            raise
        except Exception as error:  # noqa: BLE001  # it is passed to the waiting caller
            connection.send(Reply(error=error))
        finally:
            shutil.rmtree(tempfile.gettempdir(), ignore_errors=True)
            shutil.rmtree(os.environ.get(SOCKETS_VARIABLE, ""), ignore_errors=True)


def answer(connection: Connection, engine: Engine) -> None:
    """Serve a coordinator's requests until it is gone (`EOFError`)."""
    references: dict[int, Parcels] = {}
    failed: Exception | None = None
    while True:
        number, request, *given = connection.recv()
        value = None
        try:
            match request:
                case "exchange" | "ask":
                    part, rest, parcels = given
                    references[number] = getattr(engine, request)(part, *rest, parcels=references.pop(parcels, None))
                case "barrier":
                    results, seconds = given
                    value = engine.barrier(references[results], seconds)
                    if value is not None:
                        del references[results]
                case _:  # recruit, join or mend, after which no earlier result is asked for
                    references.clear()
                    getattr(engine, request)(*given)
        except Exception as error:  # noqa: BLE001  # it is passed to the waiting caller, now or next time
            failed = failed or error
        if request not in UNANSWERED:
            connection.send(Reply(value, failed))
            failed = None
