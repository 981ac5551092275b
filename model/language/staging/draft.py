"""Records what a model's action does, so that its Python can be turned into formulas.

During staging, a `Draft` has an expression for each cell, which is also called a leaf. After `require(state.n < 3);
state.n += 1`, the draft's guard is `n < 3`, and the cell holds `n + 1`.

`staging` makes a draft, and calls the model's function inside `being_staged`. Reading `state.n` calls `load`, and
assigning it calls `store`. Finally `updates.step_of` turns the draft into a step. Operations such as `require` take no
state argument, so the small functions below find the current draft on the global stack `drafts`.

A proof for all sizes puts a `SymbolicDraft` on that stack instead, for which `is_symbolic` is true.
"""

from __future__ import annotations

import functools
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, replace
from types import FrameType
from typing import Any, TypeVar, cast

from tidegauge.model.advice import explained
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.seen import Caution
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Record, Scalar
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.marks import Function
from tidegauge.model.language.missing_values import gap, lowest
from tidegauge.model.language.parts import Branch
from tidegauge.model.language.plain.files import want_loaded
from tidegauge.model.language.protocol import Choice, Condition
from tidegauge.model.language.ranges import Known, facts, span
from tidegauge.model.language.scalars import Truth, as_truth
from tidegauge.model.language.staging.clashes import MAY_STRAY, Clash, Raised
from tidegauge.model.language.staging.feasibility import may_be_satisfied
from tidegauge.model.language.staging.source_location import definition, here, instruction, raised_at
from tidegauge.model.language.staging.step_errors import Faults
from tidegauge.model.language.values.aliases import Alias, AliasHistory
from tidegauge.model.language.values.sources import Source


@dataclass(frozen=True, slots=True)
class Reliance:
    """An obligation that `value` lies in `domain`, as a map's key must. The other fields are for the error message."""

    value: Expr
    domain: Scalar
    what: str
    place: SourceLocation | None
    instead: str = ""
    is_sent_key: bool = False

    def is_met(self, known: Known) -> bool:
        """Return whether interval analysis proves the obligation, given the `known` ranges of expressions."""
        return self.domain.covers(*span(self.value, known))


@dataclass(slots=True)
class BlockStart:
    """A conditional block's test, and the draft as it was before the block, to tell what the block has added."""

    test: Truth
    scope: Expr
    cells: list[Expr]
    guard_count: int
    reliance_count: int
    unread_errors: dict[int, list[Clash]]


#: A draft and each of its inner objects, with a copy of that object's fields.
_Snapshot = list[tuple[object, dict[str, Any]]]


