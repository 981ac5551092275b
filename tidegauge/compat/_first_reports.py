"""The first release kept a counterexample in words. Importing this lets the gate's reports show one in that form."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial
from types import SimpleNamespace
from typing import Any, cast

from tidegauge.checker._base.text import line
from tidegauge.checker._commands.report import annotations as github
from tidegauge.checker._commands.report import findings, gate, junit, markdown, sarif
from tidegauge.checker._commands.report._gate import content
from tidegauge.model.errors import SourceLocation


@dataclass(frozen=True, slots=True)
class Told:
    sentences: tuple[str, ...]
    places: tuple[SourceLocation | None, ...]
    failing: str
    story: str


def told(judged: Any) -> dict[str, Told]:
    def of(trace: Any) -> Told:
        places = tuple(trace.protocol.action_named[step.action].place for step in trace.steps)
        return Told(trace.sentences(), places, trace.reason().text, findings.story(judged, trace))

    return {name: each if isinstance(each, Told) else of(each) for name, each in judged.counterexamples.items()}


class _AsTrace:
    def __init__(self, words: Told) -> None:
        self.steps, self.story = words.sentences, words.story
        self.sentences, self.places = lambda: words.sentences, lambda: words.places
        self.reason = lambda: SimpleNamespace(text=words.failing)


def _counterexample(usual: Any, judged: Any, finding: Any) -> Any:
    return _AsTrace(found) if isinstance(found := usual(judged, finding), Told) else found


def _story(usual: Any, judged: Any, trace: Any) -> Any:
    return trace.story if isinstance(trace, _AsTrace) else usual(judged, trace)


class _Entry(content.Entry):
    def __init__(self, judged: Any, repository: Any) -> None:
        self._words = told(judged) if any(isinstance(each, Told) for each in judged.counterexamples.values()) else {}
        super().__init__(replace(judged, counterexamples={}) if self._words else judged, repository)
        self.traces += [cast(Any, SimpleNamespace(predicate=SimpleNamespace(name=name))) for name in self._words]

    def lines(self, trace: Any, width: int) -> Any:
        words = self._words.get(trace.predicate.name)
        return map(line, words.story.splitlines()) if words else super().lines(trace, width)


for _names in map(vars, (github, gate, junit, markdown, sarif)):
    _adapters: Any = {"counterexample": _counterexample, "story": _story}
    _names.update({name: partial(each, _names[name]) for name, each in _adapters.items() if name in _names})
vars(content)["Entry"] = _Entry
