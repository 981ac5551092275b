"""Prints the source of the Kafka model as it runs for one spec, for `tidegauge show`.

The model is configurable. It branches on settings (features), calls replaceable functions (rules), and announces events
(hooks) to the handlers that extensions install. A reader of one spec wants none of that indirection:

    as written                                    as printed, with clean elections and no ELR
    if features.has_elr: ...                      nothing
    rules.succession.follows(state, successor)    from_isr(state, successor)
    hook("elect", state, successor)               a call of each handler of that event

To learn what such names stand for, the caller first runs the model on symbolic states (stages it), and records each
call as a `CallContext`. That has the values of the local `names`, and a dict of the rules then in force (`mechanisms`).
The printer evaluates pieces of source in all contexts of a function, and rewrites a piece if they agree.

The base class walks the syntax tree. It asks `constant_value` which branches to drop, and `render_statement` and
`render_expression` for the text of the rest. One call may run several functions, such as an action and its handlers.
`expand_call` lists these callees in order, each with the number of arguments that it takes, or None for all.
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

from tidegauge.checker.spec.show.calls import CallContext, CalledFunction, FunctionKey, function_key
from tidegauge.checker.spec.show.functions import (
    CallSequence,
    Definition,
    Listing,
    PrintedFunction,
    Printer,
    find_definition,
)
from tidegauge.checker.spec.show.pruning import UNKNOWN, Pruner, dedent_once, indent_of, names_in
from tidegauge.model.errors import ModelError, SourceLocation
from tidegauge.model.kafka.bounds import Bounds
from tidegauge.model.kafka.layout import PASSED, SELECTED
from tidegauge.model.kafka.truncation.loading import is_custom
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.language.marks import ActionFunction, PredicateFunction
from tidegauge.model.language.staging.draft import drafts
from tidegauge.model.language.staging.source_location import is_client_file
from tidegauge.model.study.extension import context, handlers
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.extension.features import Features
from tidegauge.model.study.roles.assumption import note_rejoined

#: Matches `file:function` for plumbing: code that only passes calls on or checks results, and is not printed.
_PLUMBING_PATTERN: Final = re.compile(
    r"model/study/(staging/|extension/)|model/kafka/(hooks\.py|layout\.py|truncation/(any_protocol|loading|policy\.py:[_<]))"
)
#: Methods of a truncation policy that are written out where they are called, so that a fetch reads as one piece.
_INLINED_METHODS: Final = (Policy.epoch_asked_by.__code__, Policy.fetch_check.__code__)
# The global objects through which the model reads its configuration.
_CONFIGURATION_GLOBALS: Final = (
    context.features,
    context.rules,
    context.chosen,
    handlers.has_handlers,
    handlers.is_handled,
)
_HANDLER_QUERIES: Final = {"has_handlers", "is_handled"}
#: Rules that one step passes to its parts, and that so depend on which steps the bounds allow.
_PER_STEP_RULES: Final = ("_is_part", "_log_start")
_BOUND_NAMES: Final = {field.name for field in fields(Bounds)}
#: The initial state passes this bound to no effect, so it is not worth a note.
_INITIAL_STATE_OVERRIDE: Final = {"epochs": 1}
_MAX_LINE_LENGTH: Final = 120


class KafkaPrinter(Pruner):
    """Prints one function. The base class drops the branches that constant conditions rule out.

    `listing` has all observed functions, by a key of file, line and name. `called` is this function's entry there, with
    its code, globals (`module`) and contexts. The base class keeps both, and keeps the syntax tree as `definition`.
    """

    # The model calls this at the end of a step, to note which restarted brokers are back in the ISR.
    final_calls = ((note_rejoined, "state, before"),)

    def __init__(self, listing: Listing, called: CalledFunction, node: Definition) -> None:
        super().__init__(listing, called, node)
        code = called.code
        descendants = [child for part in ast.iter_child_nodes(node) for child in ast.walk(part)]
        self.locals = {child.arg for child in descendants if isinstance(child, ast.arg)} | {*code.co_freevars}
        assigned_names = {
            child.id for child in descendants if isinstance(child, ast.Name) and isinstance(child.ctx, ast.Store)
        }
        assigned_names |= {child.name for child in descendants if isinstance(child, ast.FunctionDef)}
        # A local would hide a function of the same name, so such a function is printed with its file as a prefix.
        self.shadowing_names = self.locals = self.locals | assigned_names
        # A function requests a rule by having a keyword-only parameter of that name.
        requested_rules = {parameter.arg for parameter in node.args.kwonlyargs} - {*_PER_STEP_RULES}
        self.contexts = _distinct_contexts(called.contexts, {*requested_rules, *code.co_freevars}, assigned_names)
        # These locals hold configuration and not state, so a test of them can be decided while printing.
        self.setting_names = {
            name
            for call in self.contexts
            for name, value in call.names.items()
            if isinstance(value, Policy | Features | Model)
            or (name in requested_rules and isinstance(value, bool | str))
        }
        # the functions that the printed text calls, and that must be printed too
        self.needs: list[FunctionKey] = []
        self.types: list[PrintedFunction] = []
        # comments to print above the current statement
        self.notes: list[str] = []
        self.inlined_arguments: dict[str, str] = {}  # by parameter, if this function is being inlined
        self.values_of = cache(self._evaluate_in_contexts)
        self.callee_lists_of = cache(self._find_callee_lists)

    @staticmethod
    def rewrites(file: str) -> bool:
        """Whether the file is part of Kafka's protocol. Any other file, such as a user's, is printed as written."""
        place = SourceLocation(file, 0)
        return (
            place.is_ours
            and place.portable_file.startswith(("model/kafka/", "model/study/"))
            and not _PLUMBING_PATTERN.match(place.portable_file)
        )

    @staticmethod
    def is_plumbing(key: FunctionKey) -> bool:
        file, _, name = key
        place = SourceLocation(file, 0)
        return Printer.is_plumbing(key) or bool(
            place.is_ours and _PLUMBING_PATTERN.match(f"{place.portable_file}:{name}")
        )

    @classmethod
    def expand_call(cls, function: Any) -> CallSequence:
        """Return the callees behind a function, by looking through the wrappers that the plumbing puts around it.

        A wrapper is recognised by its qualified name, and its closure has what it would call. For example, a handler
        after `write` turns that action into the inner function `extended` of `Model._extend`, which expands to
        [write, handler]. Renaming such a wrapper or its variables needs a change here.
        """
        if isinstance(function, ActionFunction | PredicateFunction):
            return cls.expand_call(function.function)
        if not hasattr(function, "__code__") or not cls.is_plumbing(function_key(function.__code__)):
            return [(function, None)]
        closure = inspect.getclosurevars(function).nonlocals
        match function.__code__.co_qualname.replace("<locals>.", ""):
            # These check the result of a truncation policy's function, which has the same name without the underscore.
            case "Policy._asked" | "Policy._answer" | "Policy._cut":
                return cls.expand_call(getattr(function.__self__, function.__name__[1:]))
            # The next three look up their target at each call, since a later extension may replace it.
            case "rule.mark.call":  # calls `rules.BUNDLE.PART`, or `rules.BUNDLE` if there is no part
                rule_path = f"{closure['bundle']}.{closure['part']}".rstrip(".")
                return cls.expand_call(attrgetter(rule_path)(context.rules))
            case "Model.final.call":  # calls the model's rule of this name
                return cls.expand_call(closure["self"].rule(closure["name"]))
            case "Model._as_part.run":  # calls the action that `final()` returns
                return cls.expand_call(closure["final"]())
            # This is an action with a handler before or after it. `taken` is the handler's number of arguments.
            case "Model._extend.extended":
                action = cls.expand_call(closure["action"])
                handler_function, _ = cls.expand_call(closure["handler"])[0]
                handler = [(handler_function, closure["taken"])]
                return handler + action if closure["side"] == handlers.BEFORE else action + handler
        return cls.expand_call(function.__wrapped__) if hasattr(function, "__wrapped__") else [(function, None)]

    def print_function(self) -> PrintedFunction:
        """Return the function's rewritten source, marked as needless if it does nothing or is inlined."""
        node = self.definition
        code = self.called.code
        if not self.rewrites(code.co_filename) or isinstance(node, ast.Lambda):
            return super().print_function()
        text = "\n".join(self.prune_function(node))
        # A truncation policy's methods are printed as plain functions.
        text = text.replace("self, ", "", 1) if code.co_qualname.startswith("Policy.") else text
        tree: Any = ast.parse(text).body[0]
        body_start = 0 if ast.get_docstring(tree) is None else 1
        is_empty = all(isinstance(statement, ast.Pass) for statement in tree.body[body_start:])
        place = SourceLocation(code.co_filename, node.lineno)
        lines = tuple(text.split("\n"))
        return PrintedFunction(
            node.name, place, lines, (*self.needs,), (*self.types,), is_empty or code in _INLINED_METHODS
        )

    # Values

    def _evaluate_in_contexts(self, node: ast.expr, resolve: Callable[[Any], CallSequence] | None = None) -> list[Any]:
        """Return the expression's distinct values in all contexts, after `resolve`. Return [] if any is unknown."""
        code = compile(ast.Expression(node), "", "eval")
        values: list[Any] = []
        for call in self.contexts:
            # The expression reads a local whose value was not recorded.
            if not names_in(node) & self.locals <= call.names.keys():
                return []
            # Features and rules are looked up in the step that is being staged (the top draft), so imitate one.
            draft: Any = SimpleNamespace(mechanisms=call.mechanisms, _variables=call.variables)
            drafts.append(draft)
            try:
                try:
                    value = eval(code, self.called.module, call.names)
                except (AttributeError, KeyError, TypeError):  # in a branch that this variant does not take
                    return []
                value = resolve(value) if resolve else value  # a failure here must not leave the shipped name standing
            except ModelError:  # a rule that this variant lacks
                return []
            finally:
                drafts.pop()
            is_comparable = resolve or isinstance(value, str)  # == on others may be symbolic
            if not any(value is other or (is_comparable and value == other) for other in values):
                values.append(value)
        return values

    def constant_value(self, node: ast.expr) -> object:
        """Return the expression's value if it is constant for this spec, and otherwise `UNKNOWN`. Bounds stay names."""
        names = names_in(node)
        module = self.called.module
        setting_names = {
            name
            for name in names
            if name in self.setting_names or id(self._lookup_global(name)) in map(id, _CONFIGURATION_GLOBALS)
        }
        calls = {ast.unparse(child.func) for child in ast.walk(node) if isinstance(child, ast.Call)}
        # The expression must name a setting. It may call nothing but the tests for handlers, and its other names must
        # be global functions, as when a rule is compared with one.
        reads_only_settings = (
            setting_names
            and calls <= _HANDLER_QUERIES
            and all(inspect.isfunction(module.get(name)) for name in names - setting_names)
        )
        if not reads_only_settings or "bounds" in ast.unparse(node):
            return UNKNOWN
        values = self.values_of(node)
        return values[0] if len(values) == 1 and isinstance(values[0], bool | str | None) else UNKNOWN

    def _lookup_global(self, name: str) -> object:
        return None if name in self.locals else self.called.module.get(name)

    # Calls

    def render_statement(self, node: ast.stmt) -> list[str]:
        """Return a statement's lines, below the comments that printing it has called for."""
        outer_notes = self.notes
        self.notes = []
        lines = self._expand_statement(node)
        lines = super().render_statement(node) if lines is None else lines
        notes = self.notes
        self.notes = outer_notes
        comment_prefix = f"{indent_of(node)}# "
        comments = wrap(
            " ".join(dict.fromkeys(notes)),
            80,
            initial_indent=comment_prefix,
            subsequent_indent=comment_prefix,
            break_long_words=False,
        )
        return lines and [*comments, *chain(*map(_wrap_long_call, lines))]

    def _expand_statement(self, node: ast.stmt) -> list[str] | None:
        """Return the direct calls that replace a statement of the extension machinery, or None for other statements."""
        indent = indent_of(node)
        match node:
            # `with passing(no_election): BODY` replaces rules while BODY runs. The calls in BODY are printed with those
            # rules resolved, so BODY alone remains.
            case ast.With([ast.withitem(ast.Call(ast.Name("passing"), [ast.Name(name)]))], body):
                return [f"{indent}# With the rules in `{name}`:", *dedent_once(self.render_block(body))]
            case ast.With([ast.withitem(ast.Call(ast.Name("passing" | "with_rules")))], body):
                return dedent_once(self.render_block(body))
            # `with as_step_of("propose_shrink", …): BODY` becomes BODY between the calls of that action's handlers.
            case ast.With([ast.withitem(ast.Call(ast.Name("as_step_of")) as call)], body):
                before, after = self._format_surrounding_handlers(call)
                return [
                    *(indent + line for line in before),
                    *dedent_once(self.render_block(body)),
                    *(indent + line for line in after),
                ]
            # In `stack.enter_context(as_step_of(…))`, the later handlers run when that `ExitStack` closes, in reverse.
            # So the call `handler(state)` is printed as `stack.callback(handler, state)`.
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(stack), "enter_context"), [ast.Call() as call])):
                before, after = self._format_surrounding_handlers(call)
                callbacks = (f"{stack}.callback({line.replace('(', ', ', 1)}" for line in reversed(after))
                return [indent + line for line in (*before, *callbacks)]
            # `with Unfinished() as fetch: BODY` makes a user's handlers wait for `fetch.finish()`. Without such
            # handlers, only BODY remains.
            case ast.With([ast.withitem(ast.Call(ast.Name("Unfinished")))], body) if not self._has_custom_handlers():
                return dedent_once(self.render_block(body))
            case ast.Expr(ast.Call(ast.Attribute(ast.Name(), "finish" | "cancel"))) if not self._has_custom_handlers():
                return []
            # These tell a user's handlers how the initial state came about.
            case ast.Expr(ast.Call(ast.Name("announce_epoch_zero" | "announce_history"))):
                note = "# Custom handlers now run for the events that led to this state, without their guards."
                if not self.listing.has_custom_code:
                    return []
                return [indent + note]
            case ast.Expr(ast.Call(ast.Name("hook" | "announce" as kind), [event, *arguments], keywords)):
                return self._expand_event(kind, event, arguments, keywords, indent)
            # `run_handler(handler, state)` becomes `handler(state)`.
            case ast.Expr(ast.Call(ast.Name("run_handler"), [function, *arguments], keywords)):
                if callees := self._unique_callees(function):
                    return [indent + line for line in self._format_calls(callees, arguments, keywords)]
                argument_text = ", ".join(map(ast.unparse, (*arguments, *keywords)))
                return [f"{indent}{self.render_expression(function)}({argument_text})"]
            case ast.Expr(ast.Call(function, arguments, keywords)):
                # An ordinary call is expanded only if it does nothing, or runs several functions.
                callees = self._unique_callees(function)
                if not callees:
                    return None
                if all(self._is_empty(callee) for callee, _ in callees) or len(callees) > 1:
                    return [indent + line for line in self._format_calls(callees, arguments, keywords)]
        return None

    def _expand_event(
        self, kind: str, name: ast.expr, arguments: list[ast.expr], keywords: list[ast.keyword], indent: str
    ) -> list[str]:
        """Turn `hook("elect", state, when=test)` into `with only_if(test):` above a call of each handler.

        `announce` is like `hook`, but runs only users' handlers.
        """
        # The contexts can disagree: fewer handlers run while a spec's initial state is set up. Print the full list.
        callees = max(self.values_of(name, _hook_callees if kind == "hook" else _custom_hook_callees), key=len)
        lines = [indent + line for line in self._format_calls(callees, arguments, keywords)]
        guard_lines = [
            f"{indent}with only_if({self.render_expression(keyword.value)}):"
            for keyword in keywords
            if keyword.arg == "when"
        ]
        return [*guard_lines, *(f"    {line}" for line in lines)] if guard_lines and lines else lines

    def _format_surrounding_handlers(self, call: ast.Call) -> list[list[str]]:
        """The calls of the handlers before and after `as_step_of(action, ...)`."""
        action, *arguments = call.args
        lookups = (partial(_action_handlers, side, len(arguments)) for side in (handlers.BEFORE, handlers.AFTER))
        return [self._format_calls(self.values_of(action, lookup)[0], arguments, []) for lookup in lookups]

    def _format_calls(self, callees: CallSequence, arguments: list[ast.expr], keywords: list[ast.keyword]) -> list[str]:
        """Return a call for each callee that does anything.

        A handler gets only the keywords that it requests. An action gets all, since they replace rules while it runs.
        """
        lines = []
        for function, argument_count in callees:
            if not self._is_empty(function):
                keyword_names = inspect.getfullargspec(function).kwonlyargs
                named_args = [
                    f"{keyword.arg}={self.render_expression(keyword.value)}"
                    for keyword in keywords
                    if argument_count is None or keyword.arg in keyword_names
                ]
                function_name = self._format_function_name(function)
                positional_args = map(self.render_expression, arguments[:argument_count])
                lines.append(f"{function_name}({', '.join([*positional_args, *named_args])})")
        return lines

    def render_expression(self, node: ast.expr) -> str:
        """Return an expression's rewritten source, and note the classes and functions that it refers to."""
        if isinstance(node, ast.Call):
            class_ = self._lookup_global(ast.unparse(node.func))
            if inspect.isclass(class_) and class_.__module__.startswith(
                ("tidegauge.model.kafka.", "tidegauge.model.study.")
            ):
                self.types.append(_class_summary(class_))
        match node:
            case ast.Name(name) if name in self.inlined_arguments:
                return self.inlined_arguments[name]
            case ast.Attribute(ast.Name("chosen"), name) if name in _BOUND_NAMES:
                # `chosen.min_insync` is the spec's value of a bound, which a reader knows as `bounds.min_insync`.
                return f"bounds.{name}"
            case ast.Attribute(ast.Name("bounds"), name) | ast.Name(name) if name in _BOUND_NAMES:
                self._note_override(node, name)
            case ast.Name(ctx=ast.Store()) | ast.Attribute(ctx=ast.Store()):
                return ast.unparse(node)
            case ast.Call(function, arguments):
                first_callee = next((callee for callee, _ in self._unique_callees(function)), None)
                if first_callee is not None and first_callee.__code__ in _INLINED_METHODS:
                    return self._inline_method(first_callee, arguments)
            case ast.Name() | ast.Attribute():
                if callee_lists := self.callee_lists_of(node):
                    return self._format_reference(node, callee_lists)
        return super().render_expression(node)

    def _inline_method(self, function: Any, arguments: list[ast.expr]) -> str:
        """Print the expression that a method returns, with the arguments in place of its parameters."""
        called = self._calls_observed(function)
        method: Any = find_definition(function_key(called.code))
        inner_printer = KafkaPrinter(self.listing, called, method)
        inner_printer.needs = self.needs
        inner_printer.types = self.types
        inner_printer.shadowing_names = self.shadowing_names
        parameters = called.code.co_varnames[1:]  # without `self`
        inner_printer.inlined_arguments = dict(zip(parameters, map(self.render_expression, arguments), strict=True))
        inner_printer.read_file()
        return inner_printer.render_expression(method.body[-1].value)

    def _note_override(self, node: ast.expr, bound: str) -> None:
        """Add a comment if custom code gives this bound another value here than the spec does."""
        # A bare name means the bound only if it is a keyword-only parameter, which the model fills in.
        if isinstance(node, ast.Attribute) or bound in (parameter.arg for parameter in self.definition.args.kwonlyargs):
            # `PASSED` has the rules that a caller passed in place of the model's, and `SELECTED` the spec's choices.
            installed_rules = (call.mechanisms for call in self.contexts)
            effective_rules = [
                {**rules, **rules.get(PASSED, {})}
                for rules in installed_rules
                if rules.get(PASSED) != _INITIAL_STATE_OVERRIDE
            ]
            if any(rules[bound] != rules[SELECTED].chosen[bound] for rules in effective_rules if SELECTED in rules):
                values = sorted({str(rules[bound]) for rules in effective_rules})
                self.notes.append(f"Custom code sets {ast.unparse(node)} here: it is {_join_alternatives(values)}.")

    def _find_callee_lists(self, node: ast.expr) -> list[CallSequence]:
        """Return each distinct list of callees that the expression stands for. Empty unless all are protocol code."""
        if not _has_no_calls(node):
            return []
        values = self.values_of(node)
        if not values or not all(map(callable, values)):
            return []
        callee_lists = self.values_of(node, self.expand_call)
        codes = [
            tuple(getattr(_unwrap_callable(callee), "__code__", None) for callee, _ in callees)
            for callees in callee_lists
        ]
        # Every callee must be Python code outside the modelling language, the standard library and the plumbing.
        is_printable = all(code and is_client_file(code.co_filename) for group in codes for code in group)
        is_printable = is_printable and not any(
            self.is_plumbing(function_key(code)) for group in codes for code in group if code
        )
        if not is_printable:
            return []
        distinct_lists = dict(zip(codes, callee_lists, strict=True))
        return list(distinct_lists.values())

    def _unique_callees(self, node: ast.expr) -> CallSequence:
        """Return the expression's callees if they are the same in every context and all have names, or else []."""
        if not isinstance(node, ast.Name | ast.Attribute):
            return []
        callee_lists = self.callee_lists_of(node)
        has_names = len(callee_lists) == 1 and all(_has_name(callee) for callee, _ in callee_lists[0])
        if not has_names:
            return []
        return callee_lists[0]

    def _format_reference(self, node: ast.expr, callee_lists: list[CallSequence]) -> str:
        """Return the name of the expression's one callee. With several, keep the expression and add a comment."""
        names = [" then ".join(self._format_function_name(callee) for callee, _ in callees) for callees in callee_lists]
        source_name = ast.unparse(node)
        if len(self._unique_callees(node)) == 1:
            # If the source already calls the function by its name, in its own file, it needs no prefix.
            [(only_callee, _)] = callee_lists[0]
            code = only_callee.__code__
            is_direct_name = code.co_filename == self.called.code.co_filename and code.co_name == source_name
            return source_name if is_direct_name and source_name not in self.shadowing_names else names[0]
        # A call of a shipped object's method is left without a comment.
        if not all(
            inspect.ismethod(callee) and not is_custom(callee.__func__)
            for callees in callee_lists
            for callee, _ in callees
        ):
            self.notes.append(f"{source_name} stands for {_join_alternatives(names)}.")
        return source_name

    def _format_function_name(self, function: Any) -> str:
        """Return a function's name, prefixed by its file's if a variable or another function has the same name."""
        code = self._calls_observed(function).code
        self.needs.append(function_key(code))
        # Turn the file's name into an identifier that is neither a keyword nor a local.
        file = re.sub(r"\W|^(?=\d)", "_", Path(code.co_filename).stem)
        if iskeyword(file) or file in self.shadowing_names:
            file += "_py"
        if code.co_name == "<lambda>":
            return f"{file}.lambda_at_line_{code.co_firstlineno}"
        is_ambiguous = code.co_name in self.shadowing_names or self.listing.name_counts[code.co_name] > 1
        name = f"{file}.{code.co_name}" if is_ambiguous else code.co_name
        return f"partial({name}, ...)" if isinstance(function, partial) else name

    def _calls_observed(self, function: Any) -> CalledFunction:
        """Return the observed calls of a function. If staging never reached it, assume its caller's rules."""
        function = _unwrap_callable(function)
        if (key := function_key(function.__code__)) not in self.listing.called:
            # Make up the names that a call would have seen: its defaults, its closure, and the rules that it requests.
            defaults = {**(function.__kwdefaults__ or {}), "self": getattr(function, "__self__", None)}
            file, _, _ = key
            closure = inspect.getclosurevars(function).nonlocals if self.rewrites(file) else {}
            keyword_names = inspect.getfullargspec(function).kwonlyargs
            contexts = [
                call._replace(
                    names=defaults
                    | dict(closure)
                    | {name: call.mechanisms[name] for name in call.mechanisms.keys() & keyword_names}
                )
                for call in self.contexts
            ]
            self.listing.called[key] = CalledFunction(function.__code__, function.__globals__, contexts)
        return self.listing.called[key]

    def _is_empty(self, function: Any) -> bool:
        printed = self.listing.function(function_key(self._calls_observed(function).code))
        return bool(printed and printed.is_needless)

    def _has_custom_handlers(self) -> bool:
        """Whether any handler is attached before or after an action, or a user's handler to an event."""
        rules = self.contexts[0].mechanisms
        return bool(rules.get(handlers.OF_ACTIONS)) or any(map(is_custom, chain(*rules.get("hooks", {}).values())))


