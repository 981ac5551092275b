"""Turns a model's Python functions into a `Protocol`, the formulas that searches and provers work on.

The action `require(state.n < 3); state.n += 1` gives a step with the guard `n < 3` and the update `n := n + 1`.

Behind `state` is a `Draft`. An assignment replaces a cell's expression, so a later read sees it, as in Murphi.
Keyword-only parameters receive mechanisms, which are Python objects given to `protocol(...)` by name.

`protocol` is the entry point. `_stage_action` runs an action once for every choice of its arguments. `_stage_condition`
runs a property, which may only read. `_stage_initial` runs on constants, and so gets concrete states.

A `require` that is false in every state ends the run with the exception `Impossible`. It also sets the draft's
`is_ruled_out`, so that these arguments get no step, unless an earlier line may have an error that the step must report.

A read such as `state.nodes[state.leader]` finds no entry if there is no leader. The draft lists such reads in `reads`,
and the function then runs again with `shows_gaps`, where a missing entry is a special unknown, a gap. `want_no_gap`
raises an error if the result depends on one, which means that the author has not ruled that case out.
"""

from __future__ import annotations

import inspect
import math
from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache, cached_property, partial
from typing import Any, TypeVar, cast

from tidegauge.model.errors import ModelError
from tidegauge.model.internal.seen import Caution, warn
from tidegauge.model.internal.switches import STATE_TYPE, UNSTAGED, switched
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import Domain, Record, Scalar
from tidegauge.model.language.drawing import Drawer
from tidegauge.model.language.enabledness import Staged
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula
from tidegauge.model.language.margins import ACTIONS, Margins, recorded
from tidegauge.model.language.marks import ActionFunction, Function, PredicateFunction, Role, SituationFunction
from tidegauge.model.language.messages.message_values import network_actions
from tidegauge.model.language.messages.messages import omit_default_arguments
from tidegauge.model.language.missing_values import lowest
from tidegauge.model.language.parts import Course, Parameter, Situation
from tidegauge.model.language.protocol import (
    STEP_LIMIT,
    Action,
    LivenessProperty,
    Predicate,
    Presentation,
    Protocol,
    State,
    Step,
    cells_of,
)
from tidegauge.model.language.ranges import facts
from tidegauge.model.language.recovered import RecoveredFunction
from tidegauge.model.language.recovery import RecoveryCondition
from tidegauge.model.language.reductions import Declared, Reduction, Stager
from tidegauge.model.language.restated import split_terms_and_lemmas
from tidegauge.model.language.runs import Claim
from tidegauge.model.language.scalars import Truth, as_truth
from tidegauge.model.language.shapes import leaves_of
from tidegauge.model.language.show import want_tellable
from tidegauge.model.language.signature import (
    as_given,
    compares_states,
    every_choice,
    mechanisms_for,
    want_no_parameters,
)
from tidegauge.model.language.staging.clashes import error_text
from tidegauge.model.language.staging.draft import Draft, Impossible, being_staged, drafts, located
from tidegauge.model.language.staging.meanings import INITIAL, checked_meanings
from tidegauge.model.language.staging.source_location import definition, returned_at
from tidegauge.model.language.staging.step_invariants import StepInvariant
from tidegauge.model.language.staging.updates import check_reliances, possible_errors, step_of, want_no_gap
from tidegauge.model.language.values.annotations import (
    declared_by,
    flat_names,
    flatten_parameters,
    messages_of,
    with_messages,
)
from tidegauge.model.language.values.containers import view
from tidegauge.model.language.values.defaults import with_defaults
from tidegauge.model.language.values.typed import Struct
from tidegauge.model.language.values.variables import listable, warn_of_large_kinds

Marked = TypeVar("Marked")

#: Limits on the scalars of a variable (far more than a packed state can hold), and on the choices of `initial(...)`.
MOST_LEAVES = 10_000
MOST_INITIAL = 1_000_000


