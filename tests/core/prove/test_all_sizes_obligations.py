"""Each obligation of the proof for all sizes, on a protocol that is right at small bounds and wrong at another size.

`LATE` is true at that size only. A plain search confirms the fault, and with `False` for `LATE` the proof succeeds.
"""

import os

import pytest
from sized_protocols import ERROR, audited, certified, searched, staged
from tiny_protocols import cases
from z3_contexts import assert_contexts_are_freed

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.processes import side_by_side
from tidegauge.checker.core.prove.all_sizes import audit, solver, tasks
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.induction import IN_DOMAINS
from tidegauge.checker.decide.proofs import all_sizes as all_sizes
from tidegauge.model.errors import ModelError
from tidegauge.model.kafka.bounds import LEAST, Bounds

pytestmark = pytest.mark.usefixtures("elsewhere")

X = "var x y: Bool()\n"
FLIP = X + "action flip: s.y = ~s.y\n"
SAFE = "invariant safe: ~s.x\n"
TRIP = "action trip: LATE -> s.x = True\n"
LOG = X + "var log: Sequence(Bool(), size)\naction add: ~s.log.is_full -> s.log.append(True)\n"
MARKS = X + "var m: Map(Slot, Bool())\nvar n: Slot\naction next: s.n + 1 < size -> s.n = s.n + 1\n"
NODES = X + "var m: Map(Node, Bool())\n"
ONE_AT_MOST = "invariant safe: all_of(implies(s.m[a] & s.m[b], a == b) for a in s.m for b in s.m)\n"
NONE_INSIDE = "invariant safe: all_of(~(s.x & s.m[n]) for n in Node)\n"
ENTER = "action enter(n: Node): ~s.x -> s.m[n] = True\n"

