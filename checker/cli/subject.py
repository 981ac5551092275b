"""Resolves the arguments of `tidegauge check` to the spec that it checks.

The user names either a spec or, with `--policy`, a truncation policy: the rule by which a follower cuts its log for a
new leader.
"""

from __future__ import annotations

import click

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.base.text import Style
from tidegauge.checker.cli.options import ModelChoice
from tidegauge.checker.cli.specs import LOADING, changed, chosen_spec
from tidegauge.checker.kafka.policy import POLICIES, ask_for_all_sizes
from tidegauge.checker.options import Options
from tidegauge.checker.report.blocks import Block, Paragraph, Verbatim
from tidegauge.checker.spec import Spec
from tidegauge.checker.spec.choice import as_kafka
from tidegauge.checker.spec.query import Query
from tidegauge.model.errors import UsageError

policy_option = click.option(
    "--policy",
    metavar="NAME|FILE",
    help=f"Check a truncation policy in place of a SPEC: a Python file, or {', '.join(POLICIES)}.",
)


def chosen(
    name: str | None,
    policy: str | None,
    model: ModelChoice,
    options: Options,
    queries: tuple[Query, ...],
    is_plain: bool,
) -> Spec:
    """Load the spec and apply the flags in `model`. Raises `UsageError` unless exactly one of `name` and `policy`
    is given. A policy's check `is_plain` if the flags at most name a cluster, and then covers all sizes and recovery.
    """
    if policy is None:
        if name is None:
            raise UsageError("nothing to check", instead="Give a SPEC, or a policy: tidegauge check --policy kip-101")
        try:
            return chosen_spec(name, model, options, queries)
        # The user may have given a policy's name as a spec. The error then ends with the command that was meant.
        except UsageError as error:
            if name in POLICIES:
                error.command = error.command or f"tidegauge check --policy {name}"
            raise
    if name is not None:
        instead = f"Leave out {name}, or change its policy with --set truncation={policy}"
        raise UsageError("--policy brings its own spec", instead=instead)
    if "truncation" in model.features:
        raise UsageError("--policy and --set truncation both choose the policy", instead="Leave one of them out")
    with options.clock(SILENT).phase(LOADING):
        spec = _load_policy_spec(policy, is_plain)
        spec = changed(ask_for_all_sizes(spec) if is_plain else spec, model)
        # `queries` come from `--reach` and `--never`, and replace the properties that `--invariant` does not name.
        return spec.asking(queries, model.invariants) if queries else spec


def _load_policy_spec(policy: str, is_plain: bool) -> Spec:
    """Other flags may name a feature, a property or a checkpoint that only the full model has."""
    from tidegauge.checker.kafka.machine.policy_specs import build_policy_spec

    if is_plain and (spec := build_policy_spec(policy)):
        return spec
    from tidegauge.checker.study.spec.policies import load_policy_spec

    return load_policy_spec(policy)


def warn_of_other_meaning(name: str | None, spec: Spec) -> list[Block]:
    """Return a warning if a short name could also mean another spec, with the command for that spec."""
    if not as_kafka(spec.protocol_source):
        return []
    from tidegauge.checker.study.spec.policies import warn_of_ambiguous_name

    text, _, command = warn_of_ambiguous_name(name or "", spec).partition("\n")
    return [Paragraph(text, Style.WARNING), Verbatim(command)]
