"""`import *`, files of equivalent mutants, `model.hooks` and `model.rule`, as programs for 2d996a79 use them."""

import json
import pickle
import subprocess
import sys
import tarfile
from dataclasses import replace
from importlib import import_module
from itertools import permutations

import pytest
from plain_programs import loaded
from released_stars import star
from source_tree import ROOT

from tidegauge.checker.analysis.equivalents import load_equivalents, shipped_file
from tidegauge.checker.analysis.mutant_results import MutantResult, MutantStatus, MutationReport
from tidegauge.checker.analysis.mutation import _attach_explanations
from tidegauge.checker.mutants import Change, Mutant, mutants_of
from tidegauge.checker.spec import load_spec
from tidegauge.model import replication
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka import NAMED_VARIANTS, Bounds, Model, kafka
from tidegauge.model.kafka.protocol import assemble
from tidegauge.model.language import protocol
from tidegauge.model.language.marks import ActionFunction

SMALL, KIP_966 = Bounds(2, 1, 1, 2, 1, 1, 1), NAMED_VARIANTS["kraft/kip-966"]
NOTHING = "def install(model):\n    pass\n"
KAFKA = "tidegauge.model.kafka"


def hash_with(code, folder, variant=KIP_966, bounds=SMALL):
    (folder / "design.py").write_text(code)
    return kafka(variant, bounds, mechanisms=[folder / "design.py"]).content_hash


@pytest.mark.parametrize(
    ("module", "later", "first"),
    [
        ("tidegauge", "certify", "check"),
        (KAFKA, "write_record", "Bounds"),
        ("tidegauge.model.language", "lemma", "count"),
        (f"{KAFKA}.core.leader", "start_leading", "write"),
        ("tidegauge.model.language.expr", "forget", "negate"),
        ("tidegauge.checker.cli.check", "method_option", "command"),
    ],
)
def test_a_star_import_replaces_only_names_that_it_always_bound(module, later, first):
    own = star(module, **{later: None, first: None})
    assert (own[later], callable(own[first]), callable(star(module)[later])) == (None, True, True)


LOST = """
from released_stars import recorded, star
for module, names in recorded().items():
    if ".ray_" not in module:  # what a module took from Ray or numba is there only if that is installed
        for name in names.keys() - star(module).keys() - {"numba"}:
            if not names[name][0].startswith("numba"):
                print(module, name)
"""


@pytest.mark.required
def test_a_star_import_keeps_every_name():
    """A new process, since the names of the first release adapt today's classes."""
    done = subprocess.run([sys.executable, "-c", LOST], cwd=ROOT / "tests/support", capture_output=True, text=True)
    assert (done.returncode, done.stdout) == (0, ""), done.stderr


@pytest.mark.parametrize("dialect", ["", "from tidegauge.model.plain import Bool\n"])
def test_a_star_import_of_the_small_machine_gives_a_users_file_both_dialects(dialect, tmp_path):
    (path := tmp_path / "own.py").write_text(f"{dialect}from tidegauge.model.replication import *\n")
    wanted = star("tidegauge.model.language") | star("tidegauge.model.plain")
    wanted |= {"replication": replication.replication, "number": replication.number, "permutations": permutations}
    found = loaded(path)
    assert [name for name in wanted if name[0] != "_" and found.get(name) is not wanted[name]] == []


def test_a_star_import_of_the_small_machine_keeps_own_names_that_a_release_lacked(tmp_path):
    (path := tmp_path / "own.py").write_text("count = latest = Bool = 7\nfrom tidegauge.model.replication import *\n")
    found = loaded(path)
    assert (found["count"], found["latest"], found["Bool"]) == (7, 7, replication.Bool)


@pytest.mark.slow
def test_a_star_import_does_both_in_a_mechanism(tmp_path):
    code = (
        f"forget_progress = 7\nfrom {KAFKA}.mechanisms.failures.crashes import *\nFEATURES = []\n"
        "def install(model):\n    assert forget_progress == 7 and Bool() and crash\n"
    )
    assert hash_with(code, tmp_path) == hash_with(NOTHING, tmp_path)


