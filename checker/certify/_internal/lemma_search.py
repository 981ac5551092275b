"""A lemma to try after a failed proof: guessed from counterexamples to induction, tested on reachable states, proved.

Nothing here changes a verdict. A lemma takes effect only once it is pasted and proved again.
"""

from __future__ import annotations

import random
import re
import textwrap
from bisect import bisect_left
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from itertools import count, islice
from typing import Any, Final

from tidegauge.checker.certify._internal.lemma_candidates import Candidates
from tidegauge.checker.certify.diagnosis import root_cause
from tidegauge.checker.limits import want_time
from tidegauge.checker.observer import SILENT, Observer
from tidegauge.checker.options import Options
from tidegauge.checker.prove._internal.rounds import prove_as_asked
from tidegauge.checker.prove.induction import Dropped, InductionCertificate, breaks
from tidegauge.checker.prove.suggestion import Suggestion
from tidegauge.checker.search import compiled
from tidegauge.checker.simulate._internal.walks import ground_of
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.protocol_source import MOST_BITS
from tidegauge.checker.verdict import Stopped
from tidegauge.model import language
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language._internal.step_invariants import StepInvariant
from tidegauge.model.language.evaluate import Memo, apply, evaluate
from tidegauge.model.language.expr import Op, walk
from tidegauge.model.language.protocol import PREDICATE_LIMIT, Cell, Predicate, Protocol, State
from tidegauge.model.language.staging import adding

_ROUNDS: Final = 3
#: In each round: cells that lemmas may mention, lemmas that are staged, and those of them that reach the solver.
_MOST_CELLS: Final = 12
_MOST_STAGED: Final = 100
_MOST_TRIED: Final = 16
#: Random walks, and the steps of each, whose states rule out most wrong guesses.
_WALKS: Final = 12
_STEPS: Final = 30
#: The other guesses are compiled, for more walks and a breadth-first search. The user may give another limit of states.
_COMPILED_WALKS: Final = 10_000
_COMPILED_STEPS: Final = 100
_SEARCHED: Final = 300_000
_IMPORTS: Final = ("all_of", "implies", "lemma", "none")


