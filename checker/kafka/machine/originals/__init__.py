"""What the checker must know about each shipped machine. `description` says what each file has to state.

`stamps` finds the original of a copy, and `rules` names the rules that its steps must keep.
"""