@dataclass(frozen=True)
class _StagingContext:
    """What every function of one protocol is staged with. It is passed around as `stage`."""

    record: Record
    domains: Mapping[str, Scalar]
    mechanisms: Mapping[str, object]
    # The actions and steps so far, about which `enabled()` and `quiet()` can ask.
    staged: Staged
    has_after: bool = False  # the function is also given the state after a step, as further cells
    # Collected on the way: warnings, the comparisons in the user's code, and the cells that `initial` assigns.
    cautions: dict[Caution, None] = field(default_factory=dict)
    margins: dict[str, Margins] = field(default_factory=dict)
    initialised: set[int] = field(default_factory=set)
    only: Container[str] | None = None  # the steps to stage, as traces name them; by default all

    def new_draft(self, shows_gaps: bool = False, checks_sent_keys: bool = False) -> Draft:
        cells = list(self.cells)
        if self.has_after:
            # Append a second set of cells, numbered after the first, for the state after the step.
            cells += map(ex.shifted(self.cells, len(self.cells)).__getitem__, self.cells)
        draft = Draft(cells, shows_gaps, self.staged)
        draft._record = self.record
        draft.checks_sent_keys = checks_sent_keys
        return draft

    @cached_property
    def cells(self) -> tuple[Expr, ...]:
        """What each leaf of the state holds before anything is assigned."""
        return tuple(
            ex.read(number, leaf.domain.sort, leaf.domain.low, leaf.domain.high)
            for number, leaf in enumerate(leaves_of(self.record))
        )

    def new_initial_draft(self, shows_gaps: bool = False) -> Draft:
        """A draft of the state in which everything has its lowest value."""
        return Draft([lowest(leaf.domain) for leaf in leaves_of(self.record)], shows_gaps)


# A user's file ends by calling this function. To stage that file differently, as with unknown bounds, the checker sets
# `UNSTAGED` to a substitute. The file hands the result back to the checker, so it need not be a `Protocol`.
def protocol(
    name: str,
    *,
    variables: Mapping[str, Domain] | type[Struct],
    actions: Iterable[ActionFunction],
    invariants: Iterable[PredicateFunction] = (),
    witnesses: Iterable[PredicateFunction] = (),
    progress: Iterable[PredicateFunction] = (),
    terminal: Iterable[PredicateFunction] = (),
    initial: Function | None = None,
    domains: Mapping[str, Scalar] | None = None,
    mechanisms: Mapping[str, object] | None = None,
    draws_state: Drawer | None = None,
    goes_on: bool = False,
    lemmas: Iterable[PredicateFunction] = (),
    reductions: Iterable[Reduction | PredicateFunction] = (),
    meanings: Mapping[str, str] | None = None,
    _only: Container[str] | None = None,
) -> Protocol:
    """Stage a protocol. Raises `ModelError`, with the line, for whatever is not well formed.

    Variables start at their defaults or lowest values, unless `initial(state, …)` assigns them. Its parameters give
    several initial states. A `terminal` state is no deadlock. With `goes_on`, no run stops while any step, fair or not,
    changes the state. `domains` has further names for annotations. `draws_state` draws a state (see `drawing`).
    `lemmas` are helper invariants, staged on first use. `reductions` shrink searches once they are proved, with the
    lemmas listed among them or else with `lemmas`. `meanings` explain variables in `tidegauge show`, by their names
    without keys: `{"nodes.term": "…"}`."""
    initial = with_defaults(variables, initial)
    if build_symbolic_form := UNSTAGED.get():
        properties = {"invariants": invariants, "lemmas": lemmas, "witnesses": witnesses, "progress": progress}
        return cast("Protocol", build_symbolic_form(variables, initial, actions, properties, domains, mechanisms))
    variable_domains = listable(variables, MOST_LEAVES)
    stage = _new_stage(variable_domains, domains or {}, mechanisms or {}, _only)
    actions = [*actions, *network_actions(variable_domains)]
    invariants, witnesses, progress, terminal = (list(group) for group in (invariants, witnesses, progress, terminal))
    replaced_helpers, lemmas = split_terms_and_lemmas(list(lemmas))  # a user may redefine helpers of Kafka's lemmas
    _stage_actions_of_state(stage, actions, variables)
    staged_protocol = Protocol(
        name=name,
        variables=dict(variable_domains),
        actions=tuple(stage.staged.actions),
        steps=tuple(replace(step, number=number) for number, step in enumerate(stage.staged.steps)),
        invariants=_stage_predicates(stage, invariants, "@invariant"),
        witnesses=_stage_predicates(stage, witnesses, "@reachable"),
        initial=_stage_initial(stage, initial),
        draws_state=draws_state,
        terminal=_stage_predicates(stage, terminal, "@terminal"),
        progress=_stage_progress(stage, progress, goes_on),
        goes_on=goes_on,
        lemma_sources=_defer_lemmas(stage, lemmas),
        reductions=_defer_reductions(stage, list(reductions)),
        _stagers=_make_restagers(stage, [*lemmas, *terminal, *actions, *invariants, *witnesses, *progress], initial),
        _initialised=frozenset(stage.initialised),
        _cautions=tuple(stage.cautions),
        _margins=stage.margins,
        _terms=replaced_helpers,
        _as_given=(tuple(lemmas), stage.mechanisms),  # a proof may add variables, and stage the lemmas again
        _presentation=Presentation(meanings=checked_meanings(variable_domains, meanings or {})),
    )
    return _validate(staged_protocol)


