"""Where the names of earlier releases are today.

When you move or rename something that was released, add a line to `MOVED`, `RENAMED` or `_aliases.txt`. Entries of the
first two chain, so they never need an update. Only `ALIASES`, `SUPPLIED` and `GAINED_FIELDS` need today's modules.
"""

from __future__ import annotations

from pathlib import Path
from typing import Final


def _each(old: str, new: str, names: str) -> dict[str, str]:
    """Entries for `MOVED`, with each of the names in place of `*`."""
    return {old.replace("*", name): new.replace("*", name) for name in names.split()}


def _mechanisms(topic: str, names: str) -> dict[str, str]:
    return _each("mechanisms.*", f"mechanisms.{topic}.* _display.{topic}", names)


def _parts(old: str, names: str, homes: str) -> dict[str, str]:
    """Entries for modules whose names are now spread over these modules of `_protocol`, unless they have changed."""
    new = " ".join(f"_protocol.{each}" for each in homes.split())
    return _each(old, f"deprecated {new} _proofs.lemmas.features core.rules", names)


#: Old module -> the modules that have its names now, separated by spaces. The old module may still exist, if only some
#: of its names moved. An entry for a package covers its submodules. `tidegauge.` is left out on both sides.
MOVED: Final[dict[str, str]] = {
    # checker._kafka
    **_each("checker.spec.kafka_*", "checker._kafka.spec.*", "settings size source vocabulary"),
    **_each("checker.spec.*", "checker._kafka.spec.*", "missing_features schema"),
    "checker.spec.initial": "checker._kafka.spec.initial checker.spec._internal.keys",
    "checker.spec.user_mechanisms": "checker._kafka.spec.mechanisms",
    **_each("checker.cli.*", "checker._kafka.*.cli", "new overview"),
    **_each("checker.report.*", "checker._kafka.*.report", "new overview"),
    **_each("checker.*", "checker._kafka.new.*", "skeleton start"),
    "checker.suite.overview": "checker._kafka.overview.tables",
    # checker._operations
    "checker.brokers": "checker._operations",
    **_each("checker.cli.*", "checker._operations.*.cli", "assess conform disk lab"),
    **_each("checker.report.*", "checker._operations.*.report", "assess conform disk lab"),
    "checker.report.conform_brokers": "checker._operations.conform.report_brokers",
    **_each("checker.report.disk_*", "checker._operations.disk.report_*", "document pages summary"),
    "checker._operations.disk.diagnosis": "checker._operations.disk.findings",
    "checker._operations.disk.replicas": "checker._operations.disk.divergence",
    "checker._operations.ignored": "checker._operations.ignored_settings",
    # Into the private package of the same room
    **_each("checker.compile.*", "checker.compile._internal.*", "canonical python_calls toolchain"),
    **_each("checker.explore.core.*", "checker.explore._kernels.*", "edge_kernels intrinsics kernels walk_kernels"),
    **_each("checker.explore.threads.*", "checker.explore._kernels.*", "round_kernels shard_kernels"),
    **_each("checker.suite.*", "checker.suite._internal.*", "judgement update"),
    **_each("checker.trace.*", "checker.trace._internal.*", "frames reason record_history"),
    # checker._explain
    **_each(
        "checker._core.trace.*",
        "checker._explain.*",
        "cause cause_text departure diagram edit_parts flights frames lanes other_rules record_history story "
        "turning_point",
    ),
    # checker.explore
    **_each(
        "checker.explore.*",
        "checker.explore.core.*",
        "arrays forecast intrinsics kernels memory numba_frontend search_loop walk_kernels",
    ),
    "checker.explore.carrier": "checker.explore.cluster.proxy",
    **_each("checker.explore.*", "checker.explore.disk.*", "checkpoint columns marks"),
    "checker.explore.cluster": "checker.explore.cluster.coordinator",
    "checker.explore.covering": "checker.explore.core.coverage_counts",
    "checker.explore.crew": "checker.explore.threads.pool",
    "checker.explore.levels": "checker.explore.threads.frontiers",
    "checker.explore.link_kernels": "checker.explore.core.edge_kernels",
    "checker.explore.links": "checker.explore.core.edges",
    "checker.explore.member": "checker.explore.cluster.member",
    "checker.explore.parcels": "checker.explore.cluster.messages",
    "checker.explore.ray_cluster": "checker.explore.cluster.ray_actors",
    "checker.explore.recruits": "checker.explore.cluster.member_config",
    **_each("checker.explore.*", "checker.explore.threads.*", "round_kernels shard_kernels sharded_store shards"),
    "checker.explore.store": "checker.explore.core.visited",
    "checker.explore.walking": "checker.explore.core.random_walks",
    "checker.explore.written_loops": "checker.explore.core.loop_ir",
    "model._internal.sources": "model._sources",
    # model.language
    **_each(
        "model.language.*",
        "model.language._internal.*",
        "clashes composites containers draft sets source_location sources updates",
    ),
    # Private modules whose names public ones had imported
    **_each("model.language._*", "model.language._internal.*", "conditional sizeless subsets"),
    **_each("model.kafka.*", "compat._kafka_helpers", "_extension.bundles _display.whereabouts"),
    "model.kafka._custom_code": "compat._kafka_helpers model.kafka._staging.fallback",
    "model.kafka._extension.custom_mechanism": "model.kafka._staging.custom_mechanism",
    "checker.spec._messages": "compat._kafka_helpers checker._kafka.spec.traits",
    "checker.brokers.disk._copies": "checker._operations.disk.copies",
    **{
        f"checker.{old}": f"checker.{old.replace('._', '._internal.')}"
        for old in ("certify._lemma_search", "prove._order_terms", "report._suggestion", "trace._cause")
    },
    # model.kafka
    **_each("model.*", "", "kafka kafka.truncation"),
    "model.kafka.deprecated": "compat._kafka compat._kafka_rules",
    "model.kafka.policies": "model.kafka.truncation.policies",
}

