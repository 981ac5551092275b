"""The language that protocols are written in.

A protocol is plain Python functions over a typed state. This one is complete: two clients share a lock, and a client
may also break it.

    >>> from tidegauge.model.language import *
    >>> Client = Scalarset("Client", 2)
    >>> @action
    ... def acquire(state, client: Client):
    ...     require(state.holder == none)
    ...     state.holder = client
    ...     state.inside.add(client)
    >>> @action
    ... def release(state, client: Client):
    ...     require(state.holder == client)
    ...     state.holder = none
    ...     state.inside.remove(client)
    >>> @action
    ... def break_lock(state):
    ...     require(state.holder != none)
    ...     state.holder = none
    >>> @invariant
    ... def one_inside(state):
    ...     return state.inside.size <= 1
    >>> lock = protocol(
    ...     "lock",
    ...     variables={"holder": Option(Client), "inside": Set(Client)},
    ...     actions=[acquire, release, break_lock],
    ...     invariants=[one_inside],
    ... )
    >>> [step_text(lock, step) for step, after in successors(lock, lock.initial[0])]
    ['acquire(client=A)', 'acquire(client=B)']

Read on in `domains` (what variables range over), `staging` (how functions become steps) and `evaluate` (what it all
means).
"""

from tidegauge.model.language.domains import Bool, Enum, Map, Option, Range, Record, Scalarset, Sequence, Set
from tidegauge.model.language.enabledness import enabled, quiet
from tidegauge.model.language.evaluate import apply, evaluate, step_text, successors
from tidegauge.model.language.marks import (
    action,
    always_reachable,
    invariant,
    lemma,
    progress,
    reachable,
    situation,
    terminal,
)
from tidegauge.model.language.messages.messages import Messages
from tidegauge.model.language.protocol import Protocol
from tidegauge.model.language.quantifiers import all_of, any_of, count, first, implies, maximum, minimum, where
from tidegauge.model.language.reductions import late, normaliser, renaming
from tidegauge.model.language.rewriting import reset
from tidegauge.model.language.runs import always_eventually, eventually_always, leads_to
from tidegauge.model.language.scalars import Member, Number, Truth, none
from tidegauge.model.language.staging.draft import require
from tidegauge.model.language.staging.functions import protocol
from tidegauge.model.language.staging.when import when
from tidegauge.model.language.values.composites import record
from tidegauge.model.language.values.containers import MapValue, RecordValue, SequenceValue, copy_of, declares
from tidegauge.model.language.values.sets import SetValue, empty_set, full_set, subsets

__all__ = [
    "Bool",
    "Enum",
    "Map",
    "MapValue",
    "Member",
    "Messages",
    "Number",
    "Option",
    "Protocol",
    "Range",
    "Record",
    "RecordValue",
    "Scalarset",
    "Sequence",
    "SequenceValue",
    "Set",
    "SetValue",
    "Truth",
    "action",
    "all_of",
    "always_eventually",
    "always_reachable",
    "any_of",
    "apply",
    "copy_of",
    "count",
    "declares",
    "empty_set",
    "enabled",
    "evaluate",
    "eventually_always",
    "first",
    "full_set",
    "implies",
    "invariant",
    "late",
    "leads_to",
    "lemma",
    "maximum",
    "minimum",
    "none",
    "normaliser",
    "progress",
    "protocol",
    "quiet",
    "reachable",
    "record",
    "renaming",
    "require",
    "reset",
    "situation",
    "step_text",
    "subsets",
    "successors",
    "terminal",
    "when",
    "where",
]
