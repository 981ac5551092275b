"""Translates kernels, the inner loops that are written in a small subset of Python, to LLVM IR."""
