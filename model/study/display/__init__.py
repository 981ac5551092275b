"""The sentences and arrows of the steps that no machine has."""
