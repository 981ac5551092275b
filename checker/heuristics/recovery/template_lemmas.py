"""Guesses lemmas for a proof of recovery from the templates that the proof of safety uses too.

A broker that stops sending a message again must be right to stop. Safety needs no such lemma, and the learner's cubes
state it for one slot and one number at a time. A template's clause covers them all at once.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

import numpy as np

from tidegauge.checker.core.prove.guesses import Guess, LemmaTemplate
from tidegauge.checker.heuristics.learn.atoms import BASE_COST
from tidegauge.checker.heuristics.learn.batch_circuit import Array, count_true, pack_states
from tidegauge.checker.heuristics.learn.guesses import TemplateGuesses
from tidegauge.checker.heuristics.learn.proof_search import ProofSearch
from tidegauge.checker.heuristics.learn.transition_system import Lemma
from tidegauge.model.language.expr import negate

#: A clause with one more literal is preferred only if it excludes this many times as many states.
_GAIN_PER_LITERAL: Final = 1.11


class TemplateLemmas:
    """Adds clauses of templates to the candidates of a search, and removes those that have no proof."""

    def __init__(self, search: ProofSearch, templates: Sequence[LemmaTemplate]) -> None:
        self._system = search.system
        self._graph = search.graph
        samples = np.hstack(
            [pack_states([sample.bits for sample in search.samples.initial]), search.samples.pool.table]
        )
        self._groups = [TemplateGuesses(search.system, template, samples) for template in templates]
        self.lemmas = dict[Lemma, Guess]()

    def exclude(self, state: Array, similar_states: Array, lanes: Array | int = -1) -> Lemma | None:
        """Add the clause that excludes the state, and the most similar states in these lanes, if there is a clause."""
        scores: dict[Guess, float] = {}
        for group in self._groups:
            if guesses := group.violated_in(state):
                counts = count_true(group.find_violations(guesses, similar_states) & lanes).tolist()
                for guess, count in zip(guesses, counts, strict=True):
                    scores[guess] = (count + 1) / _GAIN_PER_LITERAL ** len(guess.clause)
        if not scores:
            return None
        guess = max(scores, key=scores.__getitem__)
        lemma = Lemma(self._system, [negate(guess.expr)], BASE_COST * len(guess.clause))
        self._graph.add(lemma)
        self.lemmas[lemma] = guess
        return lemma

    def give_up_on(self, state: Array) -> None:
        """Remove the clauses that are false in this state, so that their weaker forms get a turn."""
        for group in self._groups:
            group.give_up_on(state, may_weaken=True)
        evaluator, lemmas = self._graph.watched
        for lemma in dict.fromkeys(lemmas[index] for index in np.flatnonzero(evaluator.evaluate_state(state))):
            if lemma in self.lemmas:
                self._graph.remove(lemma)
