"""Operations and fixes that came after `operations`, so that its features and steps keep their places.

An example is switching the ELR off. Steps are numbered in the order of installation, and stored checkpoints depend on
those numbers. `model.rules[SELECTED]` has the spec's choice of features, which decides which actions are added.
"""

from __future__ import annotations

from typing import Final

from tidegauge.model.kafka.layout import SELECTED
from tidegauge.model.study.extension.assembly import Model
from tidegauge.model.study.roles import actions
from tidegauge.model.study.roles.features import LATER_OPERATIONS

FEATURES: Final = LATER_OPERATIONS


def install(model: Model) -> None:
    model.add(*actions.of_later_operations(model.rules[SELECTED]))
