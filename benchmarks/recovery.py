"""What Recoverability costs with one worker: from an empty cache, again, and beside safety at the same bounds.

python benchmarks/recovery.py [SPEC…]
"""

from __future__ import annotations

import sys
from tempfile import TemporaryDirectory

from command_cost import command_cost

SPECS = ("recovery/kip-279-recovers", "recovery/fixed-release-recovers", "slow/kafka-fixed-recovers")


def main() -> None:
    for spec in sys.argv[1:] or SPECS:
        with TemporaryDirectory(prefix="tidegauge-bench-") as folder:
            words = ["check", spec, "--workers", "1", "--quiet", "--output", folder, "--invariant"]
            (cold, memory), (again, _) = (command_cost([*words, "Recoverability"], f"{folder}/one") for _ in range(2))
            safety, _ = command_cost([*words, "Durability"], f"{folder}/other")
        ratio = f"{cold / safety:.1f} times Durability"
        print(f"{spec:34} {cold:5.1f} s, {memory:4.0f} MiB, {ratio}; again {again:4.1f} s", flush=True)


if __name__ == "__main__":
    main()
