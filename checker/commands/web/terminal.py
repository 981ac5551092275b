"""`tidegauge explore` in the terminal: the user, or a script, steps through a spec with one command on each line.

A walk is the initial state and the steps chosen so far. Its `View` has the enabled steps (`choices`), why others are
disabled, and the status (`Standing`) of each property. A lane is the drawing of one participant's state.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import Final

from tidegauge.checker.base.files import write_text
from tidegauge.checker.base.text import (
    BLANK,
    Line,
    Piece,
    Style,
    faint,
    grid,
    line,
    listed,
    plain,
    steps_text,
    wrapped,
)
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.reloading import WatchedDesign
from tidegauge.checker.commands.web.scenario import format_scenario
from tidegauge.checker.commands.web.view import Choice, Standing, View, as_before, broken_here
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace.compact import parse_step
from tidegauge.checker.core.trace.reason import Reason
from tidegauge.checker.core.trace.trace_file import render
from tidegauge.checker.explain.frames import DrawnLane, Timeline, without_diagram
from tidegauge.checker.explain.lanes import Lanes
from tidegauge.checker.explain.story import heading
from tidegauge.checker.spec.wording import checking, explaining, within_and_source
from tidegauge.model.errors import TidegaugeError, UsageError, nearest
from tidegauge.model.language.calls.wording import name_step
from tidegauge.model.language.protocol import Step

MARGIN: Final = "      "
DEEPER: Final = "        "


@dataclass
class Terminal:
    """The current walk and its history. `undone` has the steps that `redo` repeats, and `left` the abandoned walks."""

    explorer: Explorer
    walk: Walk
    width: int
    undone: tuple[int, ...] = ()
    left: list[Walk] = field(default_factory=list)
    has_ended: bool = False
    _view: View = field(init=False)

    def __post_init__(self) -> None:
        self._view = self.explorer.view(self.walk)

    def begin(self) -> Iterator[Line]:
        """Where the walk starts."""
        spec = self.explorer.spec
        yield line(spec_display_name(spec), Style.HEADING)
        yield from wrapped(spec.title, self.width)
        yield from wrapped(within_and_source(spec), self.width, Style.FAINT)
        yield from wrapped("Type a step number, or help.", self.width, Style.FAINT)
        yield BLANK
        yield from Lanes(self._timeline, self.width).legend()
        yield from self._show_state()

    def answer(self, typed: str) -> Iterable[Line]:
        """The output for a line of input. Raises `UsageError` if the line is not valid here, `OutputError` for a file
        that cannot be written."""
        word, _, argument = (part.strip() for part in typed.strip().partition(" "))
        if not word or word.startswith("#"):
            return ()
        if word.isdecimal():
            return self._take_step(
                self._view.choices[_parse_number(typed.strip(), len(self._view.choices), "step") - 1].step
            )
        prefix = "properties" if "promises".startswith(word) else word  # the released name
        matches = [prefix] if prefix in COMMANDS else [name for name in COMMANDS if name.startswith(prefix)]
        if self._is_step_name(word, argument, is_command=len(matches) == 1):
            return self._take_step(parse_step(self.explorer.protocol, typed.strip()))
        if len(matches) != 1:
            raise UsageError(f"unknown command {word!r}", instead="Type the number or name of a step, or help")
        command = COMMANDS[matches[0]]
        if argument and not command.argument:
            raise UsageError(f"{matches[0]} takes no argument")
        return command.answer(self, argument)

    def _is_step_name(self, word: str, argument: str, *, is_command: bool) -> bool:
        """Whether a line is meant as a step, such as `write(leader=A)`, `ask` or `the start of ask`.

        A handler may be named like a command, as in `save for ask`. That line is a step, but `save` alone is not.
        """
        protocol = self.explorer.protocol
        names = {name_step(protocol, step) for step in protocol.steps}
        if is_command:
            return bool(argument) and f"{word} {argument}" in names
        return "(" in word or word in {name.partition(" ")[0] for name in names}

    def follow_save(self, design: WatchedDesign) -> Iterable[Line]:
        """Take every walk over to the design's latest version, and say what was dropped."""
        if design.error:
            return wrapped(design.error, self.width, Style.BAD)
        walk = design.keep_walk(self.explorer, self.walk).walk
        with_undone = design.keep_walk(self.explorer, replace(self.walk, steps=(*self.walk.steps, *self.undone)))
        left = [design.keep_walk(self.explorer, abandoned_walk).walk for abandoned_walk in self.left]
        self._view = design.explorer.view(walk)
        self.explorer = design.explorer
        self.walk = walk
        self.undone = with_undone.walk.steps[len(walk.steps) :]
        self.left = [abandoned_walk for abandoned_walk in left if abandoned_walk.steps]
        notes = [row for note in with_undone.notes for row in wrapped(note, self.width, Style.WARNING)]
        return [*notes, *self._show_state()]

    # Going somewhere

    def _take_step(self, step: Step) -> Iterable[Line]:
        undone: tuple[int, ...] = ()
        if self.undone[:1] == (step.number,):  # the same as a redo
            undone = self.undone[1:]
        return self._switch_to(replace(self.walk, steps=(*self.walk.steps, step.number)), undone)

    def _undo(self, argument: str) -> Iterable[Line]:
        new_length = len(self.walk.steps) - _parse_number(argument or "1", len(self.walk.steps), "step to undo")
        undone = (*self.walk.steps[new_length:], *self.undone)
        return self._switch_to(replace(self.walk, steps=self.walk.steps[:new_length]), undone)

    def _redo(self, argument: str) -> Iterable[Line]:
        count = _parse_number(argument or "1", len(self.undone), "step to redo")
        return self._switch_to(replace(self.walk, steps=(*self.walk.steps, *self.undone[:count])), self.undone[count:])

    def _jump(self, argument: str) -> Iterable[Line]:
        stored_walks = self.explorer.ways()
        if argument not in stored_walks:
            check = f"`{checking(self.explorer.spec)}` stores what it finds"
            what = f"no trace to {argument or 'that'} is stored"
            raise UsageError(what, instead=nearest(argument, stored_walks) if stored_walks else check)
        return self._switch_to(stored_walks[argument])

    def _restart(self, argument: str) -> Iterable[Line]:
        return self._switch_to(Walk(_parse_number(argument, len(self.explorer.protocol.initial), "initial state") - 1))

    def _switch_to(self, walk: Walk, undone: tuple[int, ...] = ()) -> Iterable[Line]:
        """Go to the end of another walk. The current walk is kept unless the other passes through it."""
        # This comes first, so that a disabled step raises its error before the walk has changed.
        self._view = self.explorer.view(walk)
        old = replace(self.walk, steps=(*self.walk.steps, *self.undone))
        new = replace(walk, steps=(*walk.steps, *undone))
        if old.steps and (old.start, old.steps) != (new.start, new.steps[: len(old.steps)]):
            self.left.append(old)
        self.left = [abandoned_walk for abandoned_walk in self.left if abandoned_walk != new]
        self.walk = walk
        self.undone = undone
        return self._show_state()

    # Output

    @property
    def _timeline(self) -> Timeline:
        return without_diagram(self._view.trace, spec_display_name(self.explorer.spec))

    def _show_state(self) -> Iterator[Line]:
        timeline = self._timeline
        last_frame = timeline.frames[-1]
        yield from _format_numbered(last_frame.number, last_frame.sentence, self.width, Style.FAINT)
        # A lane's `cells` are its log records. Lanes without a log, such as the controller's, are printed as text.
        for drawn in last_frame.lanes:
            if drawn.lane.cells is None and (drawn.lane.badges or drawn.lane.facts):
                yield from wrapped(_facts_text(drawn), self.width, margin=MARGIN)
        yield from Lanes(timeline, self.width).rows(last_frame.number, MARGIN)
        yield from grid(
            [[faint(change.path), plain(f"{change.before} -> {change.after}")] for change in last_frame.changes], MARGIN
        )
        yield from self._show_violations()
        yield BLANK
        yield from self._show_choices()

    def _show_violations(self) -> Iterator[Line]:
        for reason, invariants in self._view.broken.items():
            yield from wrapped(f"{broken_here(invariants)}:", self.width, Style.BAD, MARGIN)
            yield from _format_reason(reason, self.width)
        # `seen_at` is an earlier visit to this state. `endless` has the liveness violations that repeating the walk
        # would give.
        if self._view.seen_at is not None and not self._view.endless:
            yield from wrapped(as_before(self._view.seen_at), self.width, Style.FAINT, MARGIN)
        for lasso in self._view.endless:
            yield from wrapped(heading([lasso], spec_display_name(self.explorer.spec)), self.width, Style.BAD, MARGIN)
            yield from wrapped(lasso.ending, self.width, Style.FAINT, DEEPER)
        if cause := self._view._cause:
            yield from wrapped(cause.heading, self.width, Style.WARNING, MARGIN)
            yield from (
                text_line for text in cause.texts for text_line in wrapped(text, self.width, Style.FAINT, DEEPER)
            )

    def _show_choices(self) -> Iterator[Line]:
        for number, choice in enumerate(self._view.choices, start=1):
            yield from _format_numbered(number, _describe_choice(choice), self.width, Style.GOOD)
        if not self._view.choices:
            yield line("No step is enabled.", Style.WARNING)
        for choice in self._view.faults:
            yield from wrapped(f"Model error: {choice.fault}", self.width, Style.BAD)
        initial = len(self.explorer.protocol.initial)
        if initial > 1 and not self.walk.steps:
            text = f"This is initial state {self.walk.start + 1} of {initial:,}; begin N takes another."
            yield from wrapped(text, self.width, Style.FAINT)

    def _show_disabled_steps(self, argument: str) -> Iterator[Line]:
        names = [action_view.action.name for action_view in self._view.actions]
        if argument and argument not in names:
            raise UsageError(f"there is no action {argument!r}", instead=nearest(argument, names))
        for obstacle in self._view.explain_disabled(argument):
            yield from wrapped(obstacle.text, self.width, Style.HEADING)
            yield from wrapped(obstacle.reason, self.width, margin=MARGIN)

    def _show_properties(self, _argument: str) -> Iterable[Line]:
        rows = [(_label_invariant(status), status.predicate.name, "broken") for status in self._view.invariants]
        rows += [(_label_liveness(status), status.predicate.name, "broken") for status in self._view.progress]
        rows += [(_label_witness(status), status.predicate.name, "reached") for status in self._view.witnesses]
        lengths = {name: steps_text(len(walk.steps)) for name, walk in self.explorer.ways().items()}
        jumps = {name: f"jump {name}: {goal} after {lengths[name]}" for _, name, goal in rows if name in lengths}
        return grid([[state, plain(name), faint(jumps.get(name, ""))] for state, name, _ in rows], "")

    def _show_steps(self, _argument: str) -> Iterator[Line]:
        for number, sentence in enumerate(self._view.trace.sentences(), start=1):
            yield from _format_numbered(number, sentence, self.width, Style.FAINT)
        if self.undone:
            yield line(f"redo takes {steps_text(len(self.undone))} more.", Style.FAINT)

    def _list_or_resume_walk(self, argument: str) -> Iterable[Line]:
        if argument:
            return self._switch_to(self.left[_parse_number(argument, len(self.left), "walk") - 1])
        return self._show_abandoned_walks()

    def _show_abandoned_walks(self) -> Iterator[Line]:
        for number, walk in enumerate(self.left, start=1):
            text = f"{steps_text(len(walk.steps))}; the last: {self.explorer.trace_of(walk).sentences()[-1]}"
            yield from _format_numbered(number, text, self.width, Style.GOOD)
        if not self.left:
            yield line("There are no other branches yet: undo, then take a different step.")

    def _show_variables(self, _argument: str) -> Iterable[Line]:
        return grid([[faint(path), plain(value)] for path, value in self._timeline.frames[-1].values], "")

    def _save(self, argument: str) -> Iterable[Line]:
        if not argument:
            raise UsageError("save needs a name", instead="save walk.json")
        path = Path(argument)
        spec = self.explorer.spec
        write_text(path, render(self.explorer.trace_to_save(self.walk), spec))
        return wrapped(f"Saved. Print it with `{explaining(spec, path)}`.", self.width, Style.GOOD)

    def _evaluate(self, argument: str) -> Iterable[Line]:
        """Print the variables at or below a path, each with its name, or else the value of an expression."""
        if not argument:
            raise UsageError("eval needs an expression", instead="eval len(state.quorum.isr)")
        path = re.compile(rf"{re.escape(argument.removeprefix('state.'))}($|[.\[])")
        rows = [[faint(name), plain(value)] for name, value in self._timeline.frames[-1].values if path.match(name)]
        return grid(rows, "") if rows else [line(self.explorer.value(self.walk, argument))]

    def _show_as_scenario(self, argument: str) -> Iterable[Line]:
        if not re.fullmatch(r"[\w-]*", argument, re.ASCII):
            raise UsageError(f"{argument!r} cannot name a scenario", instead="Use only letters, digits, _ and -")
        return map(line, format_scenario(self.explorer, self.walk, argument).splitlines())

    def _help(self, _argument: str) -> Iterator[Line]:
        rows = [
            ("NUMBER", "take the step of that number"),
            ("ACTION(…)", "take a step by name, such as write(leader=A)"),
        ]
        rows += [(f"{name} {command.argument}", command.what) for name, command in COMMANDS.items()]
        yield from grid([[plain(usage), faint(what)] for usage, what in rows], "")
        yield BLANK
        yield from Lanes(self._timeline, self.width).legend()

    def _quit(self, _argument: str) -> Iterable[Line]:
        self.has_ended = True
        return ()


