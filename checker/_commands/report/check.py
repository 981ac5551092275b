"""The report of `check` on one spec: the verdict, then what it rests on, then the shortest counterexample."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from pathlib import Path

from tidegauge.checker._base.sliced import flags_text, only_smaller_text
from tidegauge.checker._base.text import (
    BLANK,
    LABEL_WIDTH,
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
    rate_text,
    seconds_text,
    steps_text,
    wrapped,
)
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._commands.report.one_screen.verdicts import verdict_lines
from tidegauge.checker._commands.report.proofs.caveats import learned_text, objections
from tidegauge.checker._commands.report.reductions import reduction_summary
from tidegauge.checker._commands.report.suggestion import reduction_suggestions
from tidegauge.checker._core.restrictions.design import Findings
from tidegauge.checker._core.results.account import LAST, RuledOut
from tidegauge.checker._core.results.outcome import PROOF, Endings, InvariantOutcome, Outcome, surprise
from tidegauge.checker._core.trace import Trace
from tidegauge.checker._explain.other_rules import also_in_base
from tidegauge.checker.options import QUICK, SEARCH
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import CaveatKind, Shown
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import PASTE
from tidegauge.checker.spec._internal.meaning import caveats_of, gloss, scope_text, shown_name
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.checker.spec.shipped import shipped_specs
from tidegauge.checker.spec.wording import (
    bounds_text,
    drawing_all,
    explaining,
    exporting,
    rules_of,
    rules_text,
)

STYLE_OF = {Verdict.HOLDS: Style.GOOD, Verdict.VIOLATED: Style.BAD, Verdict.INCONCLUSIVE: Style.WARNING}
_AT_FIRST = (Stopped.FIRST_FOUND, Stopped.REFUTED, Stopped.SCENARIO)


def check_report(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, *, _short: bool = False
) -> tuple[Line, ...]:
    """The whole report. `stored` says where the trace of each violated invariant has been stored. `_short` fits a
    verdict on one screen, without timings."""
    spec = outcome._spec or spec
    has_failed = outcome.explored.stopped is Stopped.SCENARIO
    first = wrapped(headline(spec, outcome, _with_first=not has_failed), width, STYLE_OF[outcome.verdict])
    if has_failed:
        from tidegauge.checker._commands.report.one_screen.counterexample import scenario_lines

        return (*first, *labelled("bounds", bounds_text(spec), width), *scenario_lines(spec, outcome, stored, width))
    if _short and (outcome.is_answered or any(found.trace for found in outcome.invariants)):
        return tuple(_one_screen(spec, outcome, stored, width))
    is_proof = any(found.method == PROOF for found in outcome.invariants) and not outcome.sought
    if _short and is_proof and outcome.verdict is Verdict.HOLDS:
        lines = tuple(_proof(spec, outcome, width))
        return tuple(each for each in lines if each != BLANK or len(lines) <= 15 or outcome.coverage or outcome.threats)
    return (*first, *_below_headline(spec, outcome, stored, width, _short))


def _proof(spec: Spec, outcome: Outcome, width: int) -> Iterator[Line]:
    """The headline says which kinds of caveat there are, and one list has them."""
    found = outcome._findings(spec)
    kinds = {"an assumption": found.text(CaveatKind.ASSUMES), "fixes for known bugs": found.text(CaveatKind.FIXES)}
    kinds["undeclared restrictions" if found.undeclared else "restrictions"] = " ".join(found.restricted)
    given = listed([kind for kind, text in kinds.items() if text])
    rest = (
        found.text(CaveatKind.WEAKENED),
        learned_text(outcome._account.learned, None),
        *objections(found.caveats(Shown.HEADLINE)),
    )
    head = (f"{shown_name(spec)}: HOLDS{given and f', with {given}'}.", *rest)
    yield from (*wrapped(" ".join(filter(None, head)), width, Style.GOOD), BLANK)
    listing = labelled("changed", rules_of(spec.changed_features) if spec.name == spec.document.name else "", width)
    listing += (*_conditions(spec, outcome, width, ("bounds",), with_fixes=True), *_idleness(outcome, width))
    listing += labelled("recovery", " ".join(text for each in outcome.invariants for text in each._provisos), width)
    for name, bounds in outcome._account.sliced.only_smaller.items() if outcome._account.sliced else ():
        listing += labelled("warning", only_smaller_text(name, bounds), width, Style.WARNING)
    yield from (*listing, BLANK) if listing else ()
    yield from (*verdict_lines(spec, outcome, width, with_provisos=False), *_analyses(outcome, width))
    if source := outcome._account.guesses:
        yield from (BLANK, *wrapped(PASTE, width), BLANK, *map(line, source.splitlines()))


def _one_screen(spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int) -> Iterator[Line]:
    """The verdict, the trace and whatever qualifies them. The cause and the next command come last."""
    from tidegauge.checker._commands.report.one_screen.counterexample import command_lines, counterexample_lines
    from tidegauge.checker._explain.cause import cause_of

    traces, account, is_first = _traces(outcome), outcome._account, outcome.explored.stopped in _AT_FIRST
    cause = cause_of(replace(traces[0], _spec=spec)) if traces[0].is_about_runs else None
    edit = f" {cause.heading}." if cause and cause.steps else ""
    yield from wrapped(headline(spec, outcome, _with_first=not is_first) + edit, width, STYLE_OF[outcome.verdict])
    is_changed = bool(spec.changed_features) or spec.path is None or spec.path.resolve() not in shipped_specs().values()
    is_partial = outcome.method in (QUICK, SIZELESS) or account.replayed == LAST or bool(account.sliced)
    bounds = labelled("bounds", bounds_text(spec), width)
    method = labelled("method", _method(outcome), width) if is_partial else []
    early, late = (method, []) if len(bounds) + len(method) <= 3 else ([], method)
    yield from (*bounds, *early, BLANK)
    rest = [BLANK, *late, *labelled("rules", spec.title + (spec.source and f" ({spec.source})"), width)]
    rest += labelled("built on" if spec.built_on else "changed", rules_text(spec) if is_changed else "", width)
    # What a model leaves out or assumes only qualifies a property that holds.
    holds = any(found.verdict is Verdict.HOLDS for found in outcome.invariants)
    rest += _conditions(spec, outcome, width, ("bounds",) if holds else ("bounds", "merges", "assumes"), holds)
    rest += _slices(outcome, width, with_count=False)
    if any(found.verdict is Verdict.INCONCLUSIVE for found in outcome.invariants):
        stopped = labelled("stopped", "at the first counterexample", width)
        rest += stopped if is_first else _explored(outcome, width) if outcome.explored.distinct else ()
    rest += _symmetry(outcome, width) if outcome.symmetry.notes else ()
    rest += (*_idleness(outcome, width), *_analyses(outcome, width), *_endings(spec, outcome, stored, width))
    glosses = {each.name: gloss(spec, each) for each in traces[0].protocol.invariants}
    rest += (BLANK, *found_lines(spec, outcome, width, _glosses=glosses))
    yield from counterexample_lines(spec, traces, width, rest)
    yield from _base_lines(spec, outcome, width) if is_changed else ()
    yield from command_lines(spec, traces, stored, width)


def _below_headline(
    spec: Spec, outcome: Outcome, stored: Mapping[str, Path], width: int, short: bool
) -> Iterator[Line]:
    holds = short and outcome.verdict is Verdict.HOLDS and not outcome.sought
    yield BLANK
    yield from model_lines(spec, width, _without=("assumes", "bounds") if holds else (), _of=outcome)
    yield from labelled("method", _method(outcome), width)
    yield from _slices(outcome, width)
    if outcome.method != SEARCH and not outcome.explored.distinct:
        yield from labelled("time", "" if short else _phases(outcome), width)
    else:
        yield from _explored(outcome, width)
        yield from labelled("time", "" if short else _time(outcome), width)
        yield from _symmetry(outcome, width)
    yield from reduction_summary(outcome.reductions, width)
    yield from _liveliness(outcome, width)
    if spec.code:
        yield from reduction_suggestions(outcome.reductions, width)
    yield BLANK
    yield from (verdict_lines if holds else found_lines)(spec, outcome, width)
    if outcome._account.is_reviewed and outcome._account.failure:
        from tidegauge.checker._commands.report.proofs.induction import review_lines

        yield from (BLANK, *review_lines(outcome._account.to_write, width))
    elif outcome._account.counterexample:
        from tidegauge.checker._commands.report.proofs.induction import induction_lines

        yield from (*induction_lines(outcome._account.counterexample, width), BLANK)
        for text in outcome._account.to_write:
            yield from wrapped(text.strip(), width, margin="  " if text.startswith(" ") else "")
        add = "If the first state is unreachable, add a lemma that excludes it."
        search = "Kafka's lemmas do not fit this design. Write your own, or try --method search at smaller bounds."
        yield from wrapped(search if outcome._account.false_lemmas else add, width)
    yield from _ruled_out(outcome._account.ruled_out, width)
    yield from _analyses(outcome, width)
    yield from story_lines(spec, outcome, stored, width)
    yield from _endings(spec, outcome, stored, width)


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
    reasons = " ".join(e.text for e in outcome.reasons if _with_first or e.stopped not in _AT_FIRST)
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
    found, learned = outcome._findings(spec), learned_text(outcome._account.learned, spec)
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
    lengths = {name: steps for name in outcome.sought if (steps := outcome.witnesses.get(name)) is not None}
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
    yield from _conditions(spec, _of, width, _without)


def _conditions(
    spec: Spec, outcome: Outcome | None, width: int, without: Sequence[str] = (), with_fixes: bool = False
) -> Iterator[Line]:
    found = outcome._findings(spec) if outcome else Findings((*caveats_of(spec),))
    rows = [("assumes", found.text(CaveatKind.ASSUMES)), ("fixes", found.text(CaveatKind.FIXES) if with_fixes else "")]
    rows += [("merges", found.text(CaveatKind.MERGES)), ("bounds", bounds_text(spec))]
    rows += [("warning", found.text(Shown.WARNING)), ("starts from", traits_of(spec.protocol_source).initial_text())]
    warnings = " ".join(found.code_warnings)
    rows += [("notes", " ".join(spec.notes.split())), ("warning", warnings), ("custom code", found.intended)]
    rows += [("sizes", found.text(CaveatKind.SIZES))]
    if outcome and outcome._scenarios:
        rows += [("scenarios", f"{listed([each.name for each in outcome._scenarios])} passed")]
    for label, text in (each for each in rows if each[0] not in without):
        yield from labelled(label, text, width, Style.WARNING if label == "warning" else Style.PLAIN)


def _method(outcome: Outcome) -> str:
    """Empty for the complete search, which is the default."""
    if outcome.method == SEARCH:
        return ""
    if outcome._account.replayed == LAST or (outcome._account.replayed and outcome.method != SIZELESS):
        return f"replay of {outcome._account.replayed}: a shorter trace may exist"
    if outcome.method == SIZELESS:
        if any(found.trace for found in outcome.invariants):
            return f"{SIZELESS}: growing bounds; a shorter trace may exist"
        return f"{SIZELESS}: growing bounds, and induction"
    if outcome.method == QUICK and any(found.trace and not found.is_about_runs for found in outcome.invariants):
        is_known = all(found.method != QUICK for found in outcome.invariants)
        return f"{QUICK}: " + ("the trace is a shortest one" if is_known else "a shorter trace may exist")
    if any(found.method == QUICK for found in outcome.invariants):
        return f"{outcome.method}: a shorter trace may exist"
    proved = sum(found.method == PROOF for found in outcome.invariants)
    text = f"{outcome.method}: {proved} of {len(outcome.invariants)} proved by induction"
    if outcome._account.learned:
        text += " with learned lemmas"
    if not outcome.explored.distinct and outcome.explored.stopped is Stopped.SETTLED:
        text += ", and nothing left to search" + (
            "; witnesses are reached by replayed traces" if outcome.reached else ""
        )
    return text if outcome.explored.complete else f"{text}. Only actions with custom code are tested for being enabled."


def _slices(outcome: Outcome, width: int, with_count: bool = True) -> Iterator[Line]:
    if (sliced := outcome._account.sliced) is None:
        return
    text = f"{count_text(sliced.states, 'states')}, by width search"
    if sliced.found_at:
        text += f". The trace was found with {flags_text(sliced.found_at)}, and replayed at the bounds above."
    yield from labelled("sampled", text if sliced.slices and (with_count or sliced.found_at) else "", width)
    for name, bounds in sliced.only_smaller.items():
        yield from labelled("warning", only_smaller_text(name, bounds), width, Style.WARNING)


def _explored(outcome: Outcome, width: int) -> Iterator[Line]:
    explored, unit = outcome.explored, stored_unit(outcome)
    is_done = outcome.is_answered or explored.stopped is Stopped.SETTLED
    extent = "complete" if explored.complete else "stopped at the target" if is_done else "not complete"
    stored, successors = count_text(explored.distinct, unit), count_text(explored.generated, "successors")
    counts = f"{stored}, {successors}, depth {explored.depth}: {extent}"
    yield from labelled("explored", counts, width)


def _time(outcome: Outcome) -> str:
    """`0.30 s of search, 905,000 states a second; 2.70 s in all (staging 0.19 s, …)`."""
    explored = outcome.explored
    rate = f"{rate_text(explored.states_per_second)} states a second"
    search = f"{seconds_text(explored.seconds)} of search, {rate}"
    return f"{search}; {_phases(outcome)}" if outcome.phases else search


def _phases(outcome: Outcome) -> str:
    each = ", ".join(f"{name} {seconds_text(spent)}" for name, spent in outcome.phases.items())
    return f"{seconds_text(sum(outcome.phases.values()))} in all ({each})" if each else ""


def stored_unit(outcome: Outcome) -> str:
    """What one stored state represents."""
    if outcome.is_reduced:
        return "reduced states"
    return "states up to symmetry" if outcome.symmetry.order > 1 else "states"


def _symmetry(outcome: Outcome, width: int) -> Iterator[Line]:
    used = outcome.symmetry
    if used.order > 1:
        what = f"{used.group}, proved: each stored state represents up to {used.order:,} states"
        what = f"{used.group}, proved" if outcome.is_reduced else what
    else:
        what = "none"
    yield from labelled("symmetry", what, width)
    for note in used.notes:
        for text in note.splitlines():
            yield line(text, Style.FAINT, " " * (LABEL_WIDTH + 2))


def _liveliness(outcome: Outcome, width: int) -> Iterator[Line]:
    """Whether anything happened at all: witnesses, and actions that were never enabled."""
    witnesses = {name: steps for name, steps in outcome.witnesses.items() if name not in outcome.sought}
    reached = [f"{name} in {steps_text(steps)}" for name, steps in witnesses.items() if steps is not None]
    if reached:
        yield from labelled("reached", ", ".join(reached), width)
    yield from _idleness(outcome, width)


def _idleness(outcome: Outcome, width: int) -> Iterator[Line]:
    if missed := [name for name, steps in outcome.witnesses.items() if steps is None and name not in outcome.sought]:
        yield from labelled("not reached", ", ".join(missed), width, Style.WARNING)
    lacking = dict.fromkeys(found.unexercised.situation for found in outcome.invariants if found.unexercised)
    yield from labelled("never true", " ".join(lacking), width, Style.WARNING)
    yield from labelled("not enabled", ", ".join(outcome.never_enabled), width, Style.WARNING)
    yield from labelled("not seen", ", ".join(outcome._unseen), width, Style.WARNING)
    if outcome.fault is not None:
        yield from labelled("model error", str(outcome.fault), width, Style.WARNING)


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
    shown = spec.stated_bounds()
    scopes = {each.name: scope_text(each._bounds) for each in outcome.invariants if dict(each._bounds) != shown}
    for ((name, _), *found), whole in zip(rows, lines, strict=True):
        if len(whole.text) <= width:
            yield whole
        else:
            yield from wrapped(titles.get(name, name), width, margin="  ")
            yield from grid([found], margin="    ")
        yield from wrapped(scopes.get(name, ""), width, Style.FAINT, "    ")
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
    return wrapped(f"{same}, so the changed rules are not to blame.", width, Style.WARNING) if names else []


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
