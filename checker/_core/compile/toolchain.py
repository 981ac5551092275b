"""LLVM's tool chain: text of a module in, machine code out, and machine code into memory.

The object is made for the processor at hand and loaded beside an empty module, so that code from the cache and code
made a moment ago are loaded alike. (A cache hook of the execution engine is not an option: it is not keyed by module.)
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, Final

import llvmlite
import llvmlite.binding as llvm

from tidegauge.checker._base.cache import Cache, key_of

#: How hard the code generator tries.
CODE_GENERATION_LEVEL = 2

#: Characters from which on LLVM may take long. Below, it is a third of a second for Kafka's protocol; time grows much
#: faster with the length of a block than with that of the whole.
LONG_SOURCE: Final = 300_000
LONG_BLOCK: Final = 30_000

_BEGIN_OF_BLOCK: Final = re.compile(r"^\S+:$", re.MULTILINE)

_OF_MACHINE: Final = ("; ModuleID", "source_filename", "target ")


@dataclass(frozen=True, slots=True)
class LoadedObject:
    """Functions in memory, by name. They stay callable as long as this object lives."""

    addresses: Mapping[str, int]
    engine: Any


def machine() -> str:
    """What machine code depends on beside its source: the version of LLVM, the processor and its features."""
    return " ".join(("llvmlite", llvmlite.__version__, llvm.get_process_triple(), *_processor()))


def kept_object(
    cache: Cache, kind: str, identity: Iterable[str], source: Callable[[], str], speed_level: int | None = None
) -> tuple[bytes, bool]:
    """The object file for a module, and whether it was kept already; if not, it is compiled and kept. `identity` is
    all that the code depends on but for the machine."""
    key = object_key(identity, speed_level)
    content = cache.load(kind, key)
    if content is not None:
        return content, True
    content = compile_object(source(), speed_level)
    cache.store(kind, key, content)
    return content, False


def object_key(identity: Iterable[str], speed_level: int | None) -> str:
    return key_of(machine(), str(speed_level), *identity)


def compile_object(source: str, speed_level: int | None = None) -> bytes:
    """The object file for a module in LLVM IR: instructions that are well arranged already, or translated kernels,
    for LLVM's standard pipeline at a level from 1 to 3. Level 0 optimises nothing."""
    content = _compiled_apart(source, speed_level) if _may_take_long(source, speed_level) else b""
    return content or _compiled(source, speed_level)


def _may_take_long(source: str, speed_level: int | None) -> bool:
    factor = 10 if speed_level == 0 else 1
    return len(source) > LONG_SOURCE * factor or max(map(len, _BEGIN_OF_BLOCK.split(source))) > LONG_BLOCK * factor


def _compiled_apart(source: str, speed_level: int | None) -> bytes:
    """In a process of its own: LLVM cannot be interrupted, and a process can be ended. Empty if that does not work."""
    command = [sys.executable, "-m", __name__, "" if speed_level is None else str(speed_level), str(os.getpid())]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    try:
        ended = subprocess.run(command, check=False, input=source.encode(), capture_output=True, env=environment)
    except OSError:
        return b""
    return b"" if ended.returncode else ended.stdout


def _compiled(source: str, speed_level: int | None) -> bytes:
    _initialise()
    module = llvm.parse_assembly(source)
    # LLVM 22.1.0 can give a masked vpternlog the wrong truth table. The search loops have no such instruction.
    target = _target_machine(0 if speed_level == 0 else CODE_GENERATION_LEVEL, avx512=bool(speed_level))
    module.triple = target.triple
    module.data_layout = str(target.target_data)
    module.verify()
    if speed_level is None:
        _improve(module, target)
    elif speed_level:
        _optimise(module, target, speed_level)
    emitted: bytes = target.emit_object(module)
    return emitted


def simplified(source: str) -> str:
    """A module after LLVM's standard pipeline, as far as that does not depend on the machine: so that the rest is done
    quickly, on whichever there is."""
    _initialise()
    module = llvm.parse_assembly(source)
    options = llvm.create_pipeline_tuning_options(speed_level=2)
    options.loop_vectorization = options.slp_vectorization = options.loop_unrolling = False
    target = llvm.Target.from_triple(llvm.get_process_triple()).create_target_machine()
    builder = llvm.create_pass_builder(target, options)
    builder.getModulePassManager().run(module, builder)
    return "".join(line for line in str(module).splitlines(keepends=True) if not line.startswith(_OF_MACHINE))


def _improve(module: Any, target: Any) -> None:
    """Two passes and not the standard pipeline: the instructions come well arranged already, and what the other passes
    still find costs more to compile than it saves."""
    passes = llvm.create_new_module_pass_manager()
    passes.add_instruction_combine_pass()
    passes.add_simplify_cfg_pass()
    passes.run(module, llvm.create_pass_builder(target, llvm.create_pipeline_tuning_options()))


def _optimise(module: Any, target: Any, speed_level: int) -> None:
    builder = llvm.create_pass_builder(target, llvm.create_pipeline_tuning_options(speed_level=speed_level))
    builder.getModulePassManager().run(module, builder)


def load_object(content: bytes, names: Iterable[str]) -> LoadedObject:
    """Put an object file into memory and find the functions with these names."""
    _initialise()
    engine = llvm.create_mcjit_compiler(llvm.parse_assembly(""), _target_machine())
    engine.add_object_file(llvm.ObjectFileRef.from_data(content))
    engine.finalize_object()
    return LoadedObject({name: engine.get_function_address(name) for name in names}, engine)


@cache
def _initialise() -> None:
    llvm.initialize_native_target()
    llvm.initialize_native_asmprinter()


def _target_machine(level: int = CODE_GENERATION_LEVEL, avx512: bool = True) -> Any:
    """A new one each time: an engine takes possession of its machine."""
    target = llvm.Target.from_triple(llvm.get_process_triple())
    name, features = _processor()
    if not avx512 and "+avx512f" in features:
        features += ",-avx512f"  # and with it every feature that builds on it
    return target.create_target_machine(cpu=name, features=features, opt=level, jit=True)


@cache
def _processor() -> tuple[str, str]:
    """Its name and its features."""
    return llvm.get_host_cpu_name(), llvm.get_host_cpu_features().flatten()


def _exit_with(parent: int) -> None:
    """A parent that was killed cannot end its compiler process."""
    while os.getppid() == parent:
        time.sleep(0.2)
    os._exit(1)


if __name__ == "__main__":
    threading.Thread(target=_exit_with, args=[int(sys.argv[2])], daemon=True).start()
    sys.stdout.buffer.write(_compiled(sys.stdin.read(), int(sys.argv[1]) if sys.argv[1] else None))
