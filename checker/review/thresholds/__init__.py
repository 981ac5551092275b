"""Looks for what a design does beyond the bounds of its verdicts, as behind a test such as `offset > 100`."""
