"""The group of invariants for all sizes, with the evidence of its checks at chosen bounds.

Its check runs several `BoundedCheck`s: one at small bounds, with which the proof for all sizes begins, and others at
larger bounds, which look for a bug. A counterexample from any of them refutes the invariant for all sizes.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

from tidegauge.checker._base.limits import LimitReached
from tidegauge.checker._base.observer import Clock
from tidegauge.checker._base.text import agreeing, listed
from tidegauge.checker._base.verdict import Stopped, Verdict
from tidegauge.checker._core.evidence.scope import Scope
from tidegauge.checker._core.evidence.verdict import Evidence, judged
from tidegauge.checker._core.results.outcome import InvariantOutcome
from tidegauge.checker._decide.command import Command
from tidegauge.checker._decide.groups.bounded import BoundedCheck
from tidegauge.checker._decide.groups.group import Group
from tidegauge.checker._decide.groups.liveness import LivenessCheck
from tidegauge.checker._decide.groups.other_bounds import resized, table_of, with_fewest_replicas
from tidegauge.checker.options import AUTO, QUICK, Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.bounds_table import BoundsTable
from tidegauge.checker.spec._internal.guesses import NO_AIDS, Aids
from tidegauge.checker.spec._internal.meaning import scope_text
from tidegauge.checker.spec._internal.symbolic import kept_counts, lifted_bounds, symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside
from tidegauge.model._internal.switches import OPAQUE, switched
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language._symbolic import Refused


@dataclass
class AllSizesCheck(Group):
    """The check of the invariants named in `safety`, for all sizes. The spec's other properties are in `live`."""

    spec: Spec
    safety: Sequence[str]
    options: Options
    clock: Clock
    command: Command
    #: The checks at fixed bounds whose evidence it has.
    checks: list[BoundedCheck] = field(default_factory=list, init=False)
    #: The numbers of replicas with which a bug was looked for at the ever larger bounds of `table.growing`.
    grown: set[int] = field(default_factory=set, init=False)
    #: The last action at which the induction for all sizes has failed.
    failed_action: str = field(default="", init=False)
    #: Why there is no proof for all sizes, if there is none.
    obstacle: str = field(default="No counterexample was found, and the induction for all sizes fails.", init=False)

    # The question

    @property
    def table(self) -> BoundsTable:
        """The bounds to try, which depend on the protocol."""
        return table_of(self.spec)

    @cached_property
    def live(self) -> LivenessCheck:
        """The group of the spec's temporal properties."""
        names = [name for name in self.spec.invariants if name not in self.safety]
        return LivenessCheck(self.spec, names, self.options, self.clock)

    @cached_property
    def lifted(self) -> tuple[str, ...]:
        """The bounds that are unknown in a proof for all sizes."""
        return lifted_bounds(self.spec, kept_counts(self.spec))

    @property
    def fixed(self) -> set[str]:
        """The bounds that keep their values in that proof."""
        return {*self.spec.all_bounds()} - {*self.lifted}

    @cached_property
    def constant(self) -> tuple[int, SourceLocation | None] | None:
        """The largest constant that an action combines or compares with an offset or an epoch, and its line.

        That is 5 for `offset > 5`, and also for `offset - 2 > 3`. None for code without a symbolic form."""
        with suppress(ModelError), self.clock.phase("staging"), prints_aside():
            form, _ = symbolic_form(with_fewest_replicas(self.spec), {*self.spec.all_bounds()} - {*SIZES})
            constants = (action.largest for action in form.actions())  # each is a number and its line
            return max(constants, key=lambda constant: constant[0])
        return None

    @property
    def largest_number(self) -> int:
        """The value of `constant`. If that is unknown, the large number that the table assumes instead."""
        return self.constant[0] if self.constant else self.table.UNKNOWN_NUMBER

    @cached_property
    def opaque_line(self) -> SourceLocation | None:
        """A line that does more with a bound, an offset or an epoch than add and compare, if there is one.

        Such a line may have a threshold that `constant` does not show."""
        # Symbolic staging appends each such line to `OPAQUE`. The actions are staged one at a time.
        with switched(OPAQUE, []) as lines, self.clock.phase("staging"), prints_aside():
            try:
                form, _ = symbolic_form(self.spec, self.fixed)
                for action in form.action_functions:
                    with suppress(Refused):  # one refusal must not hide the other actions
                        replace(form, action_functions=[action]).actions()
            except ModelError as error:  # then no action was inspected, so blame the user's line or else the whole file
                is_users = error.where and Path(error.where.file).resolve() in map(Path.resolve, self.spec.code)
                lines.append(error.where if is_users else SourceLocation(str(self.spec.code[0]), 0))
        return next(filter(None, lines), None)

    # What is known

    @property
    def last(self) -> BoundedCheck | None:
        """The latest check at fixed bounds."""
        return self.checks[-1] if self.checks else None

    @property
    def small(self) -> BoundedCheck | None:
        """The check at small bounds with which the proof begins.

        It is known by its method: `at_small_bounds` alone asks for `auto`, and the other checks use `quick` or
        `search`."""
        return next((each for each in self.checks if each.options.method == AUTO), None)

    @property
    def is_written(self) -> bool:
        """Whether the written lemmas alone prove the invariants at the small bounds."""
        small = self.small
        return small is not None and not (small.unproved or small.account.learned or small.account.has_history)

    @property
    def aids(self) -> Aids:
        """What the proof at the small bounds had beyond the written lemmas: guessed ones, and the history of epochs."""
        return self.small.account.aids if self.small else NO_AIDS

    @property
    def verdicts(self) -> list[InvariantOutcome]:
        if self.last is None:
            return [InvariantOutcome(name, Verdict.INCONCLUSIVE) for name in self.safety]
        scope = Scope.of_any(self.lifted, self.spec)
        return [judged(scope, each, self.evidence) for each in self.last.protocol.invariants]

    @property
    def is_refuted(self) -> bool:
        return any(each.trace for each in self.verdicts)

    @property
    def is_open(self) -> bool:
        return not self.is_refuted and any(each.verdict is Verdict.INCONCLUSIVE for each in self.verdicts)

    def so_far(self) -> list[InvariantOutcome]:
        return self.verdicts

    def covered(self) -> str:
        """Say what is known within bounds."""
        by_scope: dict[str, list[str]] = {}
        for each in self.verdicts:
            if each._bounds:
                by_scope.setdefault(scope_text(each._bounds), []).append(each.name)
        how = ", by learned lemmas" if self.last and self.last.account.learned else ""
        return " ".join(
            f"{listed(names)} {agreeing(len(names), 'are')} proved {scope}{how}." for scope, names in by_scope.items()
        )

    # Checks at other bounds. A method makes one with `bounded`, runs its plan, and ends with `take` or `pass_on_end`.

    def at(self, bounds: Mapping[str, int]) -> Spec:
        """Return the spec with its lifted bounds set to these values. Its other bounds stay."""
        return resized(self.spec, {name: bounds[name] for name in self.lifted}, self.safety)

    def searched_at(self, bounds: Mapping[str, int]) -> Spec:
        """Return the spec of `at` without witnesses, for a check that only looks for a bug or a proof."""
        return replace(self.at(bounds), reachable=())

    def bounded(self, spec: Spec, method: str = QUICK, **options: Any) -> BoundedCheck:
        """Stage a check at the bounds of this spec.

        Its verdicts are announced only if it has this check's rules and cluster, and so is about the user's question.
        """
        command = replace(self.command, compares_lengths=False, has_searched=False)
        check = BoundedCheck.of(spec, replace(self.options, method=method, **options), self.clock, command)
        # Not so in another cluster, or in a side search, of which only the replayed counterexamples count.
        has_own_rules = spec.protocol_source == self.at(spec.all_bounds()).protocol_source
        return replace(check, limiting=self.fixed, is_announced=self.is_announced and has_own_rules)

    def take(self, check: BoundedCheck) -> Iterator[Evidence]:
        """Yield the evidence of a check whose plan has run, and then raise what has ended it."""
        if self.is_refuted:  # meanwhile, at other bounds
            return
        self.checks.append(check)
        yield from check.evidence
        self.pass_on_end(check)

    def pass_on_end(self, check: BoundedCheck) -> None:
        """Raise the limit or the model error that has ended a check."""
        check.raise_limit()
        if check.refuted:
            return
        if check.searched and check.searched.fault:
            raise self.spec.rephrase(check.searched.fault)
        if check.has_fault:
            self.obstacle = f"A reachable step leaves its domain {scope_text(check.scope.bounds)}."
            raise LimitReached(Stopped.SOME_SIZES)
