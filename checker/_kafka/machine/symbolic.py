"""A copy in symbolic form: its file, run with unknown bounds, and Kafka's properties, lemmas and hints.

A `Form` holds variables and unstaged functions, for the proof for all sizes and the export to TLA+. Its *claims* are
the invariants and lemmas, and its *mechanisms* the rules that functions may take as arguments. A *term* is a notion of
Kafka's lemmas, such as `electable`, which a copy may restate.

The form must mean what ordinary staging does, so the first half of this file refuses code that could tell them apart.
"""

from __future__ import annotations

import ast
from collections.abc import Collection, Mapping
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any, cast

from tidegauge.checker._kafka.machine.history import further_lemmas, noting_history
from tidegauge.checker._kafka.machine.lines import FUNCTION
from tidegauge.checker._kafka.machine.original import full_model, truncates_on_fetch
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.variant import MAIN, other_readings, with_terms
from tidegauge.checker._kafka.machine.visible import VISIBLE, noting_visible
from tidegauge.model._internal.switches import UNSTAGED, switched
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka import Bounds
from tidegauge.model.kafka._proofs.history import history_variables
from tidegauge.model.kafka._proofs.lemmas.readings import enough_replicas_keep_commits
from tidegauge.model.kafka._proofs.lemmas.restated import Terms
from tidegauge.model.kafka._staging.symbolic import symbolic_kafka, unknown_bounds
from tidegauge.model.language._internal.restated import Restated, terms_among
from tidegauge.model.language._internal.variables import variables_of
from tidegauge.model.language._symbolic import Form, bound
from tidegauge.model.language._symbolic.terms import CROWD, QUORUM
from tidegauge.model.language.domains import Map
from tidegauge.model.language.marks import PredicateFunction, Role


def _unstaged(variables: Any, start: Any, actions: Any, claims: Any, domains: Any, rules: Any) -> Form:
    """Collect the parts unstaged. This takes the place of the call of `protocol` with which the file ends."""
    functions = [*claims["invariants"], *claims["lemmas"]]
    return Form(variables_of(variables), start, [*actions], functions, domains or {}, rules or {})


def unstaged_copy(source: MachineSource, bounds: Mapping[str, Any]) -> Form:
    """Run the file at these bounds, and stage none of its functions."""
    with switched(UNSTAGED, _unstaged):
        copy: Form = source.called(bounds)
    return copy


@lru_cache(maxsize=2)
def _want_one_meaning(source: MachineSource, _function: object) -> None:
    """Raise `ModelError` for code that could do something else with unknown bounds than with known ones.

    `_function` is only part of the key, since an edit of any of the files gives another."""
    trees = source._syntax_of_files()
    refused = (
        # These two can learn that a bound is unknown.
        (_is_try, "the file has a try statement", "Test with if"),
        (_tests_type, "the file tests a Python type", "Test a value"),
        # This one could run code after the real `protocol`.
        (_defines_protocol, "the file defines its own protocol", "Use another name"),
    )
    for path, tree in trees.items():
        for is_refused, what, instead in refused:
            if node := next(filter(is_refused, ast.walk(tree)), None):
                raise _refusal(path, node, what, instead)
    _want_protocol_last(source, next(iter(trees.values())))


def _want_protocol_last(source: MachineSource, tree: ast.Module) -> None:
    """Raise `ModelError` unless the call of `protocol` is the last thing that the machine does.

    Ordinary staging runs the actions inside that call, but this form runs them after the whole file. So anything that
    happens after the call would change them in this form alone.
    """
    last = tree.body[-1]
    if not source.base.is_typed:  # the machine of 0.6.0 is one function
        for each in tree.body:
            if isinstance(each, ast.FunctionDef) and each.name == FUNCTION:
                last = each.body[-1]
    called = getattr(getattr(last, "value", None), "func", None)  # the `f` of `x = f(...)` or `return f(...)`
    if getattr(called, "id", "") != "protocol":
        what = "the machine does not end with protocol(...)"
        raise _refusal(source.path, last, what, "Move other statements before that call")

    # In `name: annotation = protocol(...)`, the annotation runs after the call.
    if isinstance(last, ast.AnnAssign) and not isinstance(last.annotation, ast.Name | ast.Constant):
        what = "the annotation of the last statement is code"
        raise _refusal(source.path, last, what, "Write one name, or put it in quotes")

    # The assignment to `name` comes after the call too, so no other code may use `name`. Nor may any use `protocol`.
    parts = [called, getattr(last, "target", None), *getattr(last, "targets", ())]
    reserved = {node: node.id for part in filter(None, parts) for node in _names(part)}
    for node in _names(tree):
        if node.id in reserved.values() and node not in reserved:
            what = f"the machine uses {node.id} before its end"
            raise _refusal(source.path, node, what, "Use that name in the last statement only")


