"""Defines `Protocol`, the transition system that every search, proof and report reads.

`staging.protocol` builds it by running a model's functions on symbolic values, which is called staging them. A state is
a tuple of integers, one for each cell (a scalar such as `replicas[A].epoch`). A step is an action with fixed arguments.
It has a guard and updates, which are expressions over the cells of the state before the step. Invariants must hold in
every reachable state, and each witness in at least one.

The private fields carry data from whoever builds the protocol, usually Kafka's model, to a prover or a report. This
file reads few of them, and none is in the content hash.
"""

from __future__ import annotations

import hashlib
import pathlib
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any

from tidegauge.model.errors import ModelError, SourceLocation, nearest
from tidegauge.model.internal.seen import Caution
from tidegauge.model.language.calls.roles import StepRole
from tidegauge.model.language.domains import (
    Domain,
    Key,
    Map,
    Option,
    Record,
    Scalar,
    Scalarset,
    Set,
    leaves,
)
from tidegauge.model.language.domains import Sequence as SequenceDomain
from tidegauge.model.language.drawing import Drawer
from tidegauge.model.language.expr import Expr, Op, disjunction, walk
from tidegauge.model.language.formula import Formula, Shape
from tidegauge.model.language.margins import Margins
from tidegauge.model.language.messages.messages import omit_default_arguments
from tidegauge.model.language.messages.network import CutStep, Network
from tidegauge.model.language.parts import (
    Action,
    Cell,
    Choice,
    Condition,
    Course,
    Describer,
    Fairness,
    LivenessProperty,
    Parameter,
    Permutation,
    Predicate,
    State,
    Step,
    Update,
)
from tidegauge.model.language.records import Whereabouts
from tidegauge.model.language.recovery import Recovery
from tidegauge.model.language.reductions import Declared
from tidegauge.model.language.staging.step_invariants import StepInvariant
from tidegauge.model.language.values.subsets import Subsets

__all__ = [
    "NO_DEADLOCK",
    "PREDICATE_LIMIT",
    "STEP_LIMIT",
    "Action",
    "Cell",
    "Choice",
    "Condition",
    "Course",
    "Describer",
    "Fairness",
    "LivenessProperty",
    "Parameter",
    "Permutation",
    "Predicate",
    "Protocol",
    "State",
    "Step",
    "Update",
    "cells_of",
    "scalars_of",
]

STEP_LIMIT = 65_535  # a step's number is stored in 16 bits
PREDICATE_LIMIT = 64  # one bit of a machine word for each

#: The invariant that every protocol has, and that is checked on request.
NO_DEADLOCK = "NoDeadlock"


@dataclass(frozen=True)
class Presentation:
    """What reports and pictures know of a protocol beside its formulas."""

    #: A description of each variable, for `tidegauge show`.
    meanings: Mapping[str, str] = field(default_factory=dict)
    #: By the name of a shipped invariant, its parts in words, with a `{field}` for each quantified variable. A report
    #: takes the first whose fields are all bound in the false part, in place of source that the user has never seen.
    invariant_parts: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: For each Kafka record, by name, stages the conditions that say where it is stored.
    records: Callable[[], Mapping[str, Whereabouts]] | None = None
    #: For pictures: lists the messages that are in flight in a state.
    in_flight: Network | None = None
    #: Compares a step of a user's edited model with the original's step. Given the states before and after, it returns
    #: who acts, the state that the original would reach, and the difference in words.
    edited_step: Callable[[Step, State, State], tuple[str, State | None, str] | None] | None = None
    #: Given a step and the states before and after, describes how a lost message has cut it, if one has.
    cut_step: Callable[[Step, State, State], CutStep | None] | None = None
    #: What pictures call the participants that the values of a domain stand for, if not by those values.
    participant_names: Mapping[Domain, Sequence[str]] = field(default_factory=dict)
    #: The variables that the user's file lacks. Traces store them, and reports leave them out.
    hidden: tuple[str, ...] = ()
    #: Words to print for values whose stored names would mislead, by domain and name.
    shown_as: Mapping[tuple[Domain, str], str] = field(default_factory=dict)


