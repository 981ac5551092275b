"""The Python entry point for an inductive proof of a spec's invariants at fixed bounds. `claims.py` does the work.

The proof uses the handwritten lemmas, and tries to infer any that are missing. The resulting `Certification` has the
status of each invariant and lemma and, with `diagnose`, the cause of a failure. Under `@snapshot()` each of the user's
files is read only once.
"""

from __future__ import annotations

from tidegauge.checker.base.garbage import collect_rarely
from tidegauge.checker.base.observer import SILENT, Observer
from tidegauge.checker.core.result.certify.result import Certification
from tidegauge.checker.decide.proofs.claims import certify_within_bounds
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.internal.seen import snapshot


@collect_rarely()
@snapshot()
def certify(
    spec: Spec, options: Options = DEFAULTS, observer: Observer = SILENT, diagnose: bool = True
) -> Certification:
    """Try to prove the spec's invariants at its bounds. A limit or Ctrl-C gives what was established until then.

    Raises `ModelError` for a lemma that is not well formed and for a number with too many values to encode."""
    return certify_within_bounds(spec, options, observer, diagnose)
