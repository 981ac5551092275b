"""For each obligation of late steps, renamings and normalisers, a protocol that fails it and no other.

Each is tried in several orders of its declarations, and with a solver that gives up instead of refuting.
"""

import pytest
from tiny_protocols import HOPELESS, cases, distances, never_refute, rotations, tiny

from tidegauge.checker.core.prove.certificate import Finding
from tidegauge.checker.core.prove.prover import symmetry_by_sat
from tidegauge.checker.core.prove.reductions.stage import reduce_protocol

IDLE = """
    var other: Bool()
    action idle: ~s.other -> s.other = True
    invariant sane: s.other | ~s.other
"""

# The two orders of `a` and `b` leave different values in `last`.
RACE = """
    var x y: Bool()
    var last: Range(0, 2)
    action a: ~s.x -> s.x = True; s.last = 1
    action b: ~s.y -> s.y = True; s.last = 2
    late b: s.x
"""
RENAMED = RACE + "renaming forget: s.x, s.y -> s.last = 1\n"
SWAP = {"late_steps": "b after a"}

# Each case lists what must be dropped, and what the failed obligation is about.
LATE = {
    "commuting": (
        """var x y: Bool()
        action a: ~s.x -> s.x = True
        action b: ~s.y -> s.y = True
        late b: s.x
        invariant safe: ~(s.x & s.y)""",
        {},
    ),
    "initially for 0 1 2": (
        """var start: Range(0, 2)
        var x: Bool()
        initial(v: Range(0, 2)): s.start = v
        action a: s.start == {k}, ~s.x -> s.x = True
        late a: True
        invariant safe: ~s.x"""
        + IDLE,
        {"late_steps": "the initial states"},
    ),
    "not enabled before for 0 1 2": (
        """var x: Range(0, 3)
        var y: Bool()
        action a(v: Range(0, 2)): s.x == 0 -> s.x = v + 1
        action b: (s.x == {k} + 1) -> s.y = True
        late b: True
        invariant safe: ~s.y""",
        SWAP,
    ),
    "disables the first for 0 1 2": (
        """var x: Bool()
        var y: Range(0, 3)
        action a: ~s.x, s.y != {k} + 1 -> s.x = True
        action b(v: Range(0, 2)): s.y == 0 -> s.y = v + 1
        late b: s.x
        invariant safe: ~s.x | (s.y != {k} + 1)""",
        SWAP,
    ),
    "makes the first late": (
        """var x y: Bool()
        action a: ~s.x -> s.x = True
        action b: ~s.y -> s.y = True
        late a: s.y
        late b: s.x
        invariant safe: ~(s.x & s.y)""",
        {"late_steps": ...},
    ),
    "after itself": (
        """var n: Range(0, 2)
        action a: s.n < 2 -> s.n = s.n + 1
        late a: s.n == 1
        invariant safe: s.n < 2""",
        {"late_steps": "a after a"},
    ),
    "after another step of its action": (
        """var done: Set(Range(0, 1))
        var last: Range(0, 1)
        action a(v: Range(0, 1)): ~s.done.has(v) -> s.done.add(v); s.last = v
        late a(v): (v == 1) & s.done.has(0)
        invariant safe: (s.done.size < 2) | (s.last == 0)""",
        {"late_steps": "a after a"},
    ),
    "another result": (RACE + "invariant safe: ~(s.x & s.y & (s.last == 2))", SWAP),
    "only after a violation": (
        RACE.replace("a: ~s.x", "a: ~s.x, s.bad").replace("late b: s.x", "late b: s.x & s.bad")
        + """var bad: Bool()
        initial: s.bad = True
        invariant first: ~s.bad
        invariant second: ~(s.bad & s.x & s.y & (s.last == 2))""",
        SWAP,
    ),
    "needs a false lemma": (RACE + "lemma done: s.y\ninvariant safe: ~(s.x & (s.last == 2))", {**SWAP, "Done": ...}),
}

