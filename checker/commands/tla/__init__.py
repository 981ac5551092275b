"""A spec as a TLA+ module and a configuration for TLC, printed from its symbolic form.

`helpers` turns the model's Python functions into operators. `rewriting` simplifies terms by what `facts` can show, and
makes reads total. `expressions` and `module` print them, with the names and the layout of `syntax`.
"""
