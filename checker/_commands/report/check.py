"""Writes the text report of `tidegauge check` on one spec, from the check's `Outcome`.

A report begins with a `headline`, such as `mine: VIOLATED. Durability is violated in 6 steps.` The body has the
counterexample, or else the step at which a proof failed. It also has a table with a row for each property, and for each
query (`outcome.sought`), which asks whether some run reaches a condition. It ends with a command to run next.

`_short_body` fits that on one screen, and `_long_body` prints everything for `--verbose`. The sections after them write
the parts: advice on proofs, the headline, the table, and the traces.

A pass must not look stronger than it is. So `holds` comes with the bounds that it covers, and with the outcome's
findings, such as "But custom code restricts elect."
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._base.shipped_files import shipped_name
from tidegauge.checker._base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    agreeing,
    count_text,
    faint,
    grid,
    labelled,
    line,
    listed,
    plain,
    steps_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.report.one_screen.inconclusive import advise_next_step, explain_inconclusive
from tidegauge.checker._commands.report.one_screen.objections import format_problems, summarise_objections
from tidegauge.checker._commands.report.one_screen.scope import (
    STOPS_AT_VIOLATION,
    format_conditions,
    format_statistics,
    is_proof,
    list_unchecked_properties,
    method_text,
    scope_lines,
    slice_lines,
    stored_unit,
)
from tidegauge.checker._commands.report.one_screen.verdicts import verdict_lines
from tidegauge.checker._commands.report.proofs.caveats import format_objections, learned_text
from tidegauge.checker._commands.report.suggestion import reduction_suggestions
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.account import RuledOut
from tidegauge.checker._core.results.outcome import PROOF, Endings, InvariantOutcome, Outcome, surprise
from tidegauge.checker._core.results.requirements import list_requirements
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.other_rules import also_in_base
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind, CaveatPlacement
from tidegauge.checker.spec._internal.guesses import PASTE_INSTRUCTION
from tidegauge.checker.spec._internal.meaning import caveats_of, gloss, scope_text, spec_display_name
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.wording import (
    bounds_text,
    drawing_all,
    explaining,
    exporting,
    rules_text,
)
from tidegauge.model.errors import ExitCode

STYLE_OF = {Verdict.HOLDS: Style.GOOD, Verdict.VIOLATED: Style.BAD, Verdict.INCONCLUSIVE: Style.WARNING}


def check_report(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, *, _short: bool = False
) -> tuple[Line, ...]:
    """The whole report. `stored` says where the trace of each violated invariant has been stored. `_short` fits a
    verdict on one screen, without timings."""
    # `_spec` is set if the check chose other bounds or rules than it was given.
    spec = outcome._spec or spec
    style = Style.BAD if outcome.exit_code is ExitCode.FAILED else STYLE_OF[outcome.verdict]
    # A scenario, an example run that the user wrote down, has failed. So there are no verdicts to list.
    if outcome.explored.stopped is Stopped.SCENARIO:
        from tidegauge.checker._commands.report.one_screen.counterexample import scenario_lines

        headline_lines = wrapped(headline(spec, outcome, _with_first=False), width, style)
        return (
            *headline_lines,
            *labelled("bounds", bounds_text(spec), width),
            *scenario_lines(spec, outcome, stored, width),
        )
    headline_lines = wrapped(_short_headline(spec, outcome) if _short else headline(spec, outcome), width, style)
    return (*headline_lines, *format_report_body(spec, outcome, stored, width, _short))


def _short_headline(spec: Spec, outcome: Outcome) -> str:
    """For a proof, name only the kinds of caveat, since the verdicts and a list of the caveats follow."""
    if not is_proof(outcome):
        # If the trace follows, there is no need to say that the search stopped there.
        if outcome.explored.stopped in STOPS_AT_VIOLATION and _sort_traces(outcome):
            return headline(spec, outcome, _with_first=False)
        return headline(spec, outcome)
    findings = outcome._findings(spec)
    kinds = {
        "an assumption": findings.text(CaveatKind.ASSUMES),
        "fixes for known bugs": findings.text(CaveatKind.FIXES),
    }
    # A restriction is behaviour that the user's code blocks. Only a spec without `restricts` may leave one undeclared.
    kinds["undeclared restrictions" if findings.undeclared else "restrictions"] = " ".join(findings.restricted)
    kinds["open questions"] = " ".join(findings._declared_open)
    caveat_list = listed([kind for kind, text in kinds.items() if text])
    with_caveats = f", with {caveat_list}" if caveat_list else ""
    return _join_sentences(
        f"{spec_display_name(spec)}: HOLDS{with_caveats}.",
        findings.text(CaveatKind.WEAKENED),
        learned_text(lemmas=outcome._account.learned, spec=None),
        *_list_vacuity_warnings(findings),
    )


def _join_sentences(*sentences: str) -> str:
    return " ".join(filter(None, sentences))


def _list_vacuity_warnings(findings: Findings) -> list[str]:
    """Return a sentence that begins with "But" for each sign that `holds` means little, such as an unused action."""
    return format_objections(findings.caveats(CaveatPlacement.HEADLINE))


def format_report_body(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, is_short: bool
) -> tuple[Line, ...]:
    # The body is that of the properties' verdicts, and the objections follow it.
    bare_outcome = replace(outcome, _objections=())
    if outcome._objections and is_short:  # the next step is then to answer them, and not to look at a witness
        bare_outcome = replace(bare_outcome, reached=())
    body = (_short_body if is_short else _long_body)(spec, bare_outcome, stored, width)
    is_pass = bare_outcome.verdict is Verdict.HOLDS and not outcome.sought
    ends_with_warnings = is_short and (is_pass or bool(outcome._lowered_traces and not _sort_traces(outcome)))
    return (*body, *format_problems(outcome, outcome._findings(spec).warnings, not ends_with_warnings, width))


def _short_body(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """The trace and its cause or the failed proof, then the other verdicts, their scope, and one next step."""
    traces = _sort_traces(outcome)
    failure, advice = explain_failed_proof(outcome, width)
    if traces:
        from tidegauge.checker._commands.report.one_screen.counterexample import command_lines
        from tidegauge.checker._explain.trace_text import counterexample_lines, failure_lines

        yield from failure_lines(spec, traces, width)
        failure = [BLANK, *counterexample_lines(spec, traces, width), *_base_lines(spec, outcome, width)]
        advice = [*command_lines(spec, traces, stored, width)]
    # Offer the inferred lemmas for pasting, unless there is advice on an inconclusive result.
    elif not advise_next_step(outcome) and (lemma_lines := _format_inferred_lemmas(outcome, width)):
        advice = lemma_lines
    yield from failure
    for part in ([*_format_verdicts(spec, outcome, width)], [*scope_lines(spec, outcome, width)]):
        if part:
            yield from (BLANK, *part)
    # If the spec has a user's code, add any suggestions for making its search smaller.
    if spec.code and not traces:
        yield from reduction_suggestions(outcome.reductions, width)
    yield from (*_format_analyses(outcome, width), *_format_all_shortest(spec, outcome, stored, width), *advice)
    if not (traces or advice or is_proof(outcome) or outcome.verdict is Verdict.INCONCLUSIVE):
        yield from _suggest_witness_trace(spec, outcome.reached, stored)


def _format_verdicts(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """The result of each property, unless it is the only violated one, or that violation has left it unchecked."""
    if outcome.verdict is Verdict.HOLDS and not outcome.sought:
        yield from verdict_lines(spec, outcome, width)
        return
    violated = [invariant for invariant in outcome.invariants if invariant.trace]
    shown = [invariant for invariant in outcome.invariants if invariant not in list_unchecked_properties(outcome)]
    # Beside a violation, "the spec expects: holds" would add nothing, so keep only expectations of a length. `surprise`
    # returns the expectation that a verdict contradicts.
    expected = {
        name: expectation for name, expectation in spec.expect.items() if expectation.steps is not None or not violated
    }
    spec = replace(spec, expect=expected)
    # The headline already has a single violation. Its row stays only to show an unexpected length, or a `trap`: the
    # number of states to which a liveness violation confines the run.
    if len(violated) == 1 and not (violated[0].trap or surprise(spec, violated[0])):
        shown.remove(violated[0])
    descriptions = {
        invariant.trace.predicate.name: gloss(spec, invariant.trace.predicate)
        for invariant in violated
        if invariant.trace
    }
    yield from found_lines(spec, replace(outcome, invariants=(*shown,)), width, _glosses=descriptions)


def _long_body(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """What `--verbose` prints: all conditions and statistics, each verdict, and the trace with every variable."""
    yield BLANK
    yield from model_lines(spec, width, _of=outcome)
    yield from labelled("method", method_text(outcome), width)
    yield from slice_lines(outcome, width)
    yield from format_statistics(outcome, width, with_time=True)
    if spec.code:
        yield from reduction_suggestions(outcome.reductions, width)
    yield from (BLANK, *found_lines(spec, outcome, width))
    if requirements := list_requirements(spec, outcome):
        yield from (BLANK, line("What a pass needs:"))
        for row in requirements:
            yield from labelled(row.status, f"{row.name.capitalize()}, {row.scope}. {row.note}", width)
    for part in explain_failed_proof(outcome, width):
        yield from part
    yield from _format_analyses(outcome, width)
    yield from story_lines(spec, outcome, stored, width)
    yield from _format_all_shortest(spec, outcome, stored, width)
    yield from _format_inferred_lemmas(outcome, width)


# Advice on proofs. `outcome._account` has the prover's notes.


def _format_inferred_lemmas(outcome: Outcome, width: int) -> list[Line]:
    """The lemmas (helper invariants) that the checker has guessed or learned, as Python for the user to paste."""
    if source := outcome._account.guesses:
        return [BLANK, *wrapped(PASTE_INSTRUCTION, width), BLANK, *map(line, source.splitlines())]
    if learned := outcome._account.suggestion:
        return [BLANK, *wrapped(learned.text, width), BLANK, *map(line, learned.declaration.splitlines())]
    return []


def explain_failed_proof(outcome: Outcome, width: int) -> tuple[list[Line], list[Line]]:
    """Why induction failed, if it did, and then what is ruled out and what to do next."""
    notes = outcome._account
    ruled_out = [*_format_ruled_out(notes.ruled_out, width)]
    lemma_advice = notes.to_write
    # For an edited copy of a shipped model, that advice is a whole review: it shows the failing step, and its last line
    # is the next command. `failure` is empty if a later result has made the failed proof irrelevant.
    has_review = notes.is_reviewed and notes.failure
    if not (has_review or notes.counterexample):
        return [], ruled_out
    from tidegauge.checker._commands.report.proofs.induction import induction_lines, review_lines

    if has_review:
        *review, next_command = lemma_advice
        return [BLANK, *review_lines(review, width)], [*ruled_out, BLANK, *review_lines([next_command], width)]
    lines = [*induction_lines(notes.counterexample, width)]
    if lemma_advice:
        lines.append(BLANK)
    for text in lemma_advice:
        lines += wrapped(text.strip(), width, margin="  " if text.startswith(" ") else "")
    advice = "Work out whether a run can reach the first state. Only if none can, add a lemma that excludes it."
    if notes.false_lemmas:
        advice = "Kafka's lemmas do not fit this design. Look for a bug with --method search at smaller bounds."
    return lines, [*ruled_out, BLANK, *wrapped(advice, width)]


def _format_ruled_out(ruled_out: RuledOut | None, width: int) -> Iterator[Line]:
    """Name the smaller bounds at which a complete search found no violation, and how to write them in a spec."""
    if ruled_out:
        yield from (BLANK, *wrapped(ruled_out.text, width))
    if ruled_out and ruled_out.spec:
        yield from wrapped(
            "Every edited action, a crash and an election run there. A longer run may still fail. "
            "In a spec, that size is:",
            width,
        )
        yield from (BLANK, *(line(f"  {text}") for text in ruled_out.spec.splitlines()))


def _format_analyses(outcome: Outcome, width: int) -> Iterator[Line]:
    """Yield the sections for `--coverage` and `--threats`."""
    if outcome.coverage or outcome.threats:
        from tidegauge.checker._commands.report.coverage import coverage_report, threats_report

        yield from coverage_report(outcome, width)
        yield from threats_report(outcome, width)


# The headline


def headline(spec: Spec, outcome: Outcome, *, _with_first: bool = True) -> str:
    """Return the verdict in a sentence or two. `_with_first=False` omits that the search stopped at a violation."""
    violated = [invariant for invariant in outcome.invariants if invariant.verdict is Verdict.VIOLATED]
    reasons = " ".join(
        reason.text for reason in outcome.reasons if _with_first or reason.stopped not in STOPS_AT_VIOLATION
    )
    name = spec_display_name(spec)
    if outcome._objections:
        return f"{name}: {summarise_objections(outcome)}"
    match outcome.verdict:
        case Verdict.VIOLATED if violated:
            violations = f"{name}: VIOLATED. {violations_text(violated)}."
            return _join_sentences(violations, _describe_query_answers(outcome), reasons)
        case Verdict.VIOLATED if outcome.explored.stopped is Stopped.SCENARIO:
            return f"{name}: FAILED in a scenario, so no property was checked."
        case Verdict.VIOLATED:
            # No property is violated, so the failure is a condition that no run reaches.
            never = _complete_query_headline(f"{name}: NEVER REACHED", outcome)
            restrictions_and_assumptions = outcome._findings(spec).caveat
            return _join_sentences(never, restrictions_and_assumptions, reasons)
        case Verdict.INCONCLUSIVE:
            return f"{name}: INCONCLUSIVE. {explain_inconclusive(outcome)}".rstrip()
        case Verdict.HOLDS if not outcome.invariants:
            return _complete_query_headline(f"{name}: REACHED", outcome)
        case Verdict.HOLDS:
            holds = f"{name}: HOLDS. {_describe_holding(outcome.invariants)}."
            return _join_sentences(holds, _describe_query_answers(outcome), _describe_caveats(spec, outcome))


def _describe_caveats(spec: Spec, outcome: Outcome) -> str:
    notes = outcome._account
    findings = outcome._findings(spec)
    # Given a spec, the sentence limits the lemmas to its bounds. Lemmas guessed from templates may hold for all sizes.
    lemma_sentence = learned_text(lemmas=notes.learned, spec=None if notes.guesses else spec)
    restrictions_and_assumptions = findings.caveat
    return _join_sentences(restrictions_and_assumptions, lemma_sentence, *_list_vacuity_warnings(findings))


def _describe_holding(invariants: Sequence[InvariantOutcome]) -> str:
    """Return a text such as `LeaderInIsr holds in every reachable state, and AskingEnds holds in every behaviour`."""
    names_by_scope: dict[str, list[str]] = {}
    for invariant in sorted(invariants, key=lambda invariant: invariant.is_about_runs):
        everywhere = "in every behaviour" if invariant.is_about_runs else "in every reachable state"
        names_by_scope.setdefault(scope_text(invariant._bounds) or everywhere, []).append(invariant.name)
    return ", and ".join(
        f"{listed(names)} {agreeing(len(names), 'hold')} {where}" for where, names in names_by_scope.items()
    )


def _complete_query_headline(start: str, outcome: Outcome) -> str:
    """Add the answers to a start such as `mine: REACHED`. If one query is all that was asked, it needs no name."""
    if len(outcome.sought) == 1 and not outcome.invariants:
        steps = outcome.witnesses.get(outcome.sought[0])
        if steps is None:
            return f"{start}, in all {count_text(outcome.explored.distinct, stored_unit(outcome))}."
        return f"{start} in {steps_text(steps)}."
    answers = _describe_query_answers(outcome)
    return f"{start}. {answers}" if answers or outcome.invariants else start


def _describe_query_answers(outcome: Outcome) -> str:
    """Return a text such as `x == 2 is reached in 3 steps. x == 4 is true in none of 1,200 states.`"""
    answers = {name: outcome.witnesses.get(name) for name in outcome.sought}
    lengths = {name: steps for name, steps in answers.items() if steps is not None}
    everywhere = count_text(outcome.explored.distinct, stored_unit(outcome))
    reached = [f"{name} is reached in {steps_text(steps)}." for name, steps in lengths.items()]
    return " ".join((*reached, *(f"{name} is true in none of {everywhere}." for name in outcome.unreachable)))


def violations_text(fallen: Sequence[InvariantOutcome]) -> str:
    """`WeakIsr and StrongIsr are violated in 10 steps, LeaderInIsr is violated in 12`."""
    lengths = sorted({invariant.steps or 0 for invariant in fallen})
    parts = []
    for position, length in enumerate(lengths):
        names = [invariant.name for invariant in fallen if (invariant.steps or 0) == length]
        steps = str(length) if position else steps_text(length)
        parts.append(f"{listed(names)} {agreeing(len(names), 'are')} violated in {steps}")
    return ", ".join(parts)


# What was checked, and the table of verdicts


def model_lines(spec: Spec, width: int, *, _of: Outcome | None = None) -> Iterator[Line]:
    """Say what is checked: rules, bounds and notes. `_of` is the outcome, if any."""
    yield from labelled("rules", spec.title, width)
    yield from labelled("source", spec.source, width)
    yield from labelled("built on" if spec.built_on else "changed", rules_text(spec), width)
    findings = _of._findings(spec) if _of else Findings((*caveats_of(spec),))
    yield from format_conditions(spec, _of, findings, width, ("fixes",))


def found_lines(
    spec: Spec, outcome: Outcome, width: int, *, _glosses: Mapping[str, str] | None = None
) -> Iterator[Line]:
    """The result of each property and each query, beside its name, or below it if names are long."""
    rows = [_invariant_row(spec, invariant, stored_unit(outcome)) for invariant in outcome.invariants]
    rows += [_query_row(outcome, name) for name in outcome.sought]
    titles = {name: f"{name} ({text})" for name, text in (_glosses or {}).items() if text}
    lines = grid([[plain(titles.get(name, name)), *cells] for (name, _), *cells in rows])
    warnings = _collect_row_warnings(spec, outcome)
    holding_names = set(warnings)
    # A pass has these limits among its assumptions, which a report on a counterexample leaves out.
    message_limits = outcome.verdict is not Verdict.HOLDS and outcome._findings(spec).text(CaveatKind.IN_FLIGHT)
    stated_bounds = spec.stated_bounds()
    # A verdict has `_bounds` of its own if the checker chose them. They go below its row, unless the row states them.
    scopes = {
        invariant.name: scope_text(invariant._bounds)
        for invariant in outcome.invariants
        if dict(invariant._bounds) != stated_bounds
    }
    for ((name, _), *cells), full_line in zip(rows, lines, strict=True):
        if len(full_line.text) <= width:
            yield full_line
        else:
            yield from wrapped(titles.get(name, name), width, margin="  ")
            yield from grid([cells], margin="    ")
        if name in scopes and scopes[name] not in full_line.text:
            # A row that ends in "proved for all sizes" lacks only the numbers, as in "(3 replicas)".
            _, _, stated_scope = full_line.text.partition("proved ")
            yield from wrapped(scopes[name].removeprefix(stated_scope).lstrip(), width, Style.FAINT, margin="    ")
        if name in holding_names:
            if message_limits:
                yield from wrapped(f"with {message_limits}", width, Style.FAINT, margin="    ")
            yield from wrapped(warnings[name], width, Style.WARNING, margin="    ")


def _collect_row_warnings(spec: Spec, outcome: Outcome) -> dict[str, str]:
    """Return a warning, often empty, for each property that holds.

    A verdict may bring its own (`_provisos`), such as "These bounds do not reach the threshold at …". Otherwise the
    warning names any cases that the invariant skips.
    """
    warnings = {}
    for invariant in outcome.invariants:
        if invariant._provisos:
            warnings[invariant.name] = " ".join(invariant._provisos)
        elif invariant.verdict is Verdict.HOLDS:
            warnings[invariant.name] = outcome._findings(spec).text(CaveatKind.SKIPS, name=invariant.name)
    return warnings


def _query_row(outcome: Outcome, name: str) -> list[Piece]:
    steps = outcome.witnesses.get(name)
    if steps is not None:
        return [plain(name), (f"reached in {steps_text(steps)}", Style.GOOD)]
    if name in outcome.unreachable:
        return [
            plain(name),
            (f"never, in all {count_text(outcome.explored.distinct, stored_unit(outcome))}", Style.BAD),
        ]
    return [plain(name), ("inconclusive: not reached so far", Style.WARNING)]


def _invariant_row(spec: Spec, invariant: InvariantOutcome, unit: str) -> list[Piece]:
    style = Style.WARNING if invariant.unexercised else STYLE_OF[invariant.verdict]
    row = [plain(invariant.name), (_describe_verdict(spec, invariant, unit), style)]
    expected = surprise(spec, invariant)
    return [*row, (f"the spec expects: {expected}", Style.WARNING)] if expected else row


def _describe_verdict(spec: Spec, invariant: InvariantOutcome, unit: str) -> str:
    """Return a text such as `violated in 6 steps` or `holds, proved for all sizes`."""
    if invariant.verdict is Verdict.INCONCLUSIVE and invariant._bounds:  # it is known to hold only within those bounds
        return "inconclusive for all sizes"
    if invariant.verdict is Verdict.INCONCLUSIVE and spec.method == SIZELESS:  # the method "all-sizes"
        return "inconclusive"
    is_proved = invariant.method == PROOF
    if invariant.unexercised:  # no run has put it to the test
        text = invariant.unexercised.text  # "holds, not exercised at these bounds"
        return text.replace("holds", "holds, proved", 1) if is_proved else text
    if invariant.verdict is Verdict.INCONCLUSIVE:
        return f"inconclusive: {invariant.remark or 'no violation found so far'}"
    if invariant.verdict is Verdict.VIOLATED:
        confined = _describe_trap(invariant.trap, unit) if invariant.trap else ""
        return f"violated in {steps_text(invariant.steps or 0)}{confined}"
    remark = f"; {invariant.remark}" if invariant.remark else ""
    if is_proved:
        scope, _, _numbers = scope_text(invariant._bounds).partition(" (")  # as in "for all sizes (3 replicas)"
        return f"holds, proved {scope or 'within bounds'}{remark}"
    return f"holds{remark}"


def _describe_trap(trap_size: int, unit: str) -> str:
    return ", ending in a trap state" if trap_size == 1 else f", then trapped in {count_text(trap_size, unit)}"


# Traces


def story_lines(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """The shortest trace, and where it and the others are stored."""
    counterexamples = [invariant.trace for invariant in outcome.invariants if invariant.trace]
    traces = _sort_traces(outcome)
    if not traces:
        yield from _suggest_witness_trace(spec, outcome.reached, stored)
        return
    from tidegauge.checker._explain.story import same_story
    from tidegauge.checker._explain.trace_text import trace_lines  # usually there is no trace, so start-up is faster

    # One run may violate several properties, and is then printed once for all of them.
    candidates = counterexamples or traces
    shown_traces = [
        replace(trace, _spec=spec) for trace in traces if trace in candidates and same_story(trace, traces[0])
    ]
    yield BLANK
    yield from trace_lines(shown_traces, spec_display_name(spec), width)
    if base_note := _base_lines(spec, outcome, width):
        yield from (BLANK, *base_note)
    others = [trace for trace in traces if trace not in shown_traces]
    yield from _format_stored_files(spec, [trace for trace in traces if trace.predicate.name in stored], others, stored)


def _sort_traces(outcome: Outcome) -> list[Trace]:
    """The counterexamples, the shortest first, and then the traces of queries."""
    counterexamples = [invariant.trace for invariant in outcome.invariants if invariant.trace]
    query_traces = [trace for trace in outcome.reached if trace.predicate.name in outcome.sought]
    return [
        trace
        for group in (counterexamples, query_traces)
        for trace in sorted(group, key=lambda trace: len(trace.steps))
    ]


def _base_lines(spec: Spec, outcome: Outcome, width: int) -> list[Line]:
    """Say so if the spec that this spec extends, its base, has the same counterexample."""
    if spec.path and shipped_name(spec.path) and not spec.changed_features:  # the user has changed no rule
        return []
    names = [invariant.name for invariant in outcome.invariants if also_in_base(invariant.trace, spec)]
    text = f"The base {spec.document.base} has the same counterexample to {listed(names)} at these bounds"
    if not names:
        return []
    return wrapped(f"{text}, so the changed rules are not to blame.", width, Style.WARNING)


def _format_all_shortest(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """All shortest counterexamples, if they were asked for: one for each state in which they end."""
    for name, endings in outcome.endings.items():
        yield BLANK
        yield from wrapped(f"{name} has {_describe_endings(endings)}", width, Style.HEADING)
        keys = [name, *(f"{name}-{number}" for number in range(2, len(endings.examples) + 1))]
        rows = [(stored[key], ending) for key, ending in zip(keys, endings.examples, strict=True) if key in stored]
        if endings.states > 1:
            yield from grid([[plain(str(path)), faint(count_text(ending.ways, "traces"))] for path, ending in rows])
        if name in stored and endings.ways > 1:
            yield line("Export them as one graph:", Style.HEADING)
            yield line(f"  {drawing_all(spec, stored[name])}")


def _describe_endings(endings: Endings) -> str:
    """Return a text such as `3 shortest counterexamples up to symmetry. They end in 2 states:`."""
    total_text = f"{count_text(endings.ways, 'shortest counterexamples')} up to symmetry."
    if endings.states == 1:
        return total_text if endings.ways == 1 else f"{total_text} All end in one state."
    saved_text = "" if len(endings.examples) == endings.states else f", of which {len(endings.examples)} are saved"
    return f"{total_text} They end in {endings.states:,} states{saved_text}:"


def _suggest_witness_trace(spec: Spec, reached: Sequence[Trace], stored: Mapping[str, Path]) -> Iterator[Line]:
    """If nothing is violated, point to the longest trace that reaches a witness."""
    saved = [trace for trace in reached if trace.predicate.name in stored]
    if saved:
        longest = max(saved, key=lambda trace: len(trace.steps))
        yield BLANK
        yield line(f"Show a trace that reaches {longest.predicate.name}:", Style.HEADING)
        yield line(f"  {explaining(spec, stored[longest.predicate.name])}")


def _format_stored_files(
    spec: Spec, traces: Sequence[Trace], others: Sequence[Trace], stored: Mapping[str, Path]
) -> Iterator[Line]:
    """Where the traces are stored, and the next commands: show the `others`, or else the printed trace in full; or
    export a page. Commands and paths stay on one line so that they can be copied."""
    if not traces:
        return
    paths = {trace.predicate.name: stored[trace.predicate.name] for trace in traces}
    first_path = next(iter(paths.values()))
    yield BLANK
    yield line("Stored:", Style.HEADING)
    yield from grid(
        [[plain(str(paths[trace.predicate.name])), faint(steps_text(len(trace.steps)))] for trace in traces]
    )
    other_paths = [paths[trace.predicate.name] for trace in others if trace.predicate.name in paths]
    yield line("Show the other traces:" if other_paths else "Show the full state after each step:", Style.HEADING)
    yield from (line(f"  {explaining(spec, path)}") for path in other_paths)
    if not other_paths:
        yield line(f"  {explaining(spec, first_path, full=True)}")
    yield line("Export an interactive page:", Style.HEADING)
    yield line(f"  {exporting(spec, first_path)}")
