from tidegauge.checker._core.results.outcome import *  # noqa: F403