VIOLATIONS = {
    "initial state": (FLIP + "initial: s.x = LATE\n" + SAFE,),
    "one of the initial states for True False": (FLIP + "initial(b: Bool()): s.x = LATE & (b == {k})\n" + SAFE,),
    "claim about the bound": (FLIP + "invariant safe: implies(LATE, False)",),
    "lemma about the bound": (FLIP + "lemma fits: implies(LATE, False)\ninvariant safe: implies(LATE, False)",),
    "first action": (X + TRIP + "action flip: s.y = ~s.y\n" + SAFE,),
    "last action": (FLIP + TRIP + SAFE,),
    "first claim": (FLIP + TRIP + SAFE + "invariant other: s.y | ~s.y",),
    "last claim": (X + "var z: Bool()\ninvariant other: ~s.z\n" + TRIP + SAFE,),
    "part of a claim for ~s.x&~s.y ~s.y&~s.x": (X + TRIP + "invariant safe: {k}",),
    "argument for 0 size-1": (X + "action trip(at: Slot): LATE, at == {k} -> s.x = True\n" + SAFE,),
    "two arguments": (X + "action trip(a: Slot, b: Slot): LATE, a != b -> s.x = True\n" + SAFE,),
    "guard of one node for A B C": (X + "action trip(n: Node): s.x | (LATE & (n == '{k}')) -> s.x = True\n" + SAFE,),
    "update of one node for A C": (X + "action trip(n: Node): s.x = LATE & (n == '{k}')\n" + SAFE,),
    "claim about one node for A C": (
        NODES + "action set(n: Node): LATE -> s.m[n] = True\ninvariant safe: ~s.m['{k}']",
    ),
    "two nodes": (NODES + "action trip(a: Node, b: Node): s.x = LATE & (a != b)\n" + SAFE,),
    "goal about another node": (
        NODES + ENTER + "action lock(n: Node): ~s.m[n], ~any_of(s.m.values()) | LATE -> s.x = True\n" + NONE_INSIDE,
    ),
    "two indices": (MARKS + "action set(at: Slot): ~any_of(s.m.values()) | LATE -> s.m[at] = True\n" + ONE_AT_MOST,),
    "index for 0 size-1": (MARKS + "action set: LATE -> s.m[{k}] = True\ninvariant safe: ~any_of(s.m.values())",),
    "some index": (
        MARKS + TRIP + "action see: s.m[s.n] -> s.x = True\ninvariant safe: implies(s.x, any_of(s.m.values()))",
    ),
    "full log": (LOG + "action trip: LATE, s.log.is_full -> s.x = True\n" + SAFE,),
    "chosen count": (LOG + "action trip: s.x = ~s.log.take(where(LATE, s.log.length, 0)).is_empty\n" + SAFE,),
    "filtered set": (
        LOG + "var m: Set(Slot)\ninvariant safe: s.m.is_empty\naction note: s.m = s.m | full_set(Slot).filter("
        "lambda each: any_of(LATE & s.log.has(at) & (at == each) for at in s.log.offsets))",
    ),
    "member for 0 size-1": (X + "var m: Set(Slot)\naction add: LATE -> s.m.add({k})\ninvariant safe: s.m.is_empty",),
    "goal beyond the lemmas": (FLIP + "lemma off: ~s.x\ninvariant safe: ~(s.x | (LATE & s.y))",),
    "lemma": (X + TRIP + "lemma off: ~s.y\naction set: LATE -> s.y = True\ninvariant safe: ~s.y | s.x",),
    "unselected invariant": (
        X + "invariant unselected: ~s.y\naction set: LATE -> s.y = True\naction copy: s.x = s.y\n" + SAFE,
    ),
}
ERRORS = {
    "above a range": (MARKS + "action jump: LATE -> s.n = s.n + 1\n" + SAFE,),
    "below a range": (MARKS + "action jump: LATE -> s.n = s.n - 1\n" + SAFE,),
    "start outside a range": (MARKS + "initial: s.n = where(LATE, size, 0)\n" + SAFE,),
    "entry at for 0 size-1": (X + "var m: Map(Slot, Range(0, 1))\naction up: LATE -> s.m[{k}] += 1\n" + SAFE,),
    "entry of a node": (X + "var m: Map(Node, Range(0, 1))\naction up: LATE -> s.m['C'] += 1\n" + SAFE,),
    "field": (X + "var r: Record(a=Bool(), b=Slot)\naction up: LATE -> s.r.b += 1\n" + SAFE,),
    "element": (X + "var q: Sequence(Slot, size)\naction put: s.q = [where(LATE, size, 0)]\n" + SAFE,),
    "length": (LOG + "action more: LATE -> s.log.append(True)\n" + SAFE,),
    "no node": (
        X + "var n: Node\nvar o: Option(Node)\ninitial(n: Node): s.n = n\naction a: LATE -> s.n = s.o\n" + SAFE,
    ),
    "no node in a set": (X + "var m: Set(Node)\nvar o: Option(Node)\naction a: LATE -> s.m |= s.m.just(s.o)\n" + SAFE,),
    "append to a full log": (LOG + "action more: LATE -> s.log.append(True); s.log.pop(0)\n" + SAFE,),
    "pop of an empty log": (LOG + "action less: LATE -> s.log.pop(0)\n" + SAFE,),
    "negative truncation": (LOG + "action cut: LATE -> s.log.truncate(s.log.length - 1); s.log.clear()\n" + SAFE,),
    "error before a guard": (LOG + "action less: LATE -> s.log.pop(0); require(s.x)\n" + SAFE,),
    "error of a disabled step": (LOG + "action less: LATE -> s.log.pop(0); require(False)\n" + SAFE,),
    "error of one node": (
        LOG + "action cut(n: Node): LATE -> s.log.truncate(s.log.length - count(n == 'C')); s.log.clear()\n" + SAFE,
    ),
    "error in a branch": (LOG + "action less: when(LATE, lambda: s.log.pop(0))\n" + SAFE,),
    "error in a loop": (
        LOG + "var m: Map(Pair, Bool())\n" + SAFE + "action cut: LATE -> "
        "for_each(s.m, lambda n: s.log.truncate(where(s.m[n], 0, -1))); s.log.clear()",
    ),
    "missing key in a loop": (
        MARKS + "var up: Map(Pair, Bool())\n" + SAFE + "action look: LATE -> "
        "for_each(s.up, lambda _: setattr(s, 'y', s.y | s.m[s.n - 1]))",
    ),
    "write at a missing key": (MARKS + "action set: LATE -> s.m[s.n + 1] = True\n" + SAFE,),
    "missing key in a guard": (MARKS + "action look: LATE, s.m[s.n + 1] -> s.y = True\n" + SAFE,),
    "missing key in an update": (MARKS + "action look: LATE -> s.y = s.m[s.n - 1]\n" + SAFE,),
    "missing key in an invariant": (
        MARKS + "invariant safe: implies(LATE, ~s.m[s.n + 1])\nlemma off: ~any_of(s.m.values())",
    ),
    "offset for -1 size s.log.length+size -1-s.log.length": (LOG + "action look: LATE -> s.y = s.log[{k}]\n" + SAFE,),
    "least offset": (LOG + "action look: LATE -> s.y = s.log[minimum(at - 1 for at in s.log.offsets)]\n" + SAFE,),
    "greatest offset": (LOG + "action look: LATE -> s.y = s.log[maximum(at + 1 for at in s.log.offsets)]\n" + SAFE,),
    "first offset": (
        LOG
        + SAFE
        + "action look: LATE -> s.y = s.log[first(((at < 1, at - 1) for at in s.log.offsets), otherwise=-1)]",
    ),
    "offset in an invariant": (LOG + "invariant safe: implies(LATE, ~s.log[-1])",),
}


