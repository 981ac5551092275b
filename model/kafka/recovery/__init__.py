"""Defines `Recoverability`.

`goal` says what it means to have recovered, and `recoverability` which steps may lead there. `stopped_brokers` finds
the steps that need a broker which is down, and `prompt_runs` the runs in which no timeout fires early.
"""
