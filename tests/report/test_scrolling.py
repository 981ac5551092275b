"""What a user needs stays on the screen of a terminal."""

import os
import pty
import sys
import termios

import pytest

from tidegauge.checker.base.text import BLANK, line
from tidegauge.checker.report.console import repeat_scrolled_heading

HEADING = line("mine: VIOLATED."), line("C lacks m0.")
REPORT = (*HEADING, BLANK, *[line("a step")] * 21)


@pytest.mark.parametrize(("rows", "ending"), [(24, (BLANK, *HEADING)), (25, ()), (0, ())])
def test_a_heading_is_repeated_only_if_it_scrolls_off(rows, ending, monkeypatch):
    controller, terminal = pty.openpty()
    termios.tcsetwinsize(terminal, (rows, 80))
    with os.fdopen(controller), os.fdopen(terminal, "w") as stream, monkeypatch.context() as patch:
        patch.setattr(sys, "stdout", stream)
        assert repeat_scrolled_heading(REPORT) == (*REPORT, *ending)


@pytest.mark.usefixtures("capsys")
def test_a_file_gets_the_heading_once():
    assert repeat_scrolled_heading(REPORT * 9) == REPORT * 9
