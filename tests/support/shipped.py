"""The shipped specs, for tests that list them while they are collected. Loading them in full would stage each."""

from tidegauge.checker.spec import load_examples, load_shipped

_SPECS = load_shipped(is_trusted=True)
#: Too large for a complete search, so the lists below leave them out.
CURRENT_SPECS = tuple(spec for spec in _SPECS if spec.name.startswith("current/"))
FOR_ALL_SIZES = "slow/kafka-fixed-all-sizes"  # likewise
NOT_SEARCHED = ("current/", FOR_ALL_SIZES, "lifecycle/compacted-epoch", "recovery/", "slow/kafka-fixed-recovers")
KAFKA_SPECS = tuple(spec for spec in _SPECS if not spec.name.startswith(NOT_SEARCHED))
ALL_SPECS = (*KAFKA_SPECS, *load_examples(is_trusted=True))
