"""The page for a design review, which `gate --report` writes as HTML and `--summary` as Markdown."""

import hashlib
import json
import re
import shlex
from html.parser import HTMLParser
from pathlib import Path

import pytest
from command_line import own_cache, schema, tidegauge
from gate_specs import written
from markdown_it import MarkdownIt

from tidegauge.checker.base.cache import version_of
from tidegauge.checker.cli import emit
from tidegauge.checker.core.result.finding_kinds import Requirement
from tidegauge.checker.core.result.requirements import RequirementRow, Status
from tidegauge.checker.report.gate_pages.questions import describe_scope
from tidegauge.checker.report.layouts.markdown import escaped
from tidegauge.model.errors import OutputError

pytestmark = pytest.mark.usefixtures("elsewhere")

MARKUP = "</script></pre><script>x()</script> <img src=x> **bold** [link](x) | ``` `code` ~~gone~~"
DESIGN = f'''
from tidegauge.model.plain import Struct, action, invariant, protocol, require


class State(Struct):
    on: bool
    broken: bool


# comment {MARKUP}
NOTE = """
```
<img src=x>
"""


@action
def start(state: State) -> None:
    require(not state.on)
    state.on = True


@action
def stop(state: State) -> None:
    state.on = False
    state.broken = False


@invariant
def intact(state: State) -> bool:
    """docstring {MARKUP}"""
    return not state.broken


lamp = protocol("lamp", variables=State, actions=[start, stop], invariants=[intact])
'''
SPEC = f'title = "title {MARKUP}"\nprotocol = "design.py"\n[scenarios.starts]\nsteps = ["start()"]\n'
BROKEN = DESIGN.replace("state.broken = False", "state.broken = state.on or True")


class Page(HTMLParser):
    """What a browser makes of a page: its elements, and its text outside style sheets and pictures."""

    def __init__(self, html):
        super().__init__()
        self.tags = []
        self.links = []
        self.text = ""
        self._hidden = 0
        self.feed(html)

    def handle_starttag(self, tag, attributes):
        self.tags.append(tag)
        if tag == "a":
            self.links.append(dict(attributes)["href"])
        self._hidden += tag in ("style", "svg")

    def handle_endtag(self, tag):
        self._hidden -= tag in ("style", "svg")

    def handle_data(self, data):
        if not self._hidden:
            self.text += data


def review(project, *flags, code=0):
    """Run the gate, and return the project's page and the rendered summary."""
    ended = tidegauge("gate", project, "--report", "report", "--summary", "s.md", "--json", "g.json", *flags)
    assert ended.code == code, ended.out + ended.err
    assert f"report/{project}.html" in ended.out
    summary = MarkdownIt("commonmark").enable(["table", "strikethrough"]).render(Path("s.md").read_text("utf-8"))
    return Page(Path(f"report/{project}.html").read_text("utf-8")), Page(summary)


def write_lamp(design=DESIGN):
    written("lamp/design.py", design)
    written("lamp/design.toml", SPEC)


@pytest.mark.parametrize("status", Status)
def test_only_a_requirement_that_is_met_is_called_proved(status):
    row = RequirementRow(Requirement.RULES, status, "at all sizes", "The comparison of steps is a proof.")
    assert (row.note in describe_scope(row)) == row.is_met
    assert describe_scope(row).startswith("Checked") == (status is Status.SHOWN)


def test_dollar_signs_are_escaped_since_github_reads_them_as_a_formula():
    assert escaped("$x$") == r"\$x\$"


