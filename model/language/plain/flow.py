"""Runs `if`, `for`, `return`, `break` and `continue` on symbolic values, by symbolic execution with state merging.

`rewriting` cuts a model's function into closures, called steps here, which share its locals and call a `Flow`:

    for x in log:           bind(item):  x = item; return flow.end()
        if x > 0:           test():      return flow.branch(x > 0, [flow.returning(found)], [])
            return x        found():     return flow.end("Return", x)
    return 0                scan():      return flow.loop(log, bind, [test], [], ("x",))
                            last():      return flow.end("Return", 0)
                            return flow.run([scan, flow.returning(last)])

Each step returns its `Exits`. For each way out ("Next" for falling through, "Return", "Break" or "Continue"), they hold
the condition under which it is taken and the locals at that point. Both sides of a branch run, and their exits are
merged. For a log of at most one entry, the result is the formula "log[0] if len(log) > 0 and log[0] > 0 else 0".

A loop is unrolled, unless its length depends on an unknown bound, as it may in a proof for all sizes. Its body then
runs with a variable that stands for every turn (iteration).
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Final, NamedTuple, TypeAlias

from tidegauge.model.language.plain.calls import export_value, pending_plain_calls
from tidegauge.model.language.plain.items import (
    MAX_ITEMS,
    USE_A_LIST,
    Item,
    check_each_turn,
    first_of,
    first_turn,
    has_any,
    has_same_presence,
    is_generator,
    require_single_loop,
    start_iteration,
    substitute_variables,
)
from tidegauge.model.language.plain.paths import (
    DISABLED,
    both,
    either,
    fail_if,
    fingerprint_effects,
    fingerprint_state,
    fold_condition,
    negated,
    refuse,
    require_condition,
    run_if,
)
from tidegauge.model.language.plain.values import Either, merge_branches
from tidegauge.model.language.staging.draft import Impossible, symbolic_draft
from tidegauge.model.language.staging.source_location import raised_at
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.draft import Path, Write
from tidegauge.model.language.symbolic.loop_summary import run_turns
from tidegauge.model.language.symbolic.scalars import Refused, term_of, wrap

_NEXT = "Next"
_RETURN = "Return"
_RESULT = "<result>"  # the return value is merged like a local of this name
_USE_AN_AGGREGATE: Final = "Write min, max, sum, any, all or next of a generator"


class BlockExit(NamedTuple):
    """One way out of a block: the condition that tells it from the other exits, and the values of the locals there."""

    condition: Any
    values: dict[str, Any]


Exits: TypeAlias = dict[str, BlockExit]
Steps: TypeAlias = Iterable[Callable[[], Exits]]


@dataclass(frozen=True, eq=False)
class _Unbound:
    """Stands for a local that must not be read, with the error message for a read.

    After `if c: y = i` in a loop of unknown length, y cannot be read, since it may come from an earlier turn. But its
    value after the loop can still be worked out, so `assigned` keeps the pair (c, i) for `_find_last_assigned`.
    """

    why: str
    instead: str
    assigned: tuple[Any, Any] | None = None


_UNSET: Final = _Unbound("is not assigned on every path to here", "Give it a value before the `if` or the loop")
_CARRIED: Final = _Unbound(
    "is carried from turn to turn of a loop whose length depends on the bounds", _USE_AN_AGGREGATE
)


class Flow:
    """The control flow of one call. `names` is a closure over all locals, through which they are saved and restored."""

    def __init__(self, names: Any = None) -> None:
        # Rewritten code pushes an entry just before it calls a rewritten function. Other callers push nothing.
        self._has_plain_caller = bool(pending_plain_calls and pending_plain_calls.pop())
        # These are Python's closure cells, by name. Writing one sets the local in the user's function.
        self._cells = dict(zip(names.__code__.co_freevars, names.__closure__ or (), strict=True)) if names else {}
        # why each emptied local must not be read
        self._unbound: dict[str, _Unbound] = {}
        # true during the trial turn of a loop of unknown length
        self._is_searching = False
        # the iterations unrolled so far
        self._turns = 0

    def result(self, value: Any) -> Any:
        """Return the function's result, converted to the language's own values unless the caller is rewritten."""
        if self._has_plain_caller:
            return value
        # Such an `Either` is None where its `test` holds, which the caller could not represent.
        if isinstance(value, Either) and value.then is None:
            fail_if(value.test, "gets None from this function", "Let every path return a value")
            value = value.otherwise
        return export_value(value)

    def run(self, steps: Steps) -> Any:
        """Run the function's body, and return its merged result. If every path fails a `require`, so does the call."""
        try:
            exits = self._run_block(steps)
        except NameError as error:
            if (local := self._unbound.get(error.name or "")) is None:
                raise
            refuse(f"{error.name} {local.why}", local.instead, raised_at(error.__traceback__))
        if not exits:
            require_condition(False)
        self._restore(exits[_RETURN].values)  # for a closure that outlives the call
        return self.result(exits[_RETURN].values[_RESULT])

    def end(self, kind: str = _NEXT, result: Any = None) -> Exits:
        """Leave the current step by this kind of exit, with a snapshot of the locals."""
        values = {_RESULT: result}
        for name, cell in self._cells.items():
            try:
                values[name] = cell.cell_contents
            except ValueError:
                values[name] = self._unbound.get(name, _UNSET)
        return {kind: BlockExit(True, values)}

    def returning(self, step: Callable[[], Exits]) -> Callable[[], Exits]:
        """Wrap a step that ends in `return`, so that it is skipped while a loop only looks for the turn that exits."""
        return lambda: self.end(_RETURN) if self._is_searching else step()

    def _restore(self, values: dict[str, Any]) -> None:
        for name, cell in self._cells.items():
            cell.cell_contents = values[name]
            if isinstance(values[name], _Unbound):
                # With the cell empty, a read raises `NameError`, which `run` turns into the reason for the refusal.
                self._unbound[name] = values[name]
                del cell.cell_contents

    def _run_block(self, steps: Steps) -> Exits:
        """Run each step under the condition that no earlier step has jumped out of the block."""
        exits = self.end()
        is_reached = True
        earlier_jumps = []
        for step in steps:
            if _NEXT not in exits:
                break
            goes_on, values = exits.pop(_NEXT)
            self._restore(values)
            if exits:
                earlier_jumps.append((goes_on, exits))
                is_reached = both(is_reached, goes_on)
            exits = _run_step_if(is_reached, step)
        # Merge from the last jump to the first, so that the earliest jump that is taken wins.
        for goes_on, jumps in reversed(earlier_jumps):
            exits = _merge_exits(goes_on, exits, jumps)
        return exits

    def branch(self, test: Any, then: Steps, otherwise: Steps) -> Exits:
        """Run both sides of an `if` from the same locals, each under its condition, and merge their exits."""
        before = self.end()[_NEXT].values
        then_exits = _run_step_if(test, partial(self._run_block, then))
        self._restore(before)
        return _merge_exits(test, then_exits, _run_step_if(negated(test), partial(self._run_block, otherwise)))

    def loop(self, iterable: Any, bind: Any, body: Steps, otherwise: Steps, assigned: tuple[str, ...]) -> Exits:
        """Run a `for` statement. `bind` assigns an item to the target, and `assigned` names the locals that change."""
        if is_generator(iterable):
            refuse("a `for` statement cannot run over a generator", "Write a list comprehension, with [ ]")
        # `source(None)` lists each possible member as an `Item`, which begins with its value and the condition that it
        # is there. An item with `loops` stands for a range of unknown length, and mentions that range's variable.
        source = start_iteration(iterable)
        state_before = fingerprint_state()
        items = source(None)
        self._turns += len(items)
        if self._turns > MAX_ITEMS:
            refuse(f"the loops of this function have more than {MAX_ITEMS:,} turns", "Use smaller ranges")

        def reread_items() -> list[Item]:
            """As in Python, a loop over the values of a map sees their changes."""
            current_items = items if fingerprint_state() == state_before else source(None)
            pairs = zip(current_items, items, strict=True)  # for an unknown length, `run_turns` notices a change
            if len(current_items) != len(items) or not all(
                new.loops or has_same_presence(new, old) for new, old in pairs
            ):
                refuse("this loop may change which items it runs over", USE_A_LIST)
            return current_items

        def run_turn(at: int, key: Any = None) -> Exits:
            """Run the body where item `at` is present. For a range of unknown length, `key` is the position in it."""
            item = reread_items()[at]
            value, is_there = (
                substitute_variables(item[:2], {item.loops[0].variable: term_of(key)}) if item.loops else item[:2]
            )
            return _resume_after_jump(self.branch(is_there, [partial(bind, value), *body], []), "Continue")

        def run_item(at: int) -> Exits:
            if not items[at].loops:
                return run_turn(at)
            require_single_loop(items[at], items)
            return self._run_unbounded_loop(items[at], partial(run_turn, at), assigned)

        exits = self._run_block(partial(run_item, index) for index in range(len(items)))
        # The last turn may have changed the collection too.
        reread_items()
        if "Break" in exits:  # set it aside, since a `break` in the `else` belongs to an outer loop
            exits["Left"] = exits.pop("Break")
        return _resume_after_jump(self._run_block([lambda: exits, *otherwise]), "Left")

    def _run_unbounded_loop(self, item: Item, run_turn: Callable[[Any], Exits], assigned: tuple[str, ...]) -> Exits:
        """Run a loop of unknown length. One turn stands for all, so it may read no local that another turn assigns.

        A trial turn at an unknown position shows whether the loop updates the state or only searches it.
        """
        # The draft logs the function's assignments (`writes`) and the conditions for having no error (`checks`).
        draft = symbolic_draft()
        (loop,) = item.loops
        locals_before = self.end()[_NEXT].values
        undo = draft._saved()
        effects_before = fingerprint_effects()
        write_count = len(draft.writes)
        check_count = len(draft.checks)

        def run_any_turn(key: Any) -> Any:
            not_yet_assigned = replace(_CARRIED, assigned=(False, None))
            self._restore(locals_before | dict.fromkeys(assigned, not_yet_assigned))
            return run_turn(key)

        was_searching = self._is_searching
        self._is_searching = True
        try:
            exits = run_any_turn(wrap(loop.variable))
        except Impossible:  # that must not rule out the step, since the loop may have no turn
            refuse("every turn of this loop fails a require", "Require that the range is empty")
        self._is_searching = was_searching
        if fingerprint_effects() == effects_before:
            return self._finish_search(item, run_turn, assigned, exits, locals_before, check_count)
        # This is an update, such as `for i in …: seen[i] = True`. `run_turns` applies all turns as one formula, or
        # returns False if a turn may read what an earlier turn wrote.
        trial_writes = draft.writes[write_count:]
        undo()
        runs_every_turn = [*exits] == [_NEXT] and not item.is_reversed
        is_simple = partial(_is_simple_update, item, trial_writes)
        if not (runs_every_turn and run_turns(draft, loop.over, run_any_turn, is_simple)):
            refuse("the turns of this loop depend on each other", _advise_on_turns(trial_writes))
        return {_NEXT: BlockExit(True, locals_before | dict.fromkeys(assigned, _CARRIED))}

    def _finish_search(
        self,
        item: Item,
        run_turn: Callable[[Any], Exits],
        assigned: tuple[str, ...],
        exits: Exits,
        locals_before: dict[str, Any],
        check_count: int,
    ) -> Exits:
        """Finish a loop without effects, such as `for i in …: if seen[i]: return i`, from its trial turn's `exits`.

        Build the formula `exit_key`, here "the first i with seen[i]", and run that one turn again for the result.
        """
        (loop,) = item.loops
        end_of_turn: BlockExit = exits.pop(_NEXT, BlockExit(False, locals_before))
        goes_on, locals_after = end_of_turn
        exiting_turns = item._replace(is_there=fold_condition(negated(goes_on)) if exits else False)
        exits_early = fold_condition(has_any([exiting_turns]))
        exit_key = wrap(first_turn(exiting_turns))
        key = wrap(loop.variable)
        # This says that the turn `key` runs to its end: no turn jumps out, or only a later one does.
        is_earlier = fold_condition(
            either(negated(exits_early), _precedes(exit_key, key) if item.is_reversed else _precedes(key, exit_key))
        )
        # The errors that the trial recorded, from `check_count` on, must be ruled out in each of those turns.
        check_each_turn(check_count, item.loops, term_of(is_earlier, t.BOOLEAN))
        earlier_turns = item._replace(is_there=is_earlier, is_reversed=not item.is_reversed)
        self._restore(
            locals_before
            | {name: _find_last_assigned(earlier_turns, locals_after[name], locals_before[name]) for name in assigned}
        )
        return self.branch(
            exits_early, [lambda: {kind: end for kind, end in run_turn(exit_key).items() if kind != _NEXT}], []
        )