#: Module of 0.7.0 -> the same module today. Unlike in `MOVED`, each submodule is listed, so a view gains none.
REGROUPED: Final[dict[str, str]] = {}
for _line in Path(__file__).with_name("_regrouped.txt").read_text(encoding="utf-8").splitlines()[1:]:
    _old, _home, *_pairs = _line.split()
    REGROUPED.update({f"{_old}.{each.split('=')[0]}": f"{_home}.{each.split('=')[-1]}" for each in _pairs})

#: Old `module:name` -> new `module:name`.
RENAMED: Final[dict[str, str]] = {
    "checker._operations.assess.replay:run_of": "checker._core.trace.compact:run_of",
    **_each("checker.run:*", "compat._run:*", "Opening Remainder replayed_runs with_proved"),
    **_each("checker.certify.run:*", "compat._run:*", "LemmaSearch diagnosed updated"),
    **_each("checker.run:*", "checker._decide.choose_plan:*", "needing_search require_compatible"),
    "checker.run:LAST_SEARCH": "compat._run:LAST_SEARCH",
    "checker.run:NOBODY": "checker.observer:SILENT",
    "checker.run:Watch": "checker.observer:Observer",
    **_each("model.language.draft:*", "model.language._internal.aliases:*", "Followed Replacement"),
    **_each("model.language.staging:*", "model.language._internal.aliases:*", "Followed Replacement"),
    "model.language.draft:Container": "model.language._internal.in_place:Container",
    # checker
    "checker.explore.carrier:Carrier": "checker.explore.cluster.proxy:ClusterProxy",
    "checker.explore.crew:Crew": "checker.explore.threads.pool:WorkerPool",
    "checker.explore.recruits:Recruits": "checker.explore.cluster.member_config:MemberConfig",
    **_each("checker.spec.load:shipped_*", "checker._kafka.spec.source:kafka_*", "source source_of"),
    "checker.spec.user_protocol:as_in_0_4": "compat._kafka_helpers:as_in_0_4",
    "checker.certify.result:Design": "checker._restrictions.design:Findings",
    "checker.suite.gate:kept_or_checked": "checker.suite._internal.unchanged:recalled",
    "checker.suite.gate:watching": "model._internal.seen:snapshot",
    # model
    "model.kafka._custom_code:alternatives": "model.kafka._staging.fallback:_list_coarser_variants",
    "model.kafka.deprecated:notifies": "compat._kafka_helpers:notifies",
    **_each("model.kafka.deprecated:*", "compat._kafka_logs:*", "Logs WHOLE send_log_start send_no_log_start"),
    "model.kafka.kraft:RESTARTS": "model.kafka.mechanisms.restarts:REGISTRATIONS",
    "model.kafka.late_answers:ACTIONS": "model.kafka.deprecated:LATE_ACTIONS",
    "model.kafka.mechanisms.eligible:leader_candidates": "model.kafka._protocol.checks:electable",
    "model.kafka.core.controller:ELECTIONS": "model.kafka.deprecated:ZOOKEEPER_ELECTIONS",
    **_each("model.kafka.mechanisms.failures.shutdown:*", "model.kafka.deprecated:zookeeper_*", "begin_shutdown stop"),
    "model.kafka.mechanisms.failures.crashes:_last_checkpoint": "model.kafka._protocol.failures:last_checkpoint",
    "model.kafka.rules:Mechanism": "model.kafka.custom_rule:RuleKind",
    "model.kafka.truncation.policy:load": "model.kafka._extension.loader:load_policy",
    "model.errors:Place": "model.errors:SourceLocation",
}

