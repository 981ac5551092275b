"""The manual's generated tables. `make docs` rewrites what is between `<!-- generated: NAME -->` and `<!-- end -->`."""

import re
import tomllib
from dataclasses import fields
from functools import partial

from command_line import tidegauge
from doc_references import describe_names
from pages import with_sources
from source_tree import ROOT

from tidegauge.checker.base.citations import NAME as SOURCE
from tidegauge.checker.spec import load_shipped
from tidegauge.checker.study.spec.vocabulary import SMALLEST
from tidegauge.model.errors import UsageError
from tidegauge.model.kafka import NAMED_VARIANTS, Variant, kafka
from tidegauge.model.study.releases import RE_ELECTION, RELEASES

PAGES = (
    "docs/names.md",
    "docs/study/names.md",
    "docs/study/kafka-model.md",
    "docs/study/features.md",
    "docs/study/losses.md",
    "docs/study/shipped-specs.md",
    "docs/study/reproducing.md",
)
BLOCK = re.compile(r"(<!-- generated: (\w+) -->\n).*?(?=<!-- end -->)", re.DOTALL)

SOURCES = {
    "truncation": "KIP-101, KAFKA-6857, KAFKA-6859, KIP-279, KAFKA-6361, KAFKA-7415",
    "truncates": "KIP-320, KIP-595",
    "truncates_for": "KIP-101, KIP-320",
    "fetched_epoch": "KAFKA-15510",
    "diverging_fetch": "KIP-595",
    "answer_fencing": "KAFKA-18991",
    "epoch_cache": "KAFKA-7415",
    "cache_cleaning": "KAFKA-10706",
    "truncation_fencing": "KIP-320, KAFKA-7395",
    "fetch_fencing": "KIP-320, KAFKA-6880",
    "request_fencing": "KIP-380, KAFKA-1120",
    "isr_expansion": "KAFKA-7128",
    "isr_change": "KIP-497",
    "request_check": "KIP-497, KIP-903",
    "commit_waits_for": "KIP-497",
    "commit_allowed": "KAFKA-15583",
    "controller": "KIP-500, KIP-631",
    "election": "KIP-106, KIP-966",
    "isr_shrink": "KAFKA-15021",
    "crash": "KIP-101",
    "flush": "KAFKA-10533",
    "recovery": "KAFKA-10432",
    "restart": "KAFKA-1120, KIP-380, KIP-966",
    "admission": "KIP-903",
    "shutdown": "KIP-841",
    "isr_members": "KIP-841, KAFKA-13916",
    "reassignment": "KIP-455, KIP-570",
    "reads": "KIP-392",
    "latest_offset": "KIP-207, KAFKA-2334",
    "acks": "KIP-679",
}
MUTATIONS = (
    "truncates_for=new-leader",
    "diverging_fetch=counted",
    "truncation_fencing=not-older",
    "request_check=leader-epoch",
    "commit_waits_for=proposed-isr",
    "recovery=keep-everything",
    "reads=log-end",
    "acknowledges=whoever-led",
)
TOPICS = {
    "Truncation": """truncation truncates truncates_for truncation_fencing epoch_cache cache_cleaning fetched_epoch
        diverging_fetch empty_epoch""",
    "Fetching": """synchrony positions outsider_offsets fetch_fencing fetch_answers answer_fencing response_records
        fetch_requests late_fetches stale_broker_epoch fetch_recording""",
    "The ISR": """isr_change isr_expansion isr_members isr_shrink admission request_check isr_messages known_metadata
        isr_refusal""",
    "Commits, acknowledgements and reads": """commit_waits_for commit_allowed min_insync_change min_insync_fencing acks
        acknowledges reads latest_offset""",
    "Elections and reassignment": """controller start election election_by_hand election_order reassignment removal
        reassignment_completes reassignment_cancels reassignment_ends log_deletion removed_leader
        elr_switch""",
    "Crashes and restarts": """crash flush page_cache failed_directory checkpoint recovery restart request_fencing
        shutdown clean_stops offline_replicas future_log unclean_stops assumption storage_fault""",
    "Retention and batches": """retention retention_limit restarted_high_watermark response_log_start
        fetch_at_log_start excused_replicas batches overlapping_batch batch_restart""",
    "Compaction": "compaction cleaning_limit tombstone_removal last_batch",
    "Tiered storage": "tiering copied_offset loaded_log_start leader_log_start remote_expiry lineage_test",
    "The consumer": """consumer consumer_reset consumer_fencing consumer_validates consumer_accepts validation_response
        consumer_commits consumer_metadata""",
    "The idempotent producer": "retries max_in_flight first_sequence follower_sequence epoch_bump producer_state",
}
#: Kafka's rule or default, where the specs of releases simplify it or leave it out.
IN_KAFKA = {
    "fetch_answers": "may-be-late",
    "shutdown": "controlled",
    "clean_stops": "any",
    "isr_messages": "separate",
    "known_metadata": "drops-request",
    "isr_refusal": "same-partition-epoch",
    "fetch_requests": "may-be-late",
    "fetch_recording": "after-check",
    "min_insync_change": "any",
    "min_insync_fencing": "none",
    "reassignment_cancels": "any-time",
    "page_cache": "survives",
    "failed_directory": "dropped",
    "offline_replicas": "unfenced",
    "checkpoint": "periodic",
    "reassignment_ends": "with-other-changes",
    "log_deletion": "when-read",
    "response_records": "several",
    "late_fetches": "three",
    "stale_broker_epoch": "accepted-if-fenced",
    "outsider_offsets": "kept",
    "empty_epoch": "kept",
    "retention": "delete",
    "consumer_reset": "latest",
    "retries": "idempotent",
    "future_log": "promoted",
    "elr_switch": "any",
}
#: The traces that a page has a picture of, by that page.
PICTURED = {
    "counterexamples/README.md": (
        "strong-policy-kip-101-Durability",
        "strong-policy-kip-101-Agreement",
        "strong-policy-high-watermark-Durability",
    ),
    "docs/study/reproducing.md": (
        "current-without-forgotten-expansion-Durability",
        "strong-release-loses-Durability",
    ),
}