@pytest.mark.slow
def test_a_mechanism_gets_what_a_private_module_gave_a_public_one(tmp_path):
    code = f"from {KAFKA}.mechanisms.failures.losses import *\nFEATURES = []\ndef install(model):\n    assert is_same\n"
    assert hash_with(code, tmp_path) == hash_with(NOTHING, tmp_path)


@pytest.mark.slow
@pytest.mark.parametrize("release", ["2d996a79", "13c8ed7a"])
def test_a_stored_file_explains_the_same_mutants(release, tmp_path):
    with tarfile.open(ROOT / f"tests/data/releases/{release}/files.tar.xz") as archive:
        (tmp_path / "old.toml").write_bytes(archive.extractfile("specs/equivalent-mutants.toml").read())
    mutants = mutants_of(kafka(KIP_966, SMALL))
    then, now = (
        {mutant for entry in load_equivalents(path) for mutant in mutants if entry.matches(mutant)}
        for path in (tmp_path / "old.toml", shipped_file())
    )
    assert then == now
    assert 0 < len(now) < len(mutants)


def test_an_entry_is_not_refuted_by_what_its_mutant_was_merged_with(tmp_path):
    """ZooKeeper and KRaft each had an action `stop`. Only the entry for `write` covers all of its mutant."""
    quoted = {"stop": "require(state.quorum.shutting_down.has(replica))", "write": "require(~replica.log.is_full)"}
    entry = '[[equivalent]]\naction = "{}"\nchange = "requirement dropped"\nsource = "{}"\nwhy = "Harmless."\n'
    (tmp_path / "old.toml").write_text("".join(entry.format(*each) for each in quoted.items()))
    mutants = mutants_of(kafka(replace(KIP_966, shutdown="controlled", restart="as-stopped"), SMALL))
    killed = MutationReport((), tuple(MutantResult(each, MutantStatus.KILLED) for each in mutants))
    report = _attach_explanations(killed, load_equivalents(tmp_path / "old.toml"), has_all_mutants=True)
    assert ([each.mutant.action for each in report.refuted], report.stale) == (["write"], ())


def test_the_table_of_earlier_lines_quotes_the_model():
    """After an edit of such a line, update its rows, and add one with the line as it was."""
    lines = {each.strip() for path in ROOT.glob("model/**/*.py") for each in path.read_text("utf-8").splitlines()}
    rows = map(json.loads, (ROOT / "tidegauge/compat/_equivalents.jsonl").read_bytes().splitlines())
    assert {today[0] for _, _, today, *_ in rows} - lines == set()


def test_the_model_has_each_line_that_a_release_mutated_or_a_row_for_it():
    """After renaming something on such a line, add a row to `_reworded_lines.jsonl`, or update the row that it has."""
    rows = [json.loads(row) for row in (ROOT / "tidegauge/compat/_reworded_lines.jsonl").read_bytes().splitlines()]
    record = "".join(path.read_text("utf-8") for path in ROOT.glob("tests/data/releases/*/mutated-lines.txt"))
    released_lines = {tuple(row.split(" ", 1)) for row in record.splitlines()}
    sources = {line for _, line, *_ in (*rows, *released_lines)}
    current_lines = {
        (Mutant("", SourceLocation(str(path), number), Change.DROPPED).function, line.strip())
        for path in ROOT.glob("model/kafka/**/*.py")
        for number, line in enumerate(path.read_text("utf-8").splitlines(), start=1)
        if line.strip() in sources
    }
    assert {(function, line) for function, line, _ in rows} - current_lines == set()
    assert released_lines - current_lines - {(function, line) for function, _, line in rows} == set()


