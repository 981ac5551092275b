"""The shipped specs, for tests that list them while they are collected. Loading them in full would stage each."""

from tidegauge.checker.spec import load_examples, load_shipped

KAFKA_SPECS = load_shipped(is_trusted=True)
ALL_SPECS = (*KAFKA_SPECS, *load_examples(is_trusted=True))
