"""Turns the evidence of a finished check into an `Outcome`, from which reports, JSON and the exit code come."""