@dataclass(frozen=True, slots=True)
class Command:
    """A command, with the placeholder of its `argument` (empty if it takes none), its help text and its handler."""

    argument: str
    what: str
    answer: Callable[[Terminal, str], Iterable[Line]]


#: The beginning of a name is enough.
COMMANDS: Final = {
    "undo": Command("[N]", "go back one step, or N steps", Terminal._undo),
    "redo": Command("[N]", "repeat steps that were undone", Terminal._redo),
    "why": Command("[ACTION]", "say why actions, or the steps of one, are disabled", Terminal._show_disabled_steps),
    "properties": Command("", "show properties, witnesses and jump targets", Terminal._show_properties),
    "jump": Command("NAME", "load a stored counterexample", Terminal._jump),
    "steps": Command("", "print the trace so far", Terminal._show_steps),
    "walks": Command("[N]", "list abandoned branches, or return to one", Terminal._list_or_resume_walk),
    "begin": Command("N", "start again, in another initial state", Terminal._restart),
    "state": Command("", "every variable with its value", Terminal._show_variables),
    "eval": Command("EXPR", "the value of an expression over state", Terminal._evaluate),
    "scenario": Command("[NAME]", "print the trace as a scenario for the spec", Terminal._show_as_scenario),
    "save": Command("FILE", "save the trace for explain, replay and explore", Terminal._save),
    "help": Command("", "show this help", Terminal._help),
    "quit": Command("", "exit (or Ctrl-D)", Terminal._quit),
}


