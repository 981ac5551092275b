"""Reads the CPython bytecode of a user's model, to see how it uses the language's `with` blocks, calls and loops.

A model's function runs once on symbolic values, to build formulas. So the body of a conditional block always runs:

    with when(is_leader):
        limit = 1
    state.x = limit

Here `limit` would be 1 whatever the condition, so the code must be refused. `Block.reads_later` detects that, and
`Block.is_left_early` detects a `return`, `break` or `continue` out of the body.

`drops_result` catches a call whose result is thrown away by mistake. `starts_loop` and `runs_clause` recognise the
`for` in `all_of(... for x in xs)`, which can become a quantifier if the size of `xs` is unknown.

The modules `blocks` and `sites` normally answer from the syntax tree. They fall back on this module for code without
source, as from `exec` or a prompt, and for what source positions do not tell. An offset is a position in the bytecode.
"""

from __future__ import annotations

import dis
from functools import lru_cache
from types import CodeType, FrameType
from typing import Any, Final

_UNCONDITIONAL_JUMPS: Final = frozenset({"JUMP_FORWARD", "JUMP_BACKWARD", "JUMP_BACKWARD_NO_INTERRUPT"})
_TERMINATORS: Final = frozenset({"RETURN_VALUE", "RETURN_CONST", "RAISE_VARARGS", "RERAISE"})
_CLEANUP_OPS: Final = frozenset({"POP_TOP", "POP_EXCEPT", "NOP", "NOT_TAKEN", "EXTENDED_ARG"})


class Block:
    """The `with` statement that a function enters at an offset.

    `end` is the offset of what follows the statement, or None if the function is entering none. The body may never get
    there, so `end` is read from the exception handler that Python compiles for every `with`:

        PUSH_EXC_INFO
        WITH_EXCEPT_START       calls `__exit__`
        POP_JUMP_IF_TRUE end    the handler's first jump, taken if `__exit__` swallows the exception
        RERAISE
    """

    def __init__(self, code: CodeType, entered_at: int) -> None:
        self._start = entered_at
        bytecode: Any = dis.Bytecode(code)
        instructions = list(bytecode)
        self._handlers = bytecode.exception_entries
        self._by_offset: dict[int, dis.Instruction] = {instruction.offset: instruction for instruction in instructions}
        self._offsets = list(self._by_offset)
        self.end: int | None = None
        for handler in self._handlers_of(self._next_offset(entered_at)):
            if self._by_offset[self._next_offset(handler)].opname == "WITH_EXCEPT_START":
                self.end = next(
                    instruction.argval
                    for instruction in instructions
                    if instruction.offset > handler and "JUMP" in instruction.opname
                )
        self.is_left_early = lru_cache(self._is_left_early)
        self.reads_later = lru_cache(self._reads_later)

    def reads(self, _name: str) -> bool:
        """Tell `when` whether the body may use this variable, and so advance an iterator in it. Yes is always safe."""
        return True

    def _next_offset(self, offset: int) -> int:
        return next(candidate for candidate in self._offsets if candidate > offset)

    def _handlers_of(self, offset: int) -> list[int]:
        return [handler.target for handler in self._handlers if handler.start <= offset < handler.end]

    def _skip_to_effect(self, offset: int) -> dis.Instruction:
        """Return the next instruction that does real work, following jumps and skipping stack cleanup."""
        while (instruction := self._by_offset[offset]).opname in _CLEANUP_OPS | _UNCONDITIONAL_JUMPS:
            offset = instruction.argval if instruction.opname in _UNCONDITIONAL_JUMPS else self._next_offset(offset)
        return instruction

    def _is_left_early(self, left_at: int) -> bool:
        """Return whether the call of `__exit__` at this offset leads elsewhere than to the statement after the block.

        The compiler may duplicate the code that follows, so the two paths are compared instruction by instruction.
        """
        assert self.end is not None
        actual = self._skip_to_effect(self._next_offset(left_at))
        expected = self._skip_to_effect(self.end)
        while actual is not expected:
            if _normalise(actual) != _normalise(expected):
                return True
            if actual.opname in _TERMINATORS:
                break
            actual, expected = (
                self._skip_to_effect(self._next_offset(instruction.offset)) for instruction in (actual, expected)
            )
        return False

    def _reads_later(self, name: str, is_in_template: bool) -> bool:
        """Return whether the code after the block may read the local variable before it assigns it."""
        return (
            self._may_read_through_locals(is_in_template)
            or self._is_read_by_running_generator(name)
            or self._is_loaded_before_stored(name)
        )

    def _may_read_through_locals(self, is_in_template: bool) -> bool:
        """Return whether a use of `locals()` may read the name.

        `"{other}".format(**locals())` does not, unless some format string has the name (`is_in_template`). Arguments
        are not traced here, so as an estimate, each formatting call is taken to account for one `locals()`.
        """
        operands = [instruction.argval for instruction in self._by_offset.values()]
        harmless_uses = 0 if is_in_template else operands.count("format") + operands.count("format_map")
        return operands.count("locals") > harmless_uses

    def _is_read_by_running_generator(self, name: str) -> bool:
        """Detect a block inside `for x in (y for y in ys if y < limit):`, whose next turn reads `limit` again.

        That read is in the generator's own code. A generator is taken to feed a loop if both are on the same line.
        """
        instructions: Any = self._by_offset.values()
        enclosing_loops = (
            instruction
            for instruction in instructions
            if instruction.opname == "FOR_ITER" and instruction.offset < self._start < instruction.argval
        )
        loop_lines = {loop.positions.lineno for loop in enclosing_loops}
        running_generators = (
            instruction.argval
            for instruction in instructions
            if _is_generator(instruction.argval) and instruction.positions.lineno in loop_lines
        )
        return any(name in generator.co_freevars for generator in running_generators)

    def _is_loaded_before_stored(self, name: str) -> bool:
        """Follow every path from the block's end, through jumps and exception handlers. An assignment ends a path."""
        assert self.end is not None
        pending = [self.end]
        seen = set()
        while pending:
            if (offset := pending.pop()) in seen:
                continue
            seen.add(offset)
            instruction = self._by_offset[offset]
            use = _first_use(instruction, name)
            if use == "LOAD":
                return True
            if not use:
                pending += self._handlers_of(offset)
                if instruction.opcode in dis.hasjrel:
                    pending.append(instruction.argval)
                if instruction.opname not in _TERMINATORS | _UNCONDITIONAL_JUMPS:
                    pending.append(self._next_offset(offset))
        return False