def _join_alternatives(texts: list[str]) -> str:
    return " or ".join(texts) + (", depending on the step" if len(texts) > 1 else "")


def _wrap_long_call(line: str) -> list[str]:
    """Put a call's arguments on a line of their own, if rewriting has made the line too long."""
    match = re.fullmatch(r"( *)([\w =]+\()([^#]*)\)", line) if len(line) > _MAX_LINE_LENGTH else None
    if not match:
        return [line]
    indent, opening, arguments = match.groups()
    return [indent + opening, f"{indent}    {arguments}", f"{indent})"]


def _distinct_contexts(contexts: Iterable[CallContext], rules: set[str], assigned: set[str]) -> list[CallContext]:
    """Drop duplicate contexts, keeping only the names that may stand for rules or for dataclasses of rules."""
    contexts_by_key = {}
    for call in contexts:
        names = {
            name: value
            for name, value in call.names.items()
            if name not in assigned and (name in rules or is_dataclass(value)) and _may_be_rule(value)
        }
        # Two calls are alike if they see the very same objects. `PASSED` has the rules that a caller has overridden.
        # Dicts and lists are bookkeeping, like `PASSED` itself or a queue of handlers. Some are made anew within
        # a step, and would make equal calls look different.
        effective_rules = {**call.mechanisms, **call.mechanisms.get(PASSED, {})}
        key = (
            *(id(value) for value in effective_rules.values() if not isinstance(value, dict | list)),
            *map(id, names.values()),
        )
        contexts_by_key[key] = call._replace(names=names)
    return list(contexts_by_key.values())


