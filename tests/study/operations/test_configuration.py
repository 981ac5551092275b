"""Kafka's properties files, synonyms and precedence."""

import traceback

import pytest

from tidegauge.checker.study.operations import configuration as config
from tidegauge.checker.study.operations.configuration import CLEANUP_POLICY, MIN_ISR, UNCLEAN_ELECTION, Level, Setting
from tidegauge.checker.study.operations.disk.settings import read_static
from tidegauge.model.errors import UsageError

SECRET = "hunter2"


def read_properties(file, wanted):
    return config.parse_properties(config.decode_like_kafka(file.read_bytes(), str(file), wanted), str(file), wanted)


@pytest.mark.parametrize("encoding", ["utf-8", "latin-1"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_java_syntax_in_either_encoding(tmp_path, encoding, newline):
    text = f"{UNCLEAN_ELECTION} : \\\n  True \n! café\n{MIN_ISR}=1\nssl.key.password={SECRET}\n{MIN_ISR} 2"
    (tmp_path / "server").write_text(text, encoding=encoding, newline=newline)
    found = read_properties(tmp_path / "server", (MIN_ISR, UNCLEAN_ELECTION))
    assert set(found) == {MIN_ISR, UNCLEAN_ELECTION}
    assert found[UNCLEAN_ELECTION].boolean()
    assert (found[MIN_ISR].integer(), found[MIN_ISR].where.line) == (2, 6)


@pytest.mark.parametrize("text", [f"{MIN_ISR}=2\\\npassword={SECRET}", f"password=\\u{SECRET}", f"{MIN_ISR}=0"])
def test_errors_give_the_line_and_no_value(text):
    with pytest.raises(UsageError, match="server:2") as caught:
        config.parse_properties(f"#\n{text}", "server", (MIN_ISR,))[MIN_ISR].integer()
    assert SECRET[:4] not in "".join(traceback.format_exception(caught.value))


@pytest.mark.parametrize(("encoding", "value"), [("latin-1", "/d\xe4ta"), ("utf-8", "/d\xc3\xa4ta")])
def test_each_byte_is_one_character_as_for_kafka(tmp_path, encoding, value):
    (tmp_path / "server").write_text("log.dirs=/däta", encoding=encoding)
    assert read_properties(tmp_path / "server", ("log.dirs",))["log.dirs"].text == value


def test_a_comment_after_a_lone_backslash_hides_nothing():
    assert config.parse_properties(f"\\\n# a \\\n{MIN_ISR}=2", "server", (MIN_ISR,))[MIN_ISR].where.line == 3


def test_precedence_and_synonyms():
    synonym = {"log.cleanup.policy": Setting("log.cleanup.policy", "delete, compact")}
    own = {CLEANUP_POLICY: Setting(CLEANUP_POLICY, "compact,delete")}
    levels = {"topic": own, "node": synonym, "cluster": synonym, "static": synonym}
    for level in (Level.TOPIC, Level.NODE, Level.CLUSTER, Level.STATIC):
        found = config.resolve(CLEANUP_POLICY, **levels)
        assert (found.level, found.choices(("compact", "delete"))) == (level, {"compact", "delete"})
        del levels[level.name.lower()]
    assert config.resolve(CLEANUP_POLICY, topic=synonym, static=own) is None


@pytest.mark.parametrize(("text", "encoding"), [(f"{MIN_ISR}=2", "utf-8-sig"), (f"#\n{MIN_ISR}=2", "utf-16")])
def test_a_byte_order_mark_that_hides_a_setting_is_refused(tmp_path, text, encoding):
    (tmp_path / "server").write_text(text, encoding=encoding)
    for read in (read_static, lambda file: read_properties(file, (MIN_ISR,))):
        with pytest.raises(UsageError, match="server:1"):
            read(tmp_path / "server")


def test_disk_warns_of_a_line_that_kafka_ignores(tmp_path):
    (tmp_path / "server").write_text(f"# saved with a mark\nnode.id=1\n{MIN_ISR.upper()}=2", encoding="utf-8-sig")
    found = read_static(tmp_path / "server")
    assert (found.settings, [each.split(": ")[0][-8:] for each in found.warnings]) == ({}, ["server:3"])
