"""`with when(...)`: what it refuses, and that both stagings agree. `test_random_programs` compares it with `if`."""

import inspect
import logging
import runpy
from contextlib import ExitStack, contextmanager, suppress
from functools import cache, lru_cache, partial

import pytest

from tests.model.language.test_symbolic_form import walk_together
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Bool, Enum, Range, Sequence, action, protocol, require, successors, when
from tidegauge.model.language.symbolic import Form, bound

Digit = Range(0, 2)
VARIABLES = {"flag": Bool(), "n": Digit}
SEEN = []


def staged(function):
    return protocol("p", variables=VARIABLES, actions=[action(function)])


def outcomes(function, state):
    return [after for _, after in successors(staged(function), state)]


def returns(state):
    with when(state.flag):
        return
    state.n = 1


def returns_a_value(state):
    def chosen():
        with when(state.flag):
            return 1
        return 2

    state.n = chosen()


def returns_from_two_blocks(state):
    with when(state.flag), when(state.n == 0):
        return
    state.n = 1


def breaks(state):
    for n in Digit:
        with when(state.n == n):
            state.flag = ~state.flag
            break


def continues(state):
    for n in Digit:
        with when(state.n == n):
            continue
        state.flag = ~state.flag


def catches(state):
    with suppress(KeyError), when(state.flag):
        raise KeyError


def catches_the_refusal(state):
    with suppress(Exception), when(state.flag):
        return
    state.n = 1


def rebinds(state):
    n = 0
    with when(state.flag):
        n = 1
    state.n = n


def rebinds_for_the_next_turn(state):
    total = 0
    for _ in range(2):
        with when(state.flag):
            total += 1
            state.n = total


def rebinds_in_a_closure(state):
    n, read = 0, lambda: n
    with when(state.flag):
        n = 1
    state.n = read()


def appends(state):
    found = []
    with when(state.flag):
        found.append(1)
    state.n = len(found)


def appends_to_a_global(state):
    with when(state.flag):
        SEEN.append(1)


def moves_an_element(state):
    waiting, done = [1], []
    with when(state.flag):
        done.append(waiting.pop())
    state.n = len(done)


def renames_a_key(state):
    roles = {"follower": 0}
    with when(state.flag):
        roles["leader"] = roles.pop("follower")
    state.n = int("leader" in roles)


def sets_a_byte(state):
    marks = bytearray(1)
    with when(state.flag):
        marks[0] = 1
    state.n = marks[0]


def deletes(state):
    n = 1
    with when(state.flag):
        del n
    with suppress(NameError):
        state.n = n  # noqa: F821  # on purpose


def enters_twice(state):
    flagged = when(state.flag)
    for n in range(2):
        with flagged:
            state.n = n


def advances(state):
    numbers = iter([1, 2])
    with when(state.flag):
        next(numbers)
    state.n = next(numbers)


def has_no_block(state):
    when(state.flag)
    state.n = 1


def enters_indirectly(state):
    with ExitStack() as stack:
        stack.enter_context(when(state.flag))


def yields(state):
    @contextmanager
    def flagged():
        with when(state.flag):
            yield

    with flagged():
        state.n = 1


def rebinds_for_locals(state):
    n = 0
    with when(state.flag):
        n = 1
    state.n = locals()["n"]


def rebinds_for_a_dictionary(state):
    n = 0
    with when(state.flag):
        n = 1
    state.n = {5: n, (n := 0): 0}[5]


def rebinds_for_a_running_generator(state):
    n = 0
    for each in (n for _ in range(2)):
        state.n += each
        with when(state.flag):
            n = 1


def rebinds_for_a_waiting_generator(state):
    n = 0
    later = (n for _ in range(1))
    with when(state.flag):
        n = 1
    state.n = next(later)


def rebinds_for_a_handler(state):
    n = 0
    try:
        with when(state.flag):
            n = 1
        n = {}["missing"]
    except KeyError:
        state.n = n


def advances_in_a_helper(state):
    numbers, take = iter([1, 2]), lambda: next(numbers)
    with when(state.flag):
        take()
    state.n = take()


