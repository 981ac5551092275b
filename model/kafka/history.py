"""Lets a lemma speak of what earlier leaders had in their logs, by adding variables that remember each leader epoch.

Suppose that the leader of epoch 1 sends record 7 at offset 0, is deposed, and truncates its log while the message is in
flight. The lemma "a message's record is in its sender's log" is now false. But `had_record(state, 1, 0, 7)` stays true,
so a lemma can say that instead.

`history_variables` declares the variables, `note_step` updates them after each step, and lemmas read them through the
functions in `FACTS`. Only the proof of a machine (a user's copy of the one-file model) has these variables. No guard or
property reads them, so they change no behaviour.

The code builds formulas over all states. So it writes `&` and `~` for `and` and `not`, `where(c, a, b)` for `a if c
else b`, and `any_of()` for false. `table.mapped(f)` is the table with `f(key, value)` in place of each value.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any, Final, NamedTuple

from tidegauge.model.errors import ModelError
from tidegauge.model.language import Map, all_of, any_of, implies, maximum, none, where
from tidegauge.model.language.staging.draft import draft_of
from tidegauge.model.language.staging.source_location import here
from tidegauge.model.language.values.sizeless import is_false

#: Each variable with what a report calls it.
VARIABLES: Final = {
    "past_log": "leader's log in epoch",
    "past_start": "start of epoch",
    "past_mark": "high watermark in epoch",
    "past_ends": "log end reached by",
}


def history_variables(variables: Mapping[str, Any]) -> dict[str, Any]:
    """Declare the history for a machine with these variables.

    For each epoch it has the leader's last log and epoch start offset, the largest high watermark of a broker that has
    truncated, and each such broker's last log end. A broker's ends are forgotten when it restarts.
    """
    if taken := [name for name in VARIABLES if name in variables]:
        raise ModelError(f"{taken[0]} is the name of a variable of the history of epochs", instead="Rename yours")
    # Reuse the machine's own domains: `requests` is keyed by epoch, and a value of `positions` is an offset or none.
    epoch = variables["requests"].key
    brokers = variables["replicas"]
    fields = brokers.value.fields
    ends = Map(epoch, fields["positions"].value)
    return {
        "past_log": Map(epoch, fields["log"]),
        "past_start": ends,
        "past_mark": Map(epoch, fields["high_watermark"]),
        "past_ends": Map(brokers.key, ends),
    }


def note_step(state: Any, before: Any) -> None:
    """Update the history at the end of a step. `before` has the brokers as they were at its start."""
    for name in list(before):
        _note_broker(state, name, before[name], state.replicas[name])


def _note_broker(state: Any, name: Any, old: Any, own: Any) -> None:
    """Record the progress of the broker `name`, whose variables are `old` before the step and `own` after it."""
    has_changed = any_of(
        own.log.length != old.log.length,
        own.high_watermark != old.high_watermark,
        own.leader_epoch != old.leader_epoch,
        own.truncating != old.truncating,
    )
    # A change is recorded (is news) only once the broker has finished truncating. Until then, its log need not be a
    # prefix of its leader's.
    is_news = has_changed & ~own.truncating
    restarts = own.up & ~old.up
    # `is_false` means false in every state, so a step that cannot affect this broker gets no further updates.
    if is_false(is_news) and is_false(restarts):
        return

    def updated(table: Any, condition: Any, value: Callable[[Any], Any]) -> Any:
        """Return the table with a new value for the broker's epoch, if the condition holds."""
        return table.mapped(lambda epoch, was: where(condition & (own.leader_epoch == epoch), value(was), was))

    # Every broker records its log end and high watermark, and a restart first erases its earlier log ends. Only the
    # leader records the epoch's log and start offset.
    leads = is_news & (own.leader == name)
    ends = state.past_ends[name].mapped(lambda _, was: where(restarts, none, was))
    state.past_ends[name] = updated(ends, is_news, lambda _: own.log.length)
    state.past_mark = updated(state.past_mark, is_news, lambda was: maximum(was, own.high_watermark))
    state.past_log = updated(state.past_log, leads, lambda _: own.log)
    state.past_start = updated(state.past_start, leads, lambda _: own.epoch_start)


class Past(NamedTuple):
    """The history of one epoch. `start` is None until its leader has started it."""

    log: Any
    start: Any
    committed: Any


def past_of(state: Any, epoch: Any) -> Past:
    return Past(state.past_log[epoch], state.past_start[epoch], state.past_mark[epoch])


