"""Explains a replayed trace, and lays it out for text and pictures. Nothing here changes a verdict."""
