"""From a variant and users' files to a staged protocol.

`Durability`, `Agreement` and `Recoverability` are staged only if a spec selects them, so that they are no part of the
content hashes of other specs.
"""
