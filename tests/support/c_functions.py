"""Python functions as machine code, by way of the kernels' translator."""

import ctypes
from types import SimpleNamespace

import numpy as np
from llvmlite import ir

from tidegauge.checker.core.search.compile.toolchain import compile_object, load_object
from tidegauge.checker.core.search.compile.translator.functions import as_intrinsic, part, text_of

_KEPT = []  # tests hold addresses for longer than the objects that they came from


def native(function, *examples, level=2):
    """A kernel as a function of integers. Its result is read as unsigned."""
    loaded = load_object(compile_object(text_of({function: examples}), level), [function.__name__])
    entry = ctypes.CFUNCTYPE(ctypes.c_uint64, ctypes.c_void_p)
    return lambda *words: entry(loaded.addresses[function.__name__])((ctypes.c_uint64 * len(words))(*words))


def pointer_to(kind):
    pointer = ir.IntType(np.iinfo(kind).bits).as_pointer()
    return as_intrinsic(signed=np.iinfo(kind).min < 0)(lambda builder, address: builder.inttoptr(address, pointer))


def c_function(kinds):
    """Makes a C function of one to three pointers to these types."""
    first, second, third = map(pointer_to, (kinds * 3)[:3])
    places = range(len(kinds))

    def decorate(function):
        def one(a):
            return function(first(a))

        def two(a, b):
            return function(first(a), second(b))

        def three(a, b, c):
            return function(first(a), second(b), third(c))

        part(function)
        entry = (one, two, three)[places[-1]]
        lines = [
            text_of({entry: [0] * len(kinds)}),
            f"define i64 @outer({', '.join(f'i64 %a{at}' for at in places)}) {{ %all = alloca [3 x i64]",
            *(f"%p{at} = getelementptr i64, ptr %all, i64 {at} store i64 %a{at}, ptr %p{at}" for at in places),
            f"%result = call i64 @{entry.__name__}(ptr %all) ret i64 %result }}",
        ]
        loaded = load_object(compile_object("\n".join(lines), 1), ["outer"])
        _KEPT.append(loaded)
        return SimpleNamespace(address=loaded.addresses["outer"])

    return decorate