@dataclass(frozen=True)
class FurtherLemmas:
    """What a prover may try in place of a protocol's lemmas, or beside them."""

    #: For an invariant, a subset of `lemma_sources` that usually proves it faster than all lemmas would.
    subsets: Mapping[str, tuple[Callable[[], Predicate], ...]] = field(default_factory=dict)
    #: Stages alternative versions of the lemmas, which induction tries once a lemma has failed.
    variants: Callable[[], Sequence[Predicate]] = tuple
    #: Stages the weaker form of each lemma that has one, by the name of that lemma.
    weaker: Callable[[], Mapping[str, Predicate]] = dict
    #: Stages lemmas that few proofs need, and that would slow the others. Lemma inference starts from them.
    spare: Callable[[], Sequence[Predicate]] = tuple
    #: The files with the theorems that a proof may inherit. Unlike the rest, these are trusted.
    theorem_files: Sequence[pathlib.Path] = ()


@dataclass(frozen=True)
class Protocol:
    """A staged protocol. Make one with `staging.protocol`. `check()` may be called at any time.

    A state in which a `terminal` condition holds is not a deadlock. If `goes_on` is set, a run may stop only where no
    step, fair or not, changes the state.
    """

    name: str
    variables: Mapping[str, Domain]
    actions: tuple[Action, ...]
    steps: tuple[Step, ...]
    invariants: tuple[Predicate, ...]
    witnesses: tuple[Predicate, ...]
    initial: tuple[State, ...]
    # Affects only pictures, so it is no part of the content hash.
    draws_state: Drawer | None = field(default=None, compare=False)
    terminal: tuple[Predicate, ...] = ()
    progress: tuple[LivenessProperty, ...] = ()
    goes_on: bool = False  # by default, a run may stop wherever no fair step is enabled

    # For provers. Each lemma is given as a function that stages it on demand.
    lemma_sources: tuple[Callable[[], Predicate], ...] = field(default=(), compare=False, repr=False)
    _further_lemmas: FurtherLemmas = field(default_factory=FurtherLemmas, compare=False, repr=False, kw_only=True)
    #: Kafka's lemmas are written with named helper functions. These are the user's replacements for some, by name.
    _terms: Mapping[str, Callable[..., object]] = field(default_factory=dict, compare=False, repr=False, kw_only=True)
    #: The checker's spec that has built this very object, if any. A changed copy has none.
    _specs: list[Any] = field(default_factory=list, init=False, compare=False, repr=False)
    #: The `lemmas` and `mechanisms` arguments of `protocol(...)`, to stage the lemmas again with further variables.
    _as_given: tuple[Sequence[Any], Mapping[str, object]] = field(
        default=((), {}), compare=False, repr=False, kw_only=True
    )

    # For adding properties later.
    #: What `staging.adding` offers to a new property's keyword-only parameters, such as Kafka's selected features.
    _context: Mapping[str, object] = field(default_factory=dict, compare=False, repr=False, kw_only=True)
    #: By a property's name, a function that returns the protocol with that property added. `selecting` calls it.
    _on_request: Mapping[str, Callable[..., Protocol]] = field(
        default_factory=dict, compare=False, repr=False, kw_only=True
    )

    # About the runs that are checked.
    #: Completes a report's "assuming that …", if the steps leave out runs that an operator must rule out.
    _assumes: str = field(default="", compare=False, repr=False, kw_only=True)
    #: The cells that the function `initial` assigns, even if it assigns their default value.
    _initialised: frozenset[int] = field(default=frozenset(), compare=False, repr=False, kw_only=True)
    #: Stages the declared reductions on first use. Like lemmas, they are no part of the content hash.
    reductions: Callable[[], Declared] | None = field(default=None, compare=False, repr=False)
    #: Only of a reduced protocol: guarded updates that are applied to every state, in order, before it is stored.
    rewrites: tuple[Step, ...] = ()

    # For reports and pictures.
    _presentation: Presentation = field(default_factory=Presentation, compare=False, repr=False, kw_only=True)
    #: Every action and property by name, with a function that stages it again, so that a tool can watch its code run.
    _stagers: Mapping[str, Callable[[], object]] = field(default_factory=dict, compare=False, repr=False)
    #: For a stored trace or checkpoint, each feature of Kafka's messages that custom code switched off, and why.
    _conflict: tuple[tuple[str, str], ...] = field(default=(), compare=False, repr=False, kw_only=True)
    #: Warnings about the user's lines, kept for the gate and so that a cached result can repeat them.
    _cautions: tuple[Caution, ...] = field(default=(), compare=False, repr=False, kw_only=True)
    #: The comparisons in the user's code, to report those that the bounds are too small to reach.
    _margins: Mapping[str, Margins] = field(default_factory=dict, compare=False, repr=False, kw_only=True)

    @cached_property
    def lemmas(self) -> tuple[Predicate, ...]:
        """Untrusted helper invariants for proofs. They are staged on first use, so a plain search does not pay for
        them, and they are no part of the content hash. Raises `ModelError` if one is not well formed."""
        lemmas = tuple(stage() for stage in self.lemma_sources)
        used_names = self._collect_property_names()
        taken_names = used_names | {lemma.name for lemma in lemmas if not lemma._is_built_in}
        lemmas = tuple(lemma._avoid_names(taken_names) for lemma in lemmas)
        for lemma in lemmas:
            if lemma.name in used_names:
                problem = f"{self.name} already has a lemma, invariant or witness named {lemma.name!r}"
                raise ModelError(problem, where=lemma.place, instead="Rename one of them")
            used_names.add(lemma.name)
        self._check_reads(lemma.expr for lemma in lemmas)
        return lemmas

    def _collect_property_names(self) -> set[str]:
        return {NO_DEADLOCK, *(predicate.name for predicate in (*self.invariants, *self.witnesses, *self.progress))}

    @cached_property
    def cells(self) -> tuple[Cell, ...]:
        return cells_of(Record(**self.variables))

    @cached_property
    def scalarsets(self) -> tuple[Scalarset, ...]:
        """Every scalarset (domain of interchangeable individuals) of variables or parameters, sorted by name."""
        by_name = {domain.name: domain for domain in self._scalars() if isinstance(domain, Scalarset)}
        return tuple(by_name[name] for name in sorted(by_name))

    @cached_property
    def named_domains(self) -> tuple[Scalar, ...]:
        """Every enumeration and scalarset that variables or parameters mention."""
        return tuple(domain for domain in self._scalars() if domain.sort not in ("bool", "int"))

    @cached_property
    def action_named(self) -> dict[str, Action]:
        return {action.name: action for action in self.actions}

    @cached_property
    def _last_resumptions(self) -> dict[str, str]:
        """For each derived action that goes on from the last await of an action with a pause, that action's name."""
        origins = {action.name: action._origin for action in self.actions if action._origin}
        resumptions = {name: origin for name, origin in origins.items() if origin.role is StepRole.RESUME}
        pausing_actions = {origin.action for origin in resumptions.values() if not origin.handler}
        # An `except` goes on from a pause too, although its call may never succeed.
        pausing_actions -= {origin.action for origin in origins.values() if origin.role is StepRole.TIMEOUT}
        return {
            name: origin.action
            for name, origin in resumptions.items()
            if origin.action in pausing_actions
            and all(other.number <= origin.number for other in resumptions.values() if other.action == origin.action)
        }

    def _add_resumed_actions(self, names: Collection[str]) -> set[str]:
        """Return these actions, and those that they complete. One that waits for a commit can never run in one step."""
        return {*names, *(action for name, action in self._last_resumptions.items() if name in names)}

    @cached_property
    def step_numbers(self) -> dict[tuple[str, tuple[int, ...]], int]:
        """From an action and its arguments to the step's number."""
        return {(step.action, step.arguments): step.number for step in self.steps}

    @cached_property
    def awaited(self) -> tuple[tuple[Step, ...], ...]:
        """The fair steps, grouped by fairness constraint. Taking any step of a group satisfies its constraint."""
        groups: dict[tuple[object, ...], list[Step]] = {}
        for step in self.steps:
            action = self.action_named[step.action]
            if action.fairness is not None:
                groups.setdefault((step.action, *action.waited_for(step)), []).append(step)
        return tuple(map(tuple, groups.values()))

    def arguments(self, step: Step) -> dict[str, str]:
        """Return a step's arguments as text, by the names of their parameters."""
        action = self.action_named[step.action]
        texts = {
            parameter.name: parameter.domain.show(code)
            for parameter, code in zip(action.parameters, step.arguments, strict=True)
        }
        # For the oldest message between a sender and a receiver, the argument that gives its position is left out.
        return omit_default_arguments(texts, action._messages)

    def expressions(self) -> Iterator[Expr]:
        """The expressions of the guards, updates and properties."""
        for step in (*self.steps, *self.rewrites):
            yield from step.expressions()
        yield from (predicate.expr for predicate in (*self.invariants, *self.witnesses, *self.progress_conjuncts))
        yield from (conjunct.premise.expr for conjunct in self.progress_conjuncts if conjunct.premise)
        # `fair_where` limits a step's fairness to some states, so it matters only to properties of fair runs.
        if self.wants_fairness:
            yield from (step.fair_where for step in self.steps)

    @property
    def progress_conjuncts(self) -> tuple[LivenessProperty, ...]:
        """The conjuncts of all liveness properties."""
        return tuple(conjunct for liveness in self.progress for conjunct in liveness.conjuncts)

    @property
    def wants_fairness(self) -> bool:
        """Whether some property is about fair runs."""
        return any(liveness.wants_fairness for liveness in self.progress)

    @property
    def properties(self) -> tuple[Predicate, ...]:
        """The properties that may be selected: the invariants, freedom from deadlock, and the progress properties."""
        if NO_DEADLOCK in self.invariant_names:
            return (*self.invariants, *self.progress)
        return (*self.invariants, self._no_deadlock(), *self.progress)

    def _no_deadlock(self) -> Predicate:
        can_move_or_stop = disjunction(
            (*(step.enabled for step in self.steps), *(predicate.expr for predicate in self.terminal))
        )
        qualifier = " that is not terminal" if self.terminal else ""
        return Predicate(
            NO_DEADLOCK,
            # `Shape.STEPS` keeps reports from listing every cell that it reads. The property has no source line.
            Formula(Shape.STEPS, can_move_or_stop),
            None,
            f"In every state{qualifier}, some action is enabled.",
        )

    @property
    def invariant_names(self) -> tuple[str, ...]:
        return tuple(invariant.name for invariant in self.invariants)

    @property
    def witness_names(self) -> tuple[str, ...]:
        return tuple(witness.name for witness in self.witnesses)

    @property
    def _unrequested(self) -> tuple[str, ...]:
        """The names in `_on_request` that can still be added, since no action or property has that name yet."""
        used_names = self._stagers.keys()
        return tuple(name for name in self._on_request if name not in used_names)

    @cached_property
    def _extension_cache(self) -> dict[str, Protocol]:
        return {}  # one command asks for the same property a dozen times

    def _including(self, names: Iterable[str]) -> Protocol:
        """Return the protocol with those of the named invariants added that are staged only on request."""
        extended = self
        wanted_names = set(names)
        for name in self._unrequested:
            if name in wanted_names:
                cache = extended._extension_cache
                if name not in cache:
                    cache[name] = self._on_request[name](extended)
                extended = cache[name]
        return extended

    def selecting(self, invariants: Sequence[str], witnesses: Sequence[str] | None = None) -> Protocol:
        """The same protocol with only the named properties (and witnesses, unless all are to stay), in that order."""
        selected = _select_by_name("invariant", self._including(invariants).properties, invariants)
        return replace(
            self,
            invariants=tuple(predicate for predicate in selected if not isinstance(predicate, LivenessProperty)),
            progress=tuple(predicate for predicate in selected if isinstance(predicate, LivenessProperty)),
            witnesses=self.witnesses if witnesses is None else _select_by_name("witness", self.witnesses, witnesses),
        )

    # Permutations of a scalarset's members

    def moved_cells(self, permutation: Permutation) -> tuple[int, ...]:
        """For each cell the number of the cell that its value moves to."""
        numbers = {cell.path: cell.number for cell in self.cells}
        return tuple(numbers[permutation.path(cell.path)] for cell in self.cells)

    def permuted(self, state: State, permutation: Permutation) -> State:
        image = list(state)
        for cell, target in zip(self.cells, self.moved_cells(permutation), strict=True):
            image[target] = permutation.code(cell.domain, state[cell.number])
        return tuple(image)

    def permuted_step(self, step: Step, permutation: Permutation) -> Step | None:
        """The same action for the renamed members; none if staging showed that one impossible."""
        parameters = self.action_named[step.action].parameters
        arguments = tuple(
            permutation.code(parameter.domain, code) for parameter, code in zip(parameters, step.arguments, strict=True)
        )
        number = self.step_numbers.get((step.action, arguments))
        return None if number is None else self.steps[number]

    # Well-formedness

    def check(self) -> None:
        """Raise `ModelError` unless everything below fits together."""
        self._check_names()
        self._check_scalarsets()
        for step in self.steps:
            self._check_step(step)
        for predicate in (*self.invariants, *self.witnesses, *self.progress):
            _check_expression(predicate.expr, "bool", predicate.name, predicate.place)
        self._check_reads(self.expressions())
        self._check_initial()

    def _check_names(self) -> None:
        for kind, names in (
            ("actions", [action.name for action in self.actions]),
            (
                "invariants or witnesses",
                [predicate.name for predicate in (*self.invariants, *self.witnesses, *self.progress)],
            ),
        ):
            for name in names:
                if names.count(name) > 1:
                    raise ModelError(f"{self.name} has two {kind} named {name!r}", instead="Rename one of them")
        if len(self.steps) > STEP_LIMIT:
            raise ModelError(f"{self.name} has {len(self.steps)} steps; at most {STEP_LIMIT} can be numbered")
        if len(self.invariants) + len(self.witnesses) > PREDICATE_LIMIT:
            raise ModelError(f"{self.name} has more than {PREDICATE_LIMIT} invariants and witnesses")

    def _check_scalarsets(self) -> None:
        domain_by_sort: dict[str, Scalar] = {}
        for domain in self._scalars():
            if domain_by_sort.setdefault(domain.sort, domain) != domain and domain.sort not in ("bool", "int"):
                raise ModelError(f"two different domains are named {domain.sort!r}", instead="Rename one of them")

    def _scalars(self) -> Iterator[Scalar]:
        for domain in self.variables.values():
            yield from scalars_of(domain)
        for action in self.actions:
            for parameter in action.parameters:
                yield from scalars_of(parameter.domain)

    def _check_step(self, step: Step) -> None:
        if self.steps[step.number] is not step or step.action not in self.action_named:
            raise ModelError(f"step {step.number} of {step.action} is out of place in {self.name}")
        for condition in step.guard:
            _check_expression(condition.expr, "bool", step.action, condition.place)
        assigned = [update.cell for update in step.updates]
        if len(set(assigned)) != len(assigned):
            raise ModelError(f"{step.action} updates a cell twice")
        for update in step.updates:
            _check_expression(update.value, self.cells[update.cell].domain.sort, step.action, update.place)

    def _check_reads(self, roots: Iterator[Expr]) -> None:
        valid_reads = {cell.read() for cell in self.cells}
        for node in walk(roots):
            if node.op is Op.READ and node not in valid_reads:
                raise ModelError(
                    f"{self.name} reads cell {node.value}, of type {node.sort}, which it does not have",
                    instead="Do not reuse a symbolic value in another protocol",
                )

    def _check_initial(self) -> None:
        if not self.initial:
            raise ModelError(
                f"{self.name} has no initial state", instead="Weaken the require(...) conditions of initial(...)"
            )
        for state in self.initial:
            for cell, code in zip(self.cells, state, strict=True):
                if code not in cell.domain.codes():
                    raise ModelError(f"{cell.path} starts as {code}, which is not in {cell.domain}")

    # Identity

    @cached_property
    def content_hash(self) -> str:
        """A digest of the meaning: variables, staged graph, names. Comments, line numbers and order of definition of
        helpers do not count."""
        digest = hashlib.sha256()
        for line in self._description():
            digest.update(line.encode())
            digest.update(b"\n")
        return digest.hexdigest()[:32]

    def _description(self) -> Iterator[str]:
        """Yield the lines that are hashed. Users have stored these hashes, so even the repeated lines must stay."""
        node_texts = _serialise_nodes(self.expressions())
        yield from (f"domain {type(domain).__name__} {domain}" for domain in self.named_domains)
        yield from (f"action {a.name} {[(p.name, str(p.domain)) for p in a.parameters]}" for a in self.actions)
        yield from (f"cell {cell.path} {_key_sorts(cell)}: {cell.domain} {cell.domain.sort}" for cell in self.cells)
        yield from (f"initial {state}" for state in self.initial)
        for action in self.actions:
            yield f"action {action.name} {[(p.name, str(p.domain)) for p in action.parameters]}"
        yield from node_texts.values()
        index = {node: position for position, node in enumerate(node_texts)}
        if self.rewrites:
            yield f"rewrites {len(self.rewrites)}"
        for step in (*self.steps, *self.rewrites):
            guard = [index[condition.expr] for condition in step.guard]
            updates = [(update.cell, index[update.value]) for update in step.updates]
            yield f"step {step.action}{step.arguments} {guard} {updates}"
        yield from (f"invariant {invariant.name} {index[invariant.expr]}" for invariant in self.invariants)
        for invariant in self.invariants:
            if isinstance(invariant, StepInvariant):  # the relation decides which step a trace ends with
                yield f"of steps {invariant.name} {list(_serialise_nodes(iter([invariant.relation.expr])).values())}"
        yield from (f"witness {witness.name} {index[witness.expr]}" for witness in self.witnesses)
        for liveness in self.progress_conjuncts:
            premise = index[liveness.premise.expr] if liveness.premise else None
            yield f"progress {liveness.name} {liveness.course} {premise} {index[liveness.expr]} {liveness.undisturbed}"
            if isinstance(liveness, Recovery):
                # Recoverability also depends on its goals, and on which steps count as fault-free (benign).
                yield from _serialise_nodes(liveness.expressions()).values()
                yield f"benign {[[step.number for step, _ in clause.benign] for clause in liveness.clauses]}"
                for clause in liveness.prompt_clauses:
                    yield f"prompt {sorted(clause.prompt_steps)} slow {sorted(clause.slow_steps)}"
        if self.wants_fairness:
            yield from (f"fair {action.name} {action.fairness}" for action in self.actions)
            yield from (f"fair each {a.name} {a.fair_each}" for a in self.actions if a.fair_each is not None)
            yield f"fair where {[index[step.fair_where] for step in self.steps]}"
            if self.goes_on:
                yield "goes on"


