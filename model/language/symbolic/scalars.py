"""Stand-ins for conditions, numbers and named values, which turn a model's Python code into formulas for all sizes.

To prove a model for logs of any length, the checker runs its functions on these objects. Each holds a `Term`, a formula
tree with an operator `op`, operands `args` and a type `domain`. Python's operators build larger trees: for two
`Number`s, `length + 1 < limit` gives a `Truth` that holds that formula. `term_of` converts any value to a term, and
`wrap` puts a term in the right class.

Searches run the same functions with known bounds, on the base classes. That run is called ordinary staging. Both runs
must mean the same, so an operation raises `Refused` wherever they could differ. For example, `log_size > 2` is a Python
bool there, which `~` does not negate, so `~` is refused on it here.

The operators also gather hints on which fixed bounds are large enough to test the code. `_note_constants` records the 5
in `offset > 5`, and passes it to the draft.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, NoReturn

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.internal.switches import UNSTAGED
from tidegauge.model.language import scalars
from tidegauge.model.language.domains import BOOL, INT, Domain, Map, Option, Record, Scalar, Sequence, Set
from tidegauge.model.language.staging.draft import symbolic_draft
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.terms import Op, Term
from tidegauge.model.language.values import composites
from tidegauge.model.language.values.subsets import Subsets

#: Two of the values of `Value._origin`.
COMPUTED = "computed"
PYTHON = "python"
_USE_WHERE = (
    "In plain Python, move this into a function that an action calls. In the explicit dialect, choose with "
    "where(condition, a, b), restrict with implies(...), and write minimum(...) or maximum(...)"
)


class Refused(ModelError):
    """An error for code that cannot become a formula for all sizes.

    `needed_terms` are the terms whose concrete values the code needs, and `variables` are the loop variables in them.
    The code may still work if those loops are unrolled, so that it runs once for each value.
    """

    def __init__(self, what: str, instead: str, *needed_terms: Term, where: SourceLocation | None = None) -> None:
        why = "Proofs for all sizes and the export to TLA+ run the model without values for its bounds"
        super().__init__(what, where=where or here(), why=why, instead=instead)
        self.variables = frozenset().union(*(term.free for term in needed_terms))
        # The draft is the record of the function that is running.
        if draft := symbolic_draft():
            draft.refusal = draft.refusal or self  # even if the function catches it


def unsupported(what: str, instead: str = "Write it with other operations of the language") -> Callable[..., NoReturn]:
    """Return a method that refuses the operation that `what` names."""

    def refuse(*values: object, **_: object) -> NoReturn:
        terms = [value._term for value in values if isinstance(value, Value)]
        raise Refused(f"{what} has no symbolic form", instead, *terms)

    return refuse


class Value:
    """Anything that stands for a term.

    All numbers have the same type as terms. `_origin` keeps the differences that ordinary staging would see, if known:

        `state.epoch`       its declared domain   if that is optional, `is None` in plain Python tests for -1
        `state.epoch + 0`   `COMPUTED`            the same term, but `is None` is false
        `log_size - 1`      `PYTHON`              an int or bool there, so it never equals none and `~` is refused
    """

    _term: Term
    _origin: Scalar | str | None = None

    def __eq__(self, other: object) -> Any:
        # a Python int never equals none, even if it is -1
        if other is scalars.none and self._origin is PYTHON:
            return wrap(t.FALSE, PYTHON)
        self_term, other_term = to_common_terms(self, other)
        _note_constants(self_term, other_term)
        return _wrap_result(t.equal(self_term, other_term), self, other)

    def __ne__(self, other: object) -> Any:
        return _wrap_result(t.negate((self == other)._term), self, other)

    def __hash__(self) -> int:
        raise Refused("a Python set or dictionary needs the value of this key", "Use a function of it", self._term)

    def __repr__(self) -> str:
        return "a symbolic value"


def _make_operator(build: Callable[[Term, Term], Term], is_reflected: bool = False) -> Any:
    """Return a method such as `__add__`, which calls `build` on the operands' terms, swapped if `is_reflected`."""

    def apply(self: Value, other: object) -> Any:
        self_term = self._term
        other_term = term_of(other, self._term.domain)
        _note_constants(self_term, other_term)
        return _wrap_result(build(other_term, self_term) if is_reflected else build(self_term, other_term), self, other)

    return apply


