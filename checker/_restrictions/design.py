"""A spec beside the same spec without its custom code, and what its key `restricts` declares of the result."""

from __future__ import annotations

import json
import time
from collections.abc import Collection, Iterator
from contextlib import nullcontext
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.checker._restrictions.difference import BLOCKS, CHANGES, REMOVES, REPLACES, WEAKENS, Difference
from tidegauge.checker._restrictions.lines import with_edited_lines, with_users_lines
from tidegauge.checker.limits import LimitReached, room_for_depth
from tidegauge.checker.observer import SILENT, Clock
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import RESTRICTS, START
from tidegauge.checker.spec._internal.symbolic import symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.checker.text import listed
from tidegauge.checker.verdict import Stopped
from tidegauge.model.errors import ModelError, TidegaugeError, UsageError
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.text_files import read_bytes

_NOT_COMPARED: Final = "The custom code was not compared with Kafka's steps"
_GRACE: Final = 3.0  # seconds beyond a time limit; a comparison usually takes less than one
_KEPT: Final[dict[object, list[Difference]]] = {}  # one verdict is reported in several forms


@dataclass(frozen=True, slots=True)
class Design:
    """`declared` is None without the key. `failure` says why there is no comparison."""

    differences: tuple[Difference, ...] = ()
    declared: tuple[str, ...] | None = None
    failure: str = ""

    @property
    def restricted(self) -> list[str]:
        return list(dict.fromkeys(each.name for each in self.differences if each.kind != CHANGES))

    @property
    def undeclared(self) -> list[str]:
        return [name for name in self.restricted if name not in (self.declared or ())]

    @property
    def effects(self) -> dict[str, list[str]]:
        """For each action with another effect, the variables."""
        changes = [each for each in self.differences if each.kind == CHANGES]
        return {one.action: [each.variable for each in changes if each.action == one.action] for one in changes}

    def restrictions(self, names: Collection[str]) -> dict[Difference, str]:
        """A sentence for each line that restricts some of these actions."""
        by_line: dict[Difference, list[Difference]] = {}
        for each in (each for each in self.differences if each.kind != CHANGES and each.name in names):
            by_line.setdefault(each._replace(action=""), []).append(each)
        return {some[0]: _sentence(some[0], listed([each.action for each in some])) for some in by_line.values()}

    @property
    def advice(self) -> str:
        names = json.dumps([*(self.declared or ()), *self.undeclared])
        return f"That can hide a loss. If you mean it, write {RESTRICTS} = {names} at the top of the spec."

    @property
    def warnings(self) -> list[str]:
        undeclared = " ".join(self.restrictions(self.undeclared).values())
        return [text for text in (undeclared and f"{undeclared} {self.advice}", self.failure) if text]

    @property
    def effects_text(self) -> str:
        variables = listed(list(dict.fromkeys(name for names in self.effects.values() for name in names)))
        return variables and f"Custom code changes the effect of {listed([*self.effects])} on {variables}."

    @property
    def intended(self) -> str:
        """What is no reason for a warning."""
        return " ".join((*self.restrictions(self.declared or ()).values(), self.effects_text)).strip()

    @property
    def caveat(self) -> str:
        """For the headline of a good verdict."""
        if self.undeclared:
            return f"But custom code restricts {listed(self.undeclared)}, which can hide a loss."
        return f"As declared, custom code restricts {listed(self.restricted)}." if self.restricted else ""

    def document(self) -> dict[str, Any]:
        restrictions = [
            {
                "action": each.action,
                "kind": each.kind,
                "file": each.place.portable_file,
                "line": each.place.line,
                "declared": each.name not in self.undeclared,
            }
            for each in self.differences
            if each.kind != CHANGES and each.place
        ]
        return {"restrictions": restrictions, "changed_effects": self.effects} if self.differences else {}


def _sentence(found: Difference, names: str) -> str:
    what = {
        BLOCKS: f"blocks {names} in some states",
        REMOVES: f"removes {names}",
        WEAKENS: f"changes {found.variable} in {names}, which stands for a bound, history or a message in flight",
        REPLACES: "replaces the initial state" if found.action == START else f"replaces {names}",
    }
    said = f"lets {names} {found.what}" if found.what else what[found.kind]
    return f"{found.place.portable if found.place else 'Custom code'} {said}."


