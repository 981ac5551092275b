"""The findings that qualify a verdict, and the comparison of a spec with the same spec without its custom code.

Custom code can make an invariant hold by taking behaviour away, for example with a guard that disables elections.
`design_of` finds each such *restriction*, as a `Difference` from the shipped protocol. A spec *declares* those that it
means under the key `restricts`, and the others get a warning. A `Caveat` is any other sentence that qualifies a
verdict, such as an assumption. `Findings` holds both, and words them for the reports.

The *design* is the protocol with the custom code, and its *base* is the same without it. If that code is an edited copy
of a machine, `Edits` describes it. A new action of one may *merge* a request with its handling, as Kafka's fetch does.
It then uses several variables of the other party, which count as one restriction.
"""

from __future__ import annotations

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
from tidegauge.checker.spec._internal.keys import DURABLE, MERGED_REQUEST, RESTRICTS, START
from tidegauge.checker.spec._internal.meaning import assuming_text, assumption_of, caveats_of, declaring, own_line
from tidegauge.checker.spec._internal.symbolic import symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError, UsageError
from tidegauge.model.language.protocol import Protocol

#: What the progress line says during the comparison.
COMPARING: Final = "comparing with the original"
_NOT_COMPARED: Final = "The custom code was not compared with Kafka's steps"


@dataclass(frozen=True, slots=True)
class Findings:
    """All that qualifies a verdict: how custom code differs from the shipped protocol, and the caveats.

    `found` does not depend on what the spec declares or expects, so a stored outcome can be judged anew.
    """

    found: tuple[Difference | Caveat, ...]
    declared: Sequence[str] = ()  # under `restricts`
    line: SourceLocation | None = None  # of that key

    def caveats(self, *kinds: CaveatKind | Shown) -> list[Caveat]:
        """Return the caveats of these kinds, or that are shown in these places, in the order of `CaveatKind`."""
        wanted = (kind for kind in CaveatKind if kind in kinds or kind.shown in kinds)
        caveats = [each for kind in wanted for each in self.found if isinstance(each, Caveat) and each.kind == kind]
        return [caveat for caveat in caveats if not self._is_declared_shortcut(caveat)]

    def _is_declared_shortcut(self, finding: Difference | Caveat) -> bool:
        """Whether this is an unproved shortcut that the spec accepts. It is then stated, but is no warning."""
        return finding.kind is CaveatKind.UNPROVED_SHORTCUT and finding.name in self.declared

    def text(self, *kinds: CaveatKind | Shown, name: str | None = None) -> str:
        """Return the sentences of those caveats. With a `name`, return only those that have it."""
        return " ".join(str(each) for each in self.caveats(*kinds) if name in (None, each.name))

    @property
    def differences(self) -> list[Difference]:
        return [each for each in self.found if isinstance(each, Difference)]

    @property
    def _by_cause(self) -> list[Difference]:
        """The restrictions, with one for all parts of a merged request that the spec does not list one by one."""
        causes = []
        merged: dict[str, list[Difference]] = {}  # by action
        for each in _restrictions(self.differences):
            if each.is_merged and each.name not in self.declared:
                merged.setdefault(each.action, []).append(each)
            else:
                causes.append(each)
        for parts in merged.values():
            used = listed([*dict.fromkeys(each.variable for each in parts)])
            what = f"merge a request with its handling, and so use the other party's {used}"
            causes.append(parts[0]._replace(variable=MERGED_REQUEST, what=what))
        return causes

    @property
    def restricted(self) -> list[str]:
        """The names that `restricts` would have to list."""
        return list(dict.fromkeys(each.name for each in self._by_cause))

    @property
    def undeclared(self) -> list[str]:
        return [name for name in self.restricted if name not in self.declared]

    @property
    def effects(self) -> dict[str, list[str]]:
        """For each action with another effect, the variables."""
        effects: dict[str, list[str]] = {}
        for each in self.differences:
            if each.kind == CHANGES:
                effects.setdefault(each.action, []).append(each.variable)
        return effects

    def restrictions(self, names: Collection[str]) -> dict[Difference, str]:
        """Return a sentence for each line that restricts some of these actions, by its first difference."""
        by_line: dict[Difference, list[Difference]] = {}
        for each in self._by_cause:
            if each.name in names:
                # Those that differ only in their action share a sentence.
                by_line.setdefault(each._replace(action=""), []).append(each)
        return {same[0]: _sentence(same[0], listed([each.action for each in same])) for same in by_line.values()}

    @property
    def advice(self) -> str:
        """How to avoid or declare the undeclared restrictions."""
        declare = declaring(RESTRICTS, [*self.declared, *self.undeclared], self.line)
        if any(each.is_remote and each.name not in self.declared for each in self._by_cause):
            send = "No actor can use another's variables, so send a message instead."
            return f"That can hide a loss. {send} To declare what remains, {declare}."
        return f"That can hide a loss. If you mean it, {declare}."

    @property
    def code_warnings(self) -> list[str]:
        """The warnings about custom code, the undeclared restrictions first."""
        warnings = []
        if undeclared := " ".join(self.restrictions(self.undeclared).values()):
            warnings.append(f"{undeclared} {self.advice}")
        if not_compared := self.text(CaveatKind.NOT_COMPARED):
            warnings.append(not_compared)
        return [*warnings, *map(str, self.caveats(Shown.ASIDE))]

    @property
    def warnings(self) -> list[str]:
        return [*map(str, self.caveats(Shown.WARNING)), *self.code_warnings]

    @property
    def intended(self) -> str:
        """Sentences on what is no reason for a warning: the declared restrictions, and the changed effects."""
        sentences = [*self.restrictions(self.declared).values()]
        shortcuts = filter(self._is_declared_shortcut, self.found)
        sentences += (f"As declared, the shortcut {shortcut.name} is not proved to be safe." for shortcut in shortcuts)
        variables = dict.fromkeys(name for names in self.effects.values() for name in names)
        if variables:
            sentences.append(f"Custom code changes the effect of {listed([*self.effects])} on {listed([*variables])}.")
        return " ".join(sentences).strip()

    @property
    def assuming(self) -> str:
        """What the verdict assumes, in words."""
        return assuming_text(self.text(CaveatKind.ASSUMES), self.text(CaveatKind.FIXES))

    @property
    def caveat(self) -> str:
        """The sentences that qualify the headline of a check that passed."""
        restricts = ""
        if self.undeclared:
            restricts = f"But custom code restricts {listed(self.undeclared)}."
        elif self.restricted:
            restricts = f"As declared, custom code restricts {listed(self.restricted)}."
        return " ".join(filter(None, (restricts, self.assuming, self.text(CaveatKind.WEAKENED))))

    def document(self) -> dict[str, Any]:
        """Return the fields for the JSON result. There are none if nothing differs."""
        restrictions = [
            {
                "action": each.action,
                "kind": each.kind,
                "file": each.place.portable_file,
                "line": each.place.line,
                "declared": each.name not in self.undeclared,
            }
            for each in self._by_cause
            if each.place
        ]
        return {"restrictions": restrictions, "changed_effects": self.effects} if self.differences else {}


