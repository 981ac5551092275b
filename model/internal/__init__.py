"""What the modules of `model` share with the checker, and with nobody else."""
