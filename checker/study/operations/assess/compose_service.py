"""One service of a Docker Compose file, which `compose.py` loads and `compose_checks.py` checks for `tidegauge assess`.

A service can extend another, so its definition has layers. If `kafka-2` extends `kafka-1`, `get("image")` gives the
image of `kafka-2`, or else that of `kafka-1`, while `entries("volumes")` gives the volumes of both.

A `Tree` is a YAML value: a scalar has `text`, a list `items`, and a mapping `pairs`, with the lines of its keys in
`places`. An absent key gives a false tree.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from tidegauge.checker.study.operations.assess import mounts as mounting
from tidegauge.checker.study.operations.assess.facts import Values
from tidegauge.checker.study.operations.assess.mounts import Mount
from tidegauge.checker.study.operations.assess.variables import Image
from tidegauge.checker.study.operations.assess.yaml_tree import Tree
from tidegauge.model.errors import SourceLocation

_IMAGES: Final = {
    Image.APACHE: r"apache/kafka(?:-native)?",
    Image.CONFLUENT: r"confluentinc/(?:cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)",
    Image.BITNAMI: r"bitnami(?:legacy|secure)?/kafka",
}


@dataclass(slots=True)
class Service:
    """A service. `layers` are its definition and those it extends. `variables` adds the env files to `environment`."""

    name: str
    layers: list[Tree]
    environment: Values = field(default_factory=dict)
    variables: Values = field(default_factory=dict)

    def get(self, key: str) -> Tree:
        return next((layer[key] for layer in self.layers if key in layer.mapping()), Tree(self.layers[0].where))

    def entries(self, key: str) -> Iterator[Tree]:
        for layer in reversed(self.layers):
            yield from _as_list(layer[key])

    def command(self) -> str:
        return " ".join(word for key in ("entrypoint", "command") for word in self.get(key).words())

    def texts(self, key: str) -> Iterator[tuple[SourceLocation, str]]:
        """The entries under a key, with those of a mapping as NAME=VALUE."""
        for entry in self.entries(key):
            for name, where in (entry.places or {}).items():
                yield where, f"{name}={' '.join([*(entry[name].pairs or ()), *entry[name].words()])}"
            if entry.text is not None:
                yield entry.where, entry.text

    def aliases(self) -> Iterator[str]:
        networks = [entry[name] for entry in self.entries("networks") for name in entry.pairs or ()]
        for names in (self.get("hostname"), self.get("container_name"), *(network["aliases"] for network in networks)):
            yield from names.words()

    def image_name(self) -> str:
        """Return the image's name, or an empty string for a service that is built, since that may be anything."""
        return "" if self.get("build") else self.get("image").text or ""

    def mounts(self, volumes: Tree) -> list[Mount]:
        keys = ("volumes", "tmpfs", "configs", "secrets")
        return [mounting.parse_mount(key, entry, volumes) for key in keys for entry in self.entries(key)]

    def kafka_image(self) -> tuple[Image | None, str]:
        """Return which of the known Kafka images the service runs, if any, and its tag."""
        for image, pattern in _IMAGES.items():
            if match := re.search(rf"(?:^|[/}}]){pattern}(?::([^@]*))?(?:@.*)?$", self.image_name()):
                return image, match[1] or ""
        return None, ""


def _as_list(tree: Tree) -> Sequence[Tree]:
    if tree.items is not None:
        return tree.items
    if not tree:
        return []
    return [tree]
