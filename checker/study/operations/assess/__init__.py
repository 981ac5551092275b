"""`tidegauge assess`, which decides from a cluster's settings whether the cluster can lose acknowledged data.

`inputs.py` reads the files, `groups.py` groups the topics by their settings, `assessment.py` model-checks each group in
each failure scenario, and `report.py` presents the results.
"""
