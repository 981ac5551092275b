"""Proofs by SAT and z3, and their certificates: symmetry, reductions, induction, all sizes and recovery.

Start with `induction`, which proves invariants at fixed bounds. `step_cache` and `symmetry_cache` store the result for
each step and action by the cells (scalars of the state) that it uses, so that results survive a new variable. Their
keys include the prover's own source (`cache.code_hash`), so a corrected prover reuses no old proof.

A wrongly declared symmetry could hide a violation, so `prover` proves symmetry for each protocol. For a permutation π
of the replicas, every type-correct state s, and each action a with arguments p, `symmetry_obligations` demands:

    s ∈ Init        ⇒  π(s) ∈ Init
    guard[a,p](s)   ⇔  guard[a,π(p)](π(s))
    guard[a,p](s)   ⇒  next[a,π(p)](π(s)) = π(next[a,p](s))
    I(s)            ⇔  I(π(s))                for each invariant, and each condition that a run must reach

The first line is checked by enumeration. A solver proves the others, once it has proved that the unused slots of
sequences keep their lowest value. `equivariance` uses z3, in the order encoding or else over bit-vectors, and
`sat_equivariance` uses CaDiCaL. Budgets count the solver's work, so that no result depends on the computer, and an
undecided obligation counts as not proved.

One swap and one rotation generate all permutations. If either fails, every swap is tried, and the group shrinks to what
the proved swaps generate. The evaluator confirms each refutation. The refuting state may be unreachable, which costs
only speed. An invariant that names a replica shrinks the group for the whole search, so it is best checked separately.

A search may prune only with a `certificate`, which only the prover can create and which is bound to the protocol's
content hash. `tidegauge prove` shows the group, and `check --symmetry=audit` searches both with and without it.
"""
