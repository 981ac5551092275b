"""`disk` on real clusters: those that `lab` has led into a loss, and those that follow the printed plan."""

import contextlib
import json
import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import time
from functools import cache
from pathlib import Path

import psutil
import pytest
from command_line import tidegauge
from disk_cases import printed_commands
from forced_losses import LOSSES, capture, require_kept_throughout
from kafka_sources import fetched, jars
from stopped_losses import STAGES, cluster, lead_into_loss, lose_tail

from tidegauge.checker.study.operations.disk.batches import batches
from tidegauge.checker.study.operations.disk.text_files import offsets_by_partition
from tidegauge.checker.study.operations.lab.nodes import find_jdk
from tidegauge.checker.study.operations.lab.settings import CONTROLLER, HOST
from tidegauge.model.errors import MissingError

pytestmark = pytest.mark.kafka

PATIENCE = 600
NODES = {"controller": 100, "broker-1": 1, "broker-2": 2}
TOOLS = {
    "storage": "kafka.tools.StorageTool",
    "topics": "org.apache.kafka.tools.TopicCommand",
    "broker-api-versions": "org.apache.kafka.tools.BrokerApiVersionsCommand",
    "leader-election": "org.apache.kafka.tools.LeaderElectionCommand",
}


@pytest.fixture(autouse=True)
def _needs_java():
    try:
        find_jdk()
    except MissingError as error:
        pytest.skip(str(error))
    jars()


@pytest.mark.outside_ci(except_for=["re-election"])
@pytest.mark.slow
@pytest.mark.parametrize("loss", LOSSES)
def test_the_last_copy_of_a_lost_record_is_backed_up(loss, tmp_path):
    capture(loss, tmp_path / loss)
    require_kept_throughout(tmp_path / loss)


def wait_until(condition):
    deadline = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.5)


def shell(command):
    ended = subprocess.run(["bash", "-c", command], capture_output=True, text=True, timeout=PATIENCE)
    assert ended.returncode == 0, (command, ended.stdout, ended.stderr)
    return ended.stdout


def install_scripts():
    """Maven has the classes that Kafka's scripts run, but not the scripts."""
    tools = fetched(f"org.apache.kafka:kafka-tools:{jars().name}")
    options = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m"
    java = f"java {options} -cp {shlex.quote(f'{jars()}/*:{tools}')}"
    scripts = {name: f'exec {java} {main} "$@"' for name, main in TOOLS.items()}
    scripts["server-start"] = f'{java} kafka.Kafka "$2" >> "$2.log" 2>&1 &\necho $! > "$2.pid"'
    Path("bin").mkdir()
    for name, text in scripts.items():
        (file := Path(f"bin/kafka-{name}.sh")).write_text(f"#!/bin/sh\n{text}\n")
        file.chmod(0o755)


def configure(ports):
    for name, node in NODES.items():
        role, listener = ("controller", "CONTROLLER") if name == "controller" else ("broker", "PLAINTEXT")
        settings = {
            "process.roles": role,
            "node.id": node,
            "log.dirs": f"data/{name}",
            "listeners": f"{listener}://127.0.0.1:{ports[name]}",
            "advertised.listeners": f"{listener}://127.0.0.1:{ports[name]}",
            "controller.listener.names": "CONTROLLER",
            "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "controller.quorum.voters": f"100@127.0.0.1:{ports['controller']}",
            "controlled.shutdown.enable": "false",
            "initial.broker.registration.timeout.ms": PATIENCE * 1000,
            "broker.session.timeout.ms": 20_000,
            "min.insync.replicas": 2,
        }
        Path(f"{name}.properties").write_text("".join(f"{key}={value}\n" for key, value in settings.items()))
        feature = "eligible.leader.replicas.version=0"
        shell(f"kafka-storage.sh format -t dGlkZWdhdWdlLWRpc2stMQ -c {name}.properties --feature {feature}")


def stop(name, *, cleanly=False):
    file = Path(f"{name}.properties.pid")
    with contextlib.suppress(FileNotFoundError, psutil.NoSuchProcess):
        process = psutil.Process(int(file.read_text()))
        file.unlink()
        (process.terminate if cleanly else process.kill)()
        wait_until(lambda: process.status() == psutil.STATUS_ZOMBIE)


