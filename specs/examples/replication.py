"""Runs the machine of 0.6.0 with the truncation of KIP-279, or with that of KIP-101."""

from tidegauge.model.kafka.truncation.policies.kip_101 import answer as answer_101, cut as cut_101
from tidegauge.model.kafka.truncation.policies.kip_279 import answer, asked, cut
from tidegauge.model.kafka.truncation.policy import Policy
from tidegauge.model.replication import replication


def partition(replicas=2, log_size=2, records=2, epochs=4, crashes=1, kip_101=0):
    policy = Policy("kip-101", asked, answer_101, cut_101) if kip_101 else Policy("kip-279", asked, answer, cut)
    return replication(
        policy, replicas=replicas, log_size=log_size, records=records, epochs=epochs, crashes=crashes, losses=crashes
    )
