"""Finds and proves the theorems that a copy of a machine inherits. `make theorems` stores them.

The machine gets further variables that no step assigns, and that therefore stand for any arguments of a fact.
"""

import json
import re
import sys
from collections import defaultdict
from dataclasses import replace
from hashlib import sha256
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import NamedTuple

from records import attempt_for, list_undone

from tidegauge.checker.base.limits import room_for_depth
from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.recovery_check import RecoveryCheck
from tidegauge.checker.core.prove import inheritance
from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.goals import StepContext
from tidegauge.checker.core.prove.all_sizes.inherited_steps import AllSizesInheritance, find_variables
from tidegauge.checker.core.prove.all_sizes.lowering import Lowering
from tidegauge.checker.core.prove.all_sizes.proof import Induction
from tidegauge.checker.core.prove.all_sizes.solver import SolverContext, solver_tuning
from tidegauge.checker.core.prove.all_sizes.substitution import StateReader
from tidegauge.checker.core.prove.all_sizes.tasks import TaskProver
from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.induction import orbit_representatives
from tidegauge.checker.core.prove.inheritance import Theorems, digest_text
from tidegauge.checker.core.prove.inherited_steps import BoundedInheritance, list_variables
from tidegauge.checker.core.prove.normal_form import normal_form
from tidegauge.checker.core.prove.places import is_library_code
from tidegauge.checker.core.prove.rounds import certificates
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import arbitrary
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.checker.kafka.machine.originals.stamps import MESSAGES, SMALL, STORAGE
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.checker.spec.protocol_source import sized_for_proofs
from tidegauge.model.language.expr import cells_read

FOLDER = SMALL.sketch.parents[1] / "theorems"
#: Each file's original, and the encoding that it is about.
FILES = {
    f"{original.name.replace(' ', '-')}-{encoding}": (original, encoding)
    for original in (SMALL, MESSAGES, STORAGE)
    for encoding in ("base-bounds", "spare-epochs", "all-sizes", "any-cluster")
    if encoding != "any-cluster" or original.has_any_cluster_proof
}
ARGUMENTS = """
    any_offset: Offset
    any_epoch: Epoch
    any_epoch_or_none: Epoch | None
    any_id: RecordId
    any_log: Annotated[BoundedList[Entry], Range(0, log_size)]
    quorum: Controller
"""
FACTS = [
    "is_committed(state, state.any_offset, state.any_id, state.any_epoch)",
    "are_committed(state, state.any_log)",
    "are_committed(state, state.any_log, state.any_offset)",
    "is_known_committed(state, state.any_offset, state.any_epoch)",
    "is_known_committed(state, state.any_offset, number(state.any_epoch_or_none))",
    "all(is_known_committed(state, state.any_offset, floor(state, name)) for name in state.replicas)",
    "all(is_known_committed(state, state.replicas[id_].high_watermark, floor(state, id_)) for id_ in state.replicas)",
]
#: Its conjuncts rely on each other.
WHOLE_FACT = "commits_were_acknowledged(state)"
IMPORTS = """
from tidegauge.model.kafka.argument import are_committed, commits_were_acknowledged, floor, is_committed
from tidegauge.model.kafka.argument import is_known_committed, were_deleted
from tidegauge.model.plain import lemma
"""
#: The most work of z3 for one obligation. One that needs more is left to each copy's own proof.
BUDGET = 300_000


def write_copy(original, folder, has_facts):
    """The spec of the original with the arguments, and with each fact as a lemma."""
    facts = [*FACTS, "were_deleted(state, state.any_offset)"] if original is STORAGE else FACTS
    facts = [*facts, WHOLE_FACT] if has_facts else []
    lemmas = [f"@lemma\ndef fact_{number}(state):\n    return {fact}\n\n\n" for number, fact in enumerate(facts)]
    names = ", ".join(f"fact_{number}" for number in range(len(facts)))
    text = original.path.read_text(encoding="utf-8").replace("\n    quorum: Controller\n", ARGUMENTS)
    text = text.replace("\n__original__", f"{IMPORTS}\n__original__")
    text = text.replace("\nactions = [", f"\n{''.join(lemmas)}actions = [")
    text = text.replace("    invariants=[", f"    lemmas=[{names}],\n    invariants=[")
    (copy := Path(folder, f"facts_{has_facts}", "machine.py")).parent.mkdir()
    copy.write_text(text, encoding="utf-8")
    return load_spec(copy)


