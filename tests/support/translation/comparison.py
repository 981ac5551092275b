"""Compares steps and invariants in one state, for `sampling.py`. Any disagreement raises `Mistranslation`."""

from copy import deepcopy
from enum import Enum

from tidegauge.checker.core.prove.all_sizes import formulas as f
from tidegauge.checker.core.prove.all_sizes.trees import HOLE, Key, key_placeholder
from tidegauge.model.runtime.language import FalseGuard
from translation.encoding import LENGTH, encode, encode_argument
from translation.evaluation import Evaluator

#: `AttributeError` and `NameError` are left out, since they mean that the runtime lacks a feature.
_MODEL_ERRORS = (ArithmeticError, AssertionError, LookupError, StopIteration, TypeError, ValueError)


class Mistranslation(AssertionError):
    """The formulas do not mean what the file does in CPython."""


class Outcome(Enum):
    TAKEN = "a successor"
    DISABLED = "a false guard"
    ERROR = "a model error"
    #: This can cost a proof, but cannot give a false proof. For example, the formulas' `any` does not stop early.
    EXTRA_ERROR = "a model error that CPython does not have"


class Formulas:
    """A `System`, with its steps by action and the formulas of the two invariants."""

    def __init__(self, system, least_bounds):
        self.system = system
        self.least_bounds = least_bounds
        self.steps = {action.name: [] for action in system.actions}
        for step in (*system.initial_steps, *system.steps):
            self.steps[step.action.name].append(step)
        functions = {function.name: function for function in system.form.functions}
        self.invariants = {
            name: system.formula_of(system.form.predicate(functions[name])) for name in ("Durability", "Agreement")
        }

    def find_step(self, action, arguments):
        """Return the step and the values of its variables. The step is None if the system has dropped it."""
        codes = {name: encode_argument(domain, arguments[name]) for name, domain in action.parameters.items()}
        for step in self.steps[action.name]:
            variables = {}
            for parameter, argument in zip(step.action.parameters, step.arguments, strict=True):
                if isinstance(argument, f.Formula):
                    variables[argument] = codes[parameter.name]
                elif argument != codes[parameter.name]:
                    break
            else:
                return step, variables
        return None, {}


class StateComparison:
    def __init__(self, machine, formulas, bounds, state, random):
        self.state = state
        self._machine = machine
        self._formulas = formulas
        self._bounds = bounds
        self._evaluator = Evaluator(formulas.system, bounds, encode(machine.domain, state), random)
        self._working_copy = None

    def compare_invariants(self):
        """Return whether each invariant holds."""
        results = {}
        for name, formula in self._formulas.invariants.items():
            results[name] = self._machine.properties[name](self.state)
            self._require_equal(name, results[name], self._evaluator.evaluate(formula, {}))
        return results

    def check_assumptions(self):
        """Check that the proof covers this state."""
        system = self._formulas.system
        self._require_equal("the assumed types", True, self._evaluator.evaluate(system.type_assumptions(), {}))

    def compare_step(self, action, arguments):
        """Return the step's outcome, and its successor or None."""
        subject = f"{action.name}{arguments}"
        outcome, encoding = self._run_action(action, arguments)
        step, variables = self._formulas.find_step(action, arguments)
        formula_outcome = self._evaluate_guard(step, variables)
        if formula_outcome is Outcome.ERROR and outcome is not Outcome.ERROR:
            self._working_copy = None
            return Outcome.EXTRA_ERROR, None
        # A successor that equals CPython's is in its domain, so only an error needs this costly test.
        if outcome is Outcome.ERROR and formula_outcome is Outcome.TAKEN and not self._is_in_domains(step, variables):
            formula_outcome = Outcome.ERROR
        self._require_equal(subject, outcome.value, formula_outcome.value)
        if outcome is not Outcome.TAKEN:
            return outcome, None
        before = self._formulas.system.before
        self._compare_part(f"{subject}: state", (before, self._evaluator.encoding), (step.after, encoding), variables)
        successor, self._working_copy = self._working_copy, None
        return outcome, successor

    def _run_action(self, action, arguments):
        """Return the outcome in CPython, and the successor's encoding or None."""
        if self._working_copy is None:  # a step that is not taken leaves the copy as it was
            self._working_copy = deepcopy(self.state)
        try:
            self._machine.take_step(action, action.convert_arguments(arguments), self._working_copy)
            return Outcome.TAKEN, encode(self._machine.domain, self._working_copy)
        except FalseGuard:
            return Outcome.DISABLED, None
        except _MODEL_ERRORS:
            return Outcome.ERROR, None

    def _evaluate_guard(self, step, variables):
        if step is None:
            return Outcome.DISABLED
        if not self._evaluator.evaluate(step.is_safe, variables):
            return Outcome.ERROR
        return Outcome.TAKEN if self._evaluator.evaluate(step.guard, variables) else Outcome.DISABLED

    def _is_in_domains(self, step, variables):
        limit = 2 * max(self._bounds.values()) + 2
        possible_members = tuple(map(f.constant, range(-limit, limit)))
        return self._evaluator.evaluate(self._formulas.system.in_domains(step.after, possible_members), variables)

    def _compare_part(self, subject, before, after, variables):
        """Compare a part of the successor. `before` and `after` each pair its formulas with its encoding."""
        if before == after:
            return
        old_tree, old_encoding = before
        tree, encoding = after
        if isinstance(tree, f.Formula):
            self._require_equal(subject, encoding, self._evaluator.evaluate(tree, variables))
            return
        tree_keys = {key.code if isinstance(key, Key) else key: key for key in tree}
        placeholder = key_placeholder(tree[HOLE]) if HOLE in tree else None
        for key, part in encoding.items():
            if key == LENGTH and key not in tree:  # only some sets have a formula for their size
                continue
            tree_key = tree_keys.get(key, HOLE)
            part_variables = {**variables, placeholder: key} if tree_key is HOLE else variables
            part_before = old_tree[tree_key], old_encoding.get(key, {})
            self._compare_part(f"{subject}.{key}", part_before, (tree[tree_key], part), part_variables)

    def _require_equal(self, subject, python_value, formula_value):
        if python_value != formula_value:
            raise Mistranslation(
                f"{subject}: {python_value} in CPython, but {formula_value} in the formulas\n"
                f"bounds: {self._bounds}\n"
                f"state: {self.state}"
            )
