"""Translated kernels compute what Python does, wrapped to 64 bits, and anything else is refused."""

import random
import re
import runpy
import textwrap
from itertools import product
from typing import NamedTuple

import numpy as np
import pytest
from c_functions import native, pointer_to

from tidegauge.checker.core.search.compile.translator.functions import part, text_of

SMALL = [0, 1, 2, 3, 7, 63, 64, 65, 255, 2**31, 2**32, 2**53 + 1, 2**63 - 2, 2**63 - 1]
SMALL += random.Random(1).sample(range(2**63 - 1), 6)
NUMBERS = {np.int64: SMALL + [~each for each in SMALL], np.uint64: SMALL + [2**64 + ~each for each in SMALL]}
OF_ONE_SIGN = ["a // b", "a % b", "min(a, b)", "max(a, b)", "a and b", "a or b", "a if a & 1 else b"]
OF_THE_LEFT_SIGN = ["a << b", "a >> b", "-a", "~a", "abs(a)"]
TRUTHS = ["a < b", "a <= b", "a == b", "a != b", "a >= b", "a > b", "not a", "(a < b) - (b < a)"]
WRAPPING = [f"a {operator} b" for operator in "+-*&|^"]


@pytest.fixture
def written(tmp_path):
    def write(body, **names):
        (path := tmp_path / "kernel.py").write_text(f"def f(a, b, c=0):\n{textwrap.indent(body, '    ')}\n")
        return part(runpy.run_path(str(path), {"np": np, **names})["f"])

    return write


def in_python(expression, a, b):
    if expression in ("a << b", "a >> b") and not 0 <= b < 300:
        b = 300
    try:
        return eval(expression, {"a": a, "b": b}) % 2**64
    except ZeroDivisionError:
        return 0


@pytest.mark.parametrize(("left", "right"), list(product(NUMBERS, repeat=2)))
@pytest.mark.parametrize("expression", WRAPPING + OF_ONE_SIGN + OF_THE_LEFT_SIGN + TRUTHS)
def test_value_and_sign(written, expression, left, right):
    function = written(f"x = {expression}\nreturn x < 0 if c else np.int64(x)")
    if expression in OF_ONE_SIGN and left != right:
        with pytest.raises(TypeError, match="sign"):
            text_of({function: (left(0), right(0))})
        return
    signed = expression in TRUTHS or left is np.int64 or (right is np.int64 and expression in WRAPPING)
    compiled = native(function, left(0), right(0), 0)
    for a, b in product(NUMBERS[left], NUMBERS[right]):
        expected = in_python(expression, a, b)
        assert (compiled(a, b, 0), compiled(a, b, 1)) == (expected, signed and expected >= 2**63), (a, b)


@pytest.mark.parametrize("number", [2**63 - 1, 2**63, 2**64 - 1])
def test_a_literal_is_unsigned_if_it_needs_the_top_bit(written, number):
    compiled = native(written(f"return {number} >> a"), 0, 0)
    assert compiled(1, 0) == number >> 1


@pytest.mark.parametrize("kind", [f"{sign}int{bits}" for sign in ("", "u") for bits in (8, 16, 32, 64)])
def test_conversions_and_memory(written, kind):
    body = f"if c:\n  return np.{kind}(a)\nat(b)[1] = a - 1\nat(b)[1] += 1\nreturn at(b)[1]"
    compiled, array = native(written(body, at=pointer_to(kind)), 0, 0, 0), np.full(3, 9, kind)
    for a in NUMBERS[np.int64]:
        expected = int(np.int64(a).astype(kind))
        assert compiled(a, 0, 1) == compiled(a, array.ctypes.data, 0) == expected % 2**64
        assert array.tolist() == [9, expected, 9]


class Pair(NamedTuple):
    x: int
    y: int


@part
def ordered(a, b):
    if a > b:
        a, b = b, a
    return a, b


