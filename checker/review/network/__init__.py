"""Checks a design on a network that loses its messages, and with more waiting calls than its proof had."""
