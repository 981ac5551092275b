"""Invariant inference: learns the lemmas that an inductive proof lacks.

An invariant can be true without being inductive, because a step breaks it from some unreachable state. Such a state is
a counterexample to induction (CTI). The learner samples reachable states by random walks. It then guesses a cube (a
conjunction of simple conditions) that is true in many CTIs and in no sample. The new lemma forbids that cube and its
copies with the replicas renamed, and must be proved in its turn. If a step breaks a lemma from a sampled state, the
lemma is false and is dropped.

Nothing here is trusted: `core/prove/rounds.py` proves the final lemmas again. Read `learner.py` first, then
`proof_search.py` and `cubes.py`.

Two cheaper sources of lemmas come before the learner. The first is two variants of each of Kafka's lemmas that has
failed. One variant extends the claim to brokers that have crashed. The other replaces a broker's log end with a new
`Offset` of `Broker` that a crash keeps or reads, such as its flushed offset.
`kafka/machine/loading/variant.py` makes both.

The second source is `guesses.py`. The simplest guess says that a new variable never changes. Other guesses make one or
two comparisons between a new variable or a message's field, and the variables of the actors involved. Some speak of a
message only while its sender or receiver is still in the message's epoch.
"""
