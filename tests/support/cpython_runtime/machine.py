"""A machine at fixed bounds, whose actions change an ordinary state in place."""

import inspect

from cpython_runtime.domains import MessageKind, Record, Scalar, Set, read_domain
from cpython_runtime.language import FalseGuard, execute_file


class Action:
    """An action with the domains of its `parameters`.

    As in a scenario, a message `m` becomes three parameters: `m_sender`, `m_receiver` and `m_overtakes`.
    """

    def __init__(self, function, kinds):
        self.name = function.__name__
        self.parameters = {}
        self._function = function
        self._message_paths = {}
        _, *parameters = inspect.signature(function).parameters.values()
        for parameter in parameters:
            self._add_parameter(parameter.name, read_domain(parameter.annotation), kinds)

    def _add_parameter(self, name, domain, kinds):
        if isinstance(domain, Set):
            domain = domain.list_subsets()
        if isinstance(domain, Scalar):
            self.parameters[name] = domain
            return
        (path,) = (path for path, kind in kinds.items() if kind.message.struct is domain.struct)
        self._message_paths[name] = path
        self.parameters[f"{name}_sender"] = kinds[path].sender
        self.parameters[f"{name}_receiver"] = kinds[path].receiver
        self.parameters[f"{name}_overtakes"] = Scalar(range(kinds[path].capacity))

    def run(self, state, arguments):
        """Change the state, or raise `FalseGuard`, perhaps after some assignments."""
        arguments = dict(arguments)
        for name, path in self._message_paths.items():
            pair = arguments.pop(f"{name}_sender"), arguments.pop(f"{name}_receiver")
            position = arguments.pop(f"{name}_overtakes")
            messages = _get_messages(state, path)[pair]
            if position >= len(messages):
                raise FalseGuard
            arguments[name] = messages[position]
        self._function(state, **arguments)


class Machine:
    def __init__(self, text, bounds):
        protocol = execute_file(text, bounds)
        self.domain = read_domain(protocol["variables"])
        kinds = dict(_find_message_kinds(self.domain))
        losses = [_make_loss(path, kind) for path, kind in kinds.items()]
        self.initial = Action(protocol["initial"], kinds)
        self.actions = [Action(function, kinds) for function in (*protocol["actions"], *losses)]
        self.invariants = {function.__name__.title().replace("_", ""): function for function in protocol["invariants"]}


def _find_message_kinds(state_domain):
    """Yield each kind with its path, such as `("net", "response")`."""
    for variable, domain in state_domain.fields.items():
        if isinstance(domain, Record):
            for name, field in domain.fields.items():
                if isinstance(field, MessageKind):
                    yield (variable, name), field


def _get_messages(state, path):
    variable, name = path
    return getattr(getattr(state, variable), name)


def _make_loss(path, kind):
    """Return the action `lose_KIND`, which `per_pair` implies."""

    def lose_message(state, m: kind.message.struct):
        _get_messages(state, path).discard(m)

    lose_message.__name__ = f"lose_{path[-1]}"
    return lose_message
