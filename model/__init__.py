"""Protocol definitions: the modelling language, and the Kafka replication protocol written in it.

To read the protocol, start with `machines/small.py`. `kafka/` is the full model.
Importing this package loads only the standard library and webencodings, which decodes users' files.
"""
