"""The smallest adapter: the sample application without a leader. The tests of the kit break it on purpose."""

from dataclasses import replace

from common.sdk import ReplicatedAdapter
from tests.support.sample_application import CACHE


class Peers(ReplicatedAdapter):
    app = replace(CACHE, leader=None)
    versions = ("1.0", "1.1", "1.2")

    def facts(self, pod):
        return len(pod.volume.data)