@pytest.fixture
def only_the_solver(monkeypatch):
    """Ordinary staging would find some of the faults in the audit at larger bounds."""
    monkeypatch.setattr(audit, "_required_size", lambda _: 0)


def proved(found):
    return {each.name for each in (*found.invariants, *found.lemmas) if each.is_proved}


@pytest.mark.usefixtures("only_the_solver")
@pytest.mark.parametrize("text", cases(VIOLATIONS | ERRORS))
def test_a_fault_at_a_larger_size_is_not_proved(text):
    faulty = text.replace("LATE", "all_of(size == 5)")
    assert searched(faulty, 3) == set()
    assert searched(faulty, 5) & {"Safe", ERROR}
    found = certified(faulty)
    assert (found.is_proved, found.stopped, "Safe" in proved(found)) == (False, None, False)
    assert certified(text.replace("LATE", "all_of(False)")).is_proved


@pytest.mark.parametrize(
    "late", ["size == 1", "size < 2", "size <= 1", "~all_of(size > 1)", "~all_of(size >= 2)", "size + size == 2"]
)
def test_a_fault_at_the_least_size_is_not_proved(late):
    text = X + TRIP.replace("LATE", late) + SAFE
    assert (searched(text, 1), searched(text, 2)) == ({"Safe"}, set())
    assert not certified(text).is_proved


@pytest.mark.parametrize(
    "offset",
    [
        "maximum(where(s.log[at], at + 1, 0) for at in s.log.offsets)",
        "minimum(where(s.log[at], at, size) for at in s.log.offsets) - 1",
    ],
)
def test_an_offset_that_is_only_sometimes_outside_the_log_is_no_error(offset):
    assert certified(f"{LOG}action look: s.y = s.log[{offset}]\n{SAFE}").is_proved


@pytest.mark.parametrize("counts", ["-1, 0", "0, -1", "0, where(s.y, 1, s.log.length - 5)"])
def test_a_chosen_count_that_may_be_negative_is_refused(counts):
    with pytest.raises(ModelError, match="negative"):
        staged(f"{LOG}action cut: s.log = s.log.take(where(s.x, {counts}))\n{SAFE}").actions()


def test_nothing_is_asked_of_sizes_below_the_least():
    assert certified(X + TRIP.replace("LATE", "size + size < 2") + SAFE).is_proved


def test_the_least_bounds_are_those_of_a_search():
    assert Bounds(**LEAST)
    for name, least in LEAST.items():
        with pytest.raises(all_sizes.UsageError):
            Bounds(**{name: least - 1})


def test_what_does_not_need_a_failed_claim_is_still_proved():
    late = (X + TRIP + SAFE + "invariant other: ~s.y\nlemma off: ~s.x\nlemma idle: ~s.y").replace("LATE", "size == 5")
    found = certified(late)
    assert (proved(found), found.is_proved) == ({"Other", "Idle"}, False)