class Draft(Source):
    """The notes on one run of a model's function.

    An error such as popping from an empty list occurs in some states only, so it cannot be raised. It is recorded
    through `forbid` as a `Clash`: a message with the condition under which it applies. `errors` later leaves out those
    that cannot occur, judging by the least and greatest value of each expression (interval analysis).
    """

    is_symbolic = False

    def __init__(self, cells: list[Expr], shows_gaps: bool = False, staged: object = None) -> None:
        # What the function has done so far.
        self.cells = cells
        self.guard: list[Condition] = []
        self.assigned: dict[int, SourceLocation | None] = {}  # the line that last assigned each cell
        self._overwritten: list[tuple[int, SourceLocation | None]] = []  # the cells and lines of earlier assignments
        self._unread: set[int] = set()  # the cells that have not been read since they were assigned
        self.choices: list[Choice] = []  # the conditions of branches, for coverage reports
        self.branches: list[tuple[Branch, Expr]] = []  # each with its whole path condition
        self.popped: list[Expr] = []  # the new length of each sequence that has been popped from
        self.sender_names: set[str] = set()  # the fixed senders of the messages that it has sent
        self._ambiguities: list[Caution] = []  # the warnings of `note_ambiguity`
        self.is_ruled_out = False  # a required condition is false in every state
        self.impossible = False  # the parameters alone rule this step out
        self._open = True
        # The cells that only `|=`, `&=` or `-=` on a local name has changed. A property must not assign, but may
        # compute with `members = state.isr; members |= other`, since its draft is thrown away.
        self.augmented_cells: set[int] = set()

        # `_snapshot` must list each of these inner objects.
        self._faults = Faults()
        self._aliases = AliasHistory()

        # What `staging` provides for the function's helpers to look up.
        self.staged = staged  # the actions that the model's `enabled()` may ask about
        self.mechanisms: Mapping[str, object] = {}  # the protocol's settings and rules
        self._variables: Record | None = None  # the declared variables
        self._record: Record | None = None  # the same, but None while an initial state is built from constants

        # Keys that may be invalid. `state.m[key] = 1` adds to `reliances`, and a read of `state.m[key]` to `reads`.
        self.reliances: list[Reliance] = []
        self.reads: list[Reliance] = []
        # `staging` may run the function again with these flags. With the first, a missing entry reads as a fresh
        # unknown, to show whether anything depends on it. With the second, a send tests its key fields in each state.
        self.shows_gaps = shows_gaps
        self.checks_sent_keys = False

        # Errors that occur in some states only.
        self.clashes = self._faults.reported  # by cell, those that no later assignment can repair
        self._raises: list[Clash] = []  # those for which plain Python would raise an exception
        self._failed_before: list[Expr] = []  # for each entry of `guard`, the states with an error before its line

        # Conditional blocks: a model's `if`, or `with when(condition):`.
        self._scope = ex.TRUE  # the condition of the blocks around the current line
        self._unfinished: list[ModelError] = []  # one for each `when` block that has not ended properly
        # If a block calls a function with `functools.cache`, a later cache hit would skip that function's effects.
        # These callbacks look for such a hit. They get the cell of each read, and None for an assignment or `require`.
        self._watches: list[Callable[[int | None], None]] = []

        # While an initial state is built, `conditional.unguarded` can switch `require` off.
        self.ignores_guards = False
        self._guards_ignored = 0  # how many of the ignored conditions did not hold
        self._domains: list[Scalar] = []  # each cell's domain, to notice a value that goes out of range as a result

    def load(self, leaf: int) -> Expr:
        """Return a cell's expression. A wrong value that was stored there counts as used from now on."""
        if self._watches or not self._open:
            self._require_open()
            self._notify_watches(leaf)
        self._unread.discard(leaf)
        if leaf in self._faults.unread:
            self._faults.read(leaf)
        return self.cells[leaf]

    def store(self, leaf: int, value: Expr, when: tuple[Expr, ...] = ()) -> None:  # noqa: ARG002  # a source's signature
        if self._watches or not self._open:
            self._require_open()
            self._notify_watches(None)
        # Overwriting a value that nothing has read is refused as a likely mistake.
        if leaf in self._unread:
            raise ModelError(
                "this is assigned a second time, and the first value was never read",
                where=here(),
                why=f"The first assignment is at {self.assigned[leaf]}",
                instead="Remove one of the two, or combine them with where(condition, a, b)",
            )
        # Only a cell's last assignment becomes an update, so keep the lines of earlier assignments that changed it.
        if leaf in self.assigned and (self.cells[leaf].op, self.cells[leaf].value) != (ex.Op.READ, leaf):
            self._overwritten.append((leaf, self.assigned[leaf]))
        self.cells[leaf] = value
        self.assigned[leaf] = here()
        self._unread.add(leaf)
        self.augmented_cells.discard(leaf)

    def _notify_watches(self, cell_read: int | None) -> None:
        for watch in self._watches:
            watch(cell_read)

    def allow_overwriting(self) -> None:
        """Let later code replace what has been assigned so far."""
        self._unread.clear()

    def rely_on(self, value: Expr, domain: Scalar, what: str) -> None:
        self.reliances.append(Reliance(value, domain, what, here()))

    def has_unproved_send(self) -> bool:
        """Return whether interval analysis leaves open that a key field of a sent message is outside its domain."""
        guard = [conjunct.expr for conjunct in self.guard]
        return any(key.is_sent_key and not key.is_met(facts(guard)) for key in self.reliances)

    def forbid(self, leaf: int, clash: Clash) -> None:
        """Make the step a model error in the states where the clash occurs."""
        self._faults.add(leaf, clash if self._scope is ex.TRUE else clash.under(self._scope))

    def errors(self, leaf: int, known: Known) -> tuple[tuple[Expr, str], ...]:
        """Return the condition and text of each error of a cell that interval analysis does not rule out."""
        return tuple((clash.occurs, clash.what) for clash in self.clashes.get(leaf, ()) if clash.is_possible(known))

    def _only_reads(self) -> bool:
        """Return whether the function neither assigned nor required anything, as a property must not.

        A property has no step in which to report an error, so a possible error is raised here.
        """
        if self.assigned.keys() - self.augmented_cells or self.guard or self.is_ruled_out:
            return False
        # `Raised` marks a Python exception. Without assignments, the only other error is a set's member that is outside
        # its domain. Exceptions get the more exact `may_be_satisfied`, which searches for such a state.
        for clash in (error for errors in self.clashes.values() for error in errors if error.is_possible({})):
            if not isinstance(clash.what, Raised):
                raise ModelError(MAY_STRAY, where=clash._place, instead="Rule that out first")
        for clash in self._raises:
            if isinstance(clash.what, Raised) and may_be_satisfied(clash.occurs):
                problem = f"there may be a state in which this {clash.what}"
                why = "A property must have a value in every state, reachable or not"
                raise ModelError(problem, where=clash._place, why=why, instead=clash.what.instead)
        return True

    def _part(self) -> Source:
        """Return the storage for a container variable. It keeps the old value if the variable is later replaced."""
        return Alias(self, (self._aliases.time,))

    def read_nothing(self, read: Reliance, domain: Scalar) -> Expr:
        """Record a read that may find nothing, and return the value that stands in for the missing one."""
        self.reads.append(read)
        return gap(len(self.reads), domain) if self.shows_gaps else lowest(domain)

    def require(self, condition: Truth) -> None:
        """Add a condition to the guard.

        In `log.pop(); require(ready)`, a pop from an empty log must be reported even if `ready` is false. So the states
        in which the action has already failed are recorded too, and `updates.step_of` keeps the step enabled in them.
        """
        self._require_open()
        self._notify_watches(None)
        self._guards_ignored += self.ignores_guards and condition.expr is not ex.TRUE
        if self.ignores_guards or condition.expr is ex.TRUE:
            return
        # This is the condition that an error has occurred by this line, given what the guard says so far.
        has_failed = self._faults.failed(self._infer_ranges)
        # A false condition drops the step, unless the step must stay to report an earlier error. A `fixed` condition
        # depends on the parameters alone.
        if condition.expr is ex.FALSE and has_failed is ex.FALSE:
            self.is_ruled_out = True
            self.impossible = condition.fixed
        else:
            self.guard.append(Condition(condition.expr, here(), condition.formula))
            self._failed_before.append(has_failed)
            # The step will be enabled wherever it has failed, so its guard can no longer be used to prove ranges.
            self._faults.widens_guard |= has_failed is not ex.FALSE
        if condition.expr is ex.FALSE:
            raise Impossible

    def _infer_ranges(self) -> Known:
        return facts(conjunct.expr for conjunct in self.guard)

    def _hide_guard_lines(self, first_index: int) -> None:
        """Clear the source of the guard's conditions from this index on, so that no report quotes a line for them."""
        conjuncts = self.guard[first_index:]
        self.guard[first_index:] = [replace(conjunct, place=None, formula=None) for conjunct in conjuncts]

    def _begin_block(self, test: Truth) -> BlockStart:
        """Enter a block that runs only where the test holds. Pass the result to `_end_block` or `_abandon_block`."""
        unread_errors = self._faults.copy_unread()
        start = BlockStart(test, self._scope, self.cells.copy(), len(self.guard), len(self.reliances), unread_errors)
        # Put the test in the guard for now, so that under `if k < 3` the range of k is known.
        self._failed_before.append(self._faults.failed(self._infer_ranges))
        self.guard.append(Condition(test.expr, here()))
        self._scope = ex.conjunction((self._scope, test.expr))
        return start

    def _end_block(self, start: BlockStart) -> None:
        """Take the test out of the guard, and let the block's effects apply only where it holds."""
        self._drop_checks_proved_by_guard(first_reliance=start.reliance_count)
        test = start.test.expr
        for leaf in self.assigned:
            self.cells[leaf] = ex.choose(test, self.cells[leaf], start.cells[leaf])
        del self._failed_before[start.guard_count]
        # A `formula` has a condition's structure as the user wrote it, which no longer matches the new expression.
        self.guard[start.guard_count :] = [
            replace(conjunct, expr=ex.disjunction((ex.negate(test), conjunct.expr)), formula=None)
            for conjunct in self.guard[start.guard_count + 1 :]
        ]
        self._leave_block(start)

    def _abandon_block(self, start: BlockStart) -> None:
        """Undo a block whose `require` always fails, since `if c: require(False)` only means `require(not c)`.

        The block's errors stay, since they happened before that `require`.
        """
        self.is_ruled_out = False
        self.impossible = False
        self.cells[:] = start.cells
        del self.guard[start.guard_count :]
        del self._failed_before[start.guard_count :]
        del self.reliances[start.reliance_count :]
        self.require(~start.test)
        self._leave_block(start)

    def _drop_checks_proved_by_guard(self, first_reliance: int) -> None:
        """Settle what a block's test proves while it is still in the guard, as `if k < 3` may for `state.m[k] = 1`."""
        reliances = self.reliances[first_reliance:]
        known_ranges = self._infer_ranges() if reliances else {}
        # The result is not needed. The call also forgets the suspected errors that the guard rules out.
        self._faults.failed(self._infer_ranges)
        self.reliances[first_reliance:] = [reliance for reliance in reliances if not reliance.is_met(known_ranges)]

    def _leave_block(self, start: BlockStart) -> None:
        self._scope = start.scope
        # A wrong value that the block has read is still unread in the states that skip the block.
        self._faults.mark_unread(start.unread_errors)

    def _snapshot(self) -> _Snapshot:
        """Save everything that the function has done so far, for one call of `_restore`."""
        owners = (self, self._faults, self._aliases)
        return [(owner, _copy_containers(vars(owner))) for owner in owners]

    def _restore(self, snapshot: _Snapshot) -> None:
        """Undo everything since the snapshot. Unlike `_abandon_block`, this also forgets errors and warnings."""
        for owner, fields in snapshot:
            vars(owner).update(fields)
        self.clashes = self._faults.reported  # the snapshot has copied this one dict twice

    def close(self) -> None:
        self._open = False

    def _require_open(self) -> None:
        if not self._open:
            raise ModelError(
                "this symbolic state belongs to an action that has been staged already",
                where=here(),
                instead="Use the state that the function is given, and keep no part of it elsewhere",
            )


