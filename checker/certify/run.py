"""One proof: spec -> lemmas -> induction -> learning -> diagnosis of what is left."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._decide.claims import certification, for_proof, want_no_audit
from tidegauge.checker.certify.result import Certification, Claim, Status
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import SILENT, Observer
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.model.errors import UsageError


def certify(
    spec: Spec, options: Options = DEFAULTS, observer: Observer = SILENT, diagnose: bool = True
) -> Certification:
    """Try to prove the spec's invariants at its bounds. A limit or Ctrl-C gives what was established until then.
    Raises `ModelError` for a lemma that is not well formed and for a number with too many values to encode."""
    want_no_audit(options)
    if spec.unbounded:
        what = f"an inductive proof needs a number for {' and '.join(spec.unbounded)}"
        raise UsageError(what, instead="Give one, or use --all-sizes")
    clock = options.clock(observer)
    found = Certification(spec, tuple(Claim(name, Status.UNKNOWN) for name in spec.invariants), phases=clock.seconds)
    try:
        return certification(found, for_proof(spec, options, clock), diagnose)
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
