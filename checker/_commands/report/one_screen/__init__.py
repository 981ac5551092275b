"""The short form of a result, which `check` prints by default."""
