"""Follow a page of the manual from top to bottom, in an empty directory. A comment above a block says what to do:

    <!-- file NAME -->        write the block to NAME
    <!-- edit NAME -->        in NAME, replace the - lines of a diff block with its + lines
    <!-- exit 1 -->           run the `$ tidegauge` command of a console block; compare exit code and output
    <!-- not run: needs … --> skip the block

In an `sh` block without a comment, each line is a `tidegauge` command that exits with 0, or as `# exit N` says.
A command with `--watch` is run once without that flag, and again for each later console block that has no command.
In output, a line with only … stands for any lines. `make accept` rewrites output that is shown in full.
"""

from __future__ import annotations

import re
import shlex
from pathlib import Path
from typing import Final

import pytest
from command_line import elsewhere, tidegauge
from pages import FENCED, Example, stable

STEP: Final = re.compile(
    r"^<!-- (?:file (?P<file>\S+)|edit (?P<edited>\S+)|(?:not run: alone; )?exit (?P<code>\d)) -->\n"
    r"```\w+\n(?:\$ tidegauge (?P<command>[^\n]*)\n)?"
    r"(?P<text>.*?)^```\n"
    r"|(?<!-->\n)^```sh\n(?P<script>.*?)^```\n",
    re.DOTALL | re.MULTILINE,
)


def at_a_desk(folder: Path, cache: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """In a folder of its own, with a screen as wide as the pages."""
    elsewhere(folder, cache, monkeypatch)
    monkeypatch.setenv("COLUMNS", "100")


def do(page: Path, accept: bool) -> None:
    """Do the exercise; fails the test if the page shows anything else. `accept` writes what is shown today first."""
    watched: list[str] = []
    today = STEP.sub(lambda step: _done(step, watched), page.read_text(encoding="utf-8"))
    if accept:
        page.write_text(today, encoding="utf-8")
    assert today == page.read_text(encoding="utf-8"), "make accept, then read the difference"


def unmarked(text: str) -> list[str]:
    """The commands in a page's blocks that are neither run nor marked with what they need."""
    rest = re.sub(r"(?ms)^<!-- not run: [^\n]+ -->\n```.*?^```$", "", STEP.sub("", text))
    return re.findall(r"(?m)^(?:\$ )?(?:tidegauge|make) .*", "\n".join(FENCED.findall(rest)))


def _done(step: re.Match[str], watched: list[str]) -> str:
    """The step as it would have to be shown today; abridged output is left as it is, if it fits."""
    if step["script"]:
        for line in step["script"].splitlines():
            name, *arguments = shlex.split(line, comments=True)
            assert name == "tidegauge", f"mark the block with what it needs: {line}"
            ended = tidegauge(*arguments)
            assert ended.code == int(line.partition("# exit ")[2][:1] or 0), f"{line}\n{ended.out}{ended.err}"
        return step[0]
    if step["edited"]:
        old, new = ("".join(re.findall(rf"(?m)^[ {sign}](.*\n)", step["text"])) for sign in "-+")
        text = Path(step["edited"]).read_text(encoding="utf-8")
        assert text.count(old) == 1, old
        Path(step["edited"]).write_text(text.replace(old, new), encoding="utf-8")
        return step[0]
    if step["file"]:
        Path(step["file"]).write_text(step["text"], encoding="utf-8")
        return step[0]
    arguments = shlex.split(step["command"] or "") or watched
    if "--watch" in arguments:
        arguments.remove("--watch")
        watched[:] = arguments
    ended = tidegauge(*arguments)
    assert ended.code == int(step["code"]), ended.err
    printed = ended.out or ended.err  # not the progress lines of a long search
    example = Example((), step["text"], ended.code)
    if example.is_abridged or example.matches(printed):
        assert example.matches(printed), stable(printed)
        return step[0]
    start, end = step.start("text") - step.start(), step.end("text") - step.start()
    return f"{step[0][:start]}{printed}{step[0][end:]}"
