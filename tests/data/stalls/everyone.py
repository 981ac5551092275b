"""A commit waits for every replica, which stalls only while one stays down. The repair skips fenced ones."""

from tidegauge.model.kafka import Feature
from tidegauge.model.language import *

FEATURES = [Feature("repaired", ["no", "yes"])]


def install(model):
    def others(state):
        return full_set(model.replica).filter(lambda r: ~state.quorum.fenced.has(r) | (model.features.repaired == "no"))

    model.wrap("commitment.waits_for", lambda usual: lambda state, leader: usual(state, leader) | others(state))
