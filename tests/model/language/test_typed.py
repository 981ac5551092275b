"""Domains written as types, and flat files."""

from pathlib import Path

import pytest
from command_line import tidegauge
from plain_programs import loaded

from tidegauge.model import plain
from tidegauge.model.errors import ModelError
from tidegauge.model.language import Bool, Enum, Map, Option, Range, Record, Scalarset, Sequence, Set

pytestmark = pytest.mark.usefixtures("elsewhere")

NAMES = ("BoundedList", "FullDict", "Individual", "Struct", "parameter")
HEAD = f"""\
from typing import Annotated, Any, Literal, Optional
from tidegauge.model.language import Messages
from tidegauge.model.plain import {", ".join(NAMES)}, Enum, Range, action, invariant, protocol, require
nodes = parameter(2)
Term = Annotated[int, Range(0, nodes), "t{{}}"]
class Node(Individual, count=nodes): ...
class Entry(Struct, written="<{{term}}>"):
    term: Term
"""
END = 'mine = protocol("mine", variables=State, actions=[])'
NODE, TERM = Scalarset("Node", 2), Range(0, 2)


def staged(text, head=HEAD, **bounds):
    (path := Path("mine.py")).write_text(head + text, encoding="utf-8")
    return loaded(path)["mine"](**bounds)


DOMAINS = {
    "bool": Bool(),
    "Term": TERM,
    "Node | None": Option(NODE),
    "None | Node": Option(NODE),
    "Optional[Term]": Option(TERM),
    "set[Node]": Set(NODE),
    "FullDict[Node, Entry]": Map(NODE, Record(term=TERM)),
    "dict[Node, Term]": plain.Dict(NODE, TERM),
    "Annotated[BoundedList[Entry], Range(0, 3)]": Sequence(Record(term=TERM), 3),
    'Annotated[str, Enum("Phase", ("busy", "idle"))] | None': Option(Enum("Phase", ("busy", "idle"))),
    'Annotated[str, Enum("Phase", ("idle", "busy"))] | None': Option(Enum("Phase", ("idle", "busy"))),
    "Any = Range(1, 5)": Range(1, 5),
}


@pytest.mark.parametrize("future", ["", "from __future__ import annotations\n"], ids=["evaluated", "postponed"])
@pytest.mark.parametrize("hint", DOMAINS)
def test_a_type_is_its_domain(hint, future):
    assert staged(f"class State(Struct):\n    x: {hint}\n{END}", future + HEAD).variables == {"x": DOMAINS[hint]}


def test_only_a_dict_lacks_keys_and_labels_stay_apart():
    fields = (
        "a: dict[Node, Term]; b: FullDict[Node, Term | None]; c: Term; d: Annotated[int, Range(0, nodes)]; e: Entry"
    )
    a, b, c, d, e = staged(f"class State(Struct): {fields}\n{END}").variables.values()
    assert (a._is_sparse, b._is_sparse, c.show(1), d.show(1), e.form) == (True, False, "t1", "1", "<{term}>")


REFUSED = [
    *(
        f"class State(Struct): x: {hint}"
        for hint in ("int", "str", "list[Term]", "Node | Term", "Entry | None", "bool | None")
    ),
    *(
        f"class State(Struct): x: {hint}"
        for hint in ("dict[Node, Entry]", "set[Entry]", 'Literal["a", "b"] | None', "tuple[Term, Term]")
    ),
    "class State(Struct): x: Annotated[BoundedList[Term], Range(1, 3)]",
    "class State(Struct): x: bool = 2",
    "class State(Entry): x: bool",
    'class State(Struct, payload=["y"]): x: bool',
    "class State(Individual): ...",
    "class State(Individual, count=2): x: bool",
    "Net = Messages(a=Entry, b=Entry)",
    'class State(Struct): x: Annotated[Literal["a", "b"], "Phase"]',
    "nodes = 2",
    "nodes = parameter(3)",
    "more = parameter(nodes + 1)",
    "more = 1 + parameter(1)",
]


@pytest.mark.parametrize("line", REFUSED)
def test_a_faulty_declaration_is_refused_at_its_line(line):
    Path("mine.py").write_text(f"{HEAD}{line}\n{END}\n", encoding="utf-8")
    Path("mine.toml").write_text(
        'title = "t"\nprotocol = "mine.py:mine"\ninvariants = ["NoDeadlock"]', encoding="utf-8"
    )
    ended = tidegauge("check", "mine.toml")
    assert (ended.code, "mine.py:9" in ended.err) == (2, True), ended.err


