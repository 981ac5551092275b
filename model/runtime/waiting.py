"""Keeps the actions that wait at an await, and takes the steps by which a trace names their progress.

Such a step is called `ACTION__awaitN_ROLE`. `N` counts the action's calls and pauses in the order of the text, with a
helper's at the place where it is awaited. The start is 0. `lose_ACTION_HANDLER_STAGE` loses a request or a response.

An `except TimeoutError` counts as a pause, to which `ACTION__awaitN_timeout_request` or `…_timeout_response` moves the
action from a call under its `try`. That is the only way for the request or the response of such a call to be lost.

Each choice of an action's parameters has a queue of its own, which a step names as in `m_follower`. Choices that differ
only in a set share one.
"""

from __future__ import annotations

import ast
import inspect
import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping
from copy import copy
from typing import Any, Final, NamedTuple

from tidegauge.model.runtime.actions import Action
from tidegauge.model.runtime.coroutines import DISK, PAUSE, Wait, advance
from tidegauge.model.runtime.design import Design
from tidegauge.model.runtime.domains import Map
from tidegauge.model.runtime.language import FalseGuard
from tidegauge.model.runtime.values import SortedSet

_STEP: Final = re.compile(r"(\w+)__await(\d+)_([a-z]+)(?:_(abandoned|request|response))?(?:_torn(\d+))?(_assert)?")
_REQUEST: Final = "request"
_ABANDONED: Final = "abandoned_request"
_RESPONSE: Final = "response"
_PLACE_FIELDS: Final = ("m_sender", "m_receiver", "m_overtakes")

#: The awaits of the helpers around an await or an `except` clause, and then that node itself.
_Path = tuple[ast.Await | ast.ExceptHandler, ...]


class _FullQueue(FalseGuard):
    """The step would add to a queue in which nothing can be replaced, and has to wait for room."""


class _Site(NamedTuple):
    """A call, a pause or an `except` clause in an action's text."""

    path: _Path
    name: str  # of its handler, or `pause`
    is_last: bool  # nothing follows it
    catcher: _Path = ()  # of the `except` clause that a timeout here leads to


class _Waiter:
    """One run of an action."""

    def __init__(self, action: Action, coroutine: Any, caller: Any, arguments: Mapping[str, Any]) -> None:
        self.action = action
        self.coroutine = coroutine
        #: The arguments that select its queue.
        self.choice = {name: value for name, value in arguments.items() if not isinstance(value, SortedSet)}
        self.caller = caller
        self.wait = Wait("")
        self.result: Any = None
        self.was_down = False  # whether its broker was down before the current step

    def has_choice(self, arguments: Mapping[str, Any]) -> bool:
        """Whether a step's arguments, such as `m_follower`, fit. A field gets underscores if its name is taken."""
        for name, value in self.choice.items():
            field = f"m_{name.lstrip('_')}"
            if field not in arguments or field in _PLACE_FIELDS:
                field += "_"
            if field in arguments and self.action.parameters[name].convert(arguments[field]) != value:
                return False
        return True


