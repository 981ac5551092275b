"""The symbolic records, maps, lists and sets that a model's functions see, and the types that declare them."""
