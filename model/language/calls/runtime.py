"""The functions that derived code calls: some as the file runs, and others while a step or a lemma is staged."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from functools import update_wrapper, wraps
from operator import is_not
from typing import Any

from tidegauge.model.errors import ModelError
from tidegauge.model.language import expr as ex
from tidegauge.model.language.calls.advice import REBOUND_TIMEOUT
from tidegauge.model.language.calls.roles import CALLS, WAITING_CALLS, Call, DerivedAction, MessageRole, StepRole
from tidegauge.model.language.domains import Record, Scalar
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role
from tidegauge.model.language.messages.messages import RECEIVER, SENDER, Messages
from tidegauge.model.language.plain.access import Method
from tidegauge.model.language.plain.calls import call
from tidegauge.model.language.plain.operators import truth
from tidegauge.model.language.plain.paths import both, fail_if, fold_condition, is_possible, negated, refuse
from tidegauge.model.language.plain.values import in_each_case
from tidegauge.model.language.protocol import Fairness
from tidegauge.model.language.scalars import Truth
from tidegauge.model.language.staging.clashes import any_occurs
from tidegauge.model.language.staging.draft import Impossible, drafts
from tidegauge.model.language.staging.draft import require as require
from tidegauge.model.language.staging.source_location import definition, here
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.scalars import wrap
from tidegauge.model.language.values.containers import copy_of
from tidegauge.model.language.values.typed import Struct, as_domain, domain_of

# As the file runs


def declare_kind(hints: Mapping[str, Any], borrowed_locals: Mapping[str, str], choice: Sequence[str]) -> Record:
    """Return a kind of message with fields of these types. Some fields hold locals that may be parts of the state.

    The fields in `choice` have the action's parameters, and become keys. A set cannot be a key.
    """
    fields = {}
    for name, hint in hints.items():
        try:
            is_fixed_end = name in (SENDER, RECEIVER) and isinstance(hint, str)
            fields[name] = hint if is_fixed_end else domain_of(hint)
        except ModelError as error:
            raise ModelError(f"{name} cannot wait here: {error.what}", where=here(), instead=error.instead) from None
        if name in borrowed_locals and not isinstance(fields[name], Scalar):
            problem = (
                f"{borrowed_locals[name]} may be a part of the state, which other steps can change during this await"
            )
            instead = "Keep a copy under a new name, as in `kept = copy_of(…)`, or look it up again afterwards"
            raise ModelError(problem, where=here(), instead=instead)
    key_names = dict.fromkeys((SENDER, RECEIVER, *(name for name in choice if isinstance(fields[name], Scalar))))
    keys = {name: fields.pop(name) for name in key_names}
    return Record(**keys, payload=Record(**fields))


def add_network(
    state: type[Struct],
    kinds: Mapping[str, Record],
    calls: Mapping[str, tuple[Any, ...]],
    never_lost: Sequence[str],
    most: int,
) -> Messages:
    """Give the state the variable `calls`, with room for so many messages in each queue."""
    if CALLS in state.__record__.fields:
        raise ModelError(f"a design with await needs the name {CALLS}", where=here(), instead="Rename your field")
    if most == 0:
        raise ModelError(f"no call can wait if {WAITING_CALLS} is 0", where=here(), instead="Allow at least 1")
    marked_kinds = {
        name: replace(kind, is_lossy=name not in never_lost, call=_to_call(Call(*calls[name])))
        for name, kind in Messages(**kinds)._kinds.items()
    }
    network = Messages()._set_kinds(marked_kinds, here()).per_pair(most)
    state.__record__ = Record(**state.__record__.fields, **{CALLS: network})
    object.__setattr__(state.__record__, "_class_name", state.__name__)
    return network


def _to_call(literal: Call) -> Call:
    return literal._replace(role=MessageRole(literal.role))


def require_builtin_timeout(error_class: object) -> None:
    if error_class is not TimeoutError:
        raise ModelError(REBOUND_TIMEOUT, where=here(), instead="Import only the names that you need")


class Prompt:
    """Wraps an async action's function, which has lost its awaits. Only `add_actions` unwraps it, beside its steps."""

    def __init__(self, function: Function) -> None:
        update_wrapper(self, function)
        self.function = function

    def __call__(self, *_arguments: Any, **_keywords: Any) -> None:
        problem = f"the async action {self.function.__name__} is wrapped or copied, which would drop its awaits"
        instead = "List it as it is. To share its lines, move them to an async helper, and await that"
        raise ModelError(problem, where=definition(self.function), instead=instead)


