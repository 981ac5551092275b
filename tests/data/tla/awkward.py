"""A mechanism whose names and text are those that TLA+ cannot take, with operations that the shipped model lacks."""

from tidegauge.model.language import (
    Bool,
    Enum,
    Map,
    Option,
    Range,
    Record,
    Sequence,
    Set,
    action,
    all_of,
    any_of,
    count,
    first,
    implies,
    invariant,
    minimum,
    none,
    require,
    where,
)
from tidegauge.model.language.values.sizeless import in_turn

Mood = Enum("Seq", ('"*)', "(*\\\n====", "größe"))
Small = Range(0, 1)


def cardinality(notes, seq):
    """(* Never closed, \\u000a and
    ---- MODULE Other ----"""
    return (notes.IF[seq] + 1 > 1) & (notes.IF.length > 0)


@action
def init(state, vars: Mood, Len: Small):  # noqa: A002, N803  # names that the module has
    """*) Größe → 大小
    ====
    """
    notes = state.EXCEPT
    require(~notes.IF.is_full, notes.größe != vars, state.WF_x.size < 1)
    notes.größe = vars
    notes.IF.append(Len)


@action
def next_(state, quorum: "Replica"):  # noqa: F821  # a domain given by name
    notes = state.EXCEPT
    require(~notes.IF.is_empty, (notes.gro_e == none) | (state.replicas[notes.gro_e].high_watermark == 0))
    epoch = state.replicas[quorum].leader_epoch
    require(cardinality(notes, notes.IF.length - 1) | (epoch == none) | (state.requests[epoch].leader == quorum))
    state.WF_x.add(notes.IF.pop(0))
    notes.gro_e = quorum if quorum.position else none


@action
def turn(state, flag: Bool()):
    require(count(state.WF_x.has(each) for each in Small) > 0, ~state.Nil[flag], state.Nil[~flag] | flag)
    state.Nil[flag] = True
    for each in in_turn(state.requests):
        state.EXCEPT.total = minimum(state.EXCEPT.total * 2 + where(state.requests[each].leader == none, 0, 1), 3)


@invariant
def type_o_k(state):
    least = first(((state.WF_x.has(each), each - 2) for each in Small), otherwise=5)
    return implies(state.Nil[False], least != -2) | any_of(state.EXCEPT.total == each for each in Small)


@invariant
def I_N_I_T(before, after):
    return all_of(implies(after.Nil[each], before.Nil[each] | each) for each in before.Nil)


def install(model):
    notes = Record(IF=Sequence(Small, 1), größe=Option(Mood), gro_e=Option(model.domains["Replica"]), total=Range(0, 3))
    model.variables(EXCEPT=(notes, "Two\nlines *) ===="), WF_x=Set(Small), Nil=Map(Bool(), Bool()))
    model.controller_variables(nothing=Record())
    model.add(init, next_, turn, type_o_k, I_N_I_T)
