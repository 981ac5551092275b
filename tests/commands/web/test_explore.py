"""`explore` without a browser: what there is to see of a walk, the walk in the terminal, and whom the page answers."""

from __future__ import annotations

import http.client
import json
import os
import signal
import urllib.request
from collections.abc import Iterator
from dataclasses import replace
from http import HTTPStatus
from pathlib import Path
from random import Random
from typing import Any

import pytest
from command_line import elsewhere, schema, shared_cache, started, tidegauge
from toy_traces import counter
from walks import KIP_279, explorer_of, said, scripted, serving

from tidegauge.checker.base.shipped_files import (
    locate_counterexamples,
)
from tidegauge.checker.commands.web.explorer import Explorer, Walk
from tidegauge.checker.commands.web.server import LONGEST_QUESTION, Site
from tidegauge.checker.commands.web.terminal import Terminal
from tidegauge.checker.commands.web.view import View, view_of
from tidegauge.checker.core.trace import WALK, replay
from tidegauge.checker.core.trace.trace_file import trace_path
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import TidegaugeError, TraceError, UsageError
from tidegauge.model.language import Map, Range, Scalarset, action, protocol, require
from tidegauge.model.language.domains import Domain
from tidegauge.model.language.evaluate import enabled, successors
from tidegauge.model.language.show import sentence

TO_WEAK_ISR = 10  # steps, as the spec expects


@pytest.fixture(scope="module")
def explorer() -> Explorer:
    return explorer_of(KIP_279)


# What there is to see


@pytest.mark.slow("published/kip-279", "kraft/kip-966")
@pytest.mark.parametrize("name", [KIP_279, "kraft/kip-966", "two-phase-commit"])
def test_choices_are_the_evaluator_s_successors(name: str) -> None:
    """And what is no choice has an obstacle, on random walks."""
    explored, random = explorer_of(name), Random(7)
    made, walk = explored.protocol, Walk()
    for _ in range(12):
        view = explored.view(walk)
        state = view.trace.states[-1]
        possible = list(successors(made, state))
        sentences = {each.step.number: each.sentence for each in view.choices}
        assert sentences == {step.number: sentence(made, step, state, after) for step, after in possible}
        assert len(sentences) + sum(len(each.disabled) for each in view.actions) == len(made.steps)
        if not sentences:
            break
        walk = replace(walk, steps=(*walk.steps, random.choice(list(sentences))))


def test_an_obstacle_is_the_first_condition_that_is_false() -> None:
    """The nearest to being possible comes first."""
    whose = Scalarset("Client", 2)

    @action
    def enter(state: Any, client: whose) -> None:  # type: ignore[valid-type]
        require(state.tickets[client] > 0)
        require(state.inside < 0 + 1)
        state.inside = state.inside + 1

    def begin(state: Any) -> None:
        state.tickets["B"] = 2
        state.inside = 1

    variables: dict[str, Domain] = {"tickets": Map(whose, Range(0, 2)), "inside": Range(0, 2)}
    made = protocol("door", variables=variables, actions=[enter], initial=begin, domains={"whose": whose})
    view = view_of(replay(made, WALK, made.initial[0], []))
    assert view.choices == ()
    nearest, other = view.explain_disabled("enter")
    assert view.explain_disabled() == [nearest]
    assert (nearest.text, other.text) == ("enter(client=B)", "enter(client=A)")
    assert "require(state.inside < 0 + 1)" in nearest.reason
    assert "inside < 1, which would be 1 < 1" in nearest.reason
    assert "tickets[A] > 0, which would be 0 > 0" in other.reason


def counted(steps: int) -> View:
    made = counter(2)
    count = next(step for step in made.steps if step.action == "count")
    return view_of(replay(made, WALK, made.initial[0], [count] * steps))


def test_choices_say_what_they_break_and_reach() -> None:
    before = counted(1)
    count, wait = before.choices
    assert (count.breaks, count.reaches) == (("Small", "AlsoSmall"), ("Counted",))
    assert (wait.breaks, wait.reaches) == ((), ())
    assert [each.is_true for each in before.invariants] == [True, True]


def test_properties_say_since_when() -> None:
    after = counted(4)
    assert [(each.is_true, each.since) for each in after.invariants] == [(False, 2), (False, 2)]
    assert [each.since for each in after.witnesses] == [2]
    assert after.choices[0].breaks == after.choices[0].reaches == ()
    assert sum(map(len, after.broken.values())) == 2


