"""Traces as JSON files (schema `tidegauge/trace/1`): stored, loaded, and replayed against today's model.

A file says which model it is about (a variant and features, or a custom protocol; and bounds) and carries that model's
content hash. Loading stages today's model and replays the steps; the states in the file are compared with what the
replay gives. So a trace from an older model is either confirmed, with a warning, or refused at the first step that no
longer applies.

A trace leads to a violation, to a witness, or, as a *walk*, nowhere in particular. A *lasso* ends in a cycle. A *query*
is a condition that the user gave as text, in place of a named predicate. The shipped traces are in a *compact* form
without states (`compact.py`).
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
_SHORTEST = "shortest"  # written only as false, for a trace that may not be a shortest one
_SCENARIO = "scenario"
LOOP = "loop"  # of a lasso only
_OF_KAFKA = ("variant", "features")  # or else `protocol`
SUFFIX = ".json"
MOST_NAMED = 8  # shipped counterexamples that an error message lists
MOST_OF_QUERY = 24  # characters of a query in a file's name
LARGEST_FILE = 64 * 2**20  # bytes


@dataclass(frozen=True, slots=True)
class StoredTrace:
    """A trace that the current model confirms. `warning` is empty if it was found in the same model."""

    trace: Trace
    spec: Spec
    warning: str

    def __post_init__(self) -> None:
        if self.trace._spec is None:
            object.__setattr__(self, "trace", replace(self.trace, _spec=self.spec))


def trace_path(name: str) -> Path:
    """The file that a path or the name of a shipped counterexample refers to. Raises `UsageError` if it is neither.

    Such a name is `published-kip-279-WeakIsr`, or just `kip-279-WeakIsr`.
    """
    if name.endswith(SUFFIX) or Path(name).exists():
        return Path(name)
    shipped = {path.stem: path for path in sorted(counterexamples_folder().glob(f"*{SUFFIX}"))}
    wanted = name.replace("/", "-")
    meant = _ending(shipped, wanted)
    if len(meant) == 1:
        return shipped[meant[0]]
    # It may be the name of a spec, which is any part of a stem between hyphens.
    of_spec = [stem for stem in shipped if f"-{wanted}-" in f"-{stem}"]
    what = f"{name!r} is neither a file nor a shipped counterexample"
    if 0 < len(of_spec) <= MOST_NAMED:
        raise UsageError(what, instead=f"There are {listed(of_spec)}")
    raise UsageError(what, instead=nearest(wanted, shipped))


def is_trace_name(name: str) -> bool:
    """Whether an argument that may name a spec or a trace names a trace."""
    stems = [path.stem for path in counterexamples_folder().glob(f"*{SUFFIX}")]
    return name.endswith(SUFFIX) or len(_ending(stems, name.replace("/", "-"))) == 1


def _ending(stems: Iterable[str], wanted: str) -> list[str]:
    """The file stems that are `wanted`, or end with it after a hyphen."""
    return [stem for stem in stems if stem == wanted or stem.endswith(f"-{wanted}")]


def file_name(spec: Spec, predicate: str) -> str:
    """The usual name of a trace's file, such as `published-kip-279-WeakIsr.json`."""
    return f"{spec.name}-{_short(predicate)}{SUFFIX}".replace("/", "-")


def _short(predicate: str) -> str:
    """A predicate's name as part of a file name. A query gives its first words, and a hash to tell it from others."""
    if re.fullmatch(r"\w+(-\d+)?", predicate):
        return predicate
    words = re.sub(r"\W+", "-", predicate, flags=re.ASCII).strip("-")
    digest = hashlib.sha256(predicate.encode()).hexdigest()
    return f"{words[:MOST_OF_QUERY].rstrip('-')}-{digest[:4]}"


