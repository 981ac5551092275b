"""Which old names warn. One whose only successor is private does not, since there is nothing to use instead."""

from __future__ import annotations

from tidegauge.compat._names import DOCUMENTED


def public(module: str) -> str:
    """The name under which users import one of today's modules."""
    is_adapter = module.startswith(("tidegauge.compat._kafka", "tidegauge.compat._first"))
    return "tidegauge.model.kafka.deprecated" if is_adapter else module


def is_documented(module: str, name: str = "") -> bool:
    short = f"{module}.{name}.".removeprefix("tidegauge.model.kafka.")
    return any(short.startswith(f"{old}.") for old in DOCUMENTED)


def warning(module: str, name: str, home: str, new_name: str) -> str | None:
    """For a name that `module` had, and that `home` has today."""
    home = public(home)
    is_private = "._" in home and (module.startswith("tidegauge.") or ".compat." in home)
    if (home, new_name) == (module, name) or is_private or is_documented(module, name):
        return None
    return f"{module}.{name} is deprecated; use {home}.{new_name}"
