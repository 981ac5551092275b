"""What the checker asks about an edited machine."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import Any

from tidegauge.checker._core.trace.reason import quoted
from tidegauge.checker._kafka.machine.original import declared_as, full_model, spec_of
from tidegauge.checker._kafka.machine.question import weakenings
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.stamps import SMALL
from tidegauge.checker._kafka.machine.variant import MAIN, terms_in
from tidegauge.checker._kafka.machine.visible import VISIBLE, repeats_acknowledged
from tidegauge.checker._kafka.machine.world import World
from tidegauge.checker._kafka.spec.bounds_table import KafkaBounds
from tidegauge.checker._kafka.spec.traits import KafkaTraits
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.edits import Deviation, Weakening
from tidegauge.checker.spec._internal.guesses import Subject
from tidegauge.checker.spec._internal.keys import RESTRICTS
from tidegauge.checker.spec._internal.traits import Place, Traits
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.checker.spec.sweep import SWEEP
from tidegauge.checker.spec.toml_file import COUNTS, EXPECT, INVARIANTS, PROGRESS, Document
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource
from tidegauge.model.errors import SourceLocation
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._display.abridged import abridged
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, State, Step

_WITH_MESSAGES = (
    "a fetch and its response, which is lost or comes at once",
    "sending and refusing an AlterPartition with an old partition epoch",
    "the late fetches of one follower, of which only the last is kept",
)
_LAGGING = (
    "write(leader=A)",
    "fetch_record(follower=B, leader=A)",
    "fetch_nothing(follower=B, leader=A)",
    "advance_high_watermark(leader=A)",
    "elect_preferred(replica=C)",
    "become_leader(leader=C, epoch=1)",
)


class MachineTraits(Traits):
    """`Traits` documents the methods."""

    source: MachineSource
    glosses = KafkaTraits.glosses
    abridged = staticmethod(abridged)

    @property
    def _kafka(self) -> KafkaTraits:
        return KafkaTraits(full_model(self.source.lines().original, Bounds(**self.source.size)))

    def stretched_bounds(self) -> dict[str, str]:
        return self._kafka.stretched_bounds()

    def bounds_table(self) -> KafkaBounds:
        return KafkaBounds()

    def smaller_bounds(self) -> list[dict[str, int]]:
        return self._kafka.smaller_bounds()

    def merged_steps(self) -> list[str]:
        merged = _WITH_MESSAGES if self.source.lines().original.has_messages else ["a fetch and its response"]
        return [*self._kafka.merged_steps(), *merged]

    def unreleased_fixes(self) -> list[str]:
        return self._kafka.unreleased_fixes()

    def without_code(self, _document: Document) -> MachineSource:
        return replace(self.source, is_original=True)

    def for_induction(self, actions: Collection[str] | None, /) -> MachineSource:
        return replace(self.source, is_bare=True, only=None if actions is None else frozenset(actions))

    def symbolic_form(self, fixed: Collection[str], _requested: Collection[str], _place: Place) -> tuple[Any, Any]:
        from tidegauge.checker._kafka.machine.symbolic import symbolic_machine

        return symbolic_machine(self.source, fixed)

    def require_sizeless(self) -> None:
        """Code without a symbolic form gets a bounded verdict."""

    def edits(self) -> MachineEdits:
        return MachineEdits(self.source)

    def completed(self, document: Document) -> Document:
        """Every property of the file is checked and must hold, and no restriction is declared."""
        known, usual = self.source.vocabulary(), spec_of(self.source.lines().original)
        sized = (*(("bounds", name) for name in SIZES), (SWEEP,), (EXPECT, COUNTS))
        is_sizeless = self.source.lines().original.is_typed and not any(each in document.lines for each in sized)
        defaults = {
            "title": f"The state machine in {self.source.path.name}",
            "method": SIZELESS if is_sizeless else QUICK,
            INVARIANTS: [*known.invariants],
            PROGRESS: [RECOVERABILITY, *known.progress],
            "reachable": [*known.witnesses],
            "never_enabled": [name for name in usual.data.get("never_enabled", ()) if name in known.actions],
            RESTRICTS: [],
        }
        data = {**defaults, **document.data}
        if isinstance(chosen := data[INVARIANTS], list):  # naming one's own must not drop Durability
            data[INVARIANTS] = [*chosen, *(name for name in MAIN if name not in chosen)]
        if isinstance(live := data[PROGRESS], list) and live and RECOVERABILITY not in live:  # only [] leaves it out
            data[PROGRESS] = [*live, RECOVERABILITY]
        lists = (data[key] for key in (INVARIANTS, PROGRESS) if isinstance(data[key], list))
        if isinstance(stated := data.get(EXPECT, {}), dict):
            data[EXPECT] = {str(name): "holds" for names in lists for name in names} | stated
        inherited = {key: place for key, place in usual.lines.items() if key[0] == "never_enabled"}
        return replace(document, data=data, lines={**inherited, **document.lines})


class MachineEdits:
    """`Edits` documents the methods."""

    lagging: Sequence[tuple[str, ...]] = (_LAGGING,)

    def __init__(self, source: MachineSource) -> None:
        self._source, self._lines = source, source.lines()
        self.as_written, self.is_edited, self.diff = source.as_written, self._lines.is_edited, self._lines.diff
        self.sketch, self.quote = self._lines.original.sketch, self._lines.quote
        self.records = self._lines.original.records

    def in_any_cluster(self) -> MachineSource | None:
        return replace(self._source, is_crowd=True) if self._lines.original is SMALL else None

    def without_steps_of(self, actions: Collection[str]) -> MachineSource:
        left = self._source.pair().copy.action_named.keys() - actions
        return replace(self._source, only=frozenset(left | self.world().crashes()))

    def crash_line(self) -> SourceLocation:
        return self.line("lose_power", None)

    def changed_assumption(self, fixed: Collection[str]) -> str:
        from tidegauge.checker._kafka.machine.crash_guard import has_original_guard

        world = self.world()
        if world.has_usual_assumption() and not has_original_guard(self._source, world.crashes(), fixed):
            return "in others, the condition on recovering in lose_power, or in another crash, may not be Kafka's."
        return ""

    def like_the_original(self) -> Collection[str]:
        pair = self._source.pair()
        differing = {action for action, _ in pair.copy.step_numbers.keys() ^ pair.original.step_numbers.keys()}
        return pair.original.action_named.keys() - pair.edited - differing if pair.base.is_typed else ()

    def with_action_at(self, place: SourceLocation) -> Protocol:
        owner = self._lines.owner(place)
        part = replace(self._source, only=frozenset([owner])).as_written()
        return part if owner in part.action_named else self.as_written()

    def variables(self) -> Collection[str]:
        return dict.fromkeys(map(declared_as, self._source.pair().copy.cells))

    def actions(self) -> Collection[str]:
        return [*filter(self._lines.reaches_edit, self._source.pair().copy.action_named)]

    def new_actions(self) -> Collection[str]:
        pair = self._source.pair()
        return [name for name in pair.copy.action_named if name not in pair.original.action_named]

    def largest_number(self) -> int:
        source, bounded = self._source, {cell.domain.without_none for cell in self._source.pair().original.cells}
        parts = (
            (cell.domain, *(getattr(e, "domain", cell.domain) for e in cell.path.parts)) for cell in source.pair().added
        )
        domains = (each.high for some in parts for each in some if each.without_none not in bounded)
        # These may be computed, or come from another file. Smaller ones are mostly the bounds themselves.
        sites = (uses for each in source.pair().copy._margins.values() for uses in each.values())
        met = (e.value for uses in sites for one, _, other, _ in uses for e in (one, other) if e.is_constant)
        compared = (each for each in map(abs, met) if each > max(source.size.values()))
        return max(
            self._lines.largest_number(),
            *domains,
            *compared,
            *(n for at, n in source.sizes if at not in source.size),
            0,
        )

    def world(self) -> World:
        return World(self._source.pair())

    def losing(self, kinds: Collection[str]) -> MachineSource:
        return replace(self._source, losing=tuple(kinds))

    def with_one_more_per_pair(self) -> UserSource:
        extra = self._source.bounds().get(EXTRA_PER_PAIR, 0)
        return self._source.with_bounds({EXTRA_PER_PAIR: extra + 1}, self._source.name)

    def subjects(self) -> list[Subject]:
        from tidegauge.checker._kafka.machine.subjects import DISTINCT, Subjects
        from tidegauge.checker._kafka.machine.symbolic import unstaged_copy

        if not self._lines.original.is_typed:
            return []
        return [*Subjects(self._source.pair(), unstaged_copy(self._source, DISTINCT).variables)]

    def terms_in(self, lemma: str) -> list[str]:
        return terms_in(self._source.pair(), self._source.protocol(), lemma)

    def plain_history(self) -> Expr:
        return repeats_acknowledged(self._source.protocol())

    def history(self, state: State) -> Mapping[str, str]:
        return {VISIBLE: "" if evaluate(self.plain_history(), state) else "first committed"}

    def weakenings(self) -> Iterator[Weakening]:
        from tidegauge.checker._kafka.machine.locality import remote_uses

        yield from weakenings(self._source.pair(), self._lines)
        yield from remote_uses(self._source.pair(), self._lines)

    def line(self, action: str, place: SourceLocation | None) -> SourceLocation:
        return self._lines.behind(action, [place])

    def causes(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        pair = self._source.pair()
        if steps and tuple(states[0][at] for at in pair.shared) not in pair.original.initial:
            yield Deviation(1, self.line("initial", None), None, "The original does not start in the state before it.")
        for number, (step, before, after) in enumerate(zip(steps, states, states[1:], strict=False), start=1):
            twin, usual = pair.twin(step), pair.effect(step, before, after)
            theirs = twin.guard if twin else ()
            own = [each.expr for each in step.guard if all(each.expr is not other.expr for other in theirs)]
            unmet = [each for each in theirs if not evaluate(each.expr, before)]
            for each in unmet:
                place, code = self.line(step.action, each.place), quoted(each.place) if each.place else ""
                is_shown = not each.place or each.place.source().partition("  #")[0] in " ".join(self.diff(place))
                text = f"The original refuses this step{'' if is_shown else f' by `{code}`'}."
                yield Deviation(number, place, before, text, (each.expr, *own))
            undone = {at: (usual if usual and at in pair.shared else before)[at] for at in range(len(pair.copy.cells))}
            cells = (at for at, value in undone.items() if value != after[at])
            lines = {
                at: self._lines.of_effect(step, twin, [at]) if twin else self.line(step.action, None) for at in cells
            }
            for place in dict.fromkeys(lines.values()):
                other = tuple(undone[at] if lines.get(at) == place else value for at, value in enumerate(after))
                details = () if twin else (*self._details(number, step, before, after),)
                yield Deviation(number, place, other, "", () if twin else (*own,), details)

    def _details(self, number: int, step: Step, before: State, after: State) -> Iterator[Deviation]:
        changes = (each for each in step.updates if before[each.cell] != after[each.cell])
        lines = {each.cell: self._lines.within(step.action, each.place) for each in changes}
        for place in filter(None, dict.fromkeys(lines.values())):
            undone = tuple(before[at] if lines.get(at) == place else value for at, value in enumerate(after))
            yield Deviation(number, place, undone)

    def lacking(self, state: State) -> list[str]:
        pair = self._source.pair()
        removed = (each for each in pair.twins() if each.action not in pair.copy.action_named)
        return [*dict.fromkeys(each.action for each in removed if evaluate(each.enabled, state))]
