# For type checkers: the manual imports from here. At run time, `tidegauge.compat` resolves the name.
from typing import Any

from tidegauge.model.kafka._protocol.follower import truncate_log as truncate_log

def __getattr__(name: str) -> Any: ...
