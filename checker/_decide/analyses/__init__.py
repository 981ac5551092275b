"""Questions beside the verdict: scenarios, `--all` and `--threats`."""
