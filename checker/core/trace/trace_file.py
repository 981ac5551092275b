"""Saves traces as JSON files (schema `tidegauge/trace/1`), and loads them by replaying them in today's model.

A file names its model (a Kafka variant with features, or a custom protocol) and the bounds, and carries the model's
content hash. Loading builds today's model, replays the steps, and compares the resulting states with the stored states.
So a trace from an older model is either confirmed, with a warning, or refused at the first step that no longer applies.

A trace leads to the violation of an invariant, or to a witness (a condition that some run must reach). It may also be a
walk, which the user took by hand and ended anywhere. The shipped traces are in a compact form without states, which
`load` reads too.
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

from tidegauge.checker.base.files import write_text
from tidegauge.checker.base.shipped_files import SUFFIX as SPEC_SUFFIX
from tidegauge.checker.base.shipped_files import (
    list_counterexamples,
    shipped_specs,
)
from tidegauge.checker.base.text import listed
from tidegauge.checker.core.trace import WALK, Trace, compact, replay
from tidegauge.checker.core.trace.changed_model import replay_changed
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.core.trace.trace import model_hash
from tidegauge.checker.migrations.calls import upgrade_trace
from tidegauge.checker.migrations.guessed_steps import NOT_CONFIRMED, add_unconfirmed_steps
from tidegauge.checker.spec import NOTHING_KNOWN, Known, Spec, spec_for_trace
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import FALLBACK, FEATURES
from tidegauge.checker.spec.query import PLAIN_FIRST, QUERY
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
from tidegauge.model.language.recovery import RECOVERABILITY
from tidegauge.model.language.show import from_json, to_json
from tidegauge.model.text_files import read_text

SCHEMA = "tidegauge/trace/1"
_REQUIRED_KEYS = ("schema", "model_hash", "spec", "bounds", "steps", "states")
# A file has one of these three keys, which says what the trace leads to.
INVARIANT = "invariant"
WITNESS = "witness"
WALKED = "walk"
_SHORTEST = "shortest"  # written only as false, for a trace that may not be a shortest one
_SCENARIO = "scenario"
LOOP = "loop"  # only for a lasso, a trace that ends in a cycle
_KAFKA_MODEL_KEYS = ("variant", "features")  # or else `protocol`
SUFFIX = ".json"
MOST_NAMED = 8  # shipped counterexamples that an error message lists
MOST_OF_QUERY = 24  # characters of a query (a condition that the user gave as text) in a file's name
LARGEST_FILE = 64 * 2**20  # bytes


@dataclass(frozen=True, slots=True)
class StoredTrace:
    """A trace that has been replayed. `warning` is empty if it was found in the same model."""

    trace: Trace
    spec: Spec
    warning: str
    #: False if a step is only shown as it was stored. Such a trace says nothing about the design.
    is_confirmed: bool = True

    def __post_init__(self) -> None:
        # Explanations read the spec from the trace. The class is frozen, which rules out a plain assignment.
        if self.trace._spec is None:
            object.__setattr__(self, "trace", replace(self.trace, _spec=self.spec))


def trace_path(name: str) -> Path:
    """The file that a path or the name of a shipped counterexample refers to. Raises `UsageError` if it is neither.

    Such a name is `published-kip-279-WeakIsr`, or just `kip-279-WeakIsr`.
    """
    if name.endswith(SUFFIX) or Path(name).exists():
        return Path(name)
    shipped_paths = {path.stem: path for path in list_counterexamples()}
    wanted_stem = name.replace("/", "-")
    matching_stems = _match_stems(shipped_paths, wanted_stem)
    if len(matching_stems) == 1:
        return shipped_paths[matching_stems[0]]
    # It may be the name of a spec, which is any part of a stem between hyphens.
    stems_of_spec = [stem for stem in shipped_paths if f"-{wanted_stem}-" in f"-{stem}"]
    message = f"{name!r} is neither a file nor a shipped counterexample"
    if 0 < len(stems_of_spec) <= MOST_NAMED:
        raise UsageError(message, instead=f"There are {listed(stems_of_spec)}")
    raise UsageError(message, instead=nearest(wanted_stem, shipped_paths))


def is_trace_name(name: str) -> bool:
    """Whether an argument that may name a spec or a trace names a trace."""
    stems = [path.stem for path in list_counterexamples()]
    return name.endswith(SUFFIX) or len(_match_stems(stems, name.replace("/", "-"))) == 1


def _match_stems(stems: Iterable[str], suffix: str) -> list[str]:
    """Return the file stems that equal `suffix`, or end with it after a hyphen."""
    return [stem for stem in stems if stem == suffix or stem.endswith(f"-{suffix}")]


def file_name(spec: Spec, predicate: str) -> str:
    """The usual name of a trace's file, such as `published-kip-279-WeakIsr.json`."""
    return f"{spec.name}-{_abbreviate_predicate(predicate)}{SUFFIX}".replace("/", "-")