@pytest.mark.parametrize(
    ("restriction", "parts"),
    [("", {1, 2}), ('function = "clean"\npart = 2', {2}), ('function = "keep_cleaned"', set())],
)
def test_an_entry_may_quote_a_line_whose_variables_were_renamed(restriction, parts, tmp_path):
    (tmp_path / "old.toml").write_text(
        '[[equivalent]]\naction = "clean"\nchange = "requirement dropped"\nwhy = "Harmless."\n'
        f'source = "require(end > 0, own.cleaned <= end, end <= own.log.length)"\n{restriction}\n'
    )
    (entry,) = load_equivalents(tmp_path / "old.toml")
    mutants = mutants_of(kafka(replace(KIP_966, compaction="one-key"), replace(SMALL, log_size=2, records=2)))
    assert {mutant.part for mutant in mutants if entry.matches(mutant)} == parts


def test_a_handler_of_replication_can_be_removed(tmp_path):
    code = (
        f"from {KAFKA}.mechanisms.replication.epoch_caches import truncate_cache\n"
        "def install(model):\n    model.hooks['truncate'].remove(truncate_cache)\n"
    )
    assert hash_with(code, tmp_path) == "f1242e50f83c0a1a5b2fe49a15e6f1c8"  # as in 2d996a79


@pytest.mark.parametrize("undo", ["clear()", "pop(0)", "__delitem__(slice(None))"])
def test_clearing_or_indexing_a_list_spares_replication_as_in_13c8ed7a(undo, tmp_path):
    code = (
        "def mine(own):\n    own.high_watermark = 0\n"
        f"def install(model):\n    model.on('truncate', mine)\n    model.hooks['truncate'].{undo}\n"
    )
    assert hash_with(code, tmp_path) == hash_with(NOTHING, tmp_path)


@pytest.mark.parametrize("undo", ["if mine in hooks: hooks.pop(0)", "hooks.remove(mine); hooks.clear()"])
def test_looking_for_a_custom_handler_spares_replication_as_in_13c8ed7a(undo, tmp_path):
    code = (
        "def mine(own):\n    own.high_watermark = 0\n"
        f"def install(model):\n    model.on('truncate', mine)\n    hooks = model.hooks['truncate']\n    {undo}\n"
    )
    assert hash_with(code, tmp_path) == hash_with(NOTHING, tmp_path)


def test_a_position_that_only_2d996a79_had_is_a_handler_of_replication():
    assert assemble(KIP_966, SMALL).hooks["truncate"][0].__name__ == "truncate_cache"


def test_separate_messages_have_their_handlers_and_a_rule_that_can_be_pickled():
    model = assemble(load_spec("releases/kafka-4.4").variant, SMALL)
    assert pickle.loads(pickle.dumps(model.rule("brokers"))) == model.rule("brokers")
    assert [each.__name__ for each in model.hooks["forget"]] == ["forget_followers", "forget_messages"]


NOTIFYING = f"""from {KAFKA}.core.leader import *
FEATURES = []
@action
@notifies("epoch_cache", "producer")
def write(state, leader: Replica, *, records, min_insync, producer):
    own = state.replicas[leader]
    offset, written = own.log.length, state.next_record
    require(presumes_leadership(state, leader), ~own.log.is_full, written < records)
    require(producer.admits(state, own.isr, min_insync))
    own.log.append(record(id=written, epoch=own.leader_epoch))
    state.next_record = written + 1
    fire("produce", state, leader, written, offset)
    fire("append", state, leader, offset)
def install(model):
    model.replace("write", write)
"""


@pytest.mark.slow
def test_an_action_can_notify_the_bundles(tmp_path):
    variant = replace(KIP_966, acks="1")
    assert hash_with(NOTIFYING, tmp_path, variant) == hash_with(NOTHING, tmp_path, variant)


MODULES = """core.controller +elections +kraft +eligible core.synchrony +epoch_caches +positions core.leader
+alter_partition +ledger core.follower core.fetch +crashes +restarts +shutdown +flush +losses core.invariants
core.quiet core.runs lemmas reductions"""