def _is_simple_update(item: Item, trial_writes: list[Write], part: Path) -> bool:
    """Return whether a loop counts up from 0, and assigns no whole container that turns share in this part."""
    (loop,) = item.loops
    is_over_replicas = loop.variable.domain._has_unknown_size
    replica_key = loop.variable if is_over_replicas else None
    part_writes = (write for write in trial_writes if write.path[: len(part)] == part)
    # `state.log = []` replaces a shared container. In a loop over replicas r, `state.logs[r] = []` is allowed.
    replaces_container = any(write.replaces is not t.FALSE and replica_key not in write.path for write in part_writes)
    start, _end = loop.over.args
    return not replaces_container and start is t.ZERO


def _advise_on_turns(trial_writes: list[Write]) -> str:
    new_values = (value for write in trial_writes for value in (write.value, *write.value.args))
    if any(value.op is t.Op.APPEND or value in symbolic_draft().offset_updates for value in new_values):
        return (
            "Loop over a slice, as in `for entry in batch[start:end]`, and append once in each turn, as a machine's "
            "`append` does. Move `require` and other reads of the list out of the loop, and use no `break`"
        )
    return "Let each turn assign only its own entry"


def _precedes(key: Any, other_key: Any) -> Any:
    """Compare two keys of a loop. Replicas have no `<`, and are ordered only as a loop's turns."""
    terms = term_of(key), term_of(other_key)
    if any(term.domain._has_unknown_size for term in terms):
        return wrap(t.compare(t.Op.LESS, *terms))
    return key < other_key


