"""HTML and source code from templates, named by their paths in `checker`. The only importer of jinja2.

Whatever fills an HTML template is text: it is escaped, and invisible characters are spelled out.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
from functools import cache
from importlib.resources import files
from typing import TYPE_CHECKING, Any, Final
from urllib.parse import quote

from tidegauge.checker.base.citations import pieces
from tidegauge.checker.base.text import printable

if TYPE_CHECKING:
    from jinja2 import Environment

PACKAGE: Final = "tidegauge.checker"


def filled(template: str, **values: Any) -> str:
    """Render a template, such as `commands/export/page.html`. The same values always give the same text."""
    return _build_environment().get_template(template).render(values)


def render_source(template: str, **values: Any) -> str:
    """Render a template of source code. It must escape its values itself, since each language has other rules."""
    environment = _build_environment().overlay(autoescape=False, finalize=None, lstrip_blocks=True)
    return environment.get_template(template).render(values, printable=printable, to_json=json.dumps)


@cache
def _build_environment() -> Environment:
    """Set up jinja. In a template, `file(name)` reads a style sheet or script, and `pieces` splits text at its
    links.
    """
    from jinja2 import Environment, PackageLoader, StrictUndefined

    environment = Environment(
        loader=PackageLoader(PACKAGE, ""),
        autoescape=True,
        finalize=visible,
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )
    environment.globals["file"] = _read_asset
    environment.filters |= {
        "sha256": _hash_for_csp,
        "urlencode": lambda path: quote(path, errors="surrogateescape"),  # a file's name need not be valid UTF-8
        "words": _split_camel_case,
        "pieces": lambda text: list(pieces(text)),
    }
    environment.policies["json.dumps_function"] = _dump_json
    return environment


def visible(value: Any) -> Any:
    """Spell out the invisible characters in every string of a nested value, except in strings marked as HTML."""
    match value:
        case str():
            return value if hasattr(value, "__html__") else printable(value)
        case dict():
            return {key: visible(item) for key, item in value.items()}
        case list() | tuple():
            return [visible(item) for item in value]
        case _:
            return value


def _read_asset(name: str) -> str:
    return files(PACKAGE).joinpath(name).read_text(encoding="utf-8")


def _hash_for_csp(text: str) -> str:
    """Return the hash by which a content security policy allows an inline script or style."""
    return base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()


def _split_camel_case(name: str) -> list[str]:
    return re.split(r"(?<=[a-z])(?=[A-Z])", name)


def _dump_json(data: Any, **_settings: Any) -> str:
    return json.dumps(visible(data), ensure_ascii=False, separators=(",", ":"))
