"""Traces as JSON files (schema `tidegauge/trace/1`): stored, loaded, and replayed against today's model.

A file says which model it is about (a variant and features, or a custom protocol; and bounds) and carries that model's
content hash. Loading stages today's model and replays the steps; the states in the file are compared with what the
replay gives. So a trace from an older model is either confirmed, with a warning, or refused at the first step that no
longer applies.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from tidegauge.checker._base.files import write_text
from tidegauge.checker._base.text import listed
from tidegauge.checker._core.trace import WALK, Trace, compact, replay
from tidegauge.checker._core.trace.changed_model import replay_changed
from tidegauge.checker._core.trace.reason import Reason
from tidegauge.checker._core.trace.trace import model_hash
from tidegauge.checker.spec import NOTHING_KNOWN, Known, Spec, spec_for_trace
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.keys import FALLBACK, FEATURES
from tidegauge.checker.spec.query import QUERY
from tidegauge.checker.spec.shipped import SUFFIX as SPEC_SUFFIX
from tidegauge.checker.spec.shipped import counterexamples_folder, shipped_specs
from tidegauge.checker.spec.toml_file import Document, load_document
from tidegauge.checker.spec.user_protocol import PROTOCOL
from tidegauge.model.errors import (
    ModelError,
    ModelFault,
    SourceLocation,
    StaleTraceError,
    TidegaugeError,
    TraceError,
    UndecidedTraceError,
    UsageError,
    nearest,
)
from tidegauge.model.language.protocol import Predicate, Protocol, State, Step
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.text_files import read_text

SCHEMA = "tidegauge/trace/1"
_KEYS = ("schema", "model_hash", "spec", "bounds", "steps", "states")
INVARIANT = "invariant"
WITNESS = "witness"  # instead of an invariant
WALKED = "walk"  # instead of both
_SHORTEST = "shortest"  # only ever false
_SCENARIO = "scenario"
LOOP = "loop"  # of a lasso only
_OF_KAFKA = ("variant", "features")  # or else `protocol`
SUFFIX = ".json"
MOST_NAMED = 8
MOST_OF_QUERY = 24  # characters of it that a file's name has
LARGEST_FILE = 64 * 2**20


@dataclass(frozen=True, slots=True)
class StoredTrace:
    """A trace that the current model confirms. `warning` is empty if the model is the one that the trace was found
    in."""

    trace: Trace
    spec: Spec
    warning: str

    def __post_init__(self) -> None:
        if self.trace._spec is None:
            object.__setattr__(self, "trace", replace(self.trace, _spec=self.spec))


def trace_path(name: str) -> Path:
    """The file of a trace given by its path, or of a shipped counterexample given by its name, such as
    `published-kip-279-WeakIsr` or `kip-279-WeakIsr`. Raises `UsageError` if it is neither."""
    if name.endswith(SUFFIX) or Path(name).exists():
        return Path(name)
    shipped = {path.stem: path for path in sorted(counterexamples_folder().glob(f"*{SUFFIX}"))}
    wanted = name.replace("/", "-")
    meant = _ending(shipped, wanted)
    if len(meant) == 1:
        return shipped[meant[0]]
    of_spec = [stem for stem in shipped if f"-{wanted}-" in f"-{stem}"]
    what = f"{name!r} is neither a file nor a shipped counterexample"
    raise UsageError(
        what, instead=f"There are {listed(of_spec)}" if 0 < len(of_spec) <= MOST_NAMED else nearest(wanted, shipped)
    )


def is_trace_name(name: str) -> bool:
    """Whether an argument that may name a spec or a trace names a trace."""
    stems = [path.stem for path in counterexamples_folder().glob(f"*{SUFFIX}")]
    return name.endswith(SUFFIX) or len(_ending(stems, name.replace("/", "-"))) == 1


def _ending(stems: Iterable[str], wanted: str) -> list[str]:
    return [stem for stem in stems if stem == wanted or stem.endswith(f"-{wanted}")]


def file_name(spec: Spec, predicate: str) -> str:
    """`published-kip-279-WeakIsr.json`; of further traces `…-WeakIsr-2.json`."""
    return f"{spec.name}-{_short(predicate)}{SUFFIX}".replace("/", "-")


def _short(predicate: str) -> str:
    """A plain name unchanged. For a query, its first words and a hash to distinguish queries that start alike."""
    if re.fullmatch(r"\w+(-\d+)?", predicate):
        return predicate
    words = re.sub(r"\W+", "-", predicate, flags=re.ASCII).strip("-")
    return f"{words[:MOST_OF_QUERY].rstrip('-')}-{hashlib.sha256(predicate.encode()).hexdigest()[:4]}"


def to_document(trace: Trace, spec: Spec) -> dict[str, Any]:
    """The JSON document of a trace."""
    return {
        "schema": SCHEMA,
        "model_hash": trace.model_hash,
        "spec": spec.name,
        **_base(spec.name, (trace._spec or spec).document),
        **_model(spec),
        "bounds": spec.used_bounds() | dict(trace.bounds),
        **_leads_to(trace),
        **_query(trace, spec),
        **({_SCENARIO: trace._scenario} if trace._scenario else {}),
        "steps": [{"action": s.action, "parameters": parameters_of(trace.protocol, s)} for s in trace.steps],
        "states": [to_json(trace.protocol, state) for state in trace.states],
        **({} if trace.loop is None else {LOOP: trace.loop}),
        **({_SHORTEST: False} if trace._may_be_long else {}),
        **({"failing": _failing(trace.reason())} if trace.is_counterexample else {}),
    }


def _base(name: str, written: Document) -> dict[str, str]:
    """The shipped spec from which this one was made: a reader may not have the user's files."""
    nearest_shipped = next((each for each in (name, written.name, written.base) if each in shipped_specs()), name)
    return {} if nearest_shipped == name else {"base": nearest_shipped}


