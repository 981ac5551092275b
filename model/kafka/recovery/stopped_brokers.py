"""Finds the states in which a step would make a broker act although it is down.

Suppose that a user adds an action `repair(replica)` that rewrites the replica's log, and forgets to require that the
broker is up. A proof that the partition can recover must not rely on that. For `repair(replica=B)`, this file builds a
condition like "B is down and the step changes B's log". `recoverability` excludes the step in those states, so its
verdict depends on this file.

A step need not say who performs it, so `Broker.acts_while_down` infers that from its data. B acts if the step:

1. reads or changes B's own data, such as `replicas[B].log`, or `held[B]` in a global variable that the user has added;
2. sends a message from B, or consumes a message to B; or
3. seems to hear from B, as when `heartbeat(leader=A, follower=B)` sets `replicas[A].heard[B]`.

The state is a list of cells: small integers with a path such as `replicas[B].up`, or `quorum.…` for the controller. A
step's guard (`enabled`) and `updates` are formulas over the cells, so most results here are formulas too.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from itertools import chain
from typing import Final

from tidegauge.model.language import expr as ex
from tidegauge.model.language.expr import Expr, Op
from tidegauge.model.language.messages.messages import COPIES, RECEIVER, SENDER, networks
from tidegauge.model.language.protocol import Cell, Protocol, Step
from tidegauge.model.language.staging.step_invariants import substitute_cells, substitute_in_all

#: The messages that the model stores with the broker that has sent them, or that is to receive them.
_SENT: Final = ("proposal", "late_fetch", "further_fetches")
_AWAITED: Final = ("isr_response", "answers", "fetched_log")


class Broker:
    """Knows which cells belong to one broker, and judges from them whether a step is that broker's doing.

    A step that names no actor counts as the broker's where it uses the broker's variables, or sends or consumes a
    message in its name. In a new action, so does using its entry in a variable that the user has added, such as
    `held[B]`.
    """

    def __init__(self, protocol: Protocol, name: str, added: Collection[str]) -> None:
        # Sort the cells by the rule that they matter to. All examples are for broker B.
        # First map each of the broker's cells to its field: a path such as ("replicas", "B", "log", ...) gives "log".
        self._paths = [(cell, cell.path.names) for cell in protocol.cells]
        fields = {cell: path[2] for cell, path in self._paths if path[:2] == ("replicas", name)}
        self.up, self.leader = (next(cell for cell in fields if fields[cell] == field) for field in ("up", "leader"))
        self._protocol = protocol
        self._name = name
        self._dependence: dict[frozenset[int], dict[Expr, Expr]] = {}  # steps share most of their expressions
        nets = networks(protocol.variables)
        # `added` has the paths of the user's variables. Blank their names, so that a new variable is local to the
        # broker even if it is named like one of Kafka's messages.
        fields = {cell: "" if f"replicas.{field}" in added else field for cell, field in fields.items()}
        # Rule 1 leaves out `up`, which anyone may test, and messages, which are in flight although they are kept here.
        self._local_cells = {cell.number for cell in fields if fields[cell] not in ("up", *_SENT, *_AWAITED)}
        self._broker_names = {path[1] for _, path in self._paths if path[0] == "replicas"}
        self._request_cells = {cell.number for cell in fields if fields[cell] in _SENT}
        # For rule 2: how many copies of each message in a user's network are in flight from this broker, and to it.
        self._copies: dict[str, list[Expr]] = {SENDER: [], RECEIVER: []}
        self._payloads: list[tuple[Expr, Expr]] = []  # each cell of a message from the broker, with its copies
        self._entries = set[int]()  # such as `held[B]`, in a global variable of the user's
        # The next three serve rule 3.
        self._foreign_cells = set[int]()  # such as `replicas[A].heard[B]`, or a message that another broker sent
        self._if_present = {self.up.number: ex.TRUE}  # the values that make the broker up and unfenced
        self._controller_cells = set[int]()  # such as `quorum.heard[B]`
        # Then fill those collections from all cells. `notes` is the set for a cell that others keep about the broker.
        for number, (variable, *rest) in enumerate(path for _, path in self._paths):
            # Test the paths under which `added` could list this cell: "held", "quorum.heard" or "replicas.heard".
            is_added = any(path in added for path in (variable, *(f"{variable}.{part}" for part in rest[:2])))
            notes = self._controller_cells if variable == "quorum" else self._foreign_cells
            if variable in nets:
                # A path such as ("net", "vote", "A", "B", "copies") gives the key {"sender": "A", "receiver": "B"}.
                # `kind.ends` adds a sender or receiver that is the same for all votes, such as the controller.
                kind = nets[variable]._kinds[rest[0]]
                key = {**dict(zip(kind.keys, rest[1:], strict=False)), **kind.ends}
                if key.get(SENDER) != name:
                    self._foreign_cells.add(number)
                if rest[-1] == COPIES:
                    self._register_message(protocol.cells[number], key)
            elif is_added and name in rest:
                # The cell is indexed by B. `held[B]` is B's own, while `quorum.heard[B]` is a note about B.
                (self._entries if variable in added else notes).add(number)
            elif is_added and name in map((domain := protocol.cells[number].domain).show, domain.codes()):
                notes.add(number)  # its value may be the broker
            elif [variable, *rest] == ["quorum", "fenced", name]:
                self._if_present[number] = ex.FALSE

    def _register_message(self, copies: Cell, key: Mapping[str, str]) -> None:
        """Record formulas for how many copies of one message are in flight from this broker, and how many to it.

        A network has a fixed slot of cells for each possible message. `copies` is the slot's counter, and `key` has the
        fields whose values the slot itself fixes. The other fields are cells, so whom they name depends on the state.
        """
        # For each field of the message, build the condition under which it names this broker.
        is_named = {field: ex.truth(value == self._name) for field, value in key.items()}
        slot = copies.path.names[:-1]
        cells = [cell for cell, path in self._paths if path[: len(slot)] == slot]
        for cell in cells:
            field, *inner = cell.path.names[len(slot) :]
            codes = (
                ex.constant(code, cell.domain.sort)
                for code in cell.domain.codes()
                if cell.domain.show(code) == self._name
            )
            # A set or map names the broker if the broker's entry is set. A scalar does if its value is the broker.
            is_entry = ex.negate(ex.equal(cell.read(), _lowest(cell))) if self._name in inner else ex.FALSE
            matches = (ex.equal(cell.read(), code) for code in codes)
            is_named[field] = ex.disjunction((is_named.get(field, ex.FALSE), is_entry, *matches))
        # A message such as `Ack(replica=B)` has no `sender` or `receiver`, which are the keys of `_copies`. A broker
        # that any other field names is then taken for the missing end.
        is_named_elsewhere = ex.disjunction(
            condition for field, condition in is_named.items() if field not in self._copies
        )
        for end, counts in self._copies.items():
            counts.append(ex.choose(is_named.get(end, is_named_elsewhere), copies.read(), _lowest(copies)))
        self._payloads += ((cell.read(), self._copies[SENDER][-1]) for cell in cells if cell is not copies)

    def takes(self, step: Step) -> bool:
        """Whether the step is plainly its own: it needs the broker to be up, or its guard tests the broker's state."""
        # An expression simplifies as it is built, so FALSE means that the guard cannot hold while the broker is down.
        if (while_down := substitute_cells(step.enabled, {self.up.number: ex.FALSE})) is ex.FALSE:
            used_cells = {
                *(cell for expr in step.expressions() for cell in ex.cells_read(expr)),
                *(update.cell for update in step.updates),
            }
            named_brokers = self._broker_names.intersection(self._protocol.arguments(step).values())
            # A step of A's may merely require that B is up. So it must also name B alone, or use B's data.
            return named_brokers == {self._name} or not self._local_cells.isdisjoint(used_cells)
        return not self._local_cells.isdisjoint(ex.cells_read(while_down))

    def acts_while_down(self, step: Step, twin: Step | None, parties: Collection[str], is_taken: bool = True) -> Expr:
        """Return the condition under which the step uses this broker while it is down, other than to restart it.

        `twin` is the step of unedited Kafka with the same action and arguments, if any. Where the twin runs too, the
        cells that it uses do not count, since its actor may be the controller. `parties` are the participants that the
        user has declared for the step. `is_taken` says whether `takes` is true for some broker.
        """
        is_up_after = next((update.value for update in step.updates if update.cell == self.up.number), self.up.read())
        # Rules 1 and 2: the step uses the broker's data, or sends or receives its messages.
        uses = self._build_use_condition(step, self._local_cells | self._entries, self._request_cells)
        # Rule 3: the step names B, uses what others store about B, and could also run with B up and unfenced. The last
        # test tells a heartbeat from a timeout, which requires B to be down or fenced and so is not B's doing.
        if (is_named := self._is_named(step)) is not ex.FALSE:
            # A step that no broker takes is presumed to be the controller's, which may use its own notes about B while
            # B is down. So those notes count only in a step that runs on a broker.
            noted = self._foreign_cells | self._controller_cells if is_taken else self._foreign_cells
            is_noted = ex.disjunction(self._list_cell_accesses(step, noted, ()))
            is_heard = ex.conjunction((is_named, substitute_cells(step.enabled, self._if_present), is_noted))
            uses = ex.disjunction((uses, is_heard))
        # Declared participants replace all three rules. The broker acts if it is one, or if its own variables are used.
        if parties:
            uses = ex.disjunction(
                (ex.truth(self._name in parties), *self._list_cell_accesses(step, self._local_cells, ()))
            )
        # Kafka's own step may rightly use B's cells while B is down. So where that step could run too, count only
        # the cells and messages that the edit adds. In all other states, the result so far stands.
        if twin:
            twin_cells = {cell for expr in twin.expressions() for cell in ex.cells_read(expr)} | {
                update.cell for update in twin.updates
            }
            # Most of Kafka's guards test `leader` and not `up`, since a crash resets `leader`. An edited crash may keep
            # it, and so let B go on leading while down. The twin is an excuse only if it runs with `leader` reset too.
            as_crashed = substitute_cells(twin.enabled, {self.leader.number: _lowest(self.leader)})
            # A guard that is the step's own needs no test, since it holds wherever the step runs.
            twin_runs = ex.conjunction(guard for guard in (twin.enabled, as_crashed) if guard is not step.enabled)
            uses = ex.choose(
                twin_runs,
                self._build_use_condition(step, self._local_cells - twin_cells, self._request_cells - twin_cells),
                uses,
            )
        return ex.conjunction((ex.negate(self.up.read()), ex.negate(is_up_after), uses))

    def _is_named(self, step: Step) -> Expr:
        """Return where the step names the broker: in an argument, or as the receiver in a payload that it reads."""
        reads = {*ex.cells_read(step.enabled)}
        # A count is an `IF` where the receiver depends on the message's content and not on its slot alone.
        by_payload = (count for count in self._copies[RECEIVER] if count.op is Op.IF)
        pending = (ex.less(ex.constant(0), count) for count in by_payload if reads.intersection(ex.cells_read(count)))
        return ex.disjunction((ex.truth(self._name in self._protocol.arguments(step).values()), *pending))

    def _list_cell_accesses(
        self, step: Step, local_cells: Collection[int], request_cells: Collection[int]
    ) -> list[Expr]:
        """List the conditions under which the step reads or changes a local cell, or fills an empty request cell."""
        # Reads: the guard, or a value that is written elsewhere, depends on a local cell.
        roots = [step.enabled, *(update.value for update in step.updates if update.cell not in local_cells)]
        accesses = _find_dependence(roots, local_cells, self._dependence.setdefault(frozenset(local_cells), {}))
        # Writes: any change of a local cell counts. A request counts only if it was empty, and so is being sent.
        for number, cell, value in (
            (update.cell, self._protocol.cells[update.cell], update.value) for update in step.updates
        ):
            change_counts = (
                ex.equal(cell.read(), _lowest(cell)) if number in request_cells else ex.truth(number in local_cells)
            )
            accesses.append(ex.conjunction((change_counts, ex.negate(ex.equal(value, cell.read())))))
        return accesses

    def _build_use_condition(self, step: Step, local_cells: Collection[int], request_cells: Collection[int]) -> Expr:
        """Return the condition that the step accesses these cells, or sends or receives a message as this broker."""
        accesses = self._list_cell_accesses(step, local_cells, request_cells)
        # `after[x]` is the formula for the value that `x` has after the step.
        after = substitute_in_all(
            chain(*self._copies.values(), *self._payloads), {update.cell: update.value for update in step.updates}
        )
        for part, count in self._payloads:  # to replace a message is to send one
            accesses.append(
                ex.conjunction((ex.less(ex.constant(0), after[count]), ex.negate(ex.equal(part, after[part]))))
            )
        # More copies from the broker mean that it sends, and fewer copies to it that it receives.
        accesses += (ex.less(copies, after[copies]) for copies in self._copies[SENDER] if after[copies] is not copies)
        accesses += (ex.less(after[copies], copies) for copies in self._copies[RECEIVER] if after[copies] is not copies)
        return ex.disjunction(accesses)