@pytest.mark.slow
@pytest.mark.parametrize(("design", "code"), [(DESIGN, 0), (BROKEN, 1)], ids=["pass", "failure"])
def test_a_docstring_a_comment_and_a_title_stay_text(design, code):
    write_lamp(design)
    for page in review("lamp", code=code):
        assert not {"script", "img", "em", "s"} & {*page.tags}
        assert all(address.startswith("#section-") or Path("report", address).is_file() for address in page.links)
        # Each of these two is shown by itself, and again in its file.
        assert page.text.count(f"title {MARKUP}") >= 2
        assert page.text.count(f"docstring {MARKUP}") >= 2
        assert all(
            f"{number}  {line}".rstrip() in page.text for number, line in enumerate(design.splitlines(), start=1)
        )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("design", "flags", "code", "status", "pictures"),
    [
        (DESIGN, (), 0, "PASSED", 1),
        (BROKEN, (), 1, "FAILED", 2),
        (DESIGN, ("--max-states", "1"), 3, "INCONCLUSIVE", 1),
        ("x = (", (), 2, "ERROR", 0),
    ],
    ids=["pass", "failure", "inconclusive", "error"],
)
def test_every_result_has_a_page_whose_command_repeats_it(design, flags, code, status, pictures, tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    write_lamp(design)
    page, summary = review("lamp", *flags, code=code)
    assert f"lamp: {status}" in page.text
    assert f"lamp: {status}" in summary.text
    assert page.tags.count("svg") == pictures
    (command,) = (line for line in page.text.splitlines() if line.startswith("tidegauge gate"))
    monkeypatch.chdir("lamp")
    assert tidegauge(*shlex.split(command)[1:]).code == code


@pytest.mark.slow
def test_the_version_and_the_digest_identify_what_was_checked():
    write_lamp()
    pages = review("lamp")
    sums = [
        f"{hashlib.sha256(path.read_bytes()).hexdigest()}  {path.name}\n" for path in sorted(Path("lamp").glob("d*"))
    ]
    digest = hashlib.sha256("".join(sums).encode()).hexdigest()
    document = json.loads(Path("g.json").read_bytes())
    schema("result").validate(document)
    assert document["version"] == version_of("tidegauge")
    assert document["specs"][0]["digest"] == digest
    assert document["specs"][0]["spec"] == "lamp/design"
    for page in pages:
        assert digest in page.text
        assert document["version"] in page.text


@pytest.mark.slow
def test_a_project_called_index_keeps_the_index():
    written("index/design.py", DESIGN)
    written("index/design.toml", SPEC)
    assert tidegauge("gate", "index", "--report", "report").code == 0
    assert 'href="index-2.html"' in Path("report/index.html").read_text("utf-8")


@pytest.mark.slow
def test_a_machine_shows_its_edit_and_only_its_own_mutants_also_from_a_stored_pass(tmp_path, monkeypatch):
    own_cache(tmp_path, monkeypatch)
    tidegauge("new", "joins")
    machine = Path("joins/machine.py")
    old, new = ">= max(own.high_watermark, own.epoch_start))", f">= len(own.log))  # {MARKUP}"
    machine.write_text(machine.read_text("utf-8").replace(old, new), "utf-8")
    keys = 'protocol = "machine.py"\nmethod = "quick"\ninvariants = ["Durability"]\nrestricts = ["propose_expansion"]\n'
    written("joins/machine.toml", keys)
    mutation = json.loads(tidegauge("mutate", "joins", "--json", "-").out)
    change = mutation["mutants"][0]["description"]
    for page in review("joins"):
        assert old in page.text
        assert new in page.text
        assert "def propose_expansion" in page.text
        assert "def become_leader" not in page.text
        assert "blocks propose_expansion" in page.text
        assert change.replace("`", "") in page.text.replace("`", "")
        assert "if recovery" not in page.text.lower()
    first_page = Path("report/joins.html").read_bytes()
    review("joins")
    assert json.loads(Path("g.json").read_bytes())["specs"][0]["cached"]
    assert Path("report/joins.html").read_bytes() == first_page
    machine.write_text(machine.read_text("utf-8") + "# a comment\n", "utf-8")
    for page in review("joins"):
        assert change.replace("`", "") not in page.text.replace("`", "")
        assert "mutate" in page.text


@pytest.mark.slow
def test_headings_name_the_folder_while_files_keep_the_specs_name(monkeypatch):
    write_lamp(BROKEN)
    monkeypatch.chdir("lamp")
    assert tidegauge("check", ".").out.startswith("lamp:")
    assert Path("tidegauge-out/design-Intact.json").exists()
    for command in (("gate", "."), ("export", ".", "--format=dot", "-o-"), ("export", ".", "--format=mermaid", "-o-")):
        assert re.search(r"(failed  |violated in )lamp\b", tidegauge(*command).out)


@pytest.mark.slow
def test_a_pass_names_the_properties_that_were_left_out():
    second = "@invariant\ndef is_a_lamp(state: State) -> bool:\n    return not (state.broken and state.on)\n\n\nlamp ="
    write_lamp(DESIGN.replace("lamp =", second).replace("[intact]", "[intact, is_a_lamp]"))
    for page in review("lamp", "--invariant", "IsALamp"):
        assert re.search(r"Intact\s*docstring .*\s*not checked", page.text)
        assert "ran with --invariant" in page.text


@pytest.mark.slow
def test_a_pass_by_an_update_says_so_since_the_quoted_spec_fails():
    write_lamp(BROKEN)
    written("lamp/design.toml", f'{SPEC}[expect]\nIntact = "holds"\n')
    for page in review("lamp", "--update", "--yes"):
        assert "ran with --update" in page.text
        assert "tidegauge gate design.toml --update --yes" in page.text


def write_small_machine(keys, *edits):
    tidegauge("new", "mine")
    text = Path("mine/machine.py").read_text("utf-8")
    for old, new in edits:
        assert text.count(old) == 1
        text = text.replace(old, new)
    written("mine/machine.py", text)
    bounds = "[bounds]\nlog_size = 1\nrecords = 1\nepochs = 2\ncrashes = 1\nlosses = 1\n"
    written("mine/machine.toml", f'protocol = "machine.py"\nprogress = []\n{keys}\n{bounds}')


REPORTING = """@action(by=Broker)
def report(state: State, replica: Replica) -> None:
    state.replicas[replica].has_reported = True
    state.quorum.has_report = True


@invariant
def reports_arrive(state: State) -> bool:
    return state.quorum.has_report or not any(own.has_reported for own in state.replicas.values())


actions = [
    report,
"""


@pytest.mark.slow
def test_a_design_that_fails_by_a_lost_request_shows_the_lost_line_and_no_mutants():
    write_small_machine(
        "",
        ("    proposal: Proposal\n", "    proposal: Proposal\n    has_reported: bool\n"),
        ("    fenced: set[Replica]", "    has_report: bool\n    fenced: set[Replica]"),
        ("actions = [\n", REPORTING),
        ("[durability, agreement]", "[durability, agreement, reports_arrive]"),
    )
    assert tidegauge("mutate", "mine").code == 0  # its searches lose no request
    for page in review("mine", code=1):
        assert re.search(r"lost \d+: state.quorum.has_report = True", page.text)
        assert "mutate has made" not in page.text


CALLING = """@action(by=Controller)
async def ping(state: State, replica: Replica) -> None:
    await answer(state, replica)


@handler(by=Broker)
async def answer(state: State, replica: Replica) -> None:
    require(state.replicas[replica].up)


actions = [
    ping,
"""


@pytest.mark.slow
def test_the_page_has_the_written_name_of_an_action_and_a_shortcut_in_words():
    write_small_machine("", ("    action,\n", "    action,\n    handler,\n"), ("actions = [\n", CALLING))
    keys = 'protocol = "machine.py"\nprogress = []\nrestricts = ["shortcut:kept-high-watermark"]\n'
    written("mine/machine.toml", keys)
    for page in review("mine"):
        assert re.search(r"For .*\bping\b.*, the comparison is only a test", page.text)
        assert "__await" not in page.text
        assert re.search(r"Recoverability\s*not checked", page.text)
        assert "write each high watermark to disk" in page.text


@pytest.mark.slow
def test_a_spec_that_extends_an_example_shows_its_code_but_no_path_of_the_installation():
    written("lock/design.toml", 'extends = "examples/lock-service"\n')
    for page in review("lock"):
        assert "sha256sum design.toml |" in page.text
        assert "def grants_in_order" in page.text
        assert "../" not in page.text


@pytest.mark.slow
@pytest.mark.parametrize("part", ["folder" * 15, "é" * 45], ids=["ascii", "two-bytes"])
def test_projects_with_long_paths_each_get_a_page(part):
    for top in ("first", "second"):
        written(f"{top}/{part}/{part}/{part}/design.py", DESIGN)
        written(f"{top}/{part}/{part}/{part}/design.toml", SPEC)
    assert tidegauge("gate", ".", "--workers=1", "--report", "report").code == 0
    pages = {path.name for path in Path("report").iterdir()} - {"index.html"}
    assert len(pages) == 2


@pytest.mark.slow
def test_a_gate_that_cannot_write_its_report_leaves_no_earlier_page(monkeypatch):
    def fail(*_):
        raise OutputError("the disk is full")

    write_lamp()
    review("lamp", "--workers=1")
    write_lamp(BROKEN)
    monkeypatch.setattr(emit, "write_report", fail)
    assert tidegauge("gate", "lamp", "--workers=1", "--report", "report").code == 2
    assert [path.name for path in Path("report").iterdir()] == ["index.html"]
    assert "PASSED" not in Path("report/index.html").read_text("utf-8")


def test_a_gate_replaces_its_own_pages_and_keeps_those_of_other_designs():
    write_lamp(BROKEN)
    written("other/design.py", BROKEN)
    written("other/design.toml", SPEC)
    assert tidegauge("gate", "lamp", "other", "--workers=1", "--report", "report").code == 1
    other_pages = {path.name: path.read_bytes() for path in Path("report").glob("other*")}
    write_lamp()
    page, _ = review("lamp", "--workers=1")
    assert "lamp: PASSED" in page.text
    assert len(other_pages) == 2
    assert {path.name for path in Path("report").iterdir()} == {"index.html", "lamp.html", *other_pages}
    assert other_pages == {name: Path("report", name).read_bytes() for name in other_pages}
    assert {*Page(Path("report/index.html").read_text("utf-8")).links} == {"lamp.html", *other_pages}


@pytest.mark.slow
def test_a_gate_that_writes_no_report_removes_only_its_own_pass(monkeypatch):
    def fail(*_):
        raise OutputError("the disk is full")

    write_lamp()
    written("other/design.py", DESIGN)
    written("other/design.toml", SPEC)
    assert tidegauge("gate", "lamp", "other", "--workers=1", "--report", "report").code == 0
    with monkeypatch.context() as patch:
        patch.setattr(emit, "write_report", fail)
        assert tidegauge("gate", "lamp", "--workers=1", "--report", "report").code == 2
    assert {path.name for path in Path("report").iterdir()} == {"index.html", "other.html"}
    assert "PASSED" not in Path("report/index.html").read_text("utf-8")
    review("lamp", "--workers=1")


@pytest.mark.slow
@pytest.mark.parametrize(("condition", "code"), [("state.on and True", 0), ("state.broken or False", 1)])
def test_a_scenario_shows_what_it_requires_and_comes_first_if_it_fails(condition, code):
    write_lamp()
    written("lamp/design.toml", f'{SPEC}then = "{condition}"\nrefused = ["start( )"]\n')
    for page in review("lamp", "--workers=1", code=code):
        before_spec = page.text.partition("[scenarios.starts]")[0]
        assert "start( )" in before_spec
        assert (before_spec.index(condition) < before_spec.index("Meaning")) == bool(code)


@pytest.mark.parametrize("width", [1280, 390])
def test_a_failed_page_begins_with_the_false_condition_and_its_picture(browser, width):
    write_lamp(BROKEN.replace(MARKUP, ""))
    written("lamp/design.toml", 'protocol = "design.py"\n')
    assert tidegauge("gate", "lamp", "--workers=1", "--report", "report").code == 1
    browser.look(width, height=800)
    browser.open(Path("report/lamp.html"))
    texts = browser.value("[...document.querySelectorAll('p:has(~ figure)')].map((each) => each.innerText)")
    (condition,) = (text for text in texts if "not state.broken" in text)
    assert re.search(r"broken is (yes|True)", condition)
    assert "`" not in condition
    assert browser.value("document.querySelector('svg').getBoundingClientRect().top") < 700
    assert browser.text("tr:has(.surprise) th") == "Intact"
    links = "[...document.querySelectorAll('[aria-label=Sections] a')]"
    targets = browser.value(f"{links}.map((link) => document.querySelector(link.hash).innerText)")
    assert targets == browser.value("[...document.querySelectorAll('h2')].map((heading) => heading.innerText)")
    overflowing = "[...document.querySelectorAll('html, .text')].filter((e) => e.scrollWidth > e.clientWidth)"
    assert browser.value(f"{overflowing}.length") == 0


def test_a_gate_leaves_a_folder_that_is_no_report_as_it_is():
    write_lamp()
    assert tidegauge("gate", "lamp", "--report", "lamp").code == 2
    assert {path.name for path in Path("lamp").iterdir()} == {"design.py", "design.toml"}


@pytest.mark.slow
def test_a_finding_in_a_shipped_spec_has_no_path_of_the_installation():
    written("lock/design.toml", 'extends = "examples/lock-service"\n')
    (spec,) = json.loads(tidegauge("gate", "lock", "--workers=1", "--json", "-").out)["specs"]
    files = {finding["file"] for finding in spec["findings"]}
    assert files - {"lock/design.toml"} == {"specs/examples/lock-service.toml"}
