"""Tiny protocols (see `tiny_protocols`) for the proof for all sizes. The domain `Slot` has `size` values."""

from pathlib import Path
from unittest import mock

from tiny_protocols import distances, source

from tidegauge.checker.core.prove.all_sizes.finite import EncodingPair
from tidegauge.checker.core.prove.all_sizes.system import System
from tidegauge.checker.decide.proofs import all_sizes as all_sizes
from tidegauge.checker.options import Options
from tidegauge.checker.spec import load_spec
from tidegauge.model.errors import ModelError, ModelFault
from tidegauge.model.language.symbolic import Form, bound

ERROR = "a model error"
#: Statements that do not fit on one line.
_HELPERS = """
from tidegauge.model.language.staging.conditional import only_if
from tidegauge.model.language.values.sizeless import in_turn
def for_each(keys, do):
    for key in in_turn(keys):
        do(key)
def when(condition, do):
    with only_if(condition):
        do()
"""


def _source(text):
    # The helpers follow the `import *`, which would replace `when`.
    with_helpers = source(text).replace("import *\n", f"import *{_HELPERS}", 1)
    return with_helpers.replace("(top=1):", "(log_size=3):\n    size, Slot = log_size, Range(0, log_size - 1)")


def _form(_name, *, variables, initial, actions, invariants, lemmas, **_):
    return Form(variables, initial, actions, [*invariants, *lemmas], {}, {})


def staged(text, size=None):
    """Symbolically, unless a size is given."""
    names = {}
    exec(compile(_source(text), "own.py", "exec"), names)
    if size is None:
        names["protocol"] = _form
    return names["tiny"](size or bound("log_size", 1))


def searched(text, size):
    """What a plain search violates at one size: the names of invariants, or `ERROR`."""
    try:
        return set(distances(staged(text, size)))
    except (ModelError, ModelFault):
        return {ERROR}


def audited(text, size, theirs=None):
    """Compares the symbolic staging of a text with the ordinary one of the same, or of another."""
    form, ordinary = staged(text), staged(theirs or text, size)
    finite = EncodingPair(System(form), ordinary, {"log_size": size})
    finite.require_same_steps()
    for ours, each in zip(form.functions, ordinary.invariants, strict=False):
        finite.require_same_claim(each.name, None, finite.system.formula_of(form.predicate(ours)), each.expr)
    return finite


def certified(text, symbolic=None, diagnose=False, **options):
    """The whole proof, in the working directory. Only the Kafka model has a symbolic form, so one is supplied."""
    file = Path(f"own{len(list(Path().glob('own*.py')))}.py")
    file.write_text(_source(text), encoding="utf-8")
    form = staged(symbolic or text)
    names = [each.name for each in form.functions if each.role.value == "@invariant" and each.name != "Unselected"]
    spec = file.with_suffix(".toml")
    selected = f"invariants = {names}\n" + 'progress = ["Live"]' * ("always_reachable live" in text)
    spec.write_text(f'title = "t"\nprotocol = "{file}:tiny"\n{selected}\n', encoding="utf-8")
    with mock.patch("tidegauge.checker.decide.sizes.proof_setup.symbolic_form", return_value=(form, {"log_size": 1})):
        return all_sizes.certify_all_sizes(load_spec(spec), Options(**{"cache": False} | options), diagnose=diagnose)
