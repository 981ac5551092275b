"""Optional analyses that accompany a check: a spec's `[scenarios]`, `check --all` and `check --threats`."""