@pytest.fixture
def addresses(tmp_path, monkeypatch):
    """Of the brokers of a running cluster in the current directory."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}{os.pathsep}{os.environ['PATH']}")
    with contextlib.ExitStack() as stack:
        ports = {}
        for name in NODES:
            reserved = stack.enter_context(socket.socket())
            reserved.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            reserved.bind(("127.0.0.1", 0))
            ports[name] = reserved.getsockname()[1]
            if sys.platform != "linux":  # only Linux lets the node bind a port that is still reserved
                reserved.close()
            stack.callback(stop, name)
        install_scripts()
        configure(ports)
        for name in NODES:
            shell(f"kafka-server-start.sh -daemon {name}.properties")
        yield {node: f"127.0.0.1:{ports[name]}" for name, node in NODES.items()}


def produce(address, count):
    """The acknowledged values of each partition."""
    from kafka import KafkaProducer

    sent = {0: [], 1: []}
    with contextlib.closing(KafkaProducer(bootstrap_servers=address, acks="all")) as producer:
        for number in range(2 * count):
            value = f"{number:04}".encode() * 100
            producer.send("orders", value, partition=number % 2).get(PATIENCE)
            sent[number % 2].append(value)
    return sent


def consume(address, partition, count):
    from kafka import KafkaConsumer, TopicPartition

    with contextlib.closing(KafkaConsumer(bootstrap_servers=address, consumer_timeout_ms=PATIENCE * 1000)) as consumer:
        consumer.assign([TopicPartition("orders", partition)])
        consumer.seek(TopicPartition("orders", partition), 0)
        return [next(consumer).value for _ in range(count)]


def follow(output, address):
    for command in printed_commands(output):
        if command.startswith("tidegauge"):
            wait_until(lambda command=command: is_ready(shlex.split(command.replace("\\\n", ""))[1:]))
        elif "--under-replicated-partitions" in command:
            wait_until(lambda command=command: not shell(command.replace("HOST:PORT", address)))
        else:
            shell(command.replace("HOST:PORT", address))


def is_ready(arguments):
    """No copy is left to make, and a running controller has fenced every broker."""
    plan = json.loads(tidegauge(*arguments, "--json", "-").out)
    assert (plan["exit_code"], plan["repair"]) == (0, None)
    return not (Path("controller.properties.pid").exists() and plan["plan"]["unfenced_brokers"])


@pytest.mark.outside_ci
def test_a_plan_with_copies_loses_nothing(addresses):
    """Each broker loses the tail of another partition. Broker 1 is killed, and broker 2 stops cleanly."""
    topics = f"kafka-topics.sh --bootstrap-server {addresses[1]}"
    for broker in (1, 2):
        shell(f"until kafka-broker-api-versions.sh --bootstrap-server {addresses[broker]}; do sleep 1; done")
    shell(f"{topics} --create --topic orders --replica-assignment 1:2,2:1")
    sent = produce(addresses[1], 50)
    marks = [Path(f"data/broker-{broker}/replication-offset-checkpoint") for broker in (1, 2)]
    wait_until(lambda: all(offsets_by_partition(each) == {"orders-0": 50, "orders-1": 50} for each in marks))
    stop("controller")
    stop("broker-1")
    stop("broker-2", cleanly=True)
    assert Path("data/broker-2/.kafka_cleanshutdown").exists()
    segments = {at: Path(f"data/broker-{at[0]}/orders-{at[1]}/{0:020}.log") for at in ((1, 0), (1, 1), (2, 0), (2, 1))}
    for at in ((1, 0), (2, 1)):
        os.truncate(segments[at], sum(each.size for each in batches(segments[at]) if each.base_offset < 30))
    with segments[1, 1].open("ab") as file:
        file.write(b"an incomplete batch")

    arguments = "disk", "data", "--config", "controller.properties"
    document = json.loads(tidegauge(*arguments, "--json", "-").out)
    assert (len(document["plan"]["losses"]), len(document["repair"]["copies"])) == (1, 2)
    follow(tidegauge(*arguments).out, addresses[1])
    assert {number: consume(addresses[1], number, 50) for number in sent} == sent
    more = produce(addresses[1], 1)  # both replicas must accept these
    assert all(consume(addresses[2], number, 51) == sent[number] + more[number] for number in sent)
    assert all(segments[1, number].read_bytes() == segments[2, number].read_bytes() for number in sent)


# Clusters that were stopped just before a loss


@pytest.fixture(scope="module")
def staged(tmp_path_factory):
    """Each cluster's folder and acknowledged records, made on first use."""

    @cache
    def stage(name):
        folder = tmp_path_factory.mktemp(name)
        return folder, lead_into_loss(name, folder)

    return stage


