"""Groups of goals that share a scope, with their evidence, and the loop that runs a plan on one."""
