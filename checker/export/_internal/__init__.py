"""The parts of the exports that several formats share."""