RENAMINGS = {
    "unnoticed": (RENAMED + "invariant safe: ~(s.x & s.y)", {}),
    "noticed by a witness that the swap reaches": (RENAMED + "witness seen: s.x & s.y & (s.last == 1)", {}),
    "noticed by an invariant": (RENAMED + "invariant safe: ~(s.x & s.y & (s.last == 2))" + IDLE, SWAP),
    "noticed by a witness": (RENAMED + "witness seen: s.x & s.y & (s.last == 2)\nwitness any: s.x", SWAP),
    "noticed by two, of which the swap reaches one": (
        RENAMED + "witness one: s.x & s.y & (s.last == 1)\nwitness two: s.x & s.y & (s.last == 2)",
        SWAP,
    ),
    "noticed later": (
        RENAMED + "var z: Bool()\naction end: s.x, s.y -> s.z = True\ninvariant safe: ~s.z | (s.last != 2)",
        SWAP,
    ),
    "noticed only where it invents a witness": (RENAMED + "var z: Bool()\nwitness seen: s.z & (s.last == 1)", SWAP),
    "does not apply": (RACE + "var z: Bool()\nrenaming forget: s.x, s.y, s.z -> s.last = 1", SWAP),
    "applies to the wrong one": (RACE + "renaming forget: s.x, s.y, s.last == 1 -> s.last = 1", SWAP),
    "another result": (RACE + "renaming forget: s.x, s.y -> s.last = 0", SWAP),
    "changes a guard for 1 2": (
        RENAMED + "var z: Bool()\naction end: s.x, s.y, s.last == {k} -> s.z = True\ninvariant safe: ~s.z",
        {**SWAP, "forget": "end"},
    ),
    "changes what is late for == !=": (
        RENAMED + "var z: Bool()\naction end: s.x, s.y, ~s.z, s.w -> s.z = True\nlate end: s.last {k} 1\n"
        "var w: Bool()\nlemma never: ~s.x | s.y | ~s.w\nlemma nor: s.x | ~s.w",
        {**SWAP, "forget": "end"},
    ),
    "stops applying": (
        RACE
        + """var z: Bool()
        var out: Range(0, 2)
        renaming forget: s.x, s.y, ~s.z -> s.last = 1
        action end: s.x, s.y, ~s.z -> s.z = True
        action copy: s.z -> s.out = s.last
        invariant safe: s.out != 2""",
        {"late_steps": ..., "forget": "end"},
    ),
    "does not commute": (
        RENAMED + "var out: Range(0, 2)\naction end: s.x, s.y -> s.out = s.last\ninvariant safe: s.out != 2",
        {**SWAP, "forget": "end"},
    ),
    "leaves a domain": (RACE + "renaming forget: s.x, s.y -> s.last = s.last - 1", {**SWAP, "forget": "the domains"}),
    "one wrong pass for 0 1 2": (
        RACE + "renaming forget(v: Range(0, 2)): s.x, s.y -> s.last = where(v == {k}, s.last - 1, 1)",
        {**SWAP, "forget": "the domains"},
    ),
}

FORGET = "var x y: Bool()\nnormaliser forget: s.x = False\n"
JUNK = "var junk: Bool()\nnormaliser tidy: s.junk = False\n"
COPIED = "action a: s.x = True\naction b: s.y = s.x\ninvariant safe: ~s.y\n"

