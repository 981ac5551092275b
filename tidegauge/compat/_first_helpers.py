"""Helpers of the first release, on top of today's code. `_first.txt` says which module had each."""

from __future__ import annotations

import signal
from collections.abc import Callable, Iterator, Mapping, Sequence, Set
from contextlib import contextmanager
from dataclasses import asdict, dataclass, make_dataclass, replace
from functools import partial, partialmethod, wraps
from pathlib import Path
from types import SimpleNamespace
from typing import Any, ClassVar, TypeAlias

from tidegauge.checker._base import processes, stopping
from tidegauge.checker._core.trace import trace_file
from tidegauge.checker._kafka.new import report, start
from tidegauge.checker._kafka.spec.source import kafka_source_of
from tidegauge.checker.cli import options as cli
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Known, protocol_source, user_protocol
from tidegauge.checker.spec import spec_for_trace as _spec_for_trace
from tidegauge.checker.spec.user_invariants import OWN_INVARIANTS, UserInvariants, user_invariants, user_invariants_of
from tidegauge.compat import _kafka
from tidegauge.model.errors import TraceError
from tidegauge.model.kafka._protocol import failures, leader
from tidegauge.model.kafka.core.rules import Commitment
from tidegauge.model.language.staging import adding

Function: TypeAlias = Callable[..., Any]


def _record(name: str, fields: str, **members: Any) -> Any:
    made = make_dataclass(name, fields.split(), namespace=members, frozen=True)
    made.__module__ = __name__  # so that it can be pickled
    return made


SearchChoice = _record("SearchChoice", "fail_fast max_states time_limit memory_limit symmetry reductions cache")
Synchrony = _record("Synchrony", "caught_up", __call__=lambda self, *given: self.caught_up(*given))


@dataclass(frozen=True)
class Admitted:  # noqa: PLW1641  # the decorator adds the hash
    spec: ClassVar[None] = None  # with which it serves as a `Known`
    policy: Path | None = None
    protocol: str | None = None
    invariants: Path | None = None

    def __eq__(self, other: object) -> bool:
        return other == Known(**vars(self))


NOTHING_ADMITTED = Admitted()


def admission(source: Any) -> tuple[str, ...]:
    source = getattr(source, "origin", source)  # of a spec
    if isinstance(source, user_protocol.UserSource):
        return "--protocol", f"{source.path}:{source.function}"
    if isinstance(source, WithOwnInvariants):
        return *admission(source.base), "--invariants", str(source.path)
    return ("--policy", str(source.policy)) if source.policy else ()


@dataclass(frozen=True)
class WithOwnInvariants:
    base: Any
    file: str
    path: Path
    admission = property(admission)
    name = property(lambda self: self.base.name)
    features = property(lambda self: self.base.features)
    code = property(lambda self: (*self.base.code, self.path))

    def vocabulary(self) -> Any:
        return protocol_source.vocabulary_of(self.protocol())

    def document(self) -> dict[str, Any]:
        return {**self.base.document(), OWN_INVARIANTS: self.file}

    def protocol(self) -> Any:
        return UserInvariants(self.file, self.path).added_to(self.base.protocol(), self.base.bounds())

    def _of_base(self, name: str, /, *given: Any, **named: Any) -> Any:
        found = getattr(self.base, name)(*given, **named)
        return replace(self, base=found) if name in _COPYING else found


_COPYING = ("with_bounds", "with_settings", "within", "told_safely", "rehearsed")
for _name in (*_COPYING, "bounds", "used_bounds", "safe_features", "told"):
    setattr(WithOwnInvariants, _name, partialmethod(WithOwnInvariants._of_base, _name))


def _with(origin: Any, own: UserInvariants | None) -> Any:
    return WithOwnInvariants(origin, own.file, own.path) if own else origin


def origin(spec: Any) -> Any:
    return _with(spec.protocol_source, spec.user_invariants)


def quick_origin(spec: Any) -> Any:
    return spec.quick_source and _with(spec.quick_source, spec.user_invariants)


def split(origin: Any) -> tuple[Any, UserInvariants | None]:
    if isinstance(origin, WithOwnInvariants):
        return split(origin.base)[0], UserInvariants(origin.file, origin.path)
    if origin is not None:  # a program's own class gains what `ProtocolSource` has since required
        for name, member in _OF_SOURCE.items():
            inherited = getattr(protocol_source.ProtocolSource, name)
            if getattr(type(origin), name, inherited) is inherited:
                setattr(type(origin), name, member)
    return origin, None


_OF_SOURCE = {
    "policy": None,
    "names": property(lambda self: self.bounds),
    "relative_to_safe": property(lambda self: self.told_safely),
    "validated": property(lambda self: self.rehearsed),
    "rephrase": property(lambda self: self.told),
}


def spec_for_trace(document: Mapping[str, Any], known: Any = Known()) -> Any:  # noqa: B008
    if isinstance(known, Admitted):
        if known.protocol and "protocol" not in document:
            raise TraceError("the trace uses the Kafka protocol", instead="Leave out --protocol")
        with_own_invariants_of(origin_of(document, known), document, known)  # refuses a surplus file
    return _spec_for_trace(document, known)


