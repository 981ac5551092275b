"""What the checker asks about an edited machine.

The checker knows nothing of Kafka, and asks through two interfaces in `spec/_internal/`. `MachineTraits` answers
`Traits`, about the spec, mostly as Kafka's full model does. `MachineEdits` answers `Edits`, about how the user's copy
differs from its original.

A `Weakening` is a way in which an edit may change what a verdict means, such as a commit that is not recorded. A
`Deviation` is an edit by which one step of a trace departs from the original, with the state if that edit is undone.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import Any, cast

from tidegauge.checker._core.trace.reason import quoted
from tidegauge.checker._kafka.machine.original import Pair, declared_as, full_model, spec_of
from tidegauge.checker._kafka.machine.question import OF_THE_QUESTION, weakenings
from tidegauge.checker._kafka.machine.shortcuts import list_shortcuts
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.variant import MAIN, terms_in
from tidegauge.checker._kafka.machine.visible import VISIBLE, repeats_acknowledged
from tidegauge.checker._kafka.machine.world import World
from tidegauge.checker._kafka.spec.bounds_table import KafkaBounds
from tidegauge.checker._kafka.spec.traits import KafkaTraits
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec._internal.edits import Deviation, Shortcut, Weakening
from tidegauge.checker.spec._internal.guesses import Aids, Subject
from tidegauge.checker.spec._internal.keys import MERGED_REQUEST, RESTRICTS
from tidegauge.checker.spec._internal.traits import Place, Traits
from tidegauge.checker.spec.proof import SIZELESS, SIZES
from tidegauge.checker.spec.sweep import SWEEP
from tidegauge.checker.spec.toml_file import COUNTS, EXPECT, INVARIANTS, PROGRESS, Document
from tidegauge.checker.spec.user_protocol import EXTRA_PER_PAIR, UserSource
from tidegauge.model.errors import SourceLocation
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._display.abridged import abridged
from tidegauge.model.kafka._proofs.history import VARIABLES
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.protocol import Protocol, State, Step

#: What the machine with late messages merges into one step.
_WITH_MESSAGES = (
    "a fetch and its response, which is lost or comes at once",
    "sending and refusing an AlterPartition with an old partition epoch",
    "the late fetches of one follower, of which only the last is kept",
)
#: A run that loses a record if A can commit it without C.
_LAGGING = (
    "write(leader=A)",
    "fetch_record(follower=B, leader=A)",
    "fetch_nothing(follower=B, leader=A)",
    "advance_high_watermark(leader=A)",
    "elect_preferred(replica=C)",
    "become_leader(leader=C, epoch=1)",
)


class MachineTraits(Traits):
    """The answers for a spec whose protocol is a copy of a machine. `Traits` documents the methods."""

    source: MachineSource
    glosses = KafkaTraits.glosses
    abridged = staticmethod(abridged)

    @property
    def _kafka(self) -> KafkaTraits:
        """The answers for the variant of the full model that the original equals."""
        return KafkaTraits(full_model(self.source.base, Bounds(**self.source.size)))

    def stretched_bounds(self) -> dict[str, str]:
        return self._kafka.stretched_bounds()

    def bounds_table(self) -> KafkaBounds:
        return KafkaBounds()

    def smaller_bounds(self) -> list[dict[str, int]]:
        return self._kafka.smaller_bounds()

    def merged_steps(self) -> list[str]:
        merged = _WITH_MESSAGES if self.source.base.has_messages else ["a fetch and its response"]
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
        """Refuse nothing: code without a symbolic form gets a bounded verdict."""

    def edits(self) -> MachineEdits:
        return MachineEdits(self.source)

    def completed(self, document: Document) -> Document:
        """Fill in the spec's defaults: each property of the file is checked and must hold, and nothing is declared."""
        in_file = self.source.vocabulary()
        shipped = spec_of(self.source.base)
        # The default is a proof for all sizes, unless one of these keys shows that the spec is about certain sizes.
        sized = (*(("bounds", name) for name in SIZES), (SWEEP,), (EXPECT, COUNTS))
        is_sizeless = self.source.base.is_typed and not any(each in document.lines for each in sized)
        defaults = {
            "title": f"The state machine in {self.source.path.name}",
            "method": SIZELESS if is_sizeless else QUICK,
            INVARIANTS: [*in_file.invariants],
            PROGRESS: [RECOVERABILITY, *in_file.progress],
            "reachable": [*in_file.witnesses],
            "never_enabled": [name for name in shipped.data.get("never_enabled", ()) if name in in_file.actions],
            RESTRICTS: [],
        }
        data = {**defaults, **document.data}
        # A value of another type is left as it is, for the loader to report.
        if isinstance(chosen := data[INVARIANTS], list):  # naming one's own must not drop Durability
            data[INVARIANTS] = [*chosen, *(name for name in MAIN if name not in chosen)]
        liveness = data[PROGRESS]
        if isinstance(liveness, list) and liveness and RECOVERABILITY not in liveness:  # only [] leaves it out
            data[PROGRESS] = [*liveness, RECOVERABILITY]
        lists = (data[key] for key in (INVARIANTS, PROGRESS) if isinstance(data[key], list))
        if isinstance(stated := data.get(EXPECT, {}), dict):
            data[EXPECT] = {str(name): "holds" for names in lists for name in names} | stated
        inherited = {key: place for key, place in shipped.lines.items() if key[0] == "never_enabled"}
        return replace(document, data=data, lines={**inherited, **document.lines})


