"""Lets a user write the rule for log truncation (a policy) with ordinary dicts, numbers and `if`.

A policy has up to three functions: `asked` gives the epoch that a follower asks about, `answer` the leader's reply (an
`EpochEnd`), and `cut` where the follower truncates (a `Cut`). Each gets an epoch cache, such as `{0: 0, 2: 5}`: epoch 0
starts at offset 0, and epoch 2 at offset 5.

The model has no such dicts. It runs functions on placeholders to get formulas, which is called staging. There a cache
is a `MapValue` with a formula for every epoch, -1 (`UNDEFINED`) if absent, and ints and bools are `Number` and `Truth`.
A `Draft` records the conditions and errors of such a run, and the stack `drafts` is empty outside one.

`for_the_model` lets the model call the user's function. `_accept_dicts` serves the other direction, so that
`end_offset_for({0: 0, 2: 5}, 7, 1)` gives `EpochEnd(0, 5)` in a unit test. When a policy is loaded,
`compare_with_python` runs it both ways to catch a wrong translation.
"""

from __future__ import annotations

import inspect
import random
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from copy import copy
from dataclasses import replace
from functools import wraps
from typing import Any, Final

from tidegauge.model.errors import ModelError, reason_of
from tidegauge.model.kafka import epoch_cache
from tidegauge.model.kafka.epoch_cache import UNDEFINED, EpochEnd
from tidegauge.model.kafka.truncation.policy import Cut
from tidegauge.model.language import Map, MapValue, Number, Option, Range, Truth, evaluate
from tidegauge.model.language import expr as ex
from tidegauge.model.language.domains import INT
from tidegauge.model.language.marks import Function
from tidegauge.model.language.plain.files import VALUE_CLASSES
from tidegauge.model.language.plain.paths import fingerprint_effects
from tidegauge.model.language.scalars import number
from tidegauge.model.language.staging.clashes import NO_CELL
from tidegauge.model.language.staging.draft import Draft, Impossible, being_staged, drafts, located
from tidegauge.model.language.values.sources import Computed
from tidegauge.model.user_code import definition, line_in

# The number and the size of the random inputs for that comparison.
_SAMPLES: Final = 100
_EPOCHS: Final = 5
_LOG_SIZE: Final = 6

# Have these classes compared and merged field by field, as when each branch of an `if` returns a different `Cut`.
VALUE_CLASSES.update((Cut, EpochEnd))


def _build_symbolic_cache(starts: list[ex.Expr]) -> MapValue:
    """Build the model's form of a cache from a formula for each epoch's start. `high` is a formula's largest value."""
    offsets = Range(0, max(0, *(start.high for start in starts)))
    return MapValue(Map(Range(0, len(starts) - 1), Option(offsets)), Computed(tuple(starts)), 0)


def _evaluate_to_python(value: Any, state: tuple[int, ...] = ()) -> Any:
    """Compute the ordinary value that a model's value has in `state`. Constants need no state."""
    if isinstance(value, Cut | EpochEnd):
        return type(value)(*(_evaluate_to_python(getattr(value, field), state) for field in value.__match_args__))
    if isinstance(value, MapValue):
        starts = {epoch: _evaluate_to_python(value[epoch], state) for epoch in value._domain.key.codes()}
        return {epoch: start for epoch, start in starts.items() if start >= 0}
    if isinstance(value, Number | Truth):
        return (bool if isinstance(value, Truth) else int)(evaluate(value.expr, state))
    return value


def _accept_dicts(function: Function) -> Function:
    """Wrap a function of the model so that it also accepts an epoch cache as an ordinary dict."""

    def converted(value: Any) -> Any:
        if not isinstance(value, Mapping):
            return value
        return _build_symbolic_cache(
            [ex.constant(value.get(epoch, UNDEFINED)) for epoch in range(max(value, default=0) + 1)]
        )

    @wraps(function)
    def apply(*arguments: Any, **keywords: Any) -> Any:
        result = function(*map(converted, arguments), **{name: converted(value) for name, value in keywords.items()})
        return result if drafts else _evaluate_to_python(result)

    return apply


end_offset_for: Callable[..., Any] = _accept_dicts(epoch_cache.end_offset_for)
latest: Callable[..., Any] = _accept_dicts(epoch_cache.latest)