def load(path: Path, known: Any = Known()) -> Any:  # noqa: B008
    stored = trace_file.load(path, known)
    if isinstance(known, Admitted) and known.invariants:
        with_own_invariants_of(stored.spec.protocol_source, stored.spec.model_document(), known)
    return stored


class Interruption(stopping.Interruption):
    def __init__(self, *given: Any, wanted: bool = False) -> None:
        super().__init__(*[each for each in given if not isinstance(each, bool)] or (signal.SIGINT, signal.SIGTERM))
        self.wanted = wanted or any(each is True for each in given)


def with_own_invariants(origin: Any, top: Any) -> Any:
    return _with(origin, user_invariants(top))


def with_own_invariants_of(origin: Any, document: Mapping[str, Any], admitted: Admitted) -> Any:
    if (path := admitted.invariants) and not isinstance(document.get(OWN_INVARIANTS), str):
        raise TraceError("the trace does not use custom invariants", instead="Leave out --invariants")
    return _with(origin, user_invariants_of(document, UserInvariants(path.name, path) if path else None, origin))


def origin_of(document: Mapping[str, Any], admitted: Admitted) -> Any:
    named = user_protocol.named_source(admitted.protocol) if admitted.protocol else None
    own = user_protocol.user_source_of(document, named) if "protocol" in document else None
    source = own or kafka_source_of(document, (), admitted.policy)
    if admitted.policy and not source.policy:
        raise TraceError("the trace does not use a custom truncation policy", instead="Leave out --policy")
    return source


def admission_options(function: Function) -> Function:
    def command(known: Known, **given: Any) -> Any:
        return function(admitted=Admitted(known.policy, known.protocol, known.invariants), **given)

    today = cli.beside_trace(wraps(function)(command))
    vars(today)["__click_params__"].pop()  # --spec, which came later
    return wraps(today)(lambda **given: today(spec_file=None, **given))


def cache_option(function: Function) -> Function:
    command = wraps(function)(lambda options, **given: function(no_cache=not options.cache, **given))
    return cli.search_options("cache")(command)


def search_options(*first: Any, alone: bool = False) -> Any:
    def command(options: Options, **given: Any) -> Any:
        return first[0](search=SearchChoice(*(getattr(options, each) for each in SearchChoice.__match_args__)), **given)

    is_bare = first and callable(first[0])  # later releases call it to get the decorator
    return cli.search_options()(wraps(first[0])(command)) if is_bare else cli.search_options(*first, alone=alone)


def chosen_options(search: Any) -> Options:
    return Options(**asdict(search))


def each_in_its_own(work: Function, arguments: Sequence[tuple[Any, ...]], stopped: Function, ended: Function) -> None:
    size = processes.processes_for(len(arguments)) or 1  # with more pieces, a process would be reused
    for at in range(0, len(arguments), size):
        done = partial(lambda first, number, result: ended(first + number, result), at)
        processes.side_by_side(work, arguments[at : at + size], stopped, done)


@contextmanager
def signals_held_back(signals: Set[signal.Signals]) -> Iterator[None]:
    before = signal.pthread_sigmask(signal.SIG_BLOCK, signals)
    try:
        yield
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, before)


def started(folder: Path, names: Sequence[str], width: int) -> Any:
    return report.new_report(folder, start.Started(tuple(names)), width)


def first_adding(to: Any, invariants: Any = (), witnesses: Any = (), marked: Any = (), mechanisms: Any = None) -> Any:
    if witnesses is None or isinstance(witnesses, Mapping):  # the third argument of later releases
        witnesses, mechanisms = (), witnesses
    return adding(to, [*invariants, *witnesses, *marked], mechanisms)


def first_brokers(crash: str, request_fencing: str, admission: str, controller: str = "zookeeper") -> Any:
    return _kafka.brokers(crash, request_fencing, admission, controller)


def _first(rule: Function) -> Any:
    return globals().get(f"first_{rule.__name__}", rule)


def first_commitment(allowed: str, waits_for: str) -> Commitment:
    return Commitment(_first(leader.COMMITMENT_ALLOWED[allowed]), _first(leader.COMMITMENT_WAITS_FOR[waits_for]))


def _of_replica(rule: Function, first: Function | None = None) -> None:
    """Define `first_RULE`, which also takes a replica's variables in place of the state and the replica."""

    def call(*given: Any, **named: Any) -> Any:
        if len(given) + len(named) == rule.__code__.co_argcount:
            return rule(*given, **named)
        return first(*given, **named) if first else rule(SimpleNamespace(replicas=[*given, *named.values()]), 0)

    call.__name__ = call.__qualname__ = f"first_{rule.__name__}"
    globals()[call.__name__] = call


_of_replica(leader.enough_in_sync, lambda replica, min_insync: replica.isr.size >= min_insync)
for _rule in (*failures.RECOVERY.values(), *failures.CHECKPOINTS.values(), leader.the_isr, leader.maximal_isr):
    _of_replica(_rule)
for _name in ("RECOVERY", "CHECKPOINTS", "COMMITMENT_ALLOWED", "COMMITMENT_WAITS_FOR"):
    _table = (vars(failures) | vars(leader))[_name]
    globals()[f"first_{_name}"] = {key: _first(each) for key, each in _table.items()}
FIRST_SYNCHRONY = {name: Synchrony(rule) for name, rule in leader.SYNCHRONY.items()}
