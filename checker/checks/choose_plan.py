"""Chooses the sizes that a check is about, and its method at fixed bounds.

An ordinary spec is checked at the bounds that it states. But a machine's, or one that says `method = "all-sizes"` (the
constant `ALL_SIZES`), leaves its bounds to the checker, unless the command line has a bound, `--reach` or a method.

At fixed bounds there are three methods. `search` explores every state. `auto` may replace that search with a proof.
`quick` may too, and it also stops at the first counterexample, which need not be a shortest one. `resolve_method` picks
one from the flags and the spec, and `choose_bounded_method` overrides it where it cannot answer the question.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from tidegauge.checker.checks.command import Command
from tidegauge.checker.options import AUTO, QUICK, SEARCH, Options
from tidegauge.checker.spec.proof import ALL_SIZES
from tidegauge.model.errors import UsageError

if TYPE_CHECKING:
    from tidegauge.checker.checks.bounded import BoundedCheck
    from tidegauge.checker.spec import Spec


def leaves_bounds_open(spec: Spec, options: Options, command: Command) -> bool:
    """Whether neither the spec nor an option has chosen the bounds, or a method that needs them."""
    # A bound on the command line turns the loaded method into `quick`. For a policy, `--replicas 2` is none.
    leaves_sizes_open = spec.method == ALL_SIZES or (spec._is_unsized and not spec._is_machine)
    # A machine's `--never` gets the searches of an invariant.
    has_bounded_query = spec.sought if spec._is_machine else spec.queries
    if not leaves_sizes_open or has_bounded_query or options.method or needing_search(options):
        return False
    # These two flags identify `check` and `gate`. Other commands ask a machine about one size. For example, `compare`
    # wants the lengths of the shortest traces there.
    return not spec._is_machine or command.may_stop_early or command.judges_idle


def tries_all_sizes(spec: Spec, options: Options, command: Command) -> bool:
    """Whether the check aims at a proof for all sizes."""
    if not leaves_bounds_open(spec, options, command):
        return False
    # `spec.invariants` names all selected properties, and `progress` has the temporal ones.
    return not spec._is_machine or any(name not in spec.vocabulary().progress for name in spec.invariants)


def resolve_method(spec: Spec, options: Options, command: Command) -> Options:
    """Return the options with a method: the user's choice, else `search` if an option needs it, else the spec's."""
    if options.method:
        method = options.method
    elif needing_search(options):
        method = SEARCH
    elif spec.method == ALL_SIZES or (spec.method == QUICK and not command.may_stop_early):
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
