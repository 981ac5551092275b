"""Runs a user's edited copy of the Kafka state machine with unknown bounds, for proofs for all sizes and TLA+ export.

An ordinary check runs the user's file with numbers, such as `log_size = 3`, and the file's last statement,
`protocol(...)`, stages its actions. Here `log_size` is a symbol, so that a condition such as `len(log) < log_size`
covers logs of any length. `symbolic_machine` takes three steps:

1. It refuses code that could behave differently with symbols, such as `if isinstance(log_size, int)`, since a proof
   would then be about another model.
2. It runs the file, but intercepts `protocol(...)`. The variables and functions go into a `Form`, to be staged later.
3. It adds what the short file leaves out: Kafka's invariants, and the lemmas that prove them.
"""

from __future__ import annotations

import ast
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import replace
from functools import lru_cache, partial
from pathlib import Path
from typing import Any, cast

from tidegauge.checker.core.prove.guesses import NO_AUXILIARIES
from tidegauge.checker.kafka.machine.assumptions.assigned_replicas import list_assignment_invariants
from tidegauge.checker.kafka.machine.assumptions.fault_model import list_loss_actions
from tidegauge.checker.kafka.machine.harsher.added_faults import DesignParts
from tidegauge.checker.kafka.machine.harsher.symbolic_faults import list_symbolic_faults
from tidegauge.checker.kafka.machine.loading.claims import (
    build_mechanisms,
    describe_variables,
    list_lemmas,
    list_main_claims,
)
from tidegauge.checker.kafka.machine.loading.source import MachineSource
from tidegauge.checker.kafka.machine.loading.variant import (
    WEAKENED,
    list_lemma_variants,
    weaken_rules,
)
from tidegauge.checker.kafka.machine.proofs.history import add_history_updates, auxiliary_lemmas
from tidegauge.checker.kafka.machine.proofs.visible import VISIBLE, add_visible_updates, make_visible_domain
from tidegauge.checker.spec.keys import EDITED_PREFIX
from tidegauge.checker.spec.proof import COUNTS
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.switches import UNSTAGED, switched
from tidegauge.model.kafka import state as kafka_state
from tidegauge.model.kafka.bounds import LEAST
from tidegauge.model.kafka.history import history_variables
from tidegauge.model.kafka.lemmas.copies import is_known_committed, leaders_keep_commits
from tidegauge.model.kafka.lemmas.logs import HINTS
from tidegauge.model.kafka.lemmas.restated import ASSIGNED, Terms
from tidegauge.model.kafka.lemmas.variants import enough_replicas_keep_commits
from tidegauge.model.language.calls.syntax import catches_only_timeout, find_await
from tidegauge.model.language.domains import Map
from tidegauge.model.language.marks import ActionFunction, PredicateFunction, Role
from tidegauge.model.language.recovered import RecoveredFunction
from tidegauge.model.language.restated import Restated, collect_restated_terms
from tidegauge.model.language.symbolic import Form, bound
from tidegauge.model.language.symbolic.terms import MIN_ISR_BOUND, REPLICAS_BOUND
from tidegauge.model.language.values.variables import resolve_variables


def _collect_form(variables: Any, start: Any, actions: Any, predicates: Any, domains: Any, rules: Any) -> Form:
    """Collect the parts unstaged. This takes the place of the call of `protocol` with which the file ends."""
    functions = [*predicates["invariants"], *predicates["lemmas"]]
    conditions = [function for function in predicates["progress"] if isinstance(function, RecoveredFunction)]
    return Form(
        resolve_variables(variables),
        start,
        [*actions],
        functions,
        domains or {},
        rules or {},
        recovery_conditions=conditions,
    )


def unstaged_copy(source: MachineSource, bounds: Mapping[str, Any]) -> Form:
    """Run the file at these bounds, and stage none of its functions."""
    # While this switch is set, `protocol(...)` hands its arguments to `_collect_form` and returns that result.
    with switched(UNSTAGED, _collect_form):
        copy: Form = source.run_with_bounds(bounds)
    return copy


