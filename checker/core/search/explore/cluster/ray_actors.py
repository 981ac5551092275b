"""Runs the processes of a distributed search, its members, as Ray actors.

Ray starts the actors, carries their messages, and notices if an actor dies. This is the only module that imports Ray.
It runs in a proxy process (`proxy.py`), which calls `serve` and relays the requests of the coordinator, the user's
process.

An actor runs its calls in order. Its results stay in its host's object store, and go straight to the member that needs
them, so this process holds only references. In a request, `part` names a method of `Member`, and `parcels` are the
references to what the members have produced for each other.
"""

from __future__ import annotations

import contextlib
import os
import secrets
import socket
import tempfile
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from multiprocessing.connection import Connection
from pathlib import Path
from typing import Any, Final

import numpy as np
import ray
from ray.exceptions import RayError, RayTaskError
from ray.util.scheduling_strategies import NodeAffinitySchedulingStrategy

from tidegauge.checker.base.cache import DIRECTORY_VARIABLE, user_cache
from tidegauge.checker.core.search.explore.cluster.coordinator import MemberLostError, Parcels
from tidegauge.checker.core.search.explore.cluster.member import Member
from tidegauge.checker.core.search.explore.cluster.member_config import MemberConfig
from tidegauge.checker.core.search.explore.cluster.proxy import SOCKETS_VARIABLE, Reply, answer, starts_cluster
from tidegauge.model.errors import MissingError

STORE_BYTES: Final = 300 * 2**20
"""The size of the object store of a cluster that we start, for data in transit; in /dev/shm."""

#: The first version of Ray that authenticates local clusters by default.
OLDEST_RAY: Final = (2, 59)

SECONDS_TO_JOIN: Final = 300.0
SECONDS_TO_ANSWER: Final = 30.0
SECONDS_TO_LEAVE: Final = 5.0


class _MemberActor:
    """The Ray actor that holds a `Member`. It is reused for one search after another."""

    def __init__(self) -> None:
        self._config: MemberConfig | None = None
        self._member: Member | None = None

    def join(self, config: MemberConfig, number: int, members_on_host: int, replacing: bool) -> None:
        """Become member `number` of a search, leaving any earlier search."""
        self.leave()
        self._config = config
        self._member = config.member(number, members_on_host, replacing=replacing)

    def do(self, part: str, *arguments: Any) -> Any:
        """Call the member's method named `part`."""
        return getattr(self._member, part)(*arguments)

    def exchange(self, part: str, *arguments: Any) -> Any:
        """Like `do`, for a result with an item for each member. Ray wants a single item without its tuple."""
        results = self.do(part, *arguments)
        return results if len(results) > 1 else results[0]

    def leave(self) -> None:
        """Stop being a member, and remove temporary files."""
        self._member = None
        if self._config is not None:
            self._config.tidy()


@dataclass(frozen=True, slots=True)
class _Node:
    """A host of the cluster, with Ray's node ID and its network address."""

    node: str
    address: str


