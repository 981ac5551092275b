"""The symbolic conditions, numbers and named members that a model's functions compute with.

A function is staged: it runs once, on values that stand for every state. `Truth`, `Number` and `Member` wrap an
expression and overload Python's operators, so `state.n + 1 < 3` builds a larger expression. Python cannot branch on
such a value, so `if`, `and`, `or` and `not` raise errors that say what to write instead (`where`, `&`, `|`, `~`).

`lift` converts a value to its expression (`Expr`), and `wrap` converts back. Expressions are simplified, so a `Truth`
also has a `Formula`, which keeps the parts and lines as the user wrote them, for reports. `compared` only records a
comparison, for the report on bounds that are too small.

An option stores none as its lowest code, `domain.low` or `domain.none`, just below its numbers. There are two cases:

    Option(Range(0, 3))    none is -1. A negative code is meant to double as that number, so `x == -1` tests for none.
    Option(Range(1, 3))    none is 0, which must not pass for the number 0. So `x == 0` is false even where x is none.

In the second case, a `Clash` describes the states in which a conversion would confuse none and the number.
"""

from __future__ import annotations

import operator
from collections.abc import Callable
from functools import cache
from typing import Any, Final

from tidegauge.model.errors import ModelError, nearest
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import BOOL, INT, Bool, Enum, Json, Option, Range, Scalar, Scalarset
from tidegauge.model.language.expr import Expr
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.margins import compared
from tidegauge.model.language.plain.files import USE_PLAIN, is_in_plain_file
from tidegauge.model.language.staging.clashes import Clash, any_occurs
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.unsupported import IN_PARENTHESES, lacks, no_condition


class Nothing:
    """The value of an option that holds nothing."""

    def __repr__(self) -> str:
        return "none"


none: Final = Nothing()

_BOOL: Final = Bool()

#: Division, remainder and power are tables with an entry for each value.
LARGEST_TABLE: Final = 1_024


class Scalarlike:
    """The base of `Truth`, `Number` and `Member`. `domain` is the type that the value was read from or computed in."""

    __slots__ = ("domain", "expr")

    def __init__(self, expr: Expr, domain: Scalar) -> None:
        self.expr = expr
        self.domain = domain

    def __eq__(self, other: object) -> Truth:  # type: ignore[override]  # symbolic, as in every embedded language
        is_equal = ex.equal(*compared(self.expr, "==", lift(other, self.domain)))
        if self.expr.sort == INT:
            if isinstance(self.domain, Option):
                is_equal = _tell_none_from_number(is_equal, option=self, value=other)
            elif isinstance(other, Scalarlike) and isinstance(other.domain, Option):
                is_equal = _tell_none_from_number(is_equal, option=other, value=self)
        return _make_atom(is_equal, self._are_both_constant(other))

    def __ne__(self, other: object) -> Truth:  # type: ignore[override]
        return ~(self == other)

    def __hash__(self) -> int:
        raise ModelError(
            "a symbolic value cannot be a member of a Python set or a dictionary key",
            where=here(),
            why="Whether two of them are equal differs from state to state",
            instead="Write empty_set(domain).including(x)",
        )

    @property
    def is_none(self) -> Truth:
        if not isinstance(self.domain, Option):
            raise ModelError(f"a value of {self.domain} is never none", where=here())
        return self == none

    @property
    def is_some(self) -> Truth:
        return ~self.is_none

    def __bool__(self) -> bool:
        problem = "a symbolic value cannot be used as a Python bool"
        if is_in_plain_file(here()):
            instead = "Compare it with ==, or test it with `if` in a function that an action or a property calls"
            raise ModelError(problem, where=here(), instead=instead)
        raise ModelError(
            problem,
            where=here(),
            why="Python's if, and, or, not and in cannot look at every state at once",
            instead=f"{USE_PLAIN}. Or choose a value with where(condition, a, b), and put updates under "
            "`with when(condition):`. Combine conditions with &, |, ~, all_of(...) and any_of(...); for min and max, "
            "write minimum(...) and maximum(...)",
        )

    def _are_both_constant(self, other: object) -> bool:
        return self.expr.is_constant and (not isinstance(other, Scalarlike) or other.expr.is_constant)

    def __repr__(self) -> str:
        return self.domain.show(self.expr.value) if self.expr.is_constant else f"a value of {self.domain}"