def _leads_to(trace: Trace) -> dict[str, Any]:
    if trace.is_walk:
        return {WALKED: True}
    return {WITNESS if trace.is_of_witness else INVARIANT: trace.predicate.name}


def _failing(reason: Reason) -> dict[str, Any]:
    return {
        "where": reason.where,
        "text": reason.text,
        "bindings": {binding.name: binding.shown for binding in reason.bindings},
        "values": {reading.path: reading.value for reading in reason.readings},
    }


def _query(trace: Trace, spec: Spec) -> dict[str, str]:
    """The condition as it was written, if the trace is of a query: nothing else says what its name means."""
    text = next((query.text for query in spec.queries if query.name == trace.predicate.name), None)
    return {} if text is None else {QUERY: text}


def _model(spec: Spec) -> dict[str, Any]:
    """Identifies the model. Only the Kafka rules that differ from the variant's are listed, so that adding a mechanism
    to the model changes no existing file."""
    fallback = traits_of(spec.protocol_source).fallback()
    document = spec.model_document() | ({FALLBACK: fallback} if fallback else {})
    return {**document, FEATURES: dict(spec.features)} if FEATURES in document else document


def parameters_of(protocol: Protocol, step: Step) -> dict[str, Any]:
    """The parameters of a step by name, as JSON has them."""
    parameters = protocol.action_named[step.action].parameters
    return {p.name: p.domain.to_json(code) for p, code in zip(parameters, step.arguments, strict=True)}


def render(trace: Trace, spec: Spec) -> str:
    """The text of a trace file; the same bytes for the same trace, everywhere."""
    return json.dumps(to_document(trace, spec), indent=1, ensure_ascii=False) + "\n"


def save(trace: Trace, spec: Spec, directory: Path) -> Path:
    """Write the trace under its usual name, and return the path. Raises `OutputError`."""
    path = directory / file_name(spec, trace.predicate.name)
    write_text(path, render(trace, spec))
    return path


def crashes_used(text: str) -> int:
    """How many of the crashes that the bounds allow happen in a trace, by the text of its file."""
    document = json.loads(text)
    allowed = document["bounds"].get("crashes")
    left = document["states"][-1].get("crashes_left")
    return allowed - left if isinstance(allowed, int) and isinstance(left, int) else 0


