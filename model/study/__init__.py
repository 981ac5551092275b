"""The full model of Apache Kafka: one definition, assembled from a variant (which rules) and bounds (how large).

`roles/` has it by role, and `tidegauge show SPEC` prints what one spec assembles. It takes its main properties and
lemmas from `model/kafka/`, which also exports its documented names (docs/study/mechanisms.md).
"""
