"""Checks that return what the searches and proofs have found, for tests of those. `tidegauge.checker.run` judges it."""

from tidegauge.checker.base.observer import SILENT
from tidegauge.checker.checks.bounded import BoundedCheck
from tidegauge.checker.checks.command import EXACT
from tidegauge.checker.decide.check import decide_exactly
from tidegauge.checker.decide.stated_bounds import run_bounded_plan
from tidegauge.checker.options import DEFAULTS

check = decide_exactly


def check_protocol(protocol, options=DEFAULTS, observer=SILENT, allowed_idle=()):
    clock = options.clock(observer)
    return run_bounded_plan(BoundedCheck(protocol, protocol, None, options, clock, allowed_idle, EXACT))