def _find_last_assigned(turns: Item, after: Any, before: Any) -> Any:
    """Return a local's value after a search loop: what the last turn to assign it gave it, or else `before`.

    `turns` are the completed turns, last first, and `after` is the local at the end of the trial turn.
    """
    if (assigned := _get_assignment(after)) is None:
        return after
    draft = symbolic_draft()
    is_assigned, new_value = assigned
    item = turns._replace(value=new_value, is_there=both(turns.is_there, is_assigned))
    # The value may have no formula. The draft remembers such an error even if it is caught, so restore its record.
    refusal = draft.refusal
    try:
        return _merge_local(has_any([item]), first_of([item]), before)
    except Refused:  # this matters only if the local is read later
        draft.refusal = refusal
        return _CARRIED


def _get_assignment(local: Any) -> tuple[Any, Any] | None:
    """Return the condition under which a turn assigns the local, and the value, or None if that is not tracked."""
    return local.assigned if isinstance(local, _Unbound) else (True, local)


def _merge_local(test: Any, then: Any, otherwise: Any) -> Any:
    """Merge a local of two branches. If either leaves it unbound, it stays so, but keeps what the turn assigned."""
    unbound = [local for local in (then, otherwise) if isinstance(local, _Unbound)]
    if then is otherwise or not unbound or isinstance(fold_condition(test), bool):
        return merge_branches(test, then, otherwise)
    then_assignment = _get_assignment(then)
    else_assignment = _get_assignment(otherwise)
    if then_assignment is None or else_assignment is None:
        return replace(unbound[0], assigned=None)
    then_assigns, then_value = then_assignment
    else_assigns, else_value = else_assignment
    if else_assigns is False:
        value = then_value
    elif then_assigns is False:
        value = else_value
    else:
        value = merge_branches(test, then_value, else_value)
    return replace(unbound[0], assigned=(merge_branches(test, then_assigns, else_assigns), value))