def _may_be_rule(value: object) -> bool:
    """Rule out symbolic values and numbers, which vary between steps."""
    is_staged = type(value).__module__.startswith("tidegauge.model.language.")
    return isinstance(value, ActionFunction | PredicateFunction | bool) or not (is_staged or isinstance(value, int))


def _has_no_calls(node: ast.expr) -> bool:
    """Whether the expression only looks something up, and so is safe to evaluate."""
    return not any(isinstance(child, ast.Call) for child in ast.walk(node))


def _unwrap_callable(function: Any) -> Any:
    """Return the function whose source stands for a `partial`, or for a user's callable object."""
    function = function.func if isinstance(function, partial) else function
    return function.__call__ if is_custom(type(function).__call__) else function


def _has_name(function: Any) -> bool:
    """Whether a name alone can stand for the function. A method needs its object, unless that is the one policy."""
    if inspect.ismethod(function):
        return isinstance(function.__self__, Policy)
    return inspect.isfunction(function)


def _hook_callees(hook: str) -> CallSequence:
    installed: Any = drafts[-1].mechanisms.get("hooks")
    hook_handlers = installed[hook] if installed else ()
    return [
        (callee, len(handlers.HOOKS[hook]))
        for handler in hook_handlers
        for callee, _ in KafkaPrinter.expand_call(handler)
    ]


def _custom_hook_callees(hook: str) -> CallSequence:
    return [(callee, argument_count) for callee, argument_count in _hook_callees(hook) if is_custom(callee)]


def _action_handlers(side: str, count: int, action: str) -> CallSequence:
    """Return the handlers on one side of an action, in running order. Before it, the last installed runs first."""
    installed: Any = drafts[-1].mechanisms.get(handlers.OF_ACTIONS, {})
    return list(installed.get((side, action, count), ()))[:: -1 if side == handlers.BEFORE else 1]


def _class_summary(class_: Any) -> PrintedFunction:
    """Return a class's source up to its first method, which is its docstring and fields."""
    lines, first_line = inspect.getsourcelines(class_)
    start = next(index for index, line in enumerate(lines) if line.startswith("class "))
    head = takewhile(lambda line: not line.lstrip().startswith(("def ", "@")), lines[start:])
    return PrintedFunction(
        class_.__name__, SourceLocation(inspect.getfile(class_), first_line + start), (*map(str.rstrip, head),)
    )
