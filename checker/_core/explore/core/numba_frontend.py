"""Keeps programs working that were written for the releases in which numba compiled the search's inner loops.

The checker itself now translates those loops, its kernels, with `compile/translator`, and does not use this module.
Three names are plain aliases. Only `intrinsic` needs numba, because it takes a numba signature.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tidegauge.checker._core.compile.translator import functions

kernel = functions.kernel
part = functions.part
text_of = functions.text_of


def intrinsic(signature: Any) -> Callable[[Callable[..., Any]], Any]:
    """Return a decorator that lets kernels call a function `emit(context, builder, *arguments)`, which emits LLVM IR.

    The translator passes every integer in 64 bits, so the wrapper casts each to its type in the signature.
    """
    from numba.core import registry, types

    context = registry.cpu_target.target_context
    return_type = signature.return_type
    context.refresh()

    def decorate(emit: Callable[..., Any]) -> Any:
        def emit_with_casts(builder: Any, *arguments: Any) -> Any:
            cast_arguments = (
                context.cast(builder, argument, types.int64, numba_type) if str(argument.type) == "i64" else argument
                for argument, numba_type in zip(arguments, signature.args, strict=True)
            )
            value = emit(context, builder, *cast_arguments)
            return None if return_type == types.none else value

        # The translator must know whether the result is signed. For a pointer, that is the sign of its items (`dtype`).
        return functions.as_intrinsic(signed=getattr(getattr(return_type, "dtype", return_type), "signed", False))(
            emit_with_casts
        )

    return decorate