def converse(terminal: Terminal, typed: Iterable[str], show: Callable[[Iterable[Line]], None], is_script: bool) -> None:
    """Run commands until the input ends, or until `quit`. A script's commands are echoed, and its first error is
    raised; in interactive use, errors are printed. Each line is answered for the design as it is saved by then."""
    design = WatchedDesign(terminal.explorer)
    show(terminal.begin())
    for text in typed:
        if is_script:
            show([line(f"> {text}", Style.HEADING)])
        try:
            is_saved = design.refresh()
            with design.open_version():
                if is_saved:
                    show(terminal.follow_save(design))
                if is_saved and text.strip().isdecimal():
                    show([line("No step was taken, since a save can change their numbers.", Style.WARNING)])
                else:
                    show(terminal.answer(text))
        except TidegaugeError as error:
            if is_script:
                raise
            show(wrapped(error.message, terminal.width, Style.WARNING))
        if terminal.has_ended:
            return


# Parts of the output


def _parse_number(text: str, maximum: int, noun: str) -> int:
    """Parse a number from 1 to `maximum`. Raise `UsageError` for anything else."""
    if text.isdecimal() and 1 <= int(text) <= maximum:
        return int(text)
    raise UsageError(f"{text!r} is not a valid {noun}", instead=f"Choose from 1 to {maximum}" if maximum else "")


