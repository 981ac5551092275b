"""A model's network: how its messages are declared, stored, sent and traced.

`pairs` appends to and removes from the message lists of `per_pair`. It serves staging with fixed and with unknown
bounds, and also the checker's rule that a step does no more to a list than send or consume.
"""