def to_document(trace: Trace, spec: Spec) -> dict[str, Any]:
    """The JSON document of a trace."""
    document = {
        "schema": SCHEMA,
        "model_hash": trace.model_hash,
        "spec": spec.name,
        **_base(spec.name, (trace._spec or spec).document),
        **_model(spec),
        "bounds": spec.used_bounds() | dict(trace.bounds),
        **_leads_to(trace),
        **_query(trace, spec),
    }
    if trace._scenario:
        document[_SCENARIO] = trace._scenario
    document["steps"] = [
        {"action": step.action, "parameters": parameters_of(trace.protocol, step)} for step in trace.steps
    ]
    document["states"] = [to_json(trace.protocol, state) for state in trace.states]
    if trace.loop is not None:
        document[LOOP] = trace.loop
    if trace._may_be_long:
        document[_SHORTEST] = False
    if trace.is_counterexample:
        document["failing"] = _failing(trace.reason())
    return document


def _base(name: str, written: Document) -> dict[str, str]:
    """The entry that names the shipped spec on which this one is based, since a reader may lack the user's files."""
    nearest_shipped = next((each for each in (name, written.name, written.base) if each in shipped_specs()), name)
    return {} if nearest_shipped == name else {"base": nearest_shipped}


def _leads_to(trace: Trace) -> dict[str, Any]:
    """The entry that says what the trace leads to."""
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
    """The entry with the text of the trace's query, if it has one. Nothing else says what the query's name means."""
    text = next((query.text for query in spec.queries if query.name == trace.predicate.name), None)
    return {} if text is None else {QUERY: text}


def _model(spec: Spec) -> dict[str, Any]:
    """The entries that identify the model.

    Only the Kafka rules that differ from the variant's are listed, so that a new mechanism changes no existing file.
    """
    fallback = traits_of(spec.protocol_source).fallback()
    document = dict(spec.model_document())
    if fallback:
        document[FALLBACK] = fallback
    if FEATURES in document:
        document[FEATURES] = dict(spec.features)
    return document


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
    """Read a trace and replay it. `known` has the files that the user named with it, whose code may be run.

    Raises `TraceError`, with the trace's name, for whatever does not fit, and `ModelError` for an error in custom code.
    """
    document = _read(path)
    try:
        return _with_files(_replayed(document, spec_for_trace(document, known)), known, document.get("base"))
    except TidegaugeError as error:
        if known != NOTHING_KNOWN and isinstance(error, ModelError):
            raise  # it knows its own line
        kind = TraceError
        if isinstance(error, TraceError):
            kind = type(error)
        elif isinstance(error, ModelFault):  # a model error leaves open whether the trace still applies
            kind = UndecidedTraceError
        raise kind(error.what, where=SourceLocation(str(path), 0), why=error.why, instead=error.instead) from error


def _with_files(stored: StoredTrace, known: Known, base: object) -> StoredTrace:
    """Give the trace the files of its spec, or else of its base. The search for its cause reads their rules."""
    name = next((each for each in shipped_specs() if each in (stored.spec.name, base)), None)
    if known.spec:
        document = known.spec.document
    elif name:
        document = load_document(name)
    else:
        document = stored.spec.document
    return replace(stored, trace=replace(stored.trace, _spec=replace(stored.spec, document=document)))


def reread(text: str, spec: Spec) -> StoredTrace:
    """Rebuild a trace that was just found in `spec` from the text of its file. Workers pass traces on as text."""
    document = json.loads(text)
    bounds = document.get("bounds")
    if bounds in (None, spec.used_bounds()):  # keep only bounds that the checker chose in place of the spec's
        bounds = {}
    stored = _replayed(document, spec._resized(bounds) if bounds else spec)
    return replace(stored, trace=replace(stored.trace, bounds=tuple(bounds.items()), _spec=spec if spec.code else None))