def _restrictions(differences: Iterable[Difference]) -> list[Difference]:
    """Return the differences that take behaviour away, which are all but the changed effects."""
    return [each for each in differences if each.kind != CHANGES]


def _sentence(cause: Difference, names: str) -> str:
    """Say what the line of a restriction does to the actions with these names."""
    line = cause.place.portable if cause.place else "Custom code"
    if cause.what:
        return f"{line} lets {names} {cause.what}."
    by_kind = {
        BLOCKS: f"blocks {names} in some states",
        REMOVES: f"removes {names}",
        WEAKENS: f"changes {cause.variable} in {names}, which stands for a bound, history or a message in flight",
        REPLACES: "replaces the initial state" if cause.action == START else f"replaces {names}",
    }
    return f"{line} {cause.text or by_kind[cause.kind]}."


def findings_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """List the caveats of the spec, and then what `design_of` finds."""
    design = design_of(spec, stopped, any_size)
    caveats = caveats_of(spec)
    if design.caveats(CaveatKind.ASSUMES):  # it replaces the spec's, since it is for the comparison's larger bounds
        caveats = [each for each in caveats if each.kind is not CaveatKind.ASSUMES]
    return replace(design, found=(*caveats, *design.found))


def design_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """Compare the custom code with Kafka's steps, at the spec's bounds.

    The bounds in `any_size` are raised above each number in the code, as in the audit. `stopped` is what ended the
    check early. An error in the comparison becomes a caveat.
    """
    try:
        with prints_aside(), sized_for_proofs(), room_for_depth():
            found = tuple(_compared(spec.window(), stopped, {*any_size, *spec.unbounded}))
    except TidegaugeError as error:
        found = (Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}: {error}", RESTRICTS),)
    return Findings(found, spec.document.data.get(RESTRICTS, ()), own_line(spec, RESTRICTS))


def assumed_by(spec: Spec, without: Collection[str] = ()) -> dict[str, str]:
    """Say in a sentence each what a machine restricts, and what it takes a crash to keep or drop.

    The sentences are the keys. One on a blocked or removed action has that action as its value, and any other has "".
    They name no bounds, so those for two sizes can be compared. The actions in `without` are left out.
    """
    with prints_aside(), sized_for_proofs(), room_for_depth():
        edits = traits_of(spec.protocol_source).edits()
        assert edits is not None
        found = _restrictions_of(spec, edits, _differences(spec, without))
        found = [each for each in found if each.action not in without]
        sentences = {
            _sentence(each, each.action): each.action if each.kind in (BLOCKS, REMOVES) else "" for each in found
        }
        sentences |= {f"A crash drops each {name} for its broker.": "" for name in edits.world().dropped_kinds()}
        return sentences | {f"A crash keeps or reads {name}.": "" for name in edits.world().on_disk()}


