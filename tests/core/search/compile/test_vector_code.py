"""Vector code gives the representatives that scalar code does, whichever processor it is compiled for."""

import ctypes
import random
from dataclasses import replace
from itertools import permutations

import llvmlite.binding as llvm
import numpy as np
import pytest
from strategies import protocol_of, update
from tiers import leave_out_of_ci

from tidegauge.checker.base.cache import NO_CACHE
from tidegauge.checker.core.prove.group import Component, Group
from tidegauge.checker.core.search.compile import toolchain
from tidegauge.checker.core.search.compile.native import compile_native, portable
from tidegauge.checker.core.search.compile.packing import Packing
from tidegauge.checker.core.search.compile.python_calls import representative_of
from tidegauge.checker.core.search.compile.tiers import VECTOR_LANES, canonical_many_of
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Bool, Map, Option, Range, Record, Scalarset, Set
from tidegauge.model.language.evaluate import apply, enabled
from tidegauge.model.language.protocol import Condition, Step

MANY = ctypes.CFUNCTYPE(None, ctypes.c_void_p, ctypes.c_uint64)
FEATURES = llvm.get_host_cpu_features()
#: Those whose code this machine can run. x86-64 has no AVX, and x86-64-v3 has AVX2 but not AVX-512.
PROCESSORS = ["host", *(name for name, needs in (("x86-64", "sse2"), ("x86-64-v3", "avx2")) if FEATURES.get(needs))]


def random_protocol(dice, replicas):
    """With rewrites that stay within the domains. Neither they nor the states need to be symmetric."""
    replica, client = Scalarset("Replica", replicas), Scalarset("Client", 2)
    numbers = [Range(0, 2), Range(-2, 5), Range(1, 100), Range(0, 300), Range(-5, 2 ** dice.choice([12, 20, 40]))]
    parts = [Bool(), Option(replica), replica, Set(replica), Option(client), *numbers]
    own, shared = ({name: dice.choice(parts) for name in names} for names in ("abc", "xyz"))
    variables = {"replicas": Map(replica, Record(**own)), "waits": Map(client, Bool()), "epoch": Range(0, 3), **shared}
    bare = protocol_of(variables)
    pools = expressions(dice, bare.cells)
    rewrites = tuple(rewrite(dice, number, bare.cells, pools) for number in range(dice.choice([0, 3, 6, 9])))
    members = [tuple(range(replicas)), tuple(range(replicas)), tuple(range(0, replicas, 2))]
    components = [Component("Client", (0, 1))] * (dice.random() < 0.3 or (replicas == 1 and not rewrites))
    components += [Component("Replica", each) for each in [dice.choice(members)] if len(each) > 1]
    if not components and not rewrites:
        return random_protocol(dice, replicas)
    return replace(bare, rewrites=rewrites), Group(tuple(components), bare.scalarsets)


def expressions(dice, cells):
    pools = {BOOL: [ex.TRUE, ex.FALSE], INT: [ex.constant(1)]}
    for cell in cells:
        lowest = ex.constant(cell.domain.low, cell.domain.sort)
        pools.setdefault(cell.domain.sort, []).extend([cell.read(), lowest])
        pools[BOOL].append(ex.equal(cell.read(), lowest))
    for _ in range(80):
        sort = dice.choice(sorted(pools))
        truths, numbers, alike = (dice.choices(pools[each], k=2) for each in (BOOL, INT, sort))
        arithmetic = dice.choice([ex.add, ex.subtract, ex.multiply, ex.minimum_of, ex.less])
        logic = dice.choice([ex.conjunction(truths), ex.disjunction(truths), ex.negate(truths[0]), ex.equal(*alike)])
        for made in (logic, arithmetic(*numbers), ex.choose(truths[0], *alike)):
            if made.high - made.low < 2**42:
                pools[made.sort].append(made)
    return pools


def rewrite(dice, number, cells, pools):
    updates = []
    for cell in dice.sample(cells, dice.randint(1, min(12, len(cells)))):
        fitting = [each for value in pools[cell.domain.sort] if (each := update(cell, value)).proved]
        updates.append(dice.choice(fitting))
    guard = tuple(Condition(each, None) for each in dice.choices(pools[BOOL], k=dice.randint(0, 2)))
    return Step(number, f"rewrite{number}", (), guard, tuple(updates))


