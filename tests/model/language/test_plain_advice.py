"""Each refusal of a plain file names a form that is accepted, and means what it does in CPython."""

import pytest
from plain_programs import compare, loaded, program, variables

from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.internal.seen import warned_lines
from tidegauge.model.language import action, invariant, protocol, successors
from tidegauge.model.language.symbolic import Form, Refused, bound

FROM = "from tidegauge.model.language import "

#: What is refused, the words by which its advice names another form, and that form.
IN_ACTIONS = [
    # Statements
    ("global k", "argument", "def f(k): return k + 1\ns.out = f(s.n)"),
    (
        "def f(): yield 1\ns.out = sum(f())",
        "list comprehension",
        "def f(): return [x for x in s.log]\ns.out = sum(f())",
    ),
    ("while s.n: s.n -= 1", "`break`", "for _ in range(3):\n if not s.n: break\n s.n -= 1"),
    ("try: pass\nfinally: pass", "d.get(key, default)", "s.out = s.cache.get(s.n, 7) + max(s.log, default=0)"),
    ("match s.n:\n case k if k > 1: pass", "case _ if", "match s.n:\n case _ if s.n > 1: s.out = 1"),
    ("with s.flag: pass", "if condition", "if s.flag: s.n = 1"),
    ("raise ValueError", "assert", "assert s.flag"),
    ("k: int", "assign a value", "k: int = s.n\ns.out = k"),
    ("p = a, b = s.n, s.m", "two assignments", "p = s.n, s.m\na, b = p\ns.out = a - b"),
    ("k = 1\ndel k", "Leave it out", "_ = 1"),
    ("a, *_ = s.log", "[0] or [-1]", "s.out = s.log[0] - s.log[-1]"),
    ("s.flag = s.n and (k := s.m)", "statement of its own", "k = s.m\ns.out = s.n and k"),
    ("if s.flag: k = 1\ns.n = k", "before the `if`", "k = 0\nif s.flag: k = 1\ns.n = k"),
    ("for x in (y for y in s.log): pass", "[ ]", "for x in [y for y in s.log]: s.out = x"),
    ("for _ in s.log: s.log.pop()", "list(...)", "for _ in list(s.log): s.log.pop()"),
    ("for k in s.cache: del s.cache[k]", "list(...)", "for k in list(s.cache): del s.cache[k]"),
    ("for r in s.isr: s.isr.remove(r)", "list(...)", "for r in list(s.isr): s.isr.remove(r)"),
    ("for x in {8, 1}: s.out = x", "tuple or a list", "for x in (8, 1): s.out = x"),
    # Changes
    ("[].append(1)", "items = items + [x]", "items = []\nfor x in s.log: items = items + [x]\ns.out = sum(items)"),
    ("(s.isr & s.up).add(s.me)", "members | {x}", "members = s.isr & s.up\nmembers = members | {s.me}\ns.up = members"),
    (
        "members = set()\nmembers.add(s.me)",
        "members | {x}",
        "members = set()\nmembers = members | {s.me}\ns.up = members",
    ),
    ("del s.log[0]", "pop(index)", "s.log.pop(0)"),
    ("del s.log[:1]", "slice that remains", "s.log = s.log[1:]"),
    ("s.log += [1]", "append", "if len(s.log) < 3: s.log.append(1)"),
    ("s.log[0] = 1", "pop(", "s.log.pop()\ns.log.append(1)"),
    ("s.n += s.log.pop()", "local name", "k = s.log.pop()\ns.out += k"),
    ("del s.marks[0]", "another value", "s.marks[0] = False"),
    ("s.cache = {}", "del", "for k in list(s.cache): del s.cache[k]"),
    ("s.marks = [True]", "one by one", "for k in s.marks: s.marks[k] = True"),
    ("s.log = (1,)", "Write a list", "s.log = [1]"),
    ("_ = [s.log.pop() for _ in s.queue]", "`for` statement", "for _ in s.queue: s.log.pop()"),
    (
        "s.log = [x for x in s.queue if x]",
        "Append",
        "s.log.clear()\nfor x in [x for x in s.queue if x]: s.log.append(x)",
    ),
    ("s.seen |= {s.n}", "add", "s.seen.add(s.n)"),
    ("s.seen = {x + 1 for x in s.seen}", "in Domain", "s.seen = {x for x in s.marks if x - 1 in s.seen}"),
    ("s.isr.add(s.who)", "`if`", "if s.who is not None: s.isr.add(s.who)"),
    ("s.log.extend(x for x in s.queue)", "list(", "s.log.clear()\ns.log.extend(list(x for x in s.queue))"),
    ("k = [s.n]\nk.extend(s.log)", "comprehension", "k = [x for x in s.log]\ns.out = len(k)"),
    (
        "s.log.insert(s.n, 1)",
        "del items[i:]",
        "require(len(s.log) < 3)\nrest = s.log[s.n:]\ndel s.log[s.n:]\ns.log.append(1)\nfor x in rest: s.log.append(x)",
    ),
    ("s.log.remove(s.n)", "items.pop(items.index(x))", "s.log.pop(s.log.index(s.n))"),
    ("s.log.reverse()", "reversed(old)", "old = list(s.log)\ns.log.clear()\nfor x in reversed(old): s.log.append(x)"),
    ("s.log.sort()", "items.index(min(items))", "s.out = s.log.pop(s.log.index(min(s.log)))"),
    ("s.out = s.log.index(1, s.n)", "items[start:end].index(x)", "s.out = s.n + s.log[s.n:].index(1)"),
    ("_ = [x for x in s.log if x].copy()", "list(items)", "s.out = sum(list([x for x in s.log if x]))"),
    ("s.flag = s.isr.issubset(s.up)", "a <= b", "s.flag = s.isr <= s.up"),
    # The explicit dialect
    ("s.n = s.log.last", "items[-1]", "s.n = s.log[-1]"),
    ("s.log = s.log.take(1)", "items[:n]", "s.log = s.log[:s.n]"),
    ("s.log = s.log.drop(1)", "items[n:]", "s.log = s.log[s.n:]"),
    ("s.log = s.log.tail", "s[n:]", "s.log = s.log[1:]"),
    ("_ = s.nodes.copy()", "copy_of", "old = copy_of(s.nodes)\ns.nodes[s.me].n = 0\ns.out = old[s.me].n"),
    ("_ = s.isr.members()", "Loop over the set", "for _ in s.isr: s.out += 1"),
    ("s.isr.update(s.up)", "|=", "s.isr |= s.up"),
    ("s.marks = s.marks.mapped(max)", "`for` statement", "for k in s.marks: s.marks[k] = not s.marks[k]"),
    ("s.flag = s.opt.is_none", "is None", "s.flag = s.opt is None or 0 not in s.cache"),
    ("s.flag = s.opt.is_some", "is not None", "s.flag = s.opt is not None or 0 in s.cache"),
    ("s.flag = ~s.flag", "`not`", "s.flag = not s.flag"),
    (f"{FROM}maximum\ns.n = maximum(s.cache)", "max", "s.n = max(s.cache)"),
    # Operators
    ("s.flag = s.n & 1", "(x == 1) & (y != 2)", "s.flag = (s.n == 1) & (s.m != 2)"),
    ("s.flag ^= True", "!=", "s.flag = s.flag != True"),
    ("s.out = s.n << 1", "*", "s.out = s.n * 2"),
    ("s.out = s.n / 2", "x // 2", "s.out = s.n // 2"),
    ("s.up = s.isr + s.up", "a | b", "s.up = s.isr | s.up"),
    ("s.flag = s.n is s.m", "==", "s.flag = s.n == s.m"),
    ("s.flag = s.me < s.who", "==", "s.flag = s.me == s.who"),
    ("s.flag = s.log <= s.queue", "b[:len(a)] == a", "a, b = s.log, s.queue\ns.flag = b[:len(a)] == a"),
    ("s.flag = s.nodes[s.me] == (0, 1)", "their parts", "r = s.nodes[s.me]\ns.flag = (r.n, r.opt) == (0, 1)"),
    ("s.flag = s.isr in [s.up]", "any(x == each", "s.flag = any(s.isr == each for each in [s.up])"),
    ("s.flag = s.n.__eq__(1)", "comparison", "s.flag = s.n == 1"),
    ("s.out = None + 1", "is not None", "x = s.opt\ns.flag = x is not None and x > 0"),
    ("require(x for x in s.log)", "any(...)", "require(any(x for x in s.log))"),
    ("s.log = s.log[::-1]", "reversed(...)", "s.out = next(reversed(s.log), 7)"),
    ("s.out = sum([x for x in s.log][1:])", "comprehension", "s.out = sum(x for i, x in enumerate(s.log) if i > 0)"),
    # Collections
    ("_ = {k: 1 for k in s.cache}", "list of pairs", "s.out = sum(v for _, v in [(k, 1) for k in s.cache])"),
    ("_ = {s.n: 1}", "comparisons", "s.out = 1 if s.n == s.m else 0"),
    ("_ = {x for x in range(s.m)}", "[ ]", "s.flag = s.n in [x for x in range(s.m)]"),
    ("a, b = s.cache", "min or max", "s.out = min(s.cache) - max(s.cache)"),
    (
        "_ = sorted(s.cache)[s.n]",
        "min(y for y in items if y > x)",
        "s.out = min(y for y in sorted(s.cache) if y > s.n)",
    ),
    ("_ = s.cache.keys()[0]", "of a list", "s.out = list(s.cache.keys())[0]"),
    ("s.flag = [x for x in s.log if x] == []", "len", "s.flag = len([x for x in s.log if x]) == 0"),
    ("_ = [lambda: x for x in s.log]", "their values", "s.out = sum([x for x in s.log])"),
    ("k = iter(s.log)\ns.out = sum(k) + sum(k)", "list(...)", "k = list(iter(s.log))\ns.out = sum(k) + sum(k)"),
    # Functions
    ("s.out = len(x for x in s.log)", "list(...)", "s.out = len(list(x for x in s.log))"),
    ("s.out = len(EpochEnd(0, 1))", "list(...)", "s.out = len(list(EpochEnd(0, 1)))"),
    ("s.out = len(Cut(0, True))", "its fields", "cut = Cut(s.n, True)\ns.out = len([cut.finished])"),
    ("_ = dict(s.cache)", "list comprehension", "s.out = len([pair for pair in s.cache.items()])"),
    ("_ = reversed(s.seen)", "list(...)", "s.out = next(reversed(list(s.seen)), 7)"),
    ("s.me = next(s.isr)", "next(x for x in items)", "s.me = next(x for x in s.nodes if x in s.isr)"),
    ("s.out = max([])", "default=0", "s.out = max([], default=0)"),
    ("s.out = max(1, s.n, default=0)", "Leave it out", "s.out = max(1, s.n)"),
    ("s.n = min(float('inf'), s.m)", "default=None", "s.opt = min(s.log, default=None)"),
    ("s.who = min(s.isr, default=None)", "list(members)[0]", "if len(s.isr) == 1: s.who = list(s.isr)[0]"),
    ("s.me = sorted(s.isr)[0]", "list(members)[0]", "if len(s.isr) == 1: s.me = list(s.isr)[0]"),
    ("s.n = sorted(s.log)[0]", "min or max", "s.n = min(s.log)"),
    ("s.n = sorted(s.log, key=lambda x: -x)[0]", "key=", "s.n = min(s.log, key=lambda x: -x)"),
    (
        "s.n = max(s.cache, key=lambda k: (s.cache[k], k))",
        "10 *",
        "s.n = max(s.cache, key=lambda k: 10 * s.cache[k] + k)",
    ),
    ("s.n = max(s.marks, key=s.marks.get)", "one number", "s.n = max(s.marks, key=lambda k: int(s.marks[k]))"),
    ("s.out = sum(range(0, s.n, 2))", "with `if`", "s.out = sum(k for k in range(s.n) if k % 2 == 0)"),
    ("s.out = sum(range(10**6))", "smaller range", "s.out = sum(range(10))"),
    ("_ = list(zip(s.log, s.seen))", "range(len(", "s.flag = all(s.log[i] for i in range(len(s.log)))"),
    ("_ = filter(None, s.log)", "comprehension", "s.out = len([x for x in s.log if x])"),
    ("s.out = round(s.n)", "comparisons", "s.out = s.n"),
    ("import bisect", "max((key for key in", "s.opt = max((key for key in s.cache if key <= s.n), default=None)"),
]

