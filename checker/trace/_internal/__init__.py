"""What is derived from a trace: its frames, its diagram, and the cause of its violation."""
