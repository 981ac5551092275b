"""The examples that are not Kafka were released in the explicit dialect. Copies and traces of them still work."""

import tarfile
from pathlib import Path

import pytest
from source_tree import ROOT

from tidegauge.checker.spec import load_spec, spec_for_trace

#: For each file, the last release that changed it.
RELEASES = {
    "lock_service.py": "2d996a79",
    "multi_paxos.py": "2b5f52e4",
    "raft_election.py": "4490167",
    "register.py": "13c8ed7a",
    "two_phase_commit.py": "2d996a79",
}
#: For each spec, the protocol that it named then.
PROTOCOLS = {
    "lock-service": "lock_service.py:fenced",
    "lock-service-unfenced": "lock_service.py:unfenced",
    "multi-paxos": "multi_paxos.py:multi_paxos",
    "multi-paxos-guarded": "multi_paxos.py:guarded_multi_paxos",
    "raft-election": "raft_election.py:raft",
    "raft-election-volatile-vote": "raft_election.py:raft",
    "two-phase-commit": "two_phase_commit.py:two_phase_commit",
}

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("elsewhere")]


@pytest.mark.parametrize("name", PROTOCOLS)
def test_a_copy_and_a_trace_have_the_model_of_todays_example(name):
    for file, release in RELEASES.items():
        with tarfile.open(ROOT / "tests/data/releases" / release / "files.tar.xz") as archive:
            Path(file).write_bytes(archive.extractfile(f"specs/examples/{file}").read())
    Path("mine.toml").write_text(f'extends = "examples/{name}"\nprotocol = "{PROTOCOLS[name]}"\n', encoding="utf-8")
    copy = load_spec("mine.toml")
    trace_header = {"spec": f"examples/{name}", "protocol": PROTOCOLS[name], "bounds": copy.used_bounds()}
    todays_hash = load_spec(f"examples/{name}").full_protocol().content_hash
    assert copy.full_protocol().content_hash == todays_hash
    assert spec_for_trace(trace_header).full_protocol().content_hash == todays_hash
