"""tidegauge: an exhaustive model checker for Kafka-style log replication.

    import tidegauge

    found = tidegauge.check("published/kip-279")
    print(found.verdict, found.traces["WeakIsr"])

See `docs/reference.md` for more. The names in `__all__` are loaded on first use.

`tidegauge.model` defines protocols, and `tidegauge.checker` checks them. Both folders are at the top of the repository
and linked from here, so that every tool sees one package and a project's own `model` or `checker` is not hidden.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from tidegauge.checker.migrations.imports import update_imports
from tidegauge.model.internal.switches import SOURCE_MIGRATIONS

# The model loads users' files, but imports nothing from the checker, which has the migrations.
SOURCE_MIGRATIONS.append(update_imports)

if TYPE_CHECKING:
    from tidegauge.checker.library import (
        Outcome,
        Proof,
        Run,
        Step,
        TidegaugeError,
        Trace,
        Verdict,
        certify,
        check,
        load_trace,
    )
else:

    def __getattr__(name: str) -> object:
        if name not in __all__:
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        from tidegauge.checker import library

        return getattr(library, name)


__all__ = ["Outcome", "Proof", "Run", "Step", "TidegaugeError", "Trace", "Verdict", "certify", "check", "load_trace"]
