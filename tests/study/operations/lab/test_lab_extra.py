"""kafka-python is an extra, which only a run of `lab` needs."""

from command_line import driven

WITHOUT_CLIENT = "sys.modules['kafka'] = None"


def test_a_run_says_what_to_install():
    ended = driven(WITHOUT_CLIENT, "lab", "run", "disabled-elr")
    assert ended.code == 3
    assert ".[lab]" in ended.err


def test_the_help_needs_no_client():
    assert driven(WITHOUT_CLIENT, "lab", "run", "--help").code == 0
