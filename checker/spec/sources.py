"""Finds the links for the sources that a spec cites.

The code is in `_base`, so that `tidegauge list` need not import this package, which loads the modelling language.
"""

from tidegauge.checker._base.citations import MODELS as MODELS
from tidegauge.checker._base.citations import NAME as NAME
from tidegauge.checker._base.citations import PROPOSALS as PROPOSALS
from tidegauge.checker._base.citations import address as address
from tidegauge.checker._base.citations import pieces as pieces
