"""Best-first width search (Lipovetzky and Geffner, 2017), which finds traces too deep for breadth-first search.

`methods/` uses it to violate invariants, to reach witnesses (conditions that some run should reach), and to see
which actions can run. It discards most states, so finding nothing proves nothing.

States are partitioned by the set of lemmas that are false in them, because more and more lemmas fail on the way to a
violation. A successor is kept only if it is novel: in its partition, its step has never led to this value of some
variable. When no state is left, a new pass starts, which splits the partitions by some random bits of the state and so
keeps more. Budgets count states, so a seed always gives the same result.

Unlike breadth-first search, this finds roundabout traces, which may fence and unfence a broker for nothing. So once
`advance` has found a trace, `shrink_trace` simplifies it for the user, mostly by small searches for the same target.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from itertools import islice
from typing import Final

import numpy as np

from tidegauge.checker.base.cache import Cache
from tidegauge.checker.base.limits import LimitReached, optional_work, want_time
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.search.compile.packing import Packing, individual, named_by
from tidegauge.checker.core.search.exhaustive import Prepared, confirmed, fault_after
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.heuristics.width.idle_steps import without_idle
from tidegauge.checker.heuristics.width.program import LemmaProgram
from tidegauge.checker.heuristics.width.search_pass import PassSettings, SearchPass, load_width_kernels
from tidegauge.checker.options import Options
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.internal.seen import Caution, warn
from tidegauge.model.language.evaluate import apply, enabled, evaluate
from tidegauge.model.language.expr import conjunction
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.messages.messages import networks
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step

SEARCHING: Final = "searching deeper"
_REPORT_EVERY: Final = 50_000
#: After a pass that expands fewer states, the next splits by twice as many bits, and not just one more.
_SMALL_PASS_STATES: Final = 2_000
#: The states that one search for a simpler trace may expand, and all such searches together.
_STATES_PER_RETRY: Final = 25_000
_STATES_FOR_ALL_RETRIES: Final = 100_000
_RESTART_STRIDE: Final = 4  # steps between the states from which another ending is sought
_DEFAULT_MAX_DEPTH: Final = 2**22
_NO_ACTION: Final = ""


class WidthSearch:
    """A search that can be paused and continued. It does not use symmetry reduction.

    `states` counts the evaluated states, and `actions_taken` has the actions that were seen to run. `fault` is the
    first model error, such as a value outside its domain, with the run that causes it.
    """

    def __init__(self, compiled_protocol: Prepared, options: Options, clock: Clock, seed: int = 0) -> None:
        self.states = self._batches_done = 0
        self.actions_taken: set[str] = set()
        self.fault: ModelFault | None = None
        self._compiled = compiled_protocol
        self._options = options
        self._clock = clock
        self._seed = seed
        self._protocol = protocol = compiled_protocol.protocol
        self._predicates = (*protocol.invariants, *protocol.witnesses)
        self._predicate_numbers = {predicate.name: number for number, predicate in enumerate(self._predicates)}
        # For each predicate that was met, by its number: the initial state, and the steps from there.
        self._target_paths: dict[int, tuple[State, list[Step]]] = {}
        # A flag for each step that has run. It is merged with a pass's `steps_taken`, which has one spare element.
        self._steps_taken = np.zeros(len(protocol.steps) + 1, np.int64)

    def advance(self, until: int, targets: Collection[str] = (), actions: Collection[str] = ()) -> Trace | None:
        """Continue until `states` reaches `until` or nothing is left. Raise `LimitReached` at a limit.

        Return a trace as soon as one of the `targets` is violated or reached, even if that happened in an earlier call.
        Without targets, stop once all the `actions` have run.
        """
        target_numbers = {self._predicate_numbers[name] for name in targets}
        next_report = 0
        with self._clock.phase(SEARCHING):
            while not (met_targets := target_numbers & self._target_paths.keys()):
                is_done = not target_numbers and self.actions_taken.issuperset(actions)
                if is_done or self.states >= until or (batch := next(self._batches, None)) is None:
                    return None
                if self.states >= next_report:
                    self._clock.observer.done(self.states, until, "states")
                    next_report = self.states + _REPORT_EVERY
                self._record_batch(*batch)
                self._check_limits()
        # The search is not trusted: `replay` builds a trace from the path, and `confirmed` checks that trace.
        with self._clock.phase("replaying", to_the_end=True):
            target = min(met_targets)
            return confirmed(replay(self._protocol, self._predicates[target], *self._target_paths[target]))

    def release(self) -> bool:
        """Free the stored states, and return whether there were any. The next `advance` must find them again."""
        return vars(self).pop("_batches", None) is not None

    def shrink_trace(self, trace: Trace) -> Trace:
        """Return a trace to the same target that is no longer, and has fewer kinds of action if possible.

        The first phase asks whether the bug needs each kind of action, such as a crash, at all. The second keeps the
        start of the trace, and looks for a quicker ending. Each trace that they find is roundabout too, and so is
        tidied before it is compared with the best.
        """
        best_trace = trace
        # If a limit interrupts this, the best trace so far is returned.
        with optional_work(), self._clock.phase("shrinking"):
            for improved_trace in self._retry_with_fewer_actions(trace):
                best_trace = improved_trace
            for improved_trace in self._retry_from_prefixes(best_trace):
                best_trace = improved_trace
        return best_trace

    @cached_property
    def _base_settings(self) -> PassSettings:
        protocol = self._protocol
        lemmas = []
        # A faulty lemma must not hide a counterexample. The proof reports the error.
        with suppress(ModelError):
            lemmas = [lemma.expr for lemma in protocol.lemmas]
        program = LemmaProgram(self._compiled.packing, lemmas)
        all_targets = 2 ** len(self._predicates) - 1
        depth = (self._options.depth or _DEFAULT_MAX_DEPTH) - 1  # `--depth` counts states, and a pass counts steps
        return PassSettings(
            program, protocol.initial, protocol.steps, depth, all_targets, split_bits=(), seed=self._seed % 2**32
        )

    def _check_limits(self) -> None:
        if self._clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, SEARCHING)
        want_time()

    @cached_property
    def _batches(self) -> Iterator[tuple[SearchPass, int]]:
        """The paused search, which yields its current pass and the number of states in each batch.

        After `release` it starts anew, and skips the batches that were already recorded.
        """
        return islice(run_passes(self._compiled, self._options.kept(), self._base_settings), self._batches_done, None)

    def _record_batch(self, search_pass: SearchPass, count: int) -> None:
        self.states = self.states + count
        self._batches_done = self._batches_done + 1
        if self.fault is None and (path := search_pass.path_to_model_error()):
            self.fault = _model_error_with_short_run(self._protocol, *path)
            _warn_of_send_error(self._protocol, self.fault)
        self._target_paths = search_pass.target_paths | self._target_paths
        new_steps = (search_pass.steps_taken > self._steps_taken).nonzero()[0]
        self.actions_taken.update(self._protocol.steps[number].action for number in new_steps)
        self._steps_taken |= search_pass.steps_taken

    def _retry_with_fewer_actions(self, trace: Trace) -> Iterator[Trace]:
        """Yield ever better traces, by searching with only the trace's actions, and then without each in turn."""
        trace = self._tighten_trace(trace)
        yield trace
        remaining_budget = _STATES_FOR_ALL_RETRIES
        tried_actions = set[str]()
        while remaining_budget > 0:
            action_counts = Counter(step.action for step in trace.steps)
            # The first search omits nothing. The later ones begin with the action that the trace uses least.
            omissions = [_NO_ACTION, *sorted(action_counts, key=action_counts.__getitem__)]
            untried = [name for name in omissions if name not in tried_actions]
            if not untried:
                return
            omitted_action = untried[0]
            tried_actions.add(omitted_action)
            steps = [
                step for step in self._protocol.steps if step.action in action_counts and step.action != omitted_action
            ]
            expanded_count, new_trace = self._search_again(trace, replace(self._base_settings, steps=steps))
            remaining_budget -= expanded_count
            if new_trace:
                new_trace = self._tighten_trace(new_trace)
                if _trace_complexity(new_trace) < _trace_complexity(trace):
                    trace = new_trace
                    yield trace

    def _retry_from_prefixes(self, trace: Trace) -> Iterator[Trace]:
        """Yield the best trace so far while searching for a quicker ending, until a round gains nothing.

        For a trace of 14 steps, a round keeps the first 10 steps, then 6, and then 2, and searches on from there.
        """
        remaining_budget = _STATES_FOR_ALL_RETRIES
        previous_length = None
        while previous_length != len(trace.steps):
            previous_length = len(trace.steps)
            trace = _remove_detours(trace)
            yield trace
            prefix_length = len(trace.steps) - _RESTART_STRIDE
            while prefix_length > 0 and remaining_budget > 0:
                expanded_count, new_trace = self._search_again(trace, self._base_settings, prefix_length)
                remaining_budget -= expanded_count
                if new_trace:
                    trace = min(trace, _remove_detours(new_trace), key=_trace_complexity)
                yield trace
                # The new trace may be shorter than the prefix that was kept.
                prefix_length = min(prefix_length, len(trace.steps)) - _RESTART_STRIDE

    def _tighten_trace(self, trace: Trace) -> Trace:
        """Remove needless steps, and then search breadth first for a shorter run of the others, in any order."""
        # `without_idle` removes chunks of steps, as long as the rest still reaches the target.
        trace = confirmed(replay(trace.protocol, trace.predicate, trace.states[0], without_idle(trace, trace.steps)))
        packing = self._compiled.packing
        # With no lemmas and a split by all bits, every new state is kept and the shallowest is expanded first.
        settings = replace(
            self._base_settings,
            lemma_program=LemmaProgram(packing, ()),
            steps=trace.steps,
            split_bits=list_used_bits(packing),
        )
        _, reordered_trace = self._search_again(trace, settings)
        return min(trace, reordered_trace or trace, key=_trace_complexity)

    def _search_again(self, trace: Trace, settings: PassSettings, prefix_length: int = 0) -> tuple[int, Trace | None]:
        """Look for another trace with this prefix and target. Return the number of states expanded, and any trace."""
        target_number = self._predicate_numbers[trace.predicate.name]
        settings = replace(
            settings,
            initial=[trace.states[prefix_length]],
            depth=len(trace.steps) - prefix_length,
            target_mask=1 << target_number,
        )
        search_pass = SearchPass(self._compiled, load_width_kernels(self._options.kept()), settings)
        for _ in search_pass.run_batches():
            self._check_limits()
            if search_pass.target_paths or search_pass.expanded_count >= _STATES_PER_RETRY:
                break
        path = search_pass.target_paths.get(target_number)
        if not path:
            return search_pass.expanded_count, None
        _start, new_ending = path
        steps = [*trace.steps[:prefix_length], *new_ending]
        return search_pass.expanded_count, confirmed(replay(trace.protocol, trace.predicate, trace.states[0], steps))