@pytest.mark.parametrize("hint", ["bool", "Node | None", "Term"])
def test_a_postponed_type_annotates_a_parameter(hint):
    code = f"class State(Struct): x: {hint}\n@action\ndef act(state: State, x: {hint}) -> None: state.x = x\n"
    made = staged(code + END.replace("[]", "[act]"), f"from __future__ import annotations\n{HEAD}")
    assert made.actions[0].parameters[0].domain == DOMAINS[hint]


@pytest.mark.parametrize("line", ["nodes: int = 3", "nodes += 1", "if nodes: _, nodes = 0, 3"])
def test_a_parameter_keeps_the_value_that_the_verdict_states(line):
    with pytest.raises(ModelError, match="parameter nodes"):
        staged(f"{line}\nclass State(Struct): x: bool\n{END}")


def test_a_postponed_type_may_name_a_given_domain():
    code = """
def mine():
    Local = Range(0, 1)
    @action
    def act(state, x: set[Local]): state.x = x
    return protocol("mine", variables={"x": Set(Local)}, actions=[act], domains={"Local": Local})
"""
    assert len(staged(code, "from __future__ import annotations\nfrom tidegauge.model.plain import *").steps) == 4


def test_a_flat_file_needs_a_protocol():
    with pytest.raises(ModelError) as caught:
        staged("x = 1")
    assert caught.value.where.line == 9


VOTING = """
class Vote(Struct, payload=["term"]):
    sender: Node
    receiver: Literal["Judge"]
    term: Term
class State(Struct):
    net: Any = Messages(vote=Vote).lossy()
    best: Entry
    voted: set[Node]
@action
def vote(state: State, voters: set[Node], term: Term) -> None:
    require(not voters & state.voted, term in [each for each in Term if each > 0])
    for each in voters:
        state.net.vote.send(sender=each, term=term)
    state.voted |= voters
@action
def count(state: State, m: Vote) -> None:
    state.best = Entry(term=max(m.term, state.best.term))
mine = protocol("mine", variables=State, actions=[vote, count])
"""
UNTYPED = """
from tidegauge.model.language import Messages
from tidegauge.model.plain import *
def mine(nodes):
    Node, Term = Scalarset("Node", nodes), Range(0, nodes)
    Net = Messages(vote=Record(sender=Node, receiver="Judge", payload=Record(term=Term))).lossy()
    @action
    def vote(state, voters: Set(Node), term: Term):
        require(not voters & state.voted, term in [each for each in Term if each > 0])
        for each in voters:
            state.net.vote.send(sender=each, term=term)
        state.voted |= voters
    @action
    def count(state, m: Net.vote):
        state.best = record(term=max(m.term, state.best.term))
    return protocol("mine", variables=dict(net=Net, best=Record(term=Term), voted=Set(Node)), actions=[vote, count])
"""


@pytest.mark.parametrize("future", ["", "from __future__ import annotations\n"], ids=["evaluated", "postponed"])
@pytest.mark.parametrize("nodes", [2, 3])
def test_a_typed_protocol_is_its_untyped_twin(nodes, future):
    assert staged(VOTING, future + HEAD, nodes=nodes).content_hash == staged(UNTYPED, "", nodes=nodes).content_hash


def test_an_actor_outside_a_machine_gets_a_warning(caplog):
    Path("mine.py").write_text(
        HEAD + VOTING.replace("@action\ndef count", "@action(by=Entry)\ndef count"), encoding="utf-8"
    )
    Path("mine.toml").write_text(
        'title = "t"\nprotocol = "mine.py:mine"\ninvariants = ["NoDeadlock"]', encoding="utf-8"
    )
    tidegauge("check", "mine.toml")
    assert "mine.py:24: by=" in caplog.text


def test_a_file_keeps_the_names_that_it_defines_after_a_star_import():
    Path("own.py").write_text(f"from tidegauge.model.plain import *\n{' = '.join(NAMES)} = 7\n", encoding="utf-8")
    assert {loaded(Path("own.py"))[name] for name in NAMES} == {7}


def test_a_files_own_parameter_declares_no_bound():
    text = "from tidegauge.model.plain import *\ndef parameter(n):\n    return n + 1\nsize = parameter(2)\n"
    Path("own.py").write_text(text, encoding="utf-8")
    assert loaded(Path("own.py"))["size"] == 3