def _stage_actions_of_state(stage: _StagingContext, actions: list[ActionFunction], state_type: object) -> None:
    with switched(STATE_TYPE, state_type):
        _stage_actions(stage, actions)


def _new_stage(
    variables: Mapping[str, Domain],
    domains: Mapping[str, Scalar],
    mechanisms: Mapping[str, object],
    only: Container[str] | None,
) -> _StagingContext:
    # Clear the caches of expressions, so that an earlier protocol cannot affect this one's content hash.
    ex.forget()
    record = Record(**variables)
    cautions = dict.fromkeys(warn_of_large_kinds(variables))
    warn(cautions)  # before the staging that they slow down
    return _StagingContext(record, domains, mechanisms, Staged(cells_of(record)), cautions=cautions, only=only)


def _validate(staged_protocol: Protocol) -> Protocol:
    staged_protocol.check()
    # Try the callbacks that describe and draw steps, so that a mistake in them shows before the search.
    want_tellable(staged_protocol)
    return staged_protocol


def adding(
    to: Protocol, marked: Sequence[PredicateFunction], mechanisms: Mapping[str, object] | None = None
) -> Protocol:
    """Return the protocol with more properties, lemmas or terminal conditions, which may ask for these `mechanisms`."""

    def with_role(*roles: Role) -> Iterator[PredicateFunction]:
        return (function for function in marked if function.role in roles)

    staged = Staged(to.cells, list(to.actions), list(to.steps), complete=True)
    stage = _StagingContext(Record(**to.variables), {}, {**to._context, **(mechanisms or {})}, staged)
    extended = replace(
        to,
        invariants=(*to.invariants, *_stage_predicates(stage, with_role(Role.INVARIANT), "@invariant")),
        witnesses=(*to.witnesses, *_stage_predicates(stage, with_role(Role.WITNESS), "@reachable")),
        terminal=(*to.terminal, *_stage_predicates(stage, with_role(Role.TERMINAL), "@terminal")),
        progress=(*to.progress, *_stage_progress(stage, with_role(Role.ALWAYS_REACHABLE, Role.PROGRESS), to.goes_on)),
        lemma_sources=(*to.lemma_sources, *_defer_lemmas(stage, with_role(Role.LEMMA))),
        _stagers={**to._stagers, **_make_restagers(stage, marked)},
        _cautions=(*to._cautions, *stage.cautions),
        _margins={**to._margins, **stage.margins},
    )
    extended.check()
    return extended


def _make_restagers(
    stage: _StagingContext, parts: Iterable[ActionFunction | PredicateFunction], initial: Function | None = None
) -> dict[str, Callable[[], object]]:
    """Return, by name, a function that stages each part again, for tools that watch the model's code run."""
    restagers: dict[str, Callable[[], object]] = {INITIAL: partial(_stage_initial, stage, initial)} if initial else {}
    for part in parts:
        if isinstance(part, ActionFunction):
            restagers[part.function.__name__] = partial(_stage_action, stage, part)
        elif part.role.is_about_runs:
            restagers[part.name] = partial(_stage_liveness, stage, part)
        else:
            # Run only the property's own code, without the conditions that `exercised_by` has attached to it.
            restagers[part.name] = partial(_stage_predicate, stage, replace(part, situations=()))
    return restagers


def _require_decorator(function: object, kind: type[Marked], mark: str) -> Marked:
    if isinstance(function, kind):
        return function
    undecorated = getattr(function, "function", function)
    name = getattr(undecorated, "__name__", repr(undecorated))
    raise ModelError(
        f"{name} is not marked with {mark}", where=definition(undecorated), instead=f"Write {mark} above it"
    )