def _tell_none_from_number(codes_are_equal: Expr, option: Scalarlike, value: object) -> Expr:
    """Return `option == value`. If none is stored as 0, then both sides or neither must be the real number 0."""
    domain = option.domain
    if domain.low < 0:
        return codes_are_equal
    # An option can be the real 0 only if it is computed, as `where(c, 0, x)` is.
    option_clashes = any_occurs(clashes_of(option, domain))
    value_clashes = any_occurs(clashes_of(value, domain))
    if option_clashes is ex.FALSE and looks_like_none(value, domain):
        # For a stored option x and a number n, write "x = n and x is not none". That is equivalent to the general form,
        # "x = n and n is not 0".
        value_clashes = ex.equal(option.expr, lift(none, domain))
    if option_clashes is value_clashes:
        return codes_are_equal
    return ex.conjunction((codes_are_equal, ex.equal(value_clashes, option_clashes)))


_AS_NUMBER: Final = "Write where(condition, 1, 0)"


def _constant_only_operator(compute: Callable[[Any, Any], Any], name: str, instead: str) -> Callable[..., Any]:
    """Return an operator of Python's bool that works on constant conditions, and refuses any other."""

    def apply(*operands: object) -> Any:
        try:
            integers = [int(operand) if isinstance(operand, Truth) else operand for operand in operands]
        except ModelError:
            return lacks(name, instead)()
        return compute(*integers)

    return apply


class Truth(Scalarlike):
    """A condition. `fixed` says that it depends on parameters alone, not on the state."""

    __slots__ = ("fixed", "formula")

    def __init__(self, formula: Formula, fixed: bool = False) -> None:
        self.expr = formula.expr
        self.domain = _BOOL
        self.formula = formula
        self.fixed = fixed

    __add__ = __radd__ = _constant_only_operator(operator.add, "+ of conditions", "Write count(a, b) for how many hold")
    __mul__ = __rmul__ = _constant_only_operator(operator.mul, "* of conditions", _AS_NUMBER)
    __sub__ = _constant_only_operator(operator.sub, "- of conditions", _AS_NUMBER)
    __rsub__ = _constant_only_operator(lambda condition, other: other - condition, "- of conditions", _AS_NUMBER)
    __lt__, __le__, __gt__, __ge__ = (
        _constant_only_operator(comparison, "order of conditions", "Write implies(a, b)")
        for comparison in (operator.lt, operator.le, operator.gt, operator.ge)
    )

    def __index__(self) -> int:
        return int(bool(self))

    def __hash__(self) -> int:
        return hash(bool(self)) if self.expr.is_constant else super().__hash__()

    def __and__(self, other: object) -> Truth:
        return both(Shape.ALL, self, as_truth(other))

    def __or__(self, other: object) -> Truth:
        return both(Shape.ANY, self, as_truth(other))

    def __xor__(self, other: object) -> Truth:
        return self != as_truth(other)

    __rxor__ = __xor__
    __rand__ = __and__
    __ror__ = __or__

    def __invert__(self) -> Truth:
        formula = Formula(Shape.NOT, ex.negate(self.expr), (self.formula,), place=here())
        return Truth(formula, self.fixed)

    def __bool__(self) -> bool:
        if self.expr.is_constant:
            return bool(self.expr.value)
        return super().__bool__()


_TRY_EACH_VALUE: Final = "Try each value, as in first(((n == k, x // k) for k in range(1, 4)), otherwise=0)"


