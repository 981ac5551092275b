"""An unbounded search that cannot end in `holds` says so first."""

from click.testing import CliRunner

from tidegauge.checker.cli.check import command as check_command

SPEC = """title = "Mine"
variant = "brokers/kip-320"
invariants = ["NoAcknowledgedLoss"]
[features]
commit_allowed = "own.py:ours"
[bounds]
replicas = 2
log_size = 1
records = 1
"""


def test_an_unbounded_search_says_first_that_it_cannot_hold(tmp_path, monkeypatch):
    (tmp_path / "own.py").write_text("def ours(state, leader, min_insync):\n    return True\n", encoding="utf-8")
    (tmp_path / "spec.toml").write_text(SPEC, encoding="utf-8")
    monkeypatch.setattr("tidegauge.checker.cli.check._analysed", lambda *_: 1 / 0)
    arguments = [str(tmp_path / "spec.toml"), "--epochs", "unbounded"]
    result = CliRunner().invoke(check_command, arguments, prog_name="check")
    assert isinstance(result.exception, ZeroDivisionError), result.output
    assert "certify --all-sizes" in result.output
