"""`is` in a user's file is decided by its operands, and an ambiguous line keeps a strict gate from passing."""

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


@pytest.mark.parametrize(
    "body", ["return given is not None", "return bool(s.set.any)", "r = True; r &= s.flag; return r is not True"]
)
def test_an_ambiguity_makes_a_strict_gate_inconclusive_also_from_the_cache(body, tmp_path):
    spec = spec_with(body, tmp_path)
    runs = [tidegauge("gate", str(spec), "--workers", "1", *flags) for flags in (["--strict"], [], ["--strict"])]
    assert [each.code for each in runs] == [3, 0, 3]
