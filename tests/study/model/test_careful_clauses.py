"""`careful-operation` excludes what its five clauses say, and nothing else.

The clauses are transcribed here from the manual, as conditions on the model without any assumption. SAT compares the
two models step by step, in every state that satisfies an inductive invariant.
"""

from functools import reduce

import pytest

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.circuit import FALSE, TRUE, constant, zero_or_one
from tidegauge.checker.core.prove.induction import prove_inductive
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.checker.spec import load_spec
from tidegauge.model.language import all_of, implies, lemma, none
from tidegauge.model.language.staging.functions import adding

REPLICAS = "ABC"
REMOVALS = ("remove_replica", "cancel_reassignment", "complete_reassignment", "remove_replica_and_elect")
#: The model lets these happen at any time, and Kafka only as part of breaking a clause: trimming an offline partition's
#: ELR sets min ISR above an empty ISR (2), and a leader outside the ISR follows from a time without ELR (4).
AFTER_A_BREACH = ("trim_elr", "keep_offline_leader", "fence_kept_leader")


@lemma
def nothing_is_stale(state):
    quorum = state.quorum
    return all_of(
        implies(quorum.isr.size >= quorum.min_insync, quorum.eligible.is_empty),
        implies(quorum.leader != none, quorum.last_leader == none),
        *(
            ~(state.recovering.has(each) & state.replicas[each].up & (quorum.isr.has(each) | quorum.removed.has(each)))
            for each in state.replicas
        ),
    )


def clauses(action, replica, before, after, circuit):
    """Whether the step keeps them, and who is recovering afterwards."""

    def has(state, name, each):
        return state[f"{name}[{each}]"].at_least(1)

    def reach_min_isr(members):
        return circuit.at_most(after["quorum.min_insync"], reduce(circuit.add, map(zero_or_one, members)))

    recovering, assigned, usable = [], [], []
    for each in REPLICAS:
        stops = TRUE if action in ("lose_power", "fail_directory") and replica == each else FALSE
        in_isr, is_removed = has(after, "quorum.isr", each), has(after, "quorum.removed", each)
        is_back = circuit.all_of([after[f"replicas[{each}].up"].at_least(1), circuit.any_of([in_isr, is_removed])])
        recovering.append(circuit.all_of([circuit.any_of([has(before, "recovering", each), stops]), -is_back]))
        assigned.append(circuit.all_of([recovering[-1], -is_removed]))
        usable.append(circuit.any_of([in_isr, has(after, "quorum.eligible", each), assigned[-1]]))
    kept = [
        -reach_min_isr(assigned),
        reach_min_isr(has(after, "quorum.isr", each) for each in REPLICAS) if action == "set_min_insync" else TRUE,
        reach_min_isr(usable) if action in REMOVALS else TRUE,
        FALSE if action == "elect_by_hand" else -after["quorum.elr_off"].at_least(1),
        FALSE if action == "drop_directory" else TRUE,
    ]
    return circuit.all_of(kept), {
        f"recovering[{each}]": zero_or_one(it) for each, it in zip(REPLICAS, recovering, strict=True)
    }


def by_path(state):
    return {str(cell.path): value for cell, value in zip(state.cells, state.values, strict=True)}


@pytest.mark.slow
def test_the_assumption_is_its_clauses():
    spec = load_spec("current/kafka-fixed").changed({"log_size": 1, "records": 1, "epochs": 3})
    careful, free = (
        adding(spec.protocol(), [nothing_is_stale]),
        spec.changed(features={"assumption": "none"}).protocol(),
    )
    proved = prove_inductive(careful, careful.lemmas).names
    assert "NothingIsStale" in proved
    now = arbitrary(careful.cells)
    before, circuit = by_path(now), now.circuit
    old = Symbolic(circuit, free.cells, tuple(before.get(str(cell.path), constant(0)) for cell in free.cells))
    twins, wrong = {(step.action, step.arguments): step for step in careful.steps}, set()
    with SatSolver(now) as solver:
        solver.assume(*(now.holds(each.expr) for each in careful.lemmas if each.name in proved))
        for step in (step for step in free.steps if step.action not in AFTER_A_BREACH):
            after, twin = by_path(old.after(step.updates)), twins.pop((step.action, step.arguments), None)
            kept, recovering = clauses(step.action, str(free.arguments(step).get("replica")), before, after, circuit)
            allowed = circuit.all_of([old.holds(step.enabled), kept])
            if solver.prove(circuit.iff(allowed, now.holds(twin.enabled) if twin else FALSE)) != Proved():
                wrong.add((step.action, "guard"))
            after |= recovering
            for path, value in by_path(now.after(twin.updates)).items() if twin else ():
                if value != after[path] and solver.prove(circuit.equal(value, after[path]), [allowed]) != Proved():
                    wrong.add((step.action, path))
    assert (sorted(wrong), twins) == ([], {})
