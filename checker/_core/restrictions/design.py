"""The findings that qualify a verdict, and the comparison of a spec with the same spec without its custom code."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.checker._base.limits import room_for_depth
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.restrictions.difference import BLOCKS, CHANGES, REMOVES, REPLACES, WEAKENS, Difference
from tidegauge.checker._core.restrictions.lines import with_edited_lines, with_users_lines
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import Caveat, CaveatKind, Shown
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Edits
from tidegauge.checker.spec._internal.keys import DURABLE, RESTRICTS, START
from tidegauge.checker.spec._internal.meaning import assuming_text, assumption_of, caveats_of
from tidegauge.checker.spec._internal.symbolic import symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, TidegaugeError, UsageError
from tidegauge.model.language.protocol import Protocol

#: The name of the phase.
COMPARING: Final = "comparing with the original"
_NOT_COMPARED: Final = "The custom code was not compared with Kafka's steps"


@dataclass(frozen=True, slots=True)
class Findings:
    """`found` does not depend on what the spec declares or expects, so a stored outcome can be judged anew."""

    found: tuple[Difference | Caveat, ...]
    declared: Sequence[str] = ()  # under `restricts`

    def caveats(self, *kinds: CaveatKind | Shown) -> list[Caveat]:
        """Those of these kinds, or that are shown in these places, in the order of `CaveatKind`."""
        wanted = (kind for kind in CaveatKind if kind in kinds or kind.shown in kinds)
        return [each for kind in wanted for each in self.found if isinstance(each, Caveat) and each.kind == kind]

    def text(self, *kinds: CaveatKind | Shown, name: str | None = None) -> str:
        return " ".join(str(each) for each in self.caveats(*kinds) if name in (None, each.name))

    @property
    def differences(self) -> list[Difference]:
        return [each for each in self.found if isinstance(each, Difference)]

    @property
    def restricted(self) -> list[str]:
        return list(dict.fromkeys(each.name for each in self.differences if each.kind != CHANGES))

    @property
    def undeclared(self) -> list[str]:
        return [name for name in self.restricted if name not in self.declared]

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
        names = json.dumps([*self.declared, *self.undeclared])
        return f"That can hide a loss. If you mean it, write {RESTRICTS} = {names} at the top of the spec."

    @property
    def code_warnings(self) -> list[str]:
        undeclared = " ".join(self.restrictions(self.undeclared).values())
        texts = undeclared and f"{undeclared} {self.advice}", self.text(CaveatKind.NOT_COMPARED)
        return [*filter(None, texts), *map(str, self.caveats(Shown.ASIDE))]

    @property
    def warnings(self) -> list[str]:
        return [*map(str, self.caveats(Shown.WARNING)), *self.code_warnings]

    @property
    def intended(self) -> str:
        """What is no reason for a warning."""
        variables = listed(list(dict.fromkeys(name for names in self.effects.values() for name in names)))
        effects = variables and f"Custom code changes the effect of {listed([*self.effects])} on {variables}."
        return " ".join((*self.restrictions(self.declared).values(), effects)).strip()

    @property
    def assuming(self) -> str:
        return assuming_text(self.text(CaveatKind.ASSUMES), self.text(CaveatKind.FIXES))

    @property
    def caveat(self) -> str:
        """For the headline of a good verdict."""
        restricts = f"As declared, custom code restricts {listed(self.restricted)}." if self.restricted else ""
        if self.undeclared:
            restricts = f"But custom code restricts {listed(self.undeclared)}."
        return " ".join(filter(None, (restricts, self.assuming, self.text(CaveatKind.WEAKENED))))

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
    said = f"lets {names} {found.what}" if found.what else found.text or what[found.kind]
    return f"{found.place.portable if found.place else 'Custom code'} {said}."


def findings_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """List the caveats of the spec, and then what `design_of` finds."""
    design = design_of(spec, stopped, any_size)
    caveats = caveats_of(spec)
    if design.caveats(CaveatKind.ASSUMES):  # that one is for the larger bounds of the comparison
        caveats = [each for each in caveats if each.kind is not CaveatKind.ASSUMES]
    return replace(design, found=(*caveats, *design.found))


def design_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """Compare the custom code with Kafka's steps, at the spec's bounds. Those of `any_size` are raised above each
    number in the code, as in the audit. `stopped` is what ended the check early."""
    try:
        with prints_aside(), sized_for_proofs(), room_for_depth():
            found = tuple(_compared(spec.window(), stopped, {*any_size, *spec.unbounded}))
    except TidegaugeError as error:
        found = (Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}: {error}", RESTRICTS),)
    return Findings(found, spec.document.data.get(RESTRICTS, ()))


def assumed_by(spec: Spec, without: Collection[str] = ()) -> list[str]:
    """Say in a sentence each what a machine restricts, and which variables it takes to be on disk.

    The sentences name no bounds, so those for two sizes can be compared. The original's steps of the actions in
    `without` are not compared."""
    with prints_aside(), sized_for_proofs(), room_for_depth():
        edits = traits_of(spec.protocol_source).edits()
        assert edits is not None
        found = _restrictions_of(spec, edits, _differences(spec, without))
        restrictions = [_sentence(each, each.action) for each in found]
        return [*restrictions, *(f"A crash keeps or reads {name}." for name in edits.world().on_disk())]


def changes_effects(spec: Spec) -> bool:
    """Whether custom code changes what one of Kafka's steps does, at the spec's bounds. `design_of` asks far more."""
    from tidegauge.checker._core.restrictions.steps import differences

    traits = traits_of(spec.window().protocol_source)
    with suppress(TidegaugeError), prints_aside(), sized_for_proofs(), room_for_depth():
        if plain := traits.without_code(spec.document):
            found = differences(spec.window().full_protocol(), plain.protocol(), traits.bookkeeping)
            return any(each.kind == CHANGES for each in found)
    return False


def above_its_numbers(spec: Spec, names: Collection[str]) -> Spec:
    """Raise these bounds above every number in the code, as the audit does."""
    if not names:
        return spec
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    try:
        actions = symbolic_form(spec, {*spec.all_bounds()} - {*names, *SIZES})[0].actions()
    except (ModelError, UsageError):  # then nothing holds beyond these bounds either
        return spec
    largest = max((each.largest[0] for each in actions), default=0)
    return spec._resized({name: max(spec.all_bounds()[name], min(largest, LARGEST_CONSTANT) + 2) for name in names})


def _compared(spec: Spec, stopped: Stopped | None, any_size: Collection[str]) -> Iterable[Difference | Caveat]:
    traits = traits_of(spec.protocol_source)
    if traits.without_code(spec.document) is None:
        has_own = spec.user_invariants and traits.is_shipped
        return _replaced(spec.full_protocol(), spec.protocol_source.protocol(), spec.invariants) if has_own else ()
    if stopped is Stopped.INTERRUPTED or stopped is Stopped.TIME_LIMIT:
        return [Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}: {stopped.text}.", RESTRICTS)]
    own = spec
    spec = above_its_numbers(own, any_size)
    found = _differences(spec)
    changes = [each for each in found if each.kind == CHANGES]
    if edits := traits_of(spec.protocol_source).edits():
        caveats = [*_undeclared_on_disk(spec, edits.world().on_disk())]
        if (assumed := assumption_of(spec)) != assumption_of(own):
            caveats.append(Caveat(CaveatKind.ASSUMES, assumed))
        return [*_restrictions_of(spec, edits, found), *changes, *caveats]
    taken = [each for each in found if each.kind != CHANGES]
    return [*with_users_lines(taken, spec.full_protocol(), spec.protocol_source.code), *changes]


def _differences(spec: Spec, without: Collection[str] = ()) -> list[Difference]:
    """Compare the initial states, the properties and the steps with those of the spec without its code."""
    from tidegauge.checker._core.restrictions.steps import differences

    traits = traits_of(spec.protocol_source)
    plain = traits.without_code(spec.document)
    assert plain is not None
    design = spec.full_protocol()
    base = plain.protocol()
    return [*_replaced(design, base, spec.invariants), *differences(design, base, traits.bookkeeping, without)]


def _restrictions_of(spec: Spec, edits: Edits, found: Iterable[Difference]) -> list[Difference]:
    """Give a machine's restrictions among those found, and add the ways in which it changes the question."""
    from tidegauge.checker._core.restrictions.steps import weakened

    taken = [each for each in found if each.kind != CHANGES]
    return [*with_edited_lines(taken, edits), *weakened(spec.full_protocol(), edits.weakenings())]


def _undeclared_on_disk(spec: Spec, variables: Sequence[str]) -> Iterator[Caveat]:
    declared = spec.document.data.get(DURABLE, [])
    if missing := [name for name in variables if name not in declared and name.partition(".")[2] not in declared]:
        what = f"A crash keeps or reads {listed(missing)}, as if every change were on disk at once."
        advice = f"Reset it in lose_power, or write {DURABLE} = {json.dumps([*declared, *missing])} in the spec."
        belief = "It then stands for the disk itself, so keep what a broker believes of the disk in a second variable."
        yield Caveat(CaveatKind.UNDECLARED, f"{what} {advice} {belief}", DURABLE)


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