def random_state(dice, protocol):
    """Some have most cells at their lowest value, so that keys tie."""
    plain = dice.choice([0, 0.5, 0.9])
    domains = [cell.domain for cell in protocol.cells]
    return tuple(each.low if dice.random() < plain else dice.randint(each.low, each.high) for each in domains)


def rewritten(protocol, state):
    for step in protocol.rewrites:
        state = apply(protocol, step, state) if enabled(step, state) else state
    return state


def representatives(native, packed):
    rows = np.zeros((len(packed) + VECTOR_LANES + 1, native.words), np.uint64)
    rows[: len(packed)], rows[-1] = packed, 12345
    MANY(canonical_many_of(native.loaded, native.canonical))(rows.ctypes.data, len(packed))
    assert (rows[-1] == 12345).all()
    return list(map(tuple, rows[: len(packed)].tolist()))


def check(replicas, seed, processors, monkeypatch):
    dice = random.Random(f"{replicas} {seed}")
    protocol, group = random_protocol(dice, replicas)
    states = [random_state(dice, protocol) for _ in range(dice.randint(130, 200))]
    compare(protocol, group, states, processors, monkeypatch)


def compare(protocol, group, states, processors, monkeypatch):
    packing = Packing(protocol)
    packed = [packing.pack(state) for state in states]
    # The evaluator rewrites, and the scalar code of a protocol without rewrites sorts.
    sort = representative_of(compile_native(replace(protocol, rewrites=()), packing, group, NO_CACHE))
    expected = [sort(packing.pack(rewritten(protocol, state))) for state in states]
    monkeypatch.setattr(toolchain, "_may_take_long", lambda *_: False)  # another process would compile for the host
    host, code = toolchain._detect_processor(), portable(protocol, packing, group)
    for name in processors:
        monkeypatch.setattr(toolchain, "_detect_processor", lambda name=name: host if name == "host" else (name, ""))
        for native in (code.compile(NO_CACHE), compile_native(protocol, packing, group, NO_CACHE)):
            assert representatives(native, packed) == expected
            assert representatives(native, packed[:1]) == expected[:1]
            assert list(map(representative_of(native), packed)) == expected


@pytest.mark.parametrize("replicas", [1, 2, 3, 8])
def test_representatives(replicas, monkeypatch):
    check(replicas, 0, [PROCESSORS[replicas % len(PROCESSORS)]], monkeypatch)


def test_a_choice_between_merged_words_which_llvm_gets_wrong_with_avx512(monkeypatch):
    check(3, 5, ["host"], monkeypatch)


@pytest.mark.parametrize("is_rewritten", [False, True])
def test_ties_are_broken_and_nothing_is_rewritten_twice(is_rewritten, monkeypatch):
    """Replicas that point at each other in rings have equal keys."""
    replica = Scalarset("Replica", 4)
    bare = protocol_of({"flag": Bool(), "following": Map(replica, replica)})
    flip = Step(0, "flip", (), (), (update(bare.cells[0], ex.negate(bare.cells[0].read())),))
    group = Group((Component("Replica", (0, 1, 2, 3)),), bare.scalarsets)
    states = [(0, *order) for order in permutations(range(4))]
    compare(replace(bare, rewrites=(flip,) * is_rewritten), group, states, ["host"], monkeypatch)


@pytest.mark.slow("5", "6", "7", "8")
@pytest.mark.parametrize("replicas", range(1, 9))
def test_representatives_on_every_processor(replicas, monkeypatch):
    check(replicas, 1, PROCESSORS, monkeypatch)


@pytest.mark.slow
@pytest.mark.parametrize("seed", [2, 3, *leave_out_of_ci(range(4, 12))])
@pytest.mark.parametrize("replicas", range(1, 9))
def test_representatives_of_more_protocols(replicas, seed, monkeypatch):
    check(replicas, seed, PROCESSORS, monkeypatch)


def test_a_replaced_function_has_no_vector_twin():
    protocol, group = random_protocol(random.Random(0), 2)
    native = compile_native(protocol, Packing(protocol), group, NO_CACHE)
    assert canonical_many_of(native.loaded, native.canonical)
    assert not canonical_many_of(native.loaded, native.expand)
    assert not canonical_many_of(None, native.canonical)
