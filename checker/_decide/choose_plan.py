"""Chooses the bounds (log size, epochs, crashes and so on) at which a spec is checked, and the method.

An ordinary spec is checked exactly as `STATED`, with all properties at the same bounds. But a file that says
`method = "all-sizes"` (the constant `SIZELESS`) leaves its bounds to the checker. `choose_sizes` then goes by the
command line, and `driver.py` runs the searches and proofs (the plan) for its answer:

    check SPEC                        ALL              prove the invariants for all sizes
    check SPEC --never EXPR           GIVEN            use fixed bounds, and separate small ones for temporal properties
    check SPEC --replicas 2           LONGER_LOGS      look for a bug with longer logs, and go on as for GIVEN
    check SPEC --records 3            FEWER_REPLICAS   look for a bug with fewer replicas, and go on as for GIVEN
    check SPEC --invariant TEMPORAL   LIVENESS         use bounds so small that every state can be searched
    check machine.py                  MACHINE          begin at the bounds in its spec, and then try all sizes
    check machine.py --records 3      BASE_ONLY        stay at fixed bounds

A machine is a user's edited copy of a shipped one-file model. `--never EXPR` is a query: a question that the user adds
to the spec's properties. Any bound on the command line asks for a verdict at fixed bounds, and so rules out the proof
for all sizes. But `--replicas 2` says nothing about the length of a run, so the checker is still free to try longer
logs. A bound that does limit runs, such as `--records 3`, is called a size below.

At fixed bounds there are three methods. `search` explores every state. `auto` may replace that search with a proof.
`quick` may too, and it also stops at the first counterexample, which need not be a shortest one. `resolve_method` picks
one from the flags and the spec, and `choose_bounded_method` overrides it where it cannot answer the question.
"""

from __future__ import annotations

import enum
from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker._decide.command import Command
from tidegauge.checker.options import AUTO, QUICK, SEARCH, Options
from tidegauge.checker.spec.proof import SIZELESS
from tidegauge.model.errors import UsageError

if TYPE_CHECKING:
    from tidegauge.checker._decide.groups.bounded import BoundedCheck
    from tidegauge.checker.spec import Spec


class Sizes(enum.Enum):
    """The sizes that a check is about, which select its plan."""

    STATED = "the spec's own bounds"
    BASE_ONLY = "a machine's first bounds alone"
    MACHINE = "a machine's first bounds, and then all sizes or larger ones"
    ALL = "all sizes"
    LIVENESS = "the small bounds of liveness, with nothing else to check"
    LONGER_LOGS = "a search with longer logs, and then the given bounds"
    FEWER_REPLICAS = "a search with fewer replicas, and then the given bounds"
    GIVEN = "the given bounds, with liveness at its own"

    @property
    def tries_all_sizes(self) -> bool:
        """Whether the plan tries a proof for all sizes."""
        return self in (Sizes.MACHINE, Sizes.ALL)


def choose_sizes(spec: Spec, options: Options, command: Command) -> Sizes:
    """Choose the sizes of a check, as in the table above."""
    method_in_file = spec.document.data.get("method")
    if method_in_file != SIZELESS:
        return Sizes.STATED
    user_gave_bounds = spec.method != SIZELESS  # a bound on the command line turns the loaded method into `quick`
    user_gave_size = user_gave_bounds and not spec._is_unsized  # true for `--records 3`, but not for `--replicas 2`
    user_gave_method = bool(options.method)
    # `spec.invariants` names all selected properties, and `progress` has the temporal ones.
    has_invariants = any(name not in spec.vocabulary().progress for name in spec.invariants)
    is_default_question = not (spec.queries or user_gave_method or needing_search(options))
    wants_all_sizes = is_default_question and not user_gave_bounds

    is_machine = spec._is_machine
    if is_machine:
        # These two flags identify `tidegauge check` and `tidegauge gate` (the check for CI), in that order. Other
        # commands ask about one size. For example, `compare` wants the lengths of the shortest traces there.
        is_check_or_gate = command.may_stop_early or command.judges_idle
        return Sizes.MACHINE if wants_all_sizes and has_invariants and is_check_or_gate else Sizes.BASE_ONLY
    if not (has_invariants or spec.queries):
        # Only temporal properties are selected, so a size on the command line must be meant for them.
        return Sizes.STATED if user_gave_size else Sizes.LIVENESS
    if wants_all_sizes:
        return Sizes.ALL
    if is_default_question and not user_gave_size:
        return Sizes.LONGER_LOGS
    # A cheap search with fewer replicas saves time only if its counterexample may end the check. That search has finite
    # bounds, whereas `--epochs unbounded` asks for a special search that covers any number of epochs.
    if is_default_question and command.may_stop_early and not spec.unbounded:
        return Sizes.FEWER_REPLICAS
    return Sizes.GIVEN


def resolve_method(spec: Spec, options: Options, command: Command) -> Options:
    """Return the options with a method: the user's choice, else `search` if an option needs it, else the spec's."""
    if options.method:
        method = options.method
    elif needing_search(options):
        method = SEARCH
    elif spec.method == SIZELESS or (spec.method == QUICK and not command.may_stop_early):
        # "all-sizes" is no method at fixed bounds, and `quick` would leave properties open that the command needs.
        method = AUTO
    else:
        method = spec.method
    # A spec may state how many states the search must find. Reductions skip states, and would change that count.
    if method == SEARCH and spec.counts is not None:
        return replace(options, method=method, reductions=False)
    return replace(options, method=method)


def choose_bounded_method(check: BoundedCheck) -> str:
    """Return the method in the check's options, unless the question needs another method. Raises `UsageError`."""
    method = check.options.method or SEARCH
    if method != SEARCH:
        require_compatible(check.options)
    # A search for any number of epochs renumbers them to stay in a finite range. A proof would cover only that range.
    if check.spec and check.spec.unbounded:
        return SEARCH
    # With a query for a reachable state, or with no property to check, the trace is the answer. It should be shortest.
    wants_shortest = check.queried_witnesses or not check.properties
    return AUTO if method == QUICK and wants_shortest else method


def needing_search(options: Options) -> list[str]:
    """Return the flags that the user has given and that work only with the complete search."""
    search_flags = {
        "--coverage": options.coverage,
        "--symmetry=audit": options.symmetry == "audit",
        "--checkpoint": options.checkpoint is not None,
        "--resume": options.resume is not None,
    }
    return [name for name, is_given in search_flags.items() if is_given]


def require_compatible(options: Options) -> None:
    """Raise `UsageError` if an option needs the complete search."""
    if flags := needing_search(options):
        message = f"{flags[0]} needs the complete search, which the method {options.method} avoids"
        raise UsageError(message, instead="Use --method search")
