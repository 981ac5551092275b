"""Compiles a protocol with LLVM: states become machine words, and steps and properties become machine code."""
