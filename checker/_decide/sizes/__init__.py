"""The method `all-sizes`: a verdict for a spec that leaves its bounds to the checker."""
