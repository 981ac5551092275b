"""Warns a user whose change to the Kafka model may pass a check only because it takes behaviour away.

Suppose that the user adds a guard to an election. An invariant may now hold merely because the dangerous election never
happens. So the report says that this line "blocks" the action "in some states. That can hide a loss." If the user means
that, they list it under the key `restricts` of their spec (the TOML file), and the warning becomes a plain note.

`design_of` compares the model with the user's code (the design) to the model without it (the base). Each change is a
`Difference`, with an `action`, a source line (`place`), and the `name` by which `restricts` declares it:

    the user's code                          kind       name         further fields
    adds a guard to `elect`                  BLOCKS     elect
    deletes `elect`                          REMOVES    elect
    drops an initial state                   REPLACES   start
    lowers `crashes_left` in `elect`         WEAKENS    elect        `variable`
    reads another broker's x in `fetch`      WEAKENS    fetch:x      `variable`, `what` it does, and a `remedy`
    lets `elect` assign another leader       CHANGES                 `variable`

All but the last are restrictions. `collect_findings` adds the other sentences that qualify a verdict (each a `Caveat`).
The first half of this file, `Findings`, words both for the reports, and the second half does the comparison.

The user's code is either an extension of the shipped model, or an edited copy of a machine (a one-file model of Kafka).
Only a copy has `spec._edits`, and is checked for unrealistic steps such as that `fetch`.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Final

from tidegauge.checker._base.limits import room_for_depth
from tidegauge.checker._base.text import listed
from tidegauge.checker._base.verdict import Stopped
from tidegauge.checker._core.restrictions.difference import (
    BLOCKS,
    CHANGES,
    GUARD,
    REMOVES,
    REPLACES,
    WEAKENS,
    Difference,
    Key,
)
from tidegauge.checker._core.restrictions.lines import locate_in_edits, locate_in_user_files
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec._internal.caveats import (
    COMPARED_REQUIREMENTS,
    Caveat,
    CaveatKind,
    CaveatPlacement,
    Requirement,
)
from tidegauge.checker.spec._internal.choice import traits_of
from tidegauge.checker.spec._internal.edits import Cause, Edits
from tidegauge.checker.spec._internal.keys import (
    ANY_CRASH,
    DURABLE,
    FORBIDDEN,
    RESTRICTS,
    START,
    UNDOES_RECOVERY,
    UNDONE_PREFIX,
)
from tidegauge.checker.spec._internal.lowered import lower_for_requirements
from tidegauge.checker.spec._internal.meaning import (
    assuming_text,
    assumption_of,
    caveats_of,
    declaration_advice,
    line_in_own_file,
)
from tidegauge.checker.spec._internal.symbolic import symbolic_form
from tidegauge.checker.spec.proof import SIZES
from tidegauge.checker.spec.protocol_source import prints_aside, sized_for_proofs
from tidegauge.model.errors import ModelError, SourceLocation, TidegaugeError, UsageError
from tidegauge.model.language._calls.roles import get_written_name
from tidegauge.model.language.protocol import Protocol

#: What the progress line says during the comparison.
COMPARING: Final = "comparing with the original"
_NOT_COMPARED: Final = "Your code was not compared with the original"
_DECLARABLE: Final = (CaveatKind.UNPROVED_SHORTCUT, CaveatKind.LARGER_BOUNDS, CaveatKind.OPEN)


@dataclass(frozen=True, slots=True)
class Findings:
    """All that qualifies a verdict: how custom code differs from the shipped protocol, and the caveats.

    `found` lists both. It does not depend on what the spec declares or expects, so a stored outcome can be judged anew.

    A report puts `caveat` in its headline, prints `warnings` for what the user should act on, and `intended` as a note.
    """

    found: tuple[Difference | Caveat, ...]
    declared: Sequence[str] = ()  # the names under the spec's key `restricts`
    line: SourceLocation | None = None  # where that key is
    subject: str = "custom code"  # what the sentences call the user's code

    def caveats(self, *kinds: CaveatKind | CaveatPlacement) -> list[Caveat]:
        """Return the caveats of these kinds, or shown in these parts of a report, in the order of `CaveatKind`."""
        selected_kinds = (kind for kind in CaveatKind if kind in kinds or kind.shown in kinds)
        caveats = [
            finding
            for kind in selected_kinds
            for finding in self.found
            if isinstance(finding, Caveat) and finding.kind == kind
        ]
        return [caveat for caveat in caveats if not self._is_declared(caveat)]

    def _is_declared(self, finding: Difference | Caveat) -> bool:
        """Whether `restricts` accepts this restriction or open question. It is then stated, but is no warning."""
        return (isinstance(finding, Difference) or finding.kind in _DECLARABLE) and finding.name in self.declared

    def _list_about_requirements(self) -> list[Difference | Caveat]:
        """Return the restrictions and caveats that keep a requirement from being shown, whether declared or not."""
        caveats = (finding for finding in self.found if isinstance(finding, Caveat) and finding.requirements)
        return [*self._grouped_restrictions, *caveats]

    @property
    def _declared_open(self) -> list[str]:
        """The names under `restricts` that accept an open question."""
        caveats = (finding for finding in self.found if isinstance(finding, Caveat) and self._is_declared(finding))
        return [*dict.fromkeys(caveat.name for caveat in caveats)]

    def text(self, *kinds: CaveatKind | CaveatPlacement, name: str | None = None) -> str:
        """Return the sentences of those caveats. With a `name`, return only those that have it."""
        return " ".join(str(caveat) for caveat in self.caveats(*kinds) if name in (None, caveat.name))

    @property
    def differences(self) -> list[Difference]:
        dismissed = {caveat.name for caveat in self.caveats(CaveatKind.DISMISSED)}
        differences = (finding for finding in self.found if isinstance(finding, Difference))
        return [difference for difference in differences if difference.key.question not in dismissed]

    @property
    def _grouped_restrictions(self) -> list[Difference]:
        """The restrictions, with one entry for each cause.

        An action `ask` that now elects a leader has a difference for each of four variables, such as `ask:next_epoch`.
        Unless the spec lists those, they become the single restriction `ask:election`.
        """
        restrictions = []
        by_cause: dict[tuple[str, Cause], list[Difference]] = {}
        for difference in _select_restrictions(self.differences):
            # A line may both block an action and leave it without effect. Report such a line once.
            if (
                difference.has_lost_effect
                and difference._replace(has_lost_effect=False, rule=GUARD) in self.differences
            ):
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
            key = (restriction.action, restriction.variable) if restriction.what else restriction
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
                by_line.setdefault(difference._replace(action=""), []).append(difference)
        return {
            group[0]: _describe_restriction(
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

    def _get_example(self, restriction: Difference) -> str | None:
        examples = {(caveat.name, caveat.place): caveat.text for caveat in self.caveats(CaveatKind.EXAMPLE)}
        return examples.get((restriction.key.question, restriction.place))

    def _list_without_example(self) -> list[Difference]:
        """Return the restrictions that get a warning, and for which no example has been looked for."""
        return [
            difference for difference in self.restrictions(self.undeclared) if self._get_example(difference) is None
        ]

    def warn_of_restrictions(self) -> dict[Difference, str]:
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
        warnings = {}
        for group in groups:
            advice = [f"{restriction.remedy}." for restriction in group if restriction.remedy]
            if declarable and group is groups[-1]:
                if unrealistic_steps:
                    advice.insert(0, f"Only to accept the risk, {declare}.")
                else:
                    advice.append(f"To declare the restrictions that you mean, {declare}.")
            sentences = [texts[restriction] for restriction in group]
            if examples := [example for example in map(self._get_example, group) if example is not None]:
                sentences += filter(None, (_quote_line(group[0].place, examples), *examples))
            sentences += (*map(_describe_danger, group), *advice)
            warnings[group[0]] = " ".join(dict.fromkeys(sentences))
        return warnings

    @property
    def code_warnings(self) -> list[str]:
        """The warnings about custom code, the undeclared restrictions first."""
        warnings = []
        if undeclared := " ".join(self.warn_of_restrictions().values()):
            warnings.append(undeclared)
        if not_compared := self.text(CaveatKind.NOT_COMPARED):
            warnings.append(not_compared)
        return [*warnings, *map(str, self.caveats(CaveatPlacement.ASIDE))]

    @property
    def warnings(self) -> list[str]:
        """All warnings: those about the check in general, and then those about custom code."""
        return [*map(str, self.caveats(CaveatPlacement.WARNING)), *self.code_warnings]

    @property
    def intended(self) -> str:
        """Sentences on what is no reason for a warning: the declared restrictions, and the changed effects."""
        sentences = [*self.restrictions(self.declared).values()]
        sentences += (f"As declared, {name} is not proved to be safe." for name in self._declared_open)
        variables = dict.fromkeys(name for names in self.effects.values() for name in names)
        if variables:
            actions = listed([*self.effects])
            sentences.append(f"{self.subject.capitalize()} changes the effect of {actions} on {listed([*variables])}.")
        return " ".join(sentences).strip()

    @property
    def assuming(self) -> str:
        """The conditions under which the verdict holds, such as a limit on the crashes that lose data, in words."""
        return assuming_text(self.text(CaveatKind.ASSUMES), self.text(CaveatKind.FIXES))

    @property
    def caveat(self) -> str:
        """The sentences that qualify the headline of a check that passed."""
        restricts = ""
        if self.undeclared:
            restricts = f"But {self.subject} restricts {listed(self.undeclared)}."
        elif self.restricted:
            restricts = f"As declared, {self.subject} restricts {listed(self.restricted)}."
        return " ".join(filter(None, (restricts, self.assuming, self.text(CaveatKind.WEAKENED))))

    def document(self) -> dict[str, Any]:
        """Return the fields for the JSON result. There are none if nothing differs."""
        restrictions = [
            {
                "action": get_written_name(difference.action),
                "kind": difference.kind,
                "file": difference.place.portable_file,
                "line": difference.place.line,
                "declared": difference.name not in self.undeclared,
            }
            for difference in self._grouped_restrictions
            if difference.place
        ]
        return {"restrictions": restrictions, "changed_effects": self.effects} if self.differences else {}


def _select_restrictions(differences: Iterable[Difference]) -> list[Difference]:
    """Return the differences that take behaviour away, which are all but the changed effects."""
    return [difference for difference in differences if difference.kind != CHANGES]


def _merge_differences(parts: Sequence[Difference]) -> Difference:
    """Let the first part stand for all. It takes their requirements, which would otherwise count as shown."""
    requirements = dict.fromkeys(requirement for part in parts for requirement in part.requirements)
    return parts[0]._replace(requirements=tuple(requirements))


def _describe_restriction(cause: Difference, names: str) -> str:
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


def _quote_line(place: SourceLocation | None, examples: Iterable[str]) -> str:
    """Quote the line, unless an example quotes its false condition."""
    if place is None or any(f"At {place.portable}," in example for example in examples):
        return ""
    line = place.source().partition("  #")[0]
    return line and f"The line is `{line}`."


def _describe_danger(restriction: Difference) -> str:
    if restriction.variable == FORBIDDEN:
        return "No declaration accepts that."
    return "It may do so for ever." if restriction.rule == UNDOES_RECOVERY else "That can hide a loss."


def collect_findings(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """List the caveats of the spec, and then what `design_of` finds."""
    design = design_of(spec, stopped, any_size)
    caveats = caveats_of(spec)
    # Both may say which crashes the verdict assumes. The comparison's sentence wins, as it is from larger bounds.
    if design.caveats(CaveatKind.ASSUMES):
        caveats = [caveat for caveat in caveats if caveat.kind is not CaveatKind.ASSUMES]
    return replace(design, found=(*caveats, *design.found))


def design_of(spec: Spec, stopped: Stopped | None = None, any_size: Collection[str] = ()) -> Findings:
    """Compare the custom code with Kafka's steps, at the spec's bounds.

    The bounds in `any_size` are first raised above each constant in the code. `stopped` is what ended the check early.
    An error in the comparison becomes a caveat.
    """
    try:
        # Send the code's own prints to standard error, and allow large states and deep recursion.
        with prints_aside(), sized_for_proofs(), room_for_depth():
            # `window` gives any unlimited bounds of the spec finite values.
            findings = tuple(_compare_with_base(spec.window(), stopped, {*any_size, *spec.unbounded}))
    except TidegaugeError as error:
        findings = (
            Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}: {error}", RESTRICTS, None, COMPARED_REQUIREMENTS),
        )
    return attach_declarations(spec, findings)


def attach_declarations(spec: Spec, findings: tuple[Difference | Caveat, ...]) -> Findings:
    """Return the findings together with the restrictions that the spec declares."""
    subject = "your edit" if spec._edits else "custom code"
    return Findings(findings, spec.document.data.get(RESTRICTS, ()), line_in_own_file(spec, RESTRICTS), subject)


def describe_assumptions(spec: Spec, without: Collection[str] = ()) -> dict[Key, str]:
    """Describe what an edited machine restricts, and what it takes a crash to keep or drop.

    The guard `len(isr) <= 3` blocks nothing with three replicas, but does with five. Callers detect that by comparing
    the keys for two sizes. The actions in `without` are left out.
    """
    with prints_aside(), sized_for_proofs(), room_for_depth():
        edits = spec._edits
        assert edits is not None
        restrictions = _machine_restrictions(spec, edits, _find_differences(spec, without))
        restrictions = [difference for difference in restrictions if difference.action not in without]
        sentences = {
            difference.key: _describe_restriction(difference, get_written_name(difference.action))
            for difference in restrictions
        }
        for name in edits.fault_model().dropped_kinds():
            sentences[Key(ANY_CRASH, WEAKENS, "dropped", name)] = f"A crash drops each {name} for its broker."
        for name in edits.fault_model().durable_variables():
            sentences[Key(ANY_CRASH, WEAKENS, DURABLE, name)] = f"A crash keeps or reads {name}."
        return sentences


def find_further_assumptions(spec: Spec, known_keys: Collection[Key]) -> Iterator[Difference | Caveat]:
    """Yield what a machine assumes at this spec's bounds, apart from the restrictions with these keys."""
    for finding in design_of(spec).found:
        if isinstance(finding, Caveat) or (finding.kind != CHANGES and finding.key not in known_keys):
            yield finding


