"""Conditions, numbers and members that stand for terms, and the conversion of Python's values to terms."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from functools import partial
from typing import Any, NoReturn

from tidegauge.model._internal.switches import OPAQUE, UNSTAGED
from tidegauge.model.errors import ModelError
from tidegauge.model.language import scalars
from tidegauge.model.language._internal import composites
from tidegauge.model.language._internal.draft import symbolic_draft
from tidegauge.model.language._internal.source_location import here
from tidegauge.model.language._internal.subsets import Subsets
from tidegauge.model.language._symbolic import terms as t
from tidegauge.model.language._symbolic.terms import Op, Term
from tidegauge.model.language.domains import BOOL, INT, Domain, Map, Option, Record, Scalar, Sequence, Set

#: A result of arithmetic, and an `int` or `bool` such as a bound or one of `log.offsets`.
COMPUTED = "computed"
PYTHON = "python"
_CHOOSE = "Choose with where(condition, a, b), restrict with implies(...), and write minimum(...) or maximum(...)"


class Refused(ModelError):
    """Code that has no symbolic form. It may have one once the `variables` are replaced by each of their values."""

    def __init__(self, what: str, instead: str, *needed: Term) -> None:
        why = "Proofs for all sizes and the export to TLA+ run the model without values for its bounds"
        super().__init__(what, where=here(), why=why, instead=instead)
        self.variables = frozenset().union(*(each.free for each in needed))
        if draft := symbolic_draft():
            draft.refusal = draft.refusal or self  # even if the function catches it


def unsupported(what: str, instead: str = "Write it with other operations of the language") -> Callable[..., NoReturn]:
    def refuse(*values: object, **_: object) -> NoReturn:
        needed = [each._term for each in values if isinstance(each, Value)]
        for term in needed:
            note_opaque(term)
        raise Refused(f"{what} has no symbolic form", instead, *needed)

    return refuse


def note_opaque(term: Term) -> None:
    """It is not just added and compared. If it grows with the bounds, no constant says what size is enough."""
    if (found := OPAQUE.get()) is not None:
        draft = symbolic_draft()
        parts = [term] if term.domain is t.INTEGER else t.walk([term])
        is_fixed = draft._is_fixed if draft else lambda each: each.op is Op.CONSTANT
        if any(each.domain is t.INTEGER and not is_fixed(each) for each in parts):
            found.append(here())


class Value:
    """Anything that stands for a term."""

    _term: Term
    #: What ordinary staging has in its place, which a term does not show: a value that was read from this domain,
    #: `COMPUTED` or `PYTHON`.
    _origin: Scalar | str | None = None

    def __eq__(self, other: object) -> Any:
        if other is scalars.none and self._origin is PYTHON:  # not even if it is -1
            return wrap(t.FALSE, PYTHON)
        ours, theirs = pair(self, other)
        _note(ours, theirs)
        return _result(t.equal(ours, theirs), self, other)

    def __ne__(self, other: object) -> Any:
        return _result(t.negate((self == other)._term), self, other)

    def __hash__(self) -> int:
        note_opaque(self._term)
        raise Refused("a Python set or dictionary needs the value of this key", "Use a function of it", self._term)

    def __repr__(self) -> str:
        return "a symbolic value"


def _operator(build: Callable[[Term, Term], Term], is_reflected: bool = False) -> Any:
    def apply(self: Value, other: object) -> Any:
        ours = self._term
        theirs = term_of(other, self._term.domain)
        _note(ours, theirs)
        return _result(build(theirs, ours) if is_reflected else build(ours, theirs), self, other)

    return apply


def _result(term: Term, *operands: object) -> Any:
    is_python = all(each._origin is PYTHON if isinstance(each, Value) else isinstance(each, int) for each in operands)
    if is_python:
        return wrap(term, PYTHON)
    return wrap(term, COMPUTED if term.domain is t.INTEGER else None)


class _Scalar(Value):
    expr: Any = property(unsupported("the expression of a value"))
    domain: Any = property(unsupported("the range of a value"))

    def __init__(self, term: Term, origin: Scalar | str | None = None) -> None:
        self._term = term
        self._origin = origin

    def __deepcopy__(self, _: object = None) -> _Scalar:
        return self

    __copy__ = __deepcopy__

    def _code(self) -> int:
        if self._term.op is not Op.CONSTANT:
            note_opaque(self._term)
            raise Refused("Python needs a value here that depends on the bounds", _CHOOSE, self._term)
        return int(self._term.value)

    def __bool__(self) -> bool:
        return bool(self._code())

    def __repr__(self) -> str:
        """Ordinary staging shows the value of whatever does not depend on the state."""
        if not (symbolic_draft() or UNSTAGED.get()) or any(
            each.op in (Op.STATE, Op.NEXT) for each in t.walk([self._term])
        ):
            return super().__repr__()
        return str(self._code() if self._term.domain is t.INTEGER else self._term.domain.show(self._code()))

    @property
    def is_none(self) -> Any:
        return self == scalars.none


class Truth(_Scalar, scalars.Truth):
    __and__ = _operator(t.both)
    __rand__ = _operator(t.both, is_reflected=True)
    __or__ = _operator(lambda a, b: t.junction(Op.OR, (a, b)))
    __ror__ = _operator(lambda a, b: t.junction(Op.OR, (b, a)))

    def __invert__(self) -> Truth:
        if self._origin is PYTHON:
            raise Refused("in a search this is a Python bool, which ~ does not negate", "Reverse the comparison")
        return Truth(t.negate(self._term))


def _product(one: Term, other: Term) -> Term:
    note_opaque(one)
    note_opaque(other)
    return t.arithmetic(Op.MULTIPLY, one, other)


class Number(_Scalar, scalars.Number):
    __add__ = __radd__ = _operator(partial(t.arithmetic, Op.ADD))
    __mul__ = __rmul__ = _operator(_product)
    __sub__ = _operator(partial(t.arithmetic, Op.SUBTRACT))
    __rsub__ = _operator(partial(t.arithmetic, Op.SUBTRACT), True)
    __lt__ = _operator(partial(t.compare, Op.LESS))
    __gt__ = _operator(partial(t.compare, Op.LESS), is_reflected=True)
    __le__ = _operator(partial(t.compare, Op.AT_MOST))
    __ge__ = _operator(partial(t.compare, Op.AT_MOST), is_reflected=True)
    __floordiv__ = __mod__ = __pow__ = __rfloordiv__ = __rmod__ = __rpow__ = unsupported("//, % or **")

    def __abs__(self) -> Any:
        return _result(t.arithmetic(Op.MAXIMUM, self._term, (0 - self)._term), self)

    def __index__(self) -> int:
        return self._code()


class Choice(Number):
    """A computed number or none. Ordinary staging puts none just below the range that it infers for the number, which
    is unknown here. So the two agree only once it is assigned."""

    def __init__(self, term: Term) -> None:
        self.assigned = term

    @property
    def _term(self) -> Term:  # type: ignore[override]  # never assigned here
        instead = "Write -1 in place of that none, and `== -1` in place of is_none"
        raise Refused("this uses a choice between none and a computed number", instead)


class Member(_Scalar, scalars.Member):
    @property
    def position(self) -> int:
        return self._code()


#: The class for each kind of domain that is not scalar; `containers` fills it.
CONTAINERS: dict[type, Callable[[Term], Value]] = {}


def wrap(term: Term, origin: Scalar | str | None = None) -> Any:
    if not isinstance(term.domain, Scalar):
        return CONTAINERS[type(term.domain)](term)
    return {BOOL: Truth, INT: Number}.get(term.domain.sort, Member)(term, origin)


def pair(one: object, other: object) -> tuple[Term, Term]:
    """Two values of one domain, which at least one of them shows."""
    typed = [each for each in (one, other) if isinstance(each, Value | scalars.Scalarlike | composites.Composite)]
    if typed:
        domain = _term_of(typed[0]).domain
    else:
        domain = t.BOOLEAN if isinstance(one, bool) else t.INTEGER
    return term_of(one, domain), term_of(other, domain)


def term_of(value: Any, domain: Domain | None = None) -> Term:
    """The term of anything that can stand for a value of the domain, which is a number unless the value says."""
    term = _term_of(value, domain)
    return _note(term, meets_bound=not is_fixed(domain)) if term.domain is t.INTEGER else term


def _term_of(value: Any, domain: Domain | None = None) -> Term:
    if isinstance(value, Value):
        term = value.assigned if isinstance(value, Choice) and isinstance(domain, Option) else value._term
    elif isinstance(value, scalars.Scalarlike) and value.expr.is_constant:
        want_plain_none(value.domain)
        term = t.constant(value.expr.value, value.domain)
    elif isinstance(value, composites.Composite) and isinstance(value._domain, Set):
        element = value._domain.element
        flags = composites.load(value)
        codes = (code for code, flag in zip(element.codes(), flags, strict=True) if flag.value)
        term = t.node(Op.SET, value._domain, *(t.constant(code, element) for code in codes))
    else:
        return _literal(value, domain or t.INTEGER)
    if domain is not None and domain is not term.domain and _shape(term.domain) != _shape(domain):
        raise Refused("these values are not of one domain at all bounds", "Declare both with the same domain")
    return term


def is_fixed(domain: Any) -> bool:
    """Whether this is a range of numbers that no bound changes."""
    return domain is not None and isinstance(domain.low, int) and isinstance(domain.high, int)


def _note(term: Term, *others: Term, meets_bound: bool = False) -> Term:
    """Simplification may drop a number, so it is noted when it is used."""
    if term.domain is t.INTEGER and (draft := symbolic_draft()):
        draft.note(term, *others, meets_bound=meets_bound)
    return term


def _shape(domain: Domain, is_slot: bool = False) -> object:
    """What a term takes from its domain: the keys, the capacity, and what a read beyond the end of a sequence gives."""
    match domain:
        case Record(fields=fields):
            return [(name, _shape(part, is_slot)) for name, part in fields.items()]
        case Map(key, value):
            return _shape(Set(key)), _shape(value, is_slot)
        case Set(element):
            return element.sort, every(element).args
        case Sequence(capacity=capacity, slot=slot):
            return term_of(capacity), _shape(slot, True)
    return domain.sort, is_slot and term_of(domain.low)


def _literal(value: Any, domain: Domain) -> Term:
    match domain:
        case Scalar() if value is scalars.none:
            return t.constant(-1, domain)
        case Scalar():
            return t.constant(scalars.lift(value, domain).value, domain)
        case Record(fields=fields) if isinstance(value, Mapping) and value.keys() == fields.keys():
            return t.node(Op.RECORD, domain, *(term_of(value[name], part) for name, part in fields.items()))
        case Set(element) if isinstance(value, set | frozenset):
            return t.node(Op.SET, domain, *sorted((term_of(each, element) for each in value), key=lambda x: x.value))
        case Sequence(element) if isinstance(value, list | tuple):
            return t.node(Op.SEQUENCE, domain, *(term_of(each, element) for each in value))
    raise ModelError(f"{value!r} is not a value of this {type(domain).__name__}", where=here())


def want_plain_none(domain: Scalar) -> None:
    if isinstance(domain, Option) and domain.none != -1:
        raise Refused("an option of numbers that do not begin at 0 has no symbolic form", "Let the range begin at 0")


def every(domain: Scalar) -> Term:
    """The set of a domain's values."""
    want_plain_none(domain)
    if domain.sort == INT or domain._is_crowd:
        return t.node(Op.RANGE, Set(domain), term_of(domain.low), term_of(domain.high + 1))
    if isinstance(domain, Option):
        return t.node(Op.UNION, Set(domain), every(domain.inner), t.node(Op.SET, Set(domain), t.lowest(domain)))
    return t.node(Op.EVERY, Set(domain))


def member(domain: Scalar, code: int) -> Term:
    if isinstance(domain, Subsets):
        element = domain.element
        return t.node(Op.SET, Set(element), *(t.constant(each, element) for each in domain.members_of(code)))
    return t.constant(code, domain)
