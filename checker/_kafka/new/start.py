"""The starter project that `tidegauge new` writes: a spec, a policy, an invariant, a test and a CI job.

The files lie in `skeleton/`, as texts with `$NAME` in them for the project's name.
"""

from __future__ import annotations

import json
import os
import re
from dataclasses import dataclass
from importlib import metadata
from importlib.resources import files
from pathlib import Path
from string import Template
from typing import Final

from tidegauge.checker._base.files import work_tree, write_folder, write_text
from tidegauge.checker._kafka.machine.stamps import MESSAGES, SMALL
from tidegauge.checker._kafka.new import skeleton
from tidegauge.model.errors import OutputError, UsageError, nearest
from tidegauge.model.kafka._staging.templates import MECHANISMS, rule_text
from tidegauge.model.kafka.registry import SHIPPED_FEATURES

#: What becomes of each text.
_NAMES: Final = {
    "README.md.txt": "README.md",
    "spec.toml.txt": "$NAME.toml",
    "broken.toml.txt": "$NAME-broken.toml",
    "policy.py.txt": "policy.py",
    "invariants.py.txt": "invariants.py",
    "test.py.txt": "$TEST.py",
    "gitignore.txt": ".gitignore",
}
_NAME: Final = re.compile(r"[A-Za-z][A-Za-z0-9]*([-_][A-Za-z0-9]+)*")

#: GitHub reads workflows of this folder at the top of a repository, and no others.
_WORKFLOWS: Final = Path(".github/workflows")


@dataclass(frozen=True, slots=True)
class Started:
    """The names of the new folder's files; the path of the CI job, if there is one; and what the job installs, empty if
    that is unknown, in which case the user has to fill it in."""

    names: tuple[str, ...]
    workflow: Path | None = None
    package: str = ""


def start(folder: Path) -> Started:
    """Create the project in a folder that is missing or empty, completely or not at all. In a repository the CI job
    goes at its root. Raises `UsageError` for a name that files and tests cannot have, `OutputError` if something is in
    the way."""
    name = _free(folder)
    repository = work_tree(folder)
    top = Path(os.path.relpath(repository or folder))
    workflow = top / _WORKFLOWS / f"{name}.yml"
    if os.path.lexists(workflow):
        raise OutputError(f"{workflow} is there already", instead="Take another name, or move that job away")
    words = {
        "NAME": name,
        "TEST": f"test_{name.replace('-', '_')}",
        "FOLDER": Path(os.path.relpath(folder, top)).as_posix(),
        "PACKAGE": installed_from(metadata.distribution("tidegauge").read_text("direct_url.json")),
    }
    texts = {Template(target).substitute(words): _text(source, words) for source, target in _NAMES.items()}
    job = _text("workflow.yml.txt", words)
    write_folder(folder, texts if repository else {**texts, (_WORKFLOWS / workflow.name).as_posix(): job})
    if repository:
        write_text(workflow, job)
    return Started(tuple(texts), workflow, words["PACKAGE"])


def start_rule(folder: Path, feature: str) -> Started:
    """The same with a rule for one mechanism, which is a shipped one under a name of its own, and a spec that follows
    it. Raises `UsageError` for a mechanism that there is not."""
    if feature not in MECHANISMS:
        what = f"{feature!r} is not a feature that takes a custom rule"
        raise UsageError(what, instead=nearest(feature, MECHANISMS))
    name = _free(folder)
    texts = {"rule.py": rule_text(feature), f"{name}.toml": _rule_spec(feature)}
    if recovery := _recovery_spec(feature):
        texts[f"{name}-recovery.toml"] = recovery
    write_folder(folder, texts)
    return Started(tuple(texts))


def start_mechanism(folder: Path) -> Started:
    """The same with an example of a custom mechanism, and a spec that lists it."""
    texts = {"mechanism.py": _text("mechanism.py.txt", {}), f"{_free(folder)}.toml": _text("mechanism.toml.txt", {})}
    write_folder(folder, texts)
    return Started(tuple(texts))


def start_machine(folder: Path, messages: bool = False) -> Started:
    """The same with a copy of a state machine, and the spec in which to declare restrictions."""
    _free(folder)
    code = (MESSAGES if messages else SMALL).path.read_text(encoding="utf-8")
    texts = {"machine.py": code, "machine.toml": _text("machine.toml.txt", {})}
    write_folder(folder, texts)
    return Started(tuple(texts))


