"""Compares a machine with the full model by SAT, for every state within the bounds, reachable or not."""

from tidegauge.checker.core.prove.answers import Proved
from tidegauge.checker.core.prove.sat import SatSolver
from tidegauge.checker.core.prove.symbolic import Symbolic, arbitrary
from tidegauge.model.language import step_text


def steps(model):
    found = {step_text(model, step).replace("_if_matching", ""): step for step in model.steps}
    assert len(found) == len(model.steps)
    return found


def differences(small, full, widened=()):
    """The actions and invariants that differ. Variables that only the full model has may have any value. A `widened`
    action may have more steps than in the full model."""
    cells = {str(cell.path): cell for cell in full.cells}
    twins = [cells[str(cell.path)] for cell in small.cells]
    assert [cell.domain.codes() for cell in twins] == [cell.domain.codes() for cell in small.cells]

    def projected(values):
        return tuple(values[cell.number] for cell in twins)

    whole = arbitrary(full.cells)
    circuit = whole.circuit
    part = Symbolic(circuit, small.cells, projected(whole.values))
    ours, theirs = steps(small), steps(full)
    found = {
        (ours | theirs)[text].action
        for text in ours.keys() ^ theirs.keys()
        if text in theirs or ours[text].action not in widened
    }
    if set(small.initial) != set(map(projected, full.initial)):
        found.add("initial")

    def obligations():
        for one, other in zip(small.invariants, full.invariants, strict=True):
            yield one.name, circuit.iff(part.holds(one.expr), whole.holds(other.expr)), []
        for one, other in ((step, theirs[text]) for text, step in ours.items() if text in theirs):
            guard, compare = whole.holds(other.enabled), circuit.implies if one.action in widened else circuit.iff
            yield one.action, compare(guard, part.holds(one.enabled)), []
            for pair in zip(part.after(one.updates).values, projected(whole.after(other.updates).values), strict=True):
                yield one.action, circuit.equal(*pair), [guard]

    with SatSolver(whole) as solver:
        return found | {name for name, *claim in obligations() if not isinstance(solver.prove(*claim), Proved)}
