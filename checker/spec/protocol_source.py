"""Where a spec's protocol comes from: the Kafka family, or a custom file. Later stages see only this interface.

A `ProtocolSource` has everything that decides the protocol, bounds included. It is a value: it can be compared, hashed
and sent to another process, and says what to stage wherever it is.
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
from tidegauge.model._internal.switches import switched
from tidegauge.model.errors import ModelFault, TraceError, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.protocol import NO_DEADLOCK, Parameter, Predicate, Protocol

#: Symmetry sorts individuals, but tries every order of those that look alike: 8! is 40,320 orders for one state.
MOST_INDIVIDUALS: Final = 8

#: The search loops are unrolled over the words of a state, so the time to compile them grows with its width.
MOST_BITS: Final = 2_048

#: A proof packs no states. This limit only refuses bounds that would take very long even to stage.
MOST_BITS_IN_PROOFS: Final = 8_192

_most_bits: ContextVar[int] = ContextVar("most_bits", default=MOST_BITS)


def most_bits() -> int:
    """The largest state that a source may stage now."""
    return _most_bits.get()


@contextmanager
def sized_for_proofs() -> Iterator[None]:
    """Specs that are loaded, changed or staged inside may be too large for a search."""
    with switched(_most_bits, MOST_BITS_IN_PROOFS):
        yield


def beyond_limits(sizes: Iterable[tuple[int, int, str]]) -> tuple[str, ...]:
    """`50 replicas (at most 8)`: of sizes, each with its limit and what it is of, those that make a protocol too large
    to be checked."""
    return tuple(f"{size:,} {what} (at most {most:,})" for size, most, what in sizes if size > most)


@dataclass(frozen=True, slots=True)
class Vocabulary:
    """The names that a spec may use. `actions` maps each action to its parameters; `predicates` has the summaries and
    lines of properties and witnesses. Properties are invariants, liveness properties (`progress`) and deadlock
    freedom."""

    invariants: tuple[str, ...]
    witnesses: tuple[str, ...]
    actions: dict[str, tuple[Parameter, ...]]
    predicates: dict[str, Predicate] = field(default_factory=dict)
    progress: tuple[str, ...] = ()
    #: Further invariants that may be selected, and are not staged until then.
    _on_request: tuple[str, ...] = field(default=(), compare=False, repr=False, kw_only=True)

    @property
    def properties(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys((*self.invariants, NO_DEADLOCK, *self.progress)))

    @property
    def _offered(self) -> Vocabulary:
        """With each property that is staged on request in its list."""
        invariants = (name for name in self._on_request if name != RECOVERABILITY)
        progress = (name for name in self._on_request if name == RECOVERABILITY)
        return replace(self, invariants=(*self.invariants, *invariants), progress=(*self.progress, *progress))


def vocabulary_of(protocol: Protocol) -> Vocabulary:
    """What a protocol has."""
    return Vocabulary(
        protocol.invariant_names,
        protocol.witness_names,
        {action.name: action.parameters for action in protocol.actions},
        {predicate.name: predicate for predicate in (*protocol.properties, *protocol.witnesses)},
        tuple(each.name for each in protocol.progress),
        _on_request=protocol._unrequested,
    )


def require_recoverable(names: Iterable[object], vocabulary: Vocabulary) -> None:
    if RECOVERABILITY in names and RECOVERABILITY not in vocabulary._offered.properties:
        what = f"{RECOVERABILITY} is defined only for the Kafka model, and this is a custom protocol"
        raise UsageError(what, instead="State its own goal with @always_reachable or @progress")


def unknown_code(what: str, name: str, further: str = "") -> TraceError:
    """The error for a trace of code that no spec was named for."""
    return TraceError(
        f"the trace needs {what} from your code, {shown(name)}",
        why="A trace never loads code by itself",
        instead=f"Pass --spec path/to/spec.toml{further}",
    )


@contextmanager
def prints_aside() -> Iterator[None]:
    """What the user's own code prints goes to the error stream: standard output is for results."""
    with redirect_stdout(sys.stderr):
        yield


class ProtocolSource(Interface):
    """A protocol at certain bounds, not staged yet."""

    @property
    def name(self) -> str:
        """As specs name it: a named variant, or `my_protocol.py:protocol`."""

    @property
    def features(self) -> Mapping[str, str]:
        """The rules in which it differs from what its name says."""

    @property
    def policy(self) -> Path | None:
        """The file of a truncation policy of the user's own, if it has one."""

    @property
    def code(self) -> tuple[Path, ...]:
        """Files of the user's own that are run."""

    def bounds(self) -> dict[str, int]:
        """Every bound."""

    def used_bounds(self) -> dict[str, int]:
        """The bounds that mean something to its rules."""

    def document(self) -> dict[str, Any]:
        """What results and traces say of it, beside its bounds."""

    def vocabulary(self) -> Vocabulary:
        """The names it has. Raises what `protocol` raises."""

    def names(self) -> Mapping[str, Any]:
        """What a query may use besides the language and the protocol's properties: its bounds, and helpers."""

    def protocol(self) -> Protocol:
        """Stage it. Raises `UsageError` for bounds too large to check, `ModelError` for errors in custom code."""

    def with_bounds(self, changes: Mapping[str, int], owner: str) -> ProtocolSource:
        """A copy with other bounds; error messages name `owner`. Raises `UsageError` for an unknown or unused bound,
        and for an impossible value."""

    def with_settings(self, changes: Mapping[str, str]) -> ProtocolSource:
        """With what `--set` says: features, or bounds that have no option. Raises `UsageError`."""

    def with_bounds_table(self, table: Table) -> ProtocolSource:
        """With the bounds that a table of a spec gives. Raises `SpecError`, with the line."""

    def with_initial(self, table: Table) -> ProtocolSource:
        """Starting from the state that a table of a spec gives. Raises `SpecError`, with the line."""

    def relative_to_safe(self) -> ProtocolSource:
        """The same protocol, under the name of the nearest one in which every property holds, so that its features are
        the possible causes of a violation. Itself if no such protocol is known."""

    def safe_features(self) -> dict[str, str]:
        """What each feature is in the protocol of that name."""

    def validated(self) -> ProtocolSource:
        """Itself, after custom code has been tried where that is cheap, so that its errors are reported before any
        search."""

    def rephrase(self, fault: ModelFault) -> ModelFault:
        """A model error, reworded in the terms of the model's author."""


def option_of(bound: str) -> str:
    """`--log-size` for `log_size`."""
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