def _lowest(cell: Cell) -> Expr:
    """Return the cell's lowest value, which stands for none, false or empty."""
    return ex.constant(cell.domain.low, cell.domain.sort)


def _find_dependence(roots: list[Expr], cells: Collection[int], depends: dict[Expr, Expr]) -> list[Expr]:
    """For each root, where its value may depend on these cells: `not up or ready` does not where `up` is false.

    `depends` has the answers so far for the same cells, and gains the new ones.
    """
    for node in ex.walk(roots, _known=depends):
        parts = [depends[operand] for operand in node.args]
        depends[node] = ex.truth(node.value in cells) if node.op is Op.READ else ex.disjunction(parts)
        if node.op is Op.IF:
            # The result depends on the test, which is the first operand, and on the branch that is taken.
            depends[node] = ex.disjunction((parts[0], ex.choose(node.args[0], *parts[1:])))
        elif node.op in (Op.AND, Op.OR) and depends[node] is not ex.FALSE:
            # An operand that does not depend on the cells, and decides the result alone, hides the others.
            neutral = [operand if node.op is Op.AND else ex.negate(operand) for operand in node.args]
            depends[node] = ex.conjunction((depends[node], *map(ex.disjunction, zip(parts, neutral, strict=True))))
    return [depends[root] for root in roots]
