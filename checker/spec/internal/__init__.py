"""Helpers and interfaces around specs that the rest of the checker uses, but that are no part of the public API."""
