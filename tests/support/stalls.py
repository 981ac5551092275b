"""Small designs for the tests of Recoverability."""

from pathlib import Path
from textwrap import dedent, indent

from unjudged import check

from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec

NAME = "Recoverability"
TINY = {"replicas": 2, "log_size": 1, "records": 1, "epochs": 2, "crashes": 1, "losses": 1, "min_insync": 1}
_HEAD = "from tidegauge.model.kafka import *\nfrom tidegauge.model.language import *\n\n\ndef install(model):\n"

#: A crashed broker may not rejoin.
BARRED = """
model.replica_variables(barred=Bool())
model.on("crash", lambda state, replica: setattr(state.replicas[replica], "barred", True))
model.before("propose_expansion", lambda state, leader, follower: require(~state.replicas[follower].barred))
"""
#: Stalls only while a broker stays down.
WAITS_FOR_ALL = 'model.override("commitment.waits_for", lambda state, leader: full_set(model.replica))'


def pardon(mark="@action", also="pass"):
    return f"""{BARRED}
{mark}
def pardon(state, replica: Replica):
    require(state.replicas[replica].barred)
    state.replicas[replica].barred = False
    {also}
model.add(pardon)
"""


def design(code="", variant="kraft/kafka-3", top=f'progress = ["{NAME}"]', tables="", **bounds):
    """Writes mine.toml, and `code` as the body of `install`."""
    Path("mine.py").write_text(_HEAD + indent(dedent(code), "    ") + "\n", encoding="utf-8")
    sizes = "\n".join(f"{name} = {value}" for name, value in (TINY | bounds).items() if value is not None)
    own = 'mechanisms = ["mine.py"]' * bool(code)
    text = f'title = "Mine"\nvariant = "{variant}"\nmethod = "auto"\n{own}\n{top}\n[bounds]\n{sizes}\n{tables}\n'
    Path("mine.toml").write_text(text, encoding="utf-8")
    return load_spec("mine.toml")


def recovery(spec, **options):
    return check(spec, Options(workers=1, **options)).invariants[-1]