class LemmaSearch:
    """Looks for lemmas with which the `goals` follow from what the `certificate` has proved."""

    def __init__(
        self,
        protocol: Protocol,
        goals: Sequence[Predicate],
        certificate: InductionCertificate,
        options: Options,
        observer: Observer,
    ) -> None:
        self._protocol, self._goals, self._certificate, self._options = protocol, goals, certificate, options
        self._observer = observer
        claims = {each.name: each for each in (*protocol.lemmas, *goals, *protocol.invariants)}
        self._unproved = [each for name, each in claims.items() if name not in certificate.names]
        self._samples = list(dict.fromkeys(_walked(protocol)))
        self._guesses: list[Predicate] = []
        self._bodies: dict[str, str] = {}  # by the name of the guess

    def suggestion(self, spec: Spec, cause: Dropped) -> Suggestion | None:
        """None unless a short lemma that excludes the state of the `cause` is proved."""
        first = self._guessed(cause)
        more, attempt = first, self._certificate
        for _ in range(_ROUNDS):
            if not more:
                break
            attempt = self._proved(self._guesses)
            if self._is_enough(attempt):
                needed = self._fewest([each for each in self._guesses if each.name in attempt.names], self._is_enough)
                return self._worded(spec, needed, "This completes the proof (verified at these bounds).", True)
            again = root_cause(attempt, [*self._protocol.lemmas, *self._guesses], self._goals)
            more = self._guessed(again) if again else []
        if true := [each for each in first if each.name in attempt.names]:
            others = [each for each in self._guesses if each.name in attempt.names and each is not true[0]]
            needed = self._fewest([true[0], *others], lambda found: true[0].name in found.names)
            text = "This is proved and excludes the first state, but it does not complete the proof."
            return self._worded(spec, needed, text, False)
        return None

    def _guessed(self, cause: Dropped) -> list[Predicate]:
        """New guesses that exclude its state, and that no state that was reached violates."""
        if cause.state is None or cause.step is None:
            return []
        cells = list(islice(self._critical(cause, cause.state, cause.step), _MOST_CELLS))
        bodies = Candidates(self._protocol, cells, cause.state, self._samples).bodies()
        staged = map(self._staged, [each for each in bodies if each not in self._bodies.values()][:_MOST_STAGED])
        true = (each for each in staged if each and all(evaluate(each.expr, state) for state in self._samples))
        new = self._unrefuted(list(islice(true, PREDICATE_LIMIT)))[:_MOST_TRIED]
        self._guesses += new
        return new

    def _unrefuted(self, guesses: list[Predicate]) -> list[Predicate]:
        """Each false guess would cost the induction a round. A search finds short runs, and walks find long ones."""
        if not guesses or sum(cell.domain.bits for cell in self._protocol.cells) > MOST_BITS:
            return guesses
        options, observer = self._options, self._observer
        subject = replace(self._protocol, invariants=tuple(guesses), witnesses=(), progress=())
        prepared = compiled(subject, None, options, options.clock(SILENT))
        ground = ground_of(prepared, _COMPILED_STEPS, 1, options)
        walked = ground.walk(_COMPILED_WALKS, deadline=options.deadline, interrupted=observer.interrupted)
        found = prepared.search(replace(options, max_states=options.max_states or _SEARCHED, workers=1)).exploration
        if Stopped.INTERRUPTED in (walked.stopped, found.stopped):
            raise KeyboardInterrupt
        return [each for each, *met in zip(guesses, walked.met, found.first, strict=True) if met == [None, None]]

    def _critical(self, cause: Dropped, state: State, number: int) -> Iterator[Cell]:
        """The cells in which one other value is enough to spoil the counterexample."""
        protocol, step = self._protocol, self._protocol.steps[number]
        claim = next((each for each in (*self._unproved, *self._guesses) if each.name == cause.name), None)

        def is_counterexample(changed: State) -> bool:
            if isinstance(claim, StepInvariant):
                return bool(evaluate(claim.violation(step), changed))
            return breaks(protocol, step, claim, changed)

        exprs = (*step.expressions(), *([claim.expr] if claim else []))
        for at in sorted({node.value for node in walk(exprs) if node.op is Op.READ}):
            want_time()
            cell = protocol.cells[at]
            near = {cell.domain.low, cell.domain.high, state[at] - 1, state[at] + 1}
            others = (code for code in near if code in cell.domain.codes() and code != state[at])
            if not all(is_counterexample((*state[:at], code, *state[at + 1 :])) for code in others):
                yield cell

    def _staged(self, body: str) -> Predicate | None:
        """From the source that would be printed. None if the language refuses it."""
        want_time()
        name = f"guessed_lemma_{len(self._bodies)}_"
        names: dict[str, Any] = {each: getattr(language, each) for each in _IMPORTS}
        try:
            exec(_definition(name, body), names)
            self._bodies[names[name].name] = body
            return adding(self._protocol, [names[name]]).lemma_sources[-1]()
        except (ModelError, SyntaxError):
            return None

    def _proved(self, guesses: Sequence[Predicate]) -> InductionCertificate:
        claims = [*self._unproved, *guesses]
        return prove_as_asked(self._protocol, claims, self._options, self._observer, given=self._certificate)

    def _is_enough(self, attempt: InductionCertificate) -> bool:
        return attempt.in_domains and all(each.name in attempt.names for each in self._goals)

    def _fewest(self, enough: list[Predicate], is_enough: Callable[[InductionCertificate], bool]) -> list[Predicate]:
        """The last of the shortest prefix that is enough is needed; then the same for what comes before it."""
        needed: list[Predicate] = []

        def suffices(length: int) -> bool:
            return bool(length or needed) and is_enough(self._proved([*enough[:length], *needed]))

        while enough and not suffices(0):
            length = bisect_left(range(len(enough)), True, lo=1, key=suffices)
            needed.insert(0, enough[length - 1])
            del enough[length - 1 :]
        return needed

    def _worded(self, spec: Spec, lemmas: Sequence[Predicate], text: str, verified: bool) -> Suggestion:
        taken = {each.name for each in (*self._protocol.lemmas, *self._protocol.properties)}
        numbers = (number for number in count(1) if f"Lemma{number}" not in taken)
        definitions = [_definition(f"lemma_{next(numbers)}", self._bodies[each.name]) for each in lemmas]
        used = [name for name in _IMPORTS if any(re.search(rf"\b{name}\b", each) for each in definitions)]
        source = "\n\n".join((f"from tidegauge.model.language import {', '.join(used)}", *definitions))
        where = 'Save it as lemmas.py, and write own_invariants = "lemmas.py" in the spec:'
        if spec.user_invariants is not None:
            where = f"Add it to {spec.user_invariants.path.name}:"
        return Suggestion(f"{text} {where}", source, verified)


def _definition(name: str, body: str) -> str:
    return f"@lemma\ndef {name}(state):\n{textwrap.indent(f'return {body}', '    ')}"


def _walked(protocol: Protocol) -> Iterator[State]:
    """The states of seeded walks that prefer the actions taken least, so that rare ones get their turn."""
    dice = random.Random(0)
    taken: Counter[str] = Counter()
    steps = [(step, step.enabled) for step in protocol.steps]
    for _ in range(_WALKS):
        state = dice.choice(protocol.initial)
        yield state
        for _ in range(_STEPS):
            want_time()
            memo: Memo = {}
            steps.sort(key=lambda each: (1 + taken[each[0].action]) * dice.random())
            step = next((step for step, guard in steps if evaluate(guard, state, memo)), None)
            if step is None:
                break
            taken[step.action] += 1
            try:
                state = apply(protocol, step, state)
            except ModelFault:
                break
            yield state
