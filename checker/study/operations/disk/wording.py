"""Words what `tidegauge disk` has found about one partition, for its terminal, HTML and JSON reports.

That command reads the disks of stopped Kafka brokers, and predicts whether restarting them loses committed records. If
broker 2 lacks the last three records, say, `leading_text` gives "Electing 2 loses offsets 7–9." `headline` gives the
overall verdict, and `advice` the order in which to restart.

A `Diagnosis` lists `starts`: sets of brokers that could be started, each with who may then be elected. Its
`leaders(starts)` gives a `Leading` for each such winner, with the committed offsets that are `lost`, and the offset to
which each follower `cuts` its log. `Rules` are the settings that decide elections, including whether Kafka keeps a list
of eligible leader replicas (ELR). If a setting is unknown, `alternatives` has the starts for its other values.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from tidegauge.checker.base.text import listed
from tidegauge.checker.study.operations.configuration import MIN_ISR, UNCLEAN_ELECTION
from tidegauge.checker.study.operations.disk.controller import Start
from tidegauge.checker.study.operations.disk.elections import Rules
from tidegauge.checker.study.operations.disk.findings import Diagnosis, Leading, Loss, Plan
from tidegauge.checker.study.operations.disk.judgements import Judgement, Weight, brokers_text, ranges_text, sentence
from tidegauge.checker.study.operations.disk.plan import plan_for


def headline(diagnosis: Diagnosis) -> str:
    """Return the verdict that follows the partition's name."""
    if diagnosis.losing_starts:
        is_sure = all(election.loses for election in diagnosis.leaders(diagnosis.starts))
        return "COMMITTED RECORDS WILL BE LOST" if is_sure else "COMMITTED RECORDS MAY BE LOST"
    # No start is known to lose records, so go by the severity (`weight`) of the findings.
    return {Weight.WORRY: "at risk", Weight.INCONCLUSIVE: "inconclusive", Weight.REMARK: "no risk found"}[
        diagnosis.weight
    ]


def start_text(diagnosis: Diagnosis, start: Start) -> str:
    """Say who leads after these brokers are started, and what that loses."""
    opening = f"after starting {brokers_text(start.brokers)}{'' if start.last is None else f' ({start.last} last)'}"
    if not start.elected:
        return sentence(f"{opening}, there is no leader")
    texts = []
    for election in diagnosis.leaders([start]):
        election_rules = " or ".join(winner.how.value for winner in start.elected if winner.leader == election.leader)
        loss = f" and loses {ranges_text(election.lost)}" if election.lost else ""
        texts.append(f"{election.leader} is elected {election_rules}{loss}")
    return sentence(f"{opening}, {'; or '.join(texts)}")


def _list_election_settings(rules: Rules) -> list[str]:
    """List the settings that matter. min.insync.replicas affects elections only through the ELR."""
    settings = []
    if rules.elr:
        settings.append(f"{MIN_ISR}={rules.min_isr}")
    return [*settings, f"{UNCLEAN_ELECTION}={str(rules.unclean).lower()}"]


def settings_text(rules: Rules, others: Sequence[Rules]) -> str:
    """List the settings in which these rules differ from any of the `others`."""
    return listed(
        [
            setting
            for setting in _list_election_settings(rules)
            if any(setting not in _list_election_settings(alternative) for alternative in others)
        ]
    )


def rules_text(rules: Rules, others: Sequence[Rules] = ()) -> str:
    """State the election rules, and mark as assumed what differs from the `others`."""
    assumed = settings_text(rules, others)
    settings = (f"{setting} (assumed)" if setting in assumed else setting for setting in _list_election_settings(rules))
    return f"Rules: ELR {'on' if rules.elr else 'off'}, {', '.join(settings)}."


