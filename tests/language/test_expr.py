"""Expressions are shared, and their memory is bounded."""

import weakref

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