def table(headings, rows):
    head, *body = (f"| {' | '.join(row)} |\n" for row in (headings, *rows))
    return f"{head}{'|---' * len(headings)}|\n{''.join(body)}"


def printed(*arguments):
    ended = tidegauge(*arguments)
    assert (ended.code, ended.err) == (0, "")
    return ended.out


def feature_row(feature):
    name, about, release = feature.name, feature.metadata, RELEASES["4.3"]
    in_kafka = IN_KAFKA | {key: rule for bug in release.bugs for key, rule in bug.features.items()}
    chosen = getattr(release.variant(), name)
    assert {chosen, in_kafka.get(name, chosen)} <= set(about["choices"])
    rules = []
    for rule in about["choices"]:
        text = f"`{rule}`"
        if f"{name}={rule}" in MUTATIONS:
            text += "†"
        if rule == chosen:
            text = f"**{text}**"
        elif rule == in_kafka.get(name):
            text += " (Kafka)"
        rules.append(text)
    decides = re.sub(rf" \({SOURCE.pattern}\)$", "", about["doc"]) + f" ({SOURCES[name]})" if name in SOURCES else ""
    return f"`{name}`", ", ".join(rules), decides or about["doc"]


def features():
    rows = {feature.name: feature_row(feature) for feature in fields(Variant)}
    assert sorted(" ".join(TOPICS.values()).split()) == sorted(rows), "give each feature one place in TOPICS"
    headings = ("Feature", "Rules", "Decides")
    return "\n".join(
        f"### {topic}\n\n{table(headings, (rows[name] for name in names.split()))}" for topic, names in TOPICS.items()
    )


