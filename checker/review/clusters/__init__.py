"""Searches the clusters that no proof covers, for a loss and for a stuck state.

Each cluster is searched in short logs, and again at bounds above the numbers in the edit. The search for a loss skips a
cluster if Kafka's lemmas prove the design there at the search's bounds. If the smallest cluster in which the induction
fails shows no violation, the verdict names that cluster and the step.
"""
