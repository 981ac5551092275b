"""The one way to a verdict. Start with `plans/`, whose tables say what runs when."""
