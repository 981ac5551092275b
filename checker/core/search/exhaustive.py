"""Runs an exhaustive search of a protocol: proves its symmetry, compiles it, searches it, and replays the traces.

The main entry point is `searched`, which `reduced/` and the methods in `decide` call. It returns a `Search`,
which has the counts, and shortest traces to violated invariants and to witnesses (conditions that some run should
reach). No trace from the machine code is believed until the Python evaluator has replayed it.

A search may skip states only if it has a certificate, which is the proof of a symmetry or another reduction. With
symmetry, states that differ only in the names of replicas form an orbit, and one representative of each orbit is
stored.
"""

from __future__ import annotations

import secrets
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import astuple, dataclass
from functools import partial
from typing import TYPE_CHECKING, Any, Final, NamedTuple, TypeAlias

from tidegauge.checker.base.cache import key_of, source_hash
from tidegauge.checker.base.limits import LimitReached, most_memory
from tidegauge.checker.base.notes import warn_cannot_hold
from tidegauge.checker.base.observer import SILENT, Clock, Observer
from tidegauge.checker.base.text import steps_text
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.reductions.certificate import ReductionCertificate
from tidegauge.checker.core.search.explore.origin.origin import recorded
from tidegauge.checker.core.trace import Trace, replay, unpermuted
from tidegauge.checker.core.trace.completion import completed
from tidegauge.checker.core.trace.error_run import FAILING_STEP
from tidegauge.checker.core.trace.trace_file import parameters_of
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.model.errors import InternalError, MissingError, ModelFault, UsageError
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.evaluate import apply, enabled, step_text
from tidegauge.model.language.expr import FALSE
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate, Protocol, State

if TYPE_CHECKING:  # z3 and llvmlite are loaded when they are needed, not when this is imported
    from pathlib import Path

    from tidegauge.checker.core.prove.certificate import SymmetryCertificate
    from tidegauge.checker.core.prove.group import Group
    from tidegauge.checker.core.prove.prover import SymmetryReport
    from tidegauge.checker.core.search.compile.native import NativeProtocol
    from tidegauge.checker.core.search.compile.packing import Packing, Words
    from tidegauge.checker.core.search.explore.breadth_first import Exploration, Limits
    from tidegauge.checker.core.search.explore.cluster.coordinator import Cluster
    from tidegauge.checker.core.search.explore.cluster.proxy import ClusterProxy
    from tidegauge.checker.core.search.explore.core.visited import NativeFunctions
    from tidegauge.checker.core.search.explore.disk.columns import Storage

Certificate: TypeAlias = "SymmetryCertificate | ReductionCertificate"
#: Gets the names of the invariants that a large search has found violated so far. Their traces are not yet replayed.
ViolationListener: TypeAlias = Callable[[Sequence[str]], None]

SHARE_OF_PROOF: Final = 0.5
"""The proof's share of the remaining time: without symmetry the search is longer, but still possible."""


ANYWHERE: Final = Predicate("", Formula(Shape.ATOM, FALSE), None, "")
"""A placeholder predicate, for a trace that only has to lead to a given state."""


@dataclass(frozen=True, slots=True)
class Search:
    """A finished search, with the `packing` that turns its stored machine words back into states."""

    protocol: Protocol
    packing: Packing
    exploration: Exploration
    packed_representative: Callable[[Words], Words]

    def representative(self, state: State) -> State:
        """Return the state that the search stores for the orbit of `state`."""
        return self.packing.unpack(self.packed_representative(self.packing.pack(state)))

    def steps_to(self, predicate: Predicate) -> int | None:
        """Return the length of `trace_to(predicate)`, or None if there is no such trace."""
        trace = self.trace_to(predicate)
        return None if trace is None else len(trace.steps)

    def trace_to(self, predicate: Predicate) -> Trace | None:
        """Return a shortest trace that violates the invariant or reaches the witness, or None if the search found none.

        Raise `InternalError` if the evaluator, which replays the trace, disagrees with the search.
        """
        predicates = (*self.protocol.invariants, *self.protocol.witnesses)
        first_hit = self.exploration.first[predicates.index(predicate)]
        if first_hit is None:
            return None
        return confirmed(self.trace_to_state(predicate, first_hit.index))

    def trace_to_state(self, predicate: Predicate, index: int) -> Trace:
        """Return a shortest trace to a stored state, undoing the renaming of replicas that symmetry caused on the
        way.
        """
        path = [self.packing.unpack(words) for words, _ in self.exploration.path(index)]
        steps = unpermuted(self.protocol, path, self.representative)
        initial_state = next(state for state in self.protocol.initial if self.representative(state) == path[0])
        return replay(self.protocol, predicate, initial_state, steps)

    def fault(self) -> ModelFault | None:
        """Return the model error that stopped the search, such as a value out of its domain, or None if there was
        none.
        """
        if self.exploration.fault is None:
            return None
        return fault_after(self.trace_to_state(ANYWHERE, self.exploration.fault.index))