@pytest.fixture
def stopped(request, staged, tmp_path, monkeypatch):
    """A copy of a cluster in `data`, with no node running, and its acknowledged records."""
    folder, acknowledged = staged(request.param)
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PATH", f"{tmp_path / 'bin'}{os.pathsep}{os.environ['PATH']}")
    install_scripts()
    shutil.copytree(folder, "data")
    with cluster(request.param, tmp_path / "data") as run:
        yield run, acknowledged


DISK = "disk", "data", "--config", "data/controller.properties"


def document():
    return json.loads(tidegauge(*DISK, "--json", "-").out)


def follow_in_lab(run):
    """Runs the printed commands, except that `lab` stands in for kafka-server-start.sh. Returns the records read."""
    nodes, address = run._nodes, ""
    for command in printed_commands(tidegauge(*DISK).out):
        if started := re.fullmatch(r"kafka-server-start.sh -daemon (?:controller|broker-(\d)).properties", command):
            node = int(started[1] or CONTROLLER)
            if not nodes.is_up(node):  # the plan starts the controllers "unless they are running"
                nodes.start(node, nodes.ports)
            address = address or (started[1] and f"{HOST}:{nodes.ports[node]}")
        elif command.startswith("tidegauge"):
            assert document()["repair"] is None
            return follow_in_lab(run)  # "if its plan differs, follow that one"
        elif "--under-replicated-partitions" in command:
            wait_until(lambda command=command, address=address: not shell(command.replace("HOST:PORT", address)))
        else:
            shell(command.replace("HOST:PORT", address or ""))
    return run._read_back()


def start_first(run, broker):
    run._nodes.start(CONTROLLER, run._nodes.ports)
    run.start(broker)


@pytest.mark.outside_ci
@pytest.mark.parametrize("stopped", STAGES, indirect=True)
def test_the_plan_keeps_every_acknowledged_record(stopped):
    run, acknowledged = stopped
    assert (document()["exit_code"], document()["repair"]) == (1, None)
    assert follow_in_lab(run) == acknowledged


@pytest.mark.outside_ci
@pytest.mark.parametrize("stopped", STAGES, indirect=True)
def test_starting_broker_2_first_loses_what_was_predicted(stopped):
    run, acknowledged = stopped
    (found,) = document()["partitions"]
    (start,) = (each for each in found["starts"] if each["brokers"] == [2])
    ((first, end),) = found["if_leads"][1]["lost"]
    start_first(run, 2)
    assert [run.partition().leader] == [each["leader"] for each in start["elected"]] == [2]
    run._start_all()
    assert (run._read_back(), end) == (acknowledged[:first], len(acknowledged))


@pytest.mark.outside_ci
@pytest.mark.parametrize("stopped", ["future-log"], indirect=True)
def test_finishing_a_move_keeps_the_only_copy(stopped):
    run, acknowledged = stopped
    lose_tail(Path("data/broker-1"))
    assert [(each["from_broker"], each["to_broker"]) for each in document()["repair"]["copies"]] == [(2, 2)]
    assert follow_in_lab(run) == acknowledged
    assert not list(Path("data").glob("*/*-future"))


@pytest.mark.outside_ci
@pytest.mark.parametrize("stopped", ["elr-switched-off"], indirect=True)
def test_another_broker_clears_a_leftover_elr(stopped):
    run, acknowledged = stopped
    start_first(run, 3)
    assert (run.partition().leader, run.partition().elr) == (-1, ())
    run.stop_cleanly(3)
    assert follow_in_lab(run) == acknowledged