class RayCluster:
    """The members of a search as Ray actors. It implements the interface `proxy.Engine`."""

    def __init__(self, nodes: Sequence[_Node], threads: int) -> None:
        """Create an actor for each entry of `nodes`. It becomes a member when a search recruits it."""
        self.members = len(nodes)
        self.threads = threads
        self._nodes = nodes
        self._live_hosts = list(dict.fromkeys(nodes))
        self._actors = [self._start_actor(number, cores=threads) for number in range(self.members)]
        self._config: MemberConfig | None = None

    def recruit(self, recruits: MemberConfig) -> None:
        """Start to make the actors members of a search. Those that are in another search leave it."""
        self._config = recruits
        self._join_calls = self._start_joining(range(self.members), replacing=False)

    def join(self) -> None:
        """Wait until the members are ready. An actor that dies meanwhile is lost, which the next request reveals."""
        # `ray.wait` returns the calls that are finished, and then those that are not.
        if ray.wait(self._join_calls, num_returns=len(self._join_calls), timeout=SECONDS_TO_JOIN)[1]:
            message = f"the cluster had no free resources for {SECONDS_TO_JOIN:.0f} seconds"
            raise MissingError(message, instead="Check it with `ray status`")
        with contextlib.suppress(MemberLostError):
            self.barrier(self._join_calls)

    def _start_joining(self, numbers: Iterable[int], replacing: bool) -> list[Any]:
        hosts = [node.address for node in self._nodes]
        return [
            self._actors[number].join.remote(self._config, number, hosts.count(hosts[number]), replacing)
            for number in numbers
        ]

    def _start_actor(self, number: int, cores: int) -> Any:
        """Start the actor for a member on its host, or on another host if that is gone."""
        strategy = NodeAffinitySchedulingStrategy(node_id=self._nodes[number].node, soft=True)
        # Ray must not restart an actor by itself, since all members have to roll back together.
        actor_class = ray.remote(_MemberActor).options(num_cpus=cores, scheduling_strategy=strategy, max_restarts=0)
        return actor_class.remote()

    def exchange(self, part: str, *arguments: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method that returns a parcel for each member. Do not wait."""
        references_by_actor = self._call_actors("exchange", self.members, part, arguments, parcels)
        return [references if isinstance(references, list) else [references] for references in references_by_actor]

    def ask(self, part: str, *arguments: object, parcels: Parcels = None) -> Parcels:
        """Have every member call a method whose result is for the coordinator. Do not wait."""
        return self._call_actors("do", 1, part, arguments, parcels)

    def _call_actors(
        self, method: str, return_count: int, part: str, arguments: Sequence[object], parcels: Parcels
    ) -> list[Any]:
        """Call a method on every actor, and return each one's references. Arrays are sent only once to each host."""
        remote_arguments = [
            ray.put(argument) if isinstance(argument, np.ndarray) else argument for argument in arguments
        ]
        # `parcels` has a row for each sender, so each receiver gets a column.
        columns = zip(*parcels, strict=True) if parcels else [()] * self.members
        return [
            getattr(actor, method).options(num_returns=return_count).remote(part, *remote_arguments, *column)
            for actor, column in zip(self._actors, columns, strict=True)
        ]

    def barrier(self, results: Parcels, seconds: float | None = None) -> list[Any] | None:
        """Wait for all members' results, or return None after `seconds`. Raise `MemberLostError` if one has died."""
        try:
            if ray.wait(results, num_returns=len(results), timeout=seconds)[1]:  # some are not finished
                return None
            values: list[Any] = ray.get(results)
        except RayTaskError as error:
            # If the cause is Ray's own error, the call's input came from a dead member. Other causes are the member's.
            if isinstance(error.cause, RayError):
                raise MemberLostError(_first_line(error.cause)) from None
            raise error.cause from None
        except RayError as error:
            raise MemberLostError(_first_line(error)) from None
        return values

    def mend(self) -> list[str]:
        """Replace the members that are lost or do not respond for a long time, and name them and any lost hosts."""
        # `marks` only lists a member's checkpoints, and so serves as a harmless ping.
        pings = [actor.do.remote("marks") for actor in self._actors]
        ray.wait(pings, num_returns=len(pings), timeout=SECONDS_TO_ANSWER)
        lost_members = [number for number, ping in enumerate(pings) if not self._is_alive(ping)]
        for number in lost_members:
            ray.kill(self._actors[number])
            self._actors[number] = self._start_actor(number, cores=0)  # its new host may have no free core
        if lost_members:
            self._join_calls = self._start_joining(lost_members, replacing=True)
            self.join()
        live_nodes = {node["NodeID"] for node in ray.nodes() if node["Alive"]}
        lost_hosts = [f"the host {node.address}" for node in self._live_hosts if node.node not in live_nodes]
        self._live_hosts = [node for node in self._live_hosts if node.node in live_nodes]
        return [*lost_hosts, *(f"member {number}" for number in lost_members)]

    def _is_alive(self, ping: Any) -> bool:
        """Return whether a member has responded to a request, even if with an error of its own."""
        try:
            ray.get(ping, timeout=0)
        except RayTaskError as error:
            return not isinstance(error.cause, RayError)
        except RayError:
            return False
        return True

    def leave(self) -> None:
        """Have all members remove their temporary files, and then kill the actors."""
        leave_calls = [actor.leave.remote() for actor in self._actors]
        ray.wait(leave_calls, num_returns=len(leave_calls), timeout=SECONDS_TO_LEAVE)
        for actor in self._actors:
            ray.kill(actor)


def serve(connection: Connection, where: str) -> None:
    """Connect to a cluster, and serve the coordinator's requests; see `proxy.py`."""
    with _open_cluster(where) as cluster:
        connection.send(Reply((cluster.members, cluster.threads)))
        answer(connection, cluster)


@contextlib.contextmanager
def _open_cluster(where: str) -> Iterator[RayCluster]:
    """Connect to a cluster for the duration of a `with` block. Raise `MissingError` if there is none.

    An address, or `auto`, uses a running cluster, with a member on each host. A number starts a cluster here with that
    many members, and `local` starts one with a single member that has every core.
    """
    local_members = int(where) if where.isdecimal() else 0
    try:
        _connect(where, local_members)
        cluster = RayCluster(*_choose_nodes(local_members))
        try:
            yield cluster
        finally:
            cluster.leave()
    finally:
        ray.shutdown()


def _connect(where: str, local_members: int) -> None:
    """Connect to Ray, or start it here. `local_members` is how many to start, or 0 if no number was given."""
    local_settings: dict[str, Any] = {}
    if starts_cluster(where):
        if tuple(map(int, ray.__version__.split(".")[:2])) < OLDEST_RAY:
            message = f"Ray {ray.__version__} would start a cluster without authentication"
            raise MissingError(message, instead="Upgrade it: pip install 'ray[client]>=2.59'")
        local_settings = {
            "num_cpus": local_members or None,
            "object_store_memory": STORE_BYTES,
            "include_dashboard": False,
        }
        local_settings["_temp_dir"] = os.environ.get(SOCKETS_VARIABLE) or tempfile.gettempdir()
        os.environ["RAY_AUTH_TOKEN"] = secrets.token_hex(32)  # else Ray makes one, and leaves it in the user's home
        os.environ.setdefault("RAY_worker_niceness", "0")  # else whatever else runs here comes first
        os.environ.update(private_home(Path(tempfile.mkdtemp())))
    try:
        _require_listener(where)
        ray.init(address="local" if local_settings else where, **local_settings)
    except (ConnectionError, OSError, RuntimeError, ValueError, RayError) as error:
        message = "Ray cannot be started here" if local_settings else f"the Ray cluster {where} cannot be used"
        raise MissingError(f"{message}: {_first_line(error)}") from error


def private_home(folder: Path) -> dict[str, str]:
    """Return the environment for local nodes that contact nothing else.

    Even with usage statistics off, Ray 2.61 queries the cloud providers' metadata addresses unless it finds the file
    that this writes in its home directory.
    """
    (folder / "ray_bootstrap_config.yaml").write_text("{}\n", encoding="utf-8")
    cache = user_cache().directory or folder
    return {
        "HOME": str(folder),
        DIRECTORY_VARIABLE: str(cache),
        "RAY_USAGE_STATS_ENABLED": "0",
        "RAY_USAGE_STATS_REPORT_URL": "",  # else a head that `ray.init` did not start reports that they are off
        "TPU_VISIBLE_CHIPS": "",  # else a node with TPUs asks Google's metadata server about them
    }


def _require_listener(where: str) -> None:
    """Raise `OSError` if nothing listens at an address; Ray would try for minutes."""
    host, _, port = where.removeprefix("ray://").rpartition(":")
    if host and port.isdecimal():
        socket.create_connection((host, int(port)), SECONDS_TO_ANSWER).close()


def _choose_nodes(local_members: int) -> tuple[list[_Node], int]:
    """Return the host of each member, always in the same order, and the number of threads that every member has."""
    nodes = [node for node in ray.nodes() if node["Alive"] and node["Resources"].get("CPU", 0) >= 1]
    if not nodes:
        raise MissingError("no node of the cluster has a CPU")
    nodes.sort(key=lambda node: (node["NodeManagerAddress"], node["NodeManagerPort"]))
    member_nodes = [_Node(node["NodeID"], node["NodeManagerAddress"]) for node in nodes]
    return (
        (member_nodes * local_members, 1)
        if local_members
        else (member_nodes, min(int(node["Resources"]["CPU"]) for node in nodes))
    )


def _first_line(error: BaseException) -> str:
    return next(iter(str(error).strip().splitlines()), type(error).__name__)
