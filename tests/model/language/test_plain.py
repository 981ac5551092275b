"""A plain file means what it means in CPython, in both stagings, or is refused at its line."""

import runpy

import pytest
from plain_programs import HEAD, compare, loaded, program, variables

from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language import Messages, action, evaluate, invariant, protocol, successors
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.plain import Bool, Dict, Map, Option, Range, Record, Sequence, Set


def staged(text, folder, mark=action, **more):
    (path := folder / "program.py").write_text(text)
    parts = {"actions": [], f"{mark.__name__}s": [mark(loaded(path)["act"])]}
    return protocol("p", variables=variables(3) | more, **parts)


@pytest.mark.parametrize(
    "body",
    [
        *("s.out = s.log[-1]", "s.out = s.log[s.n - 2]", "s.flag = s.opt < 1", "s.out = s.cache[s.n]"),
        "x = s.log and s.flag\ns.out = 1 if x else 2",
        "x = None if s.flag else s.n - 2\ns.out = (x == -1) + 2 * (x == -3) + 4 * (x is None) + 8 * (x == s.opt)",
        "s.out = len(s.cache) + 4 * (1 in s.cache) + 8 * max(s.cache, default=5)",
        "alias = s.isr\nalias |= s.up\ns.flag = alias == s.isr",
        "own = s.isr if s.flag else s.up\nown.add(s.me)\ns.up.clear()\ns.out = len(own)",
        "old = s.isr\nif s.flag:\n    s.isr = s.up\ns.out = len(old)",
        (
            "best = None\nfor e, at in s.cache.items():\n    if e > s.n:\n        break\n    best = e, at\n"
            "s.out = -1 if best is None else 3 * best[0] + best[1]"
        ),
        "x = 7\nfor i in reversed(range(len(s.log))):\n    if s.log[i] == 1:\n        x = i\n        break\ns.out = x",
        "for e in list(s.cache):\n    if e >= s.n:\n        del s.cache[e]",
        "for at in s.marks:\n    s.marks[at] = at < s.n",
        "for own in s.nodes.values():\n    own.opt = None if own.n else s.opt",
        (
            "for a in 0, 1:\n    for b in 0, 1:\n        if b == s.n:\n            break\n    else:\n        break\n"
            "    s.out += 1"
        ),
        "found = []\nfor k in range(30):\n    if k % 3 == s.n:\n        found = found + [k]\ns.out = sum(found)",
        "if s.flag:\n    if s.n:\n        require(False)\n    s.log.pop()\n    require(False)",
        "k = 5\nfor e in s.cache:\n    if e > s.n:\n        s.out = k\n        return\n    k = e\ns.out = -k",
        "x = s.isr\nfor k in range(4):\n    if s.n:\n        x = s.up if s.m == k % 3 % 2 else x\ns.flag = s.me in x",
        "k = 0\nitems = (x + k for x in s.log)\nk = 5\ns.out = max(items, default=0)",
        "def limited(x, limit=None):\n    return x if limit is None else min(x, limit)\ns.out = limited(s.n, s.opt)",
        "s.out = {'idle': 3, 'busy': 4}[s.role] + {0: 1}.get(s.opt, 9) + (s.who in {s.me, None})",
        "from itertools import permutations\ns.out = sum(a in s.up and b == s.me for a, b in permutations(s.nodes, 2))",
        "s.out = (s.cache == {}) + 2 * ({} != s.cache) + 4 * (s.marks == {})",
        "epoch, end = EpochEnd(s.n, 1) if s.flag else EpochEnd(2, s.m)\ns.out = 3 * epoch + end",
        "if (at := s.cache.get(s.n)) is not None and at > 0:\n    s.out = at\nelif k := s.m:\n    s.out = -k",
        *("s.out = max(s.cache, key=s.cache.get)", "s.me = min(s.nodes, key=lambda each: s.nodes[each].n)"),
        *("xs = list(s.log)\ns.log.clear()\ns.out = max(xs)", "xs = s.log + [1]\ns.log.clear()\ns.out = len(xs)"),
        "s.flag = (s.n, s.m) >= (1, len(s.log))",
        *("s.out = s.log.index(s.n)", "s.out = s.log[1:].index(s.opt)", "s.out = s.log.index(s.flag)"),
        *("s.out = s.log.count(s.n)", "s.out = s.log.count(s.opt)", "s.out = s.log.count(7) + s.log.count(None)"),
        *("s.out = [s.m, None, 1].index(s.opt)", "s.out = [x + 1 for x in s.log if x].count(2)"),
        "s.out = sum(a + b for a, b in zip([1], (s.log[at] for at in range(3))))",
        "s.out = sum(a - b for a, b in zip((s.log[at] for at in range(3)), [1]))",
        "s.out = len(list(zip([], (s.log[at] for at in range(3)))))",
        "s.out = len(list(zip([1, 2], (s.log[at] for at in range(4) if at), [1, 2, 3])))",
        "s.out = len(list(zip((s.log[at] for at in range(1)), (s.queue[at] for at in range(3)))))",
        "s.flag = Cut(s.n, s.flag) == (Cut(1, True) if s.m else None)",
    ],
)
def test_it_means_what_python_means(body, tmp_path):
    assert compare(program(body), tmp_path, states=40)


