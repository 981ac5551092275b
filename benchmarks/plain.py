"""A cold `check --policy` of KIP-279 in plain Python, beside its twin in the explicit dialect. Goal: 1.2 times."""

import shutil
import tempfile
from pathlib import Path

from command_cost import command_cost

ROOT = Path(__file__).parent.parent
POLICIES = {
    "explicit": ROOT / "model/kafka/truncation/policies/kip_279.py",
    "plain": ROOT / "checker/commands/new/skeleton/policy.py.txt",
}


def cost(policy: Path) -> float:
    with tempfile.TemporaryDirectory() as folder:
        copy = shutil.copy(policy, f"{folder}/policy.py")
        return command_cost(["check", "--policy", copy, "--workers", "1", "--quiet", "--output", folder], folder)[0]


if __name__ == "__main__":
    seconds = {name: cost(policy) for name, policy in POLICIES.items()}
    for name, each in seconds.items():
        print(f"{name:10}{each:6.1f} CPU s{each / seconds['explicit']:6.2f} times")