def add_actions(
    actions: Iterable[ActionFunction],
    derived: Sequence[tuple[ActionFunction, Function, type[Struct] | None, tuple[Any, ...]]],
    end_waiting: Function | None,
    kept_structs: Mapping[str, int],
) -> list[ActionFunction]:
    """Return the user's actions, and then those derived from them, each given with a handler's actor and its origin."""
    written_actions = []
    new_actions = []
    for action in actions:
        marked = [
            _mark(action, function, by, DerivedAction(*origin))
            for written, function, by, origin in derived
            if written is action
        ]
        if marked and isinstance(action.function, Prompt):
            action = replace(action, function=action.function.function)
        if any(part._origin and part._origin.role is StepRole.START for part in marked):
            action = replace(action, _origin=DerivedAction(action.function.__name__, StepRole.PROMPT))
        written_actions.append(action)
        new_actions += marked
    return [_watch_step(action, end_waiting, kept_structs) for action in (*written_actions, *new_actions)]


def _mark(action: ActionFunction, function: Function, by: type[Struct] | None, origin: DerivedAction) -> ActionFunction:
    origin = origin._replace(role=StepRole(origin.role))
    if origin.role is StepRole.START:
        start = replace(action, function=function, describe=None, draws=None, _origin=origin)
        return replace(start, fairness=None, fair_each=None, fair_where=None) if origin.is_abandoned else start
    is_fault = origin.role.is_fault
    fairness = None if is_fault or (origin.role is StepRole.RESUME and origin.is_abandoned) else Fairness.WEAK
    actor = as_domain(by) if by else action._by
    return ActionFunction(function, fairness=fairness, _is_fault=is_fault, _by=actor, _origin=origin)


def _watch_step(
    action: ActionFunction, end_waiting: Function | None, kept_structs: Mapping[str, int]
) -> ActionFunction:
    """Let a step that may stop a broker also end the actions that this broker has waiting."""
    if not isinstance(action, ActionFunction):  # `protocol` refuses it
        return action

    @wraps(action.function)
    def step(state: Any, *arguments: Any, **rules: Any) -> Any:
        result = action.function(state, *arguments, **rules)
        _refuse_replacements(kept_structs)
        if end_waiting and (keys := _list_stopped_keys()):
            # A loop over all brokers would cost the proof for any cluster, and most stops name their broker first.
            is_first = arguments and keys == [_get_key(arguments[0])]
            end_waiting(state, arguments[:1] if is_first else None)
        return result

    return replace(action, function=step)


def _refuse_replacements(kept_structs: Mapping[str, int]) -> None:
    """A resumed step looks its actors up again, but in Python a local would keep a struct that has been replaced."""
    draft: Any = drafts[-1]
    if draft.is_symbolic:
        return
    for number, replacements in draft._aliases.replacements.items():
        field = draft.staged.cells[number].path.names[0]
        for replacement in replacements:
            if replacement.depth <= kept_structs.get(field, 0):
                problem = f"this replaces a struct in {field}, for which a local may stand during an await"
                instead = "Assign its fields, or look it up again after the await"
                raise ModelError(problem, where=replacement.place, instead=instead)


def _list_stopped_keys() -> list[object]:
    """Return each broker to whose `up` the step that is being staged has assigned anything but True."""
    draft: Any = drafts[-1]
    if draft.is_symbolic:
        # A loop over unknown brokers assigns all of `replicas`. If it stops one, the two stagings differ, and so there
        # is no proof for any cluster.
        paths = (write.path for write in draft.writes if write.value is not t.TRUE and len(write.path) > 1)
        return [*dict.fromkeys(path[1:2] for path in paths if path[0] == "replicas" and path[2:3] in ((), ("up",)))]
    return [
        ex.constant(code, "Replica")
        for code, number in enumerate(_list_up_cells())
        if number in draft.assigned and draft.cells[number] is not ex.TRUE
    ]


def _list_up_cells() -> list[int]:
    draft: Any = drafts[-1]
    return [cell.number for cell in draft.staged.cells if cell.path._variable == "replicas.up"]


