"""The parts of the provers: encodings, obligations, and advice after a failed proof."""
