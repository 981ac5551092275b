"""What both `check` and `certify` say about a proof."""
