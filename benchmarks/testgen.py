"""CPU time of generating 10,000 steps, beside a first check of the same machine. The goal is a ratio of at most 2.

python benchmarks/testgen.py [--messages]
"""

from __future__ import annotations

import argparse
import tempfile

from command_cost import command_cost


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--messages", action="store_true", help="use the machine with late messages")
    flags = ["--messages"] if parser.parse_args().messages else []
    with tempfile.TemporaryDirectory() as folder:
        command_cost(["new", f"{folder}/project", *flags], f"{folder}/cache")
        machine = f"{folder}/project/machine.py"
        commands = {
            "check": ["--workers", "1", "--output", f"{folder}/out"],
            "testgen": ["--steps", "10000", "-o", f"{folder}/traces"],
        }
        seconds = {}
        for name, options in commands.items():
            seconds[name], mebibytes = command_cost([name, machine, "--quiet", *options], f"{folder}/cache-of-{name}")
            print(f"{name:8}{seconds[name]:6.1f} s {mebibytes:6.0f} MiB")
        print(f"{'ratio':8}{seconds['testgen'] / seconds['check']:6.2f}")


if __name__ == "__main__":
    main()
