"""The content of the gate's reports, and its page."""
