"""Compiles a protocol with LLVM: states become machine words, and steps and properties become machine code.

`packing` stores each cell (a scalar of the state) as its distance from the lowest value of its domain, in the fewest
bits, and never across two words. Each replica's cells form a block with the same layout, so swapping two replicas takes
a few shifts and masks. Blocks are placed first-fit, and are all cut alike if that saves a word. A Kafka state then
takes only a few words, so a search can store it whole and has no fingerprint collisions.

`canonical` applies symmetry reduction. It sorts the replicas by a key that does not depend on their names, and tries
every order of the replicas that tie. Optimised code rewrites and sorts four successors at a time, and leaves ties to
scalar code. Traces are replayed from a real initial state, so replicas keep their names in a report.

Optimising takes longer than most searches. So the machine code starts unoptimised, behind stubs that switch to
optimised code once a search has grown large (`tiers`). Its cache key includes the source of the module that makes it
and of that module's imports (`cache.code_hash`), so an edit elsewhere in the checker does not discard it.
"""
