"""Writes random designs with `await`, for comparison with their coroutines in CPython.

A design is a small protocol, or else an edited machine, in which brokers can crash and await the disk. To add a kind of
statement, write a method that returns its lines, and list it in `_Writer._write_statement`. Every number is 0 or 1.
"""

import random

from party_edits import PARTIES
from typed_edits import after

_HEAD = """
from typing import Annotated

from tidegauge.model.plain import FullDict, Individual, Range, Struct, action, handler, invariant, pause
from tidegauge.model.plain import protocol, require

Offset = Annotated[int, Range(0, 1)]

class Replica(Individual, count=2): ...

class Broker(Struct):
    up: bool
    a: Offset
    b: Offset

class Store(Struct):
    a: Offset

class State(Struct):
    replicas: FullDict[Replica, Broker]
    store: Store

@invariant
def fine(state: State) -> bool:
    return state.store.a <= 1
"""
_SHARED = """
@handler(by=Store)
async def swap(state: State, /, value: Offset) -> Offset:
    old = state.store.a
    state.store.a = value
    return old

@handler(by=Broker)
async def peek(state: State, replica: Replica) -> Offset:
    require(state.replicas[replica].b == 0)
    return state.replicas[replica].a

@action(by=Broker)
def turn(state: State, me: Replica) -> None:
    own = state.replicas[me]
    own.a, own.b = 1 - own.b, own.a
"""
_OWN = "state.replicas[me]"


def _indent(lines):
    return [f"    {line}" for line in lines]


