"""The compact SVG picture, and the parts of a lane that it shares with the panels."""