def by_action(protocol: Protocol, steps_taken: Sequence[int]) -> dict[str, int]:
    """Add up the counts of steps for each action."""
    count_by_action = dict.fromkeys((action.name for action in protocol.actions), 0)
    for step, count in zip(protocol.steps, steps_taken, strict=True):
        count_by_action[step.action] += count
    return count_by_action


def confirmed(trace: Trace) -> Trace:
    """Return the trace, once the evaluator agrees that it violates its invariant or reaches its witness.

    Raise `InternalError` otherwise.
    """
    # For an invariant of a step, the search stops in the state before that step. `completed` appends the step.
    trace = completed(trace)
    # The predicate must be false at the end if it is an invariant, and true if it is a witness.
    if trace.is_counterexample is trace.is_of_witness:
        verb = "reached" if trace.is_of_witness else "violated"
        raise InternalError(f"the search says that {trace.predicate.name} is {verb}, and the evaluator does not agree")
    return trace


def fault_after(trace: Trace) -> ModelFault:
    """Return the model error that some step causes in the last state of a trace, with the steps that lead there."""
    protocol = trace.protocol
    for step in protocol.steps:
        try:
            if enabled(step, trace.states[-1]):
                apply(protocol, step, trace.states[-1])
        except ModelFault as fault:
            step_texts = [step_text(protocol, taken_step) for taken_step in (*trace.steps, step)]
            names = (name_step(protocol, taken_step) for taken_step in (*trace.steps, step))
            fault.why = f"It happens after {steps_text(len(step_texts))}: {', '.join(names)}"
            fault._run = {
                "start": protocol.initial.index(trace.states[0]),
                "steps": step_texts[:-1],
                FAILING_STEP: {"action": step.action, "parameters": parameters_of(protocol, step)},
            }
            return fault
    raise InternalError("the search reported a model error that the evaluator cannot reproduce")


@dataclass(frozen=True, slots=True)
class Prepared:
    """A compiled protocol, which can be searched any number of times."""

    protocol: Protocol
    packing: Packing
    native: NativeProtocol

    @property
    def functions(self) -> NativeFunctions:
        """The machine code, in the form that searches take."""
        from tidegauge.checker.core.search.explore.core.visited import NativeFunctions

        return NativeFunctions(
            words=self.native.words,
            max_successors=self.native.max_successors,
            steps=len(self.protocol.steps),
            expand=self.native.expand,
            violated=self.native.violated,
            violated_by_any=self.native.violated_by_any,
            canonical=self.native.canonical,
            code=self.native.loaded,
        )

    def search(
        self,
        options: Options,
        observer: Observer = SILENT,
        initial: Sequence[State] | None = None,
        stop_mask: int = 0,
        enough: int = 0,
        storage: Storage | None = None,
        cluster: Callable[[], Cluster] | None = None,
        on_violated: ViolationListener | None = None,
    ) -> Search:
        """Search from `initial`, by default all initial states, as far as the limits in `options` allow.

        The search ends after the level in which any predicate in `stop_mask` is met, or the last of those in `enough`.
        In both masks, bit i stands for predicate i, and invariants come before witnesses.

        States are kept in `storage`, or else in the options' scratch folder, if any. A `cluster` takes them over once
        it is needed.
        """
        from tidegauge.checker.core.search.compile.python_calls import representative_of
        from tidegauge.checker.core.search.explore.breadth_first import explore

        if storage is None and cluster is None and options.scratch is not None:
            from tidegauge.checker.core.search.explore.disk.columns import Storage

            storage = Storage(options.scratch)
        if initial is None:
            initial = self.protocol.initial

        def report_violations(met_mask: int) -> None:
            if on_violated:
                on_violated([name for bit, name in enumerate(self.protocol.invariant_names) if met_mask >> bit & 1])

        exploration = explore(
            self.functions,
            [self.packing.pack(state) for state in initial],
            predicates=len(self.protocol.invariants) + len(self.protocol.witnesses),
            stop_mask=stop_mask,
            enough=enough,
            limits=_choose_limits(options, on_disk=storage is not None),
            progress=observer.progress,
            interrupted=observer.interrupted,
            cache=options.kept(),  # the cache on disk
            workers=options.workers,
            storage=storage,
            cluster=cluster,
            _warn=partial(warn_cannot_hold, observer),
            _on_met=report_violations,
        )
        return Search(self.protocol, self.packing, exploration, representative_of(self.native))


