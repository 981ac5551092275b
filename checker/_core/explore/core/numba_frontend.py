"""Released names, which the checker no longer uses. Only `intrinsic` needs numba, whose signatures it takes."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from tidegauge.checker._core.compile.translator import functions

kernel = functions.kernel
part = functions.part
text_of = functions.text_of


def intrinsic(signature: Any) -> Callable[[Callable[..., Any]], Any]:
    """Let kernels call what a function emits, given numba's context, the builder and the arguments of a call."""
    from numba.core import registry, types

    context = registry.cpu_target.target_context
    result = signature.return_type
    context.refresh()

    def decorate(emit: Callable[..., Any]) -> Any:
        def adapted(builder: Any, *arguments: Any) -> Any:
            converted = (
                context.cast(builder, each, types.int64, kind) if str(each.type) == "i64" else each
                for each, kind in zip(arguments, signature.args, strict=True)
            )
            value = emit(context, builder, *converted)
            return None if result == types.none else value

        return functions.as_intrinsic(signed=getattr(getattr(result, "dtype", result), "signed", False))(adapted)

    return decorate
