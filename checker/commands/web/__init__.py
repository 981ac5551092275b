"""The interactive explorer: a walk from state to state, in a browser or in the terminal."""