class Number(Scalarlike):
    """An integer, with exact ranges: arithmetic never wraps."""

    __slots__ = ()

    # `lacks` makes an operator that raises an error with this advice.
    __truediv__ = __rtruediv__ = lacks("fractions", "Write x // 2, or multiply the other side: 2 * votes > nodes")
    __divmod__ = __rdivmod__ = lacks("divmod", "Write x // k and x % k")
    __and__ = __or__ = __invert__ = lacks("&, | and ~ of numbers", IN_PARENTHESES)

    def __add__(self, other: object) -> Number:
        return number(ex.add(self.expr, lift(other, self.domain)))

    def __radd__(self, other: object) -> Number:
        return number(ex.add(lift(other, self.domain), self.expr))

    def __sub__(self, other: object) -> Number:
        return number(ex.subtract(self.expr, lift(other, self.domain)))

    def __rsub__(self, other: object) -> Number:
        return number(ex.subtract(lift(other, self.domain), self.expr))

    def __mul__(self, other: object) -> Number:
        return number(ex.multiply(self.expr, lift(other, self.domain)))

    __rmul__ = __mul__

    def __neg__(self) -> Number:
        return 0 - self

    def __abs__(self) -> Number:
        return number(ex.maximum_of(self.expr, (-self).expr))

    def __floordiv__(self, other: object) -> Number:
        return self._tabulate("//", other, int.__floordiv__)

    def __mod__(self, other: object) -> Number:
        return self._tabulate("%", other, int.__mod__)

    def __pow__(self, other: object) -> Number:
        return self._tabulate("**", other, int.__pow__)

    def __rfloordiv__(self, other: object) -> Number:
        return number(lift(other, self.domain)) // self

    def __rmod__(self, other: object) -> Number:
        return number(lift(other, self.domain)) % self

    def __rpow__(self, other: object) -> Number:
        return number(lift(other, self.domain)) ** self

    def _tabulate(self, operator: str, other: object, compute: Callable[[int, int], int]) -> Number:
        """Build `//`, `%` or `**`, which expressions lack, as a binary search in a table of all results."""
        right = lift(other, self.domain)
        low = self.expr.low
        high = self.expr.high
        if not right.is_constant or right.value < 1:
            problem = f"the right side of {operator} must be a positive constant"
            raise ModelError(problem, where=here(), instead=_TRY_EACH_VALUE)
        too_large = operator == "**" and max(-low, high).bit_length() * right.value > 60
        if high - low >= LARGEST_TABLE or too_large:
            problem = (
                f"{operator} is limited to {LARGEST_TABLE:,} values and 60 bits, and this number is in {low}..{high}"
            )
            raise ModelError(problem, where=here(), instead="Use a smaller range")

        if operator != "**":
            compared(self.expr, "//", right)

        def build_table(first: int, last: int) -> Expr:
            if first == last:
                return ex.constant(compute(first, right.value))
            middle = (first + last + 1) // 2
            return ex.choose(
                ex.less(self.expr, ex.constant(middle)), build_table(first, middle - 1), build_table(middle, last)
            )

        return number(build_table(low, high))

    def __lt__(self, other: object) -> Truth:
        return _make_atom(ex.less(*compared(self.expr, "<", lift(other, self.domain))), self._are_both_constant(other))

    def __gt__(self, other: object) -> Truth:
        return _make_atom(ex.less(*compared(lift(other, self.domain), "<", self.expr)), self._are_both_constant(other))

    def __le__(self, other: object) -> Truth:
        return _make_atom(
            ex.negate(ex.less(*compared(lift(other, self.domain), "<", self.expr))), self._are_both_constant(other)
        )

    def __ge__(self, other: object) -> Truth:
        return _make_atom(
            ex.negate(ex.less(*compared(self.expr, "<", lift(other, self.domain)))), self._are_both_constant(other)
        )

    def __bool__(self) -> bool:
        """An option has no truth, since its none is stored as a number."""
        is_known = self.expr.is_constant and not isinstance(self.domain, Option)
        return bool(self.expr.value) if is_known else super().__bool__()

    def __index__(self) -> int:
        """A parameter's value, for Python's own use (`range(epoch)`)."""
        if not self.expr.is_constant:
            raise ModelError(
                "a symbolic number cannot be used as a Python int",
                where=here(),
                instead="Index the state with it, or quantify over every value with all_of or any_of",
            )
        return self.expr.value