def _model_error_with_short_run(protocol: Protocol, start: State, steps: Sequence[Step]) -> ModelFault:
    """Return the model error at the end of a path, with a run that has no needless steps."""
    from tidegauge.checker.heuristics.learn.learner import in_domain_conditions

    # Treat the error as a violated invariant, so that its run can be shortened like any counterexample.
    # `Shape.STEPS` only keeps reports from listing every variable that the formula reads.
    formula = Formula(Shape.STEPS, conjunction(in_domain_conditions(protocol)))
    no_failure = Predicate("no step fails", formula, place=None, summary="")
    trace = replay(protocol, no_failure, start, steps)
    return fault_after(replay(protocol, no_failure, start, without_idle(trace, steps)))


def _warn_of_send_error(protocol: Protocol, model_error: ModelFault) -> None:
    """Warn at once if the error is in sending a message.

    A model error is otherwise reported only after the check has found out whether a violation comes before it.
    """
    # `cell[0]` names the variable that was being written, and `networks` has the variables that hold messages.
    if model_error.where and model_error.cell and model_error.cell[0] in networks(protocol.variables):
        warn([Caution(model_error.where, model_error.message)])


def _remove_detours(trace: Trace) -> Trace:
    """Try to remove each step together with the later steps that it enables, such as a fencing and its unfencing.

    Unlike `_tighten_trace`, this needs no search, and keeps the order of the steps.
    """
    protocol = trace.protocol
    steps = list(trace.steps)
    for position in reversed(range(len(steps))):
        state = trace.states[position]
        remaining_steps = []
        with suppress(ModelFault):
            for step in steps[position + 1 :]:
                if enabled(step, state):
                    state = apply(protocol, step, state)
                    remaining_steps.append(step)
                    # The target is met where a witness is true, or where an invariant is false.
                    if bool(evaluate(trace.predicate.expr, state)) is trace.is_of_witness:
                        steps[position:] = remaining_steps
                        break
    needed_steps = without_idle(trace, steps)
    direct_trace = confirmed(replay(protocol, trace.predicate, trace.states[0], needed_steps))
    return min(trace, direct_trace, key=_trace_complexity)


