"""A short initial search, the probe, which shows whether state-space reductions are worth proving.

`search.py` runs it first, with symmetry but no other reduction. It finishes a small protocol. In a
large protocol it still finds whatever is near the start: violations of invariants, and witnesses (conditions that some
run should reach). These are then settled, so the reduced search need not look for them.
"""

from __future__ import annotations

import json
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Final

from tidegauge.checker.base.cache import code_hash, key_of
from tidegauge.checker.base.observer import Clock
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.core.prove.certificate import SymmetryCertificate
from tidegauge.checker.core.search.exhaustive import Search, confirmed, searched
from tidegauge.checker.core.trace import Trace, replay
from tidegauge.checker.options import Options
from tidegauge.model.errors import StaleTraceError
from tidegauge.model.language.protocol import Protocol

_CACHE_KIND: Final = "probes"


@dataclass(frozen=True, slots=True)
class Large:
    """The result of a probe that hit its limit, because the protocol has more than `Options.reduce_above` states.

    `settled` has a shortest trace to each violation and witness that it found. Reductions need not preserve these.
    """

    settled: Mapping[str, Trace]


def probe(protocol: Protocol, symmetry: SymmetryCertificate | None, options: Options, clock: Clock) -> Search | Large:
    """Search up to `options.reduce_above` states, on this host and without a checkpoint.

    If it hits that limit, return `Large`, and save it in the disk cache (`options.kept()`). Otherwise return the
    search.
    """
    limits = options.reduce_above, options.depth, options.fail_fast
    key = key_of(code_hash(__name__), protocol.content_hash, repr(symmetry and symmetry.group), repr(limits))
    # Only `Large` is cached. A small protocol's search is itself the answer, and the caller needs its states.
    cached_entry = options.kept().load(_CACHE_KIND, key)
    if cached_entry is not None:
        with suppress(LookupError, TypeError, ValueError, StaleTraceError):  # a damaged entry is ignored
            return _restore_from_cache(protocol, json.loads(cached_entry))
    # `scratch` is the folder to which a search may move its states.
    scratch = None if options.cluster else options.scratch  # on a Ray cluster, the folder is for its hosts
    probe_options = replace(options, max_states=options.reduce_above, scratch=scratch, checkpoint=None, resume=None)
    if options.checkpoint or options.resume:
        # With a checkpoint, a memory limit only moves states to disk. So it must not end the probe either.
        probe_options = replace(probe_options, memory_limit=None)
    search = searched(protocol, symmetry, probe_options, clock)
    if search.exploration.stopped is not Stopped.MAX_STATES:
        return search
    # `to_the_end` lifts the limits, so that a trace that was found is not lost to the time limit.
    with clock.phase("replaying", to_the_end=True):
        settled_traces = settled_by(search)
    # Each trace is stored as its initial state and the numbers of its steps.
    paths = {name: [trace.states[0], [step.number for step in trace.steps]] for name, trace in settled_traces.items()}
    options.kept().store(_CACHE_KIND, key, json.dumps(paths).encode())
    return Large(settled_traces)


def interruption_of(found: Search | Large) -> Stopped | None:
    """Return Ctrl-C or the time limit, if either ended the probe. No further work may start after these."""
    if isinstance(found, Large):
        return None
    stop_reason = found.exploration.stopped
    return stop_reason if stop_reason in (Stopped.INTERRUPTED, Stopped.TIME_LIMIT) else None


def settled_by(found: Search | Large) -> Mapping[str, Trace]:
    """Return the traces to the violations and witnesses that a probe has found, by name."""
    if isinstance(found, Large):
        return found.settled
    traces = map(found.trace_to, (*found.protocol.invariants, *found.protocol.witnesses))
    return {trace.predicate.name: trace for trace in traces if trace}


def _restore_from_cache(protocol: Protocol, paths: Mapping[str, list[list[int]]]) -> Large:
    """Rebuild a cached result. Each trace is replayed and confirmed, so the cache is not trusted for them."""
    predicates = {predicate.name: predicate for predicate in (*protocol.invariants, *protocol.witnesses)}
    # `replay` takes the steps in Python, and `confirmed` raises unless they end in the violation or the witness.
    return Large(
        {
            name: confirmed(
                replay(protocol, predicates[name], tuple(start), [protocol.steps[number] for number in steps])
            )
            for name, (start, steps) in paths.items()
        }
    )
