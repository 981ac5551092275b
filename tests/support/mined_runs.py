"""Finds runs that refute the mutants of each machine. `make runs` stores them, and copies replay them first.

Every budget counts states, so the result is the same on every computer. A mutant is the original with other steps: it
keeps the original's lemmas, which steer the search, and its definition of recovery.
"""

import ast
import gc
import json
import sys
from dataclasses import replace
from functools import partial
from itertools import product
from pathlib import Path
from tempfile import TemporaryDirectory

from machine_mutants import mutations

from tidegauge.checker._base.limits import room_for_depth
from tidegauge.checker._base.observer import SILENT
from tidegauge.checker._core.prove.answers import RecoveryNotProved
from tidegauge.checker._core.search import compiled
from tidegauge.checker._core.trace.compact import run_of
from tidegauge.checker._decide.methods.replayer import Replayer, StuckRunFinder, drop_needless_steps
from tidegauge.checker._heuristics.recovery.engine import RecoveryEngine
from tidegauge.checker._heuristics.width.search import WidthSearch
from tidegauge.checker._kafka.machine.original import MACHINE_POLICY
from tidegauge.checker._kafka.machine.originals.description import MAIN_INVARIANTS
from tidegauge.checker._kafka.machine.source import DEFAULT_MACHINE_BOUNDS
from tidegauge.checker._kafka.machine.source_diff import MACHINE_FUNCTION
from tidegauge.checker._kafka.machine.staging import stage_only_actions
from tidegauge.checker._kafka.machine.stamps import MESSAGES, SMALL, STORAGE
from tidegauge.checker._kafka.machine.visible import with_visible
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.kafka._extension.loader import load_policy
from tidegauge.model.language import expr as ex
from tidegauge.model.language._internal.recovery import RECOVERABILITY, recovery_of
from tidegauge.model.language.domains import INT, Range
from tidegauge.model.language.evaluate import step_text
from tidegauge.model.language.protocol import Condition
from tidegauge.model.user_code import run, written_in_language

OPTIONS = Options(workers=1)
CLOCK = OPTIONS.clock(SILENT)
#: The states that are sampled for a loss: in a mutant that is known to stall, and in any other.
BRIEFLY = 100_000
AT_LENGTH = 1_000_000
#: A loss of more steps is sought again with each of these seeds, since a sampled trace is often far from shortest.
LONG = 12
SEEDS = (1, 2)
#: Mutants are compiled together until they have so many steps of their own.
MOST_STEPS = 250
#: A run is redundant if others refute its mutants in at most so many more steps.
SLACK = 1


class Machine:
    """An original, with one initial state: that in which replays begin."""

    def __init__(self, original, folder):
        self.folder = Path(folder)
        self.text = original.path.read_text(encoding="utf-8")
        (copy := self.folder / original.path.name).write_text(self.text, encoding="utf-8")
        spec = load_spec(copy)
        self.file = traits_of(spec.protocol_source).edits().mutant_runs_file
        safe = (
            replace(spec, invariants=tuple(MAIN_INVARIANTS), reachable=())
            .full_protocol()
            .selecting(MAIN_INVARIANTS, ())
        )
        self.protocol = replace(safe, initial=safe.initial[:1])
        self.recovery = recovery_of(replace(spec, invariants=(RECOVERABILITY,)).protocol())

    def mutants(self, left_out=()):
        """Yields those that can be staged, and whose steps differ from the original's and from each other's."""
        seen = {()}
        for number, mutation in enumerate(mutations(self.text)):
            if mutation.name in left_out:
                continue
            try:
                steps = self._steps(mutation, self.folder / f"{self.file.stem}_{number}.py")
            except ModelError:
                continue
            if (key := tuple((each.number, _meaning(each)) for each in steps)) not in seen:
                seen.add(key)
                yield Mutant(self, mutation, steps)

    def _steps(self, mutation, path):
        """Those that the mutation changes. Steps that the original can never take are left out."""
        path.write_text(mutation.source, encoding="utf-8")
        stage = run(path, written_in_language("machine", ""), ast.parse(mutation.source))[MACHINE_FUNCTION]
        part = stage_only_actions(
            partial(stage, policy=load_policy(MACHINE_POLICY), **DEFAULT_MACHINE_BOUNDS), mutation.actions
        )
        staged = {(each.action, each.arguments): each for each in with_visible(part, self.protocol, True).steps}
        changed = []
        for usual in self.protocol.steps:
            if usual.action in mutation.actions:
                step = staged.get((usual.action, usual.arguments)) or _guarded(usual, ex.FALSE)
                if _meaning(step) != _meaning(usual):
                    changed.append(replace(usual, guard=step.guard, updates=step.updates))
        return changed


