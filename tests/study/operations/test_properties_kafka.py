"""`assess` reads generated properties files as Kafka's Utils.loadProps and ConfigDef do."""

import random
import subprocess
from collections import Counter
from pathlib import Path

import pytest
from kafka_sources import jars

from tidegauge.checker.study.operations.assess.groups import grouped
from tidegauge.checker.study.operations.assess.inputs import read_inputs
from tidegauge.model.errors import UsageError
from tidegauge.model.study.releases import release

pytestmark = [pytest.mark.kafka, pytest.mark.usefixtures("elsewhere")]

VALUES = {
    "default.replication.factor": ["2", "3", "+3", "03", "\\u0033", "3.0", "2147483648"],
    "min.insync.replicas": ["1", "2", "3", "\\\n  2", "0", '"2"', ""],
    "unclean.leader.election.enable": ["true", "false", "TRUE", "tr\\ue", "Fal\\\nse", "yes"],
    "log.flush.interval.messages": ["1", "2", "9223372036854775807", "9223372036854775808"],
    "acks": ["all", "-1", "1", "0", "ALL", "2"],
}
OTHER_LINES = ["", "# café \\", "! a=b", "a.b=c\\", "a.b=c\\\\", "a.b=\u0085\u2028", "\\", "a.b=é"]


def generated(seed):
    """Mostly ordinary lines, so that one oddity decides."""
    choose = random.Random(seed)

    def usually(*choices):
        return choose.choice(choices) if choose.random() < 0.2 else choices[0]

    def line(name):
        key = usually(name, name.upper(), name.replace(".", "\\.", 1), name.replace("a", "\\\n\ta", 1))
        start, end = (
            usually("", " ", "\t", "\f", "\u00a0", "#", "\ufeff"),
            usually("", " ", "\x01", "\u00a0", " # a", "\\"),
        )
        return (
            start
            + key
            + usually("=", ":", " ", " = ", ": ", "\t", "==", "\u00a0=")
            + choose.choice(VALUES[name][: usually(3, 9)])
            + end
        )

    is_producer = choose.random() < 0.2
    names = choose.choices(["acks"] if is_producer else list(VALUES)[:4], k=choose.randint(1, 4))
    lines = [*map(line, names), *choose.choices(OTHER_LINES, k=choose.randint(0, 2))]
    choose.shuffle(lines)
    text = usually("\n", "\r\n", "\r").join([*lines, "", "client.id=a" if is_producer else "node.id=1"])
    return text.encode(usually("utf-8", "utf-8-sig", "utf-8-sig", "latin-1", "utf-16"), "replace")


def ours(file):
    try:
        (group,) = grouped(read_inputs([file]), {}, release("4.3"))
    except UsageError as error:
        return "hidden" if "byte order mark" in error.what else "rejected"
    return (
        group.settings.replicas,
        group.settings.min_isr,
        group.settings.unclean,
        group.settings.flushes,
        group.settings.acks,
    )


def kafkas(line):
    if line == "rejected":
        return line
    replicas, min_isr, unclean, flush, acks = line.split()
    return int(replicas), min(int(replicas), int(min_isr)), unclean == "true", flush == "1", acks.replace("-1", "all")


@pytest.mark.slow
def test_a_file_is_read_as_kafka_reads_it_or_refused_for_its_byte_order_mark():
    files = [Path(f"{seed}.properties") for seed in range(3_000)]
    for seed, file in enumerate(files):
        file.write_bytes(generated(seed))
    program = Path(__file__).with_name("LoadProperties.java")
    command = ["java", "-cp", f"{jars()}/*", program, ",".join(VALUES), *files]
    lines = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()
    found = {file: (ours(file), kafkas(line)) for file, line in zip(files, lines, strict=True)}
    assert {file.read_bytes(): pair for file, pair in found.items() if pair[0] not in ("hidden", pair[1])} == {}
    hidden = [file.read_bytes() for file, pair in found.items() if pair[0] == "hidden"]
    assert all(content.startswith((b"\xef\xbb\xbf", b"\xff\xfe")) for content in hidden)
    kinds = Counter(pair[0] if isinstance(pair[0], str) else "read" for pair in found.values())
    assert min(kinds[kind] for kind in ("read", "rejected", "hidden")) > 100
