"""tidegauge: an exhaustive model checker for Kafka-style log replication.

    import tidegauge

    found = tidegauge.check("published/kip-279")
    print(found.verdict, found.traces["WeakIsr"])

See `docs/reference.md` for more. What stands above is all that programs should need; it is loaded when it is asked
for.

`tidegauge.model` says what a protocol is, `tidegauge.checker` does things with it. Both folders stand at the top of the
repository; here are links to them, so that every tool sees one package and nobody's own `model` or `checker` is hidden.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from tidegauge import compat

compat.install()

if TYPE_CHECKING:
    from tidegauge.checker.library import (
        Outcome,
        Proof,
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


__all__ = ["Outcome", "Proof", "Step", "TidegaugeError", "Trace", "Verdict", "certify", "check", "load_trace"]
