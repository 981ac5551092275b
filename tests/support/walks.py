"""Models to walk through, and their page served while a test runs."""

from __future__ import annotations

import io
import json
import socket
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

import pytest
from browser import PATIENCE, Browser
from command_line import CommandExit, tidegauge

from tidegauge.checker.base.shipped_files import (
    locate_counterexamples,
)
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.server import Site
from tidegauge.checker.commands.web.terminal import Terminal
from tidegauge.checker.spec import load_spec

KIP_279 = "published/kip-279"


def explorer_of(name: str) -> Explorer:
    spec = load_spec(name)
    return Explorer(spec, spec.protocol(), (locate_counterexamples(spec.name),))


class _EndingSite(Site):
    """Ends as a process does. Otherwise a browser's spare connection would be answered after the end."""

    def __init__(self, explorer: Explorer, begin: Walk) -> None:
        self._connections = []
        super().__init__(explorer, begin)

    def process_request(self, request, client_address):
        self._connections.append(request)
        super().process_request(request, client_address)

    def server_close(self):
        super().server_close()
        for connection in self._connections:
            with suppress(OSError):  # most are closed already
                connection.shutdown(socket.SHUT_RDWR)


@contextmanager
def serving(explorer: Explorer, begin: Walk = Walk()) -> Iterator[Site]:  # noqa: B008  # it cannot be changed
    with _EndingSite(explorer, begin) as site:
        thread = threading.Thread(target=site.serve)
        thread.start()
        try:
            yield site
        finally:
            site.shutdown()
            thread.join()


# In the terminal


def said(terminal: Terminal, *typed: str) -> str:
    """What the last line is answered with."""
    return "\n".join([[each.text for each in terminal.answer(text)] for text in typed][-1] + [""])


def scripted(monkeypatch: pytest.MonkeyPatch, subject: str, *typed: str) -> CommandExit:
    monkeypatch.setattr("sys.stdin", io.StringIO("".join(f"{text}\n" for text in typed)))
    return tidegauge("explore", subject, "--terminal")


# In a browser


def shows(page: Browser, sentence: str) -> None:
    """Wait until the state is drawn to which a step with this sentence leads."""
    until(lambda: page.text("#sentence") == sentence, lambda: f"{page.text('#sentence')!r}, not {sentence!r}")


def until(is_so: Callable[[], bool], otherwise: Callable[[], str]) -> None:
    deadline = time.monotonic() + PATIENCE
    while not is_so():
        assert time.monotonic() < deadline, otherwise()
        time.sleep(0.02)


def click(page: Browser, selector: str, text: str = "", times: int = 1) -> None:
    """With the mouse, in the middle of the first such element that has this text. Twice is a double click."""
    chosen = f"[...document.querySelectorAll({json.dumps(selector)})]"
    chosen = f"{chosen}.find((each) => each.innerText.includes({json.dumps(text)}))"
    page.value(f"{chosen}.scrollIntoView({{ block: 'center' }})")
    left, top, width, height = box(page, chosen)
    middle = {"x": left + width / 2, "y": top + height / 2}
    for count in range(1, times + 1):
        for kind in ("mousePressed", "mouseReleased"):
            page.call("Input.dispatchMouseEvent", type=kind, button="left", clickCount=count, **middle)


def box(page: Browser, element: str) -> tuple[float, float, float, float]:
    """Where an element is on the screen, and how large."""
    found = page.value(f"(({{ x, y, width, height }}) => [x, y, width, height])({element}.getBoundingClientRect())")
    return tuple(found)
