"""What the commands do with verdicts: gate, compare, analyse, export and explore them."""
