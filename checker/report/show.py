"""The output of `tidegauge show`: an index, the variables, then the Python source of each action and property.

A protocol's `_stagers` has an entry for each part with source. From these, a `Listing` finds the functions that each
part runs. Witnesses are conditions that some run must reach.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain, groupby

from tidegauge.checker.base.text import BLANK, Line, Style, line, wrapped
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.show.functions import Listing, PrintedFunction
from tidegauge.checker.spec.show.variables import Variable, domain_text, list_variables
from tidegauge.checker.spec.wording import within_and_source
from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.language.protocol import NO_DEADLOCK, Protocol
from tidegauge.model.language.staging.meanings import INITIAL
from tidegauge.model.language.values.arguments import without_keys

_MARGIN = "    "


def protocol_report(spec: Spec, protocol: Protocol, width: int) -> Iterator[Line]:
    """The whole protocol, with the properties that the spec selects. Each function is printed at its first use."""
    selected = protocol.selecting(spec.invariants, spec.reachable)
    variables = list_variables(protocol)
    sections = {
        "Actions": [part.name for part in protocol.actions if not part._is_derived],
        "Invariants": [part.name for part in selected.invariants],
        "Terminal states": [part.name for part in protocol.terminal if NO_DEADLOCK in spec.invariants],
        "Liveness properties": [part.name for part in selected.progress],
        "Witnesses": list(selected.witness_names),
    }
    yield from wrapped(f"{spec_display_name(spec)}: {spec.title}", width, Style.HEADING)
    yield from wrapped(within_and_source(spec), width, Style.FAINT)
    for title, names in {"Variables": _group_fields(variables), **sections}.items():
        if names:
            yield line(title, Style.HEADING)
            yield from wrapped(", ".join(names), width, margin="  ")
    yield from (*_format_heading("Variables", width), *_format_variables(protocol, variables, width))
    # NoDeadlock has no source, nor has the default initial state.
    yield from _format_parts(
        spec, protocol, [name for name in chain([INITIAL], *sections.values()) if name in protocol._stagers], width
    )


def part_report(spec: Spec, protocol: Protocol, name: str, width: int) -> Iterator[Line]:
    """One action or property with everything that it runs. Raises `UsageError` for an unknown name."""
    # Some shipped properties are built only on request.
    protocol = protocol._including([name])
    if name not in protocol._stagers:
        raise UsageError(f"there is no action or property {name!r}", instead=nearest(name, protocol._stagers))
    # Drop the blank line before the heading.
    yield from list(_format_parts(spec, protocol, [name], width))[1:]


def _format_parts(spec: Spec, protocol: Protocol, names: Sequence[str], width: int) -> Iterator[Line]:
    listing = Listing({name: protocol._stagers[name] for name in names}, traits_of(spec.protocol_source).printer)
    shown: set[PrintedFunction] = set()
    for name in names:
        yield from (
            *_format_heading(_format_signature(protocol, name), width),
            *_format_sources(protocol, name, listing, shown, width),
        )
    if listing.types:
        yield from (*_format_heading("Types", width), *chain.from_iterable(map(_format_function, listing.types)))


def _group_fields(variables: Sequence[Variable]) -> list[str]:
    """`quorum.(leader, isr)`: the fields of one record together."""
    names = []
    for owner, group in groupby((variable.path.rpartition(".") for variable in variables), key=lambda parts: parts[0]):
        fields = ", ".join(field for _, _, field in group)
        names.append(f"{owner}.({fields})" if owner else fields)
    return names


def _format_variables(protocol: Protocol, variables: Sequence[Variable], width: int) -> Iterator[Line]:
    for scalarset in protocol.scalarsets:
        yield from wrapped(f"{scalarset.name} = {{{', '.join(scalarset.members)}}}", width, Style.FAINT)
    for variable in variables:
        head, *rest = wrapped(f"{variable.path}: {domain_text(variable.domain)}", width - len(_MARGIN))
        yield from (head, *(line(continuation.text, margin=_MARGIN) for continuation in rest))
        yield from wrapped(variable.meaning, width, Style.FAINT, _MARGIN)


def _format_signature(protocol: Protocol, name: str) -> str:
    action = protocol.action_named.get(name)
    if action is None:
        return name
    # A message parameter is stored as one parameter for each key field. Show the message as the user wrote it.
    parameter_types = without_keys(
        action, {parameter.name: domain_text(parameter.domain) for parameter in action.parameters}
    )
    parameter_types |= {parameter: f"message {kind.name}" for parameter, kind in action._messages.items()}
    return f"{name}({', '.join(f'{parameter}: {text}' for parameter, text in parameter_types.items())})"


def _format_heading(title: str, width: int) -> list[Line]:
    return [BLANK, *wrapped(f"== {title}", width, Style.HEADING)]


def _format_sources(
    protocol: Protocol, name: str, listing: Listing, shown: set[PrintedFunction], width: int
) -> Iterator[Line]:
    functions = listing.functions[name]
    if name in protocol.action_named and not any(step.action == name for step in protocol.steps):
        yield line("It is never possible at these bounds, so its source may be incomplete.", Style.WARNING)
    if name in protocol.action_named and not functions:  # an action of the network
        yield from wrapped(protocol.action_named[name].summary, width)
    if (action := protocol.action_named.get(name)) and action.fairness:
        yield line(f"Fairness: {action.fairness.value}", Style.FAINT)
    if action and (calls := listing.calls_of(name, ["state", *(parameter.name for parameter in action.parameters)])):
        yield from (line("Each step runs:"), *(line(call, margin=_MARGIN) for call in calls))
    above = dict.fromkeys(function.name for function in functions if function in shown)
    yield from wrapped(f"Shown above: {', '.join(above)}" if above else "", width, Style.FAINT)
    yield from chain.from_iterable(_format_function(function) for function in functions if function not in shown)
    shown.update(functions)


def _format_function(function: PrintedFunction) -> list[Line]:
    return [line(f"# {function.place.portable}", Style.FAINT), *map(line, filter(str.strip, function.lines))]
