"""Guesses helper invariants (lemmas) about messages that a user has added, which the built-in lemmas do not mention.

Suppose that a lemma says "a follower has every record below the fetch offset that the leader has recorded", and the
user adds a message that carries such an offset. The proof now fails at the step that receives it, since nothing rules
out a message with too high an offset. The missing fact is that the lemma would still hold if the message were received
now. That is its weakest precondition. `proof_search.py` tries this guess before its general search for a lemma.

A `Lemma` is made from a list of conditions (a cube), and claims that they are never all true. `Samples` has states that
are known to be reachable, which refute bad guesses cheaply. A guess that survives must still be proved.
"""

from __future__ import annotations

from typing import Final

from tidegauge.checker.core.prove.circuit import Literal
from tidegauge.checker.heuristics.learn.samples import Samples
from tidegauge.checker.heuristics.learn.transition_system import Lemma, Transition, TransitionSystem
from tidegauge.model.language.expr import Expr, Op, negate, walk
from tidegauge.model.language.staging.step_invariants import substitute_cells

#: A guess can be derived from an earlier guess. This limits the number of steps in such a chain.
_MAX_DEPTH: Final = 3


class PreconditionGuesser:
    """Derives guesses from tidegauge's own lemmas (`is_ours`) at the actions that the user has added (`_is_new`)."""

    def __init__(self, system: TransitionSystem, samples: Samples) -> None:
        protocol = system.protocol
        self._system = system
        self._samples = samples
        self._builtin_lemmas = {
            lemma.name: lemma.expr for lemma in protocol.lemmas if lemma.place and lemma.place.is_ours
        }
        self._user_actions = {action.name for action in protocol.actions if action._is_new}
        # These are the variables that no built-in lemma reads. `walk` yields all subexpressions.
        self._unmentioned_variables = {cell.read() for cell in protocol.cells}.difference(
            walk(self._builtin_lemmas.values())
        )
        # For each guess, this counts the derivations that lead to it from a built-in lemma.
        self._depths: dict[Lemma, int] = {}

    def guess_lemma(self, lemma: Lemma, transition: Transition, violation_after_step: Literal) -> Lemma | None:
        """Return a lemma that keeps the transition from breaking `lemma`, or None if this heuristic does not apply.

        The new lemma forbids a conjunction (`cube`): the step is enabled, and `lemma` is false after it. Guards that
        read only variables of the built-in lemmas are left out unless a reachable sample needs them, because a message
        may wait until those guards become true.
        """
        step = transition.step
        # Only a built-in lemma or an earlier guess of this class is a starting point. Any other counts as too deep.
        depth = 0 if lemma.name in self._builtin_lemmas else self._depths.get(lemma, _MAX_DEPTH)
        if depth == _MAX_DEPTH or step.action not in self._user_actions:
            return None
        # A lemma has a formula (clause) for each permutation of the replicas, and `violations` has their negations. The
        # caller's `violation_after_step` says "this step leads to that violation" for one of them. `preimage` builds
        # the same condition for each, which shows the clause that is meant.
        clause = lemma.clauses()[list(map(transition.preimage, lemma.violations)).index(violation_after_step)]
        guards = step.enabled.args if step.enabled.op is Op.AND else [step.enabled]
        new_values = {update.cell: update.value for update in step.updates}
        # Put the step's assignments into the clause, to say of the present state that the clause is false afterwards.
        cube = [negate(substitute_cells(clause, new_values)), *guards]
        # Give up if the guess says nothing about new variables, or if it is already known to be false.
        if self._unmentioned_variables.isdisjoint(walk(cube)) or self._occurs_in_samples(cube):
            return None
        # Strengthen the guess by dropping each guard that reads no new variable, unless a sample then refutes it.
        for guard in (guard for guard in reversed(guards) if self._unmentioned_variables.isdisjoint(walk([guard]))):
            shorter_cube = [condition for condition in cube if condition is not guard]
            if not self._occurs_in_samples(shorter_cube):
                cube = shorter_cube
        guess = Lemma(self._system, cube)
        self._depths[guess] = depth + 1
        return guess

    def _occurs_in_samples(self, cube: list[Expr]) -> bool:
        """Return whether the conjunction is true in a sampled reachable state, including the newest samples."""
        self._samples.index_corpus()
        return self._samples.try_refute(Lemma(self._system, cube))
