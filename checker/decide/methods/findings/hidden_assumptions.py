"""Finds assumptions that a user's edit makes silently, and that may be the only reason why its invariants hold.

For example, `require(kept >= own.on_disk)` in the action `lose_power` rules out every crash once `on_disk` is beyond
the log's end. No record is then lost, but only because the broker cannot crash.

Three tests run after the verdicts. `compare_with_original` lists what the user's code forbids and the shipped code
allows. `search_for_blocked_crash` looks for a run like the one above.

The third is needed because that comparison is at the bounds that the report shows, say logs of 3 records, while a
proof may cover logs of any length. A new guard `offset < 5` forbids nothing in the short logs, but the proof may rely
on it. `unreported_scopes` finds the bounds of such proofs, and `compare_at_larger_bounds` compares again there.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from tidegauge.checker.base.notes import report_partial_outcome
from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.core.result.difference import BLOCKS, Difference
from tidegauge.checker.core.result.finding_kinds import Finding, Requirement
from tidegauge.checker.core.result.findings import Findings
from tidegauge.checker.core.result.meaning import caveats_of
from tidegauge.checker.core.trace.compact import run_of
from tidegauge.checker.decide.checks.bounded import BoundedCheck
from tidegauge.checker.decide.checks.conclusion import Conclusion
from tidegauge.checker.decide.checks.diagnostics import CodeCompared
from tidegauge.checker.decide.checks.rows import Plan
from tidegauge.checker.decide.methods.findings.stuck_states import spec_above_edited_constants
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.restrictions.design import (
    COMPARING,
    describe_assumptions,
    find_code_findings,
    find_further_assumptions,
    raise_bounds_above_constants,
)
from tidegauge.checker.options import QUICK
from tidegauge.checker.spec.keys import ANY_CRASH
from tidegauge.checker.spec.proof import CLUSTER
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model.language import expr as ex
from tidegauge.model.language.evaluate import evaluate
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.protocol import Predicate


def compare_with_original(conclusion: Conclusion) -> Iterator[CodeCompared]:
    """Collect the spec's caveats, and compare its code with the shipped rules that the code replaces.

    No restriction can make a run wrong, so the answer to `--reach` needs the comparison only if it lacks a run.
    """
    outcome = conclusion.build_outcome()
    if outcome.is_answered:
        yield CodeCompared(Findings(tuple(caveats_of(conclusion.spec))))
        return
    if conclusion.spec.code:
        # Hand over the verdicts first, in case a gate stops this process during the comparison.
        report_partial_outcome(conclusion.clock.observer, outcome)
        conclusion.clock.observer.phase(COMPARING)
    # This call makes the comparison, with a solver, and may take long.
    yield CodeCompared(find_code_findings(conclusion.spec, outcome))


def search_for_blocked_crash(conclusion: Conclusion, search_plan: Plan) -> Iterator[Difference]:
    """Look for a run after which the variables that the edit has added to a broker rule out its every crash.

    Search at the spec's bounds, and then at bounds above the constants in the edit.
    """
    # Any counterexample will do here, and the user's limits and folders are meant for the main search only.
    options = replace(conclusion.options, method=QUICK, depth=None, max_states=None, coverage=False)
    options = replace(options, scratch=None, checkpoint=None, resume=None, cluster=None)
    # A condition such as `offset > 2` never holds in a short log. The second spec is None if it is not needed.
    for spec in filter(None, (conclusion.spec, spec_above_edited_constants(conclusion.spec))):
        with conclusion.clock.phase("staging"), prints_aside():
            edits = get_edits(spec)
            # For each broker, the condition on a state under which the broker cannot crash.
            cannot_crash = edits.fault_model().crash_blocking_states()
            full_protocol = spec.full_protocol()
        # A counterexample to this invariant is the run that is looked for.
        all_can_crash = Formula(Shape.ATOM, ex.negate(ex.disjunction(cannot_crash.values())))
        goal = Predicate(ANY_CRASH, all_can_crash, place=None, summary="")
        protocol = replace(full_protocol, invariants=(goal,), witnesses=(), progress=())
        search = BoundedCheck(protocol, full_protocol, spec=None, options=options, clock=conclusion.clock)
        search.run_plan(search_plan)
        if trace := search.trace_to(goal):
            broker = next(name for name, condition in cannot_crash.items() if evaluate(condition, trace.states[-1]))
            run = "; ".join(run_of(trace)) or "the start"
            text = f"lets {broker}'s own variables rule out every crash of {broker}, after: {run}"
            yield Difference(ANY_CRASH, BLOCKS, edits.crash_line(), text=text, requirements=(Requirement.DISK,))
            return
        # Finding nothing means little if a limit or Ctrl-C has ended the search.
        search.raise_if_stopped()


def unreported_scopes(conclusion: Conclusion) -> list[tuple[dict[str, int], set[str]]]:
    """Return the bounds at which invariants hold, other than the bounds that the report shows.

    An entry such as `({"replicas": 3}, {"log_size", "epochs"})` has the fixed bounds, and those of any value.
    Replicas and min ISR (`CLUSTER`) are never among the latter: a proof for any cluster makes its own comparison.
    """
    outcome = conclusion.build_outcome()
    # The outcome has a spec of its own if the checker chose the bounds. Otherwise the report shows the user's spec.
    shown_spec = outcome._spec or conclusion.spec
    # `is_about_runs` marks temporal properties. `_bounds` pairs each name with a number, or with text for any size.
    holding_invariants = (
        verdict for verdict in outcome.invariants if verdict.verdict is Verdict.HOLDS and not verdict.is_about_runs
    )
    scopes = []
    for bounds in dict.fromkeys(verdict._bounds for verdict in holding_invariants):
        fixed_bounds = {name: value for name, value in bounds if isinstance(value, int)}
        symbolic_bounds = {name for name, _ in bounds} - {*fixed_bounds, *CLUSTER}
        # The report covers these bounds if the same ones are unlimited, and the fixed ones have the same values.
        is_shown = (
            symbolic_bounds == set(shown_spec.unbounded) and fixed_bounds.items() <= shown_spec.all_bounds().items()
        )
        if not is_shown:
            scopes.append((fixed_bounds, symbolic_bounds))
    return scopes


def compare_at_larger_bounds(conclusion: Conclusion) -> Iterator[Difference | Finding]:
    """Report what the edit assumes in `unreported_scopes`, but not at the bounds that the report shows."""
    shown_spec = conclusion.build_outcome()._spec or conclusion.spec
    for fixed_bounds, symbolic_bounds in unreported_scopes(conclusion):
        with conclusion.clock.phase(COMPARING):
            # A comparison needs finite sizes, so each unlimited bound gets a value above the constants in the edit.
            proved_spec = raise_bounds_above_constants(shown_spec._resized(fixed_bounds), symbolic_bounds)
            finite_shown_spec = shown_spec.window()  # the same spec, but with a number for `--epochs unbounded`
            reported = describe_assumptions(raise_bounds_above_constants(finite_shown_spec, shown_spec.unbounded))
            findings = [*find_further_assumptions(proved_spec, reported)]
        yield from findings
