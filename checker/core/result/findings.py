"""Words the findings that qualify a verdict, together with what the spec declares. Nothing here calls a solver.

Suppose that the user adds a guard to an election. An invariant may now hold merely because the dangerous election never
happens. So the report says that this line "blocks" the action "in some states. That can hide a loss." If the user means
that, they list it under the key `restricts` of their spec, and the warning becomes a plain note.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from itertools import filterfalse
from typing import Any

from tidegauge.checker.base.text import listed
from tidegauge.checker.core.result.difference import (
    BLOCKS,
    CHANGES,
    GUARD,
    REMOVES,
    REPLACES,
    WEAKENS,
    Cause,
    Difference,
    Key,
)
from tidegauge.checker.core.result.finding_kinds import Finding, FindingKind, Placement
from tidegauge.checker.core.result.meaning import assuming_text, declaration_advice, line_in_own_file
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.keys import FORBIDDEN, RESTRICTS, START, UNDOES_RECOVERY
from tidegauge.model.errors import SourceLocation
from tidegauge.model.language.calls.roles import get_written_name


@dataclass(frozen=True, slots=True)
class Findings:
    """All that qualifies a verdict: how custom code differs from the shipped protocol, and the caveats.

    `found` lists both. It does not depend on what the spec declares or expects, so a stored outcome can be judged anew.

    A report prints `list_warnings` for what the user should act on, and `intended` as a note.
    """

    found: tuple[Difference | Finding, ...]
    declared: Sequence[str] = ()  # the names under the spec's key `restricts`
    line: SourceLocation | None = None  # where that key is
    subject: str = "custom code"  # what the sentences call the user's code
    recovers: bool = False  # whether `Recoverability` holds, so that a step which it needs may be held back

    def caveats(self, *kinds: FindingKind | Placement) -> list[Finding]:
        """Return the caveats of these kinds, or shown in these parts of a report, in the order of `FindingKind`."""
        selected_kinds = (kind for kind in FindingKind if kind in kinds or kind.placement in kinds)
        caveats = [
            finding
            for kind in selected_kinds
            for finding in self.found
            if isinstance(finding, Finding) and finding.kind is kind
        ]
        return [caveat for caveat in caveats if not self._is_declared(caveat)]

    def _is_declared(self, finding: Difference | Finding) -> bool:
        """Whether `restricts` accepts this restriction or open question. It is then stated, but is no warning."""
        return (isinstance(finding, Difference) or finding.kind.is_declarable) and finding.name in self.declared

    def _list_about_requirements(self) -> list[Difference | Finding]:
        """Return the restrictions and caveats that keep a requirement from being shown, whether declared or not."""
        caveats = (finding for finding in self.found if isinstance(finding, Finding) and finding.requirements)
        return [*self._grouped_restrictions, *caveats]

    @property
    def _declared_open(self) -> list[str]:
        """The names under `restricts` that accept an open question."""
        caveats = (finding for finding in self.found if isinstance(finding, Finding) and self._is_declared(finding))
        return [*dict.fromkeys(caveat.name for caveat in caveats)]

    def text(self, *kinds: FindingKind | Placement, name: str | None = None) -> str:
        """Return the sentences of those caveats. With a `name`, return only those that have it."""
        return " ".join(str(caveat) for caveat in self.caveats(*kinds) if name in (None, caveat.name))

    @property
    def differences(self) -> list[Difference]:
        differences = (finding for finding in self.found if isinstance(finding, Difference))
        return [difference for difference in differences if not self.is_dismissed(difference.key)]

    def is_dismissed(self, key: Key) -> bool:
        """Whether lemmas rule out every state in which this restriction occurs."""
        return any(caveat.name == key.question for caveat in self.caveats(FindingKind.DISMISSED))

    def _is_accepted_delay(self, restriction: Difference) -> bool:
        return self.recovers and restriction.delays_recovery and restriction.name not in self.declared

    @property
    def _grouped_restrictions(self) -> list[Difference]:
        """The restrictions that need a declaration, or have one."""
        return [*filterfalse(self._is_accepted_delay, self._restrictions_by_cause)]

    def _describe_delays(self) -> str:
        """Quote each condition that holds back a step, since a real system must have it too."""
        actions_by_guard: dict[str, dict[str, None]] = {}
        for delay in filter(self._is_accepted_delay, self.differences):
            actions_by_guard.setdefault(delay.guard_text, {})[get_written_name(delay.action)] = None
        return " ".join(
            f"{guard} can hold back {listed([*actions])}."
            if guard
            else f"The edit can leave {listed([*actions])} without effect."
            for guard, actions in actions_by_guard.items()
        )

    @property
    def _restrictions_by_cause(self) -> list[Difference]:
        """The restrictions, with one entry for each cause.

        An action `ask` that now elects a leader has a difference for each of four variables, such as `ask:next_epoch`.
        Unless the spec lists those, they become the single restriction `ask:election`.
        """
        restrictions = []
        keys = {(difference.key, difference.delays_recovery) for difference in self.differences}
        by_cause: dict[tuple[str, Cause], list[Difference]] = {}
        for difference in select_restrictions(self.differences):
            # A line may both block an action and leave it without effect. Report such a line once, unless a verdict on
            # recovery could accept only one of the two.
            if difference.has_lost_effect and (difference.key._replace(rule=GUARD), difference.delays_recovery) in keys:
                continue
            cause = difference.cause
            if cause and difference.name not in self.declared:
                by_cause.setdefault((difference.action, cause), []).append(difference)
            else:
                restrictions.append(difference)
        for (_, cause), parts in by_cause.items():
            variables = [*dict.fromkeys(difference.variable for difference in parts)]
            first = _merge_differences(parts)
            whole = first._replace(variable=cause.name, what=cause.description.format(listed(variables)))
            # A single variable's own name says more.
            is_single = len(variables) == 1 and whole.name not in self.declared
            restrictions.append(first if is_single else whole)
        # An action may break several rules about one variable, and needs only one sentence for its one name.
        by_name: dict[object, list[Difference]] = {}
        for restriction in restrictions:
            key = (
                (restriction.action, restriction.variable) if restriction.what else restriction._replace(guard_text="")
            )
            by_name.setdefault(key, []).append(restriction)
        return [_merge_differences(parts) for parts in by_name.values()]

    @property
    def restricted(self) -> list[str]:
        """The names that `restricts` would have to list."""
        return list(dict.fromkeys(difference.name for difference in self._grouped_restrictions))

    @property
    def undeclared(self) -> list[str]:
        return [name for name in self.restricted if name not in self.declared]

    @property
    def effects(self) -> dict[str, list[str]]:
        """For each action whose effect the custom code changes, the variables that differ."""
        effects: dict[str, list[str]] = {}
        for difference in self.differences:
            if difference.kind == CHANGES:
                effects.setdefault(difference.action, []).append(difference.variable)
        return effects

    def restrictions(self, names: Collection[str]) -> dict[Difference, str]:
        """Return a sentence for each line that restricts some of these actions, by its first difference."""
        by_line: dict[Difference, list[Difference]] = {}
        for difference in self._grouped_restrictions:
            if difference.name in names:
                # Restrictions that differ only in their action share a sentence.
                by_line.setdefault(difference._replace(action="", delays_recovery=False, guard_text=""), []).append(
                    difference
                )
        return {
            group[0]: describe_restriction(
                group[0], listed([*dict.fromkeys(get_written_name(difference.action) for difference in group)])
            )
            for group in by_line.values()
        }

    @property
    def _unrealistic_steps(self) -> list[Difference]:
        """The undeclared uses of another actor's variables. Unlike a stricter guard, no real code can implement one."""
        return [
            difference
            for difference in self._grouped_restrictions
            if difference.is_remote and difference.name not in self.declared
        ]

    def _get_example(self, restriction: Difference) -> Finding | None:
        examples = {(caveat.name, caveat.place): caveat for caveat in self.caveats(FindingKind.EXAMPLE)}
        return examples.get((restriction.key.question, restriction.place))

    def _list_without_example(self) -> list[Difference]:
        """Return the restrictions that get a warning, and for which no example has been looked for."""
        return [
            difference for difference in self.restrictions(self.undeclared) if self._get_example(difference) is None
        ]

    def warn_of_restrictions(self) -> list[Finding]:
        """Return a warning for each line with undeclared restrictions: what it does, an example, and its remedy.

        One line in the spec declares them all, so only the last warning gives that line. An unrealistic step should be
        fixed and not declared, so its warning comes last, and ends with the remedy.
        """
        texts = self.restrictions(self.undeclared)
        by_cause: dict[object, list[Difference]] = {}
        for restriction in texts:
            by_cause.setdefault((restriction.place, restriction.action), []).append(restriction)
        unrealistic_steps = set(self._unrealistic_steps)
        groups = sorted(by_cause.values(), key=unrealistic_steps.isdisjoint, reverse=True)
        declarable = [name for name in self.undeclared if not name.endswith(f":{FORBIDDEN}")]
        declare = declaration_advice(RESTRICTS, [*self.declared, *declarable], self.line)
        warnings = []
        for group in groups:
            advice = [f"{restriction.remedy}." for restriction in group if restriction.remedy]
            if declarable and group is groups[-1]:
                if unrealistic_steps:
                    advice.insert(0, f"Only to accept the risk, {declare}.")
                else:
                    advice.append(f"To declare the restrictions that you mean, {declare}.")
            sentences = [texts[restriction] for restriction in group]
            if examples := [example for example in map(self._get_example, group) if example is not None]:
                quotation = "" if any(example.quotes_line for example in examples) else _quote_line(group[0].place)
                sentences += filter(None, (quotation, *(example.text for example in examples)))
            sentences += (*map(_describe_danger, group), *advice)
            kind = FindingKind.UNREALISTIC if unrealistic_steps.intersection(group) else FindingKind.RESTRICTED
            warnings.append(Finding(kind, " ".join(dict.fromkeys(sentences)), group[0].action, group[0].place))
        return warnings

    def list_warnings(self) -> list[Finding]:
        """Return what the user should act on: first about the check, and then about their code."""
        other_warnings = self.caveats(FindingKind.NOT_COMPARED, Placement.ASIDE)
        return [*self.caveats(Placement.WARNING), *self.warn_of_restrictions(), *other_warnings]

    @property
    def warnings(self) -> list[str]:
        """The texts of the warnings for programs, which get all undeclared restrictions as one."""
        restrictions = " ".join(finding.text for finding in self.warn_of_restrictions())
        texts = (
            *map(str, self.caveats(Placement.WARNING)),
            restrictions,
            self.text(FindingKind.NOT_COMPARED),
            *map(str, self.caveats(Placement.ASIDE)),
        )
        return [*filter(None, texts)]

    @property
    def declarations(self) -> str:
        """Sentences on the restrictions and open questions that the spec accepts, or that need no declaration."""
        open_questions = (f"As declared, {name} is not proved to be safe." for name in self._declared_open)
        return " ".join(
            filter(None, (*self.restrictions(self.declared).values(), *open_questions, self._describe_delays()))
        )

    @property
    def intended(self) -> str:
        """Sentences on what is no reason for a warning: the declarations, and the changed effects."""
        variables = [*dict.fromkeys(name for names in self.effects.values() for name in names)]
        effects = f"{self.subject.capitalize()} changes the effect of {listed([*self.effects])} on {listed(variables)}."
        return f"{self.declarations} {effects}".strip() if variables else self.declarations

    @property
    def assuming(self) -> str:
        """The conditions under which the verdict holds, such as a limit on the crashes that lose data, in words."""
        return assuming_text(self.text(FindingKind.ASSUMES), self.text(FindingKind.FIXES))

    @property
    def restricting(self) -> str:
        """The sentence on restrictions for the headline of a pass, if there are any."""
        if self.undeclared:
            return f"But {self.subject} restricts {listed(self.undeclared)}."
        return f"As declared, {self.subject} restricts {listed(self.restricted)}." if self.restricted else ""

    def document(self) -> dict[str, Any]:
        """Return the fields for the JSON result. There are none if nothing differs."""
        restrictions = [
            {
                "action": get_written_name(difference.action),
                "kind": difference.kind,
                "file": difference.place.portable_file,
                "line": difference.place.line,
                "declared": difference.name in self.declared,
                **({"needs_declaration": False} if self._is_accepted_delay(difference) else {}),
            }
            for difference in self._restrictions_by_cause
            if difference.place
        ]
        return {"restrictions": restrictions, "changed_effects": self.effects} if self.differences else {}