def changes_effects(spec: Spec) -> bool:
    """Whether custom code changes what one of Kafka's steps does, at the spec's bounds. `design_of` asks far more."""
    from tidegauge.checker._core.restrictions.steps import compare_steps

    traits = traits_of(spec.window().protocol_source)
    with suppress(TidegaugeError), prints_aside(), sized_for_proofs(), room_for_depth():
        if base := traits.without_code(spec.document):
            step_differences = compare_steps(spec.window().full_protocol(), base.protocol(), traits.bookkeeping)
            return any(difference.kind == CHANGES for difference in step_differences)
    return False


def raise_bounds_above_constants(spec: Spec, names: Collection[str]) -> Spec:
    """Raise these bounds above the constants in the actions, so that a guard such as `offset > 4` can take effect.

    If no bounds can reach a constant, the result may be the copy with lowered numbers.
    """
    if not names:
        return spec
    from tidegauge.checker._core.prove.all_sizes.audit import LARGEST_CONSTANT

    try:
        # Read the actions with the named bounds and the sizes as unknowns, so that these are not taken for constants.
        form, _ = symbolic_form(spec, {*spec.all_bounds()} - {*names, *SIZES})
        actions = form.actions()
    # Code that cannot be read with unknown bounds gets no verdict beyond the spec's bounds either.
    except (ModelError, UsageError):
        return spec
    largest_constant = max((action.largest[0] for action in actions), default=0)  # `largest` is a number and its line
    if largest_constant > LARGEST_CONSTANT and (lowered_spec := lower_for_requirements(spec)):
        return raise_bounds_above_constants(lowered_spec, names)
    minimum_bound = min(largest_constant, LARGEST_CONSTANT) + 2  # `offset > 4` first holds in a log of 6
    return spec._resized({name: max(spec.all_bounds()[name], minimum_bound) for name in names})


