"""Kafka's replication protocol, by role: `state`, `controller`, `leader`, `follower`, `fetch`, `late_fetches`,
`isr_changes`, `failures`, `restarts`, `operations`, `assumption` and `invariants`. `actions` lists a variant's steps.

Besides the language, these files use:

- `features` and `bounds`: those of the variant being staged. Kafka's current behaviour is the first branch of an `if`.
- `@rule(name)`: a function that a user's mechanism may wrap or replace under that name.
- `rules` and `chosen`: what a feature selects from several functions, such as those of `FOLLOWS`, or from a user's
  file. `assembly/replication.py` makes the choice.
- `hook(name, ...)`: where the handlers of users' mechanisms and of the storage and client features run.
- `@event(name)`: the function that `fire(name, ...)` runs for a user's action.
"""
