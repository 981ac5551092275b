"""A batch that is appended to a list means what it means in CPython, or has no symbolic form."""

import random
from copy import deepcopy

import pytest
from plain_programs import (
    RAISES,
    SIZE,
    codes,
    for_all_sizes,
    in_python,
    loaded,
    program,
    random_value,
    with_bounds,
)
from symbolic_values import Meaning

from tidegauge.checker.core.prove.all_sizes.finite import CircuitEncoder, EncodingPair
from tidegauge.checker.core.prove.all_sizes.lowering import Lowering
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.core.prove.all_sizes.trees import LENGTH
from tidegauge.model.errors import ModelError
from tidegauge.model.language.symbolic import Form, Op, Refused, bound, term_of
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.batches import summarise_batch
from tidegauge.model.language.symbolic.draft import SymbolicDraft
from tidegauge.model.language.symbolic.loops import Loop
from tidegauge.model.plain import Bool, Dict, Map, Range, Record, Scalarset, Sequence, Set, action, protocol
from tidegauge.model.runtime import truncation

IMPORT = "from tidegauge.model.kafka.epoch_cache import assigned\n"
APPEND = "def append(s, x):\n    s.cache = assigned(s.cache, x, len(s.log))\n    s.log.append(x)\n"
OFFSETS = "at in s.log.offsets"  # every turn of this loop runs, with no test
FIRST_LINE = 7  # of an action's body


def variables(size):
    epoch = Range(0, size - 1)
    log = Sequence(epoch, size)
    return {
        "out": Range(-20, 20),
        "n": epoch,
        "m": epoch,
        "flag": Bool(),
        "cache": Dict(epoch, Range(0, size + SIZE)),
        **dict.fromkeys(("log", "batch", "other"), log),
        **dict.fromkeys(("entries", "sent"), Sequence(Record(epoch=epoch, seen=Set(epoch)), size)),
    }


class Capped(list):
    offsets = range(SIZE)

    def append(self, element):
        if len(self) == SIZE:
            raise IndexError
        super().append(element)

    def extend(self, elements):
        for element in list(elements):
            self.append(element)


def load_action(body, folder):
    (path := folder / "program.py").write_text(IMPORT + APPEND + program(body))
    return action(loaded(path)["act"])


def stage_for_all_sizes(body, folder, variables=variables):
    return Form(variables(bound("size", 1)), None, [load_action(body, folder)], [], {}, {}).actions()[0]


def make_state(whole, rng):
    """Logs are mostly short and batches long, or else nearly every batch would overflow."""
    state = random_value(whole, rng)
    state.batch = max(state.batch, random_value(whole.fields["batch"], rng), key=len)
    for name in ("log", "other", "entries"):
        setattr(state, name, Capped(getattr(state, name)[: rng.choice((0, 1, SIZE))]))
    return state


def compare(body, folder, states=80):
    """Assert that both stagings agree with CPython, and return CPython's results. Raises `Refused` like the second."""
    whole = Record(**variables(SIZE))
    step = stage_for_all_sizes(body, folder)
    staged = protocol("p", variables=whole.fields, actions=[load_action(body, folder)])
    exec(APPEND + program(body), names := {})
    names.update(copy_of=deepcopy, assigned=truncation.assigned)
    rng = random.Random(0)
    results = []
    for _ in range(states):
        before = codes(whole, state := make_state(whole, rng))
        results.append(in_python(names["act"], whole, state))
        assert for_all_sizes(step, whole, before) == results[-1], f"all sizes: {before}\n{body}"
        assert with_bounds(staged, Meaning({}).cells(whole, before)) == results[-1], f"bounded: {before}\n{body}"
    return results


def audit(body, folder, size):
    """Prove by SAT that the prover's formulas agree with the bounded staging in every state."""
    act = load_action(body, folder)
    system = System(Form(variables(bound("size", 1)), None, [act], [], {}, {}))
    EncodingPair(system, protocol("p", variables=variables(size), actions=[act]), {"size": size}).require_same_steps()