def _wrap_result(term: Term, *operands: object) -> Any:
    """Wrap an operator's result. Ordinary staging has a Python value there only if all operands are Python values."""
    is_python = all(
        operand._origin is PYTHON if isinstance(operand, Value) else isinstance(operand, int) for operand in operands
    )
    if is_python:
        return wrap(term, PYTHON)
    return wrap(term, COMPUTED if term.domain is t.INTEGER else None)


class _Scalar(Value):
    # The base classes offer these two, which exist only with known bounds.
    expr: Any = property(unsupported("the expression of a value"))
    domain: Any = property(unsupported("the range of a value"))

    def __init__(self, term: Term, origin: Scalar | str | None = None) -> None:
        self._term = term
        self._origin = origin

    def __deepcopy__(self, _: object = None) -> _Scalar:
        return self

    __copy__ = __deepcopy__

    def _require_constant(self) -> int:
        if self._term.op is not Op.CONSTANT:
            raise Refused("Python needs a value here that depends on the bounds", _USE_WHERE, self._term)
        return int(self._term.value)

    def __bool__(self) -> bool:
        return bool(self._require_constant())

    def __repr__(self) -> str:
        """Return a constant's value as text, as ordinary staging does, since a model may branch on `str(value)`."""
        # `UNSTAGED` is set while the model's file runs, and there is a draft while one of its functions does.
        is_outside_model = not (symbolic_draft() or UNSTAGED.get())
        if is_outside_model:
            return super().__repr__()
        # Ordinary staging does not know such a value either, and also prints a placeholder.
        reads_state = any(term.op in (Op.STATE, Op.NEXT) for term in t.walk([self._term]))
        if reads_state:
            return super().__repr__()
        # It would print the real value of a bound or parameter, so those are refused.
        code = self._require_constant()
        return str(code if self._term.domain is t.INTEGER else self._term.domain.show(code))

    @property
    def is_none(self) -> Any:
        return self == scalars.none


class Truth(_Scalar, scalars.Truth):
    __and__ = _make_operator(t.both)
    __rand__ = _make_operator(t.both, is_reflected=True)
    __or__ = _make_operator(lambda a, b: t.junction(Op.OR, (a, b)))
    __ror__ = _make_operator(lambda a, b: t.junction(Op.OR, (b, a)))

    def __invert__(self) -> Truth:
        if self._origin is PYTHON:
            raise Refused("in a search this is a Python bool, which ~ does not negate", "Reverse the comparison")
        return Truth(t.negate(self._term))


_refuse_arithmetic = unsupported("//, % or **", "Add and compare instead, or divide only a number of replicas")


def _is_count_of_members(number: Term) -> bool:
    """Whether a number is made of counts of replicas or other names, as a majority is, and of no offset or epoch."""
    if number.op is Op.BOUND:
        return number.value.name in (t.REPLICAS_BOUND, t.MIN_ISR_BOUND)
    if number.op is Op.SIZE:
        return bool(number.args[0].domain.element.sort != INT)
    operands = (operand for operand in number.args if operand.op is not Op.CONSTANT)
    return number.op in (Op.ADD, Op.SUBTRACT, Op.MULTIPLY, Op.DIVIDE) and all(map(_is_count_of_members, operands))