def _stage_actions(stage: _StagingContext, actions: Iterable[ActionFunction]) -> None:
    # `recorded` collects the model's comparisons, to report those that the bounds are too small to reach.
    with recorded(stage.margins, ACTIONS, drafts):
        for function in actions:
            stage.staged.add(*_stage_action(stage, _require_decorator(function, ActionFunction, "@action")))
    stage.staged.complete = True


def _stage_action(stage: _StagingContext, function: ActionFunction) -> tuple[Action, list[Step]]:
    name = function.function.__name__
    # A message parameter `m` is flattened into its key fields, such as `m_sender`, from which `body` looks it up.
    declared = declared_by(function.function, stage.domains, stage.record.fields)
    parameters = flatten_parameters(function.function, declared)
    choice_count = math.prod(parameter.domain.size for parameter in parameters)
    if choice_count > STEP_LIMIT:
        raise ModelError(
            f"{name} has {choice_count} choices of parameters; at most {STEP_LIMIT} steps can be numbered",
            where=definition(function.function),
            instead="Use smaller domains",
        )
    steps: list[Step] = []
    body = with_messages(function.function, declared)
    messages = messages_of(declared)
    sender_names: set[str] = set()
    has_sensible_arguments = assigns = False
    for arguments in every_choice(parameters):
        argument_texts = {
            parameter.name: parameter.domain.show(code) for parameter, code in zip(parameters, arguments, strict=True)
        }
        # If only some steps are wanted, spell this one as a trace does, such as `write(leader=A)`, to look it up.
        labels = map("=".join, omit_default_arguments(argument_texts, messages).items())
        if stage.only is not None and f"{name}({', '.join(labels)})" not in stage.only:
            continue
        draft = _draft_step(stage, body, parameters, arguments)
        if not draft.is_ruled_out:
            step = step_of(stage.record, draft, name, arguments)
            steps.append(replace(step, fair_where=_stage_fair_where(stage, function, parameters, arguments)))
            sender_names |= draft.sender_names
        if draft.reads:
            gap_draft = stage.new_draft(shows_gaps=True, checks_sent_keys=draft.checks_sent_keys)
            _check_reads(stage, gap_draft, body, parameters, arguments)
        # `require(leader != follower)` fails by the arguments alone. If all choices do, as with a single replica, the
        # user is not warned that the action never runs.
        fails_by_arguments_alone = draft.impossible
        has_sensible_arguments = has_sensible_arguments or not fails_by_arguments_alone
        assigns = assigns or bool(draft.assigned)
    if function.fairness is not None and steps and not assigns:
        problem = f"{name} is marked as fair but never changes the state"
        raise ModelError(problem, where=definition(function.function), instead="Leave out fair=…")
    action = Action(
        name=name,
        parameters=parameters,
        possible=has_sensible_arguments,
        place=definition(function.function),
        summary=inspect.getdoc(function.function) or "",
        describe=function.describe,
        draws=function.draws,
        fairness=function.fairness,
        fair_each=flat_names(function.fair_each, declared),
        _messages=messages,
        _sender_names=frozenset(sender_names),
        _is_fault=function._is_fault,
        _by=function._by,
        _origin=function._origin,
    )
    return replace(action, possible=False) if action._is_derived else action, steps


def _draft_step(
    stage: _StagingContext, body: Function, parameters: tuple[Parameter, ...], arguments: tuple[int, ...]
) -> Draft:
    """Run an action with one choice of arguments, and return the record of that run."""
    draft = stage.new_draft()
    if _run_action(stage, draft, body, parameters, arguments) and draft.has_unproved_send():
        # The step may send a message with a key field that is out of range, so run it again with tests for that.
        # Other steps get no such tests, which would needlessly change their content hash.
        draft = stage.new_draft(checks_sent_keys=True)
        _run_action(stage, draft, body, parameters, arguments)
    return draft


def _stage_fair_where(
    stage: _StagingContext, marked: ActionFunction, parameters: tuple[Parameter, ...], arguments: tuple[int, ...]
) -> Expr:
    """The condition under which this step is expected to happen sooner or later."""
    function = marked.fair_where
    if function is None:
        return ex.TRUE
    declared = declared_by(marked.function, stage.domains, stage.record.fields)
    names = ["state", *declared]
    try:
        inspect.signature(function).bind(*names, **mechanisms_for(function, stage.mechanisms))
    except TypeError as error:
        problem = f"fair_where of {marked.function.__name__} is called with {', '.join(names)}"
        instead = f"Write def {function.__name__}({', '.join(names)})"
        raise ModelError(problem, where=definition(function), instead=instead) from error
    body = with_messages(function, declared, is_action=False)
    return _stage_condition(stage, body, as_given(parameters, arguments)).expr


