"""Evidence, the runs that it is about, and the verdict that follows from it."""