def is_argument(variable):
    return "any_" in variable.name


class Obligation(NamedTuple):
    """That a step keeps a formula true. The `lemmas` are what its proof may assume beside the guard."""

    formula: object
    step: object
    guard: object
    transition: object
    lemmas: list
    name: str = ""


def find_support(solver, goals, candidates, preferred):
    """Few of the candidates, which map to their literals, that imply the goals. None if all of them do not."""
    support = []
    for goal in goals:
        if solver.prove(goal, map(candidates.get, support)) == Proved():
            continue
        ordered = dict.fromkeys([*support, *(lemma for lemma in candidates if lemma in preferred), *candidates])
        needed = solver._minimal_premises(goal, [*map(candidates.get, ordered)])
        if needed is None:
            return None
        support += (lemma for lemma in ordered if candidates[lemma] in needed and lemma not in support)
    return support


class AtFixedBounds:
    def __init__(self, original, encoding, folder):
        options = Options(workers=1, cache=False)
        clock = options.clock(SILENT)
        spec, with_facts = (write_copy(original, folder, has_facts) for has_facts in (False, True))
        if encoding == "spare-epochs":
            spec, with_facts = (RecoveryCheck(each, options, clock).extended_spec for each in (spec, with_facts))
        with sized_for_proofs():
            protocol = replace(spec, invariants=tuple(original.invariants)).full_protocol()
            self._facts = [lemma for lemma in with_facts.full_protocol().lemmas if not is_library_code(lemma.place)]
            versions = [protocol]
            if encoding == "base-bounds":
                versions.insert(0, get_edits(spec).add_faults(protocol, list_undone(spec)))
        self._proofs = [(version, next(certificates(version, (), options, clock))) for version in versions]
        variables = list_variables(protocol.cells)
        self.variables = [variable for variable in variables if not is_argument(variable)]
        self.inheritance = BoundedInheritance(describe_variables(self.variables), protocol.cells)
        conjuncts = self.inheritance.list_conjuncts(normal_form(protocol.cells))
        self.assumptions = [part for part in conjuncts if not self.inheritance.has_arguments(part)]
        self._state = arbitrary(protocol.cells)

    def list_obligations(self):
        inheritance = self.inheritance
        for protocol, certificate in self._proofs:
            lemmas = [claim.expr for claim in certificate.proved]
            formulas = [*lemmas, *list_parts(inheritance, [fact.expr for fact in self._facts])]
            for step in orbit_representatives(protocol, certificate.group):
                updates = {update.cell: update.value for update in step.updates}
                transition = inheritance.describe_step(step.enabled, updates, [*self.assumptions, *lemmas])
                yield [Obligation(formula, step, step.enabled, transition, lemmas) for formula in formulas]

    def _list_goals(self, obligation):
        """A step that leaves a domain has no successor. But a copy may assign otherwise what the formula ignores."""
        state = self._state
        cells = cells_read(obligation.formula)
        after = state.after(update for update in obligation.step.updates if update.cell in cells)
        conjuncts = state.circuit.conjuncts(after.holds(obligation.formula))
        return [state.circuit.implies(after.in_domains(), conjunct) for conjunct in conjuncts]

    def open_step(self, obligation):
        state = self._state
        solver = SatSolver(state)
        solver.assume(*map(state.holds, [obligation.guard, *self.assumptions]))
        return solver

    def propose_supports(self, solver, obligation, preferred):
        candidates = {lemma: self._state.holds(lemma) for lemma in (obligation.formula, *obligation.lemmas)}
        support = find_support(solver, self._list_goals(obligation), candidates, preferred)
        return [] if support is None else [support]

    def proves(self, solver, obligation, lemmas, **_):
        premises = [*map(self._state.holds, [obligation.formula, *lemmas])]
        return all(solver.prove(goal, premises) == Proved() for goal in self._list_goals(obligation))


