# For type checkers: the released name of the machine of 0.6.0. Today's machines are in `_machines/`.
from tidegauge.model._machines.earlier.replication import *  # noqa: F403