def design_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Design:
    """At the spec's bounds. Those of `any_size` are raised above each number in the code, as in the audit. `stopped`
    is what ended the check early."""
    declared = spec.document.data.get(RESTRICTS)
    blank, any_size = Design((), None if declared is None else tuple(declared)), {*any_size, *spec.unbounded}
    try:
        with prints_aside(), sized_for_proofs(), room_for_depth():
            if (traits := traits_of(spec.protocol_source)).without_code(spec.document) is None:
                if not (spec.user_invariants and traits.is_shipped):
                    return blank
                design, base = spec.window().full_protocol(), spec.window().protocol_source.protocol()
                return replace(blank, differences=tuple(_replaced(design, base, spec.invariants)))
            if stopped is Stopped.INTERRUPTED:
                return replace(blank, failure=f"{_NOT_COMPARED}: {stopped.text}.")
            late = Clock(SILENT, time.monotonic() + _GRACE).phase("comparing")
            with late if stopped is Stopped.TIME_LIMIT else nullcontext():
                return replace(blank, differences=tuple(_compared(spec.window(), any_size)))
    except LimitReached:
        if stopped is not Stopped.TIME_LIMIT:
            raise
        return replace(blank, failure=f"{_NOT_COMPARED}: {stopped.text}.")
    except TidegaugeError as error:
        return replace(blank, failure=f"{_NOT_COMPARED}: {error}")


def _above_its_numbers(spec: Spec, names: Collection[str]) -> Spec:
    if not names:
        return spec
    from tidegauge.checker.prove._all_sizes.audit import LARGEST_CONSTANT

    try:
        actions = symbolic_form(spec, {*spec.all_bounds()} - {*names, *SIZES})[0].actions()
    except (ModelError, UsageError):  # then nothing holds beyond these bounds either
        return spec
    largest = max((each.largest[0] for each in actions), default=0)
    return spec._resized({name: max(spec.all_bounds()[name], min(largest, LARGEST_CONSTANT) + 2) for name in names})


def _compared(spec: Spec, any_size: Collection[str]) -> list[Difference]:
    from tidegauge.checker._restrictions.steps import differences, weakened

    source, traits = spec.protocol_source, traits_of(spec.protocol_source)
    texts = tuple((path, read_bytes(path, _once=True)) for path in spec.code)
    key = (
        source.protocol().content_hash,
        traits.without_code(spec.document),
        spec.invariants,
        texts,
        *sorted(any_size),
    )
    if key not in _KEPT:
        spec = _above_its_numbers(spec, any_size)
        plain = traits_of(spec.protocol_source).without_code(spec.document)
        assert plain is not None
        design, base = spec.full_protocol(), plain.protocol()
        found = [*_replaced(design, base, spec.invariants), *differences(design, base, traits.bookkeeping)]
        taken = [each for each in found if each.kind != CHANGES]
        if edits := traits_of(spec.protocol_source).edits():
            taken = [*with_edited_lines(taken, edits), *weakened(design, edits.weakenings())]
        else:
            taken = with_users_lines(taken, design, source.code)
        _KEPT[key] = [*taken, *(each for each in found if each.kind == CHANGES)]
    return _KEPT[key]


def _replaced(design: Protocol, base: Protocol, selected: Collection[str]) -> Iterator[Difference]:
    """The initial state, and the properties that only have the name of a shipped one."""
    shared = {str(cell.path) for cell in base.cells} & {str(cell.path) for cell in design.cells}

    def starts(protocol: Protocol) -> set[frozenset[tuple[str, int]]]:
        paths = [str(cell.path) for cell in protocol.cells]
        return {
            frozenset(each for each in zip(paths, one, strict=True) if each[0] in shared) for one in protocol.initial
        }

    if not starts(base) <= starts(design):
        yield Difference(START, REPLACES)
    shipped = {*base._on_request, *(each.name for each in (*base.invariants, *base.progress))}
    for each in (*design.invariants, *design.progress):
        if each.name in selected and each.name in shipped and each.place and not each.place.is_ours:
            yield Difference(each.name, REPLACES, each.place)