class ForAllSizes:
    def __init__(self, original, encoding, folder):
        spec = replace(write_copy(original, folder, False), invariants=tuple(original.invariants))
        if encoding == "any-cluster":
            spec = replace(spec, protocol_source=get_edits(spec).in_any_cluster())
        self._attempts = [attempt_for(spec, undone=undone) for undone in (list_undone(spec), ())]
        system = self._attempts[0].encodings.system
        self._facts = []
        if encoding == "all-sizes":
            with_facts = attempt_for(replace(write_copy(original, folder, True), invariants=spec.invariants))
            self._facts = [claim for name, claim in with_facts._symbolic_claims.items() if name.startswith("Fact")]
        self.variables = [variable for variable in find_variables(system).values() if not is_argument(variable)]
        self.inheritance = AllSizesInheritance(describe_variables(self.variables), system)
        conjuncts = f.conjuncts(system.type_assumptions())
        self.assumptions = [part for part in conjuncts if not self.inheritance.has_arguments(part)]

    def list_obligations(self):
        inheritance = self.inheritance
        for attempt in self._attempts:
            system = attempt.encodings.system
            claims = [attempt._symbolic_claims[name] for name in attempt._hypothesis]
            induction = Induction(attempt.encodings, SolverContext(), claims, symmetry=True)
            self._system = system
            self._records = attempt.advice.records
            self._names = {formula: name for name, formula in induction._claims.items()}
            setup = induction._setup._replace(in_domains=f.and_(*self.assumptions), scalarsets=())
            self._prover = TaskProver(setup, SolverContext(budget=BUDGET))
            lemmas = [*self._names]
            facts = list_parts(inheritance, map(system.formula_of, self._facts))
            for step in induction.steps:
                transition = inheritance.describe_step(step, [*self.assumptions, *lemmas])
                self._hints = [*system.hints(step)]
                after = Lowering(step.after)
                self._goals = {system.formula_of(claim): system.formula_of(claim, after) for claim in claims}
                self._goals |= zip(facts, map(StateReader(step.after), facts), strict=True)
                yield [Obligation(formula, step, step.guard, transition, lemmas) for formula in self._goals]

    def _get_encoder(self, step):
        if self._system.is_parameterized:
            return self._prover.cluster_encoder(max(3, step.skolem_count + 1))
        return self._prover.small_encoder

    def open_step(self, obligation):
        return self._get_encoder(obligation.step).make_solver(obligation.guard, *self.assumptions)

    def propose_supports(self, solver, obligation, preferred):
        """What is enough at small bounds may be too little for z3."""
        encode = self._get_encoder(obligation.step)
        candidates = {lemma: encode(lemma) for lemma in (obligation.formula, *obligation.lemmas)}
        goals = encode.state.circuit.conjuncts(encode(self._goals[obligation.formula]))
        support = find_support(solver, goals, candidates, preferred)
        if support is None:
            return []
        return [support, obligation.lemmas] if obligation.formula in obligation.lemmas else [support]

    def proves(self, _solver, obligation, lemmas, is_stored=False):
        step = obligation.step
        name = self._names.get(obligation.formula, "fact")
        claims = {self._names.get(lemma, "fact"): lemma for lemma in (obligation.formula, *lemmas)}
        situation = StepContext(step.guard, self._hints, self._records.get(str(step)), step.skolem_count)
        # What z3 was asked before may lead it astray, so a stored theorem gets a second attempt with a new prover.
        for is_retry in (False, True)[: 1 + is_stored]:
            prover = TaskProver(self._prover.setup, SolverContext(budget=10 * BUDGET)) if is_retry else self._prover
            prover.context.work_spent = 0
            with prover.make_goal_prover(claims, situation) as goals:
                if goals.prove_claim(self._goals[obligation.formula], name):
                    return True
        return False


def list_parts(inheritance, facts):
    """A lemma's conjunction absorbs that of a fact, so each conjunct gets a theorem."""
    facts = [*facts]
    parts = [*map(inheritance.list_conjuncts, facts[:-1]), facts[-1:]]
    return [*{inheritance.digest_shape(part): part for conjuncts in parts for part in conjuncts}.values()]


def describe_variables(variables):
    return Theorems(frozenset(digest_text(repr(variable)) for variable in variables), frozenset(), {})


def stage_encoding(name, folder):
    original, encoding = FILES[name]
    return (ForAllSizes if encoding in ("all-sizes", "any-cluster") else AtFixedBounds)(original, encoding, folder)


def get_key(inheritance, obligation):
    formula = obligation.formula
    return inheritance.digest_shape(formula), inheritance.digest_changes(formula, obligation.transition)


