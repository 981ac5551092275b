"""Shows the blocks of a report in a terminal, as Markdown or as HTML. No layout knows what a report is about."""

from typing import Final

#: The columns that a `Drawing` gets on a page.
PAGE_WIDTH: Final = 110
#: The same on a phone.
PHONE_WIDTH: Final = 44