def _normalise(instruction: dis.Instruction) -> tuple[str, object]:
    # Newer versions of Python may optimise only one copy of a load to `LOAD_FAST_BORROW`.
    return instruction.opname.replace("_BORROW", ""), instruction.argval


def _is_generator(code: object) -> bool:
    return isinstance(code, CodeType) and code.co_name == "<genexpr>"


def _first_use(instruction: dis.Instruction, name: str) -> str:
    """Return "LOAD", "STORE" or "" for how an instruction first uses a name. From Python 3.13 on, it may name two."""
    if instruction.opcode not in (*dis.haslocal, *dis.hasfree):
        return ""
    names = instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
    # For example, `STORE_FAST_LOAD_FAST` stores its first name and loads its second.
    uses = (word for word in instruction.opname.split("_") if word in ("LOAD", "STORE"))
    return next((use for use, variable in zip(uses, names, strict=False) if variable == name), "")


def drops_result(frame: FrameType) -> bool:
    """Whether the call that the frame is making is a statement of its own."""
    # The instruction after such a call discards the result.
    return (
        next(
            instruction for instruction in dis.get_instructions(frame.f_code) if instruction.offset > frame.f_lasti
        ).opname
        == "POP_TOP"
    )


@lru_cache(maxsize=256)
def starts_loop(code: CodeType, offset: int) -> bool:
    """Return whether the instruction at this offset asks for the iterator of a loop.

    Python 3.15 starts the first clause of a generator expression in the call that makes the generator.
    """
    *earlier, last = (instruction for instruction in dis.get_instructions(code) if instruction.offset <= offset)
    generators = (instruction.positions for instruction in earlier if _is_generator(instruction.argval))
    # That call has no arguments, and the same source position as the generator's code.
    return last.opname == "GET_ITER" or (last.opname == "CALL" and not last.arg and last.positions in generators)


@lru_cache(maxsize=256)
def runs_clause(code: CodeType, offset: int) -> bool:
    """Return whether the instruction at this offset advances a `for` of a generator expression that has no `:=`.

    A quantifier runs the body only once, which would be wrong if `:=` carried a value from one iteration to the next.
    The body must also yield, which rules out a list comprehension that Python has inlined into the generator.
    """
    instructions = list(dis.get_instructions(code))
    loop = [instruction for instruction in instructions if instruction.offset <= offset][-1]
    body_opnames = (
        instruction.opname for instruction in instructions if loop.offset < instruction.offset < loop.argval
    )
    # `:=` stores to a variable outside the generator, which is none of its own cell variables.
    stored_names = {
        instruction.argval for instruction in instructions if instruction.opname in ("STORE_DEREF", "STORE_GLOBAL")
    }
    return (
        _is_generator(code)
        and loop.opname == "FOR_ITER"
        and "YIELD_VALUE" in body_opnames
        and stored_names <= {*code.co_cellvars}
    )