def of_the_state(body):
    """Only a function with the parameter `state` is searched for missing parentheses."""
    return program(body.replace("$", "state.")).replace("act(s)", "act(state)")


@pytest.mark.parametrize(
    "body",
    [
        *(f"$flag = $me in $isr {sign} $up" for sign in "|&-^"),
        *(f"$flag = $cache.keys() {sign} $seen" for sign in ("==", "!=", "<", "<=", ">", ">=")),
        *(f"$seen = $cache.keys() {sign} $seen" for sign in "|&-^"),
        *("$flag = $who not in $isr | {$me}", "$flag = 'A' in {'A'} ^ $up", "$flag = $isr & $up == set()"),
        *("$flag = {0} < $cache.keys()", "$flag = $nodes.keys() <= $isr | $up", "$isr ^= $up"),
        "$flag = $cache.keys() == $marks.keys()",
        "keys = $cache.keys()\n$cache[0] = 1\n$flag = $seen <= keys",
    ],
)
def test_sets_and_keys_mean_what_python_means(body, tmp_path):
    assert compare(of_the_state(body), tmp_path, states=40)


@pytest.mark.parametrize(
    "condition",
    [
        *("$n == $m | $n == $opt", "$n > 0 & $flag", "($n == 1) & $flag == $flag", "$flag & $flag == False"),
        *("$flag & $n < $m", "$flag & $me in $isr", "$me in $isr | $flag", "$cache.values() >= $seen"),
    ],
)
def test_an_operator_of_sets_on_other_values_is_refused_at_its_line(condition, tmp_path):
    with pytest.raises(ModelError) as error:
        staged(of_the_state(f"$flag = {condition}"), tmp_path)
    assert error.value.where.line == 3


@pytest.mark.parametrize(
    "body",
    [
        "total = 0\nfor x in s.log:\n    total += x\ns.out = total",
        "for at, mark in s.marks.items():\n    s.marks[2 - at] = not mark",
        "old = s.isr\nfor _ in s.log:\n    s.isr = s.up\ns.out = len(old)",
    ],
)
def test_turns_that_depend_on_each_other_need_bounds(body, tmp_path):
    assert not compare(program(body), tmp_path, states=40)


