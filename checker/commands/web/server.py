"""The HTTP server of `tidegauge explore`. It serves the page on this computer, only to clients that have its token.

The page posts a walk (the steps that the user has chosen), and gets JSON back. Its header Model names the version of
the design to which the walk's numbers refer. All other clients get an empty refusal: other users, other pages in the
same browser, and host names that an attacker points here (DNS rebinding), which is why the Host header is checked.
"""

from __future__ import annotations

import json
import os
import secrets
import sys
import threading
import webbrowser
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final
from urllib.parse import unquote

from tidegauge.checker.base.limits import STACK_BYTES
from tidegauge.checker.commands.export.page import page
from tidegauge.checker.commands.export.template import filled, visible
from tidegauge.checker.commands.web.document import (
    kept_walk_document,
    model_document,
    obstacles_document,
    view_document,
)
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.reloading import WatchedDesign
from tidegauge.checker.commands.web.scenario import format_scenario
from tidegauge.checker.core.result.meaning import spec_display_name
from tidegauge.checker.core.trace.trace_file import StoredTrace, file_name, render
from tidegauge.checker.spec.wording import explaining, within_and_source
from tidegauge.model.errors import TidegaugeError, UsageError

HERE: Final = "127.0.0.1"
LONGEST_QUESTION: Final = 2**20  # bytes; a walk of 100,000 steps
HEADERS: Final = {
    "Cache-Control": "no-store",
    "Content-Security-Policy": "frame-ancestors 'none'",  # the page says the rest itself
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "no-referrer",
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
}


class Site(ThreadingHTTPServer):
    """The page of one explorer. `begin` is the walk that it shows first, `port` 0 for any that is free. Raises
    `UsageError` if the port cannot be had."""

    daemon_threads = True

    def __init__(self, explorer: Explorer, begin: Walk, port: int = 0) -> None:
        self.explorer = explorer
        self.begin = begin
        self.design = WatchedDesign(explorer)
        self.token = secrets.token_urlsafe(24)
        # a single-use token, for `open_browser`
        self.once = secrets.token_urlsafe(24)
        self.working = threading.Lock()  # one response at a time: browsers send several requests at once
        try:
            super().__init__((HERE, port), _Request)
        except (OSError, OverflowError) as error:
            what = f"the page cannot be served at port {port}: {getattr(error, 'strerror', None) or error}"
            raise UsageError(what, instead="Omit --port to use any free port") from error

    @property
    def address(self) -> str:
        """The URL of the page. Anyone who knows it may use the explorer."""
        return f"http://{HERE}:{self.server_port}/{self.token}/"

    @property
    def hosts(self) -> tuple[str, ...]:
        """The host names that legitimate clients use for this machine."""
        return tuple(f"{name}:{self.server_port}" for name in (HERE, "localhost"))

    def render_page(self) -> str:
        """Return the page for the design as it is saved now."""
        self.design.refresh()
        begin = self.design.keep_walk(self.explorer, self.begin).walk if self.design.revision else self.begin
        with self.design.open_version() as explorer:
            return _render_page(explorer, begin, self.design.revision if self.design.has_files else None)

    def report_saves(self) -> str:
        """Return the JSON by which an open page learns that the design was loaded again, or cannot be."""
        self.design.refresh()
        return json.dumps({"revision": self.design.revision, "error": visible(self.design.error)})

    def open_browser(self) -> bool:
        """Show the page, if there is a screen. The browser is given an address that works once: command lines can be
        read by everybody on the machine."""
        return has_screen() and webbrowser.open(f"http://{HERE}:{self.server_port}/{self.once}/")

    def serve(self) -> None:
        """Serve until interrupted."""
        with _large_thread_stacks():
            self.serve_forever()

    def handle_error(self, request: Any, client_address: Any) -> None:
        """A browser that has gone is no error."""
        if not isinstance(sys.exception(), ConnectionError | TimeoutError):
            super().handle_error(request, client_address)


