"""Lets the generic checker use the built-in model of Kafka without importing it.

Kafka's support builds on this package, so an import in the other direction would be a cycle. Instead, its plugin
registers a table of callbacks here. Loading a spec uses them to create a `ProtocolSource` (a recipe for a protocol at
some bounds), and later code calls `traits_of` for answers that depend on the kind of protocol.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import cache
from importlib import import_module
from pathlib import Path
from typing import Any, Final, NamedTuple

from tidegauge.checker.spec.protocol_source import ProtocolSource
from tidegauge.checker.spec.table import Table
from tidegauge.checker.spec.traits import Traits

#: This module is imported on first use. An entry point would cost a scan of all installed packages.
PLUGIN: Final = "tidegauge.checker.kafka.plugin"


class ShippedModel(NamedTuple):
    """The callbacks of the built-in model, which applies if a spec or trace names no custom protocol.

    A `Spec` is typed as `Any` here, because its module imports this module.
    """

    source: Callable[[Table], ProtocolSource]  # reads a spec's TOML
    spec_of_trace: Callable[[str, object], Any]  # builds a spec that has no file, by a trace's `spec` and `variant`
    #: Reads a stored trace, given the user's code files and the file of a log truncation policy.
    source_of_trace: Callable[[Mapping[str, Any], Sequence[Path], Path | None], ProtocolSource]
    traits: Callable[[ProtocolSource], Traits]  # also serves custom protocols, which may borrow from the model
    missing_features: Callable[[Any], Iterable[dict[str, str]]]  # suggests features that a spec may need
    machine: Callable[[str, Path], Any]  # loads a user's edited copy of the one-file model of Kafka
    warm_up: Callable[[str], None]  # prepares for checks of a file with this text, without running it


_registered: Final[list[ShippedModel]] = []


def register(model: ShippedModel) -> None:
    _registered.append(model)


@cache
def shipped_model() -> ShippedModel:
    """Return the callbacks. Importing the plugin registers them."""
    import_module(PLUGIN)
    return _registered[0]


def traits_of(source: ProtocolSource) -> Traits:
    """Return the object that answers model-specific questions about the source, such as which bounds to try."""
    return shipped_model().traits(source)


def as_kafka(source: ProtocolSource | None) -> Any:
    """Return the source if it belongs to the built-in model, and else None. `Spec.variant` and `Spec.bounds` need
    this.
    """
    traits = source and traits_of(source)
    return source if traits and traits.is_shipped and not traits.is_policy else None
