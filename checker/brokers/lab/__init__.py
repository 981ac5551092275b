"""`tidegauge lab`: a trace, forced step by step on a real KRaft controller and real brokers.

`plan` translates steps into calls of `driver`, which acts through `nodes` (processes), `relay` (the messages between
them) and `wire` (client requests). `run` compares what happens with `predictions`.
"""
