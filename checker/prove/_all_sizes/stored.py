"""Obligations that earlier runs have proved, named by a digest of all that they state. This code is trusted."""

from __future__ import annotations

from hashlib import sha256
from typing import Final

from tidegauge.checker.cache import Cache, code_hash, key_of, version_of
from tidegauge.checker.prove._all_sizes.formulas import Formula
from tidegauge.model.language.expr import Expr

_KIND: Final = "obligations"


class Stored:
    def __init__(self, cache: Cache) -> None:
        self._cache, self._digests = cache, dict[Formula | Expr, str]()
        self._prover = key_of(code_hash(f"{__package__}.attempt"), version_of("z3-solver"), version_of("python-sat"))

    def __contains__(self, key: str) -> bool:
        return self._cache.load(_KIND, key) == key.encode()

    def add(self, key: str) -> None:
        self._cache.store(_KIND, key, key.encode())

    def key(self, *parts: object) -> str:
        """Of formulas, expressions and plain values, also in lists and dictionaries."""
        return key_of(self._prover, self._text([*parts])) if self._cache.directory else ""

    def _text(self, part: object) -> str:
        if isinstance(part, Formula | Expr):
            return self._digests.get(part) or self._digest(part)
        if isinstance(part, dict):
            part = [*part, *part.values()]
        return f"[{','.join(map(self._text, part))}]" if isinstance(part, list) else repr(part)

    def _digest(self, root: Formula | Expr) -> str:
        digests, stack = self._digests, [root]
        while stack:
            if missing := [arg for arg in stack[-1].args if arg not in digests]:
                stack += missing
            elif (node := stack.pop()) not in digests:
                kind = node.kind.value if isinstance(node, Formula) else node.op.value
                text = f"{kind} {node.sort} {self._text(node.value)} {[digests[arg] for arg in node.args]}"
                digests[node] = sha256(text.encode()).hexdigest()[:32]
        return digests[root]