def assigns_in_a_cache(state):
    @cache
    def once():
        state.n += 1

    with when(state.flag):
        once()
    once()


def requires_in_a_cache(state):
    once = cache(lambda: require(state.n == 0))
    with when(state.flag):
        once()
    once()


def assigns_in_a_cached_partial(state):
    once = cache(partial(setattr, state, "n", 1))
    with when(state.flag):
        once()
    once()


def assigns_in_a_cache_that_is_cleared(state):
    once = cache(lambda: setattr(state, "n", 1))
    with when(state.flag):
        once()
    once()
    once.cache_clear()


def reads_in_a_cache(state):
    read = lru_cache(1)(lambda: state.n)
    with when(state.flag):
        state.n = 1
        read()
    require(read() == 1)


def reads_in_two_caches(state):
    inner = cache(lambda: state.n)
    outer = cache(lambda: inner() + 0)
    with when(state.flag):
        require(inner() == outer())
    state.n = 1
    state.flag = outer() == 1


def rebinds_for_a_template(state):
    n, template = 0, "{n}"
    with when(state.flag):
        n = 1
    state.n = int(template.format(**locals()))


def without_source(function):
    names = dict(globals())
    exec(inspect.getsource(function), names)
    return names[function.__name__]


REFUSED = [
    *(rebinds_for_a_dictionary, rebinds_for_a_template),
    *(assigns_in_a_cached_partial, assigns_in_a_cache_that_is_cleared, reads_in_a_cache, reads_in_two_caches),
    *(rebinds_for_locals, rebinds_for_a_running_generator, rebinds_for_a_waiting_generator, rebinds_for_a_handler),
    *(advances_in_a_helper, assigns_in_a_cache, requires_in_a_cache),
    *(returns, returns_a_value, returns_from_two_blocks, breaks, continues, catches, catches_the_refusal),
    *(rebinds, rebinds_for_the_next_turn, rebinds_in_a_closure, appends, appends_to_a_global, advances),
    *(moves_an_element, renames_a_key, sets_a_byte, deletes, has_no_block, enters_indirectly, enters_twice, yields),
]


@pytest.mark.slow("rebinds_for_a_waiting_generator", "advances_in_a_helper", "advances")
@pytest.mark.parametrize("function", REFUSED)
def test_what_python_would_do_in_some_states_only_is_refused_with_the_line(function):
    with pytest.raises(ModelError) as refusal:
        staged(function)
    assert "when(" in refusal.value.where.source()
    with pytest.raises(ModelError):
        staged(without_source(function))


def loops_over_an_iterator(state):
    numbers = iter([1])
    for n in numbers:
        with when(state.flag):
            state.n = n


def makes_its_own_iterator(state):
    for _ in range(2):
        with when(state.flag):
            numbers = iter([1])
            state.n = next(numbers)


def logs(state):
    log = logging.getLogger("spec")
    with when(state.flag):
        log.debug("staging")
        state.n = 1


def reuses_a_name_in_a_comprehension(state):
    with when(state.flag):
        n = 1
        state.n = n
    require(*[state.n != n for n in (2,)])


def returns_afterwards(state):
    def adopt(is_newer):
        with when(is_newer):
            state.n = 1
        return is_newer

    state.flag = adopt(state.flag)


def does_not_take_its_return(state):
    with when(state.flag):
        if Digit.size > 3:
            return
        state.n = 1
    require(state.n < 2)


def skips_nothing(state):
    for n in (1,):
        with when(state.flag):
            state.n = n
            continue
    with when(state.flag):
        return


