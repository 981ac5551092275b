"""For each obligation of a refund, which lifts a bound, a protocol that fails it."""

import pytest
from tiny_protocols import HOPELESS, cases, never_refute, rotations, tiny

from tidegauge.checker._core.prove.certificate import Finding
from tidegauge.checker._core.prove.prover import symmetry_by_sat
from tidegauge.checker._core.prove.reductions.stage import WINDOW, reduce_protocol
from tidegauge.model.language import evaluate

COUNTER = """
    var left: Range(0, 3)
    var y: Bool()
    initial: s.left = 3
    action idle: s.y = s.y
    invariant sane: s.y | ~s.y
"""
REFUND = COUNTER + "refund back [left]: s.left < 3 -> s.left = s.left + 1\n"
CRASH = "action crash: s.left > 0 -> s.left = s.left - 1\n"
JUNK = "var junk: Bool()\nnormaliser tidy: s.junk = False\n"
SECOND = "var more: Range(0, 3)\nrefund also [more]: s.more < 3 -> s.more = s.more + 1\n"
EPOCHS = """
    var used mark: Range(0, 4)
    var y: Bool()
    action elect: s.used < 4 -> s.used = s.used + 1
    refund back(v: Range(0, 3)) [used, up]: v < s.used, s.mark != v -> s.used = s.used - 1; \
        s.mark = where(s.mark > v, s.mark - 1, s.mark)
"""
FREES_ONE = """
    var used: Range(0, 3)
    var y: Bool()
    refund back(v: Range(1, 1)) [used, up]: s.used > 0 -> s.used = s.used - 1
"""

# Each case says what the failed obligation of the refund `back` is about.
REFUNDS = {
    "sound": (REFUND + CRASH + JUNK, None),
    "sound with two bounds": (REFUND + CRASH + SECOND, None),
    "sound with a parameter": (
        EPOCHS + "action see(v: Range(0, 1), epoch: Range(0, 4), w: Range(0, 1)): epoch == s.mark -> s.y = v == w",
        None,
    ),
    "a normaliser uses the room": (REFUND + "normaliser drain: s.left == 1 -> s.left = 0", "the window"),
    "a step uses two units for 0 1 2": (
        REFUND + "action burn(v: Range(0, 2)): s.left >= 2 -> s.left = s.left - where(v == {k}, 2, 0)",
        "the window",
    ),
    "a step uses two units of the other bound": (
        REFUND + SECOND + "action burn: s.more >= 2 -> s.more = s.more - 2",
        "the window",
    ),
    "it uses the room itself": (COUNTER + "refund back [left]: s.left > 0 -> s.left = s.left - 1", "the window"),
    "it leaves a domain": (
        COUNTER.replace("0, 3", "0, 4")
        + "lemma low: s.left < 4\nrefund back [left]: s.left != 3 -> s.left = s.left + 1",
        "the domains",
    ),
    "it names a node": (
        COUNTER + 'var members: Set(Node)\nrefund back [left]: s.left < 3, s.members.has("C") -> s.left = s.left + 1',
        "symmetry",
    ),
    "it changes a guard for 1 3": (REFUND + "action go: s.left == {k} -> s.y = True", "go"),
    "it changes the guard of one step for 0 1 2": (
        REFUND + "action go(v: Range(0, 2)): (s.left == 1) | (v != {k}) -> s.y = True",
        "go",
    ),
    "it changes what is late": (
        REFUND + "action go: ~s.y -> s.y = True\nlate go: s.left == 1",
        "go",
    ),
    "it changes a successor": (REFUND + "action go: s.y = s.left == 1", "go"),
    "a step disables it": (
        COUNTER + "action go: s.y = True\nrefund back [left]: s.left < 3, ~s.y -> s.left = s.left + 1",
        "go",
    ),
    "a normaliser disables it": (
        COUNTER + JUNK + "refund back [left]: s.left < 3, s.junk -> s.left = s.left + 1",
        "the normalisers",
    ),
    "a normaliser notices it for 0 1 2": (
        REFUND
        + "var junk: Set(Range(0, 2))\nnormaliser tidy(v: Range(0, 2)): (s.left == 1) | (v != {k}) -> s.junk.remove(v)",
        "the normalisers",
    ),
    "an invariant notices it for 1 3": (REFUND + "invariant safe: s.left != {k}", "Safe"),
    "a witness notices it": (REFUND + "witness seen: s.left == 1\nwitness any: s.y", "Seen"),
    "one wrong pass for 0 1 2": (
        COUNTER + "invariant safe: ~s.y\n"
        "refund back(v: Range(0, 2)) [left]: s.left < 3 -> s.left = s.left + 1; s.y = s.y | (v == {k})",
        "Safe",
    ),
    "a step appears": (FREES_ONE + "action see(epoch: Range(0, 2)): epoch == 2, s.used == 0 -> s.y = True", "see"),
    "a step disappears": (FREES_ONE + "action see(epoch: Range(0, 2)): epoch == 1, s.used == 2 -> s.y = True", "see"),
    "a parameter does not move": (FREES_ONE + "action see(epoch: Range(0, 2)): s.y = True", "see"),
    "it needs a lemma that it breaks": (
        REFUND.replace("s.left = 3", "s.left = 1") + "lemma one: s.left == 1\ninvariant safe: s.left != 3",
        "Safe",
    ),
    "it needs a lemma that a normaliser breaks": (
        REFUND.replace("s.left = 3", "s.left = 3; s.junk = True")
        + JUNK
        + "var k: Bool()\nlemma both: s.junk & ~s.k\naction go: s.k, s.left == 1 -> s.y = True",
        "go",
    ),
    "it needs a lemma that it breaks after a normaliser": (
        COUNTER.replace("s.left = 3", "s.left = 3; s.junk = True")
        + JUNK
        + """var k: Bool()
        lemma kept: s.junk
        lemma off: ~s.k
        action go: s.k, s.left == 1 -> s.y = True
        refund back [left]: s.left < 3 -> s.left = s.left + 1; s.k = s.k | ~s.junk""",
        "go",
    ),
}


