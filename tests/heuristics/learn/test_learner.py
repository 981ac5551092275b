"""The learner against a plain search, and the induction checker against a learner that lies."""

import json
import random
from dataclasses import replace

import pytest
from tiny_protocols import tiny

from tidegauge.checker.base.limits import LimitReached
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.induction import IN_DOMAINS, breaks
from tidegauge.checker.core.prove.rounds import certificates, extend_with_learned_lemmas
from tidegauge.checker.decide.proofs.certify import certify
from tidegauge.checker.heuristics.learn import batch_circuit
from tidegauge.checker.heuristics.learn import learner as learner_module
from tidegauge.checker.heuristics.learn.learner import Learner
from tidegauge.checker.heuristics.learn.lemmas import LearnedLemmas, pack_lemmas, restore_lemmas
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec.staged import spec_of
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language import evaluate, successors
from tidegauge.model.language import expr as ex

LOCK = """
var holder: Option(Node)
var granted inside: Set(Node)
action grant(n: Node): s.holder == none -> s.holder = n; s.granted.add(n)
action enter(n: Node): s.granted.has(n) -> s.granted.remove(n); s.inside.add(n)
action leave(n: Node): s.inside.has(n) -> s.inside.remove(n); s.holder = none
invariant alone: s.inside.size <= 1
"""
BROKEN = LOCK + "action expire: s.holder = none"
TWINS = "var x y: Range(0, 3)\naction up: s.x < 3 -> s.x += 1; s.y += 1\n"
ENOUGH = 20_000


def begun(protocol, guesses=None, options=DEFAULTS, observer=SILENT):
    *_, certificate = certificates(protocol, protocol.invariants, DEFAULTS, DEFAULTS.clock(SILENT))
    return Learner(protocol, protocol.invariants, certificate, options, options.clock(observer), guesses)


def proves(protocol, lemmas):
    goals, clock = protocol.invariants, DEFAULTS.clock(SILENT)
    *_, certificate = certificates(protocol, goals, DEFAULTS, clock)
    found = extend_with_learned_lemmas(protocol, goals, certificate, lemmas, DEFAULTS, clock)
    return found.in_domains and {*protocol.invariant_names} <= {*found.names}


def reachable(protocol):
    seen, level = set(), set(protocol.initial)
    while level:
        seen |= level
        level = {after for state in level for _, after in successors(protocol, state)} - seen
    return seen


@pytest.mark.parametrize(
    "text",
    [
        LOCK,
        TWINS,
        LOCK + "lemma wrong: s.granted.is_empty",
        LOCK.replace("s.holder == none", "s.holder == none, n != 'A'"),
    ],
    ids=["invariant", "domains", "false-lemma", "asymmetric"],
)
def test_proves_what_induction_leaves_open(text):
    protocol = tiny(text)
    assert not proves(protocol, ())
    assert proves(protocol, begun(protocol).advance(ENOUGH).lemmas)


#: Only `a` is known to break the lemma. If `b` counts as shipped, the repair overlooks it.
TWO_WAYS = """
var x y ready done seen: Bool()
action prepare: s.ready = True; s.x = True; s.y = True
action a: s.x -> s.done = True
action b: s.y -> s.done = True
action look: s.done -> s.seen = True
lemma done_when_ready: implies(s.done, s.ready)
invariant safe: implies(s.seen, s.ready)
"""


@pytest.fixture
def overlooking(monkeypatch):
    monkeypatch.setattr(learner_module, "_MIN_LEMMAS_TO_REPAIR", 1)
    protocol, ours = tiny(TWO_WAYS), SourceLocation(ex.__file__, 1)
    return replace(protocol, actions=tuple(replace(each, place=ours) for each in protocol.actions))


@pytest.mark.usefixtures("overlooking")
def test_a_repair_keeps_the_written_lemmas_whole():
    found = begun(protocol := tiny(TWO_WAYS)).advance(ENOUGH)
    assert proves(protocol, found.lemmas)
    assert found.lemmas[-1].expr is protocol.lemmas[0].expr


@pytest.mark.slow
def test_learning_goes_on_after_a_repair_that_is_not_confirmed(overlooking):
    learner = begun(overlooking)
    assert [proves(overlooking, learner.advance(ENOUGH).lemmas) for _ in range(2)] == [False, True]
    assert certify(spec_of(overlooking), Options(cache=False)).is_proved


@pytest.mark.usefixtures("overlooking")
def test_a_written_lemma_that_learning_saves_is_reported_as_proved():
    found = certify(spec_of(tiny(TWO_WAYS + "lemma again: implies(s.done, s.ready)")), Options(cache=False))
    assert [each.is_proved for each in (*found.invariants, *found.lemmas)] == [True] * 3


def random_protocol(seed):
    dice = random.Random(seed)
    tests = ["s.a.has(n)", "s.b.has(n)", "(s.who == n)", "(s.who == none)", "(s.x < s.y)", "(s.x == 2)", "s.a.is_empty"]
    effects = ["s.a.add(n)", "s.a.remove(n)", "s.b.add(n)", "s.who = n", "s.y = s.x", "s.x = minimum(s.y + 1, 3)"]

    def cube(size):
        return " & ".join(dice.choice(["", "~"]) + each for each in dice.sample(tests, size))

    lines = [f"action a{at}(n: Node): {cube(2)} -> {'; '.join(dice.sample(effects, 2))}" for at in range(5)]
    variables = "var a b: Set(Node)\nvar who: Option(Node)\nvar x y: Range(0, 3)"
    return tiny("\n".join([variables, *lines, f"invariant safe: ~any_of({cube(3)} for n in Node)"]))


