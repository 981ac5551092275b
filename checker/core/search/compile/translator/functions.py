"""Translates kernels to LLVM IR. A kernel is an inner loop, such as that of the search, in a small subset of Python.

    @kernel
    def total(words, count):
        result = np.uint64(0)
        for i in range(count):
            result += read(words, i)
        return result

    text_of({total: (0, 0)})    # the IR, for two signed arguments

A kernel may call Python helpers that are marked with `@part`, and intrinsics such as `read`, which emit their own
instructions. Every call is inlined. A `_Frame` walks over the syntax tree of one call, and emits instructions as it
goes. An expression gives either a `Value`, which is a number at run time, or something that exists only during
translation: a tuple of values, a module, or a function.

A variable has one type, and must be assigned on every path to a use. Unsupported syntax raises `TypeError`.
"""

from __future__ import annotations

import ast
import inspect
import itertools
import textwrap
from collections import ChainMap
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache
from types import CodeType, ModuleType
from typing import Any, Final

from llvmlite import ir

from tidegauge.checker.core.search.compile.builder import Builder
from tidegauge.checker.core.search.compile.translator import arithmetic
from tidegauge.checker.core.search.compile.translator.arithmetic import (
    WORD,
    Value,
    emit_binary,
    emit_comparison,
    require_word,
    widen_integer,
    wrap_literal,
)

_RELATIONS: Final = {ast.Lt: "<", ast.LtE: "<=", ast.Eq: "==", ast.NotEq: "!=", ast.GtE: ">=", ast.Gt: ">"}


@dataclass(frozen=True, slots=True)
class _Intrinsic:
    emit: Callable[..., Any]
    signed: bool


def as_intrinsic(*, signed: bool = False) -> Callable[[Callable[..., Any]], Any]:
    """Make a function that emits IR callable from kernels. It is given the builder and the arguments.

    `signed` describes its result.
    """
    return lambda emit: _Intrinsic(emit, signed)


def part(function: Callable[..., Any]) -> Any:
    """Mark a function as callable from kernels."""
    vars(function)["py_func"] = function  # the attribute by which `_Frame.emit_call` recognises it
    return function


kernel = part  # a kernel is simply a helper that is also passed to `text_of`


def text_of(kernels: Mapping[Any, Sequence[object]]) -> str:
    """Translate kernels to a module, with a function `i64 NAME(const i64 *arguments)` for each.

    The arguments have the types of the examples. Each takes one word, and tuples are flattened.
    """
    module = ir.Module("kernels")
    for function, examples in kernels.items():
        _define_kernel(module, function, tuple(examples))
    return str(module)


def _define_kernel(module: ir.Module, function: Any, examples: tuple[object, ...]) -> None:
    """Add one kernel. Its first block has only the stack slots, which is where LLVM looks for them."""
    entry = ir.Function(module, ir.FunctionType(WORD, [WORD.as_pointer()]), function.__name__)
    stack = ir.IRBuilder(entry.append_basic_block())
    builder = Builder(entry.append_basic_block())
    addresses = (builder.gep(entry.args[0], [WORD(position)]) for position in itertools.count())
    arguments = _map_values(lambda example: Value(builder.load(next(addresses)), example.signed), examples)
    result = _Frame(function, builder, stack, ()).inline(arguments)
    builder.ret(WORD(0) if result is None else require_word(result))
    stack.branch(entry.blocks[1])


def _map_values(transform: Callable[..., Any], item: Any, *parallel_items: Any) -> Any:
    """Apply `transform` to each value in nested tuples, together with the matching values of the `parallel_items`."""
    if isinstance(item, tuple):
        # `_make` keeps the type of a named tuple.
        return getattr(item, "_make", tuple)(
            [_map_values(transform, *row) for row in zip(item, *parallel_items, strict=True)]
        )
    item = wrap_literal(item)
    if not isinstance(item, Value | None):
        raise TypeError(f"kernels have no values of type {type(item).__name__}")
    return None if item is None else transform(item, *parallel_items)


def _type_of(item: Any) -> Any:
    """Return what must be equal for two values to fit one variable: the LLVM type and sign of each part."""
    if isinstance(item, tuple):
        return type(item), *map(_type_of, item)
    return _map_values(lambda value: (str(value.code.type), value.signed), item)


