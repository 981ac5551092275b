"""Source locations depend on where tidegauge and Python are installed, not on what folders are called."""

from __future__ import annotations

import cProfile
import os
from pathlib import Path
from typing import Any

import pytest

from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.language import Range, action, protocol
from tidegauge.model.language.staging.source_location import returned_at
from tidegauge.model.study.roles import leader


def test_a_file_of_ours_reads_the_same_on_every_machine() -> None:
    assert SourceLocation(leader.__file__, 29).portable == "model/study/roles/leader.py:29"


@pytest.mark.parametrize("folder", ["model", "checker", "tests", "mine"])
def test_a_users_file_goes_by_its_name_wherever_it_is(tmp_path: Path, folder: str) -> None:
    assert SourceLocation(str(tmp_path / folder / "rules.py"), 3).portable == "rules.py:3"


@pytest.mark.parametrize(
    ("folder", "is_theirs"),
    [
        (Path("site-packages/model/language"), True),
        (Path(os.__file__).parent / "site-packages/theirs", True),
        (Path(os.__file__).parent / "json", False),
    ],
)
def test_an_error_is_reported_at_the_innermost_line_of_the_author(folder: Path, is_theirs: bool) -> None:
    """Not in the standard library, unless what is installed lies there."""
    namespace: dict[str, Any] = {}
    exec(compile("def helper():\n    return 1 / 0", str(folder / "helper.py"), "exec"), namespace)

    @action
    def act(state: Any) -> None:
        state.number = namespace["helper"]()

    with pytest.raises(ModelError, match="ZeroDivisionError") as raised:
        protocol("wrong", variables={"number": Range(0, 1)}, actions=[act])
    assert raised.value.where is not None
    assert Path(raised.value.where.file).name == ("helper.py" if is_theirs else Path(__file__).name)


def test_a_return_is_located_under_a_profiler():
    def constant():
        return True

    assert cProfile.Profile().runcall(returned_at, constant, constant).file == __file__
