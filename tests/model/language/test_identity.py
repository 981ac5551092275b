"""`is` in a user's file is decided by its operands, and an ambiguous line keeps a gate from passing."""

import pytest
from command_line import tidegauge

from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, kafka

LOCK = """
from tidegauge.model.language import *
from helper import test

def lock():
    Client = Scalarset("Client", 2)

    @action
    def acquire(state, client: Client):
        state.holder = client

    @invariant
    def safe(state):
        return state.holder.is_some | test(state, list(Client), state.n, state.holder)

    variables = {"holder": Option(Client), "n": Range(0, 2), "flag": Bool(), "set": Set(Client)}
    return protocol("lock", variables=variables, actions=[acquire], invariants=[safe])
"""


def spec_with(body, folder):
    head = "from tidegauge.model.language import *\ndef test(s, clients, limit=None, given=None, absent=None):\n"
    (folder / "helper.py").write_text(f"{head}    {body}\n")
    (folder / "lock.py").write_text(LOCK)
    (folder / "lock.toml").write_text(
        'title = "Lock"\nprotocol = "lock.py:lock"\ninvariants = ["Safe"]\n[expect]\nSafe = "holds"\n'
    )
    return folder / "lock.toml"


@pytest.mark.parametrize(
    "body",
    [
        *("return s.holder is None", "return none is not s.holder", "return absent is None is s.holder"),
        *("return s.flag is True", "return s.holder is clients[0]", "return s.set is s.set"),
        "import operator; return operator.is_(s.holder, None)",
        "from operator import is_ as same; return same(s.holder, None)",
        "return (lambda given: given is None)(s.holder)",
        "match s.holder:\n        case None: return True",
        "match 1, s.flag:\n        case 1, False: return True",
        "known = s.holder; return known is None",
        "known = {}.get(0); return s.holder is known",
        "known = {}.get(0); known = s.flag; return known is True",
        "missing = lambda value: value is None; return missing(None) & missing(s.holder)",
        "known = {}.get(0); return (lambda known: known is None)(None) & (lambda known: known is None)(s.holder)",
        "known = {}.get(0); return any(known is None for known in [s.holder])",
        "def other(): known = {}.get(0); return known\n    other(); known = s.holder; return known is None",
    ],
)
def test_identity_that_depends_on_the_state_is_refused(body, tmp_path):
    with pytest.raises(TidegaugeError) as error:
        load_spec(spec_with(body, tmp_path)).protocol()
    assert str(error.value.where).endswith(f"helper.py:{2 + len(body.splitlines())}")


@pytest.mark.parametrize(
    "body",
    [
        *("return absent is None is not limit", "return clients[0] is clients[0] is not clients[1]"),
        *("return s.holder is not clients", "return not 1 < 0 * 1 + len([]) is s.missing", "return count is not None"),
        "best = None; best = s.n - 2 if best is None else 0; return best is not None",
        "match limit, absent:\n        case None, _: return False\n        case _, None: return True",
    ],
)
def test_other_identity_is_pythons(body, tmp_path):
    staged = load_spec(spec_with(body, tmp_path)).protocol()
    assert (staged.invariants[0].expr.low, staged._cautions) == (1, ())


def test_identity_is_checked_in_a_policy(tmp_path):
    (file := tmp_path / "policy.py").write_text("def asked(own_cache):\n    return -1 if own_cache[0] is None else 0\n")
    with pytest.raises(TidegaugeError) as error:
        kafka(NAMED_VARIANTS["kraft/kip-966"].changed({"truncation": str(file)}), Bounds(2, 1, 1, 2, 1, 1, 1))
    assert error.value.where.line == 2


@pytest.mark.slow
@pytest.mark.parametrize(
    "body", ["return given is not None", "return bool(s.set.any)", "r = True; r &= s.flag; return r is not True"]
)
def test_an_ambiguity_makes_a_gate_inconclusive_also_from_the_cache(body, tmp_path):
    spec = spec_with(body, tmp_path)
    runs = [tidegauge("gate", str(spec), "--workers", "1") for _ in range(2)]
    assert [each.code for each in runs] == [3, 3]


FOLD = "best = None\n    for each in (s.holder, s.holder): best = each if best is None else best\n    "
MEMO = "memo = {}\n    for _ in range(2):\n        "


@pytest.mark.parametrize(
    "body",
    [
        f"{FOLD}return best is not None",
        f"{MEMO}known = memo.get(0); memo[0] = s.holder if known is None else known\n    return known is not None",
        f"{MEMO}if (known := memo.get(0)) is None: memo[0] = s.holder\n    return None is not known",
        "best, other = None, 0; best = s.holder; return best is not None",
        "best = {}.get(0); best = s.n - 2; return best is not None",
        "best = None; best = s.holder; return (lambda: best is not None)()",
        "b = s.n\n    def put(x):\n        nonlocal b; b = x\n    put(None); put(s.holder); return b is not None",
        "def kept(memo):\n        known = memo.get(0); return known is None\n    return kept({}) > kept({0: s.holder})",
        "return len([each for each in (None, s.holder) if each is not None]) == 1",
        "best = None; best = s.holder\n    match best:\n        case None: return False\n    return True",
    ],
)
def test_a_local_that_has_held_none_keeps_pythons_meaning_with_a_warning(body, tmp_path):
    staged = load_spec(spec_with(body, tmp_path)).protocol()
    assert (staged.invariants[0].expr.low, {each.is_ambiguity for each in staged._cautions}) == (1, {False})


@pytest.mark.slow
def test_that_warning_passes_a_gate(tmp_path, caplog):
    spec = spec_with(f"{FOLD}return (s.n == 0) & (best is not None)", tmp_path)
    ended = tidegauge("gate", str(spec), "--workers", "1")
    assert ended.code == 0
    assert "helper.py:4" in ended.err + caplog.text


@pytest.mark.parametrize(
    "body",
    [
        "given = None; given = s.holder; return given is not None",
        "known = s.holder\n    if not clients: known = None\n    return known is not None",
        "known = None; known = s.holder; return (known is not None) & (given is not None)",
    ],
)
def test_a_parameter_or_a_local_that_has_not_held_none_stays_ambiguous(body, tmp_path):
    assert any(each.is_ambiguity for each in load_spec(spec_with(body, tmp_path)).protocol()._cautions)


def test_a_long_condition_needs_no_more_stack_for_its_check(tmp_path):
    body = "return " + " | ".join(["(absent is None)", *["s.flag"] * 400])
    assert load_spec(spec_with(body, tmp_path)).protocol().invariants[0].expr.low == 1