def test_a_step_that_would_leave_its_domain_is_no_choice() -> None:
    @action
    def climb(state: Any) -> None:
        state.height = state.height + 1

    made = protocol("climbing", variables={"height": Range(0, 1)}, actions=[climb])
    view = view_of(replay(made, WALK, made.initial[0], made.steps))
    assert view.choices == ()
    assert "assigns 2 to height" in view.actions[0].choices[0].fault


def test_stored_traces_are_ways(explorer: Explorer) -> None:
    ways = explorer.ways()
    assert {name: len(way.steps) for name, way in ways.items()} == {"WeakIsr": TO_WEAK_ISR, "StrongIsr": TO_WEAK_ISR}
    broken = {each.predicate.name for each in explorer.view(ways["WeakIsr"]).invariants if not each.is_true}
    assert "WeakIsr" in broken


def test_traces_of_other_bounds_are_none() -> None:
    spec = load_spec(KIP_279).changed({"replicas": 2})
    assert Explorer(spec, spec.protocol(), (locate_counterexamples(spec.name),)).ways() == {}


@pytest.mark.parametrize("walk", [Walk(1), Walk(-1), Walk(0, (10**6,)), Walk(0, (-1,))])
def test_numbers_that_mean_nothing(walk: Walk, explorer: Explorer) -> None:
    with pytest.raises(UsageError, match="a step that this model lacks"):
        explorer.view(walk)


def test_a_step_that_is_not_enabled(explorer: Explorer) -> None:
    made = explorer.protocol
    blocked = next(step for step in made.steps if not enabled(step, made.initial[0]))
    with pytest.raises(TraceError, match="is not enabled"):
        explorer.view(Walk(0, (blocked.number,)))


# In the terminal


