"""From a variant and users' files to a staged protocol."""
