"""The interface between a spec and its protocol, which is either Kafka's built-in model or a user's Python file.

Building a protocol means running its Python code on symbolic values (staging it), which is slow. So a `Spec` holds a
`ProtocolSource`: a recipe with everything that determines the protocol, including the bounds. A source can be compared,
hashed, changed and sent to another process, and is staged only when needed.

This module also has the limits on a protocol's size, and errors that all kinds of source share.
"""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, redirect_stdout
from contextvars import ContextVar
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Any, Final
from typing import Protocol as Interface

from tidegauge.checker.spec.table import Table, shown
from tidegauge.model.errors import ModelError, ModelFault, TraceError, UsageError
from tidegauge.model.internal.switches import switched
from tidegauge.model.language.protocol import NO_DEADLOCK, Parameter, Predicate, Protocol
from tidegauge.model.language.recovery import RECOVERABILITY, RecoveryCondition

#: The most interchangeable values of one kind, such as replicas. Symmetry reduction tries every order of those that
#: look alike, and 8! is 40,320 orders for one state.
MOST_INDIVIDUALS: Final = 8

#: The search loops are unrolled over the words of a state, so the time to compile them grows with its width.
MOST_BITS: Final = 2_048

#: A proof packs no states. This limit only refuses bounds that would take very long even to stage.
MOST_BITS_IN_PROOFS: Final = 8_192

_most_bits: ContextVar[int] = ContextVar("most_bits", default=MOST_BITS)


def most_bits() -> int:
    """Return the current limit on the size of a state."""
    return _most_bits.get()


@contextmanager
def sized_for_proofs() -> Iterator[None]:
    """Raise the limit on a state's size within this block, for specs that will be proved and not searched."""
    with switched(_most_bits, MOST_BITS_IN_PROOFS):
        yield


def beyond_limits(sizes: Iterable[tuple[int, int, str]]) -> tuple[str, ...]:
    """Return a phrase such as `50 replicas (at most 8)` for each (size, limit, noun) that exceeds its limit."""
    return tuple(f"{size:,} {noun} (at most {limit:,})" for size, limit, noun in sizes if size > limit)


@dataclass(frozen=True, slots=True)
class Vocabulary:
    """The names in a protocol that a spec may use.

    `witnesses` are conditions that some run should reach, and `progress` are liveness properties. `actions` maps each
    action to its parameters. `predicates` gives the summary and the source line of each property and witness.
    """

    invariants: tuple[str, ...]
    witnesses: tuple[str, ...]
    actions: dict[str, tuple[Parameter, ...]]
    predicates: dict[str, Predicate] = field(default_factory=dict)
    progress: tuple[str, ...] = ()
    #: Further invariants that may be selected, and are not staged until then.
    _on_request: tuple[str, ...] = field(default=(), compare=False, repr=False, kw_only=True)

    @property
    def properties(self) -> tuple[str, ...]:
        """All that a spec may ask to check. Freedom from deadlock is available for every protocol."""
        return tuple(dict.fromkeys((*self.invariants, NO_DEADLOCK, *self.progress)))

    @property
    def _with_optional_properties(self) -> Vocabulary:
        """The vocabulary with the `_on_request` names in their lists. Only recovery from faults is a liveness
        property.
        """
        invariants = (name for name in self._on_request if name != RECOVERABILITY)
        progress = (name for name in self._on_request if name == RECOVERABILITY)
        return replace(self, invariants=(*self.invariants, *invariants), progress=(*self.progress, *progress))


def vocabulary_of(protocol: Protocol) -> Vocabulary:
    """Collect the names of a staged protocol."""
    for liveness in protocol.progress:
        if isinstance(liveness, RecoveryCondition):
            instead = "List it under progress in a file from tidegauge new NAME, or write @always_reachable"
            raise ModelError("only a machine can add to the goal of recovery", where=liveness.place, instead=instead)
    return Vocabulary(
        protocol.invariant_names,
        protocol.witness_names,
        {action.name: action.parameters for action in protocol.actions},
        {predicate.name: predicate for predicate in (*protocol.properties, *protocol.witnesses)},
        tuple(liveness.name for liveness in protocol.progress),
        _on_request=protocol._unrequested,
    )


