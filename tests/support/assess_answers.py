"""Answers for `assess` without any proof or search."""

from types import SimpleNamespace

from tidegauge.checker.base.verdict import Verdict
from tidegauge.checker.study.operations.assess.decide import Answer, Decider


def stand_in(monkeypatch):
    """In place of the model, what it gives for three replicas and ELR. Collects the specs that it calls safe."""
    safe = []

    def worked_out(_decider, spec, _method):
        rules, size = spec.all_features(), spec.bounds
        has_spare = size.min_insync < size.replicas
        losses = (
            rules["acks"] != "all" or rules["election"] == "unclean",
            rules["positions"] == "kept",
            has_spare and rules["known_metadata"] == "drops-request",
            has_spare and rules["isr_refusal"] == "same-partition-epoch",
            rules["removal"] == "leaves-isr" or rules["min_insync_fencing"] == "none",
            rules["failed_directory"] == "dropped",
            size.losses and size.crashes >= size.min_insync and rules["flush"] == "never",
        )
        if any(losses):
            trace = SimpleNamespace(steps=(), predicate=SimpleNamespace(name=spec.invariants[0]))
            return Answer(Verdict.VIOLATED, spec, "replay", trace)
        safe.append(spec)
        return Answer(Verdict.HOLDS, spec, "proof")

    monkeypatch.setattr(Decider, "_run_within_limits", worked_out)
    return safe