def _format_numbered(number: int, text: str, width: int, style: Style) -> Iterator[Line]:
    head, *rest = wrapped(text, width, margin="    ")
    yield Line(((f"{number:2}  ", style), *head.pieces[1:]))
    yield from rest


def _facts_text(drawn: DrawnLane) -> str:
    """A lane without blocks, as text."""
    lane = drawn.lane
    parts = [badge.text for badge in lane.badges]
    parts += [fact.text if fact.name == lane.name else f"{fact.name} {fact.text}" for fact in lane.facts]
    return f"{lane.name}  {', '.join(parts)}"


def _describe_choice(choice: Choice) -> str:
    verbs = (("violates", choice.breaks), ("reaches", choice.reaches))
    effects = ", ".join(f"{verb} {listed(names)}" for verb, names in verbs if names)
    return f"{choice.sentence} ({effects})" if effects else choice.sentence


def _label_invariant(standing: Standing) -> Piece:
    return ("holds", Style.GOOD) if standing.is_true else ("violated", Style.BAD)


def _label_liveness(standing: Standing) -> Piece:
    return ("not pending", Style.GOOD) if standing.is_true else ("pending", Style.WARNING)


def _label_witness(standing: Standing) -> Piece:
    return faint("not reached") if standing.since is None else ("reached", Style.GOOD)


def _describe_values(reason: Reason) -> str:
    """The comparison that is false, or else the values that the condition reads."""
    return reason.comparison or ", ".join(f"{reading.path} = {reading.value}" for reading in reason.readings)


def _format_reason(reason: Reason, width: int) -> Iterator[Line]:
    bindings = f"fails for {reason.bindings_text}" if reason.bindings else ""
    condition = f"{reason.condition} in {reason.where}" if reason.where else ""
    for text in (bindings, condition, _describe_values(reason)):
        yield from wrapped(text, width, Style.FAINT, DEEPER)