def _copy_containers(value: Any) -> Any:
    """Copy nested dicts, and the lists and sets in them. All other objects are shared."""
    if isinstance(value, dict):
        return {key: _copy_containers(entry) for key, entry in value.items()}
    return value.copy() if isinstance(value, list | set) else value


class Impossible(Exception):  # not an error: this choice of parameters has no step
    """Raised by `require` when staging shows that the step can never be enabled."""


drafts: list[Draft] = []  # the draft being staged, innermost last; empty outside `protocol(...)`


_Function = TypeVar("_Function", bound=Callable[..., Any])


def symbolic_draft() -> Any:
    """The draft being staged, if it is a `SymbolicDraft`."""
    return drafts[-1] if drafts and drafts[-1].is_symbolic else None


def or_symbolic(function: _Function) -> _Function:
    """Decorate a function so that, under a `SymbolicDraft`, the draft's method of the same name runs instead."""

    @functools.wraps(function)
    def dispatch(*arguments: Any, **keywords: Any) -> Any:
        implementation = getattr(drafts[-1], function.__name__) if drafts and drafts[-1].is_symbolic else function
        return implementation(*arguments, **keywords)

    return cast(_Function, dispatch)


def _iterate_members(domain: Scalar, frame: FrameType) -> Iterator[Any]:
    draft = symbolic_draft()
    members: Iterator[Any] = draft.members(domain, frame) if draft else map(domain._member, domain.codes())
    return members


