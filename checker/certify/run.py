"""One proof: spec -> lemmas -> induction -> diagnosis of what is left."""

from __future__ import annotations

from dataclasses import replace

from tidegauge.checker._decide.claims import diagnosed, updated, want_no_audit
from tidegauge.checker._decide.induction import Proof, certified
from tidegauge.checker._decide.inquiry import Inquiry
from tidegauge.checker.certify.result import Certification, Claim, Status
from tidegauge.checker.limits import reason_of
from tidegauge.checker.observer import SILENT, Observer
from tidegauge.checker.options import DEFAULTS, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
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
        with clock.phase("staging"), sized_for_proofs(), prints_aside():
            whole = spec.full_protocol()
            _, protocol = whole.lemmas, whole.selecting(spec.invariants, ())
        inquiry = Inquiry(protocol, whole, spec, options, clock).pursue([certified])
        if certificate := inquiry.shared(Proof).certificate:
            found = updated(found, whole, certificate)
        if inquiry.limit:
            return replace(found, stopped=reason_of(inquiry.limit))
        if certificate and diagnose and not found.is_proved:
            found = diagnosed(found, whole, certificate, options, clock)
    except KeyboardInterrupt as interruption:
        return replace(found, stopped=reason_of(interruption))
    return found