def changes_effects(spec: Spec) -> bool:
    """Whether custom code changes what one of Kafka's steps does, at the spec's bounds. `design_of` asks far more."""
    from tidegauge.checker._core.restrictions.steps import differences

    traits = traits_of(spec.window().protocol_source)
    with suppress(TidegaugeError), prints_aside(), sized_for_proofs(), room_for_depth():
        if base := traits.without_code(spec.document):
            found = differences(spec.window().full_protocol(), base.protocol(), traits.bookkeeping)
            return any(each.kind == CHANGES for each in found)
    return False


def above_its_numbers(spec: Spec, names: Collection[str]) -> Spec:
    """Raise these bounds above every number in the code, as the audit does."""
    if not names:
        return spec
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    try:
        form, _ = symbolic_form(spec, {*spec.all_bounds()} - {*names, *SIZES})
        actions = form.actions()
    except (ModelError, UsageError):  # then nothing holds beyond these bounds either
        return spec
    largest = max((each.largest[0] for each in actions), default=0)  # `largest` is a number and its line
    least = min(largest, LARGEST_CONSTANT) + 2  # `offset > 4` first holds in a log of 6
    return spec._resized({name: max(spec.all_bounds()[name], least) for name in names})


def _compared(spec: Spec, stopped: Stopped | None, any_size: Collection[str]) -> Iterable[Difference | Caveat]:
    """Return what `design_of` finds: the restrictions, the changed effects, and a machine's assumptions."""
    traits = traits_of(spec.protocol_source)
    if traits.without_code(spec.document) is None:  # no code can restrict a step, but some may replace a property
        if spec.user_invariants and traits.is_shipped:
            return _replaced(spec.full_protocol(), spec.protocol_source.protocol(), spec.invariants)
        return ()
    if stopped is Stopped.INTERRUPTED or stopped is Stopped.TIME_LIMIT:
        return [Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}: {stopped.text}.", RESTRICTS)]
    larger = above_its_numbers(spec, any_size)
    found = _differences(larger)
    changes = [each for each in found if each.kind == CHANGES]
    if edits := traits_of(larger.protocol_source).edits():
        caveats = [*_undeclared_on_disk(larger, edits.world().on_disk())]
        assumed = assumption_of(larger)
        if assumed != assumption_of(spec):
            caveats.append(Caveat(CaveatKind.ASSUMES, assumed))
        return [*_restrictions_of(larger, edits, found), *changes, *caveats]
    return [*with_users_lines(_restrictions(found), larger.full_protocol(), larger.protocol_source.code), *changes]


def _differences(spec: Spec, without: Collection[str] = ()) -> list[Difference]:
    """Compare the initial states, the properties and the steps with those of the spec without its code."""
    from tidegauge.checker._core.restrictions.steps import differences

    traits = traits_of(spec.protocol_source)
    base_source = traits.without_code(spec.document)
    assert base_source is not None
    design = spec.full_protocol()
    base = base_source.protocol()
    return [*_replaced(design, base, spec.invariants), *differences(design, base, traits.bookkeeping, without)]


def _restrictions_of(spec: Spec, edits: Edits, found: Iterable[Difference]) -> list[Difference]:
    """Give a machine's restrictions among those found, and add the ways in which it changes the question."""
    from tidegauge.checker._core.restrictions.steps import weakened

    return [*with_edited_lines(_restrictions(found), edits), *weakened(spec.full_protocol(), edits.weakenings())]


def _undeclared_on_disk(spec: Spec, variables: Sequence[str]) -> Iterator[Caveat]:
    """Yield a caveat if `durable` lacks some of these variables. It may list `replicas.flushed` as `flushed`."""
    declared = spec.document.data.get(DURABLE, [])
    missing = [name for name in variables if name not in declared and name.partition(".")[2] not in declared]
    if missing:
        what = f"A crash keeps or reads {listed(missing)}, as if every change were on disk at once."
        advice = f"Reset it in lose_power, or {declaring(DURABLE, [*declared, *missing], own_line(spec, DURABLE))}."
        belief = "It then stands for the disk itself, so keep what a broker believes of the disk in a second variable."
        yield Caveat(CaveatKind.UNDECLARED, f"{what} {advice} {belief}", DURABLE)


def _replaced(design: Protocol, base: Protocol, selected: Collection[str]) -> Iterator[Difference]:
    """Yield a difference if an initial state is dropped, and for each user's property with a shipped one's name."""
    shared = {str(cell.path) for cell in base.cells} & {str(cell.path) for cell in design.cells}

    def starts(protocol: Protocol) -> set[frozenset[tuple[str, int]]]:
        """Return the initial states, each as the values of the cells that both protocols have."""
        paths = [str(cell.path) for cell in protocol.cells]
        return {
            frozenset((path, value) for path, value in zip(paths, state, strict=True) if path in shared)
            for state in protocol.initial
        }

    if not starts(base) <= starts(design):
        yield Difference(START, REPLACES)
    shipped = {*base._on_request, *(each.name for each in (*base.invariants, *base.progress))}
    for each in (*design.invariants, *design.progress):
        if each.name not in selected or each.name not in shipped:
            continue
        if each.place and not each.place.is_ours:
            yield Difference(each.name, REPLACES, each.place)
