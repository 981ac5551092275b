"""What several parts of the checker need from the system and from other processes."""