class MachineEdits:
    """How a copy differs from its original. `Edits` documents the methods."""

    lagging: Sequence[tuple[str, ...]] = (_LAGGING,)

    def __init__(self, source: MachineSource) -> None:
        self._source = source
        self._lines = source.lines()
        # These parts of the interface are only passed on.
        self.as_written = source.as_written
        self.is_edited = self._lines.is_edited
        self.diff = self._lines.diff
        self.quote = self._lines.quote
        self.sketch = self._lines.original.sketch
        self.records = self._lines.original.records
        self.mined = self._lines.original.runs
        self.original_name = self._lines.original.name

    @property
    def _pair(self) -> Pair:
        """The staged copy and original. They are staged on first use, since some questions need only the text."""
        return self._source.pair()

    def in_any_cluster(self) -> MachineSource | None:
        """Return the copy with an unknown number of brokers. Only the small machine has a proof for that."""
        return replace(self._source, is_crowd=True) if self._lines.original.has_any_cluster_proof else None

    def with_aids(self, aids: Aids) -> MachineSource:
        return replace(self._source, aids=aids)

    def reads_history(self) -> bool:
        return self._source.reads_history

    def can_use_history(self) -> bool:
        pair = self._pair
        return pair.base.has_epoch_history and bool(pair.added) and VARIABLES.keys().isdisjoint(pair.copy.variables)

    def without_steps_of(self, actions: Collection[str]) -> MachineSource:
        """Return the copy without the steps of these actions, unless they are crashes."""
        kept = self._pair.copy.action_named.keys() - actions
        return replace(self._source, only=frozenset(kept | self.world().crashes()))

    def crash_line(self) -> SourceLocation:
        return self.line("lose_power", None)

    def changed_assumption(self, fixed: Collection[str]) -> str:
        """Return a warning if the crashes have Kafka's guard in this cluster, but perhaps not in others."""
        from tidegauge.checker._kafka.machine.crash_guard import has_original_guard

        world = self.world()
        if world.has_usual_assumption() and not has_original_guard(self._source, world.crashes(), fixed):
            return "in others, the condition on recovering in lose_power, or in another crash, may not be Kafka's."
        return ""

    def like_the_original(self) -> Collection[str]:
        """Return the actions that have exactly the original's steps, at these bounds."""
        pair = self._pair
        if not pair.base.is_typed:
            return ()
        # The actions with a step that only one of the two has. A missing step is not custom, so `edited` lacks those.
        differing = {action for action, _ in pair.copy.step_numbers.keys() ^ pair.original.step_numbers.keys()}
        return pair.original.action_named.keys() - pair.edited - differing

    def with_action_at(self, place: SourceLocation) -> Protocol:
        """Stage only the action whose function has this line, or all actions if it is in no action's."""
        owner = self._lines.owner(place)
        part = replace(self._source, only=frozenset([owner])).as_written()
        return part if owner in part.action_named else self.as_written()

    def variables(self) -> Collection[str]:
        """Return what a spec may write after `ACTION:` under `restricts`."""
        return dict.fromkeys((*map(declared_as, self._pair.copy.cells), MERGED_REQUEST))

    def actions(self) -> Collection[str]:
        """Return the actions that run an edited line."""
        return [*filter(self._lines.reaches_edit, self._pair.copy.action_named)]

    def new_actions(self) -> Collection[str]:
        pair = self._pair
        return [name for name in pair.copy.action_named if name not in pair.original.action_named]

    def largest_number(self) -> int:
        """Return the largest number that the edit brings in. A check at lower bounds could miss what it does."""
        size = self._source.size
        numbers = [0, self._lines.largest_number()]
        numbers += (value for name, value in self._source.sizes if name not in size)

        # The new domains, of values and of keys. Those that the original has too grow with the bounds.
        usual = {cell.domain.without_none for cell in self._pair.original.cells}
        for cell in self._pair.added:
            domains = (cell.domain, *(getattr(part, "domain", cell.domain) for part in cell.path.parts))
            numbers += (each.high for each in domains if each.without_none not in usual)

        # The constants in edited comparisons, which may be computed or come from another file.
        comparisons = (each for sites in self._pair.copy._margins.values() for uses in sites.values() for each in uses)
        for left, _, right, _ in comparisons:
            constants = (abs(each.value) for each in (left, right) if each.is_constant)
            numbers += (each for each in constants if each > max(size.values()))  # smaller ones are mostly the bounds
        return max(numbers)

    def world(self) -> World:
        return World(self._pair)

    def losing(self, kinds: Collection[str]) -> MachineSource:
        return replace(self._source, losing=tuple(kinds))

    def with_one_more_per_pair(self) -> UserSource:
        extra = self._source.bounds().get(EXTRA_PER_PAIR, 0)
        return self._source.with_bounds({EXTRA_PER_PAIR: extra + 1}, self._source.name)

    def subjects(self) -> list[Subject]:
        """Return what lemmas may be guessed about, such as each new kind of message."""
        from tidegauge.checker._kafka.machine.subjects import DISTINCT, Subjects
        from tidegauge.checker._kafka.machine.symbolic import unstaged_copy

        if not self._lines.original.is_typed:
            return []
        return [*Subjects(self._pair, unstaged_copy(self._source, DISTINCT).variables, self._source.protocol())]

    def terms_in(self, lemma: str) -> list[str]:
        """Return the terms of one of Kafka's lemmas that the copy could restate, such as `electable`."""
        return terms_in(self._pair, self._source.protocol(), lemma)

    def plain_history(self) -> Expr:
        """Return the condition that the history `visible` only repeats `acknowledged`, and need not be shown."""
        return repeats_acknowledged(self._source.protocol())

    def history(self, _state: State, /) -> Mapping[str, str]:
        """Return what a report calls each variable that proofs add."""
        names = {VISIBLE: "first committed"}
        return names | VARIABLES if self._source.aids.has_history else names

    def weakenings(self) -> Iterator[Weakening]:
        return iter(_weakenings_of(self._source, self._pair))

    def _found_weakenings(self) -> Iterator[Weakening]:
        """Yield the edits that change what is asked, and those that use what their actor cannot know."""
        from tidegauge.checker._kafka.machine.locality import remote_uses

        yield from weakenings(self._pair, self._lines)
        yield from remote_uses(self._pair, self._lines)
        if self.world().per_pair():
            # A loss is also looked for with room for one more message between two actors, so check the edits there too.
            # With room for only one, to take a message back and send another looks just like sending.
            edited = frozenset((*self.actions(), *self._pair.edited))
            with_room = replace(cast("MachineSource", self.with_one_more_per_pair()), only=edited)
            yield from remote_uses(with_room.pair(), self._lines, has_spare_slot=True)

    def list_shortcuts(self) -> Iterator[Shortcut]:
        return list_shortcuts(self._pair)

    def is_of_the_question(self, variable: str) -> bool:
        return variable in OF_THE_QUESTION

    def line(self, action: str, place: SourceLocation | None) -> SourceLocation:
        return self._lines.behind(action, [place])

    def causes(self, steps: Sequence[Step], states: Sequence[State]) -> Iterator[Deviation]:
        """Yield each edit by which a step of this trace departs from the original. Steps are numbered from 1."""
        pair = self._pair
        if steps and tuple(states[0][at] for at in pair.shared) not in pair.original.initial:
            yield Deviation(1, self.line("initial", None), None, "The original does not start in the state before it.")
        for number, (step, before, after) in enumerate(zip(steps, states, states[1:], strict=False), start=1):
            # The state without the edit. The original has none of the new variables, so they stay as they were.
            usual = pair.effect(step, before, after) or before
            unedited = [usual[at] if at in pair.shared else before[at] for at in range(len(pair.copy.cells))]
            differing = [at for at, value in enumerate(unedited) if value != after[at]]
            if twin := pair.twin(step):
                yield from self._refusals(number, step, twin, before)
                lines = {at: self._lines.of_effect(step, twin, [at]) for at in differing}
                for place, undone in _undone_by_line(lines, unedited, after):
                    yield Deviation(number, place, undone)
            elif differing:  # a new step is one edit as a whole
                undone = (*unedited, *after[len(unedited) :])
                guards = tuple(each.expr for each in step.guard)
                details = tuple(self._details(number, step, before, after))
                yield Deviation(number, self.line(step.action, None), undone, "", guards, details)

    def _refusals(self, number: int, step: Step, twin: Step, before: State) -> Iterator[Deviation]:
        """Yield a deviation for each condition of the twin's guard that is false before the step."""
        added = [each.expr for each in step.guard if all(each.expr is not other.expr for other in twin.guard)]
        for each in twin.guard:
            if evaluate(each.expr, before):
                continue
            place = self.line(step.action, each.place)
            text = "The original refuses this step."
            # Quote the condition, unless the diff of the edit shows its line anyway.
            if each.place and each.place.source().partition("  #")[0] not in " ".join(self.diff(place)):
                text = f"The original refuses this step by `{quoted(each.place)}`."
            yield Deviation(number, place, before, text, (each.expr, *added))

    def _details(self, number: int, step: Step, before: State, after: State) -> Iterator[Deviation]:
        """Yield a deviation for each line by which a new step changes the state."""
        changes = (each for each in step.updates if before[each.cell] != after[each.cell])
        lines = {each.cell: self._lines.within(step.action, each.place) for each in changes}
        for place, undone in _undone_by_line(lines, before, after):
            yield Deviation(number, place, undone)

    def lacking(self, state: State) -> list[str]:
        """Return the actions that the copy has removed, and that the original could take in this state."""
        pair = self._pair
        removed = (each for each in pair.twins() if each.action not in pair.copy.action_named)
        return [*dict.fromkeys(each.action for each in removed if evaluate(each.enabled, state))]


@lru_cache(maxsize=4)
def _weakenings_of(source: MachineSource, _pair: Pair) -> list[Weakening]:
    """Find them once, since both a proof and the report ask. `_pair` is part of the key: an edit gives another."""
    return [*MachineEdits(source)._found_weakenings()]


def _undone_by_line(
    lines: Mapping[int, SourceLocation | None], usual: Sequence[int], after: State
) -> Iterator[tuple[SourceLocation, State]]:
    """Yield each line, with the state `after` in which the cells that this line sets have their `usual` values.

    `lines` has the line that sets each cell, by the cell's number.
    """
    for place in filter(None, dict.fromkeys(lines.values())):
        yield place, tuple(usual[at] if lines.get(at) == place else value for at, value in enumerate(after))
