"""Runs the proofs that a spec asks for under `[certify]`, as part of `tidegauge gate`, the check for CI.

A spec (a TOML file that describes a check) may ask to prove its invariants at fixed bounds, such as three epochs, or
for all sizes, or both. `judge_proof` returns one `Finding`, an entry of the gate's report.
Its text is either "proved by induction (…): Durability", or "no inductive proof (…)" with the command that shows why.

Proofs are slow, so a success is cached. The key hashes the checker's source, the spec and the user's Python files that
the spec names (`spec.code`). Those files may load others, so the entry holds a hash of the model that they built, and
counts only if that hash still matches.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from tidegauge.checker.base.files import readable
from tidegauge.checker.base.observer import Stoppable
from tidegauge.checker.base.text import listed
from tidegauge.checker.base.verdict import Stopped
from tidegauge.checker.checks.store import recall, remember
from tidegauge.checker.commands.suite.cache_keys import cheap_key, content_of
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind
from tidegauge.checker.core.result.meaning import sizes_text
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.symbolic import lifted_bounds
from tidegauge.checker.spec.toml_file import CERTIFY
from tidegauge.checker.spec.wording import bounds_text
from tidegauge.model.errors import TidegaugeError
from tidegauge.model.internal.seen import snapshot

#: Sets a proof's cache key apart from a search's. It is also the whole entry for a spec without user's code.
_PROVED: Final = "proved"


# `snapshot` reads each of the user's files only once, so the cache key and the proof see the same version.
@snapshot()
def judge_proof(spec: Spec, options: Options) -> Finding:
    """Run each requested proof, and return the first failure or else one finding for all the successes."""
    request = spec.proof
    facts = []
    # The gate already runs each spec's proof in a worker process, so the proof starts no further workers.
    # The third choice of symmetry, "audit", compares two searches, and a proof would refuse it.
    options = replace(options, workers=1, symmetry="off" if options.symmetry == "off" else "on")
    scopes = []  # for each proof, whether it is for all sizes
    if request is None or request.is_bounded:
        scopes.append(False)
    if request and request.all_sizes:
        scopes.append(True)
    for all_sizes in scopes:
        finding = _run_proof(spec, options, all_sizes)
        if finding.kind is not FindingKind.PROVED:
            return finding
        facts.append(finding.text)
    return finding._replace(text="; ".join(facts))


def _run_proof(spec: Spec, options: Options, all_sizes: bool) -> Finding:
    """Run one proof, unless the cache shows that it has succeeded before."""
    from tidegauge.checker.decide.proofs.request import choose_proof

    # `choose_proof` returns the spec to prove, and the prover for fixed bounds or for all sizes.
    proof_spec, certify = choose_proof(spec, all_sizes, bounds={})  # the gate overrides no bound
    cache = options.kept()
    # These are the bounds for whose every value the proof must hold.
    symbolic_bounds: tuple[str, ...] = ()
    if all_sizes and spec.proof:
        fixed_fault_counts = spec.proof.kept
        symbolic_bounds = lifted_bounds(proof_spec, fixed_fault_counts)
    mode = " ".join((_PROVED, options.symmetry, *symbolic_bounds))
    key = cheap_key(proof_spec, mode)
    # The hash is of the model at one size, and the user's code may do anything at other sizes.
    may_cache = not (all_sizes and proof_spec.code)
    fingerprint = _fingerprint_protocol(proof_spec) if may_cache else None
    method_text = "induction"
    if fingerprint is None or recall(cache, key, bytes) != fingerprint:
        try:
            certification = certify(proof_spec, options, Stoppable(), diagnose=False)
        except TidegaugeError as error:
            place = error.where or spec.place(CERTIFY)
            return Finding(FindingKind.ERROR, readable(error.message), "proof", place, error_code=error.exit_code)
        if certification.stopped is Stopped.INTERRUPTED:
            raise KeyboardInterrupt
        if not certification.is_proved:
            # If every claim is proved, what failed is the proof that no variable leaves its declared range.
            names = listed([claim.name for claim in certification.unproved] or ["the range of every value"])
            why = f"run `tidegauge certify{' --all-sizes' if all_sizes else ''}` to see why {names} could not be proved"
            return unproved(
                spec,
                certification.stopped.text if certification.stopped else why,
                sizes_text(proof_spec, symbolic_bounds),
            )
        # The entry does not record lemmas that the prover found by itself, so a hit would be reported as plain
        # "induction". Such a proof is made again on every run.
        if certification._learned:
            method_text = "induction with learned lemmas"
        elif fingerprint is not None:
            remember(cache, key, fingerprint)
    fact = f"proved by {method_text} ({sizes_text(proof_spec, symbolic_bounds)}): {listed(proof_spec.invariants)}"
    return Finding(FindingKind.PROVED, fact, "proof", spec.place(CERTIFY))


def _fingerprint_protocol(proof_spec: Spec) -> bytes | None:
    """Return the cache entry that stands for a successful proof, or None if the model cannot be built.

    With user's code, that is the hash of the model. Without, the key already covers everything, so a constant will do.
    """
    try:
        return (content_of(proof_spec.protocol()) if proof_spec.code else _PROVED).encode()
    except TidegaugeError:  # `certify` reports it
        return None


def unproved(spec: Spec, why: str, sizes: str = "") -> Finding:
    """A missing proof is inconclusive, never a violation."""
    fact = f"no inductive proof ({sizes or bounds_text(spec.at_proof_bounds())}): {why}"
    return Finding(FindingKind.INCONCLUSIVE, fact, "proof", spec.place(CERTIFY))