def _check_reads(
    stage: _StagingContext,
    draft: Draft,
    function: Function,
    parameters: tuple[Parameter, ...],
    arguments: tuple[int, ...],
) -> None:
    """Run an action on a draft that shows gaps. Raises `ModelError` if its guard or what it assigns depends on one."""
    if _run_action(stage, draft, function, parameters, arguments):
        guard = [condition.expr for condition in draft.guard]
        # The guard must be free of gaps in every state. The rest need be so only within the ranges that the guard
        # implies (`facts`). That includes the values that must be in range (reliances), and the conditions of errors.
        want_no_gap(draft, [ex.conjunction(guard)], {})
        checked_values = [reliance.value for reliance in draft.reliances]
        checked_values += [clash.occurs for _, clash in possible_errors(draft, leaves_of(stage.record), facts(guard))]
        want_no_gap(draft, [*checked_values, *(draft.cells[number] for number in draft.assigned)], facts(guard))


def _run_action(
    stage: _StagingContext,
    draft: Draft,
    function: Function,
    parameters: tuple[Parameter, ...],
    arguments: tuple[int, ...],
) -> bool:
    """Run an action on a draft. Return False if this choice of arguments can never be enabled."""
    argument_values = as_given(parameters, arguments)
    try:
        result = _call_on_draft(stage, draft, function, argument_values)
    except Impossible:
        result = None
    if result is not None:
        raise ModelError(
            f"{function.__name__} returns {type(result).__name__}, but an action must not return a value",
            where=returned_at(function, lambda: _call_on_draft(stage, stage.new_draft(), function, argument_values)),
            instead="Write require(...) for a condition, and = to change the state",
        )
    return not draft.is_ruled_out  # the flag is set even if the model's code has caught `Impossible`


def _call_on_draft(stage: _StagingContext, draft: Draft, function: Function, argument_values: Iterable[object]) -> Any:
    draft.mechanisms = stage.mechanisms
    draft._variables = stage.record
    # The state is a view of the draft's cells from number 0 on. The state after a step has the cells that follow.
    state = view(stage.record, draft, 0)
    if stage.has_after:
        argument_values = [view(stage.record, draft, len(stage.cells))]
    try:
        with located(function), being_staged(draft):
            return function(state, *argument_values, **mechanisms_for(function, stage.mechanisms))
    finally:
        # Warn of code that may not mean what was intended, unless it is shipped code.
        user_cautions = [caution for caution in draft._ambiguities if not caution.place.is_ours]
        stage.cautions.update(dict.fromkeys(user_cautions))
        warn(user_cautions)


def _stage_predicates(
    stage: _StagingContext, functions: Iterable[PredicateFunction], mark: str
) -> tuple[Predicate, ...]:
    return tuple(
        _stage_predicate(stage, _require_decorator(function, PredicateFunction, mark)) for function in functions
    )


def _defer_lemmas(stage: _StagingContext, lemmas: Iterable[PredicateFunction]) -> tuple[Callable[[], Predicate], ...]:
    """Return a function for each lemma that stages it on first use, once for all copies of the protocol."""
    return tuple(
        cache(partial(_stage_predicate, stage, _require_decorator(lemma, PredicateFunction, "@lemma")))
        for lemma in lemmas
    )


def _defer_reductions(
    stage: _StagingContext, declared: Sequence[Reduction | PredicateFunction]
) -> Callable[[], Declared] | None:
    """Return a function that stages the state-space reductions and their lemmas on first use, if there are any."""
    marked = [entry for entry in declared if isinstance(entry, Reduction)]
    marks = "@normaliser, @late, @renaming or @lemma"
    lemmas = [
        _require_decorator(entry, PredicateFunction, marks) for entry in declared if not isinstance(entry, Reduction)
    ]
    # Reductions are Python functions too. Give them the means to stage one as an action, or as a condition.
    stager = Stager(
        stage.staged.cells,
        {action.name: action for action in stage.staged.actions},
        stage.staged.steps,
        passes=lambda function: tuple(_stage_action(stage, ActionFunction(function))[1]),
        condition=lambda function, argument_values: _stage_condition(stage, function, argument_values).expr,
    )
    return cache(partial(stager.staged, marked, _defer_lemmas(stage, lemmas))) if marked else None


