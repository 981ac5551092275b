"""The lemmas (helper invariants) with which induction proves that Kafka's replication is safe.

The argument has five steps, each in a module:

    epochs      Each leader epoch has at most one leader.
    logs        Two logs with a record of the same epoch at the same offset are equal up to there.
    fetches     What a fetch tells the leader about a follower stays true for the rest of the epoch.
    elections   The leader waits for every replica that may be elected next.
    commits     So whatever a leader commits is on every replica that may lead later.

The first two imply that logs agree below their high watermarks, even with unclean elections. All five imply that no
acknowledged record is lost. They are stated in the words of `terms`. The other modules have facts about the controller,
crashes, late messages and retention, and guesses for a design that breaks one of the five steps.

No lemma is trusted: a check proves them for each design, and drops those that fail.
"""
