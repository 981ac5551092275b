"""The searches and proofs that go beyond a spec's bounds: to longer logs, more epochs and other numbers of replicas.

`assumptions.py` compares an edit with its original beyond the base bounds. A solver compares guards, crashes, and the
effects on bounds, history and leaders, for every size. A step that uses only its actors' variables is local at every
size, and keeps the rules on steps if its edit changes nothing that those rules read. Any other step is tested at fixed
sizes that reach its path conditions. There, a comparison of a loop's result counts as one test, unless it has a number
above 1.

`clusters.py` searches each other cluster in short logs, and again at bounds above the numbers in the edit. It skips a
cluster if Kafka's lemmas prove the design there at the search's bounds. If the smallest cluster in which the induction
fails shows no violation, the verdict names that cluster and the step.
"""
