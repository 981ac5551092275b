"""Prepares the environment of the JVMs that `lab` and `conform` start, and extracts the reason why a JVM failed."""

from __future__ import annotations

import os
import re
from typing import Final

_OPTION_VARIABLES: Final = ("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "JDK_JAVAC_OPTIONS", "_JAVA_OPTIONS")

_OPTION: Final = re.compile(r"""(?:[^\s"']|"[^"]*"|'[^']*')+""")
_CLASHING_OPTION: Final = re.compile(
    r"""["']?(?:
        -XX:[+-](?:Use\w*GC|AggressiveHeap)\b                                    # tidegauge chooses the collector,
      | -Xm[snx] | -XX:(?:(?:Initial|Min|Max)HeapSize|(?:Max)?NewSize)=          # the heap
      | -Xshare | -XX:(?:SharedArchiveFile|ArchiveClassesAtExit)=                # and the class archive
      | -Xlog | -verbose | --show-version | -XX:\+Print                          # standard output carries results
      | -javaagent | -agent | -Xrunjdwp | -Dcom\.sun\.management\.               # several JVMs cannot share a port
    )""",
    re.VERBOSE,
)
_STARTUP_ERRORS: Final = (
    "Error occurred during initialization of VM",
    "Error: Could not create the Java Virtual Machine",
)
_NOISE: Final = ("SLF4J", "Picked up ", "NOTE: Picked up ", *_STARTUP_ERRORS)


def jvm_environment() -> dict[str, str]:
    """Return the environment for javac and Kafka's JVMs, without the user's options that would clash with
    tidegauge's. The other options stay, since a JVM may need them on this computer.
    """
    environment = dict(os.environ)
    for name in _OPTION_VARIABLES:
        options = _OPTION.findall(environment.pop(name, ""))
        if compatible_options := [option for option in options if not _CLASHING_OPTION.match(option)]:
            environment[name] = " ".join(compatible_options)
    return environment


def failed_to_start(output: str) -> bool:
    """Whether the JVM refused its options, before it ran any Java code."""
    return any(text in output for text in _STARTUP_ERRORS)


def failure_reason(output: str) -> str:
    """Return the first line of a failed JVM's output that is no notice, and the variables that gave it options."""
    first_line = next((line for line in output.splitlines() if line.strip() and not line.startswith(_NOISE)), "")
    variables = ", ".join(name for name in _OPTION_VARIABLES if f"Picked up {name}:" in output)
    return first_line.strip()[:200] + (f" (with options from {variables})" if variables and first_line else "")
