"""Prints the Kafka model for one spec: features have their values, and calls name the rules and handlers that run.

An expression counts as fixed if it names only features and rules, and has the same value in every call of its function.
"""

from __future__ import annotations

import ast
import inspect
import re
from collections.abc import Callable, Iterable
from dataclasses import fields, is_dataclass
from functools import cache, partial
from itertools import chain, takewhile
from keyword import iskeyword
from operator import attrgetter
from pathlib import Path
from textwrap import wrap
from types import SimpleNamespace
from typing import Any, Final

from tidegauge.checker.spec._show.calls import Called, Context, Key, key_of
from tidegauge.checker.spec._show.functions import Definition, Function, Listing, Printer, Runs, definition
from tidegauge.checker.spec._show.pruning import UNKNOWN, Pruner, dedented, margin, names_in
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka._extension import context, handlers
from tidegauge.model.kafka._extension.assembly import Model
from tidegauge.model.kafka._extension.features import Features
from tidegauge.model.kafka._extension.loader import PASSED, is_custom
from tidegauge.model.kafka._protocol.assumption import note_rejoined
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language._internal.draft import drafts
from tidegauge.model.language._internal.source_location import is_the_authors
from tidegauge.model.language.marks import ActionFunction, PredicateFunction

#: By file and function, what only passes calls on or checks results.
_PLUMBING: Final = re.compile(r"model/kafka/(_staging/|_extension/|hooks\.py|truncation/policy\.py:[_<])")
#: Methods of a policy that are written out where they are called, so that a fetch reads as one piece.
_INLINED: Final = (Policy.epoch_asked_by.__code__, Policy.fetch_check.__code__)
_OF_SPEC: Final = (context.features, context.rules, context.chosen, handlers.has_handlers, handlers.is_handled)
_ASKS: Final = {"has_handlers", "is_handled"}
#: Rules that one step passes to its parts, and that so depend on which steps the bounds allow.
_OF_STEP: Final = ("_is_part", "_log_start")
_BOUNDS: Final = {each.name for each in fields(Bounds)}
#: What the initial state passes, to no effect.
_OF_EPOCH_ZERO: Final = {"epochs": 1}
_LONGEST: Final = 120