def prepare(protocol: Protocol, options: Options = DEFAULTS, observer: Observer = SILENT) -> Prepared:
    """Prove what can be proved of a protocol's symmetry, unless it is switched off, and compile it."""
    clock = options.clock(observer)
    report = symmetry_report(protocol, options, clock)
    return compiled(protocol, report.certificate if report else None, options, clock)


def symmetry_report(protocol: Protocol, options: Options, clock: Clock) -> SymmetryReport | None:
    """Prove as much symmetry as possible. Return None if there is nothing to permute, or symmetry is off."""
    if options.symmetry == "off" or all(scalarset.size < 2 for scalarset in protocol.scalarsets):
        return None
    from tidegauge.checker.core.prove.prover import prove_symmetry, unproved

    try:
        with clock.phase("proving symmetry", share=SHARE_OF_PROOF):
            return prove_symmetry(protocol, cache=options.kept())
    except LimitReached as limit:
        if limit.stopped is not Stopped.TIME_LIMIT:
            raise
        return unproved(protocol, "Symmetry is not proved: its share of the time limit was spent.")


def compiled(protocol: Protocol, certificate: Certificate | None, options: Options, clock: Clock) -> Prepared:
    """Compile the protocol to machine code, with the reductions that the certificate allows, if there is a
    certificate.
    """
    from tidegauge.checker.core.search.compile.native import compile_native
    from tidegauge.checker.core.search.compile.packing import Packing

    packing = Packing(protocol)
    with clock.phase("compiling"):
        # Refuse a certificate that was made for another protocol. Rewrites merge states, for example by resetting
        # values that nothing will read, so they too need a proof.
        if certificate is not None:
            certificate.require_for(protocol)
        if protocol.rewrites and not isinstance(certificate, ReductionCertificate):
            raise InternalError(f"{protocol.name} is reduced, and has no certificate for that")
        native = compile_native(protocol, packing, certificate.group if certificate else None, options.kept())
    return Prepared(protocol, packing, native)


class Ends(NamedTuple):
    """When a search ends early: once it meets any predicate in `stop_mask`, or all predicates in `enough`."""

    stop_mask: int
    enough: int


def _choose_stop_masks(protocol: Protocol, options: Options) -> Ends:
    """Let a search end at a violation with `--fail-fast`, or once it has all witnesses if nothing else is asked for."""
    # `progress` has the temporal properties.
    needs_every_state = protocol.invariants or protocol.progress or options.wants_all
    # `(1 << n) - 1` is the mask of the first n predicates. Without invariants, the witnesses come first.
    stop_mask = (1 << len(protocol.invariants)) - 1 if options.fail_fast else 0
    return Ends(stop_mask, enough=0 if needs_every_state else (1 << len(protocol.witnesses)) - 1)


def searched(
    protocol: Protocol,
    certificate: Certificate | None,
    options: Options,
    clock: Clock,
    cluster: ClusterProxy | None = None,
    ends: Ends | None = None,
    on_violated: ViolationListener | None = None,
) -> Search:
    """Compile the protocol and search it, on this host or on a Ray cluster.

    A protocol without properties is searched only until its witnesses are reached.
    """
    folder = states_folder(options)
    # A checkpoint stores this, so that only the same search can resume from it.
    identity = {**_build_checkpoint_identity(protocol, certificate), **recorded(options._origin, protocol, certificate)}
    # On a cluster, each process opens its own files.
    storage = _open_storage(folder, identity, options) if folder and not cluster else None
    prepared = compiled(protocol, certificate, options, clock)
    group = certificate.group if certificate else None
    wait_for_members = _start_members(cluster, prepared, group, identity, options) if cluster else None
    # The search watches the memory limit itself (`minds_memory`), so that it can stop with its results intact.
    with clock.phase("searching", minds_memory=True):
        stop_mask, enough = ends or _choose_stop_masks(protocol, options)
        if options._until:  # the caller needs only these predicates
            names = (*protocol.invariant_names, *protocol.witness_names)
            enough = sum(1 << bit for bit, name in enumerate(names) if name in options._until)
        return prepared.search(
            options,
            clock.observer,
            stop_mask=stop_mask,
            enough=enough,
            storage=storage,
            cluster=wait_for_members,
            on_violated=on_violated,
        )


