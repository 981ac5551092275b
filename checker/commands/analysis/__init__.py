"""Questions about a model beyond its verdict: what differs, what is smallest, which rules matter."""
