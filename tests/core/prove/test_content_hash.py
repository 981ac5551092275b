"""Certificates and cache entries name their protocol by its content hash, so every part of the meaning changes it."""

from dataclasses import replace

import pytest
from tiny_protocols import tiny

from tidegauge.model.language.parts import Course, Fairness

MODEL = """
    var first: Range(0, 2)
    var up: Set(Node)
    var mode: Enum("Mode", ["on", "off"])
    var x y: Bool()
    var last: Range(0, 2)
    initial(v: Range(0, 1)): s.last = v
    action a(n: Node): ~s.x -> s.up.add(n)
    action b(v: Range(0, 2)): v == 0, s.x, s.y -> s.x = s.last < 1; s.y = s.first < 1
    invariant p: s.x
    invariant q: s.y
    witness u: s.x
    witness w: s.y
    always_reachable home: s.x
"""
FAIRNESS = [*({"fairness": each} for each in Fairness), {"fair_each": ("n",)}]
EDITS = {
    "first-domain": ("first: Range(0, 2)", "first: Range(0, 3)"),
    "last-domain": ("last: Range(0, 2)", "last: Range(0, 3)"),
    "members": ('"on", "off"', '"off", "on"'),
    "first-initial": ("s.last = v", "s.last = 2 - v"),
    "last-initial": ("s.last = v", "s.last = 2 * v"),
    "parameter": ("b(v: Range(0, 2))", "b(v: Range(0, 3))"),
    "argument": ("v == 0,", "v == 1,"),
    "first-step": ("~s.x -> s.up.add(n)", '~s.x -> s.up.add(n) if n != "A" else s.up.remove(n)'),
    "first-condition": ("v == 0, s.x, s.y", "v == 0, s.y"),
    "last-condition": ("v == 0, s.x, s.y", "v == 0, s.x"),
    "updated-cell": ("s.up.add(n)", 's.up.add("A")'),
    "operation": ("s.last < 1", "s.last == 1"),
    "constant": ("s.first < 1", "s.first < 2"),
    "operand": ("s.y = s.first < 1", "s.y = 1 < s.first"),
    "first-invariant": ("p: s.x", "p: s.y"),
    "last-invariant": ("q: s.y", "q: s.x"),
    "invariant-name": ("invariant q", "invariant r"),
    "first-witness": ("u: s.x", "u: s.y"),
    "last-witness": ("w: s.y", "w: s.x"),
    "witness-name": ("witness w", "witness r"),
    "liveness": ("home: s.x", "home: s.y"),
}


@pytest.mark.parametrize("name", EDITS)
def test_the_content_hash_has(name):
    assert EDITS[name][0] in MODEL
    assert tiny(MODEL.replace(*EDITS[name])).content_hash != tiny(MODEL).content_hash


def test_the_content_hash_distinguishes_updates_and_rewrites():
    model = tiny(MODEL)
    *others, last = model.steps
    one, other = last.updates
    crossed = replace(last, updates=(replace(one, value=other.value), replace(other, value=one.value)))
    same = [replace(last, updates=each) for each in ((one, replace(other, value=one.value)), (one, other, one))]
    variants = [
        model,
        *(replace(model, steps=(*others, each)) for each in (crossed, *same)),
        replace(model, steps=tuple(others), rewrites=(last,)),
        *(replace(model, rewrites=(each,)) for each in (last, *same)),
    ]
    assert len({each.content_hash for each in variants}) == len(variants)


def test_the_content_hash_has_what_liveness_depends_on():
    plain = tiny(MODEL)
    goal = replace(plain.progress[0], course=next(each for each in Course if each is not Course.ALWAYS_REACHABLE))
    model = replace(plain, progress=(goal,))
    goals = [
        *(replace(goal, course=each) for each in Course),
        *(replace(goal, premise=each.formula) for each in model.invariants),
        replace(goal, undisturbed=True),
        replace(goal, further=(goal,)),
    ]
    variants = [
        *(replace(model, progress=(each,)) for each in goals),
        *(replace(model, actions=(replace(model.actions[0], **change), model.actions[1])) for change in FAIRNESS),
        replace(model, goes_on=True),
    ]
    assert len({each.content_hash for each in variants}) == len(variants)