def _stage_predicate(stage: _StagingContext, marked: PredicateFunction) -> Predicate:
    if marked.role.is_about_runs:
        problem = f"{marked.name} is marked with {marked.role.value} but listed as a state predicate"
        raise ModelError(problem, where=definition(marked.function), instead="Give it to protocol(progress=[…])")
    is_step_invariant = marked.role is Role.INVARIANT and compares_states(marked.function)
    with recorded(stage.margins, marked.name, drafts):
        formula = _stage_condition(replace(stage, has_after=True) if is_step_invariant else stage, marked.function)
    fields = marked.name, formula, definition(marked.function), inspect.getdoc(marked.function) or ""
    situations = tuple(_stage_situation(stage, situation) for situation in marked.situations)
    if is_step_invariant:
        # `over` turns the relation of two states into a condition on one: no step from here violates it.
        return StepInvariant(*fields, formula, stage.staged.cells, situations=situations).over(
            tuple(stage.staged.steps)
        )
    return Predicate(*fields, situations=situations)


def _stage_situation(stage: _StagingContext, marked: SituationFunction) -> Situation:
    """Stage a condition of `exercised_by`, which must be reached for an invariant to be put to the test."""
    summary = inspect.getdoc(marked.function) or marked.function.__name__
    return Situation(_stage_condition(stage, marked.function), definition(marked.function), summary, marked.bound)


def _stage_progress(
    stage: _StagingContext, functions: Iterable[PredicateFunction], goes_on: bool
) -> tuple[LivenessProperty, ...]:
    properties = tuple(
        _stage_liveness(stage, _require_decorator(function, PredicateFunction, "@progress")) for function in functions
    )
    conjuncts = (conjunct for liveness in properties for conjunct in liveness.conjuncts)
    # With `goes_on`, a run cannot stutter even without fairness. An `undisturbed` property still needs a fair action,
    # since it is about runs that end up taking only fair steps.
    needing_fairness = next(
        (conjunct for conjunct in conjuncts if conjunct.wants_fairness and (conjunct.undisturbed or not goes_on)), None
    )
    if needing_fairness and all(action.fairness is None for action in stage.staged.actions):
        raise ModelError(
            f"{needing_fairness.name} is a liveness property, but no action is fair",
            where=needing_fairness.place,
            why="Without fairness, a behaviour may stutter forever in any state",
            instead='Write @action(fair="weak") above each action that must eventually be taken if it stays enabled',
        )
    return properties


def _stage_liveness(stage: _StagingContext, marked: PredicateFunction) -> LivenessProperty:
    function = marked.function
    if marked.role is Role.ALWAYS_REACHABLE:
        with recorded(stage.margins, marked.name, drafts):
            claim = Claim(Course.ALWAYS_REACHABLE, _stage_condition(stage, function))
    elif marked.role is Role.PROGRESS:
        with recorded(stage.margins, marked.name, drafts):
            claim = _stage_temporal_formula(stage, function)
    else:
        problem = f"{function.__name__} is marked with {marked.role.value} but listed as a liveness property"
        raise ModelError(problem, where=definition(function), instead="Mark it with @progress or @always_reachable")
    source = (definition(function), inspect.getdoc(function) or "")
    kind = RecoveryCondition if isinstance(marked, RecoveredFunction) else LivenessProperty
    # A formula may be a conjunction of several claims. The first stands for the property, and carries the others.
    first_conjunct, *other_conjuncts = (
        kind(marked.name, conjunct.goal, *source, conjunct.course, conjunct.premise, conjunct.undisturbed)
        for conjunct in claim.conjuncts
    )
    return replace(first_conjunct, further=tuple(other_conjuncts))


def _stage_temporal_formula(stage: _StagingContext, function: Function, shows_gaps: bool = False) -> Claim:
    draft = stage.new_draft(shows_gaps)
    claim = _call_read_only(stage, draft, function, ())
    if not isinstance(claim, Claim):
        raise ModelError(
            f"{function.__name__} returns {_describe_type(claim)}, not a temporal formula",
            where=definition(function),
            instead="End it with `return leads_to(…)`, `always_eventually(…)` or `eventually_always(…)`",
        )
    if shows_gaps:
        want_no_gap(
            draft, [part.expr for conjunct in claim.conjuncts for part in (conjunct.premise, conjunct.goal) if part], {}
        )
    elif draft.reads:
        _stage_temporal_formula(stage, function, shows_gaps=True)
    return claim