class WaitingActions:
    """The late steps of a design, in which each queue of waiting calls has room for `limit`."""

    def __init__(self, design: Design, limit: int) -> None:
        self._design = design
        self._limit = limit
        #: By action, number of the await, stage, caller and callee. The oldest comes first, whatever its choice.
        self._queues: dict[tuple[Any, ...], list[_Waiter]] = defaultdict(list)
        tree = vars(design.module)["__tree__"]
        self._functions = {node.name: node for node in tree.body if isinstance(node, ast.AsyncFunctionDef)}
        actions = self._functions.keys() & design.actions
        self._sites = {name: [*self._list_sites(self._functions[name].body, (), True, True)] for name in actions}
        self._losses = dict(self._list_losses())

    def _list_sites(self, block: list[ast.stmt], outer: _Path, is_last: bool, is_return_last: bool) -> Iterator[_Site]:
        """The two flags say whether the action ends with the block, and whether it ends with a `return` there."""
        block = [line for line in block if not (isinstance(line, ast.Expr) and isinstance(line.value, ast.Constant))]
        for statement, following in zip(block, [*block[1:], None], strict=False):
            ends = is_last and following is None
            if isinstance(following, ast.Return):
                ends = is_return_last and (
                    not following.value or bool(outer and isinstance(following.value, ast.Constant))
                )
            if isinstance(statement, ast.Try):
                yield from self._list_sites_of_try(statement, outer, ends, is_return_last)
                continue
            parts = [statement, *getattr(statement, "cases", ())]
            for inner in (getattr(part, field, []) for part in parts for field in ("body", "orelse")):
                yield from self._list_sites(inner, outer, ends, is_return_last)
            if isinstance(node := getattr(statement, "value", None), ast.Await):
                callee = getattr(self._design.module, ast.unparse(node.value.func))  # type: ignore[attr-defined]
                targets = getattr(statement, "targets", [])
                ends &= not isinstance(statement, ast.Return) and all(isinstance(name, ast.Name) for name in targets)
                if inspect.iscoroutinefunction(callee):
                    ends &= isinstance(statement, ast.Expr)
                    yield from self._list_sites(self._functions[callee.__name__].body, (*outer, node), ends, ends)
                elif hasattr(callee, "by") or callee.__name__ != DISK:
                    yield _Site((*outer, node), callee.__name__, ends)

    def _list_sites_of_try(self, node: ast.Try, outer: _Path, is_last: bool, is_return_last: bool) -> Iterator[_Site]:
        (clause,) = node.handlers
        catcher = (*outer, clause)
        for site in self._list_sites(node.body, outer, is_last=False, is_return_last=False):
            yield site._replace(catcher=site.catcher or catcher)
        yield _Site(catcher, PAUSE, is_last=False)
        for block in (clause.body, node.orelse):
            yield from self._list_sites(block, outer, is_last, is_return_last)

    def _list_losses(self) -> Iterator[tuple[str, tuple[str, int, str]]]:
        for action, sites in self._sites.items():
            counts = Counter[str]()
            for number, site in enumerate(sites, start=1):
                counts[site.name] += 1
                name = f"lose_{action}_{site.name}{counts[site.name] if counts[site.name] > 1 else ''}"
                stages = (_ABANDONED,) if site.catcher else (_REQUEST, _ABANDONED, _RESPONSE)
                yield from ((f"{name}_{stage}", (action, number, stage)) for stage in stages)

    def has_step(self, name: str) -> bool:
        match = _STEP.fullmatch(name)
        return name in self._losses or bool(match and match[1] in self._sites)

    def end_stopped(self) -> None:
        """End the actions of each broker that has just stopped. Only a request that it had abandoned can arrive."""
        for (_, _, stage, _, _), waiters in self._queues.items():
            waiters[:] = (waiter for waiter in waiters if stage == _ABANDONED or not self._has_stopped(waiter))
            for waiter in waiters:
                waiter.was_down = self._design.is_down(waiter.action, waiter.caller)

    def _has_stopped(self, waiter: _Waiter) -> bool:
        return self._design.is_down(waiter.action, waiter.caller) and not waiter.was_down

    def take_step(self, name: str, arguments: Mapping[str, Any]) -> None:
        """Raise `FalseGuard` if the step is not enabled. A coroutine cannot go back, so that ends its action."""
        if name in self._losses:
            self._take_waiter(*self._losses[name], arguments)
            return
        action, number, role, variant, last_disk, _ = _STEP.fullmatch(name).groups()  # type: ignore[union-attr]
        if role == "handle":
            self._handle(action, int(number), _ABANDONED if variant else _REQUEST, arguments)
            return
        if role == "timeout":
            self._time_out(action, int(number), variant, arguments)
            return
        if role == "start":
            waiter = self._start(action, arguments)
        else:
            waiter = self._take_own_waiter(action, int(number), _RESPONSE, arguments)
        try:
            with self._design.change(self._design.state):
                self._advance(waiter, bool(variant), int(last_disk or 0), arguments)
        except FalseGuard as guard:
            if role != "end" or isinstance(guard, _FullQueue):
                raise
        else:
            if role == "end":
                raise FalseGuard("no require is false")

    def _start(self, name: str, arguments: Mapping[str, Any]) -> _Waiter:
        action = self._design.actions[name]
        converted = action.convert_arguments({name: arguments[name] for name in action.parameters})
        coroutine = action.function(self._design.state, **converted)
        caller = self._find_actor(action.function, [converted[name] for name in action.parameters])
        waiter = _Waiter(action, coroutine, caller, converted)
        waiter.was_down = self._design.is_down(action, caller)
        return waiter

    def _find_actor(self, function: Any, arguments: list[Any]) -> Any:
        """Return the first argument if it says which of several actors this is, and otherwise None."""
        record = getattr(getattr(function, "by", None), "__record__", None)
        fields = self._design.domain.fields.values()
        return arguments[0] if any(isinstance(field, Map) and field.entry is record for field in fields) else None

    def _take_own_waiter(self, action: str, number: int, stage: str, arguments: Mapping[str, Any]) -> _Waiter:
        """Take the waiter for a step of the caller, which also names the action's parameters."""
        waiter = self._take_waiter(action, number, stage, arguments)
        parameters = waiter.action.convert_arguments({name: arguments[name] for name in waiter.action.parameters})
        if not parameters.items() <= dict(waiter.coroutine.cr_frame.f_locals).items():
            raise FalseGuard("the action waits with other arguments")
        return waiter

    def _take_waiter(self, action: str, number: int, stage: str, arguments: Mapping[str, Any]) -> _Waiter:
        ends = arguments.get("m_sender"), arguments.get("m_receiver")
        waiters = self._queues[action, number, stage, *(ends[::-1] if stage == _RESPONSE else ends)]
        queue = [waiter for waiter in waiters if waiter.has_choice(arguments)]
        if (position := int(arguments.get("m_overtakes", 0))) >= len(queue):
            raise FalseGuard(f"no such {stage.replace('_', ' ')} is in flight")
        waiters.remove(queue[position])
        return queue[position]

    def _handle(self, action: str, number: int, stage: str, arguments: Mapping[str, Any]) -> None:
        waiter = self._take_waiter(action, number, stage, arguments)
        with self._design.change(self._design.state):
            waiter.result = waiter.wait.answer(self._design.state)
            if stage == _REQUEST:
                self._enqueue(waiter, number, _RESPONSE)

    def _time_out(self, action: str, number: int, stage: str, arguments: Mapping[str, Any]) -> None:
        """Let the action wait at its `except` clause, and leave its request in flight."""
        waiter = self._take_own_waiter(action, number, stage, arguments)
        sites = self._sites[action]
        catcher = sites[number - 1].catcher
        if not (catcher and waiter.wait.handler):
            raise FalseGuard("this is not a call under try")
        paused = copy(waiter)
        paused.wait = Wait(PAUSE)
        paused.result = TimeoutError()
        self._enqueue(paused, [site.path for site in sites].index(catcher) + 1, _RESPONSE)
        if stage == _REQUEST:
            self._enqueue(waiter, number, _ABANDONED)

    def _advance(self, waiter: _Waiter, abandons: bool, last_disk: int, arguments: Mapping[str, Any]) -> None:
        wait = advance(waiter.coroutine, waiter.result, last_disk)
        if last_disk:
            if not wait or wait.name != DISK:
                raise FalseGuard("the step does not write to disk so often")
            crash = self._design.actions["lose_power"]
            broker, *others = crash.parameters
            values = {broker: waiter.caller, **{name: arguments[f"{name}__"] for name in others}}
            crash.run(self._design.state, crash.convert_arguments(values))
        elif wait:
            waiter.wait = wait
            waiter.result = None
            number, site = self._find_site(waiter)
            if abandons and site.catcher:
                raise FalseGuard("only a timeout abandons a call under try")
            # A request can arrive after its sender's stop, and a broker that has stopped gets no timeout.
            abandons |= bool(site.catcher) and self._has_stopped(waiter)
            stage = _ABANDONED if abandons or site.is_last else _REQUEST
            self._enqueue(waiter, number, stage if wait.handler else _RESPONSE)

    def _find_site(self, waiter: _Waiter) -> tuple[int, _Site]:
        starts = []
        coroutine = waiter.coroutine
        while inspect.iscoroutine(coroutine):
            frame: Any = coroutine.cr_frame
            line, _, column, _ = list(frame.f_code.co_positions())[frame.f_lasti // 2]  # an instruction has two bytes
            starts.append((line, column))
            coroutine = coroutine.cr_await
        sites = enumerate(self._sites[waiter.action.name], start=1)
        return next(
            (number, site) for number, site in sites if [(node.lineno, node.col_offset) for node in site.path] == starts
        )

    def _enqueue(self, waiter: _Waiter, number: int, stage: str) -> None:
        """Let the action wait. In a full queue, a message that can be lost replaces the oldest."""
        wait = waiter.wait
        callee = waiter.caller
        if wait.handler:
            bound = inspect.signature(wait.handler).bind(None, *wait.arguments, **wait.keywords)
            callee = self._find_actor(wait.handler, [*bound.arguments.values()][1:])
        waiters = self._queues[waiter.action.name, number, stage, waiter.caller, callee]
        queue = [other for other in waiters if other.choice == waiter.choice]
        if len(queue) == self._limit:
            is_under_try = self._sites[waiter.action.name][number - 1].catcher and stage != _ABANDONED
            if is_under_try or not wait.handler:
                raise _FullQueue("the queue of this await is full")
            waiters.remove(queue[0])
        waiters.append(waiter)
