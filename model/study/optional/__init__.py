"""The optional storage and client features. They extend the protocol through its hooks, as a user's mechanism does."""
