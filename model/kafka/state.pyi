# For type checkers: the manual of 0.2.0 imported from here. At run time, `tidegauge.compat` resolves the name.
from typing import Any

from tidegauge.model.kafka.core.state import *  # noqa: F403 - every name, as they change

def __getattr__(name: str) -> Any: ...
