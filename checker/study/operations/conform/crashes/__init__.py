"""The storage contract, tested on everything that a crash can leave of a short log."""