# `domains` cannot import this module, so `for node in Node` gets its members through this hook.
Scalar._members = _iterate_members


def require(*conditions: Any) -> None:
    """Guard an action: the step is possible only in states where every condition holds."""
    if not drafts:
        raise ModelError("require() works only inside an action that is being staged", where=here())
    for condition in conditions:
        drafts[-1].require(as_truth(condition))


def note_ambiguity(text: str, *, only_warns: bool = False) -> None:
    """Record a warning that the user's line runs with Python's meaning, which may not be the intended one.

    Unless it `only_warns`, it also makes the check inconclusive.
    """
    if drafts and not drafts[-1].is_symbolic and (location := here()):
        drafts[-1]._ambiguities.append(Caution(location, text, is_ambiguity=not only_warns))


def current_draft() -> Draft | None:
    return drafts[-1] if drafts else None


def draft_of(what: str) -> Draft:
    """Return the current draft. If there is none, raise an error that names the operation `what`."""
    if not drafts:
        raise ModelError(f"{what} works only inside a function that is being staged", where=here())
    return drafts[-1]


def read_nothing(read: Reliance, domain: Scalar) -> Expr:
    """Return the value that stands in for a missing one, and record the read in the current draft, if any."""
    return drafts[-1].read_nothing(read, domain) if drafts else lowest(domain)