def load(path: Path, known: Known = NOTHING_KNOWN) -> StoredTrace:
    """Read a trace and replay it. `known` is what the user named with it, whose code may be run. Raises `TraceError`,
    with the trace's name, for whatever does not fit, `ModelError` for an error in custom code."""
    document = _read(path)
    try:
        return _with_files(_replayed(document, spec_for_trace(document, known)), known, document.get("base"))
    except TidegaugeError as error:
        if known != NOTHING_KNOWN and isinstance(error, ModelError):
            raise  # it knows its own line
        other = UndecidedTraceError if isinstance(error, ModelFault) else TraceError
        kind = type(error) if isinstance(error, TraceError) else other
        raise kind(error.what, where=SourceLocation(str(path), 0), why=error.why, instead=error.instead) from error


def _with_files(stored: StoredTrace, known: Known, base: object) -> StoredTrace:
    """The cause is sought under the rules in the files of the spec, or else in those of its base."""
    name = next((each for each in shipped_specs() if each in (stored.spec.name, base)), None)
    document = known.spec.document if known.spec else load_document(name) if name else stored.spec.document
    return replace(stored, trace=replace(stored.trace, _spec=replace(stored.spec, document=document)))


def reread(text: str, spec: Spec) -> StoredTrace:
    """The trace that was just found in `spec`, from the text of its file: a process hands on text only."""
    document = json.loads(text)
    if (bounds := document.get("bounds")) in (None, spec.used_bounds()):
        bounds = {}  # otherwise the checker chose them
    stored = _replayed(document, spec._resized(bounds) if bounds else spec)
    return replace(stored, trace=replace(stored.trace, bounds=tuple(bounds.items()), _spec=spec if spec.code else None))


def read_document(path: Path, schema: str, kind: str, *also: str) -> dict[str, Any]:
    """A JSON document of that schema, or of one in `also`; `kind` is what messages call it. Raises `TraceError`, with
    the file, for anything else."""
    where = SourceLocation(str(path), 0)
    text = read_text(path, error=TraceError, limit=LARGEST_FILE)
    if not text.strip():
        raise TraceError(f"the file is empty, so it is not a {kind}", where=where)
    try:
        document = json.loads(text)
    except json.JSONDecodeError as error:
        raise TraceError(f"the file is not JSON: {error.msg}", where=SourceLocation(str(path), error.lineno)) from error
    except (RecursionError, ValueError) as error:
        raise TraceError(f"the file is not a {kind}: its JSON cannot be read", where=where) from error
    if not isinstance(document, dict) or document.get("schema") not in (schema, *also):
        raise TraceError(f"the file is not a {kind} of schema {schema}", where=where)
    return document


def _read(path: Path) -> dict[str, Any]:
    where = SourceLocation(str(path), 0)
    if path.suffix == SPEC_SUFFIX and path.is_file():
        what = "this is TOML, not a trace"
        instead = f"If it is a spec, check it: tidegauge check {path}"
        raise TraceError(what, where=where, instead=instead)
    document = read_document(path, SCHEMA, "trace", compact.SCHEMA)
    wanted = _KEYS if PROTOCOL in document else (*_KEYS[:3], *_OF_KAFKA, *_KEYS[3:])
    ends = [] if WITNESS in document or WALKED in document else [INVARIANT]
    derived = compact.DERIVED if document["schema"] == compact.SCHEMA else ()
    missing = [key for key in (*wanted, *ends) if key not in document and key not in derived]
    if missing:
        raise TraceError(f"the trace lacks {', '.join(missing)}", where=where, instead="Store it again with check")
    return document


def load_within(path: Path, spec: Spec, protocol: Protocol) -> StoredTrace:
    """Read a trace and replay it in a protocol that is staged already: that of `spec`. Raises `TraceError` for whatever
    does not fit."""
    return _replayed(_read(path), spec, protocol)


def _uncorrected(document: dict[str, Any], spec: Spec, predicate: str) -> Spec | None:
    """The spec without the corrections of 0.5.0, if the trace was found in exactly that model."""
    older = replace(spec, protocol_source=traits_of(spec.protocol_source).uncorrected())
    with suppress(TidegaugeError):
        if older != spec and document["model_hash"] == model_hash(older.full_protocol(), predicate):
            return older
    return None