def has_screen() -> bool:
    """Whether a browser would have a window: those for terminals cannot show the page."""
    return sys.platform != "linux" or any(map(os.environ.get, ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY")))


@contextmanager
def _large_thread_stacks() -> Iterator[None]:
    """Threads that are started inside can evaluate conditions as deep as the main thread can."""
    old_size = threading.stack_size(STACK_BYTES)
    try:
        yield
    finally:
        threading.stack_size(old_size)


class _Request(BaseHTTPRequestHandler):
    server: Site
    timeout = 60.0  # seconds for a browser to say what it wants

    def do_GET(self) -> None:  # the name that http.server looks for
        # The single-use address is replaced at once, and redirects to the lasting address.
        if self._matches_route("", self.server.once):
            self.server.once = secrets.token_urlsafe(24)
            self._respond(HTTPStatus.SEE_OTHER, {"Location": f"/{self.server.token}/"})
        elif self._matches_route("", self.server.token):
            self._compute_and_respond(self.server.render_page, "text/html; charset=utf-8")
        elif self._matches_route("saves", self.server.token):
            self._compute_and_respond(self.server.report_saves, "application/json")
        else:
            self._refuse()

    def do_POST(self) -> None:
        answers = self._list_answers()
        answer = next((answers[name] for name in answers if self._matches_route(name, self.server.token)), None)
        if answer is None:
            self._refuse()
            return
        length = self.headers.get("Content-Length", "")
        # A body that is too long is not read. The empty text is then refused as an invalid trace.
        request_body = self.rfile.read(int(length)) if length.isdecimal() and int(length) <= LONGEST_QUESTION else b""

        def answer_in_version() -> str:
            with self.server.design.open_version(self.headers.get("Model", "")) as explorer:
                return json.dumps(answer(explorer, walk_of(request_body)))

        self._compute_and_respond(answer_in_version, "application/json")

    def _list_answers(self) -> dict[str, Callable[[Explorer, Walk], Any]]:
        """Return what the page can ask about a walk, by the last part of the URL."""
        return {
            "view": view_document,
            "obstacles": partial(obstacles_document, action=unquote(self.headers.get("Action", ""))),
            "kept": partial(kept_walk_document, self.server.design),
            "scenario": _export_scenario,
            "trace": _export_trace_file,
            "story": _export_page,
        }

    def _matches_route(self, name: str, token: str) -> bool:
        has_valid_host = self.headers.get_all("Host") in [[host] for host in self.server.hosts]
        has_valid_token = secrets.compare_digest(self.path.encode(errors="replace"), f"/{token}/{name}".encode())
        return has_valid_host and has_valid_token

    def _compute_and_respond(self, answer: Callable[[], str], content_type: str) -> None:
        """Send the response, or a one-sentence error."""
        status = HTTPStatus.OK
        try:
            with self.server.working:
                text = answer()
        except TidegaugeError as error:
            status = HTTPStatus.UNPROCESSABLE_ENTITY
            text = json.dumps({"error": error.message})
        except Exception as error:  # noqa: BLE001  # the page reports any error, and the server keeps running
            what = f"This is a bug in tidegauge, please report it: {type(error).__name__}: {error}"
            status = HTTPStatus.INTERNAL_SERVER_ERROR
            text = json.dumps({"error": what})
        self._respond(status, {"Content-Type": content_type}, text)

    def _refuse(self) -> None:
        self._respond(HTTPStatus.FORBIDDEN, {})

    def _respond(self, status: HTTPStatus, headers: dict[str, str], text: str = "") -> None:
        body = text.encode(errors="replace")
        self.send_response_only(status)
        for name, value in {**HEADERS, **headers, "Content-Length": str(len(body))}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def send_error(self, code: int, message: str | None = None, explain: str | None = None) -> None:  # noqa: ARG002
        """An unrecognised request gets the same empty refusal as the rest."""
        self._respond(HTTPStatus(code), {})

    def log_message(self, format: str, *args: Any) -> None:  # noqa: A002  # http.server's own name
        """Do not log requests to the terminal."""


# Requests and responses


def walk_of(text: bytes) -> Walk:
    """`[start, step, step, …]`. Raises `UsageError` for anything else."""
    try:
        start, *steps = json.loads(text)
    except (ValueError, TypeError, RecursionError):
        start = None
        steps = []
    if not all(type(number) is int for number in (start, *steps)):
        raise UsageError("invalid trace")
    return Walk(start, tuple(steps))


def _render_page(explorer: Explorer, begin: Walk, revision: int | None = None) -> str:
    spec = explorer.spec
    return filled(
        "commands/web/page.html",
        name=spec_display_name(spec),
        spec=spec,
        about=within_and_source(spec),
        data=model_document(explorer, begin, revision),
    )


def _name_download(explorer: Explorer, kind: str, suffix: str) -> str:
    """Return such as `early-commit-walk.json`. The spec of every project is called `machine` or `design`."""
    project = replace(explorer.spec, name=spec_display_name(explorer.spec))
    return file_name(project, kind).removesuffix(".json") + suffix


def _export_trace_file(explorer: Explorer, walk: Walk) -> dict[str, str]:
    spec = explorer.spec
    name = _name_download(explorer, "walk", ".json")
    confirmation = f"Saved. Print it with {explaining(spec, Path(name))}"
    return {"name": name, "text": render(explorer.trace_to_save(walk), spec), "then": confirmation}


def _export_page(explorer: Explorer, walk: Walk) -> dict[str, str]:
    """The walk as a standalone page that needs no server."""
    name = _name_download(explorer, "walk", ".html")
    text = page(StoredTrace(explorer.trace_to_save(walk), explorer.spec, ""))
    return {"name": name, "text": text, "then": f"Saved as {name}."}


def _export_scenario(explorer: Explorer, walk: Walk) -> dict[str, str]:
    name = _name_download(explorer, "scenario", ".toml")
    confirmation = f"Saved as {name}. Add its lines to the spec, and every check takes these steps."
    return {"name": name, "text": format_scenario(explorer, walk), "then": confirmation}