@pytest.mark.parametrize(
    "body",
    [
        *("s.flag = isinstance(s.n, int)", "s.flag = type(s.n) == int", "s.flag = f'{s.n}' == '1'", "s.flag = ~s.flag"),
        *("both = s.isr & s.up\nboth |= s.up", "xs = []\nxs.append(1)", "xs = [0]\nxs[0] = 1", "xs = []\nxs += [1]"),
        *("act.x = 1", "list.append([], 1)", "import operator\noperator.setitem([0], 0, 1)", "global count"),
        *("while s.n: pass", "with s: pass", "if s.flag: raise ValueError", "s.flag = s.flag is True"),
        *("s.flag = s.n and (x := 1)", "_ = [x := y for y in s.log]", "def f(a=(x := 1)): pass"),
        *("k, (a, b, c) = 1, s.cache", "d = a, b, c = s.cache", "*k, (a, b, c) = 1, 2, s.cache"),
        *("_ = reversed(s.seen)", "_ = reversed(iter(s.log))", "_ = reversed(s.seen if s.flag else s.log)"),
        *("s.flag = s.nodes[s.me] == {'n': 0, 'opt': -1}", "s.flag = s.isr in {s.up}", "_ = s.nodes.copy()"),
        *("for x in {8, 1}: s.out = x", "s.n = max(1, s.m, default=0)", "s.n = len(EpochEnd(0, 0))", "s.log = (1,)"),
        "from tidegauge.model.language import maximum\ns.n = maximum(s.cache)",
        "from operator import is_ as same\ns.flag = same(s.opt, None)",
        "import functools, operator\ns.flag = s.log.any(functools.partial(operator.is_, 0))",
        *("s.flag = s.n is s.m", "s.flag = s.log == (0,)", "s.n = s.log.last", "if s.log.pop: pass"),
        *("require(x for x in s.log)", "s.n = sum(s.log.pop() for _ in s.queue)", "a, b, c = s.cache"),
        *("for x in s.log: s.log.pop()", "for x in (y for y in s.log): pass", "s.n = len([lambda: x for x in (1, 2)])"),
        *("if s.flag: x = 1\ns.n = x", "items = reversed(s.log)\ns.n = max(items) - min(items)"),
        *("s.n = sum(range(10**12))", "s.n = sorted(s.log)[0]", "s.flag = [x for x in s.log if x] == []"),
        "q = s.log\nfor k in range(99): q = s.queue if s.n == k % 3 else q",
        "for x in (y for y in s.log) if s.flag else None: pass",
        *("s.n = (None, 1).index(s.opt)", "s.log = s.log.take(s.opt)", "s.log = s.log.drop(s.opt)"),
        *("_ = [iter(x + y for y in s.log) for x in (1, 2)]", "_ = [f for x in (1, 2) for f in [lambda: x]]"),
        *("xs = []\n@xs.append\ndef f(): pass", "s.flag = s.n.__class__ == int"),
        "for a in range(9000):\n    for b in range(9000): pass",
    ],
)
def test_the_rest_is_refused_at_its_line_with_advice(body, tmp_path):
    with pytest.raises(ModelError) as error:
        staged(program(body), tmp_path)
    assert (error.value.where.line, bool(error.value.instead)) == (3 + body.count("\n"), True)
    assert error.value.__cause__ is None  # not an exception of the implementation


@pytest.mark.parametrize(
    ("body", "definitions", "line"),
    [
        ("s.flag = s.n in P(2)", "class P(NamedTuple):\n end: int\n def __contains__(p, x): return x < p.end", 9),
        ("s.flag = P().x is None", "class P(NamedTuple):\n @property\n def x(p): return None", 9),
        ("s.flag = P() == s.n", "class P(NamedTuple):\n __eq__ = lambda *_: True", 8),
        ("s.out = len(P(s.cache))", "class P(tuple): pass", 3),
        ("seen.update([1])", "seen = Counter()", 3),
        ("s.out = f(s.n)", "f = singledispatch(lambda x: 1)\nf.register(int, lambda x: 2)", 3),
    ],
)
def test_an_object_that_staging_would_misread_is_refused(body, definitions, line, tmp_path):
    imports = "from collections import Counter\nfrom functools import singledispatch\nfrom typing import NamedTuple\n"
    with pytest.raises(ModelError) as error:
        staged(program(body) + imports + definitions, tmp_path)
    assert error.value.where.line == line


def test_a_named_tuple_is_replaced_under_a_condition(tmp_path):
    text = program("p = P(1)\nif s.flag:\n    p = p._replace(a=s.cache.get(0))\ns.opt = p.a")
    assert compare(f"{text}from collections import namedtuple\nP = namedtuple('P', 'a')", tmp_path)