def _compare_with_base(spec: Spec, stopped: Stopped | None, any_size: Collection[str]) -> Iterable[Difference | Caveat]:
    """Return what `design_of` finds: the restrictions, the changed effects, and a machine's assumptions."""
    # The traits answer questions that depend on the kind of model, such as what it is without the user's code.
    traits = traits_of(spec.protocol_source)
    if traits.without_code(spec.document) is None:  # no code can restrict a step, but some may replace a property
        if spec.user_invariants and traits.is_shipped:
            return _find_replacements(spec.full_protocol(), spec.protocol_source.protocol(), spec.invariants)
        return ()
    if stopped is Stopped.INTERRUPTED or stopped is Stopped.TIME_LIMIT:
        return [Caveat(CaveatKind.NOT_COMPARED, f"{_NOT_COMPARED}, since the check stopped early.", RESTRICTS)]
    # A counterexample may have shortcuts undone, which is no part of the user's edit.
    if undone := [name for name in spec.all_bounds() if name.startswith(UNDONE_PREFIX)]:
        spec = spec._resized(dict.fromkeys(undone, 0))
    larger_spec = raise_bounds_above_constants(spec, any_size)
    all_differences = _find_differences(larger_spec)
    changes = [difference for difference in all_differences if difference.kind == CHANGES]
    # For an edited copy, also report the variables that survive a crash without being declared as durable, and an
    # assumption that reads differently at the larger bounds.
    if edits := larger_spec._edits:
        variables = edits.fault_model().durable_variables()
        caveats = [*check_durable_declared(spec, variables), *(Caveat(CaveatKind.KEPT, "", name) for name in variables)]
        assumption = assumption_of(larger_spec)
        if assumption != assumption_of(spec):
            caveats.append(Caveat(CaveatKind.ASSUMES, assumption))
        restrictions = _machine_restrictions(larger_spec, edits, all_differences)
        return [*restrictions, *edits.find_unchecked_parts(larger_spec.protocol().invariants), *changes, *caveats]
    # For an extension, just trace each restriction to a line of the user's files.
    return [
        *locate_in_user_files(
            _select_restrictions(all_differences), larger_spec.full_protocol(), larger_spec.protocol_source.code
        ),
        *changes,
    ]