@cache
def _parse_function(code: CodeType) -> tuple[list[ast.stmt], set[str]]:
    """Return a function's body, and the names that it assigns."""
    tree = ast.parse(textwrap.dedent(inspect.getsource(code))).body[0]
    if not isinstance(tree, ast.FunctionDef):
        raise TypeError("write a kernel with `def`")
    names = (node for node in ast.walk(tree) if isinstance(node, ast.Name))
    return tree.body, {name.id for name in names if isinstance(name.ctx, ast.Store)}


class _Frame:
    """The translation of one call. Its variables are on the stack, from where LLVM moves them to registers."""

    def __init__(self, function: Any, builder: Builder, stack: ir.IRBuilder, callers: tuple[Any, ...]) -> None:
        if function in callers:
            raise TypeError("kernels cannot recurse")
        self.function = function
        self.builder = builder
        self.stack = stack
        self.call_stack = (*callers, function)
        self.body, self.locals = _parse_function(function.__code__)
        cells = zip(function.__code__.co_freevars, function.__closure__ or (), strict=True)
        closure = {name: cell.cell_contents for name, cell in cells}
        self.constants = ChainMap(closure, function.__globals__, function.__builtins__)
        self.slots: dict[object, tuple[Any, Any]] = {}  # type and address, by a variable's name or a temporary's block
        # The variables that are sure to have a value: here, and at the start of each block that a jump leads to.
        self.assigned: set[object] = set()
        self.assigned_at: dict[ir.Block, set[object]] = {}
        self.exit_block = builder.append_basic_block()

    def inline(self, arguments: Sequence[Any]) -> Any:
        """Emit the function's body for these arguments, and return its result."""
        bound = inspect.signature(self.function, follow_wrapped=False).bind(*arguments)
        bound.apply_defaults()
        # An argument needs a place on the stack only if the body assigns it.
        self.constants.update(bound.arguments)
        for name in sorted(self.locals & bound.arguments.keys()):
            self.store(name, bound.arguments[name])
        implicit_return = ast.copy_location(ast.Return(None), self.body[-1])
        self.emit_statements([*self.body, implicit_return], loop_targets=(), after=self.exit_block)
        if not self.enter_block(self.exit_block):
            raise TypeError(f"{self.function.__name__} never returns")
        # `return` stores its value under this name, whose space keeps it from clashing with any variable.
        return self.load("the result")

    def store(self, name: object, item: Any) -> None:
        """Assign a variable or a temporary. The first assignment fixes its type."""
        if name not in self.slots:
            slot = _map_values(lambda value: Value(self.stack.alloca(value.code.type), value.signed), item)
            self.slots[name] = _type_of(item), slot
        slot_type, slot = self.slots[name]
        if slot_type != _type_of(item):
            raise TypeError(f"{name if isinstance(name, str) else 'an expression'} has two types, or two signs")
        _map_values(lambda value, address: self.builder.store(value.code, address.code), item, slot)
        self.assigned.add(name)

    def load(self, name: object) -> Any:
        """Emit a read of a variable or a temporary."""
        if name not in self.assigned:
            raise TypeError(f"{name} may have no value here")
        return _map_values(lambda slot: Value(self.builder.load(slot.code), slot.signed), self.slots[name][1])

    def append_blocks(self, count: int) -> list[ir.Block]:
        return [self.builder.append_basic_block() for _ in range(count)]

    def jump(self, *targets: ir.Block, on: Any = None) -> None:
        """End the block with a jump, which is conditional if `on` is given.

        A variable counts as assigned in a target only if it is assigned on every jump there.
        """
        for target in targets:
            self.assigned_at[target] = self.assigned_at.get(target, self.assigned) & self.assigned
        if on is None:
            self.builder.branch(*targets)
        else:
            self.builder.cbranch(on, *targets)

    def enter_block(self, block: ir.Block) -> bool:
        """Continue in a block, and say whether anything leads there."""
        self.builder.position_at_end(block)
        self.assigned = set(self.assigned_at.get(block, ()))
        if block not in self.assigned_at:
            self.builder.unreachable()
        return block in self.assigned_at

    def emit_statements(self, body: Sequence[ast.stmt], loop_targets: Sequence[ir.Block], after: ir.Block) -> None:
        """Emit statements, and then jump to `after`. `loop_targets` are the blocks for `continue` and `break`."""
        for node in body:
            try:
                self.emit_statement(node, loop_targets)
            except TypeError as error:
                code = self.function.__code__
                raise TypeError(f"{code.co_filename}:{code.co_firstlineno + node.lineno - 1}:\n{error}") from None
            if self.builder.block.is_terminated:
                return
        self.jump(after)

    def emit_statement(self, node: ast.stmt, loop_targets: Sequence[ir.Block]) -> None:
        match node:
            case ast.Pass():
                pass
            case ast.Expr(value):
                self.evaluate(value)
            case ast.Assign([target], value):
                self.assign(target, self.evaluate(value))
            case ast.AugAssign(ast.Name(name), operator, value):
                self.store(name, emit_binary(self.builder, type(operator), self.load(name), self.evaluate(value)))
            case ast.AugAssign(ast.Subscript(array, index), operator, value):
                address = self.emit_address(self.evaluate(array), index)
                self.write(address, emit_binary(self.builder, type(operator), self.read(address), self.evaluate(value)))
            case ast.Return(result):
                self.store("the result", self.evaluate(result) if result else None)
                self.jump(self.exit_block)
            case ast.Continue():
                self.jump(loop_targets[0])
            case ast.Break():
                self.jump(loop_targets[1])
            case ast.If(test, body, otherwise):
                true_block, false_block, after = self.append_blocks(3)
                self.branch_on(test, true_block, false_block)
                for block, statements in ((true_block, body), (false_block, otherwise)):
                    self.enter_block(block)
                    self.emit_statements(statements, loop_targets, after)
                self.enter_block(after)
            case ast.While(test, body, []):
                head, body_block, after = self.append_blocks(3)
                self.jump(head)
                self.enter_block(head)
                # `while True` gets no edge to `after`, so what is assigned before each `break` counts there.
                if isinstance(test, ast.Constant) and test.value:
                    self.jump(body_block)
                else:
                    self.branch_on(test, body_block, after)
                self.enter_block(body_block)
                self.emit_statements(body, (head, after), head)
                self.enter_block(after)
            case ast.For(_, ast.Call(ast.Name() as callee, bounds, []), _, []) if self.evaluate(callee) is range:
                self.emit_range_loop(node, *[self.evaluate(bound) for bound in bounds])
            case ast.For(target, ast.Tuple([_, *_] as items), body, []):  # a loop over a tuple is unrolled
                ends = self.append_blocks(len(items))
                for item, end in zip(self.evaluate(node.iter), ends, strict=True):
                    if not self.builder.block.is_terminated:
                        self.assign(target, item)
                        self.emit_statements(body, (end, ends[-1]), end)
                    self.enter_block(end)
            case _:
                raise TypeError(f"kernels do not support this form of {type(node).__name__}")

    def emit_range_loop(
        self, node: ast.For, start: Value, stop: Value | None = None, step: Value | None = None
    ) -> None:
        if stop is None:
            stop = start
            start = Value(require_word(stop).type(0), stop.signed)
        stride = require_word(step or wrap_literal(1))
        if getattr(stride, "constant", 0) <= 0:  # only a constant has that attribute
            raise TypeError("the step of a range must be a positive constant")
        body_block, end, after = self.append_blocks(3)
        # The counter is a temporary, which is named by the loop's block.
        self.store(body_block, start)
        self.jump(body_block, after, on=emit_comparison(self.builder, "<", start, stop))
        self.enter_block(body_block)
        counter = self.load(body_block)
        self.assign(node.target, counter)
        next_counter = Value(self.builder.add(counter.code, stride), arithmetic.require_same_sign(start, stop))
        self.emit_statements(node.body, (end, after), end)
        if self.enter_block(end):
            self.store(body_block, next_counter)
            should_continue = emit_comparison(self.builder, "<", next_counter, stop)
            if step:  # a longer step can overflow
                should_continue = self.builder.and_(
                    should_continue, emit_comparison(self.builder, "<", counter, next_counter)
                )
            self.jump(body_block, after, on=should_continue)
        self.enter_block(after)

    def assign(self, target: ast.expr, item: Any) -> None:
        match target:
            case ast.Name(name):
                self.store(name, item)
            case ast.Tuple(targets) if isinstance(item, tuple) and len(item) == len(targets):
                for element_target, value in zip(targets, item, strict=True):
                    self.assign(element_target, wrap_literal(value))
            case ast.Subscript(array, index):
                self.write(self.emit_address(self.evaluate(array), index), item)
            case _:
                raise TypeError(f"cannot assign this to `{ast.unparse(target)}`")

    def emit_address(self, array: Any, index: ast.expr) -> Value:
        """Emit the address of `array[index]`."""
        if not isinstance(array, Value) or not isinstance(array.code.type, ir.PointerType):
            raise TypeError("only a pointer can be indexed, or a tuple by a literal")
        return Value(self.builder.gep(array.code, [require_word(self.evaluate(index))]), array.signed)

    def read(self, address: Value) -> Value:
        return widen_integer(self.builder, self.builder.load(address.code), address.signed)

    def write(self, address: Value, value: Value) -> None:
        self.builder.store(self.builder.trunc(require_word(value), address.code.type.pointee), address.code)

    def branch_on(self, test: ast.expr, true_block: ir.Block, false_block: ir.Block, keep: object = None) -> None:
        """Jump by the truth of an expression. Its value goes to the temporary `keep`, if there is one."""
        if isinstance(test, ast.BoolOp):
            for operand in test.values[:-1]:
                (next_operand_block,) = self.append_blocks(1)
                if isinstance(test.op, ast.And):
                    self.branch_on(operand, next_operand_block, false_block, keep)
                else:
                    self.branch_on(operand, true_block, next_operand_block, keep)
                self.enter_block(next_operand_block)
            self.branch_on(test.values[-1], true_block, false_block, keep)
            return
        value = self.evaluate(test)
        if keep:
            self.store(keep, value)
        self.jump(true_block, false_block, on=self.builder.icmp_unsigned("!=", require_word(value), WORD(0)))

    def evaluate(self, node: ast.expr) -> Any:
        """Emit an expression, and return its value."""
        builder = self.builder
        match node:
            case ast.Constant(constant):
                return wrap_literal(constant)
            case ast.Name(name):
                is_constant = name in self.constants and name not in self.locals
                return wrap_literal(self.constants[name]) if is_constant else self.load(name)
            case ast.Attribute(base, name):
                owner = self.evaluate(base)
                if isinstance(owner, tuple | ModuleType) and hasattr(owner, name):
                    return wrap_literal(getattr(owner, name))
            case ast.Tuple(items):
                return tuple(map(self.evaluate, items))
            case ast.Subscript(base, index):
                match self.evaluate(base), index:
                    case tuple(values), ast.Constant(int(position)) if position < len(values):
                        return wrap_literal(values[position])
                    case array, _:
                        return self.read(self.emit_address(array, index))
            case ast.BinOp(left, operator, right):
                return emit_binary(builder, type(operator), self.evaluate(left), self.evaluate(right))
            case ast.UnaryOp(ast.Not(), operand):
                return Value(
                    builder.zext(builder.icmp_unsigned("==", require_word(self.evaluate(operand)), WORD(0)), WORD)
                )
            case ast.UnaryOp(ast.USub() | ast.Invert() as sign, operand):
                value = self.evaluate(operand)
                return Value(
                    (builder.neg if isinstance(sign, ast.USub) else builder.not_)(require_word(value)), value.signed
                )
            case ast.Compare(left, [relation], [right]) if type(relation) in _RELATIONS:
                holds = emit_comparison(builder, _RELATIONS[type(relation)], self.evaluate(left), self.evaluate(right))
                return Value(builder.zext(holds, WORD))
            case ast.BoolOp():
                (after,) = self.append_blocks(1)
                self.branch_on(node, after, after, keep=after)
                self.enter_block(after)
                return self.load(after)
            case ast.IfExp(test, then, otherwise):
                true_block, false_block, after = self.append_blocks(3)
                self.branch_on(test, true_block, false_block)
                for block, side in ((true_block, then), (false_block, otherwise)):
                    self.enter_block(block)
                    self.store(after, self.evaluate(side))
                    self.jump(after)
                self.enter_block(after)
                return self.load(after)
            case ast.Call(ast.Attribute(base, "_replace"), [], [ast.keyword(str(name), value)]):
                owner = self.evaluate(base)
                if name in getattr(owner, "_fields", ()):  # a field of a named tuple
                    return owner._replace(**{name: self.evaluate(value)})
            case ast.Call(callee, arguments, []):
                return self.emit_call(self.evaluate(callee), [self.evaluate(argument) for argument in arguments])
        raise TypeError(f"kernels do not support `{ast.unparse(node)}`")

    def emit_call(self, callee: Any, arguments: list[Any]) -> Any:
        """Emit a call of an intrinsic, a `part`, the constructor of a named tuple, or a builtin."""
        if isinstance(callee, _Intrinsic):
            code = callee.emit(self.builder, *_map_values(lambda value: value.code, tuple(arguments)))
            return None if code is None else widen_integer(self.builder, code, callee.signed)
        if hasattr(callee, "py_func"):
            return _Frame(callee.py_func, self.builder, self.stack, self.call_stack).inline(arguments)
        if hasattr(callee, "_fields"):
            return callee(*arguments)
        return arithmetic.emit_builtin_call(self.builder, callee, arguments)
