"""The export's terms as TLC evaluates them: lazily, from left to right, and with an error for an undefined read."""

import random
from functools import cache

from symbolic_values import Meaning

from tidegauge.checker.commands.tla.helpers import CALL, EXCEPT, OLD, rebuild_term
from tidegauge.checker.commands.tla.module import Module
from tidegauge.checker.spec.symbolic import symbolic_form
from tidegauge.model.language.marks import Role
from tidegauge.model.language.symbolic import Action, Case, Op
from tidegauge.model.language.symbolic.staging import variable_of


class Strict(Meaning):
    def __init__(self, bounds, state, bodies):
        super().__init__(bounds, state)
        self.bodies = bodies

    def __call__(self, term, given=None):
        return self._value(term, given or {})

    def _value(self, term, given):
        op, args = term.op, term.args
        assert op not in (Op.WITH, Op.PUT, Op.LOWEST, Op.FIRST)
        if op is Op.VARIABLE:
            return given[term]() if callable(given[term]) else given[term]
        if op is CALL:
            later = [cache(lambda each=each: self(each, given)) for each in args]
            return self(self.bodies[term.value], dict(zip(term.value.parameters, later, strict=True)))
        if op is Op.AND:
            return all(self(each, given) for each in args)
        if op is Op.IMPLIES:
            return not self(args[0], given) or self(args[1], given)
        if op is Op.IF:
            return self(args[1] if self(args[0], given) else args[2], given)
        if op in (Op.ENTRY, Op.ELEMENT):
            whole = self(args[0], given)
            return (whole if op is Op.ENTRY else dict(enumerate(whole)))[self(args[1], given)]
        if op is EXCEPT:
            whole, rest = self(args[0], given), iter(args[1:])
            for path in term.value:
                whole = self._changed(whole, [each or self(next(rest), given) for each in path], next(rest), given)
            return whole
        return given[OLD] if op is OLD else super()._value(term, given)

    def _changed(self, whole, path, value, given):
        if not path:
            return self(value, {**given, OLD: whole})
        return whole | {path[0]: self._changed(whole[path[0]], path[1:], value, given)} if path[0] in whole else whole


def walk_together(spec, steps):
    """A seeded walk, on which the export and the symbolic form have the same successors and values of invariants."""
    (form, least), bounds, rng = symbolic_form(spec), spec.all_bounds(), random.Random(1)
    chosen = [each for each in form.functions if each.role is Role.INVARIANT and each.name in spec.invariants]
    module = Module(form, least, [each for each in chosen if not each.name.startswith("Quiet")])
    start, actions, invariants, bodies = module.rewritten

    def lowered(action, cases):
        variables = tuple(rebuild_term(variable_of(each)) for each in action.parameters)
        return Action("", "", None, action.parameters, [Case(variables, *each, ()) for each in cases])

    starts = list(Meaning(bounds).successors(module.start))
    assert list(Strict(bounds, None, bodies).successors(lowered(module.start, start))) == starts
    state = starts[0]
    for _ in range(steps):
        meaning, strict, choices = Meaning(bounds, state), Strict(bounds, state, bodies), []
        for invariant, term in zip(module.invariants, invariants, strict=True):
            if invariant.name not in module.step_invariants:
                assert strict(term) == meaning(invariant.term), invariant.name
        for action, cases in zip(module.actions, actions, strict=True):
            theirs, ours = list(meaning.successors(action)), list(strict.successors(lowered(action, cases)))
            assert all(each in ours for each in theirs) and len(ours) == len(theirs), action.name  # noqa: PT018
            choices.append([each for each in theirs if each != state])
        state = rng.choice(rng.choice([each for each in choices if each] or [starts]))
