"""What custom code takes away from the shipped protocol. A proof of a smaller model says less than it seems to."""