def variants():
    """Each family's base variant, then every valid change of one feature, then the combinations in shipped specs."""
    for name in ("published/kip-320", "brokers/kip-320", "kraft/kafka-3"):
        yield f"{name.partition('/')[0]}/", NAMED_VARIANTS[name]
    yield "election=eligible", (base := NAMED_VARIANTS["kraft/kip-966"])
    for feature in fields(Variant):
        for rule in feature.metadata["choices"]:
            try:
                yield f"{feature.name}={rule}", base.changed({feature.name: rule})
            except UsageError:
                continue
    for spec in sorted(load_shipped(is_trusted=True), key=lambda spec: spec.name.startswith("current/")):
        if len(spec.model_document().get("features", ())) > 1:
            yield spec.name, NAMED_VARIANTS[spec.variant_name].changed(spec.all_features())


def properties():
    kinds = {"Invariant": {}, "Liveness property": {}, "Witness": {}}
    for label, variant in variants():
        model = kafka(variant, SMALLEST)._including(["Durability", "Agreement"])
        model = model._including(["Recoverability"] if label == "published/" else [])
        for rows, predicates in zip(kinds.values(), (model.invariants, model.progress, model.witnesses), strict=True):
            for each in predicates:
                rows.setdefault(each.name, (f"`{each.name}`", " ".join(each.summary.split()), f"`{label}`"))
    return "\n".join(table((kind, "Meaning", "From"), rows.values()) for kind, rows in kinds.items())


def known_bugs():
    """Every `-broken` spec, except mutations that stand for no report."""
    rows = []
    for spec in load_shipped(is_trusted=True):
        if not spec.name.endswith("-broken") or spec.name.startswith("slow/"):
            continue
        written = tomllib.loads((spec.path).read_text(encoding="utf-8"))["features"]
        rules = [f"{name}={rule}" for name, rule in written.items()]
        if set(rules) & set(MUTATIONS) and "KAFKA-" not in spec.source:
            continue
        link = f"[{spec.name.removesuffix('-broken')}](../../specs/study/{spec.name}.toml)"
        rows.append((spec.title, spec.source, link))
    return table(("Bug", "Source", "Spec"), rows)


def affected(bug):
    versions = [version for version, release in RELEASES.items() if bug in release.bugs]
    assert " ".join(versions) in " ".join(RELEASES), f"{bug.name} skips a release"
    span = " to ".join(dict.fromkeys((versions[0], versions[-1])))
    inferred = ", ".join(version for version in versions if bug.evidence_for(version) == "inferred")
    return span + (", with ELR" if bug.needs_elr else ""), bug.evidence.text + (
        inferred and f"; inferred for {inferred}"
    )


BUGS = {bug.name: bug for release in reversed(RELEASES.values()) for bug in release.bugs}

#: The faults that `releases.py` does not list, by their section: name, effect, needs, evidence, patch.
OTHER_FAULTS = {
    "#faults-outside-the-proof": """
        `segment-hole` | loss | a power loss after a roll | cluster | yes
        `undone-truncation` | loss | a power loss after a truncation | cluster | yes
        `lagging-epoch-file` | loss | four elections and a process crash | cluster | yes
        `partition-zero-cap` | loss | a small partition 0 and a power loss | cluster | yes
        `recreated-topic` | divergence | a fetch response that outlasts its topic | cluster | yes
        `stale-elr-index` | outage | a crash, a new min ISR and a deleted topic | cluster | yes""",
    "#faults-without-a-patch": """
        Unsynced segment | a replica loses flushed records | a deletion, then a power loss | classes | no
        `compacted-epoch` | divergence | a leader that fetched a compacted log | model | no
        Missed tombstone | a deleted key stays | a replica lags beyond `delete.retention.ms` | model | no
        `missed-truncation` | a consumer misses a loss | an unclean election | cluster | no""",
    "kafka-model.md#storage": """
        `trimmed-epoch-in-batch` | a stuck follower | a deletion and a diverged batch | model | none of its own
        Rebuilt follower | divergence | tiering, three replicas, min ISR 1 and a deposed leader | model | no
        Missed DeleteRecords | an unreadable offset | tiering, and a new leader that missed it | model | no""",
    "kafka-model.md#clients": """
        Stale validation | a new consumer rewinds | a deposed leader | model | no
        Retried batches | duplicates or reordering | several batches in flight, or a deletion | model | no""",
    "kafka-proofs.md#hidden-records": """
        Lowered min ISR | records stay hidden | a lower min ISR, a stopped broker and an idle leader | cluster | no
        Awaited follower | records stay hidden | a rejoining follower dies, and writes stop | cluster | no""",
    "kafka-proofs.md#no-leader": """
        Cleared candidates | no leader | min ISR or ELR is changed while offline | classes | in other patches
        Late disk report | no leader until a rebalance | the only ISR member reports a new disk last | classes | no""",
}
#: The releases of those that were examined on more than 4.3.1.
EXAMINED = {"kafka-proofs.md#hidden-records": "4.3.1, 4.3.2, 4.4.0"}
PARTLY_PATCHED = ("dropped-directory", "raised-min-isr", "abandoned-future-log", "unflushed-restart", "trimmed-epoch")


