"""What a row of a plan does. A method yields evidence, and may note what the report should say of its work."""
