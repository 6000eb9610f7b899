"""Fakes of the programs in prom_operator/jobs. A volume holds a frozen set of samples."""

from urllib.parse import urlsplit

import msgspec

from common.sdk import timestamp
from common.snapshot.result import BaseResult
from common.snapshot.search import NewestBackup
from common.testing.kubernetes.pods import ProcessExit
from prom_operator.controllers.snapshot.observation import FALLBACK, ROLE_LABEL
from prom_operator.jobs.backup import STARTUP_TIMEOUT_SECONDS
from prom_operator.server.observation.job_results import RestoreResult, SnapshotResult, SnapshotSummary

RETRY_SECONDS = 5.0
TRANSFER_SECONDS = 30.0


def encoded(result):
    return msgspec.json.encode(result).decode()


def failure(reason, code=1):
    return ProcessExit(encoded(BaseResult(reason=reason, message=reason)), code)


class FakeJobs:
    def __init__(self, kubernetes):
        self.kubernetes = kubernetes
        self.bucket = {}

    def run(self, pod):
        program = getattr(self, pod.container["name"].replace("-", "_"))
        return encoded((yield from program(pod)))

    def snapshot(self, pod):
        if pod.labels.get(ROLE_LABEL) == FALLBACK:  # the histories count as equal, so the chosen replica has its turn
            return SnapshotResult()
        name = urlsplit(pod.option("url")).hostname.partition(".")[0]
        deadline = self.kubernetes.now + STARTUP_TIMEOUT_SECONDS
        while (server := self.kubernetes.pods.get(name)) is None or not server.ready:
            if self.kubernetes.now >= deadline:
                raise failure("PrometheusUnreachable")
            yield RETRY_SECONDS
        samples = pod.volume.data
        yield TRANSFER_SECONDS
        if not server.running:
            raise failure("GaveWay")
        key = f"{pod.option('prefix')}/{pod.name}.tar"
        self.bucket[key] = samples
        taken = SnapshotSummary(key, timestamp(self.kubernetes.now), 1, 1000, 2000, "")
        return SnapshotResult(bucket="backups", shard=int(pod.option("shard") or 0), taken=taken, newest=(taken,))

    def restore(self, pod):
        yield TRANSFER_SECONDS
        if pod.volume.data is not None:
            raise failure("VolumeNotEmpty", code=2)
        pod.volume.data = self.bucket[pod.option("key")]
        return RestoreResult(key=pod.option("key"))

    def copy_volume(self, pod):
        samples = pod.volumes["source"].data
        yield RETRY_SECONDS
        if "--check-only" not in pod.container["args"]:
            pod.volumes["target"].data = samples
        return BaseResult()

    def check_room(self, pod):
        yield RETRY_SECONDS
        return BaseResult()

    def list_snapshots(self, pod):
        """No pair starts with backups of an earlier cluster."""
        yield RETRY_SECONDS
        return NewestBackup()