#: Where Python may raise, a step has a model error, but a property is refused.
IN_PROPERTIES = [
    ("return s.cache[s.n] == 0", "`in` first", "return s.n in s.cache and s.cache[s.n] == 0"),
    ("return s.marks[s.n + 1]", ".get(key, default)", "return s.marks.get(s.n + 1, False)"),
    ("return s.marks[s.n + 1]", "`in` first", "return s.n + 1 in s.marks and s.marks[s.n + 1]"),
    ("return s.marks[s.opt]", "is not None", "return s.opt is not None and s.marks[s.opt] or s.marks.get(s.opt, True)"),
    ("return s.nodes[s.who].n > 0", "`in` first", "return s.who in s.nodes and s.nodes[s.who].n > 0"),
    ("return s.log[s.n] == 0", "len(...)", "return s.n < len(s.log) and s.log[s.n] == 0"),
    ("return s.opt > 0", "is not None", "return s.opt is not None and s.opt > 0"),
    ("return max(s.log) > 0", "default=0", "return max(s.log, default=0) > 0"),
    ("assert s.flag\nreturn True", "`if`", "if not s.flag: return False\nreturn True"),
    ("if s.flag: return True", "every path", "if s.flag: return True\nreturn False"),
    ("return s.flag and s.n", "bool(...)", "return bool(s.flag and s.n)"),
    (
        "return s.n // (s.m + 1) > 0",
        "first(((n == k, x // k)",
        f"{FROM}first\nreturn first(((s.m + 1 == k, s.n // k) for k in range(1, 4)), otherwise=0) > 0",
    ),
    (
        f"{FROM}where, none\nreturn where(s.flag, s.n, none) is None",
        "UNDEFINED",
        f"{FROM}where, none\nreturn where(s.flag, s.n, none) == UNDEFINED",
    ),
]

