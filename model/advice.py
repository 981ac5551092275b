"""What to write instead, for the Python errors that someone who knows TLA+ or Quint meets in a first model."""

from __future__ import annotations

import re
import sys
import traceback
from typing import Final

from tidegauge.model.errors import ModelError, SourceLocation, nearest, reason_of

_LANGUAGE: Final = "tidegauge.model.language"
_PLAIN: Final = "tidegauge.model.plain"
#: Names that a file gets only from the plain module, which may not have been loaded.
_PLAIN_NAMES: Final = ("BoundedList", "FullDict", "Individual", "MessageSet", "NotNone", "Struct", "parameter")

#: Names from other languages, in lower case and without underscores.
_NAMES: Final = {
    "always": "Write an @invariant; for []<>p, write always_eventually(p) in a @progress function",
    "eventually": "Write leads_to(start, p), with a condition that holds only initially; if p stays true once it "
    "holds, write always_eventually(p)",
    "until prime primed": "Keep the earlier value in a variable and write an @invariant over both",
    "wf sf weakfair strongfair fair": 'Write @action(fair="weak") or @action(fair="strong")',
    "unchanged": "Leave it out: what an action does not assign stays unchanged",
    "choose choice choosesome oneof nondet pick either random": "Give an action of your own a parameter, x: Domain; "
    "for a deterministic choice, write first(cases, otherwise=...)",
    "forall": "Write all_of(... for x in Domain) or s.all(lambda x: ...)",
    "exists": "Write any_of(... for x in Domain) or s.any(lambda x: ...)",
    "subset powerset": "Write subsets(Domain)",
    "subseteq issubset issuperset": "Write a <= b",
    "intersect": "Write a & b",
    "difference exclude": "Write a - b",
    "cardinality len size length": "Write s.size for a set and s.length for a sequence",
    "contains": "Write s.has(x) for a set and s.contains(x) for a sequence",
    "discard remove": "Write s.remove(x) for a set and s.pop(index) for a sequence",
    "head popleft dequeue": "Write s[0] to read the first element and s.pop(0) to take it",
    "tail subseq slice": "Write s[n:] and s[:n], or in the explicit dialect s.drop(n) and s.take(n)",
    "append push enqueue concat extend": "Write s.append(x) for a sequence and s.add(x) for a set",
    "copy deepcopy": "Write copy_of(value)",
    "ite ifthenelse": "Write where(condition, a, b)",
    "iff": "Write a == b, with each condition in parentheses",
    "nat int integer": "Domains are finite: write Range(low, high)",
    "boolean": "Write Bool()",
    "seq list queue": "Write Sequence(element, capacity)",
    "tuple": "Write Record(name=domain, ...)",
    "bag multiset": "Write Map(element, Range(0, most))",
    "bisect": "In plain Python, the last key up to x is max((key for key in cache if key <= x), default=None)",
    "logging": "Leave it out. To see values, use print(...) and call the function from a test",
    "nil null": "Write none, in a domain Option(...)",
}

#: Patterns of Python's messages for a `TypeError`.
_TYPE_ERRORS: Final = {
    r"'(Number|Truth|int)' object is not callable": "size, length and is_empty are attributes: leave out ()",
    r"'(Scalarset|Enum|Range|Option|Bool|MapValue)' has no len": "Write Domain.size",
    r"'EpochEnd' object is not subscriptable": "Write answer.epoch and answer.end_offset",
    r"'Set' object is not iterable": "Write subsets(Domain)",
    r"'RecordValue' object (is not subscriptable|does not support item)": "Write value.field",
    r"'SetValue' object is not subscriptable": _NAMES["contains"],
    r"operand.*>>.*'Truth'": "Write implies(a, b)",
    r"operand.*[&|]": "Put each comparison in parentheses: (x == 1) & (y == 2)",
    r"(operand|concatenate|not supported).*SequenceValue": "Use append(x). A prefix a of b has b[:len(a)] == a, "
    "or in the explicit dialect b.take(a.length) == a",
    r"operand.*'SetValue'": "Put the symbolic set first; its complement is full_set(Domain) - s",
    r"operand.*'Truth'": "Write where(condition, 1, 0) to compute with a condition",
    r"indices must be.*Member": "Keep the table in a Map, or write first(cases, otherwise=...)",
    r"^Messages\.(bag|per_pair|lossy|duplicating)": "Call it on an instance, as in Net().per_pair(2) or Net().lossy()",
    r"^Enum\.": 'Write Enum("Name", ("first", "second"))',
    r"^Scalarset\.": 'Write Scalarset("Name", count)',
    r"^Range\.": _NAMES["nat int integer"],
    r"^Sequence\.": _NAMES["seq list queue"],
}


def advice_on(name: str) -> str:
    """Return what to write for a name from another language, or "" if the name is not in the table."""
    normalised_name = name.lower().replace("_", "")
    return next((advice for names, advice in _NAMES.items() if normalised_name in names.split()), "")


def explained(error: BaseException, who: str, when: str, where: SourceLocation | None) -> ModelError:
    """Convert an exception from a user's code into a model error, with advice if there is any."""
    what = f"{who} raised {type(error).__name__}{when}: {reason_of(error)}"
    what = re.sub(r"\b(Kind|Pairs)Value\b", "MessageSet", what)  # Users know these classes by that name.
    return ModelError(what, where=where, instead=_advise_on_error(error))


def _advise_on_error(error: BaseException) -> str:
    match error:
        case NameError(name=str(name)):
            return _advise_on_undefined_name(name, error)
        case AttributeError(name=str(name), obj=owner):
            if type(owner).__name__ in ("Enum", "Scalarset") and name in getattr(owner, "members", ()):
                return f'Write "{name}", in quotes'
            return advice_on(name) or nearest(name, [member for member in dir(owner) if not member.startswith("_")])
        # Python gives the attribute's name for a failed read, so an error without a name is taken for an assignment.
        case AttributeError():
            return "Only variables, record fields and map entries can be assigned"
        case TypeError():
            matches = (advice for pattern, advice in _TYPE_ERRORS.items() if re.search(pattern, reason_of(error)))
            return next(matches, "The manual's page on the language has the operations and their arguments")
        case _:
            return ""


def _advise_on_undefined_name(name: str, error: NameError) -> str:
    if name in getattr(sys.modules.get(_LANGUAGE), "__all__", ()):
        return f"Import it: from {_LANGUAGE} import {name}"
    if name in _PLAIN_NAMES:
        return f"Import it: from {_PLAIN} import {name}"
    # In TLA+, a variable is written bare. If a record in the failing function has this field, suggest `state.x`.
    *_, (frame, _) = traceback.walk_tb(error.__traceback__)
    for local, value in frame.f_locals.items():
        if type(value).__name__ == "RecordValue" and name in value._domain.fields:
            return f"Write {local}.{name}"
    visible_names = [variable for variable in (*frame.f_locals, *frame.f_globals) if variable[0].isalpha()]
    return advice_on(name) or nearest(name, visible_names)
