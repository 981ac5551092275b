"""A copy in symbolic form: its file, run with unknown bounds, and Kafka's properties, lemmas and hints."""

from __future__ import annotations

import ast
from collections.abc import Collection, Mapping
from typing import Any, cast

from tidegauge.checker._kafka.machine.lines import FUNCTION
from tidegauge.checker._kafka.machine.original import full_model, truncates_on_fetch
from tidegauge.checker._kafka.machine.source import MachineSource
from tidegauge.checker._kafka.machine.variant import MAIN, other_readings, with_terms
from tidegauge.checker._kafka.machine.visible import VISIBLE, noting_visible
from tidegauge.model._internal.switches import UNSTAGED, switched
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka import Bounds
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
    """Takes the place of `protocol`."""
    functions = [*claims["invariants"], *claims["lemmas"]]
    return Form(variables_of(variables), start, [*actions], functions, domains or {}, rules or {})


def unstaged_copy(source: MachineSource, bounds: Mapping[str, Any]) -> Form:
    """Runs the file at these bounds, and stages none of its functions."""
    with switched(UNSTAGED, _unstaged):
        copy: Form = source.called(bounds)
    return copy


def _want_one_meaning(source: MachineSource) -> None:
    """Refuse what could run otherwise with unknown bounds. A `try` or a type test can learn that a bound is unknown.
    And the actions run only after the whole file, so a statement after `protocol(...)` would change them in this form
    alone."""
    why = "Proofs for all sizes and the export to TLA+ run the file without values for its bounds"
    trees = source._syntax_of_files()
    for path, tree in trees.items():
        for node in (each for each in ast.walk(tree) if isinstance(each, ast.Try | ast.TryStar)):
            where = SourceLocation(str(path), node.lineno)
            raise ModelError("the file has a try statement", where=where, why=why, instead="Test with if")
        for test in filter(_tests_type, ast.walk(tree)):
            where = SourceLocation(str(path), getattr(test, "lineno", 0))
            raise ModelError("the file tests a Python type", where=where, why=why, instead="Test a value")
        for other in filter(_defines_protocol, ast.walk(tree)):  # it could run code after the real one
            where = SourceLocation(str(path), getattr(other, "lineno", 0))
            raise ModelError("the file defines its own protocol", where=where, why=why, instead="Use another name")
    tree = next(iter(trees.values()))
    bodies = [each.body for each in tree.body if isinstance(each, ast.FunctionDef) and each.name == FUNCTION]
    last = (tree.body if source.lines().original.is_typed else [tree.body, *bodies][-1])[-1]
    if getattr(call := getattr(getattr(last, "value", None), "func", None), "id", "") != "protocol":
        where, instead = SourceLocation(str(source.path), last.lineno), "Move other statements before that call"
        raise ModelError("the machine does not end with protocol(...)", where=where, why=why, instead=instead)
    if isinstance(last, ast.AnnAssign) and not isinstance(last.annotation, ast.Name | ast.Constant):  # it runs last
        where, instead = SourceLocation(str(source.path), last.lineno), "Write one name, or put it in quotes"
        raise ModelError("the annotation of the last statement is code", where=where, why=why, instead=instead)
    parts = [call, getattr(last, "target", None), *getattr(last, "targets", ())]
    own = {name: name.id for part in filter(None, parts) for name in _names(part)}
    for name in (each for each in _names(tree) if each.id in own.values() and each not in own):
        where, instead = SourceLocation(str(source.path), name.lineno), "Use that name in the last statement only"
        raise ModelError(f"the machine uses {name.id} before its end", where=where, why=why, instead=instead)


def _tests_type(node: ast.AST) -> bool:
    if isinstance(node, ast.Call):
        return (name := ast.unparse(node.func)) in ("isinstance", "type", "hasattr") or (name, len(node.args)) == (
            "getattr",
            3,
        )
    return isinstance(node, ast.MatchClass) or getattr(node, "attr", "") == "__class__"


def _defines_protocol(node: ast.AST) -> bool:
    if isinstance(node, ast.Name):
        return node.id == "protocol" and isinstance(node.ctx, ast.Store)
    return getattr(node, "asname" if isinstance(node, ast.alias) else "name", "") == "protocol"


def _names(tree: ast.AST) -> list[ast.Name]:
    return [each for each in ast.walk(tree) if isinstance(each, ast.Name)]


def symbolic_machine(source: MachineSource, fixed: Collection[str]) -> tuple[Form, dict[str, int]]:
    """The bounds that the copy adds keep their values. Raises `ModelError` if its declarations need a bound's value."""
    _want_one_meaning(source)
    base, size = source.lines().original, Bounds(**source.size)
    unknown = unknown_bounds(full_model(base, size).variant, size, fixed)
    unknown |= {CROWD: 1, QUORUM: 1} if source.is_crowd else {}
    copy = unstaged_copy(source, {name: bound(name, least) for name, least in unknown.items()})
    if source.is_crowd and not cast("Map", copy.variables["replicas"]).key._is_crowd:
        raise ModelError("the number of brokers is not `replicas`", where=SourceLocation(str(source.path), 0))
    on_fetch = truncates_on_fetch({each.function.__name__ for each in copy.action_functions})
    kafka = symbolic_kafka(full_model(base, size, on_fetch).variant, size, unknown, requested=MAIN)
    theirs = [each for each in kafka.functions if each.role is Role.LEMMA or each.name in MAIN]
    mechanisms = {**with_terms(kafka.mechanisms, Terms(terms_among(copy.functions))), **copy.mechanisms}

    def readings() -> dict[str, tuple[PredicateFunction, Mapping[str, object]]]:
        lemmas = [each for each in theirs if each.role is Role.LEMMA]
        found = other_readings(source.pair(), lemmas, mechanisms)
        # With the one that counts, z3 takes minutes and often gives up.
        return {name: (each, rules) for name, each, rules in found if each is not enough_replicas_keep_commits}

    return Form(
        {**copy.variables, VISIBLE: kafka.variables[VISIBLE]},
        copy.start,
        [noting_visible(each, base.is_typed) for each in copy.action_functions],
        [*theirs, *(each for each in copy.functions if each.name not in MAIN and not isinstance(each, Restated))],
        {**kafka.domains, **copy.domains},
        mechanisms,
        kafka.meanings,
        kafka.hint_functions,
        readings,
    ), unknown
