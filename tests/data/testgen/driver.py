"""Implements design.py. With PLANT_BUG, `init` accepts a second node."""

import os

from actions import Actions, Note, Option, String


class Driver(Actions):
    def set_up(self, initial):
        self.state = initial

    def read_state(self):
        return self.state

    def ignored_fields(self):
        return {"hidden"}

    def init(self, func):
        if self.state.class_ is None or "PLANT_BUG" in os.environ:
            self.state.class_ = func
            self.state.log.append(String(None))
            self.state.net.option.append(Option(func))

    def wait(self, from_, new):
        if self.state.class_ is not None:
            self.state.seenBy[from_] = new == 1
            self.state.net.note.append(Note(from_, from_, new))
            if len(self.find_notes(from_)) > 2:
                self.lose_note(from_, from_, 0)

    def set_up_(self, nodes):
        self.state.seen_by = nodes
        self.state.class_ = None

    def lose_note(self, sender, _receiver, position):
        del self.state.net.note[self.find_notes(sender)[position]]

    def find_notes(self, sender):
        return [index for index, note in enumerate(self.state.net.note) if note.sender == sender]
