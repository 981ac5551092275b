"""Defines `Feature`, a switch between rules. It is here because `tidegauge.model.plain` exports it."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Final

from tidegauge.model.errors import UsageError, nearest
from tidegauge.model.kafka.truncation import is_user_policy
from tidegauge.model.user_code import SUFFIX

WITH: Final = " with "  # joins `feature=choice` pairs that are required together


OWN: Final = "own"  # stands for any custom rule in `choice_needs`


def is_user_rule(choice: str) -> bool:
    """Whether a rule is the user's own: `my_rule.py:its_name`."""
    return f"{SUFFIX}:" in choice


@dataclass(frozen=True, slots=True)
class Feature:
    """A switch between several rules, which a spec sets under `[features]`.

    The first of `choices` is the default. Any other choice requires one of the `feature=choice` pairs in `needs`, and
    one of the pairs that `choice_needs` lists for it. With `custom`, a spec may name a rule in a file instead."""

    name: str
    choices: Sequence[str]
    doc: str = ""
    needs: Sequence[str] = ()
    choice_needs: Mapping[str, Sequence[str]] = field(default_factory=dict)
    custom: Any = None

    def check(self, chosen: Mapping[str, Any]) -> None:
        """Raise `UsageError` if this feature's choice is unknown or does not fit the others."""
        name = self.name
        choice = chosen[name]
        if choice not in self.choices and not (isinstance(choice, str) and self._is_custom(choice)):
            raise UsageError(
                f"the feature {name} cannot be {choice!r}", key=name, instead=nearest(str(choice), self.choices)
            )
        if needs := self._unmet(chosen):
            what = f"{name}={choice} does not apply to this variant"
            raise UsageError(what, key=name, instead=f"It needs {' or '.join(needs)}")

    def _unmet(self, chosen: Mapping[str, Any]) -> Sequence[str]:
        """Alternatives of which this feature's choice needs one, and none is chosen; empty if it fits."""
        choice = chosen[self.name]
        # The default choice is exempt from the feature's general needs, but not from those that are listed for it.
        requirements = []
        if choice != self.choices[0]:
            requirements.append(self.needs)
        requirements.append(self.choice_needs.get(OWN if is_user_rule(choice) else choice, ()))
        return next((needs for needs in requirements if needs and not any(_is_met(need, chosen) for need in needs)), ())

    def _is_custom(self, choice: str) -> bool:
        """Whether the choice names user code that this feature accepts. For `truncation`, that is a whole file."""
        return is_user_policy(choice) if self.name == "truncation" else self.custom is not None and is_user_rule(choice)


def _is_met(need: str, chosen: Mapping[str, Any]) -> bool:
    """A custom rule may behave like any choice of its feature."""
    pairs = (pair.split("=") for pair in need.split(WITH))
    return all(chosen[name] == choice or is_user_rule(str(chosen[name])) for name, choice in pairs)