def _abbreviate_predicate(predicate: str) -> str:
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
        **_base_spec_entry(spec.name, (trace._spec or spec).document),
        **_model_entries(spec),
        "bounds": spec.used_bounds() | dict(trace.bounds),
        **_goal_entry(trace),
        **_query_entry(trace, spec),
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
        document["failing"] = _reason_to_json(trace.reason())
    return document


def _base_spec_entry(name: str, spec_file: Document) -> dict[str, str]:
    """The entry that names the shipped spec on which this one is based, since a reader may lack the user's files."""
    nearest_shipped = next(
        (candidate for candidate in (name, spec_file.name, spec_file.base) if candidate in shipped_specs()), name
    )
    return {} if nearest_shipped == name else {"base": nearest_shipped}


def _goal_entry(trace: Trace) -> dict[str, Any]:
    """The entry that says what the trace leads to."""
    if trace.is_walk:
        return {WALKED: True}
    return {WITNESS if trace.is_of_witness else INVARIANT: trace.predicate.name}


def _reason_to_json(reason: Reason) -> dict[str, Any]:
    return {
        "where": reason.where,
        "text": reason.text,
        "bindings": {binding.name: binding.shown for binding in reason.bindings},
        "values": {reading.path: reading.value for reading in reason.readings},
    }


def _query_entry(trace: Trace, spec: Spec) -> dict[str, Any]:
    """The entry with the text of the trace's query, if it has one. Nothing else says what the query's name means."""
    for query in spec.queries:
        if query.name == trace.predicate.name:
            return {QUERY: query.text} if query._is_explicit_first else {QUERY: query.text, PLAIN_FIRST: True}
    return {}


def _model_entries(spec: Spec) -> dict[str, Any]:
    """The entries that identify the model.

    Only the Kafka rules that differ from the variant's are listed, so that a new mechanism changes no existing file.
    """
    # For some features, the model may have fallen back to taking several steps as one. Record those, with the reasons.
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
    return {
        parameter.name: parameter.domain.to_json(code)
        for parameter, code in zip(parameters, step.arguments, strict=True)
    }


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
    crashes_allowed = document["bounds"].get("crashes")
    crashes_left = document["states"][-1].get("crashes_left")
    return crashes_allowed - crashes_left if isinstance(crashes_allowed, int) and isinstance(crashes_left, int) else 0


def load(path: Path, known: Known = NOTHING_KNOWN) -> StoredTrace:
    """Read a trace and replay it. `known` has the files that the user named with it, whose code may be run.

    Raises `TraceError`, with the trace's name, for whatever does not fit, and `ModelError` for an error in custom code.
    """
    document = read_trace_document(path)
    try:
        # `spec_for_trace` rebuilds a spec from the model and the bounds that the file names.
        stored = _open_document(document, spec_for_trace(document, known))
        return _attach_spec_files(stored, known, document.get("base"))
    except TidegaugeError as error:
        if known != NOTHING_KNOWN and isinstance(error, ModelError):
            raise  # it knows its own line
        error_class = TraceError
        if isinstance(error, TraceError):
            error_class = type(error)
        elif isinstance(error, ModelFault):  # a model error leaves open whether the trace still applies
            error_class = UndecidedTraceError
        raise error_class(
            error.what, where=SourceLocation(str(path), 0), why=error.why, instead=error.instead
        ) from error


def _open_document(document: dict[str, Any], spec: Spec) -> StoredTrace:
    """Replay a trace that is to be shown, and so may have steps that the model cannot confirm."""
    protocol = spec.full_protocol()
    extended_protocol = add_unconfirmed_steps(protocol, document)
    if extended_protocol is protocol:
        return _replay_document(document, spec)
    try:
        stored = _replay_document(document, spec, extended_protocol)
    except StaleTraceError as error:  # an unconfirmed step cannot show that a bug is gone either
        raise UndecidedTraceError(error.what) from error
    return replace(stored, warning=NOT_CONFIRMED, is_confirmed=False)