def test_a_fault_at_the_small_bounds_is_not_proved():
    assert not certified(X + TRIP.replace("LATE", "size == 3") + SAFE).is_proved
    assert not certified(MARKS + "action jump: s.n = s.n + 1\n" + SAFE).in_domains


@pytest.mark.usefixtures("only_the_solver")
def test_of_two_invariants_the_one_with_a_missing_key_is_not_proved():
    text = MARKS + SAFE + "invariant other: implies(size == 5, ~s.m[s.n + 1])\nlemma off: ~any_of(s.m.values())"
    assert proved(certified(text)) == {"Safe", "Off"}
    assert proved(certified(MARKS + SAFE + "invariant other: ~s.y & implies(size == 5, ~s.m[size])")) == {"Safe"}


def test_a_solver_that_gives_up_proves_nothing(monkeypatch):
    monkeypatch.setattr(solver.Solver, "_check", lambda _: solver.z3.Z3_L_UNDEF)
    assert not proved(certified(MARKS + SAFE))


@pytest.mark.parametrize("where", ["the audit", "the induction"])
def test_an_interrupted_proof_proves_nothing(where, monkeypatch):
    def interrupt(*_, **__):
        raise KeyboardInterrupt

    monkeypatch.setattr(
        *((audit.LargerBoundsAudit, "compare_actions") if where == "the audit" else (Induction, "failures")), interrupt
    )
    found = certified(FLIP + SAFE + "lemma off: ~s.x")
    assert (proved(found), found.in_domains, found.stopped is None) == (set(), False, False)


def induction_of(text, symmetry=True):
    finite = audited(text, 3)
    claims = [finite.system.form.predicate(each) for each in finite.system.form.functions]
    return Induction(finite, solver.SolverContext(), claims, symmetry)


def failures(text, symmetry=True):
    induction = induction_of(text, symmetry)
    return {(each.name, each.step) for each in induction.failures(SILENT)}, len(induction.steps)


@pytest.mark.parametrize("count", [1, 3, 4, 8])
def test_no_step_is_left_out(count):
    text = X + SAFE + "".join(f"action trip{n}: size == {5 + n} -> s.x = True\n" for n in range(count))
    assert failures(text)[0] == {("Safe", f"trip{n}()") for n in range(count)}


@pytest.mark.slow("none", "memory")
@pytest.mark.parametrize("trouble", ["none", "dies", "memory"])
def test_workers_find_the_same_first_failure(trouble, monkeypatch):
    text = MARKS + "action set(at: Slot): ~any_of(s.m.values()) -> s.m[at] = True\n" + ONE_AT_MOST
    text += "action trip(at: Slot): size == 5 -> s.m[at] = True\n"
    alone = next(induction_of(text).failures(SILENT))
    if trouble == "dies":
        monkeypatch.setattr(tasks, "side_by_side", lambda _, __, *more, **named: ending_workers(*more, **named))
    if trouble == "memory":
        monkeypatch.setattr(tasks.Lookout, "current", tasks.Lookout(most_memory=2**40))
        monkeypatch.setattr(tasks, "resident_memory", lambda: 2**40 - 2)
    assert next(induction_of(text).failures(SILENT, workers=2)) == alone == tasks.Failure("Safe", "trip(at=any)")


def ending_workers(*more, **named):
    side_by_side(os._exit, [(1,)] * 4, *more, **named)


@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize(("earlier", "is_proved"), [({8}, True), ({2}, True), ({0}, True), ({1}, False)])
def test_a_step_that_depends_on_earlier_questions(earlier, is_proved, workers, monkeypatch):
    """The last of nine steps is asked after eight others, after two in its batch, or alone."""

    def moody(prover, task):
        prover.asked = getattr(prover, "asked", -1) + 1
        return iter([tasks.Failure("Safe", task.step)] * (task.step == "a7()" and prover.asked not in earlier))

    def prove_batches_here(setup, batches, *_):
        return {number: tasks._count_proved(setup, batch) for number, batch in enumerate(batches)}

    monkeypatch.setattr(tasks.TaskProver, "failures", moody)
    monkeypatch.setattr(tasks, "_prove_in_workers", prove_batches_here)
    text = X + SAFE + "".join(f"action a{n}: size == {5 + n} -> s.y = True\n" for n in range(8))
    assert any(induction_of(text).failures(SILENT, workers=workers)) != is_proved


