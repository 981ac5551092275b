"""Results that rest on more than one staged protocol: on proofs, or on bounds that the checker chose. The gate reuses
one only if no file has changed at all. This code is trusted."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Final

from tidegauge.checker._decide.store import recall, remember
from tidegauge.checker.options import Options
from tidegauge.checker.spec import Spec
from tidegauge.checker.suite.result_cache import Result, answer_key
from tidegauge.checker.verdict import Verdict
from tidegauge.model._internal.seen import READ, is_current

#: What code has loaded in this process although its spec does not name it. A later spec may get that code from memory.
_UNNAMED: Final = set[tuple[Path, bytes]]()
#: Code may not read files by itself, but there is no sandbox.
_READS: Final = re.compile(rb"\b(read_text|read_bytes|environ|getenv|__builtins__)\b|\.(open|exists|is_file)\(")


@contextmanager
def watching(spec: Spec) -> Iterator[None]:
    """Around all that runs the spec's code."""
    try:
        yield
    finally:
        named = spec.code
        _UNNAMED.update(each for each in READ.get() if each[0] not in named)


def kept_or_checked(spec: Spec, options: Options, content: str, check: Callable[[], Result]) -> tuple[Result, bool]:
    """The result, and whether it was kept. `content` is that of the protocol at the spec's own bounds."""
    key = answer_key(spec, options, content, repr((spec.document, Path.cwd())), _with_code=True)
    if (kept := recall(options.kept(), key, tuple)) and all(is_current(*each) for each in kept[1]):
        return kept[0], True
    result = check()
    outcome, files = result.outcome, READ.get() | _UNNAMED
    is_open = outcome.reasons or any(each.verdict is Verdict.INCONCLUSIVE for each in outcome.invariants)
    is_unsure = outcome._unseen or outcome._account.learned or any(_READS.search(text) for _, text in files)
    if not (is_open or is_unsure or outcome.fault or result.unreduced):
        remember(options.kept(), key, (replace(result, outcome=replace(outcome, phases={})), files))
    return result, False
