"""The symbolic form of a protocol: the same functions, run without values for the bounds.

Ordinary staging runs an action once for each choice of its parameters, unrolls every loop, and breaks containers into
cells. Here each action runs once. Its parameters are variables, the bounds are unknown integers, quantifiers are
binders, and records, maps, sets and sequences stay whole. Proofs for all sizes and the export to TLA+ read the result.

    >>> from tidegauge.model.language import Bool, Map, Range, action, all_of, require
    >>> Slot = Range(0, bound("slots", least=1) - 1)
    >>> @action
    ... def fill(state, slot: Slot):
    ...     require(all_of(state.full[each] | (each >= slot) for each in state.full))
    ...     state.full[slot] = True
    >>> (case,) = Form({"full": Map(Slot, Bool())}, None, [fill], [], {}, {}).actions()[0].cases
    >>> case.guard, case.updates
    ((ALL(…),), {'full': PUT(…)})

`terms` lists the operations. `scalars` and `containers` are subclasses of the language's values that build terms, and
the language's functions hand over to the `draft` while it is symbolic. `loops` says how iteration gives a binder.
A domain is declared as usual, with unknown integers among its limits; `term_of` gives the term of a limit.

Where Python needs the value of a variable that has a fixed number of them, such as a replica, `staging` runs the
function again with that loop or parameter unrolled. Where it needs the value of a bound, or of anything that ranges up
to one, the code is `Refused` with its line. Ordinary staging finds all other errors, so run it first.

`loop_summary` gives a loop of unknown length a closed form, in which each value is that of the last iteration that
assigns it. `batches` does so for a loop that appends. This second staging could differ from the ordinary staging by
mistake, so a proof for all sizes also shows by SAT that the two agree at fixed bounds.
"""

from tidegauge.model.language.symbolic.scalars import Refused, every, term_of
from tidegauge.model.language.symbolic.staging import Action, Case, Form, Predicate, bound
from tidegauge.model.language.symbolic.terms import BINDERS, Op, Term, walk

__all__ = [
    "BINDERS",
    "Action",
    "Case",
    "Form",
    "Op",
    "Predicate",
    "Refused",
    "Term",
    "bound",
    "every",
    "term_of",
    "walk",
]