def read_document(path: Path, schema: str, kind: str, *also: str) -> dict[str, Any]:
    """Read a JSON document of this schema, or of one in `also`. Raises `TraceError` for anything else.

    `kind` is what error messages call the document.
    """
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
    """Read a full or compact trace file, and check that it has all the keys that it needs."""
    where = SourceLocation(str(path), 0)
    if path.suffix == SPEC_SUFFIX and path.is_file():
        instead = f"If it is a spec, check it: tidegauge check {path}"
        raise TraceError("this is TOML, not a trace", where=where, instead=instead)
    document = read_document(path, SCHEMA, "trace", compact.SCHEMA)
    wanted = list(_KEYS)
    if PROTOCOL not in document:
        wanted[3:3] = _OF_KAFKA  # after "spec", as in the file
    if WITNESS not in document and WALKED not in document:
        wanted.append(INVARIANT)
    missing = [key for key in wanted if key not in document]
    if document["schema"] == compact.SCHEMA:
        missing = [key for key in missing if key not in compact.DERIVED]
    if missing:
        raise TraceError(f"the trace lacks {', '.join(missing)}", where=where, instead="Store it again with check")
    return document


def load_within(path: Path, spec: Spec, protocol: Protocol) -> StoredTrace:
    """Read a trace and replay it in `protocol`, which is already staged from `spec`. Raises `TraceError`."""
    return _replayed(_read(path), spec, protocol)


def _uncorrected(document: dict[str, Any], spec: Spec, predicate: str) -> Spec | None:
    """The spec without the corrections of 0.5.0, if the trace was found in exactly that model."""
    older = replace(spec, protocol_source=traits_of(spec.protocol_source).uncorrected())
    with suppress(TidegaugeError):
        if older != spec and document["model_hash"] == model_hash(older.full_protocol(), predicate):
            return older
    return None


def _replayed(document: dict[str, Any], spec: Spec, protocol: Protocol | None = None) -> StoredTrace:
    """Replay a trace's document, in `protocol` if that is given, and otherwise in the spec's own."""
    is_given = protocol is not None
    protocol = protocol or spec.full_protocol()
    predicate = _predicate(protocol, document)
    is_long = document.get(_SHORTEST) is False
    if document["schema"] == compact.SCHEMA:
        return StoredTrace(replace(compact.replayed(document, protocol, predicate), _may_be_long=is_long), spec, "")
    is_same = document["model_hash"] == model_hash(protocol, predicate.name)
    if not is_same and not is_given:
        older = _uncorrected(document, spec, predicate.name)
        if older:
            return _replayed(document, older)
    steps = [_step(protocol, position, item) for position, item in enumerate(_list(document, "steps"), start=1)]
    states = _states(protocol, document["states"], is_same)
    loop = _loop(document)

    def follow(initial: State) -> Trace:
        trace = replay(protocol, predicate, initial, steps, loop)
        # It must be a counterexample just if it names an invariant.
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
    if loop is None:
        return None
    if type(loop) is int and 0 <= loop < min(len(document["states"]), len(document["steps"]) + 1):
        return loop
    raise TraceError(f"{LOOP} is {loop!r}, which is not a valid state index")


def _compared(document: dict[str, Any], trace: Trace, states: list[State]) -> str:
    """Compare the stored states with the replayed ones. Returns a warning if the model has changed since."""
    same_model = document["model_hash"] == trace.model_hash
    if tuple(states) == trace.states:
        return "" if same_model else "The model has changed since this trace was stored; its steps still apply."
    if same_model:
        raise TraceError("the states in the file are not what its steps lead to: the file was altered")
    return "The model has changed since this trace was stored; its steps still apply, but lead to other states."


def _predicate(protocol: Protocol, document: dict[str, Any]) -> Predicate:
    """The invariant or witness that the document names. Raises `UndecidedTraceError` if the protocol lacks it."""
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
    """Parse the stored states. Returns none if the model has changed and they no longer fit its variables."""
    if not isinstance(items, list) or not items:
        raise TraceError("states is not a list of at least one state")
    states = []
    for position, data in enumerate(items):
        try:
            states.append(from_json(protocol, data))
        except ValueError as error:
            if same_model or not isinstance(data, dict):
                raise TraceError(f"state {position} does not fit the model: {error}") from error
            return []
    return states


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