def with_options(body, folder):
    slot = Range(0, 2)
    more = {
        "options": Sequence(Option(slot), 3),
        "signed": Sequence(Range(-1, 2), 3),
        "total": Map(slot, Option(slot)),
        "box": Record(cache=Dict(slot, slot)),
        "last": Record(at=Range(-1, 2)),
        "maybe": Set(Option(slot)),
        "net": Messages(note=Record(at=Option(slot))),
    }
    return staged(program(body), folder, **more)


@pytest.mark.parametrize(
    "body",
    [
        *("s.cache = s.total", "s.total = s.cache", "s.box = record(cache=s.total)", "s.flag = s.cache == s.total"),
        *("s.options = s.signed", "s.flag = s.options == s.signed", "s.flag = s.options == [-1]", "s.maybe.add(-1)"),
    ],
)
def test_containers_that_would_confuse_none_are_refused(body, tmp_path):
    with pytest.raises(ModelError, match=r"program\.py:3:"):
        with_options(body, tmp_path)


@pytest.mark.parametrize(
    "form",
    ["s.options.append({})", "s.options = [{}]", "s.nodes[s.me] = record(n=0, opt={})", "s.net.note.send(at={})"],
)
def test_minus_one_is_never_stored_as_none(form, tmp_path):
    right, wrong = (with_options(form.format(each), tmp_path) for each in ("s.n if s.flag else None", "s.n - 1"))
    assert list(successors(right, right.initial[0]))
    with pytest.raises(ModelFault, match="in place of None"):
        list(successors(wrong, wrong.initial[0]))


@pytest.mark.parametrize(
    "form", ["s.signed.append({})", "s.last = record(at={})", "s.nodes['A'] = record(n={}, opt=0)"]
)
def test_none_is_never_stored_as_a_number(form, tmp_path):
    made = with_options(form.format("s.opt"), tmp_path)
    with pytest.raises(ModelFault):
        list(successors(made, made.initial[0]))


@pytest.mark.parametrize("line", ["_ = s.log[-1]", "s.out = s.opt", "s.opt = s.n - 1", "assert s.flag"])
def test_a_later_guard_does_not_hide_an_exception(line, tmp_path):
    made = staged(program(f"{line}\nrequire(s.flag)"), tmp_path)
    with pytest.raises(ModelFault) as error:
        list(successors(made, made.initial[0]))
    assert error.value.where.line == 3


@pytest.mark.parametrize(
    ("condition", "is_total"),
    [
        ("all(s.log[i] == s.queue[i] for i in range(min(len(s.log), len(s.queue))))", True),
        ("all(s.log[i] == s.queue[i] for i in range(max(len(s.log), len(s.queue))))", False),
        ("not s.cache or s.cache[max(s.cache)] > 0", True),
        ("not s.cache or s.cache[len(s.cache) - 1] > 0", False),
        ("not 0 < s.n <= len(s.log) or s.log[s.n - 1] > 0", True),
        ("s.n * s.m != len(s.log) - 1 or s.log[s.n] > 0", False),
        ("s.who is None or s.nodes[s.who].n > 0", True),
        ("s.opt < 3", False),
    ],
)
def test_a_property_that_may_raise_is_refused(condition, is_total, tmp_path):
    if is_total:
        made = staged(program(f"return {condition}"), tmp_path, invariant)
        assert evaluate(made.invariants[0].expr, made.initial[0])
    else:
        with pytest.raises(ModelError, match=r"program\.py:3:"):
            staged(program(f"return {condition}"), tmp_path, invariant)


def test_outside_staging_a_function_is_pythons_own(tmp_path):
    (path := tmp_path / "program.py").write_text(program('"""Text."""\nwhile len(s) < 2:\n    s.append(1)\nreturn s'))
    act = loaded(path)["act"]
    assert (act([]), act.__doc__) == ([1, 1], "Text.")


