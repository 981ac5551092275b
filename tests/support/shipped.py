"""The shipped specs, for tests that list them while they are collected. Loading them in full would stage each."""

from tidegauge.checker.spec import load_examples, load_shipped

_SPECS = load_shipped(is_trusted=True)
#: Too large for a complete search, so the lists below leave them out.
CURRENT_SPECS = tuple(spec for spec in _SPECS if spec.name.startswith("current/"))
FOR_ALL_SIZES = "slow/kafka-fixed-all-sizes"  # likewise
NOT_SEARCHED = ("current/", FOR_ALL_SIZES, "lifecycle/compacted-epoch", "recovery/", "slow/kafka-fixed-recovers")
KAFKA_SPECS = tuple(spec for spec in _SPECS if not spec.name.startswith(NOT_SEARCHED))
ALL_SPECS = (*KAFKA_SPECS, *load_examples(is_trusted=True))


def _list_features(spec):
    """Return what a spec exercises: its choice for each feature, its properties, and which of them it violates."""
    if spec.name.startswith("examples/"):
        return {spec.name}  # each example has code of its own
    violations = {(name, "violated") for name, expected in spec.expect.items() if expected.steps is not None}
    return {*spec.all_features().items(), *spec.invariants, *violations}


#: These are too large to search. `test_storage.py` and `make gate` prove them.
PROVED_ELSEWHERE = ("strong/rules-with-storage", "examples/rebuild-from-remote", "examples/add-and-remove-replicas")


def choose_covering_specs(specs):
    """Return the names of a few specs that together exercise all that these specs do, by a greedy set cover.

    This is for a test of an engine, which learns little from a second spec with the same features.
    """
    features = {spec.name: _list_features(spec) for spec in specs if spec.name not in PROVED_ELSEWHERE}
    uncovered = set().union(*features.values())
    chosen = []
    while uncovered:
        name = max(features, key=lambda name: len(features[name] & uncovered))
        chosen.append(name)
        uncovered -= features[name]
    return sorted(chosen)