def require_recoverable(names: Iterable[object], vocabulary: Vocabulary) -> None:
    """Raise `UsageError` if the names select Kafka's property of recovery from faults, and the protocol lacks it."""
    if RECOVERABILITY in names and RECOVERABILITY not in vocabulary._with_optional_properties.properties:
        problem = f"{RECOVERABILITY} is defined only for the Kafka model, and this is a custom protocol"
        raise UsageError(problem, instead="State its own goal with @always_reachable or @progress")


def unknown_code(what: str, name: str, further: str = "") -> TraceError:
    """Return the error for a trace that needs a user's code, when the user has passed no spec that names the code."""
    return TraceError(
        f"the trace needs {what} from your code, {shown(name)}",
        why="A trace never loads code by itself",
        instead=f"Pass --spec path/to/spec.toml{further}",
    )


@contextmanager
def prints_aside() -> Iterator[None]:
    """Send whatever the user's code prints to standard error, because standard output is for results."""
    with redirect_stdout(sys.stderr):
        yield


class ProtocolSource(Interface):
    """A protocol at certain bounds, not staged yet."""

    @property
    def name(self) -> str:
        """The name as a spec gives it: a variant (a version of Kafka's protocol), or `my_protocol.py:protocol`."""

    @property
    def features(self) -> Mapping[str, str]:
        """The rules in which the protocol differs from its named variant, such as `{"truncation": "none"}`."""

    @property
    def policy(self) -> Path | None:
        """The user's file with a rule for log truncation, if there is one."""

    @property
    def code(self) -> tuple[Path, ...]:
        """The user's files that are run to build the protocol."""

    def bounds(self) -> dict[str, int]:
        """Return the value of every bound."""

    def used_bounds(self) -> dict[str, int]:
        """Return only the bounds on which the protocol's rules depend."""

    def document(self) -> dict[str, Any]:
        """Return the JSON fields that identify the protocol in results and traces, apart from its bounds."""

    def vocabulary(self) -> Vocabulary:
        """Return the names of the properties and actions. This may raise the same errors as `protocol`."""

    def names(self) -> Mapping[str, Any]:
        """Return the bounds and helper functions that a query such as `--never` may use."""

    def protocol(self) -> Protocol:
        """Stage the protocol. Raise `UsageError` for bounds too large to check, and `ModelError` for errors in
        custom code.
        """

    def with_bounds(self, changes: Mapping[str, int], owner: str) -> ProtocolSource:
        """Return a copy with other bounds.

        Raise a `UsageError` that names the spec `owner` for an unknown or unused bound, or an impossible value.
        """

    def with_settings(self, changes: Mapping[str, str]) -> ProtocolSource:
        """Return a copy with the features or bounds that `--set` gives, or raise `UsageError`."""

    def with_bounds_table(self, table: Table) -> ProtocolSource:
        """Return a copy with the bounds in a table of a spec, or raise `SpecError` with the line."""

    def with_initial(self, table: Table) -> ProtocolSource:
        """Return a copy that starts from the state in a table of a spec, or raise `SpecError` with the line."""

    def relative_to_safe(self) -> ProtocolSource:
        """Describe the same protocol as changes to the nearest variant in which every property holds, if one is known.

        The `features` of the result are then the possible causes of a violation.
        """

    def safe_features(self) -> dict[str, str]:
        """Return the value of each feature in that safe variant."""

    def validated(self) -> ProtocolSource:
        """Try out custom code where that is cheap, so that its errors appear before any search, and return the
        source.
        """

    def rephrase(self, fault: ModelFault) -> ModelFault:
        """Reword a model error, such as a value outside its domain, in the terms of the model's author."""


def option_of(bound: str) -> str:
    """Return a bound's command-line option, such as `--log-size` for `log_size`."""
    return f"--{bound.replace('_', '-')}"


def require_use_for(bounds: Iterable[str], source: ProtocolSource, owner: str) -> None:
    """Raise a `UsageError` that names `owner` for bounds that no rule of its protocol reads."""
    used = source.used_bounds()
    unused = [option_of(name) for name in bounds if name not in used]
    if unused:
        raise UsageError(
            f"{owner} does not use {' and '.join(unused)}",
            why="None of its rules depends on that bound",
            instead=f"Its bounds are {', '.join(map(option_of, used))}",
        )
