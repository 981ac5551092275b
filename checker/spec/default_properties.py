"""Completes the spec of a custom protocol that selects no property, for `load.py`.

Such a spec checks every property of its protocol, and expects each to hold. A spec that selects any property is left as
it is, since its author may have left the others out on purpose.
"""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker.spec.designs import is_machine
from tidegauge.checker.spec.expectations import HOLDS
from tidegauge.checker.spec.spec import Spec
from tidegauge.checker.spec.toml_file import DEADLOCK, EXPECT, INVARIANTS, PROGRESS
from tidegauge.checker.spec.user_protocol import PROTOCOL, UserSource
from tidegauge.model.errors import SpecError


def with_default_properties(spec: Spec) -> Spec:
    """Return the spec with the missing keys in its document. A machine has defaults of its own."""
    source = spec.protocol_source
    document = spec.document
    if not isinstance(source, UserSource) or is_machine(source.path):
        return spec
    for key in (INVARIANTS, PROGRESS, DEADLOCK):
        if key in document.data:
            if "title" in document.data:
                return spec
            # Whoever adds `deadlock = true` to a one-line spec must learn that the invariants are no longer selected.
            problem = f"a spec with the key {key} checks only what it lists, and needs a title"
            instead = 'Write title = "…", and list your properties under invariants, progress and reachable'
            raise SpecError(problem, where=document.place(key), instead=instead)
    vocabulary = spec.vocabulary()
    properties = vocabulary.invariants + vocabulary.progress
    if not properties:
        instead = "Pass one to protocol(invariants=[…]), or write deadlock = true in a spec"
        raise SpecError("the protocol has no property to check", where=document.place(PROTOCOL), instead=instead)
    data = {
        "title": f"The protocol in {source.path.name}",
        INVARIANTS: list(vocabulary.invariants),
        PROGRESS: list(vocabulary.progress),
        "reachable": list(vocabulary.witnesses),
        **document.data,
    }
    # A value of another type is left as it is, for the loader to report.
    if isinstance(expectations := data.get(EXPECT, {}), dict):
        data[EXPECT] = dict.fromkeys(properties, HOLDS) | expectations
    return replace(spec, document=replace(document, data=data))
