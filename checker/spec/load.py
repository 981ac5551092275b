"""Loads specs: from a TOML file, shipped or not, or from the description in a stored trace."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, Final

from tidegauge.checker.options import AUTO, METHODS, QUICK, SEARCH
from tidegauge.checker.spec._internal.choice import shipped_model, traits_of
from tidegauge.checker.spec._internal.folders import want_nothing_hidden
from tidegauge.checker.spec._internal.keys import (
    ANY_CRASH,
    DURABLE,
    FEATURES,
    INITIAL,
    MECHANISMS,
    RELIABLE,
    RESTRICTS,
    SCENARIOS,
    START,
    TESTGEN,
    VARIANT,
)
from tidegauge.checker.spec._internal.traits import OLDER_RULES
from tidegauge.checker.spec.expectations import expectations, expected_counts, wants_exact_counts
from tidegauge.checker.spec.proof import SIZELESS, SIZES, proof_request
from tidegauge.checker.spec.protocol_source import ProtocolSource, Vocabulary, prints_aside, require_recoverable
from tidegauge.checker.spec.query import queries_of
from tidegauge.checker.spec.shipped import EXAMPLES, reading_order, shipped_name, shipped_specs
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.sweep import SWEEP, swept_bounds
from tidegauge.checker.spec.table import Table, blaming, shown
from tidegauge.checker.spec.toml_file import (
    CERTIFY,
    COUNTS,
    DEADLOCK,
    EXPECT,
    EXTENDS,
    INVARIANTS,
    PROGRESS,
    Document,
    load_document,
)
from tidegauge.checker.spec.user_invariants import OWN_INVARIANTS, UserInvariants, user_invariants, user_invariants_of
from tidegauge.checker.spec.user_protocol import PROTOCOL, named_source, user_source, user_source_of
from tidegauge.model.errors import TraceError, UsageError
from tidegauge.model.language._internal.recovery import RECOVERABILITY
from tidegauge.model.language.protocol import NO_DEADLOCK

KEYS: Final = (
    *(
        "title",
        "source",
        "notes",
        EXTENDS,
        "variant",
        PROTOCOL,
        MECHANISMS,
        OWN_INVARIANTS,
        INVARIANTS,
        PROGRESS,
        DEADLOCK,
        "reachable",
    ),
    *("reachable", "never_enabled", "bounds", "features", INITIAL, EXPECT, "gate", "quick", SWEEP, CERTIFY),
    "method",
    RESTRICTS,
    DURABLE,
    RELIABLE,
    SCENARIOS,
    TESTGEN,
)


@prints_aside()
def load_spec(spec: str | Path) -> Spec:
    """Load a shipped spec by name (`published/kip-320`, or `kip-320` if no other is called so) or a TOML file by path.

    Raises `SpecError`, with file and line, for whatever is wrong in the file, `UsageError` if there is none, and
    `ModelError` for an error in custom code that the spec names, which is run.
    """
    if isinstance(spec, str):
        want_nothing_hidden(spec)
    return _loaded(spec, is_trusted=False)


def _loaded(spec: str | Path, is_trusted: bool) -> Spec:
    """With a trusted spec, whatever it names is taken to be there: nothing is staged."""
    document = load_document(spec)
    top = Table(document, (), dict(document.data))
    top.want_only(KEYS)
    source = _protocol_source(top)
    with blaming(document.place("bounds")):
        document = traits_of(source).completed(document)
    top = Table(document, (), dict(document.data))
    blank = Spec(document.name, source, user_invariants(top), document=document)
    with blaming(document.place(FEATURES)):
        blank._want_messages()
    with blaming(document.place("bounds")):
        vocabulary = _named_by(top) if is_trusted else blank.vocabulary()
    vocabulary = vocabulary._offered
    _want_in_place(top, vocabulary)
    if testgen := top.table(TESTGEN):
        # A key such as `deadlock` lands in this table if it is added at the end of the file, and would go unchecked.
        testgen.want_only(("eager", "same_call", "never_refused"))
    if RESTRICTS in top.values and not is_trusted:
        _want_restrictable(top, source, vocabulary)
    if not is_trusted:
        _want_known_assumptions(top, source)
    invariants = _properties(top, vocabulary)
    quick = top.table("quick")
    loaded = replace(
        blank,
        title=top.text("title"),
        source=top.text("source", ""),
        notes=top.text("notes", "", lines=True),
        section=reading_order().get(document.name, ""),
        written_source=source if is_trusted else source.validated(),
        quick_source=None if quick is None else source.with_bounds_table(quick),
        invariants=invariants,
        reachable=top.names("reachable", vocabulary.witnesses, "witness", []),
        never_enabled=_never_enabled(top, vocabulary),
        expect=expectations(top, invariants, vocabulary.properties),
        counts=expected_counts(top),
        exact_counts=wants_exact_counts(top),
        sweep=swept_bounds(top, source, document.name),
    )
    if RECOVERABILITY in invariants and not is_trusted:
        with blaming(top.place(PROGRESS)):  # it does not cover every feature
            loaded.vocabulary()
    violated = [name for name, expected in loaded.expect.items() if expected.steps is not None]
    provable = [name for name in invariants if name not in (*violated, *vocabulary.progress)]
    return _with_method(top, replace(loaded, proof=proof_request(top, source, provable)))


def _want_restrictable(top: Table, source: ProtocolSource, vocabulary: Vocabulary) -> None:
    traits, names = traits_of(source), top.values[RESTRICTS]
    if not (edits := traits.edits()) and not traits.is_shipped:
        raise top.error("a custom protocol has no steps of Kafka to restrict", RESTRICTS, instead="Remove the key")
    known = [*vocabulary.actions, *vocabulary.properties, START, *([ANY_CRASH] if edits else [])]
    if isinstance(names, list) and any(name not in known for name in names):  # perhaps an action that it has removed
        known += plain.vocabulary().actions if (plain := traits.without_code(top.document)) else ()
        known += [f"{at}:{name}" for at in (*vocabulary.actions, START) for name in edits.variables()] if edits else []
    top.names(RESTRICTS, dict.fromkeys(known), "action", [])


def _want_known_assumptions(top: Table, source: ProtocolSource) -> None:
    for key in (each for each in (DURABLE, RELIABLE) if each in top.values):
        if not (edits := traits_of(source).edits()):
            raise top.error(f"{key} is only for an edited machine", key, instead="Remove the key")
        if key == DURABLE:
            names = edits.world().broker_variables()
            top.names(key, [*names, *(each.partition(".")[2] for each in names)], "new variable of a broker", [])
        else:
            kinds = top.names(key, edits.world().message_kinds(), "message kind", [])
            for kind in filter(edits.world().per_pair().__contains__, kinds):
                what = f"{kind} cannot be reliable, since per_pair loses messages"
                raise top.error(what, key, instead="Remove it from the list, and let its sender send it again")


def _never_enabled(top: Table, vocabulary: Vocabulary) -> tuple[str, ...]:
    """A shipped base may list an action that the spec has replaced."""
    if top.document.base and top.document._is_shipped("never_enabled") and not top.document._is_shipped(EXTENDS):
        return tuple(name for name in top.values["never_enabled"] if name in vocabulary.actions)
    return top.names("never_enabled", vocabulary.actions, "action", [])


def _with_method(top: Table, spec: Spec) -> Spec:
    """Only the complete search counts states. So `auto` inherits no counts, and stated ones inherit no `auto`."""
    method = top.text("method", SEARCH)
    if method not in (*METHODS, SIZELESS):
        instead = f'Write "{SEARCH}", "{AUTO}", "{QUICK}" or "{SIZELESS}"'
        raise top.error(f"there is no method {shown(method)}", "method", instead=instead)
    if method == SIZELESS:
        _want_no_sizes(top, spec)
    if method == SEARCH:
        return spec
    if any(spec._is_own(*key) for key in spec.document.lines if key[:2] in ((EXPECT, COUNTS), ("gate", COUNTS))):
        if not spec._is_own("method"):
            return spec
        what = f"the method {method} does not count states, but the spec expects counts"
        raise top.error(what, "method", instead=f'Remove the counts, or write method = "{SEARCH}"')
    return replace(spec, method=method, counts=None, exact_counts=False)


def _want_no_sizes(top: Table, spec: Spec) -> None:
    with blaming(top.place("method")):
        traits_of(spec.protocol_source).require_sizeless()
    for key in (*(("bounds", name) for name in SIZES), (SWEEP,), (INITIAL,), (EXPECT, COUNTS)):
        if spec._is_own(*key):
            instead = f'Remove it, or write method = "{QUICK}" for a bounded verdict'
            raise top.error(f"the method {SIZELESS} takes no {'.'.join(key)}", *key, instead=instead)


def _named_by(top: Table) -> Vocabulary:
    """The names that a spec uses, as if there were no others."""
    invariants, progress, witnesses, actions = (
        tuple(top.values.get(key, ())) for key in (INVARIANTS, PROGRESS, "reachable", "never_enabled")
    )
    return Vocabulary(invariants, witnesses, dict.fromkeys(actions, ()), progress=progress)


def _want_in_place(top: Table, vocabulary: Vocabulary) -> None:
    """Refuse a name that belongs into another of the lists."""
    lists = {
        INVARIANTS: ("invariant", vocabulary.invariants),
        PROGRESS: ("liveness property", vocabulary.progress),
        "reachable": ("witness", vocabulary.witnesses),
        "never_enabled": ("action", tuple(vocabulary.actions)),
    }
    for key, (kind, known) in lists.items():
        values = top.values.get(key)
        for place, name in enumerate(values if isinstance(values, list) else ()):
            belongs = next((other for other, (_, names) in lists.items() if name in names), key)
            if name not in known and belongs != key:
                raise top.error(f"there is no {kind} {name!r}", key, place, instead=f"List it under {belongs}")


def _properties(top: Table, vocabulary: Vocabulary) -> tuple[str, ...]:
    """The properties that a spec checks: the invariants and liveness properties that it lists, and deadlock freedom if
    it asks for that."""
    no_deadlock = (NO_DEADLOCK,) if top.flag(DEADLOCK) else ()
    with blaming(top.place(PROGRESS)):
        require_recoverable(listed if isinstance(listed := top.values.get(PROGRESS), list) else (), vocabulary)
    progress = top.names(PROGRESS, vocabulary.progress, "liveness property", [])
    invariants = top.names(INVARIANTS, vocabulary.invariants, "invariant", [] if progress or no_deadlock else None)
    return tuple(dict.fromkeys((*invariants, *no_deadlock, *progress, *_expected_beyond_base(top, vocabulary))))


def _expected_beyond_base(top: Table, vocabulary: Vocabulary) -> list[str]:
    """A shipped spec may check less in a later release. What a spec that extends it expects is still checked."""
    expect, place = top.table(EXPECT), top.place(INVARIANTS)
    if expect is None or place is None or place.file == str(top.document.files[0]):
        return []
    known = (*vocabulary.invariants, *vocabulary.progress) if shipped_name(Path(place.file)) else ()
    return [name for name in expect.values if name in known]


def _protocol_source(top: Table) -> ProtocolSource:
    source: ProtocolSource = user_source(top) if PROTOCOL in top.values else shipped_model().source(top)
    bounds = top.table("bounds")
    begun = _begun(source if bounds is None else source.with_bounds_table(bounds), top)
    return traits_of(begun).fitted(top.values.get(FEATURES, ()))


def _begun(source: ProtocolSource, top: Table) -> ProtocolSource:
    """With the initial state that the spec gives, if it gives one."""
    initial = top.table(INITIAL)
    return source if initial is None else source.with_initial(initial)


def load_shipped(is_trusted: bool = False) -> tuple[Spec, ...]:
    """Every shipped spec of the Kafka protocol, in the order to read them in; those that have no place in it come last,
    by name. A caller that only lists them may trust that the model has the names they use, which tests ensure: that
    takes a tenth of the time."""
    placed, names = list(reading_order()), [name for name in shipped_specs() if not name.startswith(EXAMPLES)]
    ordered = [*(name for name in placed if name in names), *(name for name in names if name not in placed)]
    return _all_loaded(ordered, is_trusted)


def load_examples(is_trusted: bool = False) -> tuple[Spec, ...]:
    """The shipped specs of other protocols, which show how to write one; trusted as with `load_shipped`."""
    return _all_loaded([name for name in shipped_specs() if name.startswith(EXAMPLES)], is_trusted)


@prints_aside()
def _all_loaded(names: Iterable[str], is_trusted: bool) -> tuple[Spec, ...]:
    return tuple(_loaded(name, is_trusted) for name in names)


# From a trace


@dataclass(frozen=True, slots=True)
class Known:
    """What the user named with a trace, which never runs code by itself: its spec, or single files of code.

    `protocol` is `FILE:NAME`. Single files take precedence over those of the spec.
    """

    spec: Spec | None = None
    policy: Path | None = None
    protocol: str | None = None
    invariants: Path | None = None


NOTHING_KNOWN: Final = Known()


@prints_aside()
def spec_for_trace(document: Mapping[str, Any], known: Known = NOTHING_KNOWN) -> Spec:
    """The spec that a stored trace describes; its file need not exist any more. Reads the keys `spec`, `bounds`, and
    `variant` and `features` or `protocol`.

    Title, source and custom code come from the known spec; without one, from the shipped spec of that name, if there is
    any. Raises `TraceError` for wrong types and for code that is not known, `UsageError` for names that the current
    model lacks and for a policy that the trace does not use.
    """
    name = document.get("spec")
    if not isinstance(name, str):
        raise TraceError("spec and variant must be strings")
    spec = _loaded(name, is_trusted=False) if known.spec is None and name in shipped_specs() else known.spec
    if known.spec is not None:
        _want_same_variant(document, known.spec)
    source = _protocol_source_of(document, spec, known)
    if known.policy is not None and source.policy is None:
        what = "the trace does not use a custom truncation policy"
        raise UsageError(what, instead="Leave out --policy")
    properties = user_invariants_of(document, _invariants_file(document, spec, known), source)
    bounds = document.get("bounds")
    if not isinstance(bounds, dict):
        raise TraceError("bounds must be a table of names and values")
    top = Table(Document(name), (), dict(document))
    begun, queries = _begun(source.with_bounds(bounds, name), top), queries_of(document)
    blank = Spec(name, begun, properties, queries=queries, document=top.document)
    if spec is not None:
        notes = spec.notes if spec.all_bounds() == blank.all_bounds() else spec._general_notes
        notes = notes if spec.all_features() == blank.all_features() else ""  # they describe its own rules
        notes = OLDER_RULES if _is_older(blank, spec, document) else notes
        blank = replace(blank, title=_title(spec, document), source=spec.source, notes=notes)
        blank = replace(blank, title=f"A variant of {name}", source="") if source.code and not spec.code else blank
    vocabulary = blank.vocabulary()
    own = [name for name in (*vocabulary._on_request, NO_DEADLOCK) if name == document.get("invariant")]
    return blank.changed(invariants=(*vocabulary.invariants, *own, *vocabulary.progress))


def _title(spec: Spec, document: Mapping[str, Any]) -> str:
    """A title may call the spec's own rules safe, so it names those that the trace has instead."""
    own = spec.all_features()
    other = [f"{name}={rule}" for name, rule in document.get(FEATURES, {}).items() if own.get(name, rule) != rule]
    return f"{spec.title} (but this trace has {', '.join(other)})" if other else spec.title