def require_fixed_properties(source: MachineSource, unlisted: SourceLocation) -> None:
    """Refuse this unlisted property if other bounds may list it. None do if the file runs without their values."""
    try:
        unstaged_copy(source, {name: bound(name, least=0 if name in COUNTS else 1) for name, _ in source.sizes})
    except ModelError:
        raise ModelError(
            "this property is not listed at these bounds, but may be at others",
            where=unlisted,
            why="The properties are chosen once, so no check would test it",
            instead="List it whatever the bounds, and test the bound inside it",
        ) from None


@lru_cache(maxsize=2)
def _require_same_meaning(source: MachineSource, _function: object) -> None:
    """Raise `ModelError` for code that could do something else with unknown bounds than with known ones.

    `_function` only serves as a cache key. It is the loaded machine, which is a new object after any edit of its files.
    """
    forbidden_code = (
        # These three can learn that a bound is unknown.
        (_is_try, "the file has a try statement", "Test with if"),
        (_tests_type, "the file tests a Python type", "Test a value"),
        (_tests_identity, "the file tests the identity of a Python object", "Write =="),
        # This one could run code after the real `protocol`.
        (_defines_protocol, "the file defines its own protocol", "Use another name"),
    )
    for path, tree in source._syntax_of_files().items():
        for is_refused, problem, instead in forbidden_code:
            if node := next(filter(is_refused, ast.walk(tree)), None):
                raise _refusal_error(path, node, problem, instead)
    # The first tree is the machine's own file, and the others are the files that it imports.
    _require_protocol_last(source, source.source_diff().trees[0][1])


def _require_protocol_last(source: MachineSource, tree: ast.Module) -> None:
    """Raise `ModelError` unless the call of `protocol` is the last thing that the machine does.

    Ordinary staging runs the actions inside that call, but this form runs them after the whole file. So anything that
    happens after the call would change them in this form alone.
    """
    last_statement = tree.body[-1]
    callee = getattr(getattr(last_statement, "value", None), "func", None)  # the `f` of `x = f(...)` or `return f(...)`
    if getattr(callee, "id", "") != "protocol":
        problem = "the machine does not end with protocol(...)"
        raise _refusal_error(source.path, last_statement, problem, "Move other statements before that call")

    # In `name: annotation = protocol(...)`, the annotation runs after the call.
    if isinstance(last_statement, ast.AnnAssign) and not isinstance(last_statement.annotation, ast.Name | ast.Constant):
        problem = "the annotation of the last statement is code"
        raise _refusal_error(source.path, last_statement, problem, "Write one name, or put it in quotes")

    # The assignment to `name` comes after the call too, so no other code may use `name`. Nor may any use `protocol`.
    parts = [callee, getattr(last_statement, "target", None), *getattr(last_statement, "targets", ())]
    reserved_names = {node: node.id for part in filter(None, parts) for node in _name_nodes(part)}
    for node in _name_nodes(tree):
        if node.id in reserved_names.values() and node not in reserved_names:
            problem = f"the machine uses {node.id} before its end"
            raise _refusal_error(source.path, node, problem, "Use that name in the last statement only")


def _refusal_error(path: Path, node: ast.AST, problem: str, instead: str) -> ModelError:
    return ModelError(
        problem,
        where=SourceLocation(str(path), getattr(node, "lineno", 0)),
        why="Proofs for all sizes and the export to TLA+ run the file without values for its bounds",
        instead=instead,
    )


def _is_try(node: ast.AST) -> bool:
    """Whether the node can catch an error. The `try` around a call cannot, since the derived steps replace it."""
    return isinstance(node, ast.Try | ast.TryStar) and not (catches_only_timeout(node) and find_await(node))