_NO_LATE_FETCHES: Final = """\
# This rule reads the follower as it is now, so it cannot judge a late fetch. The hook fetch_offset can.
fetch_requests = "arrive"
"""

#: These rules are whole actions, which take the place of Kafka's.
_REPLACED: Final = {
    "crash": '["lose_power"]  # rule.py starts as a process crash, which loses no record',
    "restart": '["register_uncleanly", "register_uncleanly_and_elect"]  # rule.py takes their place',
}

#: For the rules that Kafka 4.4's preset does not use: the feature that turns them on, its spec, and the invariants.
_OPTIONAL: Final = {
    "truncation_fencing": ("brokers/kip-320-two-replicas", "Durability", "Agreement"),
    "retention": ("lifecycle/retention", "Durability", "LogStartInRange"),
    "batches": ("lifecycle/batches", "Durability", "QuietReplicasAgree"),
    "compaction": ("lifecycle/compaction", "Durability", "ReplayMatchesCommits"),
    "tiering": ("lifecycle/tiered-storage", "Durability", "LogIsReadable", "SegmentsCanExpire"),
    "consumer": ("lifecycle/consumer-truncation", "NoUndetectedTruncation", "NoFetchBeyondLogEnd", "PositionIsValid"),
    "retries": ("lifecycle/retries", "NoDuplicateMessage", "NoReorderedMessage", "NoSequenceError"),
    "producer_state": ("lifecycle/kafka-7190-repaired", "NoDuplicateMessage", "NoSequenceError"),
    "follower_sequence": ("lifecycle/kafka-7190-repaired", "QuietReplicasAgree"),
}


#: `Recoverability` does not cover a producer that retries, and its proof for tiered storage is too slow for a start.
_SAFETY_ONLY: Final = ("tiering", "retries", "producer_state", "follower_sequence")


def _needed_by(feature: str) -> str:
    return feature if feature in _OPTIONAL else "".join(SHIPPED_FEATURES[feature].needs).partition("=")[0]


def _recovery_spec(feature: str) -> str:
    """Those other specs can get stuck by themselves, and the assumption that prevents it would weaken their check of
    safety. So recovery has a spec of its own. The model of ZooKeeper can empty its ISR even then."""
    if (needed := _needed_by(feature)) not in _OPTIONAL or needed in _SAFETY_ONLY:
        return ""
    if needed == "truncation_fencing":
        # Its usual spec has the ZooKeeper controller, which can empty the ISR even under that assumption.
        base = "strong/policy-kip-279"
        epochs = "4"
    else:
        base = _OPTIONAL[needed][0]
        epochs = "2"
    return _text("recovery.toml.txt", {"FEATURE": feature, "BASE": base, "EPOCHS": epochs})


def _rule_spec(feature: str) -> str:
    if (needed := _needed_by(feature)) in _OPTIONAL:
        base, *names = _OPTIONAL[needed]
        expect = "\n".join(f'{name} = "holds"' for name in names)
        words = {"FEATURE": feature, "BASE": base, "INVARIANTS": json.dumps(names), "EXPECT": expect}
        return _text("rule-of-mechanism.toml.txt", words)
    merged = _NO_LATE_FETCHES if feature == "fetch_fencing" else ""
    return _text("rule.toml.txt", {"FEATURE": feature, "MERGED": merged, "RESTRICTS": _REPLACED.get(feature, "[]")})


def _free(folder: Path) -> str:
    """The name of a project that can be made here."""
    name = folder.absolute().name
    if _NAME.fullmatch(name) is None:
        what = f"{name!r} cannot be the name of a project: specs and tests are called after it"
        raise UsageError(what, instead="Use letters, digits, - and _, such as our-policy")
    if os.path.lexists(folder) and not (folder.is_dir() and not any(folder.iterdir())):
        raise OutputError(f"{folder} is there already", instead="Name a folder that is new or empty")
    return name


def _text(source: str, words: dict[str, str]) -> str:
    return Template(files(skeleton).joinpath(source).read_text(encoding="utf-8")).substitute(words)


def installed_from(record: str | None) -> str:
    """`git+https://…@revision`, as pip takes it, if that is where tidegauge was installed from by pip's own record (PEP
    610); else empty. A name alone would install whatever a third party has uploaded under it."""
    origin = json.loads(record or "{}")
    revision = origin.get("vcs_info", {})
    return f"{revision['vcs']}+{origin['url']}@{revision['commit_id']}" if revision else ""
