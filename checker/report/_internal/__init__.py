"""Parts that several reports share, and the reports that have no released function."""