@contextmanager
def gathered(options: Options, clock: Clock) -> Iterator[ClusterProxy | None]:
    """Connect to the Ray cluster that the options name, if any. Raise `MissingError` if Ray cannot be loaded."""
    if options.cluster is None:
        yield None
        return
    from tidegauge.checker.core.search.explore.cluster.proxy import carried

    with ExitStack() as stack:
        try:
            with clock.phase("connecting"):
                cluster = stack.enter_context(
                    carried("tidegauge.checker.core.search.explore.cluster.ray_actors", options.cluster)
                )
        except ImportError as error:
            message = f"a search on a cluster needs Ray, which cannot be loaded here ({error})"
            raise MissingError(message, instead="Install it: pip install 'ray[client]>=2.59'") from error
        yield cluster


def _start_members(
    cluster: ClusterProxy, prepared: Prepared, group: Group | None, identity: Mapping[str, Any], options: Options
) -> Callable[[], Cluster]:
    """Start the cluster's search processes, and return a function that waits until they are ready."""
    from tidegauge.checker.core.search.compile.native import portable
    from tidegauge.checker.core.search.explore.cluster.member_config import MemberConfig

    protocol = prepared.protocol
    folder = states_folder(options)
    return cluster.recruit(
        MemberConfig(
            protocol=portable(protocol, prepared.packing, group),
            predicates=len(protocol.invariants) + len(protocol.witnesses),
            members=cluster.members,
            threads=cluster.threads,
            name=f"tidegauge-{secrets.token_hex(8)}",
            folder=folder and folder.absolute(),
            kept=folder != options.scratch,
            resumed=options.resume is not None,
            identity=identity,
            cached=options.cache,
            release=source_hash(),
            memory_limit=options.memory_limit,
        )
    )


def states_folder(options: Options) -> Path | None:
    """Return the folder for states, if an option names a folder. Raise `UsageError` if several options do."""
    folder_by_flag = {"--scratch": options.scratch, "--checkpoint": options.checkpoint, "--resume": options.resume}
    used_flags = [flag for flag, folder in folder_by_flag.items() if folder is not None]
    if len(used_flags) > 1:
        raise UsageError(f"{' and '.join(used_flags)} cannot be combined", instead=f"Give {used_flags[-1]} alone")
    return next((folder for folder in folder_by_flag.values() if folder is not None), None)


def _build_checkpoint_identity(
    protocol: Protocol, certificate: SymmetryCertificate | ReductionCertificate | None
) -> Mapping[str, str]:
    """Return everything that must be unchanged for a search to resume from a checkpoint."""
    from tidegauge.checker.core.search.compile.packing import Packing
    from tidegauge.checker.core.search.explore.disk.marks import FORMAT

    return {
        "version": FORMAT,
        "model": protocol.content_hash,
        "symmetry": repr(certificate.group) if certificate else "none",
        "packing": key_of(repr([astuple(position) for position in Packing(protocol).positions])),
    }


def _open_storage(folder: Path, identity: Mapping[str, Any], options: Options) -> Storage:
    """Open the scratch folder or checkpoint. Raise `UsageError` if that fails, or if it belongs to another search."""
    from tidegauge.checker.core.search.explore.disk.checkpoint import Checkpoint
    from tidegauge.checker.core.search.explore.disk.columns import Storage

    if folder == options.scratch:
        return Storage(folder)
    return Checkpoint(folder, identity, resume=options.resume is not None)


def _choose_limits(options: Options, on_disk: bool) -> Limits:
    """Return the limits of a search, with a default for memory.

    A search on disk leaves half of the memory to the system's page cache. Starving that cache would be slower than
    evicting and rebuilding hash tables.
    """
    from tidegauge.checker.core.search.explore.breadth_first import Limits

    memory_limit = options.memory_limit or most_memory(sharing=2 if on_disk else 1)
    return Limits(options.max_states, options.seconds_left, memory_limit, options.depth)