class Choice(Number):
    """The result of `where` on numbers that may be none. `cases` has the condition and the two alternatives.

    They are kept because the code for none depends on the range that the choice is compared with or assigned to.
    """

    __slots__ = ("cases",)

    def __init__(self, expr: Expr, domain: Option, cases: tuple[Expr, object, object]) -> None:
        super().__init__(expr, domain)
        self.cases = cases

    def __eq__(self, other: object) -> Truth:  # type: ignore[override]
        """Compare in the other side's domain, which determines the code for none."""
        lhs, rhs = (other, self) if isinstance(other, Scalarlike) and not isinstance(other, Choice) else (self, other)
        return Scalarlike.__eq__(lhs, rhs)

    __hash__ = Number.__hash__

    def within(self, domain: Option) -> Expr:
        condition, then, otherwise = self.cases
        return ex.choose(condition, lift(then, domain), lift(otherwise, domain))


class Member(Scalarlike):
    """A member of an enumeration or scalarset, or an option of one."""

    __slots__ = ()

    __lt__ = __le__ = __gt__ = __ge__ = lacks("order of members", "Compare them with ==, or declare a Range")
    __add__ = __radd__ = __sub__ = __rsub__ = lacks("arithmetic with members", "Declare a Range to compute with")
    __and__ = __or__ = __invert__ = lacks("&, | and ~ of members", IN_PARENTHESES)

    @property
    def position(self) -> int:
        """The index of a constant member. Using it treats members differently, as the proof of symmetry will notice."""
        if not self.expr.is_constant:
            raise ModelError("only a parameter or a quantified member has a position", where=here())
        return self.expr.value


def number(expr: Expr) -> Number:
    return Number(expr, _range(expr.low, expr.high))


_range = cache(Range)


def as_truth(value: object) -> Truth:
    """A condition, from a condition or from Python's True and False."""
    if isinstance(value, Truth):
        return value
    if isinstance(value, bool):
        return Truth(Formula(Shape.ATOM, ex.truth(value), place=here()), fixed=True)
    raise no_condition(value)


def both(shape: Shape, left: Truth, right: Truth) -> Truth:
    """A conjunction or disjunction of two, kept flat so that a chain of & reads as one list of parts."""
    parts = (*_flatten_parts(shape, left.formula), *_flatten_parts(shape, right.formula))
    junction = ex.conjunction if shape is Shape.ALL else ex.disjunction
    formula = Formula(shape, junction((left.expr, right.expr)), parts, place=here())
    return Truth(formula, left.fixed and right.fixed)


def _flatten_parts(shape: Shape, formula: Formula) -> tuple[Formula, ...]:
    return formula.parts if formula.shape is shape and not formula.bindings else (formula,)


def _make_atom(expr: Expr, fixed: bool) -> Truth:
    return Truth(Formula(Shape.ATOM, expr, place=here()), fixed)


def wrap(expr: Expr, domain: Scalar) -> Truth | Number | Member:
    """The symbolic value of an expression whose values come from `domain`."""
    match domain.sort:
        case "bool":
            return Truth(Formula(Shape.ATOM, expr, place=here()), fixed=expr.is_constant)
        case "int":
            return Number(expr, domain)
        case _:
            return Member(expr, domain)


def member(domain: Scalar, code: int) -> Truth | Number | Member:
    """One fixed value of a domain."""
    return wrap(ex.constant(code, domain.sort), domain)


Scalar._member = member  # `domains` cannot import this module, so it makes its members through this hook.