def _refusal(path: Path, node: ast.AST, what: str, instead: str) -> ModelError:
    return ModelError(
        what,
        where=SourceLocation(str(path), getattr(node, "lineno", 0)),
        why="Proofs for all sizes and the export to TLA+ run the file without values for its bounds",
        instead=instead,
    )


def _is_try(node: ast.AST) -> bool:
    return isinstance(node, ast.Try | ast.TryStar)


def _tests_type(node: ast.AST) -> bool:
    """Whether the node can find out the Python type of a value. `getattr` can if it has a default."""
    if isinstance(node, ast.Call):
        name = ast.unparse(node.func)
        return name in ("isinstance", "type", "hasattr") or (name == "getattr" and len(node.args) == 3)
    return isinstance(node, ast.MatchClass) or getattr(node, "attr", "") == "__class__"


def _defines_protocol(node: ast.AST) -> bool:
    """Whether the node binds the name `protocol`, by an assignment, by `import … as`, or by a definition."""
    if isinstance(node, ast.Name):
        return node.id == "protocol" and isinstance(node.ctx, ast.Store)
    if isinstance(node, ast.alias):
        return node.asname == "protocol"
    return getattr(node, "name", "") == "protocol"


def _names(tree: ast.AST) -> list[ast.Name]:
    return [each for each in ast.walk(tree) if isinstance(each, ast.Name)]


def symbolic_machine(source: MachineSource, fixed: Collection[str]) -> tuple[Form, dict[str, int]]:
    """Return the copy's symbolic form, and its unknown bounds, each with its least value.

    The bounds in `fixed`, and those that the copy adds, keep their values. Raises `ModelError` if its declarations need
    the value of another.
    """
    _want_one_meaning(MachineSource(source.name, source.path, source.function), source._definition())
    base = source.base
    size = Bounds(**source.size)
    unknown = unknown_bounds(full_model(base, size).variant, size, fixed)
    if source.is_crowd:
        unknown |= {CROWD: 1, QUORUM: 1}  # the number of brokers and min ISR, each at least 1
    copy = unstaged_copy(source, {name: bound(name, least) for name, least in unknown.items()})
    if source.is_crowd and not cast("Map", copy.variables["replicas"]).key._is_crowd:
        raise ModelError("the number of brokers is not `replicas`", where=SourceLocation(str(source.path), 0))

    # The lemmas and the main properties are Kafka's. A term that the copy restates is no claim: it goes into the rules.
    on_fetch = truncates_on_fetch({each.function.__name__ for each in copy.action_functions})
    kafka = symbolic_kafka(full_model(base, size, on_fetch).variant, size, unknown, requested=MAIN)
    kafkas_claims = [each for each in kafka.functions if each.role is Role.LEMMA or each.name in MAIN]
    # If the file's lemmas and terms need the history of epochs, a form without that leaves them out.
    written = [each for each in copy.functions if source.has_own_lemmas or not _is_for_proofs(each)]
    own_claims = [each for each in written if each.name not in MAIN and not isinstance(each, Restated)]
    terms = Terms(terms_among(written))
    mechanisms = {**with_terms(kafka.mechanisms, terms, source.aids.has_history), **copy.mechanisms}

    def readings() -> dict[str, tuple[PredicateFunction, Mapping[str, object]]]:
        """Return the variants of Kafka's lemmas by name, each with its mechanisms."""
        lemmas = [each for each in kafkas_claims if each.role is Role.LEMMA]
        variants = other_readings(source.pair(), lemmas, mechanisms)
        # With the lemma that counts replicas, z3 takes minutes and often gives up.
        return {name: (each, rules) for name, each, rules in variants if each is not enough_replicas_keep_commits}

    form = Form(
        {**copy.variables, VISIBLE: kafka.variables[VISIBLE]},
        copy.start,
        [noting_visible(each, base.is_typed) for each in copy.action_functions],
        kafkas_claims + further_lemmas(source.aids) + own_claims,
        {**kafka.domains, **copy.domains},
        mechanisms,
        kafka.meanings,
        kafka.hint_functions,
        readings,
    )
    if source.aids.has_history:
        form = _with_history(form)
    return form, unknown


def _is_for_proofs(function: PredicateFunction) -> bool:
    return isinstance(function, Restated) or function.role is Role.LEMMA


def _with_history(form: Form) -> Form:
    """Return the form with the history of epochs, which its initial state and each action then update."""
    return replace(
        form,
        variables={**form.variables, **history_variables(form.variables)},
        start=form.start and noting_history(form.start),
        action_functions=[replace(each, function=noting_history(each.function)) for each in form.action_functions],
    )
