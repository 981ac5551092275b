"""How mechanisms and users' files extend the core: `Model`, features, handlers and the loader."""