#: By module, `old=new` for names that work side by side, without a warning: `name`, `Class.member` (also as a keyword
#: of the constructor), `function.keyword` or `Class.method.keyword`. List a method's keywords before the method.
#: List a renamed function's keywords after the function and under its old name, so that today's callers get no wrapper.
ALIASES: Final[dict[str, str]] = {}
for _line in Path(__file__).with_name("_aliases.txt").read_text("utf-8").splitlines()[1:]:
    _home, _entries = _line.split(" ", 1)
    ALIASES[_home] = _entries

#: As `MOVED`, for the moves between the first two releases.
FIRST_RELEASE: Final = {
    **_each("checker.*", "checker.suite.*", "compare gate judgement result_cache row sweep"),
    "checker.cli.listing": "checker.cli.list",
    "checker.cli.settings": "checker.cli.specs",
    "checker.cli.watching": "checker.report.console",
    "checker.fates": "checker.analysis.mutant_results",
    "checker.compile.calls": "checker.compile.python_calls",
    **_each(
        "checker.compile.native_*",
        "checker.compile.*",
        "arrangements canonical comparisons coverage expand expressions guards orbits predicates swaps",
    ),
    "checker.compile.native_objects": "checker.compile.toolchain",
    "checker.compile.smt": "checker.prove.smt",
    "checker.data": "checker.spec.shipped",
    **_each("checker.*", "checker.analysis.*", "diff equivalents mutation product shortest shrink vacuity"),
    "checker.estimate": "checker.spec.kafka_size checker.spec.protocol_source",
    "checker.explore.front_end": "checker.explore.numba_frontend",
    "checker.export.frames": "checker.trace.frames",
    "checker.export.lines": "checker.export.jsonl",
    "checker.kafka_origin": "checker.spec.kafka_source",
    "checker.origin": "checker.spec.protocol_source",
    "checker.own_invariants": "checker.spec.user_invariants",
    "checker.own_origin": "checker.spec.user_protocol",
    "checker.prove.certificate": "checker.prove.group",
    "checker.prove.symmetry": "checker.prove.prover",
    **_each("checker.*", "checker.trace.*", "reason trace trace_file turning_point"),
    "checker.report.catalogue": "checker.report.list_specs",
    "checker.report.folder": "checker.report.compare_pages",
    **_each("checker.report.*", "checker.trace.*", "lanes story"),
    "checker.report.layout": "checker.text",
    "checker.report.matrix": "checker.report.compare",
    "checker.report.mutants": "checker.report.mutate",
    "checker.report.proof": "checker.report.prove",
    "checker.report.replayed": "checker.report.replay",
    "checker.report.started": "checker.report.new",
    "checker.report.subject": "checker.spec.wording",
    "checker.report.summary": "checker.report.check",
    "checker.report.table": "checker.report.compare_table",
    "checker.run": "checker.observer checker.search",
    "checker.spec_file": "checker.spec.toml_file",
    **_each("checker.spec_*", "checker.spec.*", "schema search table"),
    "checker.spec_text": "checker.spec.render",
    "checker.spec_update": "checker.suite.update",
    "checker.toml_lines": "checker.spec.toml_lines",
    "checker.vocabulary": "checker.spec.kafka_vocabulary",
    "model.kafka.policy": "model.kafka.truncation.policy",
    "model.kafka.policy_file": "model.kafka.truncation.user_policy",
    "model.kafka.truncation": "model.kafka.truncation.whole_logs",
    "model.language.composites": "model.language model.language.containers model.language.shapes",
    "model.language.places": "model.language.source_location",
    "model.language.show": "model.language.lanes",
    "model.language.staging": "model.language model.language.draft",
    "model.own_file": "model.user_code",
}

