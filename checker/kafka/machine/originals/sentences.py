"""How a trace words and draws the steps of each original."""

from __future__ import annotations

from typing import Final

from tidegauge.checker.kafka.machine.originals.description import Sentence
from tidegauge.model.kafka.display import controller, failures, messages, replication, retention

SMALL_SENTENCES: Final = {
    "fence": Sentence(controller.describe_fence, controller.draw_fence),
    "controller_alters_isr": Sentence(controller.describe_controller_alters_isr, controller.draw_controller_alters_isr),
    "fence_leader": Sentence(controller.describe_fence, controller.draw_fence),
    "fence_leader_and_elect": Sentence(controller.describe_fence, controller.draw_fence),
    "unfence": Sentence(controller.describe_unfence, controller.draw_unfence),
    "unfence_and_elect": Sentence(controller.describe_unfence, controller.draw_unfence),
    "elect_preferred": Sentence(controller.describe_elect_preferred, controller.draw_controller_elects),
    "become_leader": Sentence(replication.describe_become_leader, replication.draw_become_leader),
    "write": Sentence(replication.describe_write, replication.draw_write),
    "propose_shrink": Sentence(controller.describe_propose_isr, controller.draw_propose_isr),
    "propose_expansion": Sentence(controller.describe_propose_isr, controller.draw_propose_isr),
    "leader_replays_partition": Sentence(controller.describe_leader_learns_isr, controller.draw_leader_learns_isr),
    "advance_high_watermark": Sentence(
        replication.describe_advance_high_watermark, replication.draw_advance_high_watermark
    ),
    "fetch_record": Sentence(replication.describe_fetch_record, replication.draw_fetch_record),
    "fetch_nothing": Sentence(replication.describe_fetch_nothing, replication.draw_fetch_nothing),
    "fetch_out_of_range": Sentence(replication.describe_fetch_out_of_range, replication.draw_fetch_out_of_range),
    "follow": Sentence(replication.describe_follow, replication.draw_follow),
    "ask_and_truncate": Sentence(replication.describe_ask_and_truncate, replication.draw_ask_and_truncate),
    "lose_power": Sentence(failures.describe_lose_power, failures.draw_lose_power),
    "register_uncleanly": Sentence(failures.describe_register, failures.draw_register),
    "fetch_diverging": Sentence(replication.describe_fetch_diverging, replication.draw_fetch_diverging),
}

MESSAGES_SENTENCES: Final = {
    **SMALL_SENTENCES,
    "leader_learns_isr": Sentence(messages.describe_isr_response, messages.draw_isr_response),
    "leader_gives_up_request": Sentence(messages.describe_isr_refusal, messages.draw_isr_refusal),
    "leader_replays_partition": Sentence(messages.describe_replay_record, messages.draw_replay_record),
    "fetch_unanswered": Sentence(replication.describe_fetch_unanswered, replication.draw_fetch_unanswered),
    "register_uncleanly_and_elect": Sentence(failures.describe_register, failures.draw_register),
    "propose_shrink_of_several": Sentence(
        messages.describe_propose_shrink_of_several, messages.draw_propose_shrink_of_several
    ),
    "retry_alter_partition": Sentence(messages.describe_retry_request, messages.draw_retry_request),
    "controller_refuses_isr": Sentence(messages.describe_controller_refuses_isr, messages.draw_controller_refuses_isr),
    "controller_accepts_late_copy": Sentence(messages.describe_late_copy, messages.draw_late_copy),
    "change_partition_otherwise": Sentence(messages.describe_other_change, messages.draw_other_change),
    "delay_fetch": Sentence(messages.describe_delay_fetch, messages.draw_delay_fetch),
    "late_fetch_arrives": Sentence(messages.describe_late_fetch, messages.draw_late_fetch),
}

STORAGE_SENTENCES: Final = {
    **SMALL_SENTENCES,
    "fetch_unanswered": Sentence(replication.describe_fetch_unanswered, replication.draw_fetch_unanswered),
    "register_cleanly": Sentence(failures.describe_register, failures.draw_register),
    "begin_shutdown": Sentence(failures.describe_begin_shutdown, failures.draw_begin_shutdown),
    "begin_shutdown_and_elect": Sentence(failures.describe_begin_shutdown, failures.draw_begin_shutdown),
    "stop": Sentence(failures.describe_stop, failures.draw_stop),
    "flush": Sentence(failures.describe_flush),
    "delete_records": Sentence(retention.describe_delete_records),
    "restart_log": Sentence(retention.describe_restart_log, retention.draw_restart_log),
    "begin_shutdown_of_last_leader": Sentence(failures.describe_last_leader_shutdown, failures.draw_begin_shutdown),
    "stop_unannounced": Sentence(failures.describe_stop_unannounced, failures.draw_stop),
    "crash": Sentence(failures.describe_crash, failures.draw_crash),
    "checkpoint_high_watermark": Sentence(failures.describe_checkpoint),
}
