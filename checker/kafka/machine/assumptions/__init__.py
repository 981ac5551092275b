"""Reads off a copy what it assumes of crashes, the disk, the network and the replicas that are assigned."""
