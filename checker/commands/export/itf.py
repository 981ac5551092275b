"""A trace in Apalache's Informal Trace Format (ADR-015), which Apalache, Quint and their tools read.

    domain                      value in the trace
    Bool                        true
    Range                       {"#bigint": "3"}: never a plain number
    Enum, Scalarset             "A"
    Option                      the value if there is one; else "none", or for a Range the number below its lowest
    Option(DICT_FLAG)           "True", "False" or "none": an entry of a `dict[K, bool]`, whose key may be absent
    Map                         {"#map": [[key, value], …]}
    Set, Sequence, Record       {"#set": […]}, […], {"field": …}
    Messages                    a field for each kind of message, with those in flight (see `_encode_messages`)

Quint writes an option as the variant `Some(3)` or `None`. By default this module does not, because the reader `itf-py`
rejects variants of numbers.

Tools for model-based testing (`mbt`) drive a real system with a trace, and expect Quint's form. So with `mbt=True`,
options are `Some` and `None`, and every state records the action that led to it in `mbt::actionTaken`, with its
parameters in `mbt::nondetPicks`.

If the trace ends in a cycle (a lasso), `loop` is the index of the state that follows the last one.

The output has no timestamp, so that the same trace gives the same bytes.
"""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.checker.core.trace import WALK, Trace
from tidegauge.model.language.domains import Domain, Map, Option, Range, Record, Scalar, Sequence, Set, leaves
from tidegauge.model.language.messages.messages import Kind, Messages, networks
from tidegauge.model.language.protocol import Protocol, State, Step
from tidegauge.model.language.values.subsets import Subsets
from tidegauge.model.language.values.typed import DICT_FLAG

DESCRIPTION: Final = "https://apalache-mc.org/docs/adr/015adr-trace.html"
TAKEN: Final = "mbt::actionTaken"
PICKS: Final = "mbt::nondetPicks"
START: Final = "init"
SUITE_FILE: Final = "suite-file"  # the key under which a trace of `testgen` records its file name
NONE: Final = {"tag": "None", "value": {"#tup": []}}


def itf(trace: Trace, about: str, description: str, mbt: bool = False) -> str:
    """The trace. `about` names what it is a trace of, `description` says what happens in it."""
    return json.dumps(_Writer(trace, mbt).document(about, description), indent=1, ensure_ascii=False) + "\n"


def format_suite_trace(trace: Trace, description: str, file_name: str, step_metas: list[dict[str, str]]) -> str:
    """Return a run of `tidegauge testgen` on one line. `step_metas` has further `#meta` fields for each step.

    It has the `mbt::` fields, but plain values in place of `Some` and `None`, and only the picks of the step's action.
    Both Quint Connect and `itf-py` read that form.
    """
    writer = _Writer(replace(trace, steps=(), states=trace.states[:1]), mbt=False)
    document = writer.document(trace.protocol.name, description)
    document["#meta"] |= {"varTypes": format_suite_types(trace.protocol), SUITE_FILE: file_name}
    document["vars"] += [TAKEN, PICKS]
    document["states"][0] |= {TAKEN: START, PICKS: {}}
    for index, step in enumerate(trace.steps, start=1):
        meta = {"index": index, "action": step.action, **step_metas[index - 1]}
        header = {"#meta": meta, TAKEN: step.action, PICKS: writer._arguments(step)}
        document["states"].append(header | writer._values(trace.states[index]))
    return json.dumps(document, separators=(",", ":")) + "\n"


def format_suite_types(protocol: Protocol) -> dict[str, str]:
    """Return the `varTypes` of a run of `testgen`. Each action has other picks, so their record type is left open."""
    writer = _Writer(Trace(protocol, WALK, (), protocol.initial[:1]), mbt=False)
    return writer.format_types() | {TAKEN: "Str", PICKS: "{ a }"}


def list_ambiguous_names(protocol: Protocol, mbt: bool) -> Iterator[str]:
    """Yield a warning for each name that readers of ITF take for something else. `mbt` is as for `itf`."""
    field_names = defaultdict(set)  # by the path of their record, or the action whose picks they are
    for cell in protocol.cells:
        path = cell.path._variable.split(".")
        for depth, name in enumerate(path):
            field_names[".".join(path[:depth]) or "the state"].add(name)
    for variable, network in networks(protocol.variables).items():
        for name, kind in network._kinds.items():
            field_names[f"{variable}.{name}"] = set(kind.record.fields)
    for action in protocol.actions:
        subject = f"{action.place}: the action {action.name}"
        field_names[subject] = {parameter.name for parameter in action.parameters}
        if mbt and action.name == START:
            yield f"{subject} looks like the start of a run to readers of ITF. Rename it."
    for subject, names in field_names.items():
        if "tag" in names:
            yield f"{subject} uses the name tag, so readers of ITF take it for a variant. Rename tag."