def _find_differences(spec: Spec, without: Collection[str] = ()) -> list[Difference]:
    """Compare the initial states, the properties and the steps with those of the spec without its code."""
    from tidegauge.checker._core.restrictions.steps import compare_steps

    traits = traits_of(spec.protocol_source)
    base_source = traits.without_code(spec.document)
    assert base_source is not None
    design = spec.full_protocol()
    base = base_source.protocol()
    # `bookkeeping` names the variables, such as the counters of bounds, whose assignment can remove behaviour.
    return [
        *_find_replacements(design, base, spec.invariants),
        *compare_steps(design, base, traits.bookkeeping, without),
    ]


def _machine_restrictions(spec: Spec, edits: Edits, all_differences: Iterable[Difference]) -> list[Difference]:
    """Return an edited machine's restrictions with their lines, and the modelling rules that it may break."""
    from tidegauge.checker._core.restrictions.steps import find_broken_assumptions

    return [
        *locate_in_edits(_select_restrictions(all_differences), edits),
        *find_broken_assumptions(spec.full_protocol(), edits.assumption_changes()),
    ]


def check_durable_declared(spec: Spec, variables: Sequence[str]) -> Iterator[Caveat]:
    """Yield a caveat if the spec's key `durable` lacks some of these variables, which a crash keeps or reads.

    The key may list `replicas.flushed` as `flushed`.
    """
    declared = spec.document.data.get(DURABLE, [])
    missing = [name for name in variables if name not in declared and name.partition(".")[2] not in declared]
    if missing:
        problem = f"A crash keeps or reads {listed(missing)}, as if every change were on disk at once."
        how_to_declare = declaration_advice(DURABLE, [*declared, *missing], line_in_own_file(spec, DURABLE))
        advice = f"Reset it in lose_power and every other stop, or {how_to_declare}."
        belief = "It then stands for the disk itself, so keep what a broker believes of the disk in a second variable."
        yield Caveat(CaveatKind.UNDECLARED, f"{problem} {advice} {belief}", DURABLE, None, (Requirement.DISK,))


