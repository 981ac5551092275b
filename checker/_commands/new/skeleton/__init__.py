"""The templates of `tidegauge new`: texts with the placeholder $NAME (see `tidegauge.checker._commands.new.start`)."""
