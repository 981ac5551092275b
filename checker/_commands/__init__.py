"""What the commands do with verdicts: gate, compare, analyse, report, export and explore them."""