@pytest.mark.slow
def test_workers_complete_a_proof(monkeypatch):
    monkeypatch.setattr(tasks.TaskProver, "failures", lambda *_: pytest.fail("a step was left to this process"))
    assert certified(NODES + ENTER + NONE_INSIDE, workers=2).is_proved


def test_a_domain_that_workers_cannot_import_is_proved_without_them():
    own = "type('Own', (Range,), {})(0, 2)"
    assert certified(NODES + f"var tries: {own}\n" + ENTER + NONE_INSIDE, workers=2).is_proved


def test_a_false_hint_is_not_used(monkeypatch):
    text = MARKS + "action trip: size == 3 -> s.x = True\n" + SAFE
    monkeypatch.setattr("tidegauge.checker.core.prove.all_sizes.system.System.hints", lambda *_: [solver.f.FALSE])
    assert failures(text)[0] == {("Safe", "trip()")}


def test_symmetry_spares_steps_unless_it_is_off():
    text = NODES + ENTER + NONE_INSIDE
    assert (failures(text), failures(text, symmetry=False)) == ((set(), 1), (set(), 3))


def test_an_append_to_a_full_log_is_an_error_even_if_it_is_undone():
    text = LOG + "action more: size == 5 -> s.log.append(True); s.log.truncate(0)\n" + SAFE
    assert failures(text)[0] == {(IN_DOMAINS, "more()")}


READS = {
    "before": "(s.n > 0) & s.m[s.n - 1]",
    "after": "s.m[s.n - 1] & (s.n > 0)",
    "or": "(s.n == 0) | s.m[s.n - 1]",
    "implies": "implies(s.n > 0, s.m[s.n - 1])",
    "where": "where(s.n > 0, s.m[s.n - 1], s.x)",
    "otherwise": "where(s.n == 0, s.x, s.m[s.n - 1])",
    "all": "all_of(implies(at > 0, s.m[at - 1]) for at in s.m)",
    "first": "first(((at > 0, s.m[at - 1]) for at in s.m), otherwise=s.x)",
    "mapped": "s.m.mapped(lambda at, _: (at > 0) & s.m[at - 1]) == s.m",
}
UNUSED_SLOTS = [
    "s.m.get(s.n - 1, False)",
    "s.log.last",
    "s.log[s.log.length]",
    "s.log[s.n - s.log.length]",
    "s.log[where(s.x, -1, s.n)]",
    "s.log[first(((s.m[at], at) for at in s.m), otherwise=-1)]",
]
LOOK = MARKS + "var log: Sequence(Bool(), size)\n" + SAFE + "action look: s.y = "


@pytest.mark.parametrize("read", [*READS.values(), *UNUSED_SLOTS])
def test_a_read_that_a_search_allows_is_proved(read):
    assert not searched(LOOK + read, 1)
    assert not failures(LOOK + read)[0]


@pytest.mark.parametrize("name", READS)
def test_a_condition_must_rule_the_missing_key_out(name):
    text = LOOK + READS[name].replace("> 0", "> where(size == 5, -1, 0)").replace("== 0", "== where(size == 5, 1, 0)")
    text = text.replace("s.n == where", "s.n + 0 == where") + "\naction set: s.m[0] = True"
    assert searched(text, 5) == {ERROR}
    assert failures(text)[0] == {(IN_DOMAINS, "look()")}


# The audit

BASE = MARKS + "var log: Sequence(Bool(), size)\nvar seen: Set(Slot)\n"
DIFFERENCES = {
    "initial state": ("initial: s.x = True", "initial: s.x = False"),
    "one more initial state": ("initial(b: Bool()): s.x = b", "initial: s.x = False"),
    "guard": ("action a: s.x, s.y -> s.n = 0", "action a: s.x -> s.n = 0"),
    "first cell": ("action a: s.x = True", "action a: s.x = s.y"),
    "last cell": ("action a: s.seen.add(size - 1)", "action a: s.x = s.x"),
    "element": ("action a: s.log = [True]", "action a: s.log = [False]"),
    "argument for 0 size-1": ("action a(at: Slot): s.x = at == {k}", "action a(at: Slot): s.x = False"),
    "node for A C": ("action a(n: Node): s.x = n == '{k}'", "action a(n: Node): s.x = False"),
    "action": ("action a: s.x = True", "action a: False -> s.x = True"),
    "variable": ("var z: Bool()", ""),
    "invariant": ("invariant safe: s.x & s.y", "invariant safe: s.x"),
}


