"""The fallback for code without source, as from `exec` or a prompt, and for what source positions do not tell."""

from __future__ import annotations

import dis
from functools import lru_cache
from types import CodeType, FrameType
from typing import Any, Final

_JUMPS: Final = frozenset({"JUMP_FORWARD", "JUMP_BACKWARD", "JUMP_BACKWARD_NO_INTERRUPT"})
_ENDS: Final = frozenset({"RETURN_VALUE", "RETURN_CONST", "RAISE_VARARGS", "RERAISE"})
_TIDYING: Final = frozenset({"POP_TOP", "POP_EXCEPT", "NOP", "NOT_TAKEN", "EXTENDED_ARG"})


class Block:
    """The `with` statement that a function enters at an offset. `end` is the offset of what follows it, and none if
    there is no such statement."""

    def __init__(self, code: CodeType, entered_at: int) -> None:
        self._start = entered_at
        bytecode: Any = dis.Bytecode(code)
        listed = list(bytecode)
        self._handlers = bytecode.exception_entries
        self._at: dict[int, dis.Instruction] = {each.offset: each for each in listed}
        self._offsets = list(self._at)
        self.end: int | None = None
        # Whatever the body does, the handler that swallows its exceptions leads to the next statement.
        for handler in self._handlers_of(self._next(entered_at)):
            if self._at[self._next(handler)].opname == "WITH_EXCEPT_START":
                self.end = next(each.argval for each in listed if each.offset > handler and "JUMP" in each.opname)
        self.is_left_early = lru_cache(self._is_left_early)
        self.reads_later = lru_cache(self._reads_later)

    def reads(self, _name: str) -> bool:
        return True

    def _next(self, offset: int) -> int:
        return next(each for each in self._offsets if each > offset)

    def _handlers_of(self, offset: int) -> list[int]:
        return [each.target for each in self._handlers if each.start <= offset < each.end]

    def _settled(self, offset: int) -> dis.Instruction:
        while (found := self._at[offset]).opname in _TIDYING | _JUMPS:
            offset = found.argval if found.opname in _JUMPS else self._next(offset)
        return found

    def _is_left_early(self, left_at: int) -> bool:
        """Whether the call of `__exit__` here leads elsewhere than to the end. The compiler may copy what follows."""
        assert self.end is not None
        ours = self._settled(self._next(left_at))
        theirs = self._settled(self.end)
        while ours is not theirs:
            if _effect(ours) != _effect(theirs):
                return True
            if ours.opname in _ENDS:
                break
            ours, theirs = (self._settled(self._next(each.offset)) for each in (ours, theirs))
        return False

    def _reads_later(self, name: str, is_in_template: bool) -> bool:
        """Whether some path from the end reads the local variable before it assigns it."""
        assert self.end is not None
        listed: Any = self._at.values()
        around = (each for each in listed if each.opname == "FOR_ITER" and each.offset < self._start < each.argval)
        heads = {each.positions.lineno for each in around}
        running = (each.argval for each in listed if _is_generator(each.argval) and each.positions.lineno in heads)
        named = [each.argval for each in listed]
        formats = 0 if is_in_template else named.count("format") + named.count("format_map")
        if named.count("locals") > formats or any(name in each.co_freevars for each in running):
            return True
        waiting = [self.end]
        seen = set()
        while waiting:
            if (offset := waiting.pop()) in seen:
                continue
            seen.add(offset)
            each = self._at[offset]
            use = _first_use(each, name)
            if use == "LOAD":
                return True
            if not use:
                waiting += self._handlers_of(offset)
                if each.opcode in dis.hasjrel:
                    waiting.append(each.argval)
                if each.opname not in _ENDS | _JUMPS:
                    waiting.append(self._next(offset))
        return False


def _effect(instruction: dis.Instruction) -> tuple[str, object]:
    return instruction.opname.replace("_BORROW", ""), instruction.argval


def _is_generator(code: object) -> bool:
    return isinstance(code, CodeType) and code.co_name == "<genexpr>"


def _first_use(instruction: dis.Instruction, name: str) -> str:
    """LOAD, STORE or nothing. From Python 3.13 on, one instruction may name two variables."""
    if instruction.opcode not in (*dis.haslocal, *dis.hasfree):
        return ""
    names = instruction.argval if isinstance(instruction.argval, tuple) else (instruction.argval,)
    uses = (word for word in instruction.opname.split("_") if word in ("LOAD", "STORE"))
    return next((use for use, each in zip(uses, names, strict=False) if each == name), "")


def drops_result(frame: FrameType) -> bool:
    """Whether the call that the frame is making is a statement of its own."""
    return next(each for each in dis.get_instructions(frame.f_code) if each.offset > frame.f_lasti).opname == "POP_TOP"


@lru_cache(maxsize=256)
def starts_loop(code: CodeType, at: int) -> bool:
    """Python 3.15 starts the first clause of a generator expression in the call that makes the generator."""
    *earlier, last = (each for each in dis.get_instructions(code) if each.offset <= at)
    generators = (each.positions for each in earlier if _is_generator(each.argval))
    return last.opname == "GET_ITER" or (last.opname == "CALL" and not last.arg and last.positions in generators)


@lru_cache(maxsize=256)
def runs_clause(code: CodeType, at: int) -> bool:
    """Whether this is a loop of a generator expression without `:=`. An inlined comprehension never yields."""
    instructions = list(dis.get_instructions(code))
    loop = [each for each in instructions if each.offset <= at][-1]
    body = (each.opname for each in instructions if loop.offset < each.offset < loop.argval)
    stored = {each.argval for each in instructions if each.opname in ("STORE_DEREF", "STORE_GLOBAL")}
    return _is_generator(code) and loop.opname == "FOR_ITER" and "YIELD_VALUE" in body and stored <= {*code.co_cellvars}