@pytest.mark.parametrize("seed", range(60))
def test_agrees_with_a_search(seed):
    protocol = random_protocol(seed)
    found = begun(protocol).advance(ENOUGH)
    if all(evaluate(protocol.invariants[0].expr, state) for state in reachable(protocol)):
        assert proves(protocol, found.lemmas)
    else:
        assert found.is_counterexample


def test_every_sample_has_a_run():
    learner = begun(protocol := tiny(LOCK))
    learner.advance(ENOUGH)
    system, samples = learner._search.system, learner._search.samples
    for sample in samples.corpus[:20]:
        sample = samples.walker.walk([samples.corpus[0], sample.after(*system.swaps)], 3).sample(333)
        state, steps = samples.walker.path_to(sample)
        for step in steps:
            state = next(after for each, after in successors(protocol, state) if each is step)
        assert state == system.decode_state(sample.bits)


@pytest.mark.parametrize(("base", "holds"), [(LOCK, True), (BROKEN, False)], ids=["holds", "violated"])
def test_an_invariant_of_steps(base, holds):
    protocol = tiny(base.replace("alone: s.inside.size", "alone(after): after.inside.size"))
    found = begun(protocol).advance(ENOUGH)
    assert proves(protocol, found.lemmas) if holds else found.is_counterexample


@pytest.mark.parametrize("domain", ["Bool()", "Range(0, 0)"])
def test_a_violation_at_the_start_of_a_protocol_without_steps(domain):
    found = begun(tiny(f"var x: {domain}\naction stay: False -> pass\ninvariant never: False")).advance(ENOUGH)
    assert (found.is_counterexample, found.steps) == (True, ())


def test_gives_up_on_a_model_error():
    learner = begun(tiny(TWINS + "action back: s.x = 0"))
    assert (learner.advance(ENOUGH), learner.gave_up, learner.most_plausible_cti().name) == (None, True, IN_DOMAINS)


def test_gives_up_on_too_large_a_circuit(monkeypatch):
    monkeypatch.setattr(batch_circuit, "_MAX_GATES", 20)
    learner = begun(tiny(LOCK))
    assert (learner.advance(ENOUGH), learner.gave_up, learner.most_plausible_cti()) == (None, True, None)


def test_pauses_change_nothing():
    whole, paused = begun(tiny(LOCK)), begun(tiny(LOCK))
    assert paused.advance(1) is None
    found = next(filter(None, map(paused.advance, range(0, ENOUGH, 7))))
    assert (found.stored, paused.work) == (whole.advance(ENOUGH).stored, whole.work)


class Impatient(Observer):
    has_seen_progress = False

    def done(self, *_):
        self.has_seen_progress = True

    def interrupted(self):
        return self.has_seen_progress


@pytest.mark.parametrize(
    ("limits", "observer", "stopped"),
    [
        ({"time_limit": 0}, Observer, Stopped.TIME_LIMIT),
        ({"memory_limit": 1}, Observer, Stopped.MEMORY_LIMIT),
        ({}, Impatient, Stopped.INTERRUPTED),
    ],
)
def test_obeys_limits(limits, observer, stopped):
    with pytest.raises(LimitReached) as reached:
        begun(tiny(LOCK), None, Options(**limits), observer()).advance(ENOUGH)
    assert reached.value.stopped is stopped


def test_the_nearest_counterexample_differs_from_a_reachable_state_in_one_cell():
    learner = begun(protocol := tiny(LOCK))
    assert learner.advance(30) is None
    found = learner.most_plausible_cti()
    assert breaks(protocol, protocol.steps[found.step], protocol.invariants[0], found.state)
    assert all(evaluate(each, found.state) for each in found.assumed)
    assert min(sum(map(int.__ne__, found.state, each)) for each in reachable(protocol)) == 1


@pytest.fixture(scope="module")
def stored():
    return json.loads(json.dumps(begun(tiny(LOCK)).advance(ENOUGH).stored))


def test_stored_lemmas_survive_an_edit(stored):
    edited = tiny("var first: Bool()\naction flip: s.first = ~s.first" + LOCK)
    assert proves(edited, restore_lemmas(edited, stored).lemmas)
    warm, cold = begun(edited, stored), begun(edited)
    assert all(proves(edited, each.advance(ENOUGH).lemmas) for each in (warm, cold))
    assert warm.work < cold.work
    assert restore_lemmas(tiny(TWINS), stored).lemmas == ()


def test_false_lemmas_prove_nothing(stored):
    broken = tiny(BROKEN)
    assert not proves(broken, restore_lemmas(broken, stored).lemmas)
    assert begun(broken, stored).advance(ENOUGH).is_counterexample


def test_a_lemma_cannot_stand_in_for_a_goal():
    broken = tiny(BROKEN)
    (true,) = pack_lemmas(broken, [[ex.TRUE]]).lemmas
    assert not proves(broken, [replace(true, name="Alone")])
    assert not proves(replace(broken, invariants=(replace(broken.invariants[0], name=true.name),)), [true])


def test_garbage_is_dropped(stored):
    dice, protocol = random.Random(1), tiny(LOCK)
    junk = [None, True, -1, 2, 10**30, 0.5, "", "bool", "int", "Node", "less", "if", "constant", [], [[]], {}]

    def damaged(value):
        if dice.random() < 0.05:
            return dice.choice(junk)
        if isinstance(value, dict):
            return {key: damaged(each) for key, each in value.items()}
        return [damaged(each) for each in value] if isinstance(value, list) else value

    for _ in range(200):
        found = restore_lemmas(protocol, damaged(stored))
        assert all(evaluate(each.expr, protocol.initial[0]) in (0, 1) for each in found.lemmas)
    assert isinstance(begun(protocol, damaged(stored)).advance(ENOUGH), LearnedLemmas)