#: These are refused only in a proof for all sizes.
FOR_ALL_SIZES = [
    ("k = 0\nfor x in s.log: k = max(k, x)\ns.out = k", "max", "s.out = max(s.log, default=0)"),
    ("s.out = sum(1 for x in s.log for y in s.queue if x == y)", "one `for`", "s.out = sum(1 for x in s.log if x)"),
    ("s.out = next((x for x in s.log for y in s.queue if x == y), 0)", "one `for`", "s.out = next(iter(s.log), 0)"),
    ("s.out = max(i for i, _ in enumerate(s.cache))", "the keys", "s.out = max(k for k in s.cache)"),
    ("for k in s.marks: s.marks[2 - k] = not s.marks[k]", "own entry", "for k in s.marks: s.marks[k] = k > s.n"),
    (
        "for at, x in enumerate(s.queue):\n if at == s.n: break\n s.log.append(x)",
        "slice",
        "s.log.clear()\nfor x in s.queue[: s.n]: s.log.append(x)",
    ),
    ("s.log.extend([x for x in s.queue if x])", "slice", "s.log.clear()\ns.log.extend(s.queue[s.n :])"),
    ("s.up = {s.me for x in s.log if x}", "in domain", "s.up = {r for r in s.nodes if r == s.me and any(s.log)}"),
]


