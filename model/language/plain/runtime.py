"""The helpers that a rewritten model calls in place of Python's own operations, which fail on symbolic values.

`rewriting` turns `a.b + 1` into `binary("Add", field(a, "b"), 1)`, and looks both helpers up in this module. It refers
to them by strings, so a helper that is renamed here must be renamed there too.
"""

# ruff: noqa: F401  # `rewriting` names them

from typing import NoReturn

from tidegauge.model.language.plain.access import Target, augmented, entry, field, update
from tidegauge.model.language.plain.calls import call
from tidegauge.model.language.plain.debugging import check_format, check_printed, is_for_debugging
from tidegauge.model.language.plain.flow import Flow
from tidegauge.model.language.plain.functions import list_of, set_of
from tidegauge.model.language.plain.identity import require_known_identity
from tidegauge.model.language.plain.items import computed, fixed, generator
from tidegauge.model.language.plain.operators import (
    binary,
    check,
    compare,
    decision,
    is_singleton,
    junction,
    only,
    unary,
)
from tidegauge.model.language.plain.paths import fingerprint_effects, refuse
from tidegauge.model.language.plain.values import choose, concrete
from tidegauge.model.language.staging.draft import drafts

Slice = slice


def unsupported(what: str, instead: str) -> NoReturn:
    refuse(f"{what} is not supported in a function of the state", instead)
