"""The witness of `--reach ACTION`."""

from tidegauge.model.language.protocol import Predicate


class Taken(Predicate):
    """True where the action of its name is enabled. A trace to it goes on with a step of that action."""
