"""Short edits of the small machine, for tests that ask which line is blamed. Each is pairs of old and new text."""

import typed_edits

JOINS_AT = "max(own.high_watermark, own.epoch_start)"
ACKNOWLEDGES = "state.acknowledged[own.log[offset].id] = offset"
COMMITS = "own.high_watermark = offset + 1"
NEXT = "\n    "

JOIN_AT_LOG_END = (JOINS_AT, "len(own.log)")
WRITE_BELOW_MIN_ISR = ("len(own.isr) >= min_insync, not own.log.is_full", "not own.log.is_full")
COMMIT_BELOW_MIN_ISR = ("len(own.isr) >= min_insync, offset <", "offset <")
WRONG = {
    "commit-below-min-isr": COMMIT_BELOW_MIN_ISR,
    "join-at-watermark": (JOINS_AT, "own.high_watermark"),
    "ignore-joining-replica": ("(own.isr | own.proposal.isr)", "own.isr"),
    "keep-old-fetches": ("other.positions[replica] = None", "pass"),
    "no-fencing": ("fencing = parameter(True)", "fencing = parameter(False)"),
}
FLAG = typed_edits.field("Broker", "flag: bool")
SMALL = "bounds = { replicas = 2, log_size = 2, records = 2, epochs = 3, crashes = 1, losses = 1 }"


def after(old, new):
    return old, f"{old}; {new}"


def new_action(body, guard="own.up", name="extra", by="by=Broker"):
    own = f"{NEXT}own = state.replicas[replica]" * ("own" in guard + body)
    head = f"@action({by})\ndef {name}(state: State, replica: Replica) -> None:{own}"
    return "actions = [", f"{head}{NEXT}require({guard}); {body}\n\nactions = [{name},"


def project(*edits, spec=None):
    """Writes `mine/`, and returns the line at which the last edit starts."""
    file = typed_edits.project("small", edits[:-2], spec)
    if not edits:
        return 0
    old, new = edits[-2:]
    text = file.read_text(encoding="utf-8")
    assert text.count(old) == 1, old
    file.write_text(text.replace(old, new), encoding="utf-8")
    return text[: text.index(old)].count("\n") + 1


#: A leader admits followers at its high watermark, once it has noted that this has reached the start of its epoch.
JOIN_WHEN_READY = (
    *FLAG,
    *after("state.requests[epoch].isr = set()", "own.flag = False"),
    *after("truncate(own, kept)", "own.flag = False"),
    *(JOINS_AT, "own.high_watermark, own.flag"),
    *new_action("require(own.leader == replica, own.high_watermark >= own.epoch_start); own.flag = True"),
)
