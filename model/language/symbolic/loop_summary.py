"""Turns a `for` loop of unknown length into formulas without a loop, so that a proof can cover all sizes.

    for i in range(n):
        if log[i].epoch == e:
            state.end = i + 1

This becomes "`end` is k + 1 for the largest k that passes the test, and unchanged if there is none". That works only if
no turn (iteration) reads what an earlier turn assigned. The exceptions are a simple counter (`_count_turns`), and a
batch that is appended to a list (`batches.py`).

`run_turns` runs the body on a `SymbolicDraft`, with a variable, `key`, in place of `i`:

1. A first run finds the parts of the state that the body assigns, here `end`. A path of fields and keys names each.
2. A second run begins with an unknown U in each part, for whatever the earlier turns have left there. Nothing else
   differs between turns, so this run stands for them all. It gives `end = i + 1 if log[i].epoch == e else U`.
3. `_value_after_loop` splits that into the test and the value `i + 1`, and takes the last turn that passes. U is gone.
4. If U is left, as it would be for `state.end = state.end + i`, the turns depend on each other. The loop is refused.

Four kinds of term recur below:

    t.choose(c, a, b), Op.IF      a if c else b
    Op.PUT with (m, k, v)         the map m after m[k] = v
    loop.first(c, a, b)           a in the first turn where c holds, or b if there is none
    loop.closed(op, domain, a)    a combined over all turns, such as its LARGEST value
"""

from __future__ import annotations

from collections.abc import Callable
from itertools import combinations, takewhile
from typing import Any

from tidegauge.model.language.domains import Map, Record, Set
from tidegauge.model.language.symbolic import terms as t
from tidegauge.model.language.symbolic.batches import Batch, summarise_batch
from tidegauge.model.language.symbolic.draft import Path, SymbolicDraft, Write
from tidegauge.model.language.symbolic.loops import Loop, quantify_loops
from tidegauge.model.language.symbolic.scalars import every, wrap
from tidegauge.model.language.symbolic.terms import Op, Term


def run_turns(
    draft: SymbolicDraft, over: Term, body: Callable[[Any], None], is_simple: Callable[[Path], bool] = lambda _: True
) -> bool:
    """Run the body for each number in `over`, which is not empty.

    Return False, with no effect, if a turn may read what an earlier turn assigned. Each part outside a batch must also
    pass the caller's test `is_simple`, which must fail unless `over` starts at 0.
    """
    # `opened` makes a fresh variable, which `wrap` turns into a number for the user's code. `restore` undoes a run.
    loop = draft.opened(over, None)
    restore = draft._saved()
    before_loop = draft.state
    key = loop.variable
    write_count = len(draft.writes)
    guard_count = len(draft.guard)
    check_count = len(draft.checks)
    body(wrap(key))
    first_writes = draft.writes[write_count:]
    # After `old = state.logs[a]` and `state.logs[i] = new`, `old` must keep the former log even if i is a, as in
    # Python. It finds that log in `draft.writes`, so such writes are put back after `restore` has erased them.
    replacing_writes = [write for write in first_writes if write.replaces is not t.FALSE]
    restore()
    paths = _find_parts(draft, key, [write.path for write in first_writes])
    # Run an arbitrary turn, with a `SO_FAR` term as each U. No read can bypass U: if `logs[a]` is a part, then
    # `logs[b]` reads as "U if a == b, and otherwise the old entry".
    unknowns = {path: t.node(Op.SO_FAR, draft.read_path(before_loop, path).domain, key, value=path) for path in paths}
    draft.writes += replacing_writes  # as done by the earlier turns
    for path, unknown in unknowns.items():
        draft.state = draft._replace_at(draft.state, path, unknown)
    body(wrap(key))
    # The second run stands for every turn only if it too has assigned nothing outside the parts.
    if not all(any(write.path[: len(path)] == path for path in paths) for write in draft.writes[write_count:]):
        restore()
        return False
    batch = summarise_batch(draft, loop, draft.writes[write_count + len(replacing_writes) :], unknowns, before_loop)
    known_reads = _resolve_reads_at_own_key(draft, key, unknowns, before_loop) | batch.known_reads
    other_paths = [path for path in paths if path not in batch.final_values]
    values_after_turn = {path: t.substitute(draft.read_path(draft.state, path), known_reads) for path in other_paths}
    new_checks = draft.checks[check_count:]
    conditions = [t.both(*draft.guard[guard_count:]), *(check.holds for check in new_checks)]
    conditions = [t.substitute(condition, known_reads) for condition in conditions]
    restore()
    if not all(map(is_simple, other_paths)):
        return False
    final_values = batch.final_values | {
        path: _value_after_loop(draft, loop, after_turn, unknowns[path], draft.read_path(before_loop, path))
        for path, after_turn in values_after_turn.items()
    }
    # An unknown that is left means that a turn depends on an earlier turn.
    if any(term.op is Op.SO_FAR and term.value in unknowns for term in t.walk([*conditions, *final_values.values()])):
        return False
    # Apply the summary. The guard and the checks must hold in every turn.
    loop_guard, *check_conditions = (quantify_loops(Op.ALL, [loop], condition) for condition in conditions)
    if batch.final_values and loop_guard is not t.TRUE:  # it could stop the loop before the list overflows
        return False
    draft.checks += [check._replace(holds=holds) for check, holds in zip(new_checks, check_conditions, strict=True)]
    draft.require(wrap(loop_guard))
    _write_parts(draft, final_values, first_writes, batch)
    return True


