"""Finds what an edit assumes of crashes and the disk, beyond what the original does."""
