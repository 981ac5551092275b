"""Adds a release to `tidegauge/compat/_stars.txt`: run this file with the release, and no other, on `PYTHONPATH`.

`released_stars.py PACKAGE`, where PACKAGE is `tidegauge`, or empty for the first release.

A newly imported name is added only if `__all__` has it. Private modules may move, so a name from one keeps its recorded
origin.
"""

import ast
import importlib
import sys
import warnings
from pathlib import Path

RECORD = Path(__file__).parents[2] / "tidegauge/compat/_stars.txt"


def recorded():
    """By module and name: where it came from, and whether some release lacked it."""
    found = {}
    for module, *groups in map(str.split, RECORD.read_text(encoding="utf-8").splitlines()):
        pairs = ((group.partition(":")[0], each) for group in groups for each in group.partition(":")[2].split(","))
        found[module] = {each.rstrip("?"): (origin, each.endswith("?")) for origin, each in pairs}
    return found


def star(module, **own):
    with warnings.catch_warnings(action="ignore", category=DeprecationWarning):
        exec(f"from {module} import *", own)
    return own


def origins(path):
    found = {}
    for node in ast.parse(path.read_bytes()).body:
        for each in node.names if isinstance(node, ast.Import | ast.ImportFrom) else ():
            origin = (getattr(node, "module", None) or "-").replace("tidegauge.", ".")
            names = star(node.module) if each.name == "*" else [each.asname or each.name.partition(".")[0]]
            found |= dict.fromkeys(names, f"{origin}/{each.name}" if each.asname else origin)
    return found


def add(prefix):
    known, root = recorded(), Path(importlib.import_module(f"{prefix}model").__file__).parents[1]
    files = [*root.glob("__init__.py"), *(root / "model").rglob("*.py"), *(root / "checker").rglob("*.py")]
    paths = {
        (prefix + ".".join(each.relative_to(root).with_suffix("").parts)).removesuffix(".__init__"): each
        for each in files
    }
    for module, path in paths.items():
        if "._" not in module:
            bound = {
                k for k, v in star(module).items() if k[0] != "_" and v is not sys.modules.get(f"{module}.{k}", ...)
            }
            before, sources = known.get(module), origins(path)
            private = {name for name, origin in sources.items() if "._" in origin}
            if "\n__all__ = " not in path.read_text(encoding="utf-8"):
                bound -= set(sources).difference(before or ())
            sources = {name: origin for name, origin in sources.items() if name not in private}
            always = bound if before is None else bound & {name for name in before if not before[name][1]}
            names = {name: each[0] for name, each in (before or {}).items()}
            names |= {k: sources.get(k, names.get(k, "")) for k in bound}  # the release may bind it from this record
            known[module] = {name: (origin, name not in always) for name, origin in names.items()}
    write(known)


def write(known):
    lines = []
    for module, names in sorted(known.items()):
        groups = {}
        for name, (origin, is_later) in sorted(names.items()):
            groups.setdefault(origin, []).append(name + "?" * is_later)
        lines.append(" ".join([module, *(f"{origin}:{','.join(each)}" for origin, each in sorted(groups.items()))]))
    RECORD.write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    add(sys.argv[1] and f"{sys.argv[1]}.")
