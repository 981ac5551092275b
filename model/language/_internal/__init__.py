"""How the language works inside: symbolic values, the draft of a step, and what the checker may ask of a protocol."""