class _Writer:
    """Each function has the parameters `me` and `other`, and the local `x`. Only the action has no result."""

    def __init__(self, seed, has_disk, has_try):
        self._random = random.Random(seed)
        self._has_disk = has_disk
        self._has_try = has_try
        self._helpers = {}  # by name, whether a timeout can leave it
        self._has_uncaught_call = False
        self._is_helper = True
        self._awaits_left = 0
        self._tries_left = 0

    def write_functions(self):
        lines = []
        for name in ("inner", "outer"):
            head = f"async def {name}(state: State, me: Replica, other: Replica, x: Offset) -> Offset:"
            lines += [head, *_indent([*self._write_body(1), f"return {self._write_value()}"]), ""]
            self._helpers[name] = self._has_uncaught_call
        self._is_helper = False
        head = "@action(by=Broker)", "async def ask(state: State, me: Replica, other: Replica) -> None:"
        opening = [f"require({_OWN}.up)"] * self._has_disk + [f"x: Offset = {_OWN}.a"]
        return _SHARED + "\n" + "\n".join([*lines, *head, *_indent([*opening, *self._write_body(2)]), ""])

    def _write_body(self, awaits):
        """Write this many awaits, and in a machine a few writes to disk. Each `try` adds some awaits."""
        self._awaits_left = awaits
        self._has_uncaught_call = False
        if self._has_try:
            self._awaits_left = 1
            self._tries_left = self._random.choice([0, 0, 1] if self._is_helper else [1, 2])
        lines = ["require(x <= 1)"]  # a local that is never read would be refused
        while self._awaits_left or self._tries_left:
            lines += self._write_block(0)
        return lines

    def _write_block(self, depth):
        return [line for _ in range(self._random.randint(1, 2)) for line in self._write_statement(depth)]

    def _write_statement(self, depth):
        writers = [self._write_assignment, self._write_assignment, self._write_guard, self._write_early_return]
        if self._awaits_left:
            writers += [self._write_pause, self._write_call, *[self._write_helper_call] * 2 * len(self._helpers)]
        if self._has_disk:
            writers += [self._write_disk] * 2
        if self._tries_left:
            writers += [self._write_try] * 4
        if depth < 2:
            writers += [self._write_branch, self._write_match, self._write_loop]
        return self._random.choice(writers)(depth)

    def _write_value(self):
        return self._random.choice(["x", "1 - x", "0", "1", f"{_OWN}.a", f"1 - {_OWN}.b"])

    def _write_test(self):
        return self._random.choice([f"{_OWN}.a == x", f"{_OWN}.a == 0", f"{_OWN}.b == 1", "me == other"])

    def _write_return(self):
        return f"return {self._write_value()}" if self._is_helper else "return"

    def _write_assignment(self, _depth):
        return [f"{self._random.choice(['x', f'{_OWN}.a', f'{_OWN}.b'])} = {self._write_value()}"]

    def _write_guard(self, _depth):
        return [f"require({self._write_test()} or {_OWN}.b == 0)"]

    def _write_early_return(self, _depth):
        return [f"if {self._write_test()}:", f"    {self._write_return()}"]

    def _write_branch(self, depth):
        then, otherwise = (_indent(self._write_block(depth + 1)) for _ in range(2))
        return [f"if {self._write_test()}:", *then, *(["else:", *otherwise] * self._random.randint(0, 1))]

    def _write_match(self, depth):
        return [f"match {_OWN}.a:", "    case 0:", *_indent(_indent(self._write_block(depth + 1)))]

    def _write_try(self, depth):
        """The body needs a call that can time out, which may be in a helper."""
        self._tries_left -= 1
        self._awaits_left += self._random.randint(1, 2)
        had_uncaught_call = self._has_uncaught_call
        helpers = [name for name, can_time_out in self._helpers.items() if can_time_out]
        is_in_helper = helpers and self._random.randint(0, 1)
        call = self._write_helper_call(depth, helpers) if is_in_helper else self._write_call(depth)
        before, behind = (self._write_block_or_nothing(depth + 1) for _ in range(2))
        self._has_uncaught_call = had_uncaught_call
        clause, otherwise = (self._write_block_or_nothing(depth + 1) for _ in range(2))
        lines = ["try:", *_indent([*before, *call, *behind]), "except TimeoutError:", *_indent(clause or ["pass"])]
        return lines + ["else:", *_indent(otherwise)] * bool(otherwise)

    def _write_block_or_nothing(self, depth):
        kind = self._random.random()
        if kind < 0.15 and self._awaits_left:
            return self._write_call(depth)
        return self._write_block(depth) if kind < 0.65 else []

    def _write_loop(self, _depth):
        body = ["if state.replicas[peer].a != x:", f"    {self._write_return()}", f"{_OWN}.b = 1 - {_OWN}.b"]
        if self._random.randint(0, 1):
            body = ["for _ in range(2):", *_indent(body)]
        return ["for peer in Replica:", *_indent(body)]

    def _write_disk(self, _depth):
        return [f"{_OWN}.b = 1 - {_OWN}.b", "await disk()"]

    def _write_pause(self, _depth):
        self._awaits_left -= 1
        return ["await pause()"]

    def _write_call(self, _depth):
        self._has_uncaught_call = True
        return self._write_await([f"swap(state, {self._write_value()})", "peek(state=state, replica=other)"])

    def _write_helper_call(self, _depth, names=()):
        arguments = f"state, me, {self._random.choice(['me', 'other'])}, {self._write_value()}"
        names = names or self._helpers
        self._has_uncaught_call |= all(self._helpers[name] for name in names)
        return self._write_await([f"{name}({arguments})" for name in names])

    def _write_await(self, calls):
        self._awaits_left -= 1
        target = self._random.choice(["", "x = ", f"{_OWN}.a = "])
        return [f"{target}await {self._random.choice(calls)}", *["..."] * (self._random.random() < 0.2)]


def write_protocol(seed, has_try=False):
    """Return the text of a file that defines `design`."""
    ending = '\ndesign = protocol("design", variables=State, actions=[turn, ask], invariants=[fine])\n'
    return _HEAD + _Writer(seed, has_disk=False, has_try=has_try).write_functions() + ending


def write_machine_edits(seed, has_try=False):
    """Return edits for `party_edits.load`, at bounds at which an `Offset` is 0 or 1."""
    functions = _Writer(seed, has_disk=True, has_try=has_try).write_functions()
    imports = after("    action,", "disk, handler, pause,")
    return *PARTIES, *imports, "\nactions = [", f"\n{functions}\n\nactions = [turn, ask,"