def _is_older(traced: Spec, spec: Spec, document: Mapping[str, Any]) -> bool:
    """Whether the spec has gained features since the trace was stored. A newer trace without them would name them."""
    has_gained = spec._before_messages() is not spec and traced._before_messages() is traced
    return has_gained and "isr_messages" not in document.get(FEATURES, ())


def _want_same_variant(document: Mapping[str, Any], spec: Spec) -> None:
    """A spec may have been renamed or changed since the trace was stored, but one of another variant does not apply."""
    variant, known = document.get(VARIANT), spec.model_document().get(VARIANT)
    if (
        variant is not None
        and known is not None
        and variant not in (known, traits_of(spec.protocol_source).earlier_name())
    ):
        what = f"the trace uses the variant {variant}, but the spec uses {known}"
        raise TraceError(what, instead="Pass the spec that produced the trace")


def _invariants_file(document: Mapping[str, Any], spec: Spec | None, known: Known) -> UserInvariants | None:
    if known.invariants is None:
        return spec.user_invariants if spec else None
    if OWN_INVARIANTS not in document:
        raise UsageError("the trace does not use custom invariants", instead="Leave out --invariants")
    return UserInvariants(known.invariants.name, known.invariants)


def _protocol_source_of(document: Mapping[str, Any], spec: Spec | None, known: Known) -> ProtocolSource:
    if known.protocol is not None:
        if PROTOCOL not in document:
            raise UsageError("the trace uses the Kafka protocol", instead="Leave out --protocol")
        return user_source_of(document, named_source(known.protocol))
    if PROTOCOL in document:
        return user_source_of(document, spec.protocol_source if spec else None)
    if spec is not None and PROTOCOL in spec.model_document():
        what = f"the trace uses the Kafka protocol, but {spec.name} uses a custom one"
        raise TraceError(what, instead="Pass the spec that produced the trace")
    return shipped_model().source_of_trace(document, spec.protocol_source.code if spec else (), known.policy)