#: The Kafka model before it was grouped by mechanism, as `MOVED` but relative to `model.kafka`.
_KAFKA_MOVED: Final = {
    **_each(
        "*", "_display.replication _display.controller _display.failures _display.clients phrases", "arrows stories"
    ),
    **_each("*", "deprecated _protocol.checks", "beliefs registration"),
    **_each("*", "deprecated", "leftovers protocol"),
    **_each("*", "mechanisms.* deprecated", "late_answers ledger positions"),
    "broker": "mechanisms.shutdown mechanisms.crashes controller",
    "controller": "mechanisms.eligible",
    "invariants": "mechanisms.reads mechanisms.ledger",
    "kraft": "mechanisms.kraft",
    "rules": "custom_rule",
    "state": "protocol leader",
    "succession": "mechanisms.elections",
    "variant": "features bounds",
}
_OF_CONTROLLER: Final = "alter_partition custom_elections elections eligible kraft reassignment"
_OF_REPLICATION: Final = "cache_cleaning epoch_caches late_answers positions"
#: The move into folders, as `_KAFKA_MOVED`. The manual let custom rules import these modules, so they give no warning.
DOCUMENTED: Final = {
    **_each("*", "core.* core.state core.fetch", "initial invariants quiet runs state synchrony"),
    **_each("*", "core.* core.fetch core.state _display.replication _display.controller", "controller follower leader"),
    **_each("*", "core.state core.invariants", "fairness situations"),
    **_each("*", "_extension.*", "assembly features order"),
    "custom_mechanism": "_staging.custom_mechanism",
    **_each("*", "_extension.loader", "custom_rule truncation.policy truncation.user_policy"),
    **_each("*", "_proofs.*", "lemmas reductions"),
    **_mechanisms("clients", "consumers ledger reads retries"),
    **_mechanisms("controller", _OF_CONTROLLER),
    **_mechanisms("failures", "crashes flush kraft_shutdown losses restarts shutdown"),
    **_mechanisms("replication", "cache_cleaning epoch_caches late_answers"),
    **_mechanisms("storage", "batches compaction deletion log_start remote_segments tiered_storage"),
    "consumer_drawing": "_display.clients",
    "deprecated": "",
    "drawing": "_display.lanes",
    "mechanisms": "_optional core.rules",
    "mechanisms.on_fetch": "core.fetch _display.replication deprecated",
    "mechanisms.positions": "mechanisms.replication.positions core.fetch",
    "phrases": "_display.phrases",
    "reduction_lemmas": "_proofs.lemmas.structure",
    "rules": "_staging.templates",
    # The protocol before it was written by role
    "core": "",
    **_parts("core.*", "controller", "controller"),
    **_parts("core.*", "leader follower fetch synchrony", "leader follower fetch isr_changes checks"),
    **_parts("core.*", "invariants quiet runs", "invariants situations logs liveness"),
    **_parts("core.*", "state", "controller leader checks"),
    "core.initial": "deprecated _assembly.initial",
    **_each("mechanisms.*", "_protocol", "controller failures replication"),
    **_parts("mechanisms.controller.*", _OF_CONTROLLER, "controller checks leader failures"),
    **_parts("mechanisms.failures.*", "crashes flush kraft_shutdown losses restarts shutdown", "failures checks"),
    **_parts("mechanisms.replication.*", _OF_REPLICATION, "leader follower fetch state features checks"),
    **_each("mechanisms.*", "_optional.*", "clients storage"),
    "_display.storage": "_optional.storage.display",
}
#: The `FEATURES` that these modules had.
FEATURES_BY_MODULE: Final = {
    "core.controller": "controller",
    "core.leader": "start",
    "core.follower": "truncation truncates_for",
    "core.fetch": "truncates fetched_epoch diverging_fetch fetch_answers",
    "core.synchrony": "synchrony truncation_fencing fetch_fencing isr_expansion commit_waits_for commit_allowed",
    "mechanisms.controller.kraft": "election_by_hand isr_shrink",
    "mechanisms.controller.elections": "election election_order",
    "mechanisms.controller.alter_partition": "isr_change request_check",
    "mechanisms.controller.reassignment": "reassignment removal",
    "mechanisms.failures.crashes": "crash recovery checkpoint",
    "mechanisms.failures.restarts": "restart request_fencing admission",
    "mechanisms.failures.shutdown": "shutdown isr_members",
    "mechanisms.failures.flush": "flush",
    "mechanisms.replication.epoch_caches": "epoch_cache",
    "mechanisms.replication.cache_cleaning": "cache_cleaning",
    "mechanisms.replication.positions": "positions",
    "mechanisms.replication.late_answers": "answer_fencing",
}
for _home, _moved in {
    "epoch_cache": "trimmed epoch_at",
    "_protocol.fetch": "is_in_range adopt_log_start bound_high_watermark",
    "_protocol.failures": "lower_log_start keep_log_start recover_log_start",
}.items():
    RENAMED.update(_each("model.kafka._optional.storage.log_start:*", f"model.kafka.{_home}:*", _moved))
