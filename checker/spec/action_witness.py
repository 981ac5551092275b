"""The search target for `--reach ACTION`, which asks for a run that ends with a step of that action.

Searches can look only for states. So `query.py` creates a condition of this marker class, and `core/trace/` recognises
the class and appends the action's step to the trace.
"""

from tidegauge.model.language.protocol import Predicate


class ActionWitness(Predicate):
    """A condition that is true where the action of the same name is enabled."""
