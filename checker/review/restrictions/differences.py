"""Lists the initial states, properties and steps of the shipped model that a user's code removes, blocks or changes."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from tidegauge.checker.core.result.difference import BLOCKS, REPLACES, Difference
from tidegauge.checker.core.trace.reason import quote_expression
from tidegauge.checker.kafka.machine.originals.description import RECOVERING_ACTIONS
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import traits_of
from tidegauge.checker.spec.keys import START
from tidegauge.model.language.protocol import Protocol


def find_differences(spec: Spec, without: Collection[str] = ()) -> list[Difference]:
    """Compare the initial states, the properties and the steps with those of the spec without its code."""
    from tidegauge.checker.kafka.differences.steps import compare_steps

    traits = traits_of(spec.protocol_source)
    base_source = traits.without_code(spec.document)
    assert base_source is not None
    design = spec.full_protocol()
    base = base_source.protocol()
    # `bookkeeping` names the variables, such as the counters of bounds, whose assignment can remove behaviour.
    return [
        *find_replacements(design, base, spec.invariants),
        *compare_steps(design, base, traits.bookkeeping, without),
    ]


def find_replacements(design: Protocol, base: Protocol, selected: Collection[str]) -> Iterator[Difference]:
    """Yield a difference if an initial state is dropped, and for each user's property with a shipped one's name."""
    shared_paths = {str(cell.path) for cell in base.cells} & {str(cell.path) for cell in design.cells}

    def initial_states(protocol: Protocol) -> set[frozenset[tuple[str, int]]]:
        """Return the initial states, each as the values of the scalar variables (cells) that both protocols have."""
        paths = [str(cell.path) for cell in protocol.cells]
        return {
            frozenset((path, value) for path, value in zip(paths, state, strict=True) if path in shared_paths)
            for state in protocol.initial
        }

    if not initial_states(base) <= initial_states(design):
        yield Difference(START, REPLACES)
    # Some shipped properties are built only if a spec asks for them. `progress` has the liveness properties.
    shipped_names = {*base._on_request, *(predicate.name for predicate in (*base.invariants, *base.progress))}
    for predicate in (*design.invariants, *design.progress):
        if predicate.name not in selected or predicate.name not in shipped_names:
            continue
        # The name is a shipped property's, but the definition is not in tidegauge's own files.
        if predicate.place and not predicate.place.is_ours:
            yield Difference(predicate.name, REPLACES, predicate.place)


def note_delay(difference: Difference) -> Difference:
    if difference.kind != BLOCKS or difference.action not in RECOVERING_ACTIONS:
        return difference
    line = difference.place
    if line is None or difference.has_lost_effect:  # what is missing has no line to quote
        return difference._replace(delays_recovery=True)
    code = quote_expression(line).partition("  #")[0]
    return difference._replace(delays_recovery=True, guard_text=f"`{code}` at {line.portable}")