@pytest.mark.parametrize("level", [0, 2])
@pytest.mark.parametrize(
    "body",
    [
        "for i in range(a):\n  a -= 1\n  i += 2\n  c += i\nreturn c + a",
        "i = 99\nfor i in range(a, b, 3):\n  pass\nreturn i",
        "for i in range(0x7FFFFFFFFFFFFFF0 + a, 0x7FFFFFFFFFFFFFFF, 7):\n  c += 1\nreturn c",
        "for i in range(a):\n  for j in range(b):\n    if j == 1: continue\n    if j > i: break\n    c += j\nreturn c",
        "for i in (a, b, a + b):\n  if i == 1: continue\n  if i == 2: break\n  b = 0\n  c = 9 * c + i\nreturn c",
        "for i in (a, b):\n  return i",
        "while True:\n  a += 2\n  x = a\n  if a > b: break\nreturn x",
        "while a < b and not a == 3:\n  a += 1\n  if a & 1: continue\n  c += a\nreturn c",
        "if a < 0:\n  return 1\nelif a and b or b > 2:\n  x = 2\nelse:\n  x = 3\nreturn x",
        "return (a or b) and (b - 1 and a - 1 or 7)",
        "pair = ordered(a, b)\nreturn 100 * pair[0] + 10 * ordered(b, 2)[1] + a + len(pair)",
        "old = Pair(a, b)\nnew = old._replace(y=a * b)\nreturn 10000 * new.x + 100 * new.y + old.y",
    ],
)
def test_control_flow(written, body, level):
    function = written(body, ordered=ordered, Pair=Pair)
    compiled = native(function, 0, 0, level=level)
    for a, b in product(range(-3, 8), repeat=2):
        assert compiled(a, b) == function(a, b) % 2**64, (a, b)


@part
def bump(array):
    array[0] += 1
    return array[0]


def test_effects_happen_as_often_and_in_the_same_order(written):
    body = "p = at(b)\na and bump(p)\np[bump(p)] += bump(p)\np[bump(p)] = bump(p) if a else a or bump(p) + bump(p)"
    compiled = native(written(body, at=pointer_to(np.int64), bump=bump), 0, 0)
    for a in (0, 1):
        found, expected = np.zeros((2, 9), np.int64)
        compiled(a, found.ctypes.data)
        written(body, at=np.asarray, bump=bump)(a, expected)
        assert found.tolist() == expected.tolist()


@pytest.mark.parametrize(
    "body",
    [
        *(f"return {each}" for each in ("a / b", "a ** b", "a + 1.5", "'a'", "[a]", "a < b < c", "a is b", "a[0]")),
        *(f"return {each}" for each in ("a.real", "missing", "f(a, b)", "pow(a, b)", "min(a, b, c)", "(a, b)[c]")),
        *(f"return {each}" for each in (2**64, "plain(a, b, c)", "ordered(a)", "ordered(a, b=b)", "(a,) + (b,)")),
        *(f"for i in {each}: pass" for each in ("a", "range(a, b, c)", "range(a, b, -1)", "range(a, np.uint64(b))")),
        *(f"return {each}.x" for each in ("a._replace(x=b)", "Pair(a, b)._replace(z=b)", "Pair(a, b)._replace(**a)")),
        "a = np.uint64(b)",
        "a, b = a, b, c",
        "assert a",
        "if a: return 1",
        "if a: x = 1\nreturn x",
        "for i in range(a): pass\nreturn i",
        "while a: x = 1\nreturn x",
        "while a: pass\nelse: pass",
        "for i in range(a): pass\nelse: pass",
    ],
)
def test_refused_with_file_and_line(written, body):
    line = 3 if "\nreturn" in body else 2
    with pytest.raises(TypeError, match=re.escape(f"kernel.py:{line}:")):
        text_of({written(body, ordered=ordered, Pair=Pair, plain=in_python): (0, 0)})
