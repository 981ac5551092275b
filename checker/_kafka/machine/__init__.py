"""An edited copy of a state machine, checked as a variant of Kafka (docs/machine.md).

The *copy* is the user's file, and its *original* is the shipped machine that it began as. A *typed* machine names the
actor of each action; only the machine of 0.6.0 does not. A step's *twin* is the original's step with the same action
and arguments. A step is *custom* if it has no twin, or differs from it.

In reading order:

- `source` loads a copy, `stamps` says which original it has, and `original` stages that beside it.
- `variant` adds Kafka's properties and lemmas, and `visible` the history that those lemmas need. `symbolic` does the
  same with unknown bounds.
- `question` finds the edits that change what a verdict means. `carried` shows which values of a message are honest.
- `locality` finds the steps that use what their `actors` cannot know. `in_flight` and `channels` have its rules
  for messages, and `exchanges` says which of its findings are one merged request.
- `world` and `crash_guard` say what the copy assumes of crashes, the disk and the network.
- `lines` finds the edited line behind a difference.
- `traits` answers the generic checker's questions with all these.
"""