def staged(body, folder, mark=action):
    (path := folder / "program.py").write_text(program(body))
    parts = {"actions": [], f"{mark.__name__}s": [mark(loaded(path)["act"])]}
    return protocol("p", variables=variables(3), **parts)


def advice_on(body, folder, mark=action):
    with pytest.raises(ModelError) as error:
        staged(body, folder, mark)
    return error.value.instead


@pytest.mark.parametrize(("refused", "words", "advised"), IN_ACTIONS)
def test_the_advice_works(refused, words, advised, tmp_path):
    assert words in advice_on(refused, tmp_path)
    compare(program(advised), tmp_path)


@pytest.mark.parametrize(("refused", "words", "advised"), IN_PROPERTIES)
def test_the_advice_works_in_a_property(refused, words, advised, tmp_path):
    assert words in advice_on(refused, tmp_path, invariant)
    assert staged(advised, tmp_path, invariant).invariants


def test_a_name_that_the_plain_module_lacks_is_traced_to_its_module(tmp_path):
    (path := tmp_path / "program.py").write_text("from tidegauge.model.plain import always_reachable\n")
    with pytest.raises(ModelError) as error:
        loaded(path)
    path.write_text(error.value.instead.removeprefix("Write "))
    assert "always_reachable" in loaded(path)


@pytest.mark.parametrize(("refused", "words", "advised"), FOR_ALL_SIZES)
def test_the_advice_works_for_all_sizes(refused, words, advised, tmp_path):
    (path := tmp_path / "refused.py").write_text(program(refused))
    with pytest.raises(Refused) as error:
        list(Form(variables(bound("size", 1)), None, [action(loaded(path)["act"])], [], {}, {}).actions())
    assert words in error.value.instead
    assert compare(program(advised), tmp_path)