def cells_of(variables: Record) -> tuple[Cell, ...]:
    """The cells that a state of these variables has."""
    return tuple(Cell(number, leaf.path, leaf.domain) for number, leaf in enumerate(leaves(variables)))


def _select_by_name(kind: str, predicates: tuple[Predicate, ...], names: Sequence[str]) -> tuple[Predicate, ...]:
    by_name = {predicate.name: predicate for predicate in predicates}
    for name in names:
        if name not in by_name:
            raise ModelError(f"there is no {kind} {name!r}", instead=nearest(name, by_name))
    return tuple(by_name[name] for name in dict.fromkeys(names))


def _key_sorts(cell: Cell) -> list[str]:
    """Return the type of each key in a cell's path, which the text `[A]` alone does not tell."""
    return [part.domain.sort for part in cell.path.parts if isinstance(part, Key)]


def _serialise_nodes(roots: Iterator[Expr]) -> dict[Expr, str]:
    texts: dict[Expr, str] = {}
    index: dict[Expr, int] = {}
    for node in walk(roots):
        index[node] = len(index)
        texts[node] = f"{node.op._value_} {[index[arg] for arg in node.args]} {node.value} {node.sort}"
    return texts


def scalars_of(domain: Domain) -> Iterator[Scalar]:
    """Every scalar that a domain mentions: leaves, keys, elements, and what options are options of."""
    match domain:
        case Map(key, value):
            yield from scalars_of(key)
            yield from scalars_of(value)
        case Set(element) | Subsets(element):
            yield from scalars_of(element)
        case SequenceDomain(element):
            yield from scalars_of(element)
        case Record(fields=fields):
            for part in fields.values():
                yield from scalars_of(part)
        case Option(inner):
            yield from scalars_of(inner)
        case Scalar():
            yield domain


def _check_expression(expr: Expr, sort: str, owner: str, place: SourceLocation | None) -> None:
    if expr.sort != sort:
        raise ModelError(f"{owner} has a value of type {expr.sort} where {sort} is needed", where=place)
    if expr.low > expr.high or (expr.op is Op.CONSTANT and expr.low != expr.value):
        raise ModelError(f"{owner} holds an expression with an impossible range", where=place)
