"""The names of keys in spec files and stored traces, shared by the code that reads and writes them.

They are kept here so that they do not become part of the public API. Most apply only to the model of Kafka.
"""

from __future__ import annotations

from typing import Final

VARIANT: Final = "variant"  # a named version of Kafka's protocol
FEATURES: Final = "features"  # single rules that replace those of the variant
FALLBACK: Final = "fallback"  # in a trace: the features that fell back to a simpler rule
INITIAL: Final = "initial"  # the initial state
MECHANISMS: Final = "mechanisms"  # the user's Python files that extend the model
RESTRICTS: Final = "restricts"  # the behaviour of Kafka that the user's code rules out on purpose
START: Final = "start"  # under `restricts`: the initial state
ANY_CRASH: Final = "any_crash"  # under `restricts`: a broker's own variables may keep it from crashing
#: Under `restricts`, after an action that models a request and its response as one step. No variable can be named so.
MERGED_REQUEST: Final = "merged-request"
DURABLE: Final = "durable"  # the user's new variables that are assumed to survive a crash
RELIABLE: Final = "reliable"  # the kinds of message that are assumed never to be lost
WITHIN_BOUNDS: Final = "within_bounds"  # the properties that may hold only within bounds that the checker chooses
SCENARIOS: Final = "scenarios"  # runs that the user has written out as tests
COUNTEREXAMPLE: Final = "counterexample"  # in a scenario
TESTGEN: Final = "testgen"  # how an implementation differs from the model
#: Under `restricts`, after an action or `Recoverability`: the user accepts that it is not checked at larger sizes.
LARGER_SIZES: Final = "larger-sizes"
#: Under `restricts`, before the name of a shortcut of the original on which the design may rely.
SHORTCUT: Final = "shortcut"
#: Under `restricts`, after an action that may disturb a recovered partition.
UNDOES_RECOVERY: Final = "undoes-recovery"
#: A trace stores each undone shortcut among its bounds, under a name that begins so. No parameter can be named so.
UNDONE_PREFIX: Final = "with "
#: `ACTION:deleted-entries` accepts that an action uses entries below a log start.
DELETED_ENTRIES: Final = "deleted-entries"
#: A finding `ACTION:forbidden` cannot be declared.
FORBIDDEN: Final = "forbidden"
#: What the name of a standard invariant gains in the user's edited form.
EDITED_PREFIX: Final = "Edited"
#: `ACTION:election` accepts that an action of the original begins leader epochs in another way.
ELECTION: Final = "election"
#: `ACTION:quorum` accepts that an action changes the controller's variables, although the controller takes no part.
CONTROLLER_STATE: Final = "quorum"
#: `ACTION:third-party` accepts every use that an action makes of parties that it does not ask.
THIRD_PARTY: Final = "third-party"
POLICY_VARIANT: Final = "small 1"  # the variant in a trace of `check --policy`, which runs on that machine
