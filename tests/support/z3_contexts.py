"""Shows that a proof frees z3's memory without help from the cyclic collector, which the command seldom runs."""

import gc
import weakref
from contextlib import contextmanager
from unittest import mock

import z3


@contextmanager
def assert_contexts_are_freed():
    contexts = []
    initialise = z3.Context.__init__

    def initialise_and_record(context):
        initialise(context)
        contexts.append(weakref.ref(context))

    z3.main_ctx()  # z3's default context lives as long as the process
    gc.disable()
    try:
        with mock.patch.object(z3.Context, "__init__", initialise_and_record):
            yield
        assert contexts
        assert [context for context in contexts if context() is not None] == []
    finally:
        gc.enable()
