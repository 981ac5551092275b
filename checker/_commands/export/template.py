"""HTML from templates, named by their paths in `_commands` or `checker`. The only importer of jinja2.

Whatever fills a template is text: it is escaped, and invisible characters are spelled out.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
from functools import cache
from importlib.resources import files
from typing import TYPE_CHECKING, Any, Final

from tidegauge.checker._base.text import printable
from tidegauge.checker.spec.sources import pieces

if TYPE_CHECKING:
    from jinja2 import Environment

PACKAGE: Final = "tidegauge.checker"


def filled(template: str, **values: Any) -> str:
    """The page that a template (`export/page.html`) makes of some values; the same text for the same values."""
    return _environment().get_template(template).render(values)


@cache
def _environment() -> Environment:
    """Templates can also `file` a style or a script into a page, and have filters for its hash and for long names."""
    from jinja2 import ChoiceLoader, Environment, PackageLoader, StrictUndefined

    environment = Environment(
        loader=ChoiceLoader([PackageLoader(PACKAGE, "_commands"), PackageLoader(PACKAGE, "")]),
        autoescape=True,
        finalize=visible,
        undefined=StrictUndefined,
        trim_blocks=True,
        keep_trailing_newline=True,
    )
    environment.globals["file"] = _file
    environment.filters |= {"sha256": _sha256, "words": _words, "pieces": lambda text: list(pieces(text))}
    environment.policies["json.dumps_function"] = _json
    return environment


def visible(value: Any) -> Any:
    """The value with every text in it `printable`; markup stays as it is."""
    match value:
        case str():
            return value if hasattr(value, "__html__") else printable(value)
        case dict():
            return {key: visible(item) for key, item in value.items()}
        case list() | tuple():
            return [visible(item) for item in value]
        case _:
            return value


def _file(name: str) -> str:
    return files(PACKAGE).joinpath("_commands", name).read_text(encoding="utf-8")


def _sha256(text: str) -> str:
    """As a content security policy has it."""
    return base64.b64encode(hashlib.sha256(text.encode()).digest()).decode()


def _words(name: str) -> list[str]:
    """`Weak` and `Isr`: the words of a name in CamelCase."""
    return re.split(r"(?<=[a-z])(?=[A-Z])", name)


def _json(data: Any, **_settings: Any) -> str:
    return json.dumps(visible(data), ensure_ascii=False, separators=(",", ":"))