def _attach_spec_files(stored: StoredTrace, user_files: Known, base: object) -> StoredTrace:
    """Give the trace the files of its spec, or else of its base. The search for its cause reads their rules."""
    name = next((spec_name for spec_name in shipped_specs() if spec_name in (stored.spec.name, base)), None)
    if user_files.spec:
        document = user_files.spec.document
    elif name and not traits_of(stored.spec.protocol_source).is_policy:
        document = load_document(name)
    else:
        document = stored.spec.document
    return replace(stored, trace=replace(stored.trace, _spec=replace(stored.spec, document=document)))


def reread(text: str, spec: Spec) -> StoredTrace:
    """Rebuild a trace that was just found in `spec` from the text of its file. Workers pass traces on as text."""
    document = json.loads(text)
    if document.get(INVARIANT) == RECOVERABILITY and RECOVERABILITY not in spec.invariants:  # it is sought unasked
        spec = replace(spec, invariants=(*spec.invariants, RECOVERABILITY))
    bounds = document.get("bounds")
    if bounds in (None, spec.used_bounds()):  # keep only bounds that the checker chose in place of the spec's
        bounds = {}
    stored = _replay_document(document, spec._resized(bounds) if bounds else spec)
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


def read_trace_document(path: Path) -> dict[str, Any]:
    """Read a full or compact trace file, and check that it has all the keys that it needs."""
    where = SourceLocation(str(path), 0)
    if path.suffix == SPEC_SUFFIX and path.is_file():
        instead = f"If it is a spec, check it: tidegauge check {path}"
        raise TraceError("this is TOML, not a trace", where=where, instead=instead)
    document = read_document(path, SCHEMA, "trace", compact.SCHEMA)
    required_keys = list(_REQUIRED_KEYS)
    if PROTOCOL not in document:
        required_keys[3:3] = _KAFKA_MODEL_KEYS  # after "spec", as in the file
    if WITNESS not in document and WALKED not in document:
        required_keys.append(INVARIANT)
    missing_keys = [key for key in required_keys if key not in document]
    if document["schema"] == compact.SCHEMA:
        missing_keys = [key for key in missing_keys if key not in compact.DERIVED]
    if missing_keys:
        raise TraceError(f"the trace lacks {', '.join(missing_keys)}", where=where, instead="Store it again with check")
    return document


def load_within(path: Path, spec: Spec, protocol: Protocol) -> StoredTrace:
    """Read a trace and replay it in `protocol`, which is already built from `spec`. Raises `TraceError`."""
    return _replay_document(read_trace_document(path), spec, protocol)


def _find_uncorrected_spec(document: dict[str, Any], spec: Spec, predicate: str) -> Spec | None:
    """Return the spec without the corrections that release 0.5.0 made to the model, if that has the trace's hash."""
    older_spec = replace(spec, protocol_source=traits_of(spec.protocol_source).earlier.uncorrected())
    with suppress(TidegaugeError):
        if older_spec != spec and document["model_hash"] == model_hash(older_spec.full_protocol(), predicate):
            return older_spec
    return None


def _replay_document(document: dict[str, Any], spec: Spec, protocol: Protocol | None = None) -> StoredTrace:
    """Replay a trace's document, in `protocol` if that is given, and otherwise in the spec's own."""
    try:
        return _replay_as_written(document, spec, protocol)
    except TraceError:
        if not (upgraded := upgrade_trace(document, spec, can_resize=protocol is None)):
            raise
    return _replay_as_written(*upgraded, protocol)


