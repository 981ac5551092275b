"""Recoverability on the whole state graph. It shares only the evaluator with the checker, and not the definition."""

from functools import cache
from operator import itemgetter

from tidegauge.model.language.evaluate import apply, evaluate
from tidegauge.model.language.expr import cells_read
from tidegauge.model.language.show import to_json


class Graph:
    """For Kafka without operations or storage features, and with only fair actions as benign ones."""

    def __init__(self, spec):
        self.protocol, self.bounds = spec.full_protocol(), spec.all_bounds()
        self.after = cache(lambda state: [(s, apply(self.protocol, s, state)) for s in self._enabled(state)])
        self._guards = [(step, [_cached(each.expr) for each in step.guard]) for step in self.protocol.steps]
        self._cells = {str(cell.path): cell.number for cell in self.protocol.cells}
        self._up = {name: self._cells.get(f"replicas[{name}].up") for name in "ABC"[: self.bounds["replicas"]]}
        self.read = cache(lambda state: to_json(self.protocol, state))

    def _enabled(self, state):
        return (step for step, guard in self._guards if all(holds(state) for holds in guard))

    def running(self, state):
        return {name for name, cell in self._up.items() if cell is None or state[cell]}

    def in_sync(self, state):
        return {name for name in self._up if state[self._cells[f"quorum.isr[{name}]"]]}

    def qualifies(self, state):
        running = self.running(state)
        return len(running) >= self.bounds["min_insync"] and bool(running & self.in_sync(state))

    def benign(self, state, restarts):
        for step, after in self.after(state):
            is_fair = self.protocol.action_named[step.action].fairness and evaluate(step.fair_where, state)
            if is_fair and (restarts or self.running(after) == self.running(state)):
                yield after

    def has_recovered(self, state, restarts):
        if not self.running(state) <= self.in_sync(state):
            return False
        values, running = self.read(state), self.running(state)
        quorum, replicas = values["quorum"], values["replicas"]
        stopped = replicas.keys() - running
        if (restarts and stopped) or quorum["leader"] not in running or {*quorum.get("fenced", stopped)} != stopped:
            return False
        leader = replicas[quorum["leader"]]
        wanted = {"log": leader["log"], "high_watermark": len(leader["log"]), "truncating": False}
        wanted |= {name: quorum[name] for name in ("leader", "leader_epoch")}
        writers = [self.protocol.arguments(step)["leader"] for step, _ in self.after(state) if step.action == "write"]
        is_full = values["next_record"] == self.bounds["records"] or len(leader["log"]) == self.bounds["log_size"]
        return (
            all(replicas[name][key] == value for name in running for key, value in wanted.items())
            and {*quorum["isr"]} == {*leader["isr"]}
            and not leader.get("proposal", {}).get("isr")
            and (is_full or quorum["leader"] in writers)
        )

    def reachable(self, epochs):
        def within(state):
            return (after for _, after in self.after(state) if after[self._cells["next_epoch"]] <= epochs)

        return _closure(self.protocol.initial[:1], within)  # the others differ only in names

    def stuck(self, states):
        return self._lost(set(states), True) | self._lost(set(filter(self.qualifies, states)), False)

    def _lost(self, states, restarts):
        before = {state: [] for state in _closure(states, lambda state: self.benign(state, restarts))}
        for state in before:
            for after in self.benign(state, restarts):
                before[after].append(state)
        return states - _closure([each for each in before if self.has_recovered(each, restarts)], before.get)


@cache
def _cached(expr):
    read, known = itemgetter(0, *cells_read(expr)), {}
    return lambda state: known[key] if (key := read(state)) in known else known.setdefault(key, evaluate(expr, state))


def _closure(starts, following):
    seen = set(starts)
    for state in (queue := list(seen)):
        queue += (new := set(following(state)) - seen)
        seen |= new
    return seen
