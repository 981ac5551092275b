"""The search loops, as Python functions that `compile/_translator` turns into LLVM IR."""
