"""What custom code takes away from the shipped protocol. A proof of a smaller model says less than it seems to.

The *design* is the protocol with the custom code, and its *base* is the same without it. `steps` compares the two by
SAT, and gives each `difference`. `lines` finds the user's line behind it, and `design` collects the findings.
"""
