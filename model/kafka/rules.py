"""The built-in rules of the full model, for a custom rule or a mechanism to call, with their types and conditions.

A rule makes one decision, such as whom to elect. `tidegauge new NAME --rule FEATURE` writes a file that imports from
here. See docs/study/mechanisms.md.
"""

from tidegauge.model.kafka.conditions import follows, is_active, is_enough, is_true_leader, presumes_leadership
from tidegauge.model.kafka.epoch_cache import EpochCache, enter, enter_first_record, enter_record, nothing
from tidegauge.model.kafka.state import Epoch, Offset, Replica, ReplicaState, State
from tidegauge.model.kafka.truncation.any_protocol import truncate_log
from tidegauge.model.study.core.rules import Positions, Producer, always
from tidegauge.model.study.extension.keywords import allow_calls, override_features
from tidegauge.model.study.optional.clients.consumers import (
    epoch_of_position,
    every_epoch,
    from_cache,
    is_defined,
    is_of_same_epoch,
    no_epoch,
    not_on_assignment,
    unless_reassigned,
    with_both_epochs,
    with_current_epoch,
    with_position_epoch,
)
from tidegauge.model.study.optional.clients.ledger import acknowledge, see, see_and_acknowledge
from tidegauge.model.study.optional.clients.retries import (
    after_earlier_batches,
    any_sequence,
    at_once,
    from_first_record,
    zero_in_empty_log,
    zero_only,
)
from tidegauge.model.study.optional.storage.batches import if_log_is_empty
from tidegauge.model.study.optional.storage.compaction import after_all_cleaned, after_cleaning, after_max_lag
from tidegauge.model.study.optional.storage.log_start import the_given_start, up_to_high_watermark, up_to_log_end
from tidegauge.model.study.optional.storage.remote_segments import (
    first_remote_offset,
    is_in_lineage,
    is_wholly_in_lineage,
    of_any_lineage,
    within_own_epoch,
)
from tidegauge.model.study.optional.storage.tiered_storage import own_log_start
from tidegauge.model.study.roles import failures, restarts
from tidegauge.model.study.roles.controller import (
    from_anywhere,
    from_eligible,
    from_isr,
    from_last_known,
    from_longest_log,
    from_longest_log_of_all,
)
from tidegauge.model.study.roles.failures import (
    drop_beyond_end,
    exact_checkpoint,
    go_down,
    keep_everything,
    last_checkpoint,
    no_checkpoint,
    rebuild_from_log,
    rebuild_skipping_epoch_zero,
)
from tidegauge.model.study.roles.fetch import fetch_unfenced, fetched, in_epoch_of
from tidegauge.model.study.roles.follower import (
    truncation_in_epoch,
    truncation_not_older,
    truncation_unfenced,
)
from tidegauge.model.study.roles.isr_changes import (
    at_fetched_epoch_start,
    at_high_watermark,
    at_start_of_leader_epoch,
)
from tidegauge.model.study.roles.leader import (
    by_leader,
    by_leader_epoch,
    by_position,
    by_record_epoch,
    enough_in_sync,
    forget_outsiders,
    keep_positions,
    maximal_isr,
    proposed_isr,
    start_epoch,
    the_isr,
)
from tidegauge.model.study.roles.restarts import come_up

__all__ = [
    "Epoch",
    "EpochCache",
    "Offset",
    "Positions",
    "Producer",
    "Replica",
    "ReplicaState",
    "State",
    "acknowledge",
    "after_all_cleaned",
    "after_cleaning",
    "after_earlier_batches",
    "after_max_lag",
    "always",
    "any_sequence",
    "at_fetched_epoch_start",
    "at_high_watermark",
    "at_once",
    "at_start_of_leader_epoch",
    "by_leader",
    "by_leader_epoch",
    "by_position",
    "by_record_epoch",
    "come_up",
    "crash",
    "drop_beyond_end",
    "enough_in_sync",
    "enter",
    "enter_first_record",
    "enter_record",
    "epoch_of_position",
    "every_epoch",
    "exact_checkpoint",
    "fetch_unfenced",
    "fetched",
    "first_remote_offset",
    "flushing_crash",
    "follows",
    "forget_outsiders",
    "from_anywhere",
    "from_cache",
    "from_eligible",
    "from_first_record",
    "from_isr",
    "from_last_known",
    "from_longest_log",
    "from_longest_log_of_all",
    "go_down",
    "if_log_is_empty",
    "in_epoch_of",
    "is_active",
    "is_defined",
    "is_enough",
    "is_in_lineage",
    "is_of_same_epoch",
    "is_true_leader",
    "is_wholly_in_lineage",
    "keep_everything",
    "keep_positions",
    "last_checkpoint",
    "lose_power",
    "maximal_isr",
    "no_checkpoint",
    "no_epoch",
    "not_on_assignment",
    "nothing",
    "of_any_lineage",
    "own_log_start",
    "presumes_leadership",
    "proposed_isr",
    "rebuild_from_log",
    "rebuild_skipping_epoch_zero",
    "register",
    "register_cleanly",
    "register_uncleanly",
    "restart_after_fencing",
    "restart_in_new_epoch",
    "restart_uncleanly",
    "restart_unnoticed",
    "see",
    "see_and_acknowledge",
    "start_epoch",
    "the_given_start",
    "the_isr",
    "truncate_log",
    "truncation_in_epoch",
    "truncation_not_older",
    "truncation_unfenced",
    "unless_reassigned",
    "up_to_high_watermark",
    "up_to_log_end",
    "with_both_epochs",
    "with_current_epoch",
    "with_position_epoch",
    "within_own_epoch",
    "zero_in_empty_log",
    "zero_only",
]

crash = allow_calls(failures.crash)
lose_power = allow_calls(failures.lose_power)
register = allow_calls(restarts.register)
register_cleanly = allow_calls(restarts.register_cleanly)
register_uncleanly = allow_calls(restarts.register_uncleanly)
restart_after_fencing = allow_calls(restarts.restart_after_fencing)
restart_in_new_epoch = allow_calls(restarts.restart_in_new_epoch)
restart_uncleanly = allow_calls(restarts.restart_uncleanly)
restart_unnoticed = allow_calls(restarts.restart_unnoticed)
#: As `crash`, but recovery flushes the log even with `page_cache = "survives"`.
flushing_crash = allow_calls(override_features(failures.crash, counts_recovered=False))