@dataclass(frozen=True, slots=True)
class _Writer:
    trace: Trace
    mbt: bool

    @property
    def protocol(self) -> Protocol:
        return self.trace.protocol

    def format_types(self) -> dict[str, str]:
        return {name: self._format_type(domain) for name, domain in self.protocol.variables.items()}

    def document(self, about: str, description: str) -> dict[str, Any]:
        types = self.format_types()
        if self.mbt:
            types.update({TAKEN: "Str", PICKS: self._format_picks_type()})
        return {
            "#meta": {
                "format": "ITF",
                "format-description": DESCRIPTION,
                "source": about,
                "status": "violation" if self.trace.is_counterexample else "ok",
                "description": description,
                "varTypes": types,
            },
            "vars": list(types),
            "states": list(self._encode_states())[: self._state_count],
            **({} if self.trace.loop is None else {"loop": self.trace.loop}),
        }

    @property
    def _state_count(self) -> int:
        """A lasso's last state is the one that it comes back to, which is written once."""
        has_cycle = self.trace.loop is not None and self.trace.loop < len(self.trace.steps)
        return len(self.trace.steps) if has_cycle else len(self.trace.states)

    def _encode_states(self) -> Iterator[dict[str, Any]]:
        steps: tuple[Step | None, ...] = (None, *self.trace.steps)
        sentences = ("", *self.trace.sentences())
        names = self._collect_parameters()
        for index, (step, sentence, state) in enumerate(zip(steps, sentences, self.trace.states, strict=True)):
            meta = {"index": index, **(self._step_meta(step, sentence) if step else {})}
            yield {"#meta": meta, **self._values(state), **(self._encode_choice(step, names) if self.mbt else {})}

    def _step_meta(self, step: Step, sentence: str) -> dict[str, Any]:
        if self.mbt:  # Quint Connect takes only strings here, and the parameters are in the picks
            return {"action": step.action, "sentence": sentence}
        return {"action": step.action, "parameters": self._arguments(step), "sentence": sentence}

    def _arguments(self, step: Step) -> dict[str, Any]:
        parameters = self.protocol.action_named[step.action].parameters
        return {p.name: self._encode_scalar(p.domain, code) for p, code in zip(parameters, step.arguments, strict=True)}

    # Values

    def _values(self, state: State) -> dict[str, Any]:
        codes = iter(state)
        return {name: self._encode_value(domain, codes) for name, domain in self.protocol.variables.items()}

    def _encode_value(self, domain: Domain, codes: Iterator[int]) -> Any:
        """Encode one value, consuming its integer codes from the flat state."""
        match domain:
            case Messages(_kinds=kinds):
                return {name: self._encode_messages(kind, codes) for name, kind in kinds.items()}
            case Record(fields=fields):
                return {name: self._encode_value(part, codes) for name, part in fields.items()}
            case Map(key, value):
                return {
                    "#map": [[self._encode_scalar(key, code), self._encode_value(value, codes)] for code in key.codes()]
                }
            case Set(element):
                # A set has one flag for each possible member. A sequence has its length, and then all its slots, used
                # or not.
                return {"#set": [self._encode_scalar(element, code) for code in element.codes() if next(codes)]}
            case Sequence(element, capacity):
                return self._encode_elements(
                    element, next(codes), [next(codes) for _ in range(capacity * _count_scalars(element))]
                )
            case Scalar():
                return self._encode_scalar(domain, next(codes))

    def _encode_messages(self, kind: Kind, codes: Iterator[int]) -> Any:
        """Encode the messages of one kind that are in flight, in the form that suits their network.

        - A list, if each pair of sender and receiver has a queue (`per_pair`). A pair's oldest message comes first.
        - A map from each message to its number of copies, if equal messages can be in flight together.
        - A set otherwise.
        """
        # A kind has a slot for each message that can be in flight, and `copies` is 0 in an empty slot.
        in_flight = [
            (self._encode_value(kind.record, iter(slot.codes)), _encode_integer(slot.copies))
            for slot in kind.slots(codes)
            if slot.copies
        ]
        if kind.per_pair:
            return [message for message, _ in in_flight]
        max_copies = kind.most
        if max_copies > 1:
            return {"#map": list(map(list, in_flight))}
        return {"#set": [message for message, _ in in_flight]}

    def _encode_elements(self, element: Domain, length: int, codes: list[int]) -> list[Any]:
        width = _count_scalars(element)
        return [
            self._encode_value(element, iter(codes[index * width : (index + 1) * width])) for index in range(length)
        ]

    def _encode_scalar(self, domain: Scalar, code: int) -> Any:
        match domain:
            case Option(inner) if self.mbt:
                return NONE if code == domain.none else _encode_some(self._encode_scalar(inner, code))
            case Option() if code == domain.none:
                return encode_none(domain)
            case Option(inner) if inner == DICT_FLAG:
                # An absent entry is the string "none". A map's values must have one type, so these are strings too.
                return inner.show(code)
            case Option(inner):
                return self._encode_scalar(inner, code)
            case Subsets(element):
                return {"#set": [self._encode_scalar(element, member) for member in domain.members_of(code)]}
            case Range():
                return _encode_integer(code)
            case _:
                return domain.to_json(code)

    # Types, in the notation of Apalache's type system 1.2

    def _format_type(self, domain: Domain) -> str:
        match domain:
            case Messages(_kinds=kinds):
                return (
                    "{ "
                    + ", ".join(f"{name}: {self._format_message_type(kind)}" for name, kind in kinds.items())
                    + " }"
                )
            case Record(fields=fields):
                return "{ " + ", ".join(f"{name}: {self._format_type(part)}" for name, part in fields.items()) + " }"
            case Map(key, value):
                return f"({self._format_type(key)} -> {self._format_type(value)})"
            case Set(element) | Subsets(element):
                return f"Set({self._format_type(element)})"
            case Sequence(element):
                return f"Seq({self._format_type(element)})"
            case Option(inner) if self.mbt:
                return self._format_option_type(inner)
            case Scalar() if domain == DICT_FLAG:  # inside `Some`, a dict's entry is a real Boolean
                return "Bool"
            case Scalar():
                return {"bool": "Bool", "int": "Int"}.get(domain.sort, "Str")

    def _format_message_type(self, kind: Kind) -> str:
        message = self._format_type(kind.record)
        if kind.per_pair:
            return f"Seq({message})"
        return f"({message} -> Int)" if kind.most > 1 else f"Set({message})"

    def _format_option_type(self, *domains: Scalar) -> str:
        """A variant may not repeat a tag, so the type variable `a` stands for values of several types."""
        value_type, *other_types = set(map(self._format_type, domains))
        return f"(Some({'a' if other_types else value_type}) | None(UNIT))"

    # The choices, as Quint records them: every parameter of every action, most of them not picked

    def _encode_choice(self, step: Step | None, names: Iterable[str]) -> dict[str, Any]:
        arguments = self._arguments(step) if step else {}
        picks = {name: _encode_some(arguments[name]) if name in arguments else NONE for name in names}
        return {TAKEN: step.action if step else START, PICKS: picks}

    def _format_picks_type(self) -> str:
        parts = (
            f"{name}: {self._format_option_type(*domains)}" for name, domains in self._collect_parameters().items()
        )
        return "{ " + ", ".join(parts) + " }"

    def _collect_parameters(self) -> dict[str, list[Scalar]]:
        """Return the domains of each parameter by name.

        Actions may use one name for different types, so only the trace's actions count. Any one domain fits a parameter
        that the trace never picks.
        """
        taken_actions = {step.action for step in self.trace.steps}
        any_domain = {}
        picked_domains = defaultdict(list)
        for action in self.protocol.actions:
            for parameter in action.parameters:
                any_domain[parameter.name] = [parameter.domain]
                if action.name in taken_actions:
                    picked_domains[parameter.name].append(parameter.domain)
        return any_domain | picked_domains


def encode_none(domain: Option) -> object:
    return _encode_integer(domain.none) if isinstance(domain.inner, Range) else _choose_name_for_none(domain.inner)


def _encode_integer(number: int) -> dict[str, str]:
    return {"#bigint": str(number)}


def _encode_some(value: Any) -> dict[str, Any]:
    return {"tag": "Some", "value": value}


def _choose_name_for_none(domain: Scalar) -> str:
    """A name for none that no member has."""
    name = "none"
    members = [domain.to_json(code) for code in domain.codes()]
    while name in members:
        name = f"({name})"
    return name


def _count_scalars(domain: Domain) -> int:
    return len(list(leaves(domain)))