def lift(value: object, domain: Scalar) -> Expr:
    """The expression of anything that can stand for a value of `domain`'s sort. Raises `ModelError` otherwise."""
    if isinstance(value, Scalarlike):
        if value.domain is domain:
            return value.expr
        if value.expr.sort != domain.sort:
            raise ModelError(
                f"a value of {value.domain} cannot be compared with or assigned to one of {domain}", where=here()
            )
        if isinstance(value, Choice) and isinstance(domain, Option) and domain.none != value.domain.low:
            return value.within(domain)
        want_same_none(value.domain, domain)
        return value.expr
    if isinstance(value, Nothing):
        return _none_of(domain)
    if domain.sort == BOOL and isinstance(value, bool):
        return ex.truth(value)
    if domain.sort == INT and isinstance(value, int) and not isinstance(value, bool):
        return ex.constant(value)
    if isinstance(value, str) and domain.sort not in (BOOL, INT):
        return ex.constant(_look_up_member(value, domain), domain.sort)
    instead = "Write none, which tidegauge.model.language defines" if value is None else ""
    raise ModelError(f"{value!r} is not a value of {domain}", where=here(), instead=instead)


def _can_clash(domain: Scalar) -> bool:
    """Return whether this is an option of numbers whose none is stored as 0 or more."""
    return isinstance(domain, Option) and domain.sort == INT and domain.none >= 0


def looks_like_none(value: object, domain: Scalar) -> bool:
    """Return whether a value that is never none could be mistaken for it, as 0 would be in an option of 1..3."""
    if not _can_clash(domain) or isinstance(value, Nothing):
        return False
    return not (isinstance(value, Scalarlike) and isinstance(value.domain, Option))


def clashes_of(value: object, domain: Scalar) -> list[Clash]:
    """List the cases in which `lift(value, domain)` confuses none with a number."""
    if isinstance(value, Choice) and isinstance(domain, Option) and domain.low >= 0:
        test, then, otherwise = value.cases
        branches = ((test, then), (ex.negate(test), otherwise))
        return [clash.under(is_taken) for is_taken, branch in branches for clash in clashes_of(branch, domain)]
    if looks_like_none(value, domain):
        # A number goes into an option. The clash occurs where the expression equals the code of none.
        return [Clash(lift(value, domain), domain.low, f"assigns {domain.low} to")]
    if isinstance(value, Number) and _can_clash(value.domain) and not isinstance(domain, Option):
        # An option goes into a plain range, where its none would turn into a number. The last argument excludes the
        # states in which a `Choice` really is that number.
        is_number = any_occurs(clashes_of(value, value.domain))
        return [Clash(value.expr, value.domain.low, "assigns none to", ex.negate(is_number))]
    return []


def lift_key(value: object, domain: Scalar) -> Expr:
    """Convert a map's key or a set's member. A value whose code clashes is moved out of range, to match nothing."""
    key = lift(value, domain)
    if type(value) is Member:  # the usual key, which has no clashes
        return key
    # A code below the domain matches nothing already.
    clashes = [clash for clash in clashes_of(value, domain) if clash.code >= domain.low]
    return ex.choose(any_occurs(clashes), ex.constant(domain.low - 1), key) if clashes else key


def want_same_none(one: Scalar, other: Scalar) -> None:
    """Refuse to mix two options that store none as different numbers."""
    if isinstance(one, Option) and isinstance(other, Option) and one.none != other.none:
        raise ModelError(
            f"{one} cannot be compared with, or assigned to, {other}",
            where=here(),
            why="none is stored as the number below the range, which differs between the two",
            instead="Let both ranges begin with the same number",
        )


def _none_of(domain: Scalar) -> Expr:
    if not isinstance(domain, Option):
        raise ModelError(
            f"none is not a value of {domain}", where=here(), instead="Declare the domain as Option(...) if it may be"
        )
    return ex.constant(domain.none, domain.sort)


def _look_up_member(name: str, domain: Scalar) -> int:
    base_domain = domain.without_none
    assert isinstance(base_domain, Enum | Scalarset)
    as_json: Json = name
    try:
        return base_domain.code_of(as_json)
    except ValueError:
        problem = f"{base_domain.name} has no member {name!r}"
        raise ModelError(problem, where=here(), instead=nearest(name, base_domain.members)) from None