def _get_key(argument: Any) -> object:
    return (getattr(argument, "_term", None),) if drafts[-1].is_symbolic else getattr(argument, "expr", None)


def add_lemmas(lemmas: Iterable[PredicateFunction], functions: Iterable[Function]) -> list[PredicateFunction]:
    return [*lemmas, *(PredicateFunction(function, Role.LEMMA) for function in functions)]


# While a function is staged. A `Method` gets its arguments as plain Python has made them.


def _to_condition(expr: ex.Expr) -> Truth:
    return Truth(Formula(Shape.ATOM, expr))


def _is_refused(attempt: Callable[[], object]) -> Any:
    """Return the condition that a `require` of this function is false, and undo all that the function does."""
    draft: Any = drafts[-1]
    guard_count = len(draft.guard)
    undo = draft._saved() if draft.is_symbolic else _save(draft)
    try:
        call(attempt)
    except Impossible:
        is_accepted: Any = False
    else:
        conditions = draft.guard[guard_count:]
        is_accepted = (
            wrap(t.both(*conditions))
            if draft.is_symbolic
            else _to_condition(ex.conjunction(condition.expr for condition in conditions))
        )
    undo()
    draft.is_ruled_out = False
    return negated(is_accepted)


def _holds(condition: Callable[[], object]) -> Any:
    """Return the condition that this is true and raises no error. A lemma must have a value in every state."""
    draft: Any = drafts[-1]
    errors = draft.checks if draft.is_symbolic else draft._raises
    error_count = len(errors)
    undo = draft._saved() if draft.is_symbolic else _save(draft)
    value = truth(call(condition))
    if draft.is_symbolic:
        is_defined = wrap(t.both(*(check.holds for check in draft.checks[error_count:])))
    else:
        is_defined = _to_condition(ex.negate(any_occurs(draft._raises[error_count:])))
    undo()
    return both(is_defined, value)


def _only_read(condition: Callable[[], object]) -> Any:
    """Return a call's argument, or the condition of an `assert` beside it. The steps differ in when they compute it."""
    draft: Any = drafts[-1]
    if draft.is_symbolic:
        return call(condition)
    before = [*draft.cells], len(draft.guard)
    value = call(condition)
    if len(draft.guard) > before[1] or any(map(is_not, before[0], draft.cells)):
        problem = "an argument of a call, or an assert beside an await, assigns or requires something"
        raise ModelError(problem, where=here(), instead="Do that on a line of its own")
    return value


def _has_room(messages: Any, /, **fields: Any) -> Any:
    """Return the condition that the last slot is free in the queue for these fields."""
    kind = messages._kind
    return messages._slot((*(fields[name] for name in kind.address), kind.per_pair - 1)).copies == 0


def _has_stopped(broker: Any, is_up: Any) -> Any:
    """Return the condition that this step, which has assigned to some `up`, has stopped the broker.

    A step that always leaves it down counts even if it was down, as a power loss does. A failed restart does not.
    """
    draft: Any = drafts[-1]
    if draft.is_symbolic:
        was_up = wrap(draft.read_path(draft.writes[0].before, ("replicas", broker._term, "up")))
    else:
        was_up = _to_condition(draft.staged.cells[_list_up_cells()[broker.expr.value]].read())
    is_down = negated(truth(is_up))
    is_assigned = fold_condition(is_down) is True
    return both(was_up, is_down) if is_possible(negated(was_up)) and not is_assigned else is_down


def _refuse_stopped(is_down: Any) -> None:
    """Refuse an await with lines after it if its broker has stopped. If that depends on the state, only a run fails."""
    problem = "stops its broker before an await, which ends the action, but has lines after that await"
    instead = "Stop the broker after the last await, or let nothing follow the await"
    if is_possible(is_down) and not is_possible(negated(is_down)):
        refuse(f"this action {problem}", instead)
    fail_if(is_down, problem, instead)


def _save(draft: Any) -> Callable[[], None]:
    snapshot = draft._snapshot()
    return lambda: draft._restore(snapshot)


copy_value = Method(in_each_case(copy_of))
is_refused = Method(_is_refused)
holds = Method(_holds)
only_read = Method(_only_read)
has_room = Method(_has_room)
has_stopped = Method(_has_stopped)
refuse_stopped = Method(_refuse_stopped)
may_stop = Method(lambda: bool(_list_stopped_keys()))