def _meaning(step):
    return step.enabled, frozenset((each.cell, each.value) for each in step.updates)


def _guarded(step, condition):
    return replace(step, guard=(Condition(condition, None), *step.guard))


class Mutant:
    def __init__(self, machine, mutation, changed):
        self.name = mutation.name
        self.is_weakening = mutation.is_weakening
        self.changed = changed
        steps = list(machine.protocol.steps)
        for step in changed:
            steps[step.number] = step
        self.protocol = replace(machine.protocol, steps=tuple(steps))
        clauses = tuple(
            replace(each, benign=tuple((steps[step.number], counts) for step, counts in each.benign))
            for each in machine.recovery.clauses
        )
        self.recovering = replace(self.protocol, invariants=(), progress=(replace(machine.recovery, clauses=clauses),))

    def loss_along(self, runs):
        """The run that a check would report after replaying these, or None."""
        trace = next(Replayer(self.protocol).find_traces(runs, self.protocol.invariants, skip_disabled=True), None)
        return run_of(drop_needless_steps(trace)) if trace else None

    def stall_along(self, runs):
        """Likewise for a stuck state."""
        try:
            end = StuckRunFinder(self.recovering).find_stuck_run(sorted(runs, key=len))
        except ModelFault:
            return None
        return tuple(step_text(self.protocol, step) for step in end.steps) if end else None

    def searched_stall(self):
        try:
            trace = RecoveryEngine(self.recovering, OPTIONS, CLOCK).find_stuck_state(2)
        except (RecoveryNotProved, ModelFault):
            return None
        return self.stall_along([run_of(trace)]) if trace else None


def together(machine, mutants):
    """One protocol for all, so that it is compiled once. Its last cell says which mutant it is."""
    protocol = machine.protocol
    selector = ex.read(len(protocol.cells), INT, 0, len(mutants))
    steps = list(protocol.steps)
    for at, mutant in enumerate(mutants):
        is_chosen = ex.equal(selector, ex.constant(at))
        for step in mutant.changed:
            steps[step.number] = _guarded(steps[step.number], ex.negate(is_chosen))
            steps.append(replace(_guarded(step, is_chosen), number=len(steps)))
    return replace(
        protocol,
        variables={**protocol.variables, "mutant": Range(0, len(mutants))},
        steps=tuple(steps),
        initial=tuple((*protocol.initial[0], at) for at in range(len(mutants))),
    )


class Batch:
    """Mutants that are compiled together."""

    def __init__(self, machine, mutants):
        self.mutants = mutants
        protocol = together(machine, mutants)
        vars(protocol)["lemmas"] = machine.protocol.lemmas  # so that they are staged only once
        self._prepared = compiled(protocol, None, OPTIONS, CLOCK)
        self._plan = WidthSearch(self._prepared, OPTIONS, CLOCK)._base_settings

    def searched_loss(self, mutant, states, seed=0):
        search = WidthSearch(self._prepared, OPTIONS, CLOCK)
        search._base_settings = replace(self._plan, initial=[self._plan.initial[self.mutants.index(mutant)]], seed=seed)
        trace = search.advance(states, MAIN_INVARIANTS)
        return mutant.loss_along([run_of(search.shrink_trace(trace))]) if trace else None


