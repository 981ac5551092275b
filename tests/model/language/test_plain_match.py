"""`match` means what it means in CPython, in both stagings, or is refused at the line of its pattern."""

import random
import textwrap

import pytest
from plain_programs import compare, loaded, program, variables
from random_plain import START, TOTAL, Writer

from tidegauge.model.errors import ModelError
from tidegauge.model.language import action, protocol


def stage(text, folder):
    path = folder / "program.py"
    path.write_text(text)
    return protocol("p", variables=variables(3), actions=[action(loaded(path)["act"])])


def write_match(subject, *patterns):
    cases = (f"    case {pattern}: s.out = {number}" for number, pattern in enumerate(patterns, start=1))
    return "\n".join((f"match {subject}:", *cases))


@pytest.mark.parametrize(
    "body",
    [
        write_match("s.role", "'idle' if s.flag", "'busy' | 'idle'"),
        write_match("s.who", "None", "'A' | 'C'", "_"),
        write_match("s.opt", "-1", "0 | None", "_ if s.opt > 1"),
        write_match("s.n - 1", "None", "-1", "1"),
        write_match("s.n", "True", "False", "1", "0"),
        write_match("s.flag", "1", "0"),
        write_match("s.flag", "None", "False", "True"),
        write_match("s.flag if s.m else s.n", "True", "1", "False", "0"),
        write_match("s.flag if s.m else None", "False", "True", "None"),
        write_match("(s.flag if s.m == 1 else s.n) if s.m else None", "False", "0", "True", "None"),
        write_match("s.log.pop()", "0", "1", "2"),
        write_match("s.log[0]", "_"),
        write_match("s.n", "0 if s.log.pop()", "0 | 1 if s.log[0]", "_"),
        write_match("(k := s.n + s.m)", "0", "_ if k > 2"),
        "limits = EpochEnd(1, s.m)\n" + write_match("s.n", "limits.epoch", "limits.end_offset"),
        "def clear():\n    s.n = 0\n" + write_match("s.n", "_ if clear()", "0", "1"),
        "match s.n:\n case 0:\n  match s.m:\n   case 1: s.out = 1\n case 1: s.out = 2\n case _: require(False)",
        "for x in s.log:\n match x:\n  case 0: continue\n  case 1: break\n  case _: return\ns.out = 1",
        "def f(x):\n match x:\n  case None: return 7\n  case 0: k = 1\n  case _: k = x\n return k\ns.out = f(s.opt)",
    ],
)
def test_it_means_what_python_means(body, tmp_path):
    assert compare(program(body), tmp_path, states=60)


def write_random_match(seed):
    writer = Writer(seed)
    writer.in_helper = False
    rng = random.Random(seed)
    lines = [f"match {writer.filled(writer.pick('<N>; <O>; <B>; (<B> if <C> else <O>)'), 2, [])}:"]
    for _ in range(rng.randint(1, 4)):
        pattern = " | ".join(rng.sample(["-1", "0", "1", "2", "None", "True", "False"], rng.randint(1, 3)))
        head = writer.pick(f"{pattern}; {pattern} if <C>; _ if <C>")
        lines += [f"    case {writer.filled(head, 1, [])}:", textwrap.indent(writer.block(1, [], False), "    ")]
    return program(
        "\n".join(("def helper(s, a, o): return a", f"a, o = s.n, s.opt\n{START}", *lines, f"s.out += {TOTAL}"))
    )


@pytest.mark.required
@pytest.mark.filterwarnings("ignore::SyntaxWarning")  # for `0 is None`
def test_random_cases_mean_what_python_means(tmp_path):
    refusals = []
    for seed in range(100):
        try:
            compare(write_random_match(seed), tmp_path)
        except ModelError as error:
            refusals.append(error)
    assert len(refusals) < 10


@pytest.mark.parametrize("pattern", ["k", "1 as k", "(0, 1)", "[*_]", "int()", "{0: 1}", "2 | int()", "_ if (k := 1)"])
def test_another_pattern_is_refused_at_its_line(pattern, tmp_path):
    with pytest.raises(ModelError) as error:
        stage(program(write_match("s.n", "0", pattern)), tmp_path)
    assert error.value.where.line == 5
    assert error.value.instead


def test_each_case_is_a_branch_on_its_own_line(tmp_path):
    (step,) = stage(program(write_match("s.n", "0", "1 if s.flag", "_")), tmp_path).steps
    assert [choice.place.line for choice in step.choices] == [4, 5]


def test_each_number_of_a_pattern_may_be_a_threshold(tmp_path):
    staged = stage(program(write_match("s.n", "0", "1 | 7 | 8")), tmp_path)
    (margins,) = staged._margins.values()
    assert sorted(calls[0][1] for _, calls in margins) == [4, 5, 5, 5]
