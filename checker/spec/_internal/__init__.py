"""What the checker asks of a spec beyond the released interface."""