class KafkaPrinter(Pruner):
    endings = ((note_rejoined, "state, before"),)

    def __init__(self, listing: Listing, called: Called, node: Definition) -> None:
        super().__init__(listing, called, node)
        code = called.code
        inside = [each for part in ast.iter_child_nodes(node) for each in ast.walk(part)]
        self.locals = {each.arg for each in inside if isinstance(each, ast.arg)} | {*code.co_freevars}
        assigned = {each.id for each in inside if isinstance(each, ast.Name) and isinstance(each.ctx, ast.Store)}
        assigned |= {each.name for each in inside if isinstance(each, ast.FunctionDef)}
        self.shadows = self.locals = self.locals | assigned
        requested = {each.arg for each in node.args.kwonlyargs} - {*_OF_STEP}
        self.contexts = _distinct(called.contexts, {*requested, *code.co_freevars}, assigned)
        self.settings = {
            name
            for each in self.contexts
            for name, value in each.names.items()
            if isinstance(value, Policy | Features | Model) or (name in requested and isinstance(value, bool | str))
        }
        self.needs: list[Key] = []
        self.types: list[Function] = []
        self.notes: list[str] = []
        self.given: dict[str, str] = {}  # the arguments, where it is inlined
        self.values = cache(self._values)
        self.options = cache(self._options)

    @staticmethod
    def rewrites(file: str) -> bool:
        place = SourceLocation(file, 0)
        return (
            place.is_ours
            and place.portable_file.startswith("model/kafka/")
            and not _PLUMBING.match(place.portable_file)
        )

    @staticmethod
    def is_plumbing(key: Key) -> bool:
        place = SourceLocation(key[0], 0)
        return Printer.is_plumbing(key) or bool(place.is_ours and _PLUMBING.match(f"{place.portable_file}:{key[2]}"))

    @classmethod
    def runs(cls, function: Any) -> Runs:
        if isinstance(function, ActionFunction | PredicateFunction):
            return cls.runs(function.function)
        if not hasattr(function, "__code__") or not cls.is_plumbing(key_of(function.__code__)):
            return [(function, None)]
        free = inspect.getclosurevars(function).nonlocals
        match function.__code__.co_qualname.replace("<locals>.", ""):
            case "Policy._asked" | "Policy._answer" | "Policy._cut":
                return cls.runs(getattr(function.__self__, function.__name__[1:]))
            case "rule.mark.call":
                return cls.runs(attrgetter(f"{free['bundle']}.{free['part']}".rstrip("."))(context.rules))
            case "Model.final.call":
                return cls.runs(free["self"]._rule(free["name"]))
            case "Model._as_part.run":
                return cls.runs(free["final"]())
            case "Model._extend.extended":
                action = cls.runs(free["action"])
                handler_function = cls.runs(free["handler"])[0][0]
                handler = [(handler_function, free["taken"])]
                return handler + action if free["side"] == handlers.BEFORE else action + handler
        return cls.runs(function.__wrapped__) if hasattr(function, "__wrapped__") else [(function, None)]

    def printed(self) -> Function:
        node = self.definition
        code = self.called.code
        if not self.rewrites(code.co_filename) or isinstance(node, ast.Lambda):
            return super().printed()
        text = "\n".join(self.pruned(node))
        text = text.replace("self, ", "", 1) if code.co_qualname.startswith("Policy.") else text
        tree: Any = ast.parse(text).body[0]
        body_start = 0 if ast.get_docstring(tree) is None else 1
        is_empty = all(isinstance(each, ast.Pass) for each in tree.body[body_start:])
        place = SourceLocation(code.co_filename, node.lineno)
        lines = tuple(text.split("\n"))
        return Function(node.name, place, lines, (*self.needs,), (*self.types,), is_empty or code in _INLINED)

    # Values

    def _values(self, node: ast.expr, then: Callable[[Any], Runs] | None = None) -> list[Any]:
        """The different values that it has in the calls of the function, or none if one is not known."""
        code = compile(ast.Expression(node), "", "eval")
        found: list[Any] = []
        for each in self.contexts:
            if not names_in(node) & self.locals <= each.names.keys():
                return []
            draft: Any = SimpleNamespace(mechanisms=each.mechanisms, _variables=each.variables)
            drafts.append(draft)
            try:
                try:
                    value = eval(code, self.called.module, each.names)
                except (AttributeError, KeyError, TypeError):  # in a branch that this variant does not take
                    return []
                value = then(value) if then else value  # a failure here must not leave the shipped name standing
            except ModelError:  # a rule that this variant lacks
                return []
            finally:
                drafts.pop()
            is_plain = then or isinstance(value, str)  # == on others may be symbolic
            if not any(value is other or (is_plain and value == other) for other in found):
                found.append(value)
        return found

    def fixed(self, node: ast.expr) -> object:
        names = names_in(node)
        module = self.called.module
        roots = {name for name in names if name in self.settings or id(self._global(name)) in map(id, _OF_SPEC)}
        calls = {ast.unparse(each.func) for each in ast.walk(node) if isinstance(each, ast.Call)}
        is_fixed = roots and calls <= _ASKS and all(inspect.isfunction(module.get(n)) for n in names - roots)
        if not is_fixed or "bounds" in ast.unparse(node):
            return UNKNOWN
        values = self.values(node)
        return values[0] if len(values) == 1 and isinstance(values[0], bool | str | None) else UNKNOWN

    def _global(self, name: str) -> object:
        return None if name in self.locals else self.called.module.get(name)

    # Calls

    def statement(self, node: ast.stmt) -> list[str]:
        outer = self.notes
        self.notes = []
        lines = self._expanded(node)
        lines = super().statement(node) if lines is None else lines
        notes = self.notes
        self.notes = outer
        start = f"{margin(node)}# "
        comments = wrap(
            " ".join(dict.fromkeys(notes)), 80, initial_indent=start, subsequent_indent=start, break_long_words=False
        )
        return lines and [*comments, *chain(*map(_fitted, lines))]

    def _expanded(self, node: ast.stmt) -> list[str] | None:
        """What stands for a statement that runs any number of functions."""
        at = margin(node)
        match node:
            case ast.With([ast.withitem(ast.Call(ast.Name("passing"), [ast.Name(name)]))], body):
                return [f"{at}# With the rules in `{name}`:", *dedented(self.block(body))]
            case ast.With([ast.withitem(ast.Call(ast.Name("passing" | "with_rules")))], body):
                return dedented(self.block(body))  # the calls inside are printed as they run
            case ast.With([ast.withitem(ast.Call(ast.Name("as_step_of")) as call)], body):
                before, after = self._around(call)
                return [*(at + each for each in before), *dedented(self.block(body)), *(at + each for each in after)]
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(stack), "enter_context"), [ast.Call() as call])):
                before, after = self._around(call)
                later = (f"{stack}.callback({each.replace('(', ', ', 1)}" for each in reversed(after))
                return [at + each for each in (*before, *later)]
            case ast.With([ast.withitem(ast.Call(ast.Name("Unfinished")))], body) if not self._has_custom_handlers():
                return dedented(self.block(body))
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(), "finish" | "cancel"))) if not self._has_custom_handlers():
                return []
            case ast.Expr(ast.Call(ast.Name("announce_epoch_zero" | "announce_history"))):
                note = "# Custom handlers now run for the events that led to this state, without their guards."
                if not self.listing.has_custom_code:
                    return []
                return [at + note]
            case ast.Expr(ast.Call(ast.Name("hook" | "announce" as kind), [name, *arguments], keywords)):
                # Only the events before a given initial state run fewer handlers.
                runs = max(self.values(name, _handlers if kind == "hook" else _custom_handlers), key=len)
                lines = [at + each for each in self._calls(runs, arguments, keywords)]
                when = [f"{at}with only_if({self.text(each.value)}):" for each in keywords if each.arg == "when"]
                return [*when, *(f"    {each}" for each in lines)] if when and lines else lines
            case ast.Expr(ast.Call(ast.Name("run_handler"), [function, *arguments], keywords)):
                if runs := self._only(function):
                    return [at + each for each in self._calls(runs, arguments, keywords)]
                return [f"{at}{self.text(function)}({', '.join(map(ast.unparse, (*arguments, *keywords)))})"]
            case ast.Expr(ast.Call(function, arguments, keywords)):
                # An ordinary call is expanded only if it does nothing, or runs several functions.
                runs = self._only(function)
                if not runs:
                    return None
                if all(self._is_empty(each) for each, _ in runs) or len(runs) > 1:
                    return [at + each for each in self._calls(runs, arguments, keywords)]
        return None

    def _around(self, call: ast.Call) -> list[list[str]]:
        """The calls of the handlers before and after `as_step_of(action, ...)`."""
        action, *arguments = call.args
        sides = (partial(_of_action, side, len(arguments)) for side in (handlers.BEFORE, handlers.AFTER))
        return [self._calls(self.values(action, each)[0], arguments, []) for each in sides]

    def _calls(self, runs: Runs, arguments: list[ast.expr], keywords: list[ast.keyword]) -> list[str]:
        """A handler gets the keywords that it requests, and an action all: they replace rules while it runs."""
        lines = []
        for function, taken in runs:
            if not self._is_empty(function):
                wanted = inspect.getfullargspec(function).kwonlyargs
                named = [f"{k.arg}={self.text(k.value)}" for k in keywords if taken is None or k.arg in wanted]
                lines.append(f"{self._name(function)}({', '.join([*map(self.text, arguments[:taken]), *named])})")
        return lines

    def text(self, node: ast.expr) -> str:
        if isinstance(node, ast.Call):
            kind = self._global(ast.unparse(node.func))
            if inspect.isclass(kind) and kind.__module__.startswith("tidegauge.model.kafka."):
                self.types.append(_type(kind))
        match node:
            case ast.Name(name) if name in self.given:
                return self.given[name]
            case ast.Attribute(ast.Name("chosen"), name) if name in _BOUNDS:
                return f"bounds.{name}"
            case ast.Attribute(ast.Name("bounds"), name) | ast.Name(name) if name in _BOUNDS:
                self._note_override(node, name)
            case ast.Name(ctx=ast.Store()) | ast.Attribute(ctx=ast.Store()):
                return ast.unparse(node)
            case ast.Call(function, arguments):
                runs = self._only(function)
                if runs and runs[0][0].__code__ in _INLINED:
                    # Print the expression that the method returns, with the arguments in place of its parameters.
                    called = self._called(runs[0][0])
                    method: Any = definition(key_of(called.code))
                    inner = KafkaPrinter(self.listing, called, method)
                    inner.needs = self.needs
                    inner.types = self.types
                    inner.shadows = self.shadows
                    inner.given = dict(zip(called.code.co_varnames[1:], map(self.text, arguments), strict=True))
                    inner.read_file()
                    return inner.text(method.body[-1].value)
            case ast.Name() | ast.Attribute():
                if options := self.options(node):
                    return self._reference(node, options)
        return super().text(node)

    def _note_override(self, node: ast.expr, bound: str) -> None:
        """A mechanism may override a bound, or pass another value to an action."""
        if isinstance(node, ast.Attribute) or bound in (each.arg for each in self.definition.args.kwonlyargs):
            known = (each.mechanisms for each in self.contexts)
            rules = [{**each, **each.get(PASSED, {})} for each in known if each.get(PASSED) != _OF_EPOCH_ZERO]
            if any(each[bound] != each[context.SELECTED].chosen[bound] for each in rules if context.SELECTED in each):
                values = sorted({str(each[bound]) for each in rules})
                self.notes.append(f"Custom code sets {ast.unparse(node)} here: it is {_either(values)}.")

    def _options(self, node: ast.expr) -> list[Runs]:
        """What it runs in the calls of this function, if it is a function of the protocol."""
        if not _is_path(node):
            return []
        values = self.values(node)
        if not values or not all(map(callable, values)):
            return []
        options = self.values(node, self.runs)
        codes = [tuple(getattr(_plain(each), "__code__", None) for each, _ in runs) for runs in options]
        is_ours = all(code and is_the_authors(code.co_filename) for each in codes for code in each)
        is_ours = is_ours and not any(self.is_plumbing(key_of(code)) for each in codes for code in each if code)
        if not is_ours:
            return []
        distinct_lists = dict(zip(codes, options, strict=True))
        return list(distinct_lists.values())

    def _only(self, node: ast.expr) -> Runs:
        """What it runs, if that is always the same and has names."""
        if not isinstance(node, ast.Name | ast.Attribute):
            return []
        options = self.options(node)
        has_names = len(options) == 1 and all(_has_name(each) for each, _ in options[0])
        if not has_names:
            return []
        return options[0]

    def _reference(self, node: ast.expr, options: list[Runs]) -> str:
        """The name of what it runs. If there is no one name, it stays, and a comment says what it is."""
        names = [" then ".join(self._name(each) for each, _ in runs) for runs in options]
        written = ast.unparse(node)
        if len(self._only(node)) == 1:
            code = options[0][0][0].__code__
            is_own = code.co_filename == self.called.code.co_filename and code.co_name == written
            return written if is_own and written not in self.shadows else names[0]
        if not all(inspect.ismethod(each) and not is_custom(each.__func__) for runs in options for each, _ in runs):
            self.notes.append(f"{written} stands for {_either(names)}.")
        return written

    def _name(self, function: Any) -> str:
        """With that of its file, where a variable or another function has the same name."""
        code = self._called(function).code
        self.needs.append(key_of(code))
        file = re.sub(r"\W|^(?=\d)", "_", Path(code.co_filename).stem)
        if iskeyword(file) or file in self.shadows:
            file += "_py"
        if code.co_name == "<lambda>":
            return f"{file}.lambda_at_line_{code.co_firstlineno}"
        is_ambiguous = code.co_name in self.shadows or self.listing.names[code.co_name] > 1
        name = f"{file}.{code.co_name}" if is_ambiguous else code.co_name
        return f"partial({name}, ...)" if isinstance(function, partial) else name

    def _called(self, function: Any) -> Called:
        """One that staging has not reached would be called with the rules of this one."""
        function = _plain(function)
        if (key := key_of(function.__code__)) not in self.listing.called:
            own = {**(function.__kwdefaults__ or {}), "self": getattr(function, "__self__", None)}
            free = inspect.getclosurevars(function).nonlocals if self.rewrites(key[0]) else {}
            wanted = inspect.getfullargspec(function).kwonlyargs
            contexts = [
                each._replace(
                    names=own | dict(free) | {name: each.mechanisms[name] for name in each.mechanisms.keys() & wanted}
                )
                for each in self.contexts
            ]
            self.listing.called[key] = Called(function.__code__, function.__globals__, contexts)
        return self.listing.called[key]

    def _is_empty(self, function: Any) -> bool:
        printed = self.listing.function(key_of(self._called(function).code))
        return bool(printed and printed.is_needless)

    def _has_custom_handlers(self) -> bool:
        rules = self.contexts[0].mechanisms
        return bool(rules.get(handlers.OF_ACTIONS)) or any(map(is_custom, chain(*rules.get("hooks", {}).values())))