def loop(*lines, over="at, x in enumerate(s.batch)"):
    return "\n    ".join((f"for {over}:", *lines))


ACCEPTED = {
    "extend": "s.log.extend(s.batch)",
    "extend-by-itself": "s.log.extend(s.log)",
    "extend-by-a-slice": "s.log.extend(s.batch[s.n : s.m + 1])",
    "extend-by-a-slice-out-of-range": "s.log.extend(s.batch[3 * s.n - 5 : 4 * s.m - 2])",
    "extend-by-a-literal": "s.log.extend([s.n, s.m])",
    "extend-by-a-comprehension": "s.log.extend([min(x, s.n) for x in s.batch])",
    "extend-by-a-range": "s.log.extend(range(s.n, s.m + 1))",
    "extend-by-either": "(s.log if s.flag else s.other).extend(s.batch if s.n else [s.m])",
    "extend-by-records": "s.entries.extend(s.sent[s.n :])\ns.flag = s.entries == s.sent",
    "extend-by-none": "s.log.extend(s.batch if s.flag else None)",
    "extend-twice": "s.log.extend(s.batch[:1])\ns.log.extend(s.log[s.n :])\ns.out = len(s.log)",
    "plain": loop("append(s, x)", over="x in s.batch"),
    "the-rest": loop("append(s, x)", over="x in s.batch[len(s.log) :]"),
    "indexed": loop("if at == len(s.log): append(s, s.batch[at])", over="at in range(len(s.batch))"),
    "from-the-log-end": loop("append(s, s.batch[at])", over="at in range(len(s.log), len(s.batch))"),
    "beyond-the-batch": loop("append(s, s.batch[at])", over="at in range(s.n - 1, s.m + 1)"),
    "starts-beyond-the-log-end": loop("if len(s.log) == at: append(s, s.n)", over="at in range(s.n, s.m + 1)"),
    "below-a-limit": loop("if at < s.m and s.flag: append(s, x)"),
    "under-an-if": "if s.flag:\n    for x in s.batch: append(s, x)",
    "every-offset": loop("append(s, at)", over=OFFSETS),
    "one-epoch": loop("append(s, s.n)"),
    "no-epoch": loop("s.cache = assigned(s.cache, x - 1, len(s.log))", "s.log.append(x)"),
    "backwards-by-index": loop("append(s, s.batch[len(s.batch) - 1 - at])"),
    "up-to-a-found-item": "end = next((at for at, x in enumerate(s.batch) if x == s.n), len(s.batch))\n"
    + loop("append(s, x)", over="x in s.batch[:end]"),
    "appends-the-length": loop("s.log.append(min(len(s.log), x))"),
    "reads-the-length": loop("s.out = len(s.log)", "if at < s.m and s.flag: append(s, x)"),
    "counts": loop("append(s, x)", "s.out += 1"),
    "keeps-the-old-cache": "old = s.cache\n" + loop("append(s, x)") + "\ns.flag = s.n in old",
    "sees-the-new-log": "log = s.log\n" + loop("append(s, x)") + "\ns.out = len(log)",
}


@pytest.mark.required
@pytest.mark.parametrize("name", ACCEPTED)
def test_a_batch_means_what_python_means(name, tmp_path):
    assert len(set(compare(ACCEPTED[name], tmp_path))) > 2


@pytest.mark.parametrize("name", ["extend", "plain"])
def test_a_batch_that_overflows_is_a_model_error(name, tmp_path):
    assert RAISES in compare(ACCEPTED[name], tmp_path, states=20)


AUDITED = {
    **{name: ACCEPTED[name] for name in ("plain", "indexed", "extend-by-records", "no-epoch")},
    # CPython's `assigned` would store such an epoch, so only the two stagings can be compared.
    "too-large-an-epoch": loop("s.cache = assigned(s.cache, x + 1, len(s.log))", "s.log.append(x)"),
}


