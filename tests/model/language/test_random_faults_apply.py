"""Each fault that `test_plain_random.py` plants still fits the source. That file tests only one shard's faults."""

import inspect
import runpy
import textwrap
from functools import reduce
from importlib import import_module
from pathlib import Path


def list_planted_faults():
    test = runpy.run_path(str(Path(__file__).with_name("test_plain_random.py")))["test_a_planted_fault_is_found"]
    (faults,) = (mark.args[1] for mark in test.pytestmark if mark.name == "parametrize")
    return faults


def read_source(name):
    module, *path = name.split(".")
    function = reduce(getattr, path, import_module(f"tidegauge.model.language.plain.{module}"))
    return textwrap.dedent(inspect.getsource(function))


def test_the_text_of_each_planted_fault_occurs_once_in_its_function():
    faults = list_planted_faults()
    assert faults
    assert [(name, old) for name, old, _ in faults if read_source(name).count(old) != 1] == []