def find_theorems(encoding):
    """By shape and by changes, the digests of each set of premises."""
    inheritance = encoding.inheritance
    premises = defaultdict(lambda: defaultdict(list))
    preferred = defaultdict(set)
    failed = set()
    for obligations in encoding.list_obligations():
        with encoding.open_step(obligations[0]) as solver:
            for obligation in obligations:
                formula = obligation.formula
                shape, changes = get_key(inheritance, obligation)
                is_untouched = changes == inheritance.digest_changes(
                    formula, obligation.transition._replace(changes={})
                )
                if is_untouched or any(map(obligation.transition.known.issuperset, premises[shape][changes])):
                    continue
                if (shape, changes, obligation.guard) in failed:
                    continue
                supports = encoding.propose_supports(solver, obligation, {formula, *preferred[formula]})
                support = next((each for each in supports if encoding.proves(solver, obligation, each)), None)
                if support is None:
                    failed.add((shape, changes, obligation.guard))
                    continue
                if support is not obligation.lemmas:
                    preferred[formula].update(support)
                formulas = (
                    *inheritance.list_conjuncts(obligation.guard),
                    *(each for each in support if each is not formula),
                )
                premises[shape][changes].append({*map(inheritance.digest, formulas)})
    return premises


def list_unproved(encoding, theorems):
    """The stored theorems that are not proved from just their premises."""
    inheritance = encoding.inheritance
    assert theorems.variables == describe_variables(encoding.variables).variables
    assert theorems.assumptions == {*map(inheritance.digest, encoding.assumptions)}
    unproved = {
        (shape, changes, premises)
        for shape, by_changes in theorems.premises.items()
        for changes, choices in by_changes.items()
        for premises in choices
    }
    for obligations in encoding.list_obligations():
        guard = {*map(inheritance.digest, inheritance.list_conjuncts(obligations[0].guard))}
        with encoding.open_step(obligations[0]) as solver:
            for obligation in obligations:
                shape, changes = get_key(inheritance, obligation)
                for premises in theorems.premises.get(shape, {}).get(changes, ()):
                    lemmas = [lemma for lemma in obligation.lemmas if inheritance.digest(lemma) in premises]
                    is_open = (shape, changes, premises) in unproved and guard <= premises
                    if is_open and encoding.proves(solver, obligation, lemmas, is_stored=True):
                        unproved.remove((shape, changes, premises))
    return unproved


def write_text(encoding, premises):
    """With a line for each shape."""
    formulas = sorted({digest for each in premises.values() for sets in each.values() for s in sets for digest in s})
    numbers = {digest: number for number, digest in enumerate(formulas)}
    header = {
        "variables": sorted(describe_variables(encoding.variables).variables),
        "assumptions": sorted(map(encoding.inheritance.digest, encoding.assumptions)),
        "formulas": formulas,
    }
    lines = []
    for shape, by_changes in premises.items():
        theorems = {key: [sorted(map(numbers.get, each)) for each in sets] for key, sets in by_changes.items() if sets}
        if theorems:
            lines.append(f'"{shape}":{json.dumps(theorems, separators=",:")}')
    parts = [f'"{key}":{json.dumps(value, separators=",:")}' for key, value in header.items()]
    return "{\n" + ",\n".join([*parts, '"premises":{\n' + ",\n".join(lines) + "}"]) + "\n}\n"


def store_theorems(encoding, premises, path):
    """z3's answers depend on its earlier questions, so keep only what the test, which asks fewer, proves too."""
    while True:
        path.write_text(write_text(encoding, premises), encoding="utf-8")
        theorems = inheritance.read_theorems.__wrapped__(path)
        if not (unproved := list_unproved(encoding, theorems)):
            return
        for shape, changes, digests in unproved:
            premises[shape][changes].remove(digests)


def digest_files():
    return sha256(b"".join(path.read_bytes() for path in sorted(FOLDER.iterdir()))).hexdigest()[:32]


if __name__ == "__main__":
    for file_name in sys.argv[1:] or FILES:
        with TemporaryDirectory() as temporary, solver_tuning(), room_for_depth():
            staged = stage_encoding(file_name, temporary)
            store_theorems(staged, find_theorems(staged), FOLDER / f"{file_name}.json")
    module = Path(inheritance.__file__)
    source = re.sub(r'(SHIPPED_DIGEST: Final = )".*"', rf'\1"{digest_files()}"', module.read_text(encoding="utf-8"))
    module.write_text(source, encoding="utf-8")
