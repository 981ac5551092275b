"""Finds a stuck state, or proves that there is none, without a state graph. Only `certificate.py` is trusted."""
