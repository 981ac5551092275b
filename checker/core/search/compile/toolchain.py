"""Drives LLVM: compiles IR to an object file, caches the file on disk, and loads it into memory.

Both a protocol's functions and the checker's inner loops (its kernels) are compiled here. An object file is compiled
for this processor and loaded beside an empty module, so that cached and fresh code are loaded alike. The execution
engine's own cache hook cannot be used, because it is not keyed by module.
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

from tidegauge.checker.base.cache import Cache, key_of

#: How hard the code generator tries.
CODE_GENERATION_LEVEL = 2

#: Lengths of IR, in characters, above which LLVM may take long. Below them, Kafka's protocol takes a third of a second.
#: The time grows much faster with the length of one block than with that of the module.
LONG_SOURCE: Final = 300_000
LONG_BLOCK: Final = 30_000

#: A line with a label, such as `loop:`.
_BLOCK_LABEL: Final = re.compile(r"^\S+:$", re.MULTILINE)

# The lines of IR that `simplified` drops: the name of the module and its target.
_HEADER_PREFIXES: Final = ("; ModuleID", "source_filename", "target ")


@dataclass(frozen=True, slots=True)
class LoadedObject:
    """Functions in memory, by name. They stay callable as long as this object lives."""

    addresses: Mapping[str, int]
    engine: Any


def machine() -> str:
    """Describe what machine code depends on besides its source: the version of LLVM, the processor and its features."""
    return " ".join(("llvmlite", llvmlite.__version__, llvm.get_process_triple(), *_detect_processor()))


def kept_object(
    cache: Cache, kind: str, identity: Iterable[str], source: Callable[[], str], speed_level: int | None = None
) -> tuple[bytes, bool]:
    """Return the object file for a module, and whether the cache had it. On a miss, compile and cache it.

    `identity` must have everything that the code depends on, except the processor.
    """
    key = make_object_key(identity, speed_level)
    object_file = cache.load(kind, key)
    if object_file is not None:
        return object_file, True
    object_file = compile_object(source(), speed_level)
    cache.store(kind, key, object_file)
    return object_file, False


def make_object_key(identity: Iterable[str], speed_level: int | None) -> str:
    return key_of(machine(), str(speed_level), *identity)


def compile_object(source: str, speed_level: int | None = None) -> bytes:
    """Compile a module in LLVM IR to an object file.

    A `speed_level` from 1 to 3 runs LLVM's standard pipeline, as translated kernels need, and 0 optimises nothing. None
    runs only the two passes that a protocol's code needs.
    """
    if _may_take_long(source, speed_level):
        object_file = _compile_in_subprocess(source, speed_level)
        if object_file:  # otherwise the child process has failed, so compile here
            return object_file
    return _compile_in_process(source, speed_level)


def _may_take_long(source: str, speed_level: int | None) -> bool:
    factor = 10 if speed_level == 0 else 1  # unoptimised code compiles about ten times as fast
    if len(source) > LONG_SOURCE * factor:
        return True
    blocks = _BLOCK_LABEL.split(source)
    return max(map(len, blocks)) > LONG_BLOCK * factor


def _compile_in_subprocess(source: str, speed_level: int | None) -> bytes:
    """Compile in a child process, which unlike LLVM can be interrupted. Return no bytes if that fails."""
    command = [sys.executable, "-m", __name__, "" if speed_level is None else str(speed_level), str(os.getpid())]
    environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
    try:
        process = subprocess.run(command, check=False, input=source.encode(), capture_output=True, env=environment)
    except OSError:
        return b""
    return b"" if process.returncode else process.stdout


def _compile_in_process(source: str, speed_level: int | None) -> bytes:
    _initialise_llvm()
    module = llvm.parse_assembly(source)
    # LLVM 22.1.0 can give a masked vpternlog, an AVX-512 instruction, the wrong truth table. So only the kernels (speed
    # levels 1 to 3) may use AVX-512, since they have no such instruction.
    target = _create_target_machine(0 if speed_level == 0 else CODE_GENERATION_LEVEL, avx512=bool(speed_level))
    module.triple = target.triple
    module.data_layout = str(target.target_data)
    module.verify()
    if speed_level is None:
        _run_cheap_passes(module, target)
    elif speed_level:
        _run_standard_pipeline(module, target, speed_level)
    object_file: bytes = target.emit_object(module)
    return object_file


def simplified(source: str) -> str:
    """Return the IR after the standard optimisations that are the same for all processors, so that little is left
    to do.
    """
    _initialise_llvm()
    module = llvm.parse_assembly(source)
    options = llvm.create_pipeline_tuning_options(speed_level=2)
    options.loop_vectorization = options.slp_vectorization = options.loop_unrolling = False
    target = llvm.Target.from_triple(llvm.get_process_triple()).create_target_machine()
    builder = llvm.create_pass_builder(target, options)
    builder.getModulePassManager().run(module, builder)
    return "".join(line for line in str(module).splitlines(keepends=True) if not line.startswith(_HEADER_PREFIXES))


def _run_cheap_passes(module: Any, target: Any) -> None:
    """Run two cheap passes. A protocol's code is already well arranged, so others would cost more than they save."""
    passes = llvm.create_new_module_pass_manager()
    passes.add_instruction_combine_pass()
    passes.add_simplify_cfg_pass()
    passes.run(module, llvm.create_pass_builder(target, llvm.create_pipeline_tuning_options()))


def _run_standard_pipeline(module: Any, target: Any, speed_level: int) -> None:
    builder = llvm.create_pass_builder(target, llvm.create_pipeline_tuning_options(speed_level=speed_level))
    builder.getModulePassManager().run(module, builder)


def load_object(content: bytes, names: Iterable[str]) -> LoadedObject:
    """Put an object file into memory and find the functions with these names."""
    _initialise_llvm()
    engine = llvm.create_mcjit_compiler(llvm.parse_assembly(""), _create_target_machine())
    engine.add_object_file(llvm.ObjectFileRef.from_data(content))
    engine.finalize_object()
    return LoadedObject({name: engine.get_function_address(name) for name in names}, engine)


@cache
def _initialise_llvm() -> None:
    llvm.initialize_native_target()
    llvm.initialize_native_asmprinter()


def _create_target_machine(level: int = CODE_GENERATION_LEVEL, avx512: bool = True) -> Any:
    """Create a target machine. It cannot be cached, because an execution engine takes ownership of its target
    machine.
    """
    target = llvm.Target.from_triple(llvm.get_process_triple())
    name, features = _detect_processor()
    if not avx512 and "+avx512f" in features:
        features += ",-avx512f"  # and with it every feature that builds on it
    return target.create_target_machine(cpu=name, features=features, opt=level, jit=True)


@cache
def _detect_processor() -> tuple[str, str]:
    """Return the name and the features of this host's processor."""
    return llvm.get_host_cpu_name(), llvm.get_host_cpu_features().flatten()


def _exit_with_parent(parent_pid: int) -> None:
    """End this process once its parent is gone. A parent that was killed cannot do that itself."""
    while os.getppid() == parent_pid:
        time.sleep(0.2)
    os._exit(1)


if __name__ == "__main__":  # the child process of `_compile_in_subprocess`
    # The arguments are the speed level, which is empty for None, and the parent's process ID.
    threading.Thread(target=_exit_with_parent, args=[int(sys.argv[2])], daemon=True).start()
    _level = int(sys.argv[1]) if sys.argv[1] else None
    sys.stdout.buffer.write(_compile_in_process(sys.stdin.read(), _level))