@pytest.mark.required
@pytest.mark.parametrize("name", AUDITED)
def test_both_stagings_agree_in_every_state(name, tmp_path):
    audit(AUDITED[name], tmp_path, size=4)


REFUSED = {
    "gaps": loop("if x != s.n: append(s, x)"),
    "a-comparison-with-the-item": loop("if at < x: append(s, x)"),
    "a-limit-on-the-length": loop("if len(s.log) < s.n: append(s, x)"),
    "every-other-turn": loop("if at + at == len(s.log): append(s, x)"),
    "twice-in-a-turn": loop("s.log.append(x)", "s.log.append(x)"),
    "truncates-first": loop("del s.log[1:]", "s.log.append(x)"),
    "two-tests": loop("if at < 1: s.cache = assigned(s.cache, x, len(s.log))", "s.log.append(x)"),
    "a-fallback": "old = copy_of(s.cache)\n"
    + loop("s.cache = assigned(s.cache, 0, len(s.log)) if s.flag else old", "if s.flag: s.log.append(0)", over=OFFSETS),
    "reads-the-list": loop("s.log.append(s.log[-1] if s.log else x)"),
    "reads-a-counter": loop("s.log.append(s.n)", "s.n += 1"),
    "reads-the-cache": loop("append(s, x)", "s.flag = s.n in s.cache"),
    "breaks": loop("append(s, x)", "if x == s.n: break"),
    "reversed": loop("append(s, x)", over="x in reversed(s.batch)"),
    "replaces-the-list": loop("s.log.append(x)", "s.log = copy_of(s.log)"),
    "replaces-another-list": loop("s.log.append(x)", "s.other = s.batch"),
    "assigns-from-below-0": loop("s.log.append(0)", "s.out = at", over="at in range(s.n - 3, s.m - 1)"),
    "another-cache": "old = copy_of(s.cache)\n" + loop("s.cache = assigned(old, x, len(s.log))", "s.log.append(x)"),
    "another-offset": loop("s.log.append(x)", "s.cache = assigned(s.cache, x, s.n)"),
    "no-list": loop("s.cache = assigned(s.cache, x, at)"),
    "two-lists": loop("s.log.append(x)", "s.other.append(x)"),
    "a-guard": loop("require(len(s.log) != 3)", "append(s, x)"),
    "extend-with-gaps": "s.log.extend([x for x in s.batch if x != s.n])",
    "extend-in-reverse": "s.log.extend(list(reversed(s.batch)))",
    "extend-in-a-loop": loop("s.log.extend(s.other)"),
}


@pytest.mark.required
@pytest.mark.parametrize("name", REFUSED)
def test_any_other_batch_is_refused_with_its_line(name, tmp_path):
    with pytest.raises(Refused) as error:
        stage_for_all_sizes(REFUSED[name], tmp_path)
    assert error.value.where.file.endswith("program.py")
    assert error.value.where.line >= FIRST_LINE
    assert error.value.instead


def test_a_cache_whose_epochs_do_not_start_at_0_is_refused(tmp_path):
    def shifted(size):
        return variables(size) | {"cache": Dict(Range(2, size + 1), Range(0, size))}

    with pytest.raises(Refused):
        stage_for_all_sizes(loop("append(s, x + 2)"), tmp_path, shifted)


def test_a_loop_over_any_number_of_replicas_cannot_append(tmp_path):
    def cluster(size):
        return variables(size) | {"up": Map(Scalarset("Replica", bound("replicas", 1)), Bool())}

    with pytest.raises(Refused):
        stage_for_all_sizes(loop("s.log.append(0)", over="_ in s.up"), tmp_path, cluster)


@pytest.mark.parametrize("values", ["x for x in s.batch if x not in s.log", "iter(s.log)"])
def test_an_iterator_is_refused_since_python_would_run_it_between_appends(values, tmp_path):
    with pytest.raises(ModelError) as error:
        protocol("p", variables=variables(SIZE), actions=[load_action(f"s.log.extend({values})", tmp_path)])
    assert "list(" in error.value.instead


