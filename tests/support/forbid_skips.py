"""`--forbid-skips`, for CI: a skipped test fails, and so does a run that selects no test.

The exception is a skip whose reason starts with `privileges:`. Some tests need root and others cannot run as root, and
installing software changes neither.
"""

import pytest


def _fail_if_skipped(report):
    if report.skipped and not hasattr(report, "wasxfail"):
        reason = report.longrepr[2].removeprefix("Skipped: ")
        if not reason.startswith("privileges:"):
            report.outcome, report.longrepr = "failed", f"A test was skipped in CI: {reason}"
    return report


class ForbidSkips:
    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self):
        return _fail_if_skipped((yield))

    @pytest.hookimpl(wrapper=True, tryfirst=True)
    def pytest_make_collect_report(self):
        return _fail_if_skipped((yield))

    def pytest_sessionfinish(self, session):
        if session.exitstatus == pytest.ExitCode.NO_TESTS_COLLECTED:
            session.exitstatus = pytest.ExitCode.TESTS_FAILED


def pytest_addoption(parser):
    parser.addoption("--forbid-skips", action="store_true", help="fail a test that is skipped")


def pytest_configure(config):
    if config.getoption("--forbid-skips"):
        config.pluginmanager.register(ForbidSkips())
