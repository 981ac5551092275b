"""Runs Ray, the engine of a distributed search, in a proxy process apart from the user's process.

Ray takes its process over: it prints, and installs signal handlers. If Ray's own processes die, it even exits silently,
with the exit code that means a violated invariant. So the user's process, which coordinates the search, starts a proxy
with `carried`, and sends it numbered requests through a `ClusterProxy`:

    (3, "exchange", …)      the proxy calls the members, and stores Ray's futures under the number 3
    (4, "barrier", 3, …)    the proxy waits for those futures, and replies with their values

The members are the processes that search. In a request, `part` names a method of theirs, `given` has its arguments, and
`parcels` is the number of an earlier request whose results are further arguments.

Only requests that have a result get a reply. A proxy whose coordinator is gone, for any reason, cleans up and exits.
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

from tidegauge.checker.core.search.explore.cluster.coordinator import Cluster, Parcels
from tidegauge.checker.core.search.explore.cluster.member_config import MemberConfig
from tidegauge.model.errors import MissingError

# The requests that get no response.
UNANSWERED: Final = ("recruit", "exchange", "ask")
LOOK_UP_SECONDS: Final = 1.0  # how long the proxy waits for results in one request
SECONDS_TO_LEAVE: Final = 20.0  # how long the proxy may take to exit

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
    """The coordinator's end of the connection to the proxy. It implements `Cluster`.

    A thread sends and receives, so that Ctrl-C or a limit interrupts only the waiting, and never a message.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection
        self._request_number = 0
        self._io_thread = ThreadPoolExecutor(1)
        # The proxy's first message, which it sends unasked, has the size of the cluster.
        self.members, self.threads = self._io_thread.submit(self._receive_reply).result()

    def recruit(self, recruits: MemberConfig) -> Callable[[], ClusterProxy]:
        """Start members for a search. Return a function that waits until they are ready."""
        self._send_request("recruit", recruits)

        def wait_until_ready() -> ClusterProxy:
            self._send_and_wait("join")
            return self

        return wait_until_ready

    def exchange(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method whose results are for the other members. Do not wait."""
        return self._send_request("exchange", part, given, parcels)

    def ask(self, part: str, *given: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method whose result is for the coordinator. Do not wait."""
        return self._send_request("ask", part, given, parcels)

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait for all members' results, or return None after `seconds`.

        The proxy is only asked to wait briefly, so that it notices if the coordinator is gone.
        """
        while True:
            replies: list[Any] | None = self._send_and_wait(
                "barrier", results, LOOK_UP_SECONDS if seconds is None else seconds
            )
            if replies is not None or seconds is not None:
                return replies

    def mend(self) -> list[str] | None:
        """Replace the members that are lost, and return what was lost."""
        losses: list[str] | None = self._send_and_wait("mend")
        return losses

    def _send_request(self, *request: object) -> int:
        """Send a request without waiting, and return its number."""
        self._request_number += 1
        self._io_thread.submit(self._connection.send, (self._request_number, *request))
        return self._request_number

    def _send_and_wait(self, *request: object) -> Any:
        self._send_request(*request)
        return self._io_thread.submit(self._receive_reply).result()

    def _receive_reply(self) -> Any:
        """Receive the next response. Raise the error that it carries, if any."""
        try:
            value, error = self._connection.recv()
        except (EOFError, ConnectionError) as cause:
            message = "lost the cluster: Ray's processes on this machine exited"
            raise MissingError(message, instead="If the search had --checkpoint, continue it with --resume") from cause
        if error is None:
            return value
        try:
            raise error
        finally:
            del error  # or a reference cycle would keep every frame of its traceback alive


def starts_cluster(where: str) -> bool:
    """Return whether `where` asks for a new local cluster. Ray replaces `auto` with `RAY_ADDRESS`, which may be
    `local`.
    """
    if where.isdecimal():
        return int(where) > 0
    return (os.environ.get("RAY_ADDRESS") if where == "auto" else where) == "local"


@contextmanager
def carried(engine: str, where: str) -> Iterator[ClusterProxy]:
    """Start the proxy process, and yield the connection to it for the duration of a `with` block.

    `engine` names a module with a function `serve(connection, where)`, and `where` says which cluster to use. The
    process has a session of its own, because a Ctrl-C for this process must not reach Ray.
    """
    parent_end, child_end = Pipe()
    folder = tempfile.mkdtemp(prefix="tidegauge-")  # for its temporary files; it may die before it removes them
    is_short_enough = len(os.fsencode(folder)) <= LONGEST_SOCKET_FOLDER
    socket_folder = folder if is_short_enough else tempfile.mkdtemp(prefix="tidegauge-", dir="/tmp")
    arguments = [engine, where, str(child_end.fileno()), folder, socket_folder]
    command = [sys.executable, "-c", f"from {__name__} import begin; begin()", *arguments]
    environment = os.environ | (ON_LOOPBACK if starts_cluster(where) else {})
    process = subprocess.Popen(
        command,
        env={**environment, "PYTHONPATH": os.pathsep.join(sys.path), "TMPDIR": folder, SOCKETS_VARIABLE: socket_folder},
        pass_fds=[child_end.fileno()],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.DEVNULL,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    )
    child_end.close()
    try:
        yield ClusterProxy(parent_end)
    finally:
        # Shutting the socket down tells the proxy to exit. `detach` leaves the descriptor to `parent_end`.
        with socket.socket(fileno=parent_end.fileno()) as parent_socket:  # a thread may be listening still
            parent_socket.shutdown(socket.SHUT_RDWR)
            parent_socket.detach()
        with suppress(subprocess.TimeoutExpired):
            process.wait(SECONDS_TO_LEAVE)
        shutil.rmtree(folder, ignore_errors=True)
        shutil.rmtree(socket_folder, ignore_errors=True)


def begin() -> None:
    """The entry point of the proxy's process."""
    engine, where, descriptor, *private_folders = sys.argv[1:]
    connection = Connection(int(descriptor))
    with suppress(EOFError, ConnectionError):  # the coordinator is gone
        try:
            importlib.import_module(engine).serve(connection, where)
        except EOFError:
            raise
        except Exception as error:  # noqa: BLE001  # it is passed to the waiting caller
            connection.send(Reply(error=error))
        finally:
            # Do not ask `tempfile` for the folder. If `TMPDIR` is full or gone, it answers /tmp or the working folder.
            for folder in private_folders:
                shutil.rmtree(folder, ignore_errors=True)


def answer(connection: Connection, engine: Engine) -> None:
    """Serve a coordinator's requests until it is gone (`EOFError`)."""
    futures: dict[int, Parcels] = {}
    pending_error: Exception | None = None
    while True:
        number, request, *arguments = connection.recv()
        value = None
        try:
            match request:
                case "exchange" | "ask":
                    method, method_arguments, parcels = arguments
                    futures[number] = getattr(engine, request)(
                        method, *method_arguments, parcels=futures.pop(parcels, None)
                    )
                case "barrier":
                    results, seconds = arguments
                    value = engine.barrier(futures[results], seconds)
                    if value is not None:
                        del futures[results]
                case _:  # recruit, join or mend, after which no earlier result is asked for
                    futures.clear()
                    value = getattr(engine, request)(*arguments)
        except Exception as error:  # noqa: BLE001  # it is passed to the waiting caller, now or next time
            pending_error = pending_error or error
        if request not in UNANSWERED:
            connection.send(Reply(value, pending_error))
            pending_error = None
