"""What the checker must know about each shipped machine. `description.py` says what each file has to state."""