def _write_parts(draft: SymbolicDraft, final_values: dict[Path, Term], first_writes: list[Write], batch: Batch) -> None:
    """Assign each part its value after the loop. `first_writes` are those of the body's first run."""
    replacing_writes = [write for write in first_writes if write.replaces is not t.FALSE]
    # For the code after the loop, a part of a batch is replaced once, by its final value.
    draft.writes += [write for write in replacing_writes if write.path not in batch.final_values]
    replaced_paths = batch.final_values.keys() & {write.path for write in replacing_writes}
    for path, final_value in final_values.items():
        touched = tuple(other for write in first_writes for other in write.touched if other[: len(path)] == path)
        draft.write(path, final_value, replaces=path in replaced_paths, touched=touched)


def _find_parts(draft: SymbolicDraft, key: Term, assigned_paths: list[Path]) -> list[Path]:
    # A part must be the same place in every turn. So `replicas[leader].end` is a part, but `replicas[i].end` is cut to
    # `replicas`. `free` has the variables that a term mentions.
    paths = _outermost_prefixes(assigned_paths, lambda selector: key not in selector.free)
    # `logs[a]` and `logs[b]` cannot have separate unknowns, since a may equal b. Take all of `logs` as the part then.
    if any(draft.overlap(*pair) is not t.FALSE for pair in combinations(paths, 2)):
        return _outermost_prefixes(assigned_paths, lambda selector: selector.op is Op.CONSTANT)
    return paths


def _resolve_reads_at_own_key(
    draft: SymbolicDraft, key: Term, unknowns: dict[Path, Term], before_loop: Term
) -> dict[Term, Term]:
    """Map `U[i]` to its value before the loop, for each part that a turn changes only at i.

    In `seen[i] += 1`, the turn reads the part that it assigns, but no earlier turn can have changed that entry.
    """
    reads = {}
    for path, unknown in unknowns.items():
        if isinstance(unknown.domain, Map | Set) and _changes_only(key, draft.read_path(draft.state, path), unknown):
            read = t.entry if isinstance(unknown.domain, Map) else t.has
            reads[read(unknown, key)] = read(draft.read_path(before_loop, path), key)
    return reads


def _outermost_prefixes(paths: list[Path], is_kept: Callable[[Term], bool]) -> list[Path]:
    """Cut each path before its first key that fails `is_kept`, and drop the paths that then lie inside another."""
    prefixes = dict.fromkeys(
        tuple(takewhile(lambda selector: isinstance(selector, str) or is_kept(selector), path)) for path in paths
    )
    return [path for path in prefixes if not any(path[:length] in prefixes for length in range(len(path)))]


def _changes_only(key: Term, new_value: Term, old_value: Term) -> bool:
    """Whether a new map or set can differ from the old one only at this key."""
    match new_value.op, new_value.args:
        case Op.IF, (_, then, otherwise):
            return _changes_only(key, then, old_value) and _changes_only(key, otherwise, old_value)
        case Op.PUT, (base, changed_key, _):
            return changed_key is key and _changes_only(key, base, old_value)
        case Op.UNION | Op.MINUS, (base, members):
            return members.op is Op.SET and members.args == (key,) and _changes_only(key, base, old_value)
    return new_value is old_value