def outcomes_text(diagnosis: Diagnosis) -> str:
    """State the outcome for each value of the unknown settings, or nothing if all values lose the same."""
    outcomes: dict[frozenset[object], tuple[Rules, list[Leading]]] = {}
    if not diagnosis.rules:
        return ""
    # Keep one set of rules for each distinct set of losses. Electing nobody counts as losing nothing.
    for rules, starts in ((diagnosis.rules, diagnosis.starts), *diagnosis.alternatives):
        leaders = diagnosis.leaders(starts)
        outcomes.setdefault(frozenset(election.lost for election in leaders) or frozenset([()]), (rules, leaders))
    all_rules = [rules for rules, _ in outcomes.values()]
    texts = [
        f"With {settings_text(rules, all_rules)}, {_describe_outcome(leaders)}" for rules, leaders in outcomes.values()
    ]
    return ". ".join(texts) if len(texts) > 1 else ""


def _describe_outcome(leaders: Sequence[Leading]) -> str:
    if not any(election.loses for election in leaders):
        return "no committed record is lost"
    orders = "every start order loses" if all(election.loses for election in leaders) else "some start orders lose"
    return f"{orders} records: {lacks_text(leaders)}"


def lacks_text(leaders: Sequence[Leading]) -> str:
    """Return a clause such as `brokers 2 and 3 lack offsets 7–9`."""
    brokers_by_loss = {
        election.lost: tuple(peer.leader for peer in leaders if peer.lost == election.lost)
        for election in leaders
        if election.lost
    }
    return "; ".join(
        f"{brokers_text(brokers)} {'lacks' if len(brokers) == 1 else 'lack'} {ranges_text(lost_ranges)}"
        for lost_ranges, brokers in brokers_by_loss.items()
    )


def leading_text(leading: Leading) -> str:
    """Say what is lost if a broker is elected."""
    if not leading.loses:
        return f"Electing {leading.leader} loses no record known to be committed."
    # Without exact ranges, name all from the first lost offset (`keeps`) to the end of the committed records.
    return f"Electing {leading.leader} loses {ranges_text(leading.lost or [(leading.keeps, leading.committed)])}."


def cost_text(diagnosis: Diagnosis, leading: Leading) -> str:
    """Say what is lost if a broker is elected, and which followers truncate."""
    replicas = diagnosis.partition.replicas if diagnosis.partition else {}
    truncations = (
        f"Broker {broker} truncates from {replicas[broker].log.end:,} to {end:,}."
        for broker, end in leading.cuts.items()
        if end < replicas[broker].log.end
    )
    return " ".join([leading_text(leading), *truncations])


def basis_text(found: Judgement) -> str:
    """Name the files that a finding rests on."""
    return f"See {listed([str(file) for file in found.files])}." if found.files else ""


def loss_text(loss: Loss) -> str:
    """Return a phrase such as `offsets 7–9 of broker 2, if broker 1 or 3 is elected`."""
    condition = "" if loss.is_certain else f", if broker {' or '.join(map(str, loss.leaders))} is elected"
    source = f" of {brokers_text(loss.sources)}" if loss.sources else " (in no given log)"
    status = "" if loss.is_committed else ", which may have been acknowledged"
    return f"{ranges_text(loss.offsets)}{source}{status}{condition}"


def advice(diagnosis: Diagnosis, plan: Plan | None = None) -> Iterator[str]:
    """Yield this partition's part of the cluster's restart `plan`, or of a plan for it alone."""
    # Mere remarks mean that nothing is at risk.
    if diagnosis.weight is Weight.REMARK:
        return
    plan = plan or plan_for([diagnosis])
    if diagnosis.backups:
        yield f"Back up {listed([str(folder) for folder in diagnosis.backups])} first."
    # `clean` has a key for each broker that can be started. A fenced broker is one that the controller takes to be
    # down.
    if diagnosis.clean:
        yield "Start only the controllers, and wait until every broker is fenced."
    for step in plan.steps:
        if step.broker in diagnosis.clean:
            election = (
                ", then request an unclean election" if plan.elect_after.get(diagnosis.name) == step.broker else ""
            )
            yield f"Start broker {step.broker} and wait until it is unfenced{election}."
    yield from (f"This still loses {loss_text(loss)}." for loss in plan.losses_by_partition.get(diagnosis.name, ()))