def computes_in_a_cache(state):
    half = cache(lambda n: n // 2)
    with when(state.flag):
        state.n = half(2)


def calls_a_cache_once(state):
    once = cache(lambda: setattr(state, "n", 1))
    with when(state.flag):
        once()


def caches_what_does_not_change(state):
    read = cache(lambda: state.flag)
    with when(state.flag):
        require(read())
        state.n = 1
    state.flag = read()


def formats_other_names(state):
    name = "flag"
    with when(state.flag):
        n = 1
        state.n = n
    state.flag = getattr(state, "{name}".format(**locals()))


ALSO_WITHOUT_SOURCE = [
    *(logs, returns_afterwards, does_not_take_its_return, skips_nothing),
    *(computes_in_a_cache, calls_a_cache_once, caches_what_does_not_change, formats_other_names),
]


@pytest.mark.parametrize(
    "function",
    [
        *(loops_over_an_iterator, makes_its_own_iterator, reuses_a_name_in_a_comprehension),
        *(*ALSO_WITHOUT_SOURCE, *map(without_source, ALSO_WITHOUT_SOURCE)),
    ],
)
def test_a_block_that_changes_only_the_state_is_accepted(function):
    assert (outcomes(function, (0, 0)), outcomes(function, (1, 0))) == ([(0, 0)], [(1, 1)])


def test_the_code_that_runs_counts_and_not_a_later_edit_of_its_file(tmp_path):
    file, text = tmp_path / "design.py", inspect.getsource(rebinds)
    file.write_text(text)
    function = runpy.run_path(file, {"when": when})["rebinds"]
    file.write_text(text.replace("state.n = n", "state.n = 2"))
    with pytest.raises(ModelError, match="read later"):
        staged(function)


def test_a_name_may_be_used_again_and_a_loop_may_end_inside():
    def act(state):
        for n in Digit:
            with when(state.flag & (n > 0)):
                for step in range(5):
                    if step == 1:
                        break
                new = n
                state.n = new

    assert (outcomes(act, (0, 0)), outcomes(act, (1, 0))) == ([(0, 0)], [(1, 2)])


def test_a_block_that_parameters_rule_out_has_no_errors():
    def act(state, n: Digit):
        with when(n > 0):
            state.n = {1: 2, 2: 1}[int(n)]

    assert outcomes(act, (0, 0)) == [(0, 0), (0, 2), (0, 1)]


def test_a_false_guard_that_the_block_catches_applies_under_its_condition_only():
    def act(state):
        with when(state.flag), suppress(Exception):
            require(False)

    assert (outcomes(act, (0, 0)), outcomes(act, (1, 0))) == ([(0, 0)], [])


def test_an_error_in_a_block_keeps_its_own_line():
    def act(state):
        with when(state.flag):
            state.missing = 1

    with pytest.raises(ModelError) as error:
        staged(act)
    assert "missing" in error.value.where.source()


def test_both_stagings_agree():
    @action
    def shift(state, n: Digit, wanted: Bool()):
        state.flag = wanted
        with when(state.queue.is_full):
            state.n = state.queue.pop(0)
            with when(state.n == n):
                require(wanted)
                state.queue.clear()
            with when((state.n == 2) & (n == 0)):
                require(False)
        with when(~state.queue.is_full & (n > int(wanted))):
            state.queue.append(n)

    form = Form(VARIABLES | {"queue": Sequence(Digit, bound("size", 1))}, None, [shift], [], {}, {})
    ordinary = protocol("p", variables=VARIABLES | {"queue": Sequence(Digit, 2)}, actions=[shift])
    walk_together(form, ordinary, {"size": 2}, steps=100)


def test_comparisons_of_concrete_values_count_as_python_bools():
    def act(state, outcome: Enum("Outcome", ["hit", "miss"])):
        hit = outcome == "hit"
        state.n = int(hit) + sum(n < 1 for n in Digit)
        assert (1 - hit, 2 * hit, "ab"[hit], {True: 1, False: 0}[hit], max(hit, False) + 0) in (
            (0, 2, "b", 1, 1),
            (1, 0, "a", 0, 0),
        )

    assert outcomes(act, (0, 0)) == [(0, 2), (0, 1)]


@pytest.mark.parametrize("compute", [int, lambda truth: sum([truth]), lambda truth: 2 * truth])
def test_a_condition_on_the_state_is_still_no_number(compute):
    def act(state):
        state.n = compute(state.flag)

    with pytest.raises(ModelError):
        staged(act)