def _tests_type(node: ast.AST) -> bool:
    """Whether the node can find out the Python type of a value. `getattr` can if it has a default."""
    if isinstance(node, ast.Call):
        name = ast.unparse(node.func)
        return name in ("isinstance", "type", "hasattr") or (name == "getattr" and len(node.args) == 3)
    return isinstance(node, ast.MatchClass) or getattr(node, "attr", "") == "__class__"


def _tests_identity(node: ast.AST) -> bool:
    """Whether the node does what `is` does in another way. `is` and `id` refuse a bound as they run."""
    if isinstance(node, ast.MatchSingleton):
        return node.value is not None
    return getattr(node, "attr", getattr(node, "name", "")) in ("is_", "is_not")


def _defines_protocol(node: ast.AST) -> bool:
    """Whether the node binds the name `protocol`, by an assignment, by `import … as`, or by a definition."""
    if isinstance(node, ast.Name):
        return node.id == "protocol" and isinstance(node.ctx, ast.Store)
    if isinstance(node, ast.alias):
        return node.asname == "protocol"
    return getattr(node, "name", "") == "protocol"


def _name_nodes(tree: ast.AST) -> list[ast.Name]:
    return [node for node in ast.walk(tree) if isinstance(node, ast.Name)]


def _list_hints(source: MachineSource) -> tuple[Callable[..., Any], ...]:
    """The hint about known commits is costly, and so is offered only if a lemma may need it. It lists the brokers."""
    lemma_text = source.path.read_bytes() + source.auxiliaries.guesses.encode()
    may_be_needed = is_known_committed.__name__.encode() in lemma_text
    return (*HINTS, leaders_keep_commits) if may_be_needed and not source.is_any_cluster else HINTS


def symbolic_machine(source: MachineSource, fixed: Collection[str]) -> tuple[Form, dict[str, int]]:
    """Return the copy's symbolic form, and its unknown bounds, each with its least value.

    The bounds in `fixed`, and those that the copy adds, stay numbers. Raises `ModelError` if the file's declarations
    need a number for a bound that is now a symbol.
    """
    if source.undone:
        raise ModelError("shortcuts are undone only within bounds", where=SourceLocation(str(source.path), 0))
    # Pass the source without its bounds, so that one cached inspection serves them all.
    _require_same_meaning(type(source)(source.name, source.path, source.function), source._definition())
    original = source.base  # the shipped machine that the user copied
    symbolic_bounds = {name: least for name, least in LEAST.items() if name not in fixed}
    if source.is_any_cluster:
        symbolic_bounds |= {REPLICAS_BOUND: 1, MIN_ISR_BOUND: 1}  # the number of brokers and min ISR, each at least 1
    unknowns = {name: bound(name, minimum) for name, minimum in symbolic_bounds.items()}
    copy = unstaged_copy(source, unknowns)
    if source.is_any_cluster and not cast("Map", copy.variables["replicas"]).key._has_unknown_size:
        raise ModelError("the number of brokers is not `replicas`", where=SourceLocation(str(source.path), 0))
    sizes = {**source.size, **unknowns}
    kafka_claims = [*original.further_invariants, *list_lemmas(original), *list_main_claims(original, sizes)]
    user_claims, user_terms = _split_user_functions(source, copy)
    # `mechanisms` has the helpers that functions take as keyword arguments, including those that the user redefines.
    mechanisms = {**build_mechanisms(original, sizes, user_terms, source.auxiliaries.has_history), **copy.mechanisms}

    actions = [*copy.action_functions, *list_loss_actions(copy.variables, source.lossy_kinds)]
    # Kafka's lemmas need one more variable, `visible`, which has the record that was first committed at each offset.
    # The prover may ask for more in `source.auxiliaries`: guessed lemmas, and a history of earlier epochs.
    form = Form(
        variables={**copy.variables, VISIBLE: make_visible_domain(sizes)},
        start=copy.start,
        action_functions=[add_visible_updates(action) for action in actions],
        functions=kafka_claims + auxiliary_lemmas(source.auxiliaries, user_terms.restated) + user_claims,
        domains={**kafka_state.domains(sizes), **copy.domains},
        mechanisms=mechanisms,
        meanings=describe_variables(original),
        hint_functions=_list_hints(source),
        readings=partial(_list_variants, source, kafka_claims, mechanisms),
        recovery_conditions=copy.recovery_conditions,
        assignment=collect_restated_terms(copy.functions).get(ASSIGNED),
        list_faults=partial(_list_faults, source, copy),
    )
    if source.auxiliaries.has_history:
        form = _with_history(form)
    return form, symbolic_bounds