def _either(texts: list[str]) -> str:
    return " or ".join(texts) + (", depending on the step" if len(texts) > 1 else "")


def _fitted(line: str) -> list[str]:
    """A call that has grown longer than a line of the source has its arguments on a line of their own."""
    found = re.fullmatch(r"( *)([\w =]+\()([^#]*)\)", line) if len(line) > _LONGEST else None
    return [found[1] + found[2], f"{found[1]}    {found[3]}", f"{found[1]})"] if found else [line]


def _distinct(contexts: Iterable[Context], rules: set[str], assigned: set[str]) -> list[Context]:
    """With the names that may stand for rules: requested ones, and bundles among the arguments."""
    found = {}
    for each in contexts:
        names = {
            name: value
            for name, value in each.names.items()
            if name not in assigned and (name in rules or is_dataclass(value)) and _may_be_rule(value)
        }
        passed = {**each.mechanisms, **each.mechanisms.get(PASSED, {})}
        key = (
            *(id(value) for value in passed.values() if not isinstance(value, dict | list)),
            *map(id, names.values()),
        )
        found[key] = each._replace(names=names)
    return list(found.values())


def _may_be_rule(value: object) -> bool:
    is_staged = type(value).__module__.startswith("tidegauge.model.language.")
    return isinstance(value, ActionFunction | PredicateFunction | bool) or not (is_staged or isinstance(value, int))


