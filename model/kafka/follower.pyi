# For type checkers, as `state.pyi`.
from typing import Any

from tidegauge.model.kafka._protocol.follower import truncate_log as truncate_log

def __getattr__(name: str) -> Any: ...
