"""The report of `check` on one spec: what happened, the trace and its cause, the scope, and one next step."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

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
from tidegauge.checker._commands.report.one_screen.scope import (
    AT_FIRST,
    conditions,
    is_proof,
    method_text,
    scope_lines,
    slice_lines,
    statistics,
    unchecked,
)
from tidegauge.checker._commands.report.one_screen.scope import stored_unit as stored_unit  # released
from tidegauge.checker._commands.report.one_screen.verdicts import verdict_lines
from tidegauge.checker._commands.report.proofs.caveats import learned_text, objections
from tidegauge.checker._commands.report.suggestion import reduction_suggestions
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.account import RuledOut
from tidegauge.checker._core.results.outcome import PROOF, Endings, InvariantOutcome, Outcome, surprise
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.other_rules import also_in_base
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind, Shown
from tidegauge.checker.spec._internal.guesses import PASTE
from tidegauge.checker.spec._internal.meaning import caveats_of, gloss, scope_text, shown_name
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.wording import (
    bounds_text,
    drawing_all,
    explaining,
    exporting,
    rules_text,
)

STYLE_OF = {Verdict.HOLDS: Style.GOOD, Verdict.VIOLATED: Style.BAD, Verdict.INCONCLUSIVE: Style.WARNING}


def check_report(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, *, _short: bool = False
) -> tuple[Line, ...]:
    """The whole report. `stored` says where the trace of each violated invariant has been stored. `_short` fits a
    verdict on one screen, without timings."""
    spec = outcome._spec or spec
    style = STYLE_OF[outcome.verdict]
    if outcome.explored.stopped is Stopped.SCENARIO:
        from tidegauge.checker._commands.report.one_screen.counterexample import scenario_lines

        first = wrapped(headline(spec, outcome, _with_first=False), width, style)
        return (*first, *labelled("bounds", bounds_text(spec), width), *scenario_lines(spec, outcome, stored, width))
    first = wrapped(_short_headline(spec, outcome) if _short else headline(spec, outcome), width, style)
    return (*first, *below_headline(spec, outcome, stored, width, _short))


def _short_headline(spec: Spec, outcome: Outcome) -> str:
    """That of a proof only names the kinds of caveat, since the verdicts and a list of the caveats follow."""
    if not is_proof(outcome):
        return headline(spec, outcome, _with_first=not (outcome.explored.stopped in AT_FIRST and _traces(outcome)))
    found = outcome._findings(spec)
    kinds = {"an assumption": found.text(CaveatKind.ASSUMES), "fixes for known bugs": found.text(CaveatKind.FIXES)}
    kinds["undeclared restrictions" if found.undeclared else "restrictions"] = " ".join(found.restricted)
    given = listed([kind for kind, text in kinds.items() if text])
    sentences = (
        f"{shown_name(spec)}: HOLDS{given and f', with {given}'}.",
        found.text(CaveatKind.WEAKENED),
        learned_text(outcome._account.learned, None),
        *objections(found.caveats(Shown.HEADLINE)),
    )
    return " ".join(filter(None, sentences))


def below_headline(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, is_short: bool
) -> tuple[Line, ...]:
    """The report without its headline."""
    return (*(_short_body if is_short else _long_body)(spec, outcome, stored, width),)


def _short_body(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """The trace and its cause or the failed proof, then the other verdicts, their scope, and one next step."""
    traces = _traces(outcome)
    failure, advice = _failed_proof(outcome, width)
    if traces:
        from tidegauge.checker._commands.report.one_screen import counterexample

        yield from counterexample.failure_lines(spec, traces, width)
        failure = [BLANK, *counterexample.counterexample_lines(spec, traces, width), *_base_lines(spec, outcome, width)]
        advice = [*counterexample.command_lines(spec, traces, stored, width)]
    elif found := _found_lemmas(outcome, width):
        advice = found
    yield from failure
    for part in ([*_verdicts(spec, outcome, width)], [*scope_lines(spec, outcome, width)]):
        if part:
            yield from (BLANK, *part)
    if spec.code and not traces:
        yield from reduction_suggestions(outcome.reductions, width)
    yield from (*_analyses(outcome, width), *_endings(spec, outcome, stored, width), *advice)
    if not (traces or advice or is_proof(outcome)):
        yield from _witnesses(spec, outcome.reached, stored)


def _verdicts(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """The result of each property, unless it is the only violated one, or that violation has left it unchecked."""
    if outcome.verdict is Verdict.HOLDS and not outcome.sought:
        yield from verdict_lines(spec, outcome, width)
        return
    violated = [each for each in outcome.invariants if each.trace]
    shown = [each for each in outcome.invariants if each not in unchecked(outcome)]
    # A violation is plainly unexpected, unless the spec expects one of another length.
    expected = {name: each for name, each in spec.expect.items() if each.steps is not None or not violated}
    spec = replace(spec, expect=expected)
    if len(violated) == 1 and not (violated[0].trap or surprise(spec, violated[0])):
        shown.remove(violated[0])
    glosses = {each.trace.predicate.name: gloss(spec, each.trace.predicate) for each in violated if each.trace}
    yield from found_lines(spec, replace(outcome, invariants=(*shown,)), width, _glosses=glosses)


def _long_body(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """What `--verbose` prints: all conditions and statistics, each verdict, and the trace with every variable."""
    yield BLANK
    yield from model_lines(spec, width, _of=outcome)
    yield from labelled("method", method_text(outcome), width)
    yield from slice_lines(outcome, width)
    yield from statistics(outcome, width, with_time=True)
    if spec.code:
        yield from reduction_suggestions(outcome.reductions, width)
    yield from (BLANK, *found_lines(spec, outcome, width))
    for part in _failed_proof(outcome, width):
        yield from part
    yield from _analyses(outcome, width)
    yield from story_lines(spec, outcome, stored, width)
    yield from _endings(spec, outcome, stored, width)
    yield from _found_lemmas(outcome, width)


def _found_lemmas(outcome: Outcome, width: int) -> list[Line]:
    """The guessed or learned lemmas, as Python."""
    if source := outcome._account.guesses:
        return [BLANK, *wrapped(PASTE, width), BLANK, *map(line, source.splitlines())]
    if learned := outcome._account.suggestion:
        return [BLANK, *wrapped(learned.text, width), BLANK, *map(line, learned.declaration.splitlines())]
    return []


def _failed_proof(outcome: Outcome, width: int) -> tuple[list[Line], list[Line]]:
    """Why induction failed, if it did, and then what is ruled out and what to do next."""
    account = outcome._account
    ruled_out = [*_ruled_out(account.ruled_out, width)]
    is_reviewed = account.is_reviewed and account.failure
    if not (is_reviewed or account.counterexample):
        return [], ruled_out
    from tidegauge.checker._commands.report.proofs.induction import induction_lines, review_lines

    if is_reviewed:
        *review, advice = account.to_write
        return [BLANK, *review_lines(review, width)], [*ruled_out, BLANK, *review_lines([advice], width)]
    lines = [*induction_lines(account.counterexample, width)]
    if account.to_write:
        lines.append(BLANK)
    for text in account.to_write:
        lines += wrapped(text.strip(), width, margin="  " if text.startswith(" ") else "")
    advice = "If the first state is unreachable, add a lemma that excludes it."
    if account.false_lemmas:
        advice = "Kafka's lemmas do not fit this design. Write your own, or try --method search at smaller bounds."
    return lines, [*ruled_out, BLANK, *wrapped(advice, width)]


def _ruled_out(found: RuledOut | None, width: int) -> Iterator[Line]:
    if found:
        yield from (BLANK, *wrapped(found.text, width))
    if found and found.spec:
        yield from wrapped(
            "Every edited action, a crash and an election run there. To gate on that size alone, put these lines in "
            "the spec, in place of its bounds:",
            width,
        )
        yield from (BLANK, *(line(f"  {each}") for each in found.spec.splitlines()))


def _analyses(outcome: Outcome, width: int) -> Iterator[Line]:
    if outcome.coverage or outcome.threats:
        from tidegauge.checker._commands.report.coverage import coverage_report, threats_report

        yield from coverage_report(outcome, width)
        yield from threats_report(outcome, width)


def headline(spec: Spec, outcome: Outcome, *, _with_first: bool = True) -> str:
    """The verdict in a sentence or two."""
    fallen = [found for found in outcome.invariants if found.verdict is Verdict.VIOLATED]
    reasons = " ".join(e.text for e in outcome.reasons if _with_first or e.stopped not in AT_FIRST)
    sought = _sought_in_words(outcome)
    match outcome.verdict:
        case Verdict.VIOLATED if fallen:
            return " ".join(
                filter(None, (f"{shown_name(spec)}: VIOLATED. {violations_text(fallen)}.", sought, reasons))
            )
        case Verdict.VIOLATED if outcome.explored.stopped is Stopped.SCENARIO:
            return f"{shown_name(spec)}: FAILED in a scenario, so no property was checked."
        case Verdict.VIOLATED:
            gap = ". " if outcome.invariants else ""
            never = f"{shown_name(spec)}: NEVER REACHED{gap}{sought}"
            return " ".join(filter(None, (never, outcome._findings(spec).caveat, reasons)))
        case Verdict.INCONCLUSIVE:
            return f"{shown_name(spec)}: INCONCLUSIVE. {reasons} {outcome._account.failure}".rstrip()
        case Verdict.HOLDS if not outcome.invariants:
            return f"{shown_name(spec)}: REACHED{sought}"
        case Verdict.HOLDS:
            holds = f"{shown_name(spec)}: HOLDS. {_holds(outcome.invariants)}."
            return " ".join(filter(None, (holds, sought, _caveats(spec, outcome))))


def _caveats(spec: Spec, outcome: Outcome) -> str:
    size = None if outcome._account.guesses else spec  # guesses may hold for all sizes
    found = outcome._findings(spec)
    learned = learned_text(outcome._account.learned, size)
    return " ".join(filter(None, (found.caveat, learned, *objections(found.caveats(Shown.HEADLINE)))))


def _holds(found: Sequence[InvariantOutcome]) -> str:
    """`LeaderInIsr holds in every reachable state, AskingEnds whatever happens`."""
    kinds: dict[str, list[str]] = {}
    for each in sorted(found, key=lambda each: each.is_about_runs):
        everywhere = "in every behaviour" if each.is_about_runs else "in every reachable state"
        kinds.setdefault(scope_text(each._bounds) or everywhere, []).append(each.name)
    return ", and ".join(f"{listed(names)} {agreeing(len(names), 'hold')} {where}" for where, names in kinds.items())


def _sought_in_words(outcome: Outcome) -> str:
    """`x == 2 is reached in 3 steps. x == 4 is true in none of 1,200 states.`; of one question alone, what follows the
    verdict."""
    answers = {name: outcome.witnesses.get(name) for name in outcome.sought}
    lengths = {name: steps for name, steps in answers.items() if steps is not None}
    everywhere = count_text(outcome.explored.distinct, stored_unit(outcome))
    if len(outcome.sought) == 1 and not outcome.invariants:
        return f" in {steps_text(*lengths.values())}." if lengths else f", in all {everywhere}."
    reached = [f"{name} is reached in {steps_text(steps)}." for name, steps in lengths.items()]
    text = " ".join((*reached, *(f"{name} is true in none of {everywhere}." for name in outcome.unreachable)))
    return text if outcome.invariants or not text else f". {text}"


def violations_text(fallen: Sequence[InvariantOutcome]) -> str:
    """`WeakIsr and StrongIsr are violated in 10 steps, LeaderInIsr is violated in 12`."""
    lengths = sorted({found.steps or 0 for found in fallen})
    parts = []
    for position, length in enumerate(lengths):
        names = [found.name for found in fallen if (found.steps or 0) == length]
        steps = str(length) if position else steps_text(length)
        parts.append(f"{listed(names)} {agreeing(len(names), 'are')} violated in {steps}")
    return ", ".join(parts)


def model_lines(spec: Spec, width: int, *, _without: Sequence[str] = (), _of: Outcome | None = None) -> Iterator[Line]:
    """What is checked: rules, bounds, notes."""
    yield from labelled("rules", spec.title, width)
    yield from labelled("source", spec.source, width)
    yield from labelled("built on" if spec.built_on else "changed", rules_text(spec), width)
    found = _of._findings(spec) if _of else Findings((*caveats_of(spec),))
    yield from conditions(spec, _of, found, width, ("fixes", *_without))


def found_lines(
    spec: Spec, outcome: Outcome, width: int, *, _glosses: Mapping[str, str] | None = None
) -> Iterator[Line]:
    """The result of each property and each query, beside its name, or below it if names are long."""
    rows = [_invariant_row(spec, found, stored_unit(outcome)) for found in outcome.invariants]
    rows += [_sought_row(outcome, name) for name in outcome.sought]
    titles = {name: f"{name} ({text})" for name, text in (_glosses or {}).items() if text}
    lines = grid([[plain(titles.get(name, name)), *found] for (name, _), *found in rows])
    holding = (each.name for each in outcome.invariants if each.verdict is Verdict.HOLDS)
    skips = {name: outcome._findings(spec).text(CaveatKind.SKIPS, name=name) for name in holding}
    skips |= {each.name: " ".join(each._provisos) for each in outcome.invariants if each._provisos}
    limits = outcome._findings(spec).text(CaveatKind.IN_FLIGHT)
    shown = spec.stated_bounds()
    scopes = {each.name: scope_text(each._bounds) for each in outcome.invariants if dict(each._bounds) != shown}
    for ((name, _), *found), whole in zip(rows, lines, strict=True):
        if len(whole.text) <= width:
            yield whole
        else:
            yield from wrapped(titles.get(name, name), width, margin="  ")
            yield from grid([found], margin="    ")
        yield from wrapped(scopes.get(name, ""), width, Style.FAINT, "    ")
        yield from wrapped(f"with {limits}" if limits and name in skips else "", width, Style.FAINT, "    ")
        yield from wrapped(skips.get(name, ""), width, Style.WARNING, "    ")


def _sought_row(outcome: Outcome, name: str) -> list[Piece]:
    steps = outcome.witnesses.get(name)
    if steps is not None:
        return [plain(name), (f"reached in {steps_text(steps)}", Style.GOOD)]
    if name in outcome.unreachable:
        return [
            plain(name),
            (f"never, in all {count_text(outcome.explored.distinct, stored_unit(outcome))}", Style.BAD),
        ]
    return [plain(name), ("inconclusive: not reached so far", Style.WARNING)]


def _invariant_row(spec: Spec, found: InvariantOutcome, unit: str) -> list[Piece]:
    confined = _confined(found.trap, unit) if found.trap else ""
    words = {
        Verdict.HOLDS: f"holds; {found.remark}" if found.remark else "holds",
        Verdict.VIOLATED: f"violated in {steps_text(found.steps or 0)}{confined}",
        Verdict.INCONCLUSIVE: f"inconclusive: {found.remark or 'no violation found so far'}",
    }
    row = [plain(found.name), (words[found.verdict], STYLE_OF[found.verdict])]
    if found.unexercised:
        row[1] = (found.unexercised.text, Style.WARNING)
    if found.verdict is Verdict.INCONCLUSIVE and found._bounds:
        row[1] = ("inconclusive for all sizes", Style.WARNING)
    elif found.verdict is Verdict.INCONCLUSIVE and spec.method == SIZELESS:
        row[1] = ("inconclusive", Style.WARNING)
    elif found.method == PROOF:
        scope = "" if found.unexercised else f" {scope_text(found._bounds).partition(' (')[0] or 'within bounds'}"
        row[1] = (row[1][0].replace("holds", f"holds, proved{scope}", 1), row[1][1])
    expected = surprise(spec, found)
    return [*row, (f"the spec expects: {expected}", Style.WARNING)] if expected else row


def _confined(trap: int, unit: str) -> str:
    return ", ending in a trap state" if trap == 1 else f", then trapped in {count_text(trap, unit)}"


def story_lines(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """The shortest trace, and where it and the others are stored."""
    fallen = [found.trace for found in outcome.invariants if found.trace]
    traces = _traces(outcome)
    if not traces:
        yield from _witnesses(spec, outcome.reached, stored)
        return
    from tidegauge.checker._explain.lanes import tell_in_full  # usually there is no trace, so start-up is faster
    from tidegauge.checker._explain.story import Telling, same_story

    alike = fallen or traces
    together = [replace(trace, _spec=spec) for trace in traces if trace in alike and same_story(trace, traces[0])]
    yield BLANK
    yield from tell_in_full(together, shown_name(spec), telling=Telling(width))
    if same := _base_lines(spec, outcome, width):
        yield from (BLANK, *same)
    others = [trace for trace in traces if trace not in together]
    yield from _files(spec, [trace for trace in traces if trace.predicate.name in stored], others, stored)


def _traces(outcome: Outcome) -> list[Trace]:
    """The counterexamples, the shortest first, and then the traces of queries."""
    fallen = [found.trace for found in outcome.invariants if found.trace]
    sought = [trace for trace in outcome.reached if trace.predicate.name in outcome.sought]
    return [trace for some in (fallen, sought) for trace in sorted(some, key=lambda trace: len(trace.steps))]


def _base_lines(spec: Spec, outcome: Outcome, width: int) -> list[Line]:
    names = [found.name for found in outcome.invariants if also_in_base(found.trace, spec)]
    same = f"The base {spec.document.base} has the same counterexample to {listed(names)} at these bounds"
    if not names:
        return []
    return wrapped(f"{same}, so the changed rules are not to blame.", width, Style.WARNING)


def _endings(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """All shortest counterexamples, if they were asked for: one for each state in which they end."""
    for name, found in outcome.endings.items():
        yield BLANK
        yield from wrapped(f"{name} has {_how_many(found)}", width, Style.HEADING)
        keys = [name, *(f"{name}-{place}" for place in range(2, len(found.examples) + 1))]
        rows = [(stored[key], ending) for key, ending in zip(keys, found.examples, strict=True) if key in stored]
        if found.states > 1:
            yield from grid([[plain(str(path)), faint(count_text(ending.ways, "traces"))] for path, ending in rows])
        if name in stored and found.ways > 1:
            yield line("Export them as one graph:", Style.HEADING)
            yield line(f"  {drawing_all(spec, stored[name])}")


def _how_many(found: Endings) -> str:
    """`3 shortest counterexamples that differ in more than names. They end in 2 states:`"""
    what = f"{count_text(found.ways, 'shortest counterexamples')} up to symmetry."
    if found.states == 1:
        return what if found.ways == 1 else f"{what} All end in one state."
    some = "" if len(found.examples) == found.states else f", of which {len(found.examples)} are saved"
    return f"{what} They end in {found.states:,} states{some}:"


def _witnesses(spec: Spec, reached: Sequence[Trace], stored: Mapping[str, Path]) -> Iterator[Line]:
    """If nothing is violated, point to the longest trace that reaches a witness."""
    saved = [trace for trace in reached if trace.predicate.name in stored]
    if saved:
        longest = max(saved, key=lambda trace: len(trace.steps))
        yield BLANK
        yield line(f"Show a trace that reaches {longest.predicate.name}:", Style.HEADING)
        yield line(f"  {explaining(spec, stored[longest.predicate.name])}")


def _files(spec: Spec, traces: Sequence[Trace], others: Sequence[Trace], stored: Mapping[str, Path]) -> Iterator[Line]:
    """Where the traces are stored, and the next commands: show the `others`, or else the printed trace in full; or
    export a page. Commands and paths stay on one line so that they can be copied."""
    if not traces:
        return
    paths = {trace.predicate.name: stored[trace.predicate.name] for trace in traces}
    first = next(iter(paths.values()))
    yield BLANK
    yield line("Stored:", Style.HEADING)
    yield from grid([[plain(str(paths[t.predicate.name])), faint(steps_text(len(t.steps)))] for t in traces])
    other_paths = [paths[trace.predicate.name] for trace in others if trace.predicate.name in paths]
    yield line("Show the other traces:" if other_paths else "Show the full state after each step:", Style.HEADING)
    yield from (line(f"  {explaining(spec, path)}") for path in other_paths)
    if not other_paths:
        yield line(f"  {explaining(spec, first, full=True)}")
    yield line("Export an interactive page:", Style.HEADING)
    yield line(f"  {exporting(spec, first)}")