def _is_path(node: ast.expr) -> bool:
    """It only looks something up."""
    return not any(isinstance(each, ast.Call) for each in ast.walk(node))


def _plain(function: Any) -> Any:
    function = function.func if isinstance(function, partial) else function
    return function.__call__ if is_custom(type(function).__call__) else function


def _has_name(function: Any) -> bool:
    """A method keeps its object, except a policy's."""
    if inspect.ismethod(function):
        return isinstance(function.__self__, Policy)
    return inspect.isfunction(function)


def _handlers(hook: str) -> Runs:
    installed: Any = drafts[-1].mechanisms.get("hooks")
    found = handlers.handlers_by_variables(hook, drafts[-1]._variables) if installed is None else installed[hook]
    return [(each, len(handlers.HOOKS[hook])) for handler in found for each, _ in KafkaPrinter.runs(handler)]


def _custom_handlers(hook: str) -> Runs:
    return [each for each in _handlers(hook) if is_custom(each[0])]


def _of_action(side: str, count: int, action: str) -> Runs:
    installed: Any = drafts[-1].mechanisms.get(handlers.OF_ACTIONS, {})
    return list(installed.get((side, action, count), ()))[:: -1 if side == handlers.BEFORE else 1]


def _type(kind: Any) -> Function:
    """Its docstring and fields."""
    lines, first = inspect.getsourcelines(kind)
    start = next(at for at, line in enumerate(lines) if line.startswith("class "))
    head = takewhile(lambda line: not line.lstrip().startswith(("def ", "@")), lines[start:])
    return Function(kind.__name__, SourceLocation(inspect.getfile(kind), first + start), (*map(str.rstrip, head),))