def test_a_plain_file_that_python_has_imported_is_not_staged(tmp_path):
    (path := tmp_path / "program.py").write_text(program("s.flag = s.opt is None"))
    with pytest.raises(ModelError, match=r"program\.py:2:"):
        protocol("p", variables=variables(3), actions=[action(runpy.run_path(path)["act"])])


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_a_file_may_be_saved_on_windows(encoding, tmp_path):
    text = program("if s.opt is None:\n    s.n = 1")
    (path := tmp_path / "other.py").write_text(text, encoding=encoding, newline="\r\n")
    made = protocol("p", variables=variables(3), actions=[action(loaded(path)["act"])])
    assert made.content_hash == staged(text, tmp_path).content_hash


@pytest.mark.parametrize(
    "make",
    [
        lambda: program("s.n = 1\n" * 50_000),
        lambda: "x = 1\n" * 1_000_000,
        lambda: program("s.n = " + "1 + " * 40_000 + "1").removeprefix(HEAD),
        lambda: program("s.n = " + "1 + " * 40_000 + "1"),
        lambda: program("s.n = " + "(" * 5_000 + ")" * 5_000),
        lambda: program("s.n = " + "lambda: " * 200 + "1"),
        lambda: program("if s.n: pass\n" + "elif s.m: pass\n" * 300),
        lambda: program("s.n = sum(1 " + "for x in s.log " * 2_000 + ")"),
        lambda: program("if s.flag:\n    act(s)"),
    ],
)
def test_a_huge_or_deep_file_is_refused(make, tmp_path):
    with pytest.raises(ModelError, match=r"program\.py"):
        staged(make(), tmp_path)


def test_the_deepest_file_is_staged(tmp_path):
    assert compare(
        program("if s.n == 70: pass\n" + "".join(f"elif s.n == {k}: s.out = {k}\n" for k in range(70))), tmp_path
    )


@pytest.mark.parametrize(
    ("body", "has_symbolic_form"),
    [
        ("s.seen = {x for x in s.seen if x <= s.n}", True),
        ("s.seen -= {x for x in s.cache if s.cache[x] > 0}", True),
        ("s.flag = s.opt in {x for x in s.marks if s.marks[x]}", True),
        ("s.out = max({x for x in s.seen if x != s.n}, default=7)", True),
        ("s.out = len({x for x in s.log})", False),
        ("s.acks[s.n] = s.flag\ns.acks[s.m] = False", True),
        ("s.flag = s.acks[s.n]", True),
        ("s.acks[s.n] |= s.flag", True),
        ("s.out = (s.acks.get(s.n) is None) + 2 * (s.acks.get(s.m) == False) + 4 * (s.opt in s.acks)", True),
        ("s.out = sum(s.acks.values()) + 4 * len(s.acks)\ns.flag = s.acks.pop(s.n, True)", True),
        ("for key, flag in s.acks.items():\n    s.marks[key] = not flag", True),
    ],
)
def test_sets_of_numbers_and_dicts_of_flags_mean_what_python_means(body, has_symbolic_form, tmp_path):
    def with_flags(size):
        return variables(size) | {"acks": Dict(Range(0, size - 1), Bool())}

    assert compare(program(body), tmp_path, states=40, variables=with_flags) == has_symbolic_form


def test_a_dict_of_flags_has_real_booleans_in_a_stored_state(tmp_path):
    path = tmp_path / "program.py"
    path.write_text(program("s.acks[0] = False\ns.acks[1] = True"))
    flags = protocol("p", variables={"acks": Dict(Range(0, 2), Bool())}, actions=[action(loaded(path)["act"])])
    ((_, state),) = successors(flags, flags.initial[0])
    stored_state = to_json(flags, state)
    assert list(stored_state["acks"].values()) == [False, True, None]
    assert from_json(flags, stored_state) == state


@pytest.mark.parametrize("items", ["s.log", "[s.n, s.m]", "[x for x in s.log if x]"])
@pytest.mark.parametrize("name", ["insert", "remove", "reverse", "sort"])
def test_a_method_that_lists_lack_is_refused_by_its_name(items, name, tmp_path):
    with pytest.raises(ModelError) as error:
        staged(program(f"{items}.{name}()"), tmp_path)
    assert (error.value.where.line, name in error.value.what, bool(error.value.instead)) == (3, True, True)
