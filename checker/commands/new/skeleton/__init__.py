"""The templates of `tidegauge new`: texts with the placeholder $NAME (see `tidegauge.checker.commands.new.start`)."""
