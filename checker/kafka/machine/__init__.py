"""Checks a user's edited copy of a shipped Kafka state machine, as a variant of Kafka (docs/machine.md).

The shipped machine that the copy began as is its original. A step is an action with its arguments, and counts as edited
if the original lacks it or defines it differently. Each part imports only from those below it:

    policies      checks a truncation policy as an edit; `policy_specs` and `policy_source` give its spec
    traits        answers the generic checker's questions
    edits         says what the user has changed. `deviations` explains a counterexample, and `implementation` informs
                  `testgen`
    loading/      turns the user's file into a protocol with Kafka's properties
    harsher/      makes versions without the original's shortcuts
    proofs/       adds the history and the lemmas that proofs need
    assumptions/  says what the copy assumes of faults and of assigned replicas
    comparison/   builds the original beside the copy, and says what differs and who takes each step
    originals/    describes each original
"""
