"""Walks through a design with `await`, and compares each derived step with the real coroutines in CPython."""

import random
from copy import deepcopy
from itertools import product

from tidegauge.checker.commands.debug.replay import matches_json
from tidegauge.checker.commands.debug.steps import load_design, make_waiting_actions
from tidegauge.checker.kafka.copies import get_edits
from tidegauge.model.language.evaluate import successors
from tidegauge.model.language.show import arguments_of, to_json
from tidegauge.model.runtime.language import FalseGuard


class PythonRun:
    """The design after some steps, each a name with arguments. A coroutine cannot be copied, so each run is new."""

    def __init__(self, spec, start, steps):
        source = spec.protocol_source
        self.design = load_design(source.path, source.function, source.bounds())
        self.waiting = make_waiting_actions(self.design, source.bounds())
        self.design.take_step(self.design.initial, start, self.design.state)
        for step in steps:
            self.take(*step)

    def take(self, name, arguments):
        if self.waiting.has_step(name):
            self.waiting.take_step(name, arguments)
        else:
            action = self.design.actions[name]
            self.design.take_step(action, action.convert_arguments(arguments), self.design.state)
        self.waiting.end_stopped()

    def accepts(self, name, arguments):
        try:
            self.take(name, arguments)
        except FalseGuard:
            return False
        return True

    def matches(self, protocol, state):
        data = to_json(protocol, state)
        counts = sum(map(len, data.get("calls", {}).values())), sum(map(len, self.waiting._queues.values()))
        return matches_json(self.design.domain, self.design.state, data) and counts[0] == counts[1]

    def list_late_steps(self):
        """Yield each step that the meaning of `await` may allow here, whether or not the derivation has made it."""
        starts = [
            (name, 0, "start", arguments)
            for name in self.waiting._sites
            for arguments in self.design.actions[name].list_choices()
        ]
        resumptions = []
        for (name, number, stage, caller, callee), waiters in self.waiting._queues.items():
            ends = zip(
                ("m_sender", "m_receiver"), (callee, caller) if stage == "response" else (caller, callee), strict=True
            )
            ends = {end: actor for end, actor in ends if actor is not None}
            for index, waiter in enumerate(waiters):
                position = sum(older.choice == waiter.choice for older in waiters[:index])
                keys = {f"m_{parameter}": value for parameter, value in waiter.choice.items()}
                message = {**ends, **keys, "m_overtakes": position}
                if stage != "response":
                    yield f"{name}__await{number}_handle" + "_abandoned" * (stage != "request"), message
                if stage == "abandoned_request":
                    continue
                values = waiter.coroutine.cr_frame.f_locals
                arguments = {parameter: values[parameter] for parameter in waiter.action.parameters} | message
                catcher = self.waiting._sites[name][number - 1].catcher
                if catcher:
                    yield f"{name}__await{number}_timeout_{stage}", arguments
                if stage == "response":
                    resumptions.append((name, number, "resume", arguments))
                    if catcher or not waiter.wait.handler:
                        yield f"{name}__await{number}_end", arguments
        for name, number, role, arguments in (*starts, *resumptions):
            if self.waiting._sites[name]:
                yield f"{name}__await{number}_{role}", arguments
            if "disk" in vars(self.design.module):
                for count, kept in product((1, 2, 3), self.design.actions["lose_power"].parameters["kept"]):
                    yield f"{name}__await{number}_{role}_torn{count}", arguments | {"kept__": kept}


def _weigh_action(name, taken):
    """Prefer what has not been taken yet, but let a partition make some progress before it is disturbed."""
    if name.startswith(("fence", "elect", "propose_shrink", "stop", "crash", "begin_shutdown", "lose_power")):
        return 0.3
    return 1 if name in taken else 20


def _is_among(name, arguments, options):
    """A parameter that names the caller or the callee is no further key of the derived step."""
    return any(name == action and given.items() <= arguments.items() for action, given, _ in options)


def compare_first_steps(spec):
    """Assert that each start of a machine's action, and each loss of power in it, is derived just if Python has it."""
    protocol = get_edits(spec).as_written()
    transitions = successors(protocol, protocol.initial[0])
    options = [(step.action, arguments_of(protocol, step), after) for step, after in transitions]
    run = PythonRun(spec, {"leader": "A"}, [])
    start = deepcopy(run.design.state)
    for name, arguments in [*run.list_late_steps()]:
        run.design.state = deepcopy(start)
        run.waiting = make_waiting_actions(run.design, spec.protocol_source.bounds())
        assert run.accepts(name, arguments) == _is_among(name, arguments, options), (name, arguments)


def compare_walks(spec, seed, walks, length, samples=1):
    """Assert that the two agree, and return the actions that were taken.

    In each state, this many of Python's steps are also tried, to see that they are enabled just if they are derived.
    """
    protocol = get_edits(spec).as_written() if spec._is_machine else spec.protocol()
    choices = random.Random(seed)
    state = protocol.initial[0]
    start = {"leader": "A"} if spec._is_machine else {}
    taken = set()
    for _ in range(walks):
        state, steps = protocol.initial[0], []
        run = PythonRun(spec, start, steps)
        for _ in range(length):
            options = [
                (step.action, arguments_of(protocol, step), after) for step, after in successors(protocol, state)
            ]
            candidates = [*run.list_late_steps()]
            for name, arguments in choices.sample(candidates, min(samples, len(candidates))):
                is_derived = _is_among(name, arguments, options)
                assert PythonRun(spec, start, steps).accepts(name, arguments) == is_derived, (steps, name, arguments)
            if not options:
                break
            names = sorted({name for name, *_ in options})
            (name,) = choices.choices(names, [_weigh_action(name, taken) for name in names])
            name, arguments, state = choices.choice([option for option in options if option[0] == name])
            steps.append((name, arguments))
            run.take(name, arguments)
            assert run.matches(protocol, state), steps
            taken.add(name)
    return taken