for _old in FEATURES_BY_MODULE:
    RENAMED[f"model.kafka.{_old}:FEATURES"] = f"model.kafka.deprecated:FEATURES_OF_{_old.rpartition('.')[2].upper()}"
for _old, _leaves in {
    "core.": "controller leader follower fetch synchrony invariants quiet runs",
    "mechanisms.controller.": _OF_CONTROLLER,
    "mechanisms.failures.": "crashes flush kraft_shutdown losses restarts shutdown",
    "mechanisms.replication.": _OF_REPLICATION,
    "mechanisms.clients.": "ledger",
    "": "lemmas reductions",
}.items():
    RENAMED.update(_each(f"model.kafka.{_old}*:install", "model.kafka.deprecated:install_*", _leaves))
for _old, _homes in (*_KAFKA_MOVED.items(), *DOCUMENTED.items()):
    _listed = MOVED.get(f"model.kafka.{_old}", "").split()
    MOVED[f"model.kafka.{_old}"] = " ".join([*(f"model.kafka.{home}" for home in _homes.split()), *_listed])

#: By module, `Class.name=module.function` for each released property that this package computes.
SUPPLIED: Final = {
    "checker._kafka.spec.source": "KafkaSource.admission=_first_helpers.admission",
    "checker.spec.spec": (
        "Spec.admission=_first_helpers.admission Spec.origin=_first_helpers.origin "
        "Spec.quick_origin=_first_helpers.quick_origin"
    ),
    "model.language.marks": "PredicateFunction.is_witness=_first_classes.is_witness",
    "checker.spec.user_protocol": "UserSource.admission=_first_helpers.admission",
    "checker._commands.suite.judgement": "SpecResult.told=_first_reports.told",
    "checker._core.restrictions.design": "Findings.advice=_removed.format_advice",
}

#: Modules with a slotted dataclass that gained a field after a release. Its old pickles get the default.
GAINED_FIELDS: Final = """
    model.kafka._bugs model.kafka.variant checker._commands.analysis.mutant_results checker._commands.export.formats
    checker.options checker._commands.export.state_graph checker._core.results.outcome checker.spec.protocol_source
    checker.spec.user_protocol checker._commands.suite.judgement checker._explain.frames
    checker._operations.disk.findings checker._operations.lab.plan checker._operations.lab.run
    checker._operations.lab.settings model.language.parts checker._core.results.certify.result
    model.language.reductions checker._kafka.spec.source checker.spec.expectations checker.spec.toml_file
    model.kafka.bounds model.language.domains
""".split()  # noqa: SIM905  # a list would take a line for each

#: Private fields that are gone, by the class and field that they followed. A pickle keeps their places. `*` marks those
#: that were keyword-only.
LOST_FIELDS: Final = {
    "Options._until": "_exercised",
    "Options._origin": "_judges_idle *_may_stop_early *_short_search",
    "Outcome._unseen": "*_sliced *_is_replayed",
}

#: Modules whose functions got a prefix when they moved next to the actions of the same names.
PREFIXED: Final = {"model.kafka.stories": "describe_", "model.kafka.arrows": "draw_"}

#: As `RENAMED`, for the first release only: under `tidegauge.`, the old name may mean something else.
FIRST_RENAMED: Final[dict[str, str]] = {}
for _line in Path(__file__).with_name("_first.txt").read_text(encoding="utf-8").splitlines()[1:]:
    _old, _home, *_pairs = _line.split()
    FIRST_RENAMED.update({f"{_old}:{each.split('=')[0]}": f"{_home}:{each.split('=')[-1]}" for each in _pairs})
for _old, _home in FIRST_RENAMED.items():
    if _old.startswith("model.") and _home.startswith("compat._first"):  # where a user's file imports them from
        RENAMED[f"model.kafka.deprecated:{_home.partition(':')[2]}"] = _home

