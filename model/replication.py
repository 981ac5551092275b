"""Offers the machine of `examples/replication`, whose spec builds it with a choice of truncation policy.

Its file is plain Python, so it must be rewritten like a user's file, and Python cannot import it directly.
"""

import ast
from pathlib import Path

from tidegauge.model.language.plain.compiling import compiled

_FILE = Path(__file__).parent / "machines/earlier/replication.py"
exec(compiled(ast.parse(_FILE.read_bytes(), _FILE), str(_FILE), globals()), globals())
