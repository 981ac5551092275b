"""Conformance: runs Kafka's own classes in a JVM, gives the model the same inputs, and reports every difference.

Maven fetches the classes, and the JDK compiles the programs that drive them. Both run as subprocesses.
"""