def for_the_model(function: Function) -> Function:
    """Wrap a policy's function so that it gets a cache that acts like a dict, and numbers that are never None.

    Suppose that the policy reads `cache[epoch]`, which raises if that epoch is absent. Staging records this twice.
    In `draft.clashes` it becomes an error of the step, which is reported if a run reaches such a state. In
    `draft._raises` it would make staging reject any property that calls the policy. The wrapper removes the latter.
    """

    @wraps(function)
    def apply(cache: MapValue, *arguments: Any) -> Any:
        if not drafts:  # the command `disk` calls the policy with constants
            draft = Draft([])
            with being_staged(draft):
                result = apply(cache, *arguments)
            # No step will report the errors, so raise here. Those under `NO_CELL` concern no variable of the state, and
            # this draft has no variables.
            for clash in draft.clashes.get(NO_CELL, ()):
                raise ModelError(f"the truncation policy {clash.what}", where=clash._place)
            return result
        cache = copy(cache)
        old_effects = fingerprint_effects()  # changes if the policy calls `require`
        cache._domain = replace(cache._domain, _is_sparse=True)  # absent epochs now act as missing keys, and not as -1
        raises = getattr(drafts[-1], "_raises", [])
        old_raise_count = len(raises)
        # A policy must not disable the step. Any `require` leads to the error at the end: it either changes the
        # fingerprint or, if it is always false, raises `Impossible`.
        with suppress(Impossible):
            # Adding 0 turns an optional number into a plain one, so the policy sees -1 in place of None.
            result = function(
                cache, *(argument + 0 if isinstance(argument, Number) else argument for argument in arguments)
            )
            del raises[old_raise_count:]  # they stay in `clashes`
            if fingerprint_effects() == old_effects:
                return result
        raise ModelError("a truncation policy cannot call require", where=definition(function), instead="Write `if`")

    return apply


def compare_with_python(name: str, function: Function) -> None:
    """Raise `ModelError` if the formula for the policy's function `name` disagrees with Python on a sample input."""
    # The inputs are read from a made-up state: each epoch's start, and then the four numbers below.
    cache = _build_symbolic_cache([ex.read(index, INT, UNDEFINED, _LOG_SIZE) for index in range(_EPOCHS)])
    ranges = (0, _LOG_SIZE), (0, _LOG_SIZE), (UNDEFINED, _EPOCHS - 1), (UNDEFINED, _LOG_SIZE)
    log_end, watermark, epoch, end = (
        number(ex.read(index, INT, *limits)) for index, limits in enumerate(ranges, start=_EPOCHS)
    )
    inputs = cache, *{"asked": (), "answer": (log_end, epoch), "cut": (log_end, watermark, EpochEnd(epoch, end))}[name]
    # Translate the function once. A result of the wrong type is left for the model to report.
    draft = Draft([])
    with located(function), being_staged(draft):
        staged = for_the_model(function)(*inputs)
    if not isinstance(staged, Cut | EpochEnd | Number | int):
        return  # the model says what to return
    # Samples on which the model itself would report an error are not compared.
    fails = ex.disjunction(clash.occurs for clashes in draft.clashes.values() for clash in clashes)
    with located(function), _suspend_staging(function.__globals__):
        for state in (sample for sample in _generate_samples() if not evaluate(fails, sample)):
            arguments = [_evaluate_to_python(value, state) for value in inputs]
            model_result = _evaluate_to_python(staged, state)
            where = None
            try:
                python_result = _evaluate_to_python(function(*arguments))
            except Exception as error:  # noqa: BLE001  # whatever the policy raises
                python_result = f"{type(error).__name__} ({reason_of(error)})"
                where = line_in(function.__code__.co_filename, error.__traceback__)
            if model_result != python_result:
                raise ModelError(
                    f"{name}({', '.join(map(repr, arguments))}) gives {python_result} in Python, "
                    f"but {model_result} in the model",
                    where=where or definition(function),
                    instead="Use only Python and tidegauge.model.plain. If you do, please report this as a bug",
                )


def _generate_samples() -> Iterator[tuple[int, ...]]:
    """Yield inputs: each epoch's start, the log end, the high watermark, and a message's epoch and end offset."""
    rng = random.Random(0)
    for _ in range(_SAMPLES):
        log_end = rng.randint(0, _LOG_SIZE)
        density = rng.random()
        starts = sorted(rng.randint(0, log_end) for _ in range(_EPOCHS))
        cache = [start if rng.random() < density else UNDEFINED for start in starts]
        yield *cache, log_end, rng.randint(0, log_end), rng.randrange(-1, _EPOCHS), rng.randint(-1, _LOG_SIZE)


@contextmanager
def _suspend_staging(names: dict[str, Any]) -> Iterator[None]:
    """Let the policy run as ordinary Python within the block.

    `names` are its file's globals. The Kafka helpers among them are wrapped for that time, since they will get dicts.
    """
    saved_globals = dict(names)
    saved_drafts = drafts[:]
    for name, value in saved_globals.items():
        if inspect.isfunction(value) and value.__module__.startswith("tidegauge.model.kafka."):
            names[name] = _accept_dicts(value)
    drafts.clear()
    try:
        yield
    finally:
        names.update(saved_globals)
        drafts[:] = saved_drafts
