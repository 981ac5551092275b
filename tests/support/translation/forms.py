"""Forms of the language, each as the body of an action. To test another form, add an entry to `FORMS`.

A body can use the parameters `replica`, `peer` and `offset`, and `own`, which is the broker of `replica`. It can store
its results in the broker's new `_FIELDS`, or in any other variable.
"""

from textwrap import dedent, indent

from translation.designs import edit_machine

FORMS = {
    "extremes-of-slices": """
        own.result = max(start for start in (0, 1, 2) for _ in own.log.offsets[start:])
        own.flag = min((entry.epoch for entry in own.log[offset:]), default=0) > 0
    """,
    "extreme-with-key": """
        own.result = max(range(len(own.log)), key=lambda index: own.log[index].epoch, default=-1)
    """,
    "loop-with-break-and-else": """
        position = -1
        for index, entry in enumerate(own.log):
            if entry.id > offset:
                position = index
                break
        else:
            own.flag = not own.flag
        own.result = position
    """,
    "loop-that-keeps-the-last-match": """
        for epoch, start in own.epoch_cache.items():
            if start > offset:
                continue
            own.registration = epoch
    """,
    "loop-over-entries": """
        for index in range(len(own.log)):
            own.seen[index] = index in own.marks or not own.seen[index]
    """,
    "loop-with-a-guard": """
        for entry in own.log[offset:]:
            require(entry.epoch <= number(own.leader_epoch))
    """,
    "zip": """
        own.flag = all(a.epoch <= b.epoch for a, b in zip(own.log, own.log[1:]))
        for entry, other in zip(own.log, state.replicas[peer].log):
            if entry != other:
                return
        own.up = False
    """,
    "negative-indices": """
        own.flag = own.log[-1] == own.log[offset - 2]
        own.log = own.log[1:-1]
    """,
    "sets-of-replicas": """
        own.isr ^= {other for other in Replica if state.replicas[other].up} - {peer}
        own.flag = own.isr <= state.quorum.isr or len(own.isr) * 2 > replicas
        own.leader = next((other for other in own.isr if other != replica), None)
    """,
    "loop-over-a-set-of-a-stored-replica": """
        own.flag = all(other is not None and other != peer for other in own.isr | {own.leader})
        if own.leader in state.quorum.isr:
            own.isr = {other for other in (own.isr | {own.leader}) - {peer} if state.replicas[other].up}
    """,
    "set-that-may-have-none": """
        leaders = {own.leader, state.quorum.leader}
        own.flag = len(leaders | own.isr) > 1
        own.truncating = leaders - {peer} == {state.replicas[peer].leader} or not leaders - own.isr
        own.up = any(other is None for other in leaders)
        own.proposal.stands = leaders <= own.isr or state.replicas[peer].leader in leaders
    """,
    "storing-a-set-that-may-have-none": """
        own.isr = own.isr | {own.leader} if own.flag else own.isr - {own.leader}
    """,
    "majorities": """
        own.flag = len(own.isr) >= replicas // 2 + 1
        own.result = 0 if replicas // 2 > 0 or (replicas + 1) // 2 // 2 > 0 else -((replicas - 2) // 2 < 0)
        own.truncating = (len(own.isr) - replicas) // 2 < -1
        own.up = (min_insync + 1) // 2 > len(state.quorum.fenced) // 3
    """,
    "aliases": """
        peer_broker = state.replicas[peer]
        own.isr = state.quorum.fenced
        peer_broker.isr.add(peer)
        own.proposal.isr = own.isr - state.quorum.fenced
    """,
    "model-errors": """
        assert own.log or offset > 0
        own.result = own.positions[peer] + 1 if own.flag else own.epoch_cache[0]
        if own.truncating:
            own.log.append(Entry(id=0, epoch=0))
    """,
}

_FIELDS = """
    result: Annotated[int, Range(-1, log_size)]
    flag: bool
    marks: set[Offset]
    seen: FullDict[Offset, bool]
"""
_ACTION = """
@action(by=Broker)
def run_form_{number}(state: State, replica: Replica, peer: Replica, offset: Offset) -> None:
    own = state.replicas[replica]
    require(own.up)
{body}

actions.append(run_form_{number})
"""


def write_machine_with(*bodies, constants=""):
    """Return the small machine with an action for each body. To save time, it keeps only the actions that commit."""
    code = f"{constants}\nactions = [write, fetch_record, fetch_nothing, advance_high_watermark]\n"
    for number, body in enumerate(bodies):
        code += _ACTION.format(number=number, body=indent(dedent(body), "    "))
    return edit_machine(
        ("    up: bool\n", f"    up: bool{_FIELDS}"),
        ("replication = protocol(", f"{code}\nreplication = protocol("),
    )


def list_form_actions(formulas):
    return [name for name in formulas.steps if name.startswith("run_form_")]