def _list_faults(
    source: MachineSource, copy: Form, undone: Collection[str], unedited_actions: Collection[str]
) -> Iterator[ActionFunction]:
    """Yield the faults that undo these shortcuts. Each updates the history by what is left of its step."""
    actions = {action.function.__name__: action for action in copy.action_functions}
    brokers = cast("Map", copy.variables["replicas"]).key
    design = DesignParts(source.base, actions, brokers, collect_restated_terms(copy.functions).get(ASSIGNED))
    pair = replace(source, auxiliaries=NO_AUXILIARIES, lossy_kinds=()).pair()
    for fault in list_symbolic_faults(pair, design, undone, unedited_actions):
        function = add_visible_updates(fault).function
        yield replace(fault, function=add_history_updates(function) if source.auxiliaries.has_history else function)


def _list_variants(
    source: MachineSource, kafka_claims: list[PredicateFunction], mechanisms: Mapping[str, object]
) -> dict[str, tuple[PredicateFunction, Mapping[str, object]]]:
    """Return other versions of Kafka's lemmas to try if those fail, by name and each with its mechanisms."""
    lemmas = [predicate for predicate in kafka_claims if predicate.role is Role.LEMMA]
    copy_and_original = source.pair()  # shows which variables the user has added
    variants = [*list_lemma_variants(copy_and_original, lemmas, mechanisms)]
    variants += ((lemma.name + WEAKENED, lemma, weaken_rules(mechanisms)) for lemma in lemmas)
    # With the lemma that counts replicas, z3 takes minutes and often gives up.
    return {name: (lemma, rules) for name, lemma, rules in variants if lemma is not enough_replicas_keep_commits}


def _split_user_functions(source: MachineSource, copy: Form) -> tuple[list[PredicateFunction], Terms]:
    """Return the file's own invariants and lemmas, and its redefinitions of terms in Kafka's, such as `electable`."""
    # `includes_user_lemmas` is false if the file reads history variables that this attempt at a proof has not added.
    functions = [
        predicate for predicate in copy.functions if source.includes_user_lemmas or not _is_for_proofs(predicate)
    ]
    # Kafka's `Durability` and `Agreement` replace the file's, so that an edit cannot weaken them.
    claims = [
        predicate
        for predicate in functions
        if predicate.name not in source.base.invariants and not isinstance(predicate, Restated)
    ]
    claims += (_EditedInvariant(claim.function) for claim in functions if claim.name in source.edited_invariants)
    claims += list_assignment_invariants(collect_restated_terms(copy.functions))
    return claims, Terms(collect_restated_terms(functions))


class _EditedInvariant(PredicateFunction):
    @property
    def name(self) -> str:
        return EDITED_PREFIX + super().name


def _is_for_proofs(function: PredicateFunction) -> bool:
    return isinstance(function, Restated) or function.role is Role.LEMMA


def _with_history(form: Form) -> Form:
    """Add the history variables about earlier epochs, which the initial state and each action then update."""
    return replace(
        form,
        variables={**form.variables, **history_variables(form.variables)},
        start=form.start and add_history_updates(form.start),
        action_functions=[
            replace(action, function=add_history_updates(action.function)) for action in form.action_functions
        ],
    )
