"""A lemma of a plain file may loop over `range(...)`, and the proof for all sizes can use it."""

from pathlib import Path

import pytest

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.kafka.machine.loading.symbolic import _collect_form
from tidegauge.checker.spec.user_protocol import named_source
from tidegauge.model.internal.switches import UNSTAGED, switched
from tidegauge.model.language.symbolic import bound

FILE = """
from typing import Annotated

from tidegauge.model.plain import BoundedList, Range, Struct, action, invariant, parameter, protocol, require

log_size = parameter(3)
Offset = Annotated[int, Range(0, log_size)]


class State(Struct):
    log: Annotated[BoundedList[bool], Range(0, log_size)]
    has_read_true: bool


@action
def write(state: State) -> None:
    require(not state.log.is_full)
    state.log.append(False)


@action
def read(state: State, at: Offset) -> None:
    require(at < len(state.log))
    state.has_read_true = state.log[at]


@invariant
def all_false(state: State) -> bool:
    return not state.has_read_true and all(at >= len(state.log) or not state.log[at] for at in range({end}))


made = protocol("made", variables=State, actions=[write, read], invariants=[all_false])
"""


def failures(end):
    Path("own.py").write_text(FILE.format(end=end), encoding="utf-8")
    source = named_source("own.py:made")
    with switched(UNSTAGED, _collect_form):
        form = source._definition()(log_size=bound("log_size", 1))
    finite = EncodingPair(System(form), source.protocol(), {"log_size": 3})
    claims = [*map(form.predicate, form.functions)]
    return [each.step for each in Induction(finite, SolverContext(), claims, symmetry=False).failures(SILENT)]


@pytest.mark.usefixtures("elsewhere")
@pytest.mark.parametrize(
    ("end", "expected"), [("log_size", []), ("len(state.log)", []), ("min(log_size, 9)", ["read(at=any)"])]
)
def test_a_lemma_over_a_range_is_used_as_far_as_it_reaches(end, expected):
    assert failures(end) == expected