def _describe_type(value: object) -> str:
    name = type(value).__name__
    return {"Truth": "a condition", "Number": "a number", "Member": "a member", "NoneType": "nothing"}.get(name, name)


def _call_read_only(
    stage: _StagingContext, draft: Draft, function: Function, argument_values: Iterable[object]
) -> object:
    """Return a property's result, and refuse a function that assigns or requires anything."""
    result = None
    # A condition on a message without key fields has a parameter, although no argument is passed for it.
    if not argument_values and not stage.has_after and not hasattr(function, "takes_messages"):
        want_no_parameters(function)
    with suppress(Impossible):
        result = _call_on_draft(stage, draft, function, argument_values)
    if not draft._only_reads():
        raise ModelError(
            f"{function.__name__} changes or restricts the state",
            where=definition(function),
            instead="An invariant only returns a condition",
        )
    return result


def _stage_condition(
    stage: _StagingContext, function: Function, argument_values: Iterable[object] = (), shows_gaps: bool = False
) -> Formula:
    """Stage a function that returns a condition. If it may read a missing entry, run it again with gaps."""
    draft = stage.new_draft(shows_gaps)
    result = _call_read_only(stage, draft, function, argument_values)
    if isinstance(result, Claim):
        problem = f"{function.__name__} returns a temporal formula, not a state predicate"
        raise ModelError(problem, where=definition(function), instead="Write @progress above it")
    if not isinstance(result, Truth | bool):
        raise ModelError(
            f"{function.__name__} returns {_describe_type(result)}, not a condition",
            where=definition(function),
            instead="End it with `return` and a condition",
        )
    formula = as_truth(result).formula
    if isinstance(result, bool):
        # A Python bool carries no line, so run the function again to see where it returns.
        place = returned_at(function, lambda: _call_on_draft(stage, stage.new_draft(), function, argument_values))
        formula = replace(formula, place=place)
    if shows_gaps:
        want_no_gap(draft, [formula.expr], {})
    elif draft.reads:
        _stage_condition(stage, function, argument_values, shows_gaps=True)
    return formula


def _stage_initial(stage: _StagingContext, function: Function | None) -> tuple[State, ...]:
    if function is None:
        return (tuple(leaf.domain.low for leaf in leaves_of(stage.record)),)
    declared = declared_by(function, stage.domains, stage.record.fields)
    parameters = flatten_parameters(function, declared)
    function = with_messages(function, declared)
    choice_count = math.prod(parameter.domain.size for parameter in parameters)
    if choice_count > MOST_INITIAL:
        problem = f"{function.__name__} has {choice_count:,} choices of parameters; the limit is {MOST_INITIAL:,}"
        raise ModelError(problem, where=definition(function), instead="Use smaller domains, or reach them by an action")
    states: dict[State, None] = {}
    for arguments in every_choice(parameters):
        draft = stage.new_initial_draft()
        is_possible = _run_action(stage, draft, function, parameters, arguments)
        if draft.reads:
            _check_reads(stage, stage.new_initial_draft(shows_gaps=True), function, parameters, arguments)
        if is_possible:
            states[_initial_state(stage, draft)] = None
            stage.initialised.update(draft.assigned)
    return tuple(states)


def _initial_state(stage: _StagingContext, draft: Draft) -> State:
    # Every cell is a constant here, so no ranges are needed, and a possible error is a certain one.
    check_reliances(draft, {})
    leaves = leaves_of(stage.record)
    for number, clash in possible_errors(draft, leaves, {}):
        problem = f"the initial state {error_text(clash.what, number, leaves)}"
        raise ModelError(problem, where=clash._place, instead=getattr(clash.what, "instead", ""))
    for number, leaf in enumerate(leaves):
        code = draft.cells[number].value
        if code not in leaf.domain.codes():
            problem = f"{leaf.path} starts as {code}, which is not in {leaf.domain}"
            raise ModelError(problem, where=draft.assigned[number])
    return tuple(expr.value for expr in draft.cells)
