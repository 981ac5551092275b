"""The parts of a simulation that `--method auto` and `assess` use too."""
