"""The one way to a verdict. A method yields evidence (`evidence.py`), a command is a list of methods (`plans.py`), and
`evidence.judged` turns evidence into a verdict. `Outcome` and `Certification` are views of that."""