class Miner:
    """`losses` and `stalls` have a run for each refuted mutant. One that does both counts as losing.

    It begins with the runs of an `earlier` miner, and leaves out the mutations that have survived there."""

    def __init__(self, machine, earlier=None):
        self.machine = machine
        self.losses = {}
        self.stalls = {}
        self.survivors = set()
        self._earlier_survivors = earlier.survivors if earlier else set()
        runs = earlier.runs() if earlier else {}
        self._loss_runs = [*map(_on_fetch, runs.get("losses", ()))]
        self._stall_runs = [*map(_on_fetch, runs.get("stalls", ()))]

    def mine(self):
        waiting = []
        for mutant in self.machine.mutants(self._earlier_survivors):
            if found := mutant.loss_along(self._loss_runs):
                self._note(self.losses, mutant, found)
                continue
            waiting.append(mutant)
            if sum(len(each.changed) for each in waiting) >= MOST_STEPS:
                self._search(waiting)
                waiting = []
        if waiting:
            self._search(waiting)
        return self

    def _search(self, mutants):
        batch = Batch(self.machine, mutants)
        known = len(self._loss_runs)
        for mutant in mutants:
            if found := mutant.loss_along(self._loss_runs[known:]):
                self._note(self.losses, mutant, found)
            else:
                self._search_one(mutant, batch)

    def _search_one(self, mutant, batch):
        stall = None if mutant.is_weakening else mutant.stall_along(self._stall_runs)
        if loss := batch.searched_loss(mutant, AT_LENGTH if stall is None else BRIEFLY):
            self._note(self.losses, mutant, loss)
            self._loss_runs.append(loss)
        elif stall is not None:
            self._note(self.stalls, mutant, stall)
        elif not mutant.is_weakening and (stall := mutant.searched_stall()) is not None:
            self._note(self.stalls, mutant, stall)
            self._stall_runs.append(stall)
        else:
            self.survivors.add(mutant.name)

    def _note(self, refuted, mutant, found):
        refuted[mutant] = found
        kind = "loses" if refuted is self.losses else "stalls"
        sys.stderr.write(f"{mutant.name}: {kind} in {len(found)} steps\n")

    def shorten(self):
        long = [mutant for mutant, found in self.losses.items() if len(found) > LONG]
        for first in range(0, len(long), 10):
            batch = Batch(self.machine, long[first : first + 10])
            for mutant, seed in product(batch.mutants, SEEDS):
                if found := batch.searched_loss(mutant, AT_LENGTH, seed):
                    self.losses[mutant] = min(self.losses[mutant], found, key=len)

    def runs(self):
        return {"losses": needed(self.losses, Mutant.loss_along), "stalls": needed(self.stalls, Mutant.stall_along)}


def _on_fetch(steps):
    """The run in a machine whose followers truncate on a fetch."""
    return tuple(each.replace("ask_and_truncate", "fetch_diverging") for each in steps)


def needed(refuted, along):
    """Few of the runs, the shortest first. Each mutant keeps one that gives nearly its shortest trace."""
    runs = sorted({*refuted.values()}, key=lambda each: (len(each), each))
    served = {each: set() for each in runs}
    for mutant, own in refuted.items():
        lengths = {}
        for each in runs:
            if len(each) <= len(own) + 2 * SLACK and (found := along(mutant, [each])) is not None:
                lengths[each] = len(found)
        for each, length in lengths.items():
            if length <= min(lengths.values()) + SLACK:
                served[each].add(mutant)
    kept = set()
    left = set().union(*served.values())
    while left:
        best = max(runs, key=lambda each: len(served[each] & left))
        kept.add(best)
        left -= served[best]
    return [each for each in runs if each in kept]


def text_of(runs):
    """With a line for each run, so that a change can be reviewed."""
    kinds = (f'"{kind}": [\n' + ",\n".join(map(json.dumps, each)) + "\n]" for kind, each in runs.items())
    return "{" + ",\n".join(kinds) + "}\n"


def write_storage_runs():
    """That machine is not mined. It has the small machine's runs, and some that end after a deletion or a shutdown."""
    runs = {kind: [*map(_on_fetch, runs)] for kind, runs in json.loads(SMALL.runs.read_bytes()).items()}
    commit = ["write(leader=A)", "fetch_record(follower=B, leader=A)", "fetch_nothing(follower=B, leader=A)"]
    commit += ["fence(replica=C)", "leader_replays_partition(leader=A)", "advance_high_watermark(leader=A)"]
    deletion = [*commit, "delete_records(replica=A, offset=1)"]
    shutdown = ["begin_shutdown(replica=B)", "begin_shutdown(replica=C)", "begin_shutdown_of_last_leader(replica=A)"]
    runs["stalls"] += [deletion, [*deletion, "restart_log(follower=C, leader=A)", "crash(replica=C)"], shutdown]
    STORAGE.runs.write_text(text_of(runs), encoding="utf-8")


if __name__ == "__main__":
    gc.set_threshold(500_000)  # as the command does
    with TemporaryDirectory() as temporary, room_for_depth():
        small = Miner(Machine(SMALL, temporary)).mine()
        with_messages = Miner(Machine(MESSAGES, temporary), small).mine()
        for miner in (small, with_messages):
            miner.shorten()
            miner.machine.file.write_text(text_of(miner.runs()), encoding="utf-8")
        write_storage_runs()
