from tidegauge.checker._base.verdict import *  # noqa: F403
