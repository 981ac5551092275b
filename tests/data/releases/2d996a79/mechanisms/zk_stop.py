"""A stop that the controller does not notice: ZooKeeper's action under KRaft."""

from tidegauge.model.kafka.mechanisms.failures.shutdown import stop


def install(model):
    model.replace("stop", stop)
