"""The high watermark checkpoint is written from time to time, and at a clean stop. A truncation does not rewrite it, so
after a crash the high watermark may be lower than before, or higher.

Source: ReplicaManager.checkpointHighWatermarks, Partition.createLog (4.3.1, read).
"""

from __future__ import annotations

from tidegauge.model.kafka._display import operations as text
from tidegauge.model.kafka._extension.assembly import Model, name_of
from tidegauge.model.kafka.core.state import Replica, State
from tidegauge.model.language import action, require


@action(describe=text.tell_checkpoint)
def checkpoint_high_watermark(state: State, replica: Replica) -> None:
    """The broker writes its high watermark to replication-offset-checkpoint."""
    own = state.replicas[replica]
    require(own.up, own.checkpointed != own.high_watermark)
    write_checkpoint(state, replica)


def write_checkpoint(state: State, replica: Replica) -> None:
    state.replicas[replica].checkpointed = state.replicas[replica].high_watermark


def install(model: Model) -> None:
    if model.features.checkpoint != "periodic":
        return
    model.replica_variables(checkpointed=(model.offset, "The high watermark in the checkpoint file."))
    model.add(checkpoint_high_watermark)
    for name in list(map(name_of, model.parts)):
        if name in ("stop", "stop_unannounced"):
            model.before(name, write_checkpoint)
        elif name in ("fail_directory", "delete_log", "delete_log_late"):  # which leave a high watermark of 0
            model.after(name, write_checkpoint)