def lifted(model, symmetry=None):
    return reduce_protocol(model, symmetry, unbounded={each.bound for each in model.reductions().budgets})


def result_of(reduced, name):
    return next(each for each in reduced.certificate.results if each.name == name)


@pytest.mark.parametrize(("text", "about"), cases(REFUNDS))
def test_refund(text, about, monkeypatch):
    models = [(model, symmetry_by_sat(model, 1_000)) for model in (*rotations(text), tiny(text + HOPELESS))]
    for model, symmetry in models:
        reduced = lifted(model, symmetry)
        assert (bool(reduced.budgets), result_of(reduced, "back").about) == (about is None, about or "")
        assert (WINDOW in reduced.protocol.invariant_names) == (about is None)
        assert ("back" in {step.action for step in reduced.protocol.rewrites}) == (about is None)
    never_refute(monkeypatch)
    assert result_of(lifted(*models[0]), "back").finding is (Finding.UNKNOWN if about else Finding.PROVED)


def test_a_normaliser_cannot_rest_on_the_bound_that_is_lifted():
    model = tiny(
        REFUND
        + """var crashes: Range(0, 4)
        action crash: s.left > 0, s.crashes < 4 -> s.left -= 1; s.crashes += 1; s.y = s.crashes == 4
        lemma bounded: s.crashes + s.left == 3
        normaliser hide: s.crashes == 4 -> s.y = False
        invariant safe: ~s.y"""
    )
    assert result_of(reduce_protocol(model, None), "hide").is_used
    assert not result_of(lifted(model), "hide").is_used


@pytest.mark.parametrize("noticed", ["left", "more"])
def test_no_bound_is_lifted_unless_all_are(noticed):
    reduced = lifted(tiny(f"{REFUND}{SECOND}invariant safe: s.{noticed} != 1"))
    assert (reduced.budgets, reduced.protocol.rewrites) == ((), ())
    assert not any(each.is_used for each in reduced.certificate.results)


@pytest.mark.parametrize(("unbounded", "bounds"), [((), []), (["more"], ["more"]), (["more", "other"], [])])
def test_exactly_the_bounds_asked_for_are_lifted(unbounded, bounds):
    assert [each.bound for each in reduce_protocol(tiny(REFUND + SECOND), None, unbounded=unbounded).budgets] == bounds


def test_the_window_is_full_when_any_bound_has_less_than_two_units():
    protocol = lifted(tiny(REFUND + SECOND + JUNK)).protocol
    window = protocol.invariants[-1]
    assert window.name == WINDOW
    for left, more in ((1, 3), (2, 2), (3, 1)):
        assert evaluate(window.expr, (left, 0, more, 0)) == (left == more)
    assert [step.action for step in protocol.rewrites] == ["tidy", "back", "also"]