@pytest.fixture
def _elsewhere(tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> None:
    elsewhere(tmp_path, shared_cache(tmp_path_factory), monkeypatch)


@pytest.fixture
def terminal(explorer: Explorer) -> Terminal:
    return Terminal(explorer, Walk(), 80)


@pytest.mark.slow
def test_steps_are_undone_taken_again_and_left(terminal: Terminal) -> None:
    first = said(terminal, "4")
    assert first.startswith(" 1  The controller elects A leader of epoch 0 with ISR {A, B, C}.\n")
    said(terminal, "4")
    assert said(terminal, "undo") == first
    assert len(terminal.undone) == 1
    assert said(terminal, "redo").startswith(" 2  The controller elects B leader of epoch 1")
    assert terminal.left == []
    before = terminal.walk
    said(terminal, "undo", "undo", "5")
    assert terminal.left == [before]
    assert "2 steps; the last: The controller elects B leader of epoch 1" in " ".join(said(terminal, "walks").split())
    said(terminal, "walks 1")
    assert terminal.walk == before
    assert len(terminal.left) == 1


def test_picking_what_was_undone_is_to_redo_it(terminal: Terminal) -> None:
    said(terminal, "4", "4", "4", "undo 3", "4")
    assert (len(terminal.walk.steps), len(terminal.undone), terminal.left) == (1, 2, [])


def test_a_stored_walk_leads_to_the_reason(terminal: Terminal) -> None:
    output = said(terminal, "jump WeakIsr")
    assert all(part in output for part in ("WeakIsr and StrongIsr", "leader = A, member = C, offset = 0"))
    assert "      C  | -m0 e2    follows B, epoch 1, ISR\n" in output
    assert "(violates WeakIsr and StrongIsr)" in " ".join(said(terminal, "undo").split())


def test_what_is_in_the_way(terminal: Terminal) -> None:
    overview = " ".join(said(terminal, "why").split())
    assert "write(leader=A)" in overview
    assert "replicas[A].leader = A, which would be none = A" in overview
    said(terminal, "4")
    assert "elect" not in said(terminal, "why")  # some of its steps are enabled
    why = " ".join(said(terminal, "why write").split())
    assert "require(presumes_leadership(state, leader)) in model/study/roles/leader.py" in why


@pytest.mark.parametrize(
    ("typed", "message"),
    [
        ("7", "'7' is not a valid step. Choose from 1 to 6."),
        ("undo", "'1' is not a valid step to undo."),
        ("s", "unknown command 's'. Type the number or name of a step, or help."),
        ("fly", "unknown command 'fly'. Type the number or name of a step, or help."),
        ("help me", "help takes no argument."),
        ("why wriet", "there is no action 'wriet'. Did you mean 'write'?"),
        ("jump WeakIrs", "no trace to WeakIrs is stored. Did you mean 'WeakIsr'?"),
        ("save", "save needs a name. save walk.json."),
    ],
)
def test_what_means_nothing_here(typed: str, message: str, terminal: Terminal) -> None:
    with pytest.raises(TidegaugeError) as caught:
        said(terminal, typed)
    assert caught.value.message == message
    assert terminal.walk == Walk()


@pytest.mark.slow
def test_other_initial_states_can_be_taken() -> None:
    terminal = Terminal(explorer_of("kraft/kip-966"), Walk(), 80)
    assert "This is initial state 1 of 2" in "\n".join(each.text for each in terminal.begin())
    assert "controller  leader B" in said(terminal, "begin 2")


@pytest.mark.usefixtures("_elsewhere")
def test_a_script_walks_and_its_walk_is_a_trace(monkeypatch: pytest.MonkeyPatch) -> None:
    ended = scripted(monkeypatch, KIP_279, "4", "4", "save walk.json", "quit", "never read")
    assert (ended.code, ended.err) == (0, "")
    assert "tidegauge explain walk.json" in ended.out
    assert "never read" not in ended.out
    assert max(map(len, ended.out.splitlines())) <= 80
    document = json.loads(Path("walk.json").read_text(encoding="utf-8"))
    schema("trace").validate(document)
    assert document["walk"] is True
    explained = tidegauge("explain", "walk.json")
    assert explained.out.startswith("A trace of published/kip-279, 2 steps.\n")
    assert tidegauge("replay", "walk.json").code == 0
    for form in ("dot", "graphml", "mermaid", "itf", "svg", "html", "json"):
        assert tidegauge("export", "walk.json", "--format", form, "-o", f"x.{form}").code == 0
    again = scripted(monkeypatch, "walk.json", "undo", "undo")
    assert " 2  The controller elects B leader of epoch 1 with ISR {A, B, C}.\n" in again.out
    assert again.code == 0


@pytest.mark.usefixtures("_elsewhere")
def test_a_walk_to_a_violation_is_a_counterexample(monkeypatch: pytest.MonkeyPatch) -> None:
    assert scripted(monkeypatch, "kip-279-WeakIsr", "save mine.json").code == 0
    shipped = trace_path("published-kip-279-WeakIsr")
    assert Path("mine.json").read_text("utf-8") == tidegauge("export", str(shipped), "--format", "json", "-o", "-").out


@pytest.mark.usefixtures("_elsewhere")
def test_a_script_ends_with_its_first_mistake(monkeypatch: pytest.MonkeyPatch) -> None:
    ended = scripted(monkeypatch, KIP_279, "fly", "4")
    assert ended.code == 2
    assert "'fly'" in ended.err
    assert "> 4" not in ended.out


@pytest.mark.slow
@pytest.mark.usefixtures("_elsewhere")
def test_people_may_make_mistakes() -> None:
    """At a terminal a usage error is printed, and the walk continues until Ctrl-D."""
    ours, theirs = os.openpty()
    process = started("explore", KIP_279, "--terminal", stdin=theirs)
    os.write(ours, b"fly\n4\n\x04")
    out, err = process.communicate(timeout=60)
    os.close(ours)
    os.close(theirs)
    assert (process.returncode, err) == (0, "")
    assert "> unknown command 'fly'. Type the number or name of a step, or help.\n>  1  The controller elects A" in out


@pytest.mark.usefixtures("_elsewhere")
@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ((KIP_279, "--terminal", "--port", "8080"), "--port cannot be combined with --terminal"),
        ((KIP_279, "--spec", KIP_279), "--spec and --policy apply only to a TRACE"),
        (("kip-279-WeakIsr", "--replicas", "2"), "the bounds and rules of a TRACE cannot be changed"),
    ],
)
def test_options_that_do_not_fit(arguments: tuple[str, ...], message: str) -> None:
    ended = tidegauge("explore", *arguments)
    assert (ended.code, ended.out) == (2, "")
    assert message in ended.err


# Whom the page answers


@pytest.mark.slow
@pytest.mark.usefixtures("_elsewhere")
def test_the_page_is_there_until_somebody_interrupts() -> None:
    process = started("explore", KIP_279, "--no-browser")
    assert process.stdout is not None
    output = [process.stdout.readline().strip() for _ in range(3)]
    assert KIP_279 in output[0]
    with urllib.request.urlopen(output[1], timeout=20) as page:
        assert KIP_279 in page.read().decode()
    process.send_signal(signal.SIGINT)
    assert process.communicate(timeout=20) == ("", "")
    assert process.returncode == 0