def _replay_as_written(document: dict[str, Any], spec: Spec, protocol: Protocol | None) -> StoredTrace:
    has_fixed_protocol = protocol is not None
    protocol = protocol or spec.full_protocol()
    predicate = _find_predicate(protocol, document)
    may_be_long = document.get(_SHORTEST) is False
    if document["schema"] == compact.SCHEMA:
        return StoredTrace(replace(compact.replayed(document, protocol, predicate), _may_be_long=may_be_long), spec, "")
    is_same_model = document["model_hash"] == model_hash(protocol, predicate.name)
    # A trace from an earlier release may match the model as it was then. If so, replay it in that model.
    if not is_same_model and not has_fixed_protocol:
        older_spec = _find_uncorrected_spec(document, spec, predicate.name)
        if older_spec:
            return _replay_document(document, older_spec)
    steps = [
        parse_step(protocol, position, entry)
        for position, entry in enumerate(_require_list(document, "steps"), start=1)
    ]
    states = _parse_states(protocol, document["states"], is_same_model)
    loop = _parse_loop(document)

    def replay_from(initial: State) -> Trace:
        trace = replay(protocol, predicate, initial, steps, loop)
        # It must be a counterexample just if it names an invariant.
        if trace.is_counterexample is not (INVARIANT in document):
            verdict_text = "is not reached" if trace.is_of_witness else "holds"
            raise StaleTraceError(f"the steps still apply, but {predicate.name} {verdict_text} in the last state")
        return trace

    if states and states[0] in protocol.initial:
        trace = replay_from(states[0])
    else:
        # The stored start is no initial state of today's model, so try today's initial states.
        trace = replay_changed(protocol, document["states"][0], replay_from, loop is not None)
    trace = replace(trace, _may_be_long=may_be_long, _scenario=str(document.get(_SCENARIO, "")))
    return StoredTrace(trace, spec, _compare_states(document, trace, states))


def _parse_loop(document: dict[str, Any]) -> int | None:
    """The number of the state to which a lasso comes back."""
    loop = document.get(LOOP)
    if loop is None:
        return None
    if type(loop) is int and 0 <= loop < min(len(document["states"]), len(document["steps"]) + 1):
        return loop
    raise TraceError(f"{LOOP} is {loop!r}, which is not a valid state index")


def _compare_states(document: dict[str, Any], trace: Trace, states: list[State]) -> str:
    """Compare the stored states with the replayed ones. Returns a warning if the model has changed since."""
    same_model = document["model_hash"] == trace.model_hash
    if tuple(states) == trace.states:
        return "" if same_model else "The model has changed since this trace was stored; its steps still apply."
    if same_model:
        raise TraceError("the states in the file are not what its steps lead to: the file was altered")
    return "The model has changed since this trace was stored; its steps still apply, but lead to other states."


def _find_predicate(protocol: Protocol, document: dict[str, Any]) -> Predicate:
    """The invariant or witness that the document names. Raises `UndecidedTraceError` if the protocol lacks it."""
    if WALKED in document:
        return WALK
    kind, predicates = (WITNESS, protocol.witnesses) if WITNESS in document else (INVARIANT, protocol.properties)
    for predicate in predicates:
        if predicate.name == document[kind]:
            return predicate
    names = [predicate.name for predicate in predicates]
    raise UndecidedTraceError(f"there is no {kind} {document[kind]!r}", instead=nearest(str(document[kind]), names))


def _require_list(document: dict[str, Any], key: str) -> list[Any]:
    items = document[key]
    if not isinstance(items, list):
        raise TraceError(f"{key} is not a list")
    return items


def _parse_states(protocol: Protocol, items: Any, same_model: bool) -> list[State]:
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


def parse_step(protocol: Protocol, position: int, entry: Any) -> Step:
    """The step that an entry of the file names."""
    if (
        not isinstance(entry, dict)
        or set(entry) != {"action", "parameters"}
        or not isinstance(entry["parameters"], dict)
    ):
        raise TraceError(f"step {position} needs exactly action and parameters")
    action = protocol.action_named.get(entry["action"]) if isinstance(entry["action"], str) else None
    if action is None:
        suggestion = nearest(str(entry["action"]), protocol.action_named)
        message = f"step {position} takes an action {entry['action']!r} that the model no longer has"
        raise UndecidedTraceError(message, instead=suggestion)
    if set(entry["parameters"]) != {parameter.name for parameter in action.parameters}:
        raise UndecidedTraceError(f"step {position}: the parameters of {action.name} have changed")
    try:
        arguments = tuple(
            parameter.domain.code_of(entry["parameters"][parameter.name]) for parameter in action.parameters
        )
    except ValueError as error:
        raise UndecidedTraceError(f"step {position}: {error}") from error
    number = protocol.step_numbers.get((action.name, arguments))
    if number is None:
        raise StaleTraceError(f"step {position}: {action.name} is never enabled with these parameters")
    return protocol.steps[number]
