"""Expressions are shared, and their memory is bounded."""

import enum
import gc
import weakref

from tidegauge.model.language import Range, action, protocol
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT


def test_an_unused_expression_is_freed_in_the_end_and_a_used_one_stays_unique() -> None:
    def made(number: int) -> ex.Expr:
        return ex.less(ex.read(number, INT, 0, 2), ex.constant(1))

    used, unused = made(100_000), weakref.ref(made(100_001))
    for number in range(100_002, 110_000):
        made(number)
    assert unused() is None
    assert made(100_000) is used


def test_a_content_hash_does_not_depend_on_the_constants_of_earlier_protocols() -> None:
    def hash_with(value: int) -> str:
        @action
        def assign(state):
            state.x = value

        gc.collect()
        return protocol("p", variables={"x": Range(0, 7_000)}, actions=[assign]).content_hash

    named = enum.Enum("Level", {"HIGH": 6_543}, type=int).HIGH
    plain = hash_with(6_543)
    ex.forget()
    hash_with(named)
    assert hash_with(6_543) == plain
