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
SCENARIOS: Final = "scenarios"  # runs that the user has written out as tests
STRICTNESS: Final = "strictness"  # 1 unless stated
STRICTEST: Final = 3  # the level that `new` writes, at which anything open fails `gate --strict`
TESTGEN: Final = "testgen"  # how an implementation differs from the model
#: Under `restricts`, after an action or `Recoverability`: the user accepts that it is not checked at larger sizes.
LARGER_SIZES: Final = "larger-sizes"
