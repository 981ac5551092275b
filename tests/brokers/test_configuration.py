"""Kafka's properties files, synonyms and precedence."""

import traceback

import pytest

from tidegauge.checker.brokers import configuration as config
from tidegauge.checker.brokers.configuration import CLEANUP_POLICY, MIN_ISR, UNCLEAN_ELECTION, Level, Setting
from tidegauge.model.errors import UsageError

SECRET = "hunter2"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "latin-1"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"])
def test_java_syntax_in_any_encoding(tmp_path, encoding, newline):
    text = f"{UNCLEAN_ELECTION} : \\\n  True \n! café\n{MIN_ISR}=1\nssl.key.password={SECRET}\n{MIN_ISR} 2"
    (tmp_path / "server").write_text(text, encoding=encoding, newline=newline)
    found = config.read_properties(tmp_path / "server", (MIN_ISR, UNCLEAN_ELECTION))
    assert set(found) == {MIN_ISR, UNCLEAN_ELECTION}
    assert found[UNCLEAN_ELECTION].boolean()
    assert (found[MIN_ISR].integer(), found[MIN_ISR].where.line) == (2, 6)


@pytest.mark.parametrize("text", [f"{MIN_ISR}=2\\\npassword={SECRET}", f"password=\\u{SECRET}", f"{MIN_ISR}=0"])
def test_errors_give_the_line_and_no_value(text):
    with pytest.raises(UsageError, match="server:2") as caught:
        config.parse_properties(f"#\n{text}", "server", (MIN_ISR,))[MIN_ISR].integer()
    assert SECRET[:4] not in "".join(traceback.format_exception(caught.value))


def test_precedence_and_synonyms():
    synonym = {"log.cleanup.policy": Setting("log.cleanup.policy", "delete, compact")}
    own = {CLEANUP_POLICY: Setting(CLEANUP_POLICY, "compact,delete")}
    levels = {"topic": own, "node": synonym, "cluster": synonym, "static": synonym}
    for level in (Level.TOPIC, Level.NODE, Level.CLUSTER, Level.STATIC):
        found = config.resolve(CLEANUP_POLICY, **levels)
        assert (found.level, found.choices(("compact", "delete"))) == (level, {"compact", "delete"})
        del levels[level.name.lower()]
    assert config.resolve(CLEANUP_POLICY, topic=synonym, static=own) is None
