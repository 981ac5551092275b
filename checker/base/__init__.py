"""Files, the cache, limits, processes and text. Nothing here knows a spec."""
