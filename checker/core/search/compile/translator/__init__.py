"""Translates kernels, the inner loops that are written in a small subset of Python, to LLVM IR.

The loops of breadth-first search, random walks, width search and the lemma learner are all written this way. The subset
has 64-bit integers, tuples, branches, loops and intrinsics, and every call is inlined. Anything else is refused with
its file and line. Tests compare the translated code with Python.
"""
