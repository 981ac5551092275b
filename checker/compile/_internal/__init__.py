"""The parts of the compiler that share more than their released names."""
