"""Sentences, sequence diagrams and lanes. Nothing here affects a verdict."""
