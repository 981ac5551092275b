"""How a result is judged and accepted, and `check --stretch`."""
