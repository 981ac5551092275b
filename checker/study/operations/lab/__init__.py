"""`tidegauge lab`: a trace, forced step by step on a real KRaft controller and real brokers.

`plan` translates steps into calls of `driver`, which acts through `nodes` (processes), `relay` (the messages between
them) and `wire` (client requests). `run` compares what happens with `predictions`, and `properties`
decides from what clients saw whether the violation was reproduced.

`scenarios` has plans without a trace, and `patch` the classes that replace Kafka's.

To force a new action, add a case to `plan` and an operation to `driver`. To observe a new property, add an entry to
`properties.OBSERVERS`.
"""