NORMALISERS = {
    "dead": (FORGET + "action a: s.x = True; s.y = True\ninvariant safe: ~s.y", {}),
    "disables a step for 0 1 2": (
        FORGET + JUNK + "action a: s.x = True\naction b(v: Range(0, 2)): s.x | (v != {k}) -> s.y = s.y | (v == {k})\n"
        "invariant safe: ~s.y",
        {"forget": "b"},
    ),
    "enables a step": (
        FORGET + "initial: s.x = True\naction b: ~s.x -> s.y = True\ninvariant safe: ~s.y" + IDLE,
        {"forget": "b"},
    ),
    "invents a violation": (FORGET + "initial: s.x = True\ninvariant safe: s.x" + IDLE, {"forget": "Safe"}),
    "invents a witness": (
        FORGET + "initial: s.x = True\nwitness seen: ~s.x\nwitness any: s.y" + IDLE,
        {"forget": "Seen"},
    ),
    "hides an initial violation for 0 1 2": (
        """var x: Bool()
        var start: Range(0, 2)
        initial(v: Range(0, 2)): s.start = v; s.x = True
        normaliser forget: s.start == {k} -> s.x = False
        invariant safe: ~s.x"""
        + IDLE,
        {"forget": "Safe"},
    ),
    "hides a first violation for 0 1 2": (
        FORGET + "action a(v: Range(0, 2)): s.x = v == {k}\ninvariant safe: ~s.x" + IDLE,
        {"forget": "Safe"},
    ),
    "hides a first witness": (FORGET + "action a: s.x = True\nwitness seen: s.x" + IDLE, {"forget": "Seen"}),
    "hides only a second violation": (
        """var x y: Bool()
        action a: ~s.y -> s.x = True
        action b: ~s.y -> s.y = True
        normaliser forget: s.y -> s.x = False
        invariant safe: ~s.x""",
        {},
    ),
    "changes a successor for 0 1 2": (
        FORGET + JUNK + "action a: s.x = True\naction b(v: Range(0, 2)): s.y = s.x & (v == {k})\ninvariant safe: ~s.y",
        {"forget": "b"},
    ),
    "changes a successor only after a violation": (
        FORGET + "var bad: Bool()\naction a: s.x = True; s.bad = True\naction b: s.bad -> s.y = s.x\n"
        "invariant first: ~s.bad\ninvariant second: ~(s.bad & s.y)",
        {"forget": "b"},
    ),
    "invents an overflow": (
        """var c d: Range(0, 1)
        initial: s.c = 1
        lemma one: s.c == 1
        action a: s.d = s.c - 1
        normaliser forget: s.c = 0; s.d = 0""",
        {"forget": "a"},
    ),
    "leaves a domain for 0 1 2": (
        "var c: Range(0, 1)\nnormaliser forget(v: Range(0, 3)): s.c = where(v == {k}, s.c + 1, 0)" + IDLE,
        {"forget": "the domains"},
    ),
    "leaves a domain in the last pass, outside the lemmas": (
        "var c: Range(0, 1)\nlemma zero: s.c == 0\nnormaliser forget(v: Range(0, 1)): s.c = s.c + v" + IDLE,
        {"forget": "the domains"},
    ),
    "leaves the normal form": (
        'var log: Sequence(Range(0, 1), 1)\nnormaliser forget: scribble(s, "log[0]", 1)' + IDLE,
        {"forget": "the domains"},
    ),
    "two wrong ones": (
        FORGET + COPIED + "var z: Bool()\naction c: s.z = True\nwitness seen: s.z\nnormaliser also: s.z = False",
        {"forget": "b", "also": "Seen"},
    ),
    "needs a lemma that is false initially": (
        FORGET + "initial: s.x = True\naction b: s.y = s.x\ninvariant safe: ~s.y\nlemma off: ~s.x",
        {"forget": "b", "Off": "the initial states"},
    ),
    "needs a lemma that is not inductive": (FORGET + COPIED + "lemma off: ~s.x", {"forget": "b", "Off": "a"}),
    "needs an invariant": (FORGET + COPIED + "invariant off: ~s.x | s.y", {"forget": ...}),
    "needs late steps that are not proved": (
        FORGET + COPIED + "late b: True",
        {"forget": "b", "late_steps": "the initial states"},
    ),
    "changes what is late": (
        FORGET + "action a: ~s.z -> s.x = True; s.z = True\naction b: ~s.y -> s.y = True\nlate b: s.x\n"
        "var z: Bool()\nlemma both: s.z | ~s.x",
        {"forget": "b"},
    ),
    "named like the late steps": (
        COPIED + "var x y junk: Bool()\nlate b: True\nnormaliser late_steps: s.junk = False",
        {"late_steps": "the initial states"},
    ),
    "named like a lemma": (
        COPIED + "var x y z: Bool()\nlemma calm: ~s.z\nnormaliser Calm: s.x = False",
        {"Calm": "b"},
    ),
}

JOIN = """
    var members: Set(Node)
    var pair: Set(Pair)
    action join(n: Node): ~s.members.has(n) -> s.members.add(n)
    action meet(p: Pair): ~s.pair.has(p) -> s.pair.add(p)
"""
DEAD = "var members: Set(Node)\nvar pair: Set(Pair)\n" + IDLE