def _find_replacements(design: Protocol, base: Protocol, selected: Collection[str]) -> Iterator[Difference]:
    """Yield a difference if an initial state is dropped, and for each user's property with a shipped one's name."""
    shared_paths = {str(cell.path) for cell in base.cells} & {str(cell.path) for cell in design.cells}

    def initial_states(protocol: Protocol) -> set[frozenset[tuple[str, int]]]:
        """Return the initial states, each as the values of the scalar variables (cells) that both protocols have."""
        paths = [str(cell.path) for cell in protocol.cells]
        return {
            frozenset((path, value) for path, value in zip(paths, state, strict=True) if path in shared_paths)
            for state in protocol.initial
        }

    if not initial_states(base) <= initial_states(design):
        yield Difference(START, REPLACES)
    # Some shipped properties are built only if a spec asks for them. `progress` has the liveness properties.
    shipped_names = {*base._on_request, *(predicate.name for predicate in (*base.invariants, *base.progress))}
    for predicate in (*design.invariants, *design.progress):
        if predicate.name not in selected or predicate.name not in shipped_names:
            continue
        # The name is a shipped property's, but the definition is not in tidegauge's own files.
        if predicate.place and not predicate.place.is_ours:
            yield Difference(predicate.name, REPLACES, predicate.place)