def test_an_append_to_another_list_is_no_batch():
    domain = Sequence(Range(0, 9), 9)
    draft = SymbolicDraft(t.lowest(Record(log=domain)), {}, set())
    turns = draft.opened(t.node(Op.RANGE, Set(t.INTEGER), t.ZERO, term_of(bound("size", 1))), None)
    before_loop = draft.state
    draft.write(("log",), t.node(Op.APPEND, domain, t.lowest(domain), t.ZERO))
    unknowns = {("log",): t.node(Op.SO_FAR, domain, turns.variable, value=("log",))}
    assert not summarise_batch(draft, turns, draft.writes, unknowns, before_loop).final_values


def lower_fold(make_step, end):
    """Translate a loop over `range(end)` that starts from an empty list."""
    domain = Sequence(Range(0, 9), 9)
    key = t.node(Op.VARIABLE, t.INTEGER, value=t.Name("", -1))
    op, *operands = make_step(t.node(Op.SO_FAR, domain, key, value="log"))
    turns = Loop(key, t.node(Op.RANGE, Set(t.INTEGER), t.ZERO, term_of(end)))
    return Lowering({})(turns.closed(Op.FOLD, domain, t.node(op, domain, *operands), t.lowest(domain)))


FOLDS = {
    "reads-the-list": lambda so_far: (Op.APPEND, so_far, t.length(so_far)),
    "truncates": lambda so_far: (Op.TAKE, so_far, t.ZERO),
    "starts-anew": lambda so_far: (Op.APPEND, t.lowest(so_far.domain), t.ZERO),
}


@pytest.mark.parametrize("name", FOLDS)
def test_the_prover_refuses_a_fold_that_is_no_batch(name):
    with pytest.raises(ModelError):
        lower_fold(FOLDS[name], end=bound("size", 1))


def test_a_fold_over_an_empty_range_appends_nothing():
    sequence = lower_fold(lambda so_far: (Op.APPEND, so_far, t.ZERO), end=bound("size", 1) - 3)
    lengths = [CircuitEncoder({}, [], {"size": size})(sequence[LENGTH]).values for size in (1, 5)]
    assert lengths == [(0,), (2,)]


def test_a_batch_adds_no_constant_to_those_of_the_code(tmp_path):
    with_cache = stage_for_all_sizes(loop("if len(s.log) == at: append(s, x)"), tmp_path)
    single = stage_for_all_sizes("append(s, s.batch[s.n])", tmp_path)
    assert with_cache.largest[0] <= max(single.largest[0], 1)


def make_random_loop(rng):
    def make_number():
        return rng.choice(("at", "at", "at + s.n", "len(s.log)", "len(s.log)", "s.m", "x"))

    def make_test():
        comparison = f"{make_number()} {rng.choice(('==', '<', '<=', '>', '!='))} {make_number()}"
        return rng.choice((comparison, "at == len(s.log)", f"at < {make_number()}", "s.flag"))

    test = " and ".join(make_test() for _ in range(rng.randint(1, 2)))
    effects = ["append(s, x)", rng.choice(("pass", "s.out = len(s.log)", f"assert {make_test()}"))]
    rng.shuffle(effects)
    first_line = rng.choice(("pass", "s.out = len(s.log) - at"))
    items = rng.choice(("s.batch", "s.batch[s.n - 1 :]", "s.batch[len(s.log) : s.m + 2]"))
    return loop(first_line, f"if {test}: {'; '.join(effects)}", over=f"at, x in enumerate({items})")


@pytest.mark.slow
def test_random_batches_mean_what_python_means(tmp_path):
    seeds = range(60)
    accepted_count = 0
    for seed in seeds:
        try:
            compare(make_random_loop(random.Random(seed)), tmp_path, states=30)
        except Refused:
            continue
        accepted_count += 1
    assert 0.2 < accepted_count / len(seeds) < 0.9