@pytest.mark.parametrize("texts", cases({name: ("|".join(both),) for name, both in DIFFERENCES.items()}))
def test_the_audit_notices_a_difference(texts):
    one, other = (BASE + each for each in texts.split("|"))
    audited(one, 3)
    for ours, theirs in [(other, one), (one, other)][: 1 if "var z" in one else 2]:
        with pytest.raises(ModelError, match="mean the same"):
            audited(ours, 3, theirs)


#: Each first holds in a log of 6.
THRESHOLDS = [
    "s.log.length >= 6",
    "s.log.length == 6",
    "s.log.length - 3 > 2",
    "s.log.length - 2 - 2 - 2 == 0",
    "s.log.length >= where(s.y, 3, 4) + where(s.y, 3, 4)",
    "s.log.length >= 3 * where(s.y, 2, 3)",
    "s.log.length >= s.limit",
    "s.log.has(5)",
    "s.log.drop(2).drop(2).length > 1",
    "any_of(s.log.has(at) & (at > 4) for at in s.log.offsets)",
    "s.log.length >= int('6')",
]
GROWING = LOG + "var limit: Range(6, 7)\n"


@pytest.mark.parametrize("threshold", THRESHOLDS)
def test_a_difference_behind_a_threshold_is_noticed(threshold):
    """Symbolic staging simplifies the threshold away."""
    text = f"{GROWING}{SAFE}action trip: s.x = ({threshold}) & WRONG"
    assert searched(text.replace("WRONG", "True").replace("size)", "size)\naction flip: s.y = True"), 6) == {"Safe"}
    with pytest.raises(ModelError, match="trip is not shown"):
        certified(text.replace("WRONG", "True"), symbolic=text.replace("WRONG", "False"))


@pytest.mark.parametrize("late", ["True", "(s.log.length > 5)"], ids=["small", "large"])
def test_an_invariant_that_differs_is_an_error_and_such_a_lemma_is_left_out(late):
    text = f"{LOG}{SAFE}KIND other: ~({late} & s.log.is_full & WRONG)"
    for kind in ("lemma", "invariant"):
        ours, theirs = (text.replace("KIND", kind).replace("WRONG", each) for each in ("s.x", "(s.x | s.y)"))
        ours, theirs = (each + "\nlemma idle: ~s.y" for each in (ours, theirs))
        if kind == "lemma":
            assert proved(certified(theirs, symbolic=ours)) == {"Safe", "Idle"}
        else:
            with pytest.raises(ModelError, match="Other is not shown"):
                certified(theirs, symbolic=ours)


@pytest.mark.parametrize("part", ["action trip: {} -> s.x = True", "initial: s.x = {}"])
def test_steps_are_audited_at_small_and_large_bounds(part):
    for late in ("True", "all_of(size > 5)"):
        ours, theirs = (FLIP + SAFE + part.format(f"{late} & {each}") for each in (False, True))
        with pytest.raises(ModelError, match="mean the same"):
            certified(theirs, symbolic=ours)


def test_a_number_above_the_limit_is_refused_with_its_line():
    text = f"{FLIP}{SAFE}action rest: size > NUMBER -> s.y = False"
    assert certified(text.replace("NUMBER", "30")).is_proved
    with pytest.raises(ModelError, match="31") as refused:
        certified(text.replace("NUMBER", "31"))
    assert refused.value.where == staged(text.replace("NUMBER", "31"), 1).actions[-1].place


@pytest.mark.usefixtures("only_the_solver")
@pytest.mark.parametrize(("late", "is_proved"), [("all_of(False)", True), ("all_of(size == 5)", False)])
def test_a_finished_proof_frees_its_solver(late, is_proved):
    with assert_contexts_are_freed():
        certification = certified(X + TRIP.replace("LATE", late) + SAFE)
    assert certification.is_proved == is_proved
