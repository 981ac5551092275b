from tidegauge.checker._base.observer import *  # noqa: F403
