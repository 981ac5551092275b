"""The store interface, the single-threaded store and the compiled loops that every search uses."""