@pytest.fixture(scope="module")
def site(explorer: Explorer) -> Iterator[Site]:
    with serving(explorer) as served:
        yield served


def request(site: Site, method: str, path: str, body: str | None = None, **headers: str) -> tuple[int, Any, bytes]:
    connection = http.client.HTTPConnection("127.0.0.1", site.server_port, timeout=20)
    connection.request(method, path, body, headers)
    answer = connection.getresponse()
    return answer.status, answer.headers, answer.read()


def asked(site: Site, body: str, what: str = "view") -> tuple[int, Any]:
    status, _, text = request(site, "POST", f"/{site.token}/{what}", body)
    return status, json.loads(text)


def test_the_holder_of_the_token_is_answered(site: Site) -> None:
    status, headers, text = request(site, "GET", f"/{site.token}/")
    assert status == HTTPStatus.OK
    assert headers["Cache-Control"] == "no-store"
    assert b"default-src 'none'" in text
    status, view = asked(site, "[0]")
    assert (status, view["frame"]["sentence"]) == (HTTPStatus.OK, "Initially.")


def test_nobody_else_is(site: Site) -> None:
    """Neither without the token, nor by another name, nor with another method; and there is nothing to read."""
    here = f"/{site.token}/"
    evil = {"Host": f"evil.example:{site.server_port}"}
    tried = [
        *(
            request(site, "GET", path)
            for path in ("/", f"/{site.token}", f"/{site.token[:-1]}/", f"{here}view", "/%C3%A9")
        ),
        *(request(site, "POST", path, "[0]") for path in ("/view", "/x/view", here, f"{here}other")),
        *(request(site, "GET", here, **host) for host in (evil, {"Host": "127.0.0.1"}, {"Host": ""})),
        request(site, "POST", f"{here}view", "[0]", **evil),
    ]
    assert {(status, text) for status, _, text in tried} == {(HTTPStatus.FORBIDDEN, b"")}
    others = [request(site, method, here) for method in ("PUT", "HEAD", "OPTIONS", "DELETE")]
    assert {(status, text) for status, _, text in others} == {(HTTPStatus.NOT_IMPLEMENTED, b"")}
    assert "Server" not in tried[0][1]


def test_only_this_machine_can_ask(site: Site) -> None:
    assert site.server_address[0] == "127.0.0.1"


def test_the_address_on_a_command_line_works_once(site: Site) -> None:
    path = f"/{site.once}/"
    status, headers, _ = request(site, "GET", path)
    assert (status, headers["Location"]) == (HTTPStatus.SEE_OTHER, f"/{site.token}/")
    assert request(site, "GET", path)[0] == HTTPStatus.FORBIDDEN


def test_command_lines_do_not_show_the_token(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    opened: list[str] = []

    def browser(address: str) -> bool:
        opened.append(address)
        return True

    monkeypatch.setattr("webbrowser.open", browser)
    for name in ("BROWSER", "DISPLAY", "WAYLAND_DISPLAY"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setattr("sys.platform", "linux")
    assert not site.open_browser()
    monkeypatch.setenv("DISPLAY", ":0")
    assert site.open_browser()
    assert opened == [f"http://127.0.0.1:{site.server_port}/{site.once}/"]
    assert site.token not in opened[0]


@pytest.mark.parametrize(
    "body",
    ["", "null", "[]", "7", "{", '{"a": 1}', '["0"]', "[0, true]", "[0, 1.5]", "[0, null]", "[" * 50_000, "[0, 999]"],
)
def test_what_is_no_walk_gets_a_sentence(body: str, site: Site) -> None:
    status, answer = asked(site, body)
    assert status == HTTPStatus.UNPROCESSABLE_ENTITY
    assert set(answer) == {"error"}
    assert answer["error"].endswith(".")


def test_a_question_has_an_end(site: Site) -> None:
    length = {"Content-Length": str(LONGEST_QUESTION + 1)}
    assert request(site, "POST", f"/{site.token}/view", **length)[0] == HTTPStatus.UNPROCESSABLE_ENTITY


def test_a_port_that_is_taken(site: Site, explorer: Explorer) -> None:
    with pytest.raises(UsageError, match=f"cannot be served at port {site.server_port}"):
        Site(explorer, Walk(), site.server_port)
