"""The empty name is false wherever Python takes a truth value, with CPython as the oracle."""

from typing import Literal

import pytest
from plain_programs import compare, loaded, program

from tidegauge.model.errors import ModelError
from tidegauge.model.language import evaluate, invariant, protocol
from tidegauge.model.language.values.typed import domain_of
from tidegauge.model.plain import Bool, Dict, Enum, Option, Range, Sequence, Set

ERRORS = [domain_of(Literal["", "timeout", "fenced"]), Enum("Error", ("timeout", "", "fenced"))]


def declare_variables(errors, size):
    return {
        "out": Range(-500, 500),
        "flag": Bool(),
        "error": errors,
        "maybe": Option(errors),
        "errors": Sequence(errors, size),
        "seen": Set(errors),
        "latest": Dict(Range(0, size - 1), errors),
    }


@pytest.mark.parametrize("errors", ERRORS, ids=["Literal", "Enum"])
@pytest.mark.parametrize(
    "body",
    [
        "if s.error: s.out = 1",
        "s.flag = not s.maybe",
        "s.flag = bool(s.error)",
        "s.out = 1 if s.maybe else 2",
        "s.error = s.maybe or s.error or 'fenced'",
        "s.maybe = s.maybe and s.error",
        "s.maybe = s.error or None",
        "s.flag = bool(s.error if s.flag else 'timeout')",
        "s.flag = bool(s.error if s.flag else 1)",
        "s.flag = any(s.errors)",
        "s.flag = all(s.seen)",
        "s.flag = all(s.latest.values())",
        "s.flag = bool(s.latest.get(0))",
        "s.out = len([error for error in s.errors if error])",
        "s.out = sum(1 for error in s.seen if error)",
        "s.maybe = next((error for error in s.errors if not error), None)",
        "for error in s.errors:\n    if not error:\n        return\ns.out = 1",
        "require(s.error, not s.maybe)",
        "assert s.error",
    ],
)
def test_the_empty_name_is_false(body, errors, tmp_path):
    assert compare(program(body), tmp_path, states=40, variables=lambda size: declare_variables(errors, size))


def stage_invariant(body, folder):
    path = folder / "program.py"
    path.write_text(program(body))
    return protocol("p", variables={"error": ERRORS[0]}, actions=[], invariants=[invariant(loaded(path)["act"])])


def test_the_empty_name_is_false_in_an_invariant(tmp_path):
    (staged,) = stage_invariant("return bool(s.error)", tmp_path).invariants
    assert [evaluate(staged.expr, (code,)) for code in range(3)] == [0, 1, 1]


@pytest.mark.parametrize("result", ["s.error", "s.error or False", "any(filter(None, [s.error]))"])
def test_a_name_is_refused_where_its_truth_is_not_taken(result, tmp_path):
    with pytest.raises(ModelError):
        stage_invariant(f"return {result}", tmp_path)