#: The modules with adapters that a user's file may import whole, as in `from model.kafka import broker`.
FIRST_VIEWS: Final = "broker controller follower invariants leader ledger policy state synchrony"
RENAMED.update(_each("model.kafka.deprecated:first_*", "compat._first_actions:first_*", FIRST_VIEWS))

#: By module of the first release, the classes (or `Class.method`) that took other arguments.
FIRST_CLASSES: Final = {
    "checker.compile.native_expand": "Changes",
    "checker.explore.covering": "Cover.add",
    "checker.judgement": "Finding SpecResult",
    "checker.outcome": "Explored Outcome",
    "checker.processes": "Stopping.begin",
    "checker.run": "Options",
    "checker.spec": "Spec",
    "model.kafka": "Variant",
    "model.kafka.mechanisms": "Brokers Membership",
    "model.kafka.variant": "Variant",
    "model.language.sources": "Chosen",
    "model.language.staging": "PredicateFunction",
}

_OBSERVED: Final = "compare diff gate mutation run shortest shrink sweep vacuity"
#: By module (or `module:function`) of the first release, old -> new names of its functions' parameters.
FIRST_PARAMETERS: Final = {
    **{f"checker.{each}": {"watch": "observer"} for each in _OBSERVED.split()},
    **{f"checker.{each}": {"shown": "timeline"} for each in ("export.page", "export.svg", "report.lanes")},
    **{f"checker.report.{each}": {"subject": "spec"} for each in ("proof", "subject", "summary")},
    "checker.prove.refutation": {"admitted": "trusted"},
    "checker.report.catalogue": {"subjects": "specs"},
    "checker.report.coverage": {"covered": "coverage"},
    "checker.report.diff": {"found": "difference"},
    "checker.report.findings": {"found": "finding"},
    "checker.report.mutants": {"found": "report"},
    "checker.report.result": {"subject": "spec", "subjects": "specs"},
    "checker.report.shrink": {"found": "shrunk"},
    "checker.report.sweep": {"found": "sweep"},
    "checker.result_cache": {"content_hash": "content"},
    "checker.trace_file": {"invariant": "predicate", "admitted": "known"},
    "checker.mutants": {"whole": "schema"},
    "checker.spec": {"admitted": "known"},
    "checker.trace:model_hash": {"invariant": "predicate"},
    "model.kafka.leader": {"synchrony": "caught_up"},
    "model.kafka.ledger:in_sync_enough": {"_state": "state"},
}

#: The modules of the first release, by package. No other name resolves without `tidegauge.`.
FIRST_MODULES: Final = {
    "checker": (
        "cache changes cli compare compile coverage data diff equivalents estimate explore export fates files gate "
        "judgement kafka_origin mutants mutation origin outcome own_invariants own_origin processes product prove "
        "pytest_plugin reason report result_cache row run shortest shrink skeleton spec spec_file spec_schema "
        "spec_search spec_table spec_text spec_update start sweep toml_lines trace trace_file turning_point vacuity "
        "vocabulary"
    ),
    "checker.cli": (
        "__main__ application check compare diff emit explain export gate gate_reports graph listing mutate new "
        "options prove replay settings shrink watching"
    ),
    "checker.compile": (
        "calls native native_arrangements native_canonical native_comparisons native_coverage native_expand "
        "native_expressions native_guards native_objects native_orbits native_predicates native_swaps packing smt"
    ),
    "checker.explore": "arrays breadth_first covering front_end kernels reference search_loop store",
    "checker.export": "formats frames graph itf labels lines mermaid page state_graph svg",
    "checker.prove": "certificate equivariance refutation symmetry type_correct",
    "checker.report": (
        "annotations catalogue console coverage diff findings folder gate junit lanes layout markdown matrix mutants "
        "proof replayed result sarif shrink started story subject summary sweep table"
    ),
    "model": "errors kafka language own_file",
    "model.kafka": (
        "arrows broker controller drawing epoch_cache follower invariants leader ledger mechanisms policies policy "
        "policy_file positions protocol state stories synchrony truncation variant"
    ),
    "model.kafka.policies": "high_watermark kip_101 kip_101_first_form kip_279 kip_279_first_form none",
    "model.language": (
        "composites domains drawing evaluate expr formula places protocol quantifiers ranges scalars sequence_diagram "
        "show sources staging"
    ),
}