class Number(_Scalar, scalars.Number):
    __add__ = __radd__ = _make_operator(partial(t.arithmetic, Op.ADD))
    __mul__ = __rmul__ = _make_operator(partial(t.arithmetic, Op.MULTIPLY))
    __sub__ = _make_operator(partial(t.arithmetic, Op.SUBTRACT))
    __rsub__ = _make_operator(partial(t.arithmetic, Op.SUBTRACT), is_reflected=True)
    __lt__ = _make_operator(partial(t.compare, Op.LESS))
    __gt__ = _make_operator(partial(t.compare, Op.LESS), is_reflected=True)
    __le__ = _make_operator(partial(t.compare, Op.AT_MOST))
    __ge__ = _make_operator(partial(t.compare, Op.AT_MOST), is_reflected=True)
    __mod__ = __pow__ = __rfloordiv__ = __rmod__ = __rpow__ = _refuse_arithmetic

    def __floordiv__(self, divisor: object) -> Any:
        if not (type(divisor) is int and divisor > 0 and _is_count_of_members(self._term)):
            _refuse_arithmetic(self, divisor)
        return _wrap_result(t.node(Op.DIVIDE, t.INTEGER, self._term, t.constant(divisor)), self)

    def __abs__(self) -> Any:
        return _wrap_result(t.arithmetic(Op.MAXIMUM, self._term, (0 - self)._term), self)

    def __index__(self) -> int:
        return self._require_constant()


class Choice(Number):
    """A value that is either a computed number or none, as in `where(found, offset + 1, none)`.

    None is always -1 here. Ordinary staging stores it just below the range that it infers for the number, which is
    unknown here. The two agree only once the value is assigned to an optional variable. So `_term_of` reads `assigned`
    for that purpose, and any use of `_term` is refused.
    """

    def __init__(self, term: Term) -> None:
        self.assigned = term

    @property
    def _term(self) -> Term:  # type: ignore[override]  # never assigned here
        instead = "Write -1 in place of that none, and `== -1` in place of is_none"
        raise Refused("this uses a choice between none and a computed number", instead)


class Member(_Scalar, scalars.Member):
    """A named value, such as a replica or a member of an enumeration."""

    @property
    def position(self) -> int:
        return self._require_constant()


#: The class for each kind of domain that is not scalar; `containers` fills it.
CONTAINERS: dict[type, Callable[[Term], Value]] = {}


def wrap(term: Term, origin: Scalar | str | None = None) -> Any:
    if not isinstance(term.domain, Scalar):
        return CONTAINERS[type(term.domain)](term)
    return {BOOL: Truth, INT: Number}.get(term.domain.sort, Member)(term, origin)


def to_common_terms(value: object, other: object) -> tuple[Term, Term]:
    """Convert two values to terms of one domain, taken from the first value that is not a Python literal."""
    typed_values = [
        operand for operand in (value, other) if isinstance(operand, Value | scalars.Scalarlike | composites.Composite)
    ]
    if typed_values:
        domain = _term_of(typed_values[0]).domain
    else:
        domain = t.BOOLEAN if isinstance(value, bool) else t.INTEGER
    return term_of(value, domain), term_of(other, domain)


def term_of(value: Any, domain: Domain | None = None) -> Term:
    """Convert a value to a term of the domain. Without a domain, a Python literal is taken for a number."""
    term = _term_of(value, domain)
    # `state.offset = 5` compares nothing, but the 5 must fit a range that depends on a bound, so it counts too.
    return _note_constants(term, meets_bound=not is_fixed(domain)) if term.domain is t.INTEGER else term


def _term_of(value: Any, domain: Domain | None = None) -> Term:
    if isinstance(value, Value):
        term = value.assigned if isinstance(value, Choice) and isinstance(domain, Option) else value._term
    # The next two cases are constants of ordinary staging, such as those that a file makes at its top level.
    elif isinstance(value, scalars.Scalarlike) and value.expr.is_constant:
        require_none_is_minus_one(value.domain)
        term = t.constant(value.expr.value, value.domain)
    elif isinstance(value, composites.Composite) and isinstance(value._domain, Set):
        # Such a set is stored as one Boolean flag for each possible member. List the members whose flag is true.
        element = value._domain.element
        flags = composites.load(value)
        codes = (code for code, flag in zip(element.codes(), flags, strict=True) if flag.value)
        term = t.node(Op.SET, value._domain, *(t.constant(code, element) for code in codes))
    else:
        return _convert_literal(value, domain or t.INTEGER)
    if domain is not None and domain is not term.domain and _domain_signature(term.domain) != _domain_signature(domain):
        raise Refused("these values are not of one domain at all bounds", "Declare both with the same domain")
    return term


