"""Asks whether the verdicts say enough: for which bounds they hold, and whether recovery is checked and lasts."""