def installed(modules, model=None):
    model = model or Model(KIP_966, SMALL)
    for each in modules.split():
        import_module(f"{KAFKA}.{each.replace('+', 'mechanisms.')}").install(model)
    return [each.function.__name__ for each in model.parts if isinstance(each, ActionFunction)]


def test_a_model_can_be_installed_module_by_module():
    whole, part = installed(MODULES), installed(MODULES.replace("core.fetch", ""))
    assert whole == list(kafka(KIP_966, SMALL).action_named)
    assert part == [each for each in whole if not each.startswith(("fetch", "follow"))]


@pytest.mark.parametrize(
    ("left_out", "ending"),  # of the content hash under 2d996a79
    [
        ("+restarts", "e0c55c895c"),
        ("+shutdown", "9d43659831"),
        ("+losses", "2db887fbee"),
        ("+alter_partition", "cae3bcccd5"),
    ],
)
def test_a_module_that_is_left_out_adds_nothing(left_out, ending):
    choices = {"crash": "power", "shutdown": "controlled", "flush": "background", "isr_change": "in-flight"}
    variant = replace(NAMED_VARIANTS["brokers/kip-279"], **choices) if left_out == "+alter_partition" else KIP_966
    names = installed(MODULES.replace(left_out, ""), model := Model(variant, SMALL))
    start = import_module(f"{KAFKA}.core.leader").STARTS[variant.start]
    given = {"variables": model.state(), "domains": model.domains, "mechanisms": model.rules}
    assert protocol("p", initial=start, actions=[*map(model.get, names)], **given).content_hash.endswith(ending)


def test_installing_the_ledger_again_is_refused():
    with pytest.raises(ModelError, match="already has"):
        installed("core.leader +ledger", assemble(KIP_966, SMALL))


def test_one_module_installs_all_as_in_13c8ed7a():
    assert installed("core.leader") == list(kafka(KIP_966, SMALL).action_named)


def test_undocumented_names_of_the_first_release():
    assert star("checker.cli.check")["check"] is star("tidegauge.checker.cli.check")["command"]
    fates = star("checker.fates")
    caught = fates["Fate"](None, finding=fates["Finding"].CAUGHT)
    assert fates["Hunt"]((), fates=(caught,)).caught == (caught,)
    assert star("checker.export.page")["breakable"]("<aB") == "&lt;a<wbr>B"


def test_rules_are_the_released_functions_and_can_be_pickled():
    model = assemble(KIP_966, SMALL)
    assert model.rule("caught_up") is star(f"{KAFKA}.core.synchrony")["by_position"]
    for bundle in map(model.rule, ("brokers", "succession", "commitment")):
        assert pickle.loads(pickle.dumps(bundle)) == bundle


USES_ALL = """
def install(model):
    assert [list(each) for each in model.hooks.values()]
    for name in list(model.rules):
        if name in "caught_up fetch_fencing isr_expansion asks diverging removed late_deletion".split():
            model.rules[name] = model.rule(name)
    for name in ("brokers", "membership", "succession"):
        model.rules[name] = model.rule(name)
"""


@pytest.mark.slow("current/kafka-fixed", "current/kafka")
@pytest.mark.parametrize(
    "name",
    [
        "kraft/kip-966",
        "current/kafka-fixed",
        "current/kafka",
        "brokers/kip-380-broken",
        "published/kip-320",
    ],
)
def test_the_released_handlers_and_rules_do_what_the_model_does(name, tmp_path):
    spec = load_spec(name).changed({"replicas": 2, "records": 1, "log_size": 1, "epochs": 2})
    expected = hash_with(NOTHING, tmp_path, spec.variant, spec.bounds)
    assert hash_with(USES_ALL, tmp_path, spec.variant, spec.bounds) == expected


def test_a_rule_that_is_put_back_does_not_count_as_custom(tmp_path):
    code = USES_ALL.replace("model.rules[name] = model.rule(name)", "model.override(name, model.rule(name))")
    variant = load_spec("releases/kafka-4.4").variant
    assert hash_with(code, tmp_path, variant) == hash_with(NOTHING, tmp_path, variant)
