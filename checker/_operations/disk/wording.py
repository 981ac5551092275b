"""One partition's diagnosis in sentences."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker._base.text import listed
from tidegauge.checker._operations.configuration import MIN_ISR, UNCLEAN_ELECTION
from tidegauge.checker._operations.disk.controller import Start
from tidegauge.checker._operations.disk.elections import Rules
from tidegauge.checker._operations.disk.findings import Diagnosis, Leading, Loss, Plan
from tidegauge.checker._operations.disk.judgements import Judgement, Weight, brokers_text, ranges_text, sentence
from tidegauge.checker._operations.disk.plan import plan_for


def headline(diagnosis: Diagnosis) -> str:
    """The verdict, to follow the partition's name."""
    if diagnosis.losing_starts:
        is_sure = all(each.loses for each in diagnosis.leaders(diagnosis.starts))
        return "COMMITTED RECORDS WILL BE LOST" if is_sure else "COMMITTED RECORDS MAY BE LOST"
    return {Weight.WORRY: "at risk", Weight.INCONCLUSIVE: "inconclusive", Weight.REMARK: "no risk found"}[
        diagnosis.weight
    ]


def start_text(diagnosis: Diagnosis, start: Start) -> str:
    """Who leads after these starts, and what that loses."""
    started = f"after starting {brokers_text(start.brokers)}{'' if start.last is None else f' ({start.last} last)'}"
    if not start.elected:
        return sentence(f"{started}, there is no leader")
    texts = []
    for leading in diagnosis.leaders([start]):
        how = " or ".join(each.how.value for each in start.elected if each.leader == leading.leader)
        loss = f" and loses {ranges_text(leading.lost)}" if leading.lost else ""
        texts.append(f"{leading.leader} is elected {how}{loss}")
    return sentence(f"{started}, {'; or '.join(texts)}")


def _settings(rules: Rules) -> list[str]:
    """min.insync.replicas affects elections only through the ELR."""
    settings = []
    if rules.elr:
        settings.append(f"{MIN_ISR}={rules.min_isr}")
    return [*settings, f"{UNCLEAN_ELECTION}={str(rules.unclean).lower()}"]


def settings_text(rules: Rules, others: Sequence[Rules]) -> str:
    """The settings in which these rules differ from the others."""
    return listed([each for each in _settings(rules) if any(each not in _settings(other) for other in others)])


def rules_text(rules: Rules, others: Sequence[Rules] = ()) -> str:
    """The election rules. What differs from the `others` is marked as assumed."""
    assumed = settings_text(rules, others)
    settings = (f"{each} (assumed)" if each in assumed else each for each in _settings(rules))
    return f"Rules: ELR {'on' if rules.elr else 'off'}, {', '.join(settings)}."


def outcomes_text(diagnosis: Diagnosis) -> str:
    """The outcome for each value of the unknown settings; empty if they all lose the same."""
    outcomes: dict[frozenset[object], tuple[Rules, list[Leading]]] = {}
    if not diagnosis.rules:
        return ""
    for rules, starts in ((diagnosis.rules, diagnosis.starts), *diagnosis.alternatives):
        leaders = diagnosis.leaders(starts)
        outcomes.setdefault(frozenset(each.lost for each in leaders) or frozenset([()]), (rules, leaders))
    every = [rules for rules, _ in outcomes.values()]
    texts = [f"With {settings_text(rules, every)}, {_outcome(leaders)}" for rules, leaders in outcomes.values()]
    return ". ".join(texts) if len(texts) > 1 else ""


def _outcome(leaders: Sequence[Leading]) -> str:
    if not any(each.loses for each in leaders):
        return "no committed record is lost"
    orders = "every start order loses" if all(each.loses for each in leaders) else "some start orders lose"
    return f"{orders} records: {lacks_text(leaders)}"


def lacks_text(leaders: Sequence[Leading]) -> str:
    """`brokers 2 and 3 lack offsets 7–9`."""
    groups = {one.lost: tuple(each.leader for each in leaders if each.lost == one.lost) for one in leaders if one.lost}
    return "; ".join(
        f"{brokers_text(brokers)} {'lacks' if len(brokers) == 1 else 'lack'} {ranges_text(lost)}"
        for lost, brokers in groups.items()
    )


def leading_text(leading: Leading) -> str:
    """What is lost if a broker leads."""
    if not leading.loses:
        return f"Electing {leading.leader} loses no record known to be committed."
    return f"Electing {leading.leader} loses {ranges_text(leading.lost or [(leading.keeps, leading.committed)])}."


def cost_text(diagnosis: Diagnosis, leading: Leading) -> str:
    """The same, and who truncates."""
    replicas = diagnosis.partition.replicas if diagnosis.partition else {}
    cuts = (
        f"Broker {broker} truncates from {replicas[broker].log.end:,} to {end:,}."
        for broker, end in leading.cuts.items()
        if end < replicas[broker].log.end
    )
    return " ".join([leading_text(leading), *cuts])


def basis_text(found: Judgement) -> str:
    """The files that a judgement rests on."""
    return f"See {listed([str(file) for file in found.files])}." if found.files else ""


def loss_text(loss: Loss) -> str:
    """`offsets 7–9 of broker 2, if broker 1 or 3 is elected`."""
    condition = "" if loss.is_certain else f", if broker {' or '.join(map(str, loss.leaders))} is elected"
    source = f" of {brokers_text(loss.sources)}" if loss.sources else " (in no given log)"
    status = "" if loss.is_committed else ", which may have been acknowledged"
    return f"{ranges_text(loss.offsets)}{source}{status}{condition}"


def advice(diagnosis: Diagnosis, plan: Plan | None = None) -> Iterator[str]:
    """This partition's part of the cluster's `plan`, or a plan for it alone."""
    if diagnosis.weight is Weight.REMARK:
        return
    plan = plan or plan_for([diagnosis])
    if diagnosis.backups:
        yield f"Back up {listed([str(folder) for folder in diagnosis.backups])} first."
    if diagnosis.clean:
        yield "Start only the controllers, and wait until every broker is fenced."
    for step in plan.steps:
        if step.broker in diagnosis.clean:
            election = (
                ", then request an unclean election" if plan.elect_after.get(diagnosis.name) == step.broker else ""
            )
            yield f"Start broker {step.broker} and wait until it is unfenced{election}."
    yield from (f"This still loses {loss_text(loss)}." for loss in plan.losses_by_partition.get(diagnosis.name, ()))
