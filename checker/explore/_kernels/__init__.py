"""The search loops, as Python functions that numba compiles."""
