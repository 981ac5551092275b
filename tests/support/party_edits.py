"""Edits that declare actors and time in a typed machine, and what a new project makes of them."""

from textwrap import dedent

from typed_edits import after, field, project

from tidegauge.checker.spec import load_spec

TINY = "bounds = { replicas = 2, log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
THREE = "bounds = { log_size = 1, records = 1, epochs = 2, crashes = 1, losses = 1 }"
NUMBERS = "a: Offset", "b: Offset", "c: Offset"
IMPORTS = after("    Struct,", "Actor,", "Time,")


def classes(text):
    return "class State(", f"{dedent(text)}\n\nclass State("


def actor(name, hint=None):
    """The class has the fields `a`, `b` and `c`. Its field of `State` has its name in lower case."""
    body = "\n    ".join((f"class {name}(Actor):", *NUMBERS))
    return *classes(body), *field("State", f"{name.lower()}: {hint or name}")


#: Each party has the numbers `a`, `b` and `c`, and `seen` is history.
PARTIES = (
    *IMPORTS,
    *field("Broker", *NUMBERS),
    *field("Controller", *NUMBERS),
    *field("State", "seen: Offset"),
    *actor("Store"),
    *actor("Client"),
)


def load(edits, bounds=THREE, machine="small"):
    return load_spec(project(machine, edits, bounds))