def _replayed(document: dict[str, Any], spec: Spec, protocol: Protocol | None = None) -> StoredTrace:
    is_given = protocol is not None
    protocol = protocol or spec.full_protocol()
    predicate = _predicate(protocol, document)
    is_long = document.get(_SHORTEST) is False
    if document["schema"] == compact.SCHEMA:
        return StoredTrace(replace(compact.replayed(document, protocol, predicate), _may_be_long=is_long), spec, "")
    is_same = document["model_hash"] == model_hash(protocol, predicate.name)
    if not (is_same or is_given) and (older := _uncorrected(document, spec, predicate.name)):
        return _replayed(document, older)
    steps = [_step(protocol, position, item) for position, item in enumerate(_list(document, "steps"), start=1)]
    states = _states(protocol, document["states"], is_same)
    loop = _loop(document)

    def follow(initial: State) -> Trace:
        trace = replay(protocol, predicate, initial, steps, loop)
        if trace.is_counterexample is not (INVARIANT in document):
            ends = "is not reached" if trace.is_of_witness else "holds"
            raise StaleTraceError(f"the steps still apply, but {predicate.name} {ends} in the last state")
        return trace

    if states and states[0] in protocol.initial:
        trace = follow(states[0])
    else:
        trace = replay_changed(protocol, document["states"][0], follow, loop is not None)
    trace = replace(trace, _may_be_long=is_long, _scenario=str(document.get(_SCENARIO, "")))
    return StoredTrace(trace, spec, _compared(document, trace, states))


def _loop(document: dict[str, Any]) -> int | None:
    """The number of the state to which a lasso comes back."""
    loop = document.get(LOOP)
    if loop is None or (type(loop) is int and 0 <= loop < min(len(document["states"]), len(document["steps"]) + 1)):
        return loop
    raise TraceError(f"{LOOP} is {loop!r}, which is not a valid state index")


def _compared(document: dict[str, Any], trace: Trace, states: list[State]) -> str:
    same_model = document["model_hash"] == trace.model_hash
    if tuple(states) == trace.states:
        return "" if same_model else "The model has changed since this trace was stored; its steps still apply."
    if same_model:
        raise TraceError("the states in the file are not what its steps lead to: the file was altered")
    return "The model has changed since this trace was stored; its steps still apply, but lead to other states."


def _predicate(protocol: Protocol, document: dict[str, Any]) -> Predicate:
    if WALKED in document:
        return WALK
    kind, known = (WITNESS, protocol.witnesses) if WITNESS in document else (INVARIANT, protocol.properties)
    for predicate in known:
        if predicate.name == document[kind]:
            return predicate
    names = [predicate.name for predicate in known]
    raise UndecidedTraceError(f"there is no {kind} {document[kind]!r}", instead=nearest(str(document[kind]), names))


def _list(document: dict[str, Any], key: str) -> list[Any]:
    items = document[key]
    if not isinstance(items, list):
        raise TraceError(f"{key} is not a list")
    return items


def _states(protocol: Protocol, items: Any, same_model: bool) -> list[State]:
    """Empty if the model has changed and they no longer fit its variables."""
    if not isinstance(items, list) or not items:
        raise TraceError("states is not a list of at least one state")
    found = []
    for position, data in enumerate(items):
        try:
            found.append(from_json(protocol, data))
        except ValueError as error:
            if same_model or not isinstance(data, dict):
                raise TraceError(f"state {position} does not fit the model: {error}") from error
            return []
    return found


def _step(protocol: Protocol, position: int, item: Any) -> Step:
    """The step that an entry of the file names."""
    if not isinstance(item, dict) or set(item) != {"action", "parameters"} or not isinstance(item["parameters"], dict):
        raise TraceError(f"step {position} needs exactly action and parameters")
    action = protocol.action_named.get(item["action"]) if isinstance(item["action"], str) else None
    if action is None:
        known = nearest(str(item["action"]), protocol.action_named)
        what = f"step {position} takes an action {item['action']!r} that the model no longer has"
        raise UndecidedTraceError(what, instead=known)
    if set(item["parameters"]) != {parameter.name for parameter in action.parameters}:
        raise UndecidedTraceError(f"step {position}: the parameters of {action.name} have changed")
    try:
        arguments = tuple(p.domain.code_of(item["parameters"][p.name]) for p in action.parameters)
    except ValueError as error:
        raise UndecidedTraceError(f"step {position}: {error}") from error
    number = protocol.step_numbers.get((action.name, arguments))
    if number is None:
        raise StaleTraceError(f"step {position}: {action.name} is never enabled with these parameters")
    return protocol.steps[number]
