"""Seeded random edits of the small machine: changes to its own lines, and bodies for the new actions of `forms.py`."""

import re

from machine_mutants import mutations

#: Each `<symbol>` is replaced by one of its alternatives. The limit on depth leaves only those without symbols.
_GRAMMAR = {
    "statement": (
        "require(<condition> or <condition>)",
        "own.flag = <condition>",
        "<broker>.result = min(abs(<number>), log_size)",
        "<broker>.isr = <set>",
        "own.log = <log>",
        "if <condition>:\n    own.result = <number>\n    return",
        "for turn in range(len(<log>)):\n    if turn > offset:\n        own.result = turn",
        "for turn in own.log.offsets:\n    if turn < offset:\n        own.seen[turn] = own.flag",
    ),
    "number": (
        *("offset", "own.high_watermark", "own.result", "log_size", "1", "33"),
        "len(<log>)",
        "len(<set>)",
        "number(<broker>.positions[peer])",
        "(<number> - <number>)",
        "(<number> or <number>)",
        "(<number> if <condition> else <number>)",
        "<broker>.epoch_cache.get(<number>, <number>)",
        "<extreme>(<number>, <number>)",
        "<extreme>((entry.epoch for entry in <log>), default=<number>)",
        "<extreme>((abs(index - offset) for index in <indices>), default=<number>)",
        "next((index for index in <indices> if index >= <number>), -1)",
    ),
    "condition": (
        *("own.flag", "(own.leader == peer)"),
        "(<number> < <number>)",
        "(<number> == <number>)",
        "(<number> in own.marks)",
        "(<condition> and not <condition>)",
        "(own.leader in <set>)",
        "(<set> <= <set>)",
        "(<log> == <log>)",
        "any(index > <number> for index in <indices>)",
        "all(number(own.positions[other]) < <number> for other in <set>)",
    ),
    "set": ("own.isr", "state.quorum.fenced", "(<set> | {peer})", "(<set> - <set>)", "(<set> or <set>)"),
    "log": ("own.log", "<broker>.log", "<log>[:<number>]", "<log>[<number>:]"),
    "indices": (
        *("own.log.offsets", "own.marks", "range(offset)", "reversed(range(len(own.log)))"),
        "own.log.offsets[<limit>:]",
        "range(<limit>, len(<log>))",
    ),
    "broker": ("own", "state.replicas[peer]"),
    "extreme": ("min", "max"),
    "limit": ("1", "2"),
}
_SYMBOL = re.compile(r"<(\w+)>")


def draw_body(random):
    return "\n".join(_expand_symbol("statement", 3, random) for _ in range(3))


def _expand_symbol(symbol, depth, random):
    alternatives = [text for text in _GRAMMAR[symbol] if depth > 0 or not _SYMBOL.search(text)]
    return _SYMBOL.sub(lambda match: _expand_symbol(match[1], depth - 1, random), random.choice(alternatives))


def mutate_machine(text, count, random):
    """Return the text after this many mutations, and the actions that they affect."""
    actions = set()
    for _ in range(count):
        # The file's `durability` calls `is_current_leader`, and must keep the meaning that tidegauge gives it.
        candidates = [mutation for mutation in mutations(text) if not mutation.name.startswith("is_current_leader:")]
        mutation = random.choice(candidates)
        text = mutation.source
        actions.update(mutation.actions)
    return text, actions