# Facts. Each stays true once it is, except that a restart ends `had_reached`. Of the epoch None, all are false.


def _want_history() -> None:
    """Raise `ModelError` if a fact is used where the history variables do not exist."""
    # The draft is the record of the function being translated. Its `rules` describe the proof that is under way.
    if not getattr(draft_of("a fact about an epoch").mechanisms.get("rules"), "has_history", False):
        raise ModelError(
            "this reads the history of epochs, which only the lemmas and terms of the small machine have",
            where=here(),
            instead="Use it in one of those, and import it by name from tidegauge.model.kafka.argument",
        )


def _in_epoch(state: Any, epoch: Any, fact: Callable[[Past], Any]) -> Any:
    """Return the condition that the epoch is not None, and that `fact` is true of its history."""
    _want_history()
    # None is stored as -1, so `maximum` keeps the index in range.
    return all_of(epoch >= 0, fact(past_of(state, maximum(epoch, 0))))


def _of_record(state: Any, epoch: Any, offset: Any, fact: Callable[[Any], Any]) -> Any:
    """Return the condition that the epoch's leader had a record at the offset, and that `fact` is true of that
    record.
    """

    def at_offset(past: Past) -> Any:
        if is_false(past.log.has(offset)):  # no log is that long, so there is nothing to read
            return any_of()
        return past.log.has(offset) & fact(past.log[offset])

    return _in_epoch(state, epoch, at_offset)


def was_led(state: Any, epoch: Any) -> Any:
    """Whether the epoch's leader has started it."""
    return _in_epoch(state, epoch, lambda past: past.start.is_some)


def was_written(state: Any, epoch: Any, end: Any) -> Any:
    """Whether the log of the epoch's leader has reached this end."""
    return _in_epoch(state, epoch, lambda past: end <= past.log.length)


def was_committed(state: Any, epoch: Any, end: Any) -> Any:
    """Whether a high watermark has reached this end in the epoch, so that the leader's records below are committed."""
    return _in_epoch(state, epoch, lambda past: end <= past.committed)


def had_record(state: Any, epoch: Any, offset: Any, record: Any) -> Any:
    """Whether the epoch's leader had the record with this id at the offset."""
    return _of_record(state, epoch, offset, lambda entry: entry.id == record)


def had_epoch_at(state: Any, epoch: Any, offset: Any, other: Any) -> Any:
    """Whether the epoch's leader had a record of the other epoch at the offset."""
    return _of_record(state, epoch, offset, lambda entry: entry.epoch == other)


def had_epoch_before(state: Any, epoch: Any, end: Any, other: Any) -> Any:
    """Whether the end is 0, or the epoch's leader had a record of the other epoch just below it."""
    return any_of(end == 0, had_epoch_at(state, epoch, end - 1, other))


def had_later_epochs(state: Any, epoch: Any, start: Any, other: Any) -> Any:
    """Whether the epoch has started, and it and its leader's records from `start` on are later than the other epoch."""

    def are_later(past: Past) -> Any:
        log = past.log
        later = (implies(log.has(index) & (start <= index), log[index].epoch > other) for index in log.offsets)
        return past.start.is_some & all_of(later)

    return all_of(other < epoch, _in_epoch(state, epoch, are_later))


def had_reached(state: Any, replica: Any, epoch: Any, end: Any) -> Any:
    """Whether the broker has had the log of the epoch's leader up to this end, and has not restarted since."""
    _want_history()
    return all_of(epoch >= 0, end >= 0, state.past_ends[replica][maximum(epoch, 0)] >= end)


def leaders_had(state: Any, since: Any, offset: Any, record: Any) -> Any:
    """Whether every leader that has started this epoch or a later one had the record at the offset."""
    return all_of(
        implies((since <= epoch) & was_led(state, epoch), had_record(state, epoch, offset, record))
        for epoch in state.requests
    )


#: The public facts, each with the types of its parameters after the state.
FACTS: Final[Mapping[Callable[..., Any], tuple[str, ...]]] = {
    was_led: ("Epoch",),
    was_written: ("Epoch", "Offset"),
    was_committed: ("Epoch", "Offset"),
    had_reached: ("Replica", "Epoch", "Offset"),
    had_record: ("Epoch", "Offset", "RecordId"),
    had_epoch_at: ("Epoch", "Offset", "Epoch"),
    had_epoch_before: ("Epoch", "Offset", "Epoch"),
    had_later_epochs: ("Epoch", "Offset", "Epoch"),
}