# Node A is noticed only by swapping A and B, node C only by swapping B and C.
SYMMETRIC = {
    "late node for A C": (JOIN + 'late join(n): (n == "{k}") & (s.members.size > 0)', {"late_steps": "symmetry"}),
    "late in the other scalarset": (JOIN + 'late meet(p): (p == "B") & s.pair.has("A")', {"late_steps": "symmetry"}),
    "late without parameters": (JOIN + IDLE + 'late idle: s.members.has("C")', {"late_steps": "symmetry"}),
    "late by a value": (
        "var owner: Option(Node)\naction take(n: Node): s.owner == none -> s.owner = n"
        + IDLE
        + 'late idle: s.owner == "C"',
        {"late_steps": "symmetry"},
    ),
    "late outside the lemmas": (
        JOIN + IDLE + 'var z: Bool()\nlemma off: ~s.z\nlate idle: s.z & s.members.has("C")',
        {"late_steps": "symmetry"},
    ),
    "late for every node": (JOIN + IDLE + "late idle: s.members.size > 0", {}),
    "late after another node": (
        """var asked: Option(Node)
        var done: Set(Node)
        action a(n: Node): s.asked == none -> s.asked = n
        action b(n: Node): (s.asked != none) & (s.asked != n) -> s.done.add(n)
        late b: True
        invariant safe: s.done.size == 0""",
        SWAP,
    ),
    "late after the one node that differs for A B C": (
        """var members: Set(Node)
        var y: Bool()
        action a(n: Node): s.members.add(n)
        action b: s.members.has("{k}") -> s.y = True
        late b: True
        invariant safe: ~s.y""",
        SWAP,
    ),
    "renaming noticed by one node for A B C": (
        RACE
        + """var members: Set(Node)
        var out: Map(Node, Range(0, 2))
        renaming forget: s.x, s.y, s.members.has("{k}"), s.members.size == 1 -> s.last = 1
        action end(n: Node): s.x, s.y, s.members.has(n) -> s.out[n] = s.last""",
        {**SWAP, "forget": "end"},
    ),
    "normaliser of one node for A C": (DEAD + 'normaliser forget: s.members.remove("{k}")', {"forget": "symmetry"}),
    "normaliser in the other scalarset": (DEAD + 'normaliser forget: s.pair.remove("A")', {"forget": "symmetry"}),
    "normaliser that writes a node": (
        'var owner: Option(Node)\nnormaliser forget: s.owner = "C"' + IDLE,
        {"forget": "symmetry"},
    ),
    "normaliser whose order of passes matters": (
        DEAD + "normaliser forget(n: Node): s.members.size > 1 -> s.members.remove(n)",
        {"forget": "symmetry"},
    ),
    "normaliser that reads a node for A C": (
        'var owner: Node\nvar x: Bool()\ninitial(n: Node): s.owner = n\nnormaliser forget: s.x = s.owner == "{k}"',
        {"forget": "symmetry"},
    ),
    "normaliser that follows a node": (
        DEAD + "var owner: Node\ninitial(n: Node): s.owner = n\nnormaliser forget: s.members.remove(s.owner)",
        {},
    ),
    "normaliser of every node": (DEAD + "normaliser forget(n: Node): s.members.remove(n)", {}),
    "normaliser noticed by one argument for 0 1": (
        FORGET + "var members: Set(Node)\naction a: s.x = True\ninvariant safe: ~s.y\n"
        "action b(n: Node, v: Range(0, 1)): s.members.add(n); s.y = s.x & (v == {k})",
        {"forget": "b"},
    ),
}


def dropped(reduced):
    results = (each for each in reduced.certificate.results if each.name != "Absurd")
    return {each.name: each for each in results if each.finding is not Finding.PROVED}


def assert_drops(text, expected, monkeypatch, symmetric=False):
    variants = *rotations(text), tiny(text + HOPELESS)
    models = [(model, symmetry_by_sat(model, 1_000) if symmetric else None) for model in variants]
    for model, symmetry in models:
        reduced = reduce_protocol(model, symmetry)
        assert distances(reduced.protocol) == distances(model)
        assert symmetry is None or reduced.certificate.group == symmetry.group
        found = dropped(reduced)
        assert {name: ... if expected.get(name) is ... else each.about for name, each in found.items()} == expected
        assert {each.finding for each in found.values()} <= {Finding.REFUTED}
        passes = [step for each in model.reductions().normalisers if each.name not in found for step in each.passes]
        assert len(reduced.protocol.rewrites) == len(passes) or "late_steps" in found
        assert (reduced.protocol.steps != model.steps) == (bool(model.reductions().late) and "late_steps" not in found)
    never_refute(monkeypatch)
    model, symmetry = models[0]
    reduced = reduce_protocol(model, symmetry)
    assert distances(reduced.protocol) == distances(model)
    for name in expected:
        assert name not in {each.name for each in reduced.certificate.results} or name in dropped(reduced)
    assert {each.finding for each in dropped(reduced).values() if each.kind != "lemma"} <= {
        Finding.UNKNOWN,
        *[Finding.REFUTED] * ("the initial states" in expected.values()),
    }