def _value_after_loop(draft: SymbolicDraft, loop: Loop, after_turn: Term, unknown: Term, before_loop: Term) -> Term:
    """Return a part's value after the loop, given that one turn changes it from `unknown` to `after_turn`.

    Containers are handled field by field or entry by entry. The result mentions `unknown` if turns depend on each
    other.
    """
    domain = before_loop.domain
    key = loop.variable
    if isinstance(domain, Record):
        fields = (
            _value_after_loop(draft, loop, *(t.field(term, name) for term in (after_turn, unknown, before_loop)))
            for name in domain.fields
        )
        return t.node(Op.RECORD, domain, *fields)
    if isinstance(domain, Map | Set):
        # Find the final entry for an arbitrary key. `closed` then binds that key, which gives the whole map or set.
        entry_loop = draft.opened(every(domain.key if isinstance(domain, Map) else domain.element), None)
        entry_key = entry_loop.variable
        if after_turn.op is Op.PUT and after_turn.args[:2] == (unknown, key):
            # Every turn just does `U[i] = new_entry`. So entry k comes from turn k, if there is one, which is simpler
            # for the solver than a search for the last turn.
            _, _, new_entry = after_turn.args
            final_entry = t.choose(
                t.has(loop.over, entry_key),
                t.substitute(new_entry, {key: entry_key}),
                t.entry(before_loop, entry_key),
            )
        else:
            final_entry = _value_after_loop(
                draft, loop, *(_read_at_key(term, entry_key, unknown) for term in (after_turn, unknown, before_loop))
            )
        return entry_loop.closed(Op.MAPPED if isinstance(domain, Map) else Op.FILTER, domain, final_entry)
    # The part is a single value. Find the last turn that assigns it, which is -1 if none does.
    assigns, value = _split_assignment(after_turn, unknown, before_loop)
    last_turn = loop.closed(Op.LARGEST, t.INTEGER, t.choose(assigns, key, t.constant(-1)))
    if after_turn.op is Op.IF:
        test, then, otherwise = after_turn.args
        if otherwise is unknown and _is_interval(test, key) and _is_increment(then, unknown, key):
            return _count_turns(loop, after_turn, last_turn, before_loop)
    # At most one turn equals `last_turn`, so `first` just evaluates `value` in that turn.
    return loop.first(condition=t.equal(key, last_turn), value=value, otherwise=before_loop)


def _count_turns(loop: Loop, after_turn: Term, last_turn: Term, before_loop: Term) -> Term:
    """Return the final value of a counter that grows in consecutive turns, as in `if a <= i: state.n += 1`.

    With i as the first turn that passes the test, n has grown by `last_turn - i` before its last increment.
    """
    test, incremented, unknown = after_turn.args
    before_last_increment = t.arithmetic(Op.ADD, before_loop, t.arithmetic(Op.SUBTRACT, last_turn, loop.variable))
    final_value = t.substitute(incremented, {unknown: before_last_increment})
    return loop.first(condition=test, value=final_value, otherwise=before_loop)


def _is_interval(condition: Term, key: Term) -> bool:
    """Return whether the condition's form shows that it holds for consecutive values of the key, as `a <= key` does."""
    if condition.op in (Op.LESS, Op.AT_MOST):
        return all(operand is key or key not in operand.free for operand in condition.args)
    return (
        all(_is_interval(operand, key) for operand in condition.args)
        if condition.op is Op.AND
        else key not in condition.free
    )


def _is_increment(value: Term, unknown: Term, key: Term) -> bool:
    """Return whether the value is `unknown + 1`, or the minimum of that and a limit."""
    parts = value.args if value.op is Op.MINIMUM else (value,)
    # Exactly one operand may vary between turns, and `split_offset` must split it into the unknown and 1.
    return [t.split_offset(operand) for operand in parts if key in operand.free] == [(unknown, 1)]


def _read_at_key(container: Term, key: Term, unknown: Term) -> Term:
    """Return a map's entry, or a set's membership, at a key, with the turn's updates turned into conditions."""
    match container.op, container.args:
        case Op.IF, (test, then, otherwise):
            return t.choose(test, _read_at_key(then, key, unknown), _read_at_key(otherwise, key, unknown))
        case Op.PUT, (base, changed_key, value):
            # Where the keys are equal, `unknown[changed_key]` is `unknown[key]`. Written in that way, it is recognised
            # as this entry's previous value.
            return t.choose(
                t.equal(key, changed_key),
                t.substitute(value, {t.entry(unknown, changed_key): t.entry(unknown, key)}),
                _read_at_key(base, key, unknown),
            )
        case Op.UNION | Op.MINUS, (base, members):
            return t.choose(
                t.has(members, key), t.TRUE if container.op is Op.UNION else t.FALSE, _read_at_key(base, key, unknown)
            )
    return t.entry(container, key) if isinstance(container.domain, Map) else t.has(container, key)


def _split_assignment(after_turn: Term, unknown: Term, before_loop: Term) -> tuple[Term, Term]:
    """Return the condition under which a turn assigns a scalar, and the value that it then assigns."""
    # Conditions are simplified, so `if c: flag = True` arrives as `c or flag`, and clearing it as `not c and flag`.
    if after_turn.op in (Op.AND, Op.OR) and unknown in after_turn.args:
        other_operands = t.junction(after_turn.op, (operand for operand in after_turn.args if operand is not unknown))
        return (other_operands, t.TRUE) if after_turn.op is Op.OR else (t.negate(other_operands), t.FALSE)
    if after_turn.op is Op.IF:
        test, then, otherwise = after_turn.args
        then_assigns, then_value = _split_assignment(then, unknown, before_loop)
        else_assigns, else_value = _split_assignment(otherwise, unknown, before_loop)
        return t.choose(test, then_assigns, else_assigns), t.choose(test, then_value, else_value)
    return (t.FALSE, before_loop) if after_turn is unknown else (t.TRUE, after_turn)