@pytest.mark.parametrize("name", ["log", "isr", "cache"])
def test_every_method_that_is_offered_can_be_named(name, tmp_path):
    for each in advice_on(f"s.{name}.zzz()", tmp_path).removeprefix("Known: ").removesuffix(".").split(", "):
        staged(f"_ = s.{name}.{each}", tmp_path)


@pytest.mark.parametrize(
    "text", ["f'{s.n}'", "f'{(s.n, 1)}'", "str(s.log)", "repr(s.n)", "'%d' % s.n", "'{}'.format(s.n)"]
)
def test_text_of_the_state_is_refused_with_a_way_to_see_values(text, tmp_path):
    assert "--python" in advice_on(f"_ = {text}", tmp_path)


@pytest.mark.parametrize(
    "lines",
    [
        "for k in s.marks: print(f'{k}', s.marks[k])",
        "print(f'{s.n=} {s.log!r} {s.n:>{s.n}}', end=f'{s.isr}')\nbreakpoint()",
        "if s.n == 1: breakpoint()",
        "print(len(s.log) if s.log else None, [k for k in s.isr])",
        "show = print\nshow(s.n)",
    ],
)
def test_a_line_for_debugging_changes_nothing_and_warns_once(lines, tmp_path, caplog, capsys):
    warned_lines.clear()
    printing = staged(f"{lines}\ns.n = 1", tmp_path)
    assert printing.content_hash == staged("s.n = 1", tmp_path).content_hash
    assert ["--python" in record.message for record in caplog.records] == [True]
    assert not capsys.readouterr().out


@pytest.mark.parametrize(
    "line",
    [
        "print(s.log.pop())",
        "print(f'{s.log.pop()}')",
        "print(f'{1:{s.log.pop()}}')",
        "print(end=s.isr.clear() or '')",
        "print(s.n == 1 and s.isr.clear())",
        "print(require(s.n == 1))",
        "print(k := s.n + 1); s.out = k",
        "print(f'{(k := s.n + 1):>3}'); s.out = k",
    ],
)
def test_a_printed_value_keeps_its_effect_and_gets_a_warning(line, tmp_path):
    warned_lines.clear()
    compare(program(line), tmp_path, states=40)
    assert 3 in {location.line for location in warned_lines}


@pytest.mark.parametrize(
    "line",
    [
        "if s.n == 1: print(require(False))",
        "print(f'{s.opt:>3}')",
        "print(f'{s.who:>3}')",
        "print(f'{s.opt:>{s.n}}')",
        "print(f'{s.opt!s:>3} {s.opt:} {s.opt} {s.flag:d} {s.n:.1f} {s.role:^8} {1.5:.1f}')",
        "print(f'{s.n if s.flag else s.log:>3}')",
        "print(f'{(s.n if s.flag else s.role) if s.m else None:d}')",
        "if s.opt is not None: print(f'{s.opt:>3}')",
        "if s.flag: print(f'{None:>3}')",
    ],
)
def test_printing_fails_where_it_does_in_python(line, tmp_path):
    assert compare(program(line), tmp_path, states=40)


def test_a_function_of_the_file_that_is_named_print_keeps_its_effect(tmp_path):
    printing = staged("def print(n): s.n = n\nprint(1)", tmp_path)
    assert printing.content_hash == staged("s.n = 1", tmp_path).content_hash


@pytest.mark.parametrize(
    "text",
    [
        program("s.n += 1"),
        program("s.isr.add(s.who)"),
        program(f"{FROM}when\nwhen(s.flag)"),
        program("pass") + "def helper(state):\n    state.n == 1\n",
        program("pass") + "errors = [error for error in Enum('Error', ('', 'timeout')) if error]\n",
    ],
    ids=["overflow", "member", "call", "slip", "top level"],
)
def test_no_advice_names_a_block_that_plain_python_lacks(text, tmp_path):
    def take_last_step():
        protocol_of_file = protocol("p", variables=variables(3), actions=[action(loaded(path)["act"])])
        return list(successors(protocol_of_file, tuple(cell.domain.high for cell in protocol_of_file.cells)))

    path = tmp_path / "program.py"
    path.write_text(text)
    with pytest.raises((ModelError, ModelFault)) as error:
        take_last_step()
    assert "when(" not in error.value.instead
    assert "`if" in error.value.instead