def is_fixed(domain: Any) -> bool:
    """Whether this is a range of numbers that no bound changes."""
    return domain is not None and isinstance(domain.low, int) and isinstance(domain.high, int)


def _note_constants(term: Term, *others: Term, meets_bound: bool = False) -> Term:
    """Record the constants in these terms before simplification can drop them, and return the first term.

    The terms are the operands of one operation, and their constants add up: `length - 2 > 3` counts as 5. The draft
    keeps the largest total. It ignores `timer < 100` if no bound affects the timer. `meets_bound` makes even a lone
    constant count.
    """
    if term.domain is t.INTEGER and (draft := symbolic_draft()):
        draft.note(term, *others, meets_bound=meets_bound)
    return term


def _domain_signature(domain: Domain, is_slot: bool = False) -> object:
    """Return a key that is equal for two types if their values can be mixed at all bounds.

    Containers must have the same keys and capacity. Scalars need only be of the same kind (`sort`). But in a sequence
    (`is_slot`) they must also have the same lowest value, since a read beyond the end gives that value.
    """
    match domain:
        case Record(fields=fields):
            return [(name, _domain_signature(part, is_slot)) for name, part in fields.items()]
        case Map(key, value):
            return _domain_signature(Set(key)), _domain_signature(value, is_slot)
        case Set(element):
            return element.sort, every(element).args
        case Sequence(capacity=capacity, slot=slot):
            return term_of(capacity), _domain_signature(slot, is_slot=True)
    return domain.sort, is_slot and term_of(domain.low)


def _convert_literal(value: Any, domain: Domain) -> Term:
    match domain:
        case Scalar() if value is scalars.none:
            return t.constant(-1, domain)
        case Scalar():
            return t.constant(scalars.lift(value, domain).value, domain)
        case Record(fields=fields) if isinstance(value, Mapping) and value.keys() == fields.keys():
            return t.node(Op.RECORD, domain, *(term_of(value[name], part) for name, part in fields.items()))
        case Set(element) if isinstance(value, set | frozenset):
            return t.node(
                Op.SET, domain, *sorted((term_of(part, element) for part in value), key=lambda term: term.value)
            )
        case Sequence(element) if isinstance(value, list | tuple):
            return t.node(Op.SEQUENCE, domain, *(term_of(part, element) for part in value))
    raise ModelError(f"{value!r} is not a value of this {type(domain).__name__}", where=here())


def require_none_is_minus_one(domain: Scalar) -> None:
    """Refuse a type such as "1..3 or none". Ordinary staging stores its none as 0, while none is always -1 here."""
    if isinstance(domain, Option) and domain.none != -1:
        raise Refused("an option of numbers that do not begin at 0 has no symbolic form", "Let the range begin at 0")


def every(domain: Scalar) -> Term:
    """Return the term for the set of all values of a domain. Replicas of unknown number are a range of integers."""
    require_none_is_minus_one(domain)
    # A `RANGE` excludes its end, and `EVERY` is a whole domain of known size.
    if domain.sort == INT or domain._has_unknown_size:
        return t.node(Op.RANGE, Set(domain), term_of(domain.low), term_of(domain.high + 1))
    if isinstance(domain, Option):
        return t.node(Op.UNION, Set(domain), every(domain.inner), t.node(Op.SET, Set(domain), t.lowest(domain)))
    return t.node(Op.EVERY, Set(domain))


def member(domain: Scalar, code: int) -> Term:
    """Return the constant with this integer code. The code of a parameter that is a set (`Subsets`) is a bit mask."""
    if isinstance(domain, Subsets):
        element = domain.element
        return t.node(
            Op.SET, Set(element), *(t.constant(member_code, element) for member_code in domain.members_of(code))
        )
    return t.constant(code, domain)
