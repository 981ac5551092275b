"""Caches the obligations of proofs for all sizes, each under a digest of all that it states.

`proof.py` and `finite.py` skip an obligation that is in the cache, so soundness depends on the digest missing nothing.
It is built from the bottom up, as in a Merkle tree: the digest of a node covers its operation, sort and value, and the
digests of its arguments. So an edit of one action changes only the keys of the obligations that mention the action, and
the other obligations need no new proof.

A `Formula` belongs to the encoding with unknown bounds, and an `Expr` to the encoding at fixed bounds. An obligation
that compares the encodings has both.
"""

from __future__ import annotations

from collections.abc import Iterator, Set
from hashlib import sha256
from typing import Any, Final, cast

from tidegauge.checker.base.cache import Cache, code_hash, key_of, version_of
from tidegauge.checker.core.prove.all_sizes.formulas import Cell, Formula
from tidegauge.model.language.expr import Expr, walk

_CACHE_KIND: Final = "obligations"


class FormulaDigests:
    """Names formulas and expressions by their content, with the same result in every process."""

    def __init__(self) -> None:
        self._digests: dict[Any, str] = {}

    def digest_parts(self, *parts: object) -> str:
        """Return one digest of formulas, expressions and plain values, which may be in lists and dictionaries."""
        return key_of(self._serialise([*parts]))

    def _serialise(self, part: object) -> str:
        """Return a text that identifies a part, with a digest in place of each formula or expression."""
        if isinstance(part, Formula | Expr):
            return self._digests.get(part) or self._digest_nodes(part)
        # A `Cell` identifies an unknown by a path and some further fields. The path of a Skolem constant may contain a
        # formula, so `repr` would not do.
        if isinstance(part, Cell):
            part = [[*part.path], *part[1:]]
        if isinstance(part, dict):
            part = [*part, *part.values()]
        if isinstance(part, list):
            return f"[{','.join(map(self._serialise, part))}]"
        return repr(part)

    def _digest_nodes(self, root: Any) -> str:
        """Return the digest of a formula or expression, and remember those of its nodes."""
        digests = self._digests
        # `walk` yields each node after its arguments, and skips the nodes that have a digest already.
        for node in cast(Iterator[Formula | Expr], walk([root], _known=digests)):
            kind = node.kind.value if isinstance(node, Formula) else node.op.value
            text = f"{kind} {node.sort} {self._serialise(node.value)} {[digests[arg] for arg in node.args]}"
            digests[node] = sha256(text.encode()).hexdigest()[:32]
            self._on_new_digest(node, digests[node])
        return digests[root]

    def _on_new_digest(self, node: Any, digest: str) -> None:
        """Called once for each node, so that a subclass can index it."""


class ObligationCache(FormulaDigests):
    """The keys of the obligations that are proved, as a set that is kept in the cache."""

    def __init__(self, cache: Cache) -> None:
        super().__init__()
        self._cache = cache
        # The hash of `attempt` covers all that it imports, which is the whole prover.
        self._prover_digest = key_of(
            code_hash(f"{__package__}.attempt"), version_of("z3-solver"), version_of("python-sat")
        )

    @property
    def is_in_use(self) -> bool:
        return bool(self._cache.directory)

    def __contains__(self, key: str) -> bool:
        # `add` stores the key as its own content, so that no other content counts as a proof.
        return self._cache.load(_CACHE_KIND, key) == key.encode()

    def add(self, key: str) -> None:
        self._cache.store(_CACHE_KIND, key, key.encode())

    def is_proved_from(self, key: str, premise_digests: Set[str]) -> bool:
        """Whether the obligation was proved from some of the premises that have these digests, and no others."""
        entry = self._cache.load(_CACHE_KIND, key)
        # A proof stays valid if more is assumed, so the stored premises need only be a subset.
        return entry is not None and premise_digests >= {*entry.decode().split()}

    def add_proved_from(self, key: str, premise_digests: Set[str]) -> None:
        """Store that the obligation follows from the premises that have these digests."""
        self._cache.store(_CACHE_KIND, key, " ".join(sorted(premise_digests)).encode())

    def make_key(self, *parts: object) -> str:
        """Return the key of an obligation, which also covers the prover's code and the solvers' versions."""
        if not self.is_in_use:  # nothing is loaded or stored, so the digest would be wasted
            return ""
        return self.digest_parts(self._prover_digest, *parts)
