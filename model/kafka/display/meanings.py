"""What the machines' variables and main invariants stand for. The full model has them too."""

from typing import Final

MEANINGS: Final = {
    "requests": "What the controller announced for each leader epoch. Any of it may arrive at any time.",
    "next_epoch": "How many leader epochs have begun.",
    "next_record": "How many records have been written.",
    "crashes_left": "How many more crashes may happen.",
    "losses_left": "How many more crashes may lose records.",
    "quorum.leader_epoch": "The latest leader epoch.",
    "quorum.leader": "The leader of that epoch.",
    "quorum.isr": "The ISR, as the controller stores it.",
    "quorum.fenced": "The brokers that the controller has fenced.",
    "quorum.eligible": "The eligible leader replicas (ELR).",
    "replicas.log": "Each record, with the leader epoch in which it was written.",
    "replicas.high_watermark": "The replica counts the offsets below it as committed.",
    "replicas.leader_epoch": "The leader epoch that the replica has adopted.",
    "replicas.leader": "The leader of that epoch, which may be the replica itself.",
    "replicas.isr": "The ISR, as the replica knows it. Under KRaft, only a leader keeps it.",
    "replicas.epoch_cache": "Where each known leader epoch starts.",
    "replicas.truncating": "The replica has adopted a leader epoch, and has yet to truncate for it.",
    "replicas.positions": "A leader's record of each follower's last fetch offset.",
    "replicas.epoch_start": "A leader's log end when its epoch began.",
    "replicas.proposal": "A leader's pending AlterPartition request.",
    "replicas.up": "The broker is running.",
    "replicas.registration": (
        "The controller's leader epoch when the broker last registered or deleted its log. Under KRaft, none once it "
        "adopts an epoch."
    ),
    "acknowledged": "History: each acknowledged record's offset.",
    "visible": "History: the record that was first committed at each offset.",
    "recovering": "History: the brokers that have stopped uncleanly and not yet rejoined the ISR.",
    "quorum.last_leader": "The last known leader, while none leads.",
    "unread": "The records of each epoch that its leader has yet to apply.",
    "quorum.late_copies": "The followers that valid late requests would add or remove.",
    "replicas.isr_response": "The AlterPartition response that is on its way to the leader.",
    "replicas.late_fetch": (
        "The follower's delayed fetch request, unless it has no epoch. The follower may have `restarted` since, and "
        "the request is `superseded` once the leader knows the new broker epoch."
    ),
    "quorum.shutting_down": "The brokers in controlled shutdown.",
    "replicas.clean": "The broker is down after a clean shutdown.",
    "replicas.flushed": "The log below this offset survives a power loss.",
    "deleted_records": "History: the committed records that were deleted on purpose.",
    "replicas.log_start": "The log start offset.",
    "replicas.checkpointed": "The high watermark in the checkpoint file.",
}

INVARIANT_SUMMARIES: Final = {"Durability": "no acks=all loss", "Agreement": "no divergence below the high watermark"}