def losses():
    rows = []
    for name, bug in BUGS.items():
        effect, patch = "loss", "partial" if name in PARTLY_PATCHED else "yes"
        if bug not in RELEASES["4.4"].bugs:
            effect, patch = "wrong election", "released"
        rows.append((f"[`{name}`](#{name})", affected(bug)[0], effect, bug.failures, bug.evidence.level, patch))
    for section, lines in OTHER_FAULTS.items():
        for name, *cells in (line.strip().split(" | ") for line in lines.strip().splitlines()):
            rows.append((f"[{name}]({section})", EXAMINED.get(section, "4.3.1"), *cells))
    return table(("Fault", "Releases", "Effect", "Needs", "Evidence", "Patch"), rows)


def loss(bug):
    """The opening of one entry of docs/study/losses.md."""
    code = ", ".join(f"`{name}`" for name in bug.source.split(", "))
    return f"{bug.summary} ({code})." + (bug.mitigation and f" **Precaution:** {bug.mitigation}.") + "\n"


def reproductions():
    return "\n".join(f"## {name}\n\n{reproduction(bug)}" for name, bug in BUGS.items())


def reproduction(bug):
    """The evidence for one loss, and the commands that reproduce it."""
    rows = [("Evidence", affected(bug)[1])]
    fix = " ".join(f"--set {name}={rule}" for name, rule in bug.fix.items())
    spec = "losses/re-election" if bug is RE_ELECTION else bug.spec  # whose own spec stops an epoch short of the loss
    if spec:
        rows.append(("Model", f"`tidegauge check {spec}`" + (fix and f"; without the loss, add `{fix}`")))
        rows.append(("Trace", f"`tidegauge explain {spec.replace('/', '-')}-NoAcknowledgedLoss`"))
    if run := next((ROOT / "tests/data/kafka-runs").rglob(f"{bug.name}.json"), None):
        rows.append(("Kafka's classes", f"`tidegauge conform replay {run.relative_to(ROOT)}`"))
    if bug.evidence.level == "cluster":
        forced = RELEASES["4.3"].preset if bug is RE_ELECTION else spec
        name = f"{forced.rpartition('/')[2]}-NoAcknowledgedLoss" if spec else bug.name
        rows.append(("Real brokers", f"`tidegauge lab run {name}`"))
    return table(("", ""), rows)


def pictures(page):
    """The files that a page shows, each with what it should contain."""
    folder = (ROOT / page).parent
    export = ("--format", "svg", "-o", "-")
    return {folder / f"pictures/{name}.svg": printed("export", name, *export) for name in PICTURED[page]}


MAKERS = (
    features,
    properties,
    known_bugs,
    losses,
    reproductions,
)


def regenerated(name):
    makers = {maker.__name__: maker for maker in MAKERS}
    makers |= {"names": partial(describe_names, name)}
    makers |= {name.replace("-", "_"): partial(loss, bug) for name, bug in BUGS.items()}
    text = BLOCK.sub(lambda block: f"{block[1]}{makers[block[2]]()}\n", (ROOT / name).read_text(encoding="utf-8"))
    return with_sources(text)


if __name__ == "__main__":
    files = {ROOT / name: regenerated(name) for name in PAGES}
    for page in PICTURED:
        files |= pictures(page)
    for path, content in files.items():
        path.write_text(content, encoding="utf-8")
