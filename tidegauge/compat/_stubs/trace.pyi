from tidegauge.checker._core.trace import *  # noqa: F403