@pytest.mark.parametrize(("text", "expected"), cases(LATE))
def test_late(text, expected, monkeypatch):
    assert_drops(text, expected, monkeypatch)


@pytest.mark.parametrize(("text", "expected"), cases(RENAMINGS))
def test_renaming(text, expected, monkeypatch):
    assert_drops(text, expected, monkeypatch)


@pytest.mark.parametrize(("text", "expected"), cases(NORMALISERS))
def test_normaliser(text, expected, monkeypatch):
    assert_drops(text, expected, monkeypatch)


@pytest.mark.parametrize(("text", "expected"), cases(SYMMETRIC))
def test_under_symmetry(text, expected, monkeypatch):
    assert_drops(text, expected, monkeypatch, symmetric=True)


def test_normalisers_are_proved_together():
    text = """var x y z: Bool()
        action a: s.x = True; s.y = True
        action b: s.x | s.y -> s.z = True
        lemma same: s.x == s.y
        normaliser one: s.x = False
        normaliser two: s.y = False
        invariant safe: ~s.z"""
    for model in rotations(text):
        reduced = reduce_protocol(model, None)
        assert (distances(reduced.protocol), len(reduced.protocol.rewrites)) == ({"Safe": 2}, 1)


def test_normalisers_are_applied_in_the_order_in_which_they_were_proved():
    model = tiny("""var x y: Bool()
        action a: s.x = True
        normaliser one(v: Range(0, 1)): s.x = v == 0
        normaliser two: s.y = s.x; s.x = False""")
    declared = [step for each in model.reductions().normalisers for step in each.passes]
    assert list(reduce_protocol(model, None).protocol.rewrites) == declared


@pytest.mark.parametrize(("late", "tried"), [("s.x", "skipping"), ("True", "taking")])
def test_a_normaliser_may_be_meant_for_skipped_or_for_taken_late_steps(late, tried):
    model = tiny(f"""var x y junk: Bool()
        action a: ~s.x -> s.x = True
        action b: ~s.y -> s.y = True
        late b: {late}
        normaliser skipping [skipped]: s.junk = False
        normaliser taking [taken]: s.junk = False""")
    assert [step.action for step in reduce_protocol(model, None).protocol.rewrites] == [tried]


@pytest.mark.parametrize(
    "trouble",
    [
        pytest.param("var c: Range(0, 1)\naction up: s.c = s.c + 1", id="overflow"),
        pytest.param('var log: Sequence(Range(0, 1), 1)\naction up: scribble(s, "log[0]", 1)', id="normal-form"),
        pytest.param("var c: Range(0, 5000)", id="too-wide"),
    ],
)
@pytest.mark.parametrize("gives_up", [False, True])
def test_nothing_is_reduced_unless_every_state_is_well_typed(trouble, gives_up, monkeypatch):
    model = tiny(f"""{trouble}{IDLE}{JUNK}
        late idle: False""")
    if gives_up:
        never_refute(monkeypatch)
    reduced = reduce_protocol(model, None)
    assert {name: each.finding for name, each in dropped(reduced).items()} == dict.fromkeys(
        ("late_steps", "tidy"), Finding.UNKNOWN
    )
    assert reduced.protocol.rewrites == ()


def test_every_declaration_is_reported():
    model = tiny(RENAMED + JUNK + "lemma one: s.last < 3\nlemma two: ~s.junk\nrenaming same: s.junk = s.x & ~s.x")
    results = reduce_protocol(model, None).certificate.results
    assert [each.name for each in results] == ["One", "Two", "late_steps", "forget", "same", "tidy"]
    assert [each.name for each in results if each.is_used] == ["late_steps", "tidy"]


def test_a_reduced_protocol_has_no_liveness_properties():
    assert reduce_protocol(tiny(FORGET + "always_reachable home: s.x"), None).protocol.progress == ()


@pytest.mark.parametrize("settled", [(), ("Off",), ("On",), ("Safe", "Seen"), ("Off", "On")])
def test_only_settled_properties_need_not_be_preserved(settled):
    model = tiny(
        FORGET + "action a: s.x = True\ninvariant off: ~s.x\ninvariant safe: ~s.y\nwitness on: s.x\nwitness seen: s.y"
    )
    reduced = reduce_protocol(model, None, settled=settled).protocol
    assert {*reduced.invariant_names, *reduced.witness_names} == {"Off", "Safe", "On", "Seen"} - set(settled)
    assert bool(reduced.rewrites) == (settled == ("Off", "On"))
