"""The probe: a short search without reductions, which runs first.

It finishes a small protocol. In a large one, it finds the violations and witnesses that are near the start. Those are
then *settled*, and the reduced search need not look for them.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker._base.cache import code_hash, key_of
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.prove.certificate import SymmetryCertificate
from tidegauge.checker._core.search import Search, confirmed, searched
from tidegauge.checker._core.trace import Trace, replay
from tidegauge.checker.options import Options
from tidegauge.model.errors import StaleTraceError
from tidegauge.model.language.protocol import Protocol

_CACHE_KIND: Final = "probes"


@dataclass(frozen=True, slots=True)
class Large:
    """The result of a probe that ran out of states: the protocol has more than `Options.reduce_above`.

    `settled` has a shortest trace to each violation and witness that it found. Reductions need not preserve these.
    """

    settled: Mapping[str, Trace]


def probe(protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock) -> Search | Large:
    """Search up to `options.reduce_above` states, on this host and without a checkpoint.

    Returns the search if it ends for any other reason, and otherwise `Large`, which is cached.
    """
    limits = options.reduce_above, options.depth, options.fail_fast
    key = key_of(code_hash(__name__), protocol.content_hash, repr(symmetry and symmetry.group), repr(limits))
    stored = options.kept().load(_CACHE_KIND, key)
    if stored is not None:
        with suppress(LookupError, TypeError, ValueError, StaleTraceError):  # a damaged entry is ignored
            return _restored(protocol, json.loads(stored))
    scratch = None if options.cluster else options.scratch  # on a cluster, that folder is the members'
    local = replace(options, max_states=options.reduce_above, scratch=scratch, checkpoint=None, resume=None)
    if options.checkpoint or options.resume:
        # With a checkpoint, a memory limit only moves states to disk. So it must not end the probe either.
        local = replace(local, memory_limit=None)
    search = searched(protocol, symmetry, local, clock)
    if search.exploration.stopped is not Stopped.MAX_STATES:
        return search
    with clock.phase("replaying", to_the_end=True):
        settled = settled_by(search)
    paths = {name: [trace.states[0], [step.number for step in trace.steps]] for name, trace in settled.items()}
    options.kept().store(_CACHE_KIND, key, json.dumps(paths).encode())
    return Large(settled)


def interruption_of(found: Search | Large) -> Stopped | None:
    """Ctrl-C or the time limit, if one of them ended the probe. No further work may start after either."""
    if isinstance(found, Large):
        return None
    stopped = found.exploration.stopped
    return stopped if stopped in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT) else None


def settled_by(found: Search | Large) -> Mapping[str, Trace]:
    """The violations and witnesses that a probe has found, by name."""
    if isinstance(found, Large):
        return found.settled
    traces = map(found.trace_to, (*found.protocol.invariants, *found.protocol.witnesses))
    return {trace.predicate.name: trace for trace in traces if trace}


def _restored(protocol: Protocol, paths: Mapping[str, list[list[int]]]) -> Large:
    """Rebuild a cached result. Each trace is replayed and confirmed, so the cache is not trusted for them."""
    named = {each.name: each for each in (*protocol.invariants, *protocol.witnesses)}
    return Large(
        {
            name: confirmed(replay(protocol, named[name], tuple(start), [protocol.steps[at] for at in steps]))
            for name, (start, steps) in paths.items()
        }
    )