def known_so_far() -> Known:
    """Return the ranges of expressions that follow from what the current action has required so far."""
    return facts(condition.expr for condition in drafts[-1].guard) if drafts else {}


def popped() -> list[Expr]:
    """The new length of each sequence that the action being staged has popped from."""
    if not drafts:
        return []
    return drafts[-1].popped


def has_overflowed() -> bool:
    """Whether the action being staged may have appended to a full sequence."""
    return bool(drafts and drafts[-1]._faults.overflows)


def read_overflow(condition: Expr) -> None:
    """Record that, where the condition holds, the action needs an element that was appended to a full sequence."""
    drafts[-1]._faults.read_overflow(condition)


def note_choice(condition: Expr, case: int) -> None:
    """Record, for coverage reports, that the current action branches on this condition."""
    if drafts and not condition.is_constant:
        location, position = instruction()
        drafts[-1].choices.append(Choice(condition, location, (position, case)))


@contextmanager
def being_staged(draft: Draft) -> Iterator[None]:
    """Make this the current draft, to which `require` applies. Afterwards the draft can no longer be used."""
    drafts.append(draft)
    try:
        yield
    except Impossible:
        _require_blocks_finished(draft)
        raise
    else:
        _require_blocks_finished(draft)
    finally:
        drafts.pop()
        draft.close()


def _require_blocks_finished(draft: Draft) -> None:
    """Raise the error of a misused `when` block, even if the model's function has caught it."""
    if not draft.is_symbolic:
        # The callbacks run only when the state is used, so give them a last chance to notice a cache hit.
        draft._notify_watches(None)
        if draft._unfinished:
            raise draft._unfinished[-1]


@contextmanager
def located(function: Function) -> Iterator[None]:
    """Turn any exception from a protocol's function into a `ModelError` with the user's line."""
    # Refuse a function in plain Python that tidegauge's loader has not rewritten.
    want_loaded(function)
    try:
        yield
    except (Impossible, KeyboardInterrupt):
        raise
    except ModelError as error:
        if error.where is None:
            error.where = raised_at(error.__traceback__) or definition(function)
        raise
    except BaseException as error:
        # If a resource limit interrupts the entry to the `with` block, Python closes this generator. That exception
        # has passed through no other frame, and is no mistake of the model's.
        if isinstance(error, GeneratorExit) and not (error.__traceback__ and error.__traceback__.tb_next):
            raise
        name = getattr(function, "__name__", "a function")
        location = raised_at(error.__traceback__) or definition(function)
        raise explained(error, name, " while it was staged", location) from error
