"""The last steps of a check: deciding `Recoverability`, and looking for what a verdict of `holds` may hide."""