def _merge_locals(test: Any, then: BlockExit, otherwise: BlockExit) -> dict[str, Any]:
    return {name: _merge_local(test, value, otherwise.values[name]) for name, value in then.values.items()}


def _run_step_if(test: Any, step: Callable[[], Exits]) -> Exits:
    # `run_if` restricts the step's effects to where the test holds. `DISABLED` says that it never runs to its end.
    exits: Exits = run_if(test, step)
    return {} if exits is DISABLED else exits


def _merge_exits(test: Any, then: Exits, otherwise: Exits) -> Exits:
    """Merge the exits of two branches, kind by kind. A branch without exits never runs to its end."""
    if not then or not otherwise:
        return then or otherwise
    exits = {}
    for kind, end in (then | otherwise).items():
        # A branch with a single exit always takes it.
        then_condition, else_condition = (
            kind in branch and (len(branch) == 1 or branch[kind].condition) for branch in (then, otherwise)
        )
        values = _merge_locals(test, then[kind], otherwise[kind]) if kind in then and kind in otherwise else end.values
        exits[kind] = BlockExit(merge_branches(test, then_condition, else_condition), values)
    return exits


def _resume_after_jump(exits: Exits, kind: str) -> Exits:
    """Let the paths that took this kind of jump go on from here, together with those that fell through."""
    if jump := exits.pop(kind, None):
        if fall_through := exits.get(_NEXT):
            jump = BlockExit(
                either(jump.condition, fall_through.condition), _merge_locals(jump.condition, jump, fall_through)
            )
        exits[_NEXT] = jump
    return exits
