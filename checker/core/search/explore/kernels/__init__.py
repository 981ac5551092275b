"""The search loops, as Python functions that `compile/translator` turns into LLVM IR."""
