"""Runs the inductive proofs that a spec asks for under `[certify]`, as part of the gate (the CI check in `gate.py`).

A spec may ask for a proof at fixed bounds, for all sizes, or both. The result is one finding, which passes only if
every proof succeeds.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker._base.files import readable
from tidegauge.checker._base.observer import Stoppable
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._commands.suite.judgement import About, Finding, Kind
from tidegauge.checker._commands.suite.result_cache import cheap_key, content_of
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.meaning import sizes_text
from tidegauge.checker.spec._internal.symbolic import lifted_bounds
from tidegauge.checker.spec.toml_file import CERTIFY
from tidegauge.checker.spec.wording import bounds_text
from tidegauge.model._internal.seen import snapshot
from tidegauge.model.errors import ExitCode, TidegaugeError

_PROVED: Final = "proved"


@snapshot()
def judge_proof(spec: Spec, options: Options) -> tuple[Finding, ExitCode]:
    """The finding, and the exit code of an error. Only a proof that succeeded is cached."""
    request = spec.proof
    facts = []
    options = replace(options, workers=1, symmetry="off" if options.symmetry == "off" else "on")
    scopes = []  # for each proof, whether it is for all sizes
    if request is None or request.is_bounded:
        scopes.append(False)
    if request and request.all_sizes:
        scopes.append(True)
    for all_sizes in scopes:
        finding, code = _run_proof(spec, options, all_sizes)
        if not finding.passed:
            return finding, code
        facts.append(finding.fact)
    return replace(finding, fact="; ".join(facts)), code


def _run_proof(spec: Spec, options: Options, all_sizes: bool) -> tuple[Finding, ExitCode]:
    from tidegauge.checker._decide.proofs.request import choose_proof

    # `choose_proof` returns the spec to prove, and the prover for fixed bounds or for all sizes.
    proof_spec, certify = choose_proof(spec, all_sizes, {})
    cache = options.kept()
    symbolic_bounds: tuple[str, ...] = ()
    if all_sizes and spec.proof:
        symbolic_bounds = lifted_bounds(proof_spec, spec.proof.kept)  # the `kept` bounds stay fixed
    mode = " ".join((_PROVED, options.symmetry, *symbolic_bounds))
    key = cheap_key(proof_spec, mode)
    # A protocol's hash does not show what custom code does beyond its bounds, so such a proof is not cached.
    content = b"" if all_sizes and proof_spec.code else _fingerprint_protocol(proof_spec)
    method_text = "induction"
    if not content or recall(cache, key, bytes) != content:
        try:
            certification = certify(proof_spec, options, Stoppable(), diagnose=False)
        except TidegaugeError as error:
            place = error.where or spec.place(CERTIFY)
            return Finding(About.SPEC, "proof", Kind.ERROR, readable(error.message), place), error.exit_code
        if certification.stopped is Stopped.INTERRUPTED:
            raise KeyboardInterrupt
        if not certification.is_proved:
            names = listed([claim.name for claim in certification.unproved] or ["the range of every value"])
            why = f"run `tidegauge certify{' --all-sizes' if all_sizes else ''}` to see why {names} could not be proved"
            return unproved(
                spec,
                certification.stopped.text if certification.stopped else why,
                sizes_text(proof_spec, symbolic_bounds),
            )
        if certification._learned:  # not cached, since learned lemmas are proved again on every run
            method_text = "induction with learned lemmas"
        elif content:
            remember(cache, key, content)
    fact = f"proved by {method_text} ({sizes_text(proof_spec, symbolic_bounds)}): {listed(proof_spec.invariants)}"
    return Finding(About.SPEC, "proof", Kind.PASSED, fact, spec.place(CERTIFY)), ExitCode.PASSED


def _fingerprint_protocol(proof_spec: Spec) -> bytes:
    """Return what a cached proof must match, or b"" if unknown. Custom code may load files that the key does not
    cover.
    """
    try:
        return (content_of(proof_spec.protocol()) if proof_spec.code else _PROVED).encode()
    except TidegaugeError:  # `certify` reports it
        return b""


def unproved(spec: Spec, why: str, sizes: str = "") -> tuple[Finding, ExitCode]:
    """A missing proof is inconclusive, never a violation."""
    fact = f"no inductive proof ({sizes or bounds_text(spec.at_proof_bounds())}): {why}"
    return Finding(About.SPEC, "proof", Kind.INCONCLUSIVE, fact, spec.place(CERTIFY)), ExitCode.PASSED
