"""After a failed induction of a machine, and before the learner: guess lemmas about what the edit has added.

No guess is trusted. Only the induction checker's certificate is evidence.
"""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress

from tidegauge.checker._base.cache import key_of
from tidegauge.checker._base.limits import LimitReached, want_time
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.evidence.verdict import Evidence
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.methods.induction import Proof
from tidegauge.checker._decide.methods.learning import LemmaLearning
from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.guesses import as_source
from tidegauge.checker.spec.protocol_source import prints_aside


def guessing(check: BoundedCheck) -> Iterator[Evidence]:
    """Confirms only the guesses that the invariants need, and notes their source. A failure is stored too."""
    state, edits = check.shared(LemmaLearning), traits_of(check.spec.protocol_source).edits() if check.spec else None
    if edits is None or (given := check.shared(Proof).failed()) is None:
        return
    from tidegauge.checker._core.prove.circuit import TooWide
    from tidegauge.checker._heuristics.learn.lemmas import learned
    from tidegauge.checker._heuristics.learn.net import GaveUp
    from tidegauge.checker._heuristics.learn.selection import selected_guesses

    def charge(_work: int) -> None:
        want_time()
        if check.clock.observer.interrupted():
            raise LimitReached(Stopped.INTERRUPTED, "guessing lemmas")

    whole, cache, key = check.whole, check.options.kept(), key_of(state.exact_key, __name__)
    if recall(cache, key, bool):
        return
    goals = [each for each in state.goals if each.name not in given.names]
    with suppress(GaveUp, TooWide), check.clock.phase("guessing lemmas"), prints_aside():
        if found := selected_guesses(whole, edits.subjects(), goals, given, cache, charge):
            written, guesses = found
            lemmas = learned(whole, [[each.expr] for each in guesses], [[each.expr] for each in written])
            yield from state.confirm(given, lemmas, all, as_source(guesses) if guesses else "")
    remember(cache, key, not check.account.learned)