def select_restrictions(differences: Iterable[Difference]) -> list[Difference]:
    """Return the differences that take behaviour away, which are all but the changed effects."""
    return [difference for difference in differences if difference.kind != CHANGES]


def _merge_differences(parts: Sequence[Difference]) -> Difference:
    """Let the first part stand for all. It takes their requirements, which would otherwise count as shown."""
    requirements = dict.fromkeys(requirement for part in parts for requirement in part.requirements)
    return parts[0]._replace(requirements=tuple(requirements))


def describe_restriction(cause: Difference, names: str) -> str:
    """Say what the line of a restriction does to the actions with these names."""
    line = cause.place.portable if cause.place else "Custom code"
    if cause.what:
        return f"{line} lets {names} {cause.what}."
    if cause.has_lost_effect:
        return f"{line} leaves {names} without effect in some states."
    by_kind = {
        BLOCKS: f"blocks {names} in some states",
        REMOVES: f"removes {names}",
        WEAKENS: f"changes {cause.variable} in {names}, which stands for a bound, history or a message in flight",
        REPLACES: "replaces the initial state" if cause.action == START else f"replaces {names}",
    }
    special_wording = cause.text
    return f"{line} {special_wording or by_kind[cause.kind]}."


def _quote_line(place: SourceLocation | None) -> str:
    line = place.source().partition("  #")[0] if place else ""
    return line and f"The line is `{line}`."


def _describe_danger(restriction: Difference) -> str:
    if restriction.variable == FORBIDDEN:
        return "No declaration accepts that."
    return "It may do so for ever." if restriction.rule == UNDOES_RECOVERY else "That can hide a loss."


def attach_declarations(spec: Spec, findings: tuple[Difference | Finding, ...]) -> Findings:
    """Return the findings together with the restrictions that the spec declares."""
    subject = "your edit" if spec._is_machine else "custom code"
    return Findings(findings, spec.document.data.get(RESTRICTS, ()), line_in_own_file(spec, RESTRICTS), subject)