def run_passes(
    compiled_protocol: Prepared, disk_cache: Cache, settings: PassSettings
) -> Iterator[tuple[SearchPass, int]]:
    """Yield the batches of successive passes, each split by more random bits, until a pass has seen every state."""
    rng = np.random.RandomState(settings.seed)
    all_initial = settings.initial
    settings = replace(settings, initial=_drop_symmetric_lookalikes(compiled_protocol.protocol, all_initial))
    while True:
        search_pass = SearchPass(compiled_protocol, load_width_kernels(disk_cache), settings)
        yield from ((search_pass, count) for count in search_pass.run_batches())
        if search_pass.saw_everything and len(settings.initial) == len(all_initial):
            return
        bit_count = len(settings.split_bits) * (2 if search_pass.expanded_count < _SMALL_PASS_STATES else 1) + 1
        split = rng.permutation(list_used_bits(compiled_protocol.packing))[:bit_count].tolist()
        # Once there are too many sets of false lemmas, later passes tell states apart only by how many are false.
        by_count = settings.partition_by_count or search_pass.has_too_many_partitions
        settings = replace(
            settings, initial=all_initial, split_bits=split, seed=rng.randint(2**31), partition_by_count=by_count
        )


def list_used_bits(packing: Packing) -> list[int]:
    return [64 * position.word + position.shift + bit for position in packing.positions for bit in range(position.bits)]


def _trace_complexity(trace: Trace) -> tuple[int, int]:
    return len(trace.steps), len({step.action for step in trace.steps})


def _drop_symmetric_lookalikes(protocol: Protocol, states: Sequence[State]) -> list[State]:
    """Drop each state that looks like an earlier state with the replicas renamed.

    The test is approximate, so only the first pass relies on it. It erases replicas' names from the variables' paths
    and values, keeping only whether a value is none (negative).
    """
    anonymous_cells = [
        (str([part for part in cell.path.parts if not individual(part)]), named_by(cell.domain))
        for cell in protocol.cells
    ]
    state_by_signature: dict[object, State] = {}
    for state in states:
        values = (
            (path, min(value, 0) if holds_replica else value)
            for (path, holds_replica), value in zip(anonymous_cells, state, strict=True)
        )
        state_by_signature.setdefault(tuple(sorted(values)), state)
    return list(state_by_signature.values())
