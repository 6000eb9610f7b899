"""A continuous backup that the release starts, and a client that writes to its cluster throughout the upgrade."""

import base64
import threading
from contextlib import contextmanager

from deploy.install.waiting import State
from etcd_operator.stream.report import STREAM_PORT
from tests.upgrade.scenario import NEW_IMAGE, OLD_IMAGE, THREADS, image_of, wait

PREFIX = "stream/"
WRITES_BEFORE_UPGRADE = 10
WRITE_INTERVAL_SECONDS = 0.2


class Stream:
    def __init__(self, etcd, destination):
        self.etcd = etcd
        self.destination = destination
        self.revisions = {}
        """The revision of each key that was written, oldest first."""

    def pods(self):
        selector = f"app.kubernetes.io/instance={self.etcd.name},app.kubernetes.io/name=etcd-stream"
        return self.etcd.cluster.pods(self.etcd.namespace, selector)

    def report(self):
        (pod,) = self.pods()
        return self.etcd.ask(pod["metadata"]["name"], STREAM_PORT, "/status")

    @contextmanager
    def across_upgrade(self):
        """Write from before the upgrade until the release's streamer is gone, so that both streamers store writes."""
        self._await_streamer(OLD_IMAGE)
        for _ in range(WRITES_BEFORE_UPGRADE):
            self._write()
        self._await_stored()
        self.old_revisions, self.old_report = list(self.revisions.values()), self.report()

        stopped = threading.Event()
        writer = THREADS.submit(self._write_until, stopped)
        try:
            yield
            self._await_streamer(NEW_IMAGE)
        finally:
            stopped.set()
        writer.result()
        self._write()
        self._await_stored()

    def _write_until(self, stopped):
        while not stopped.wait(WRITE_INTERVAL_SECONDS):
            self._write()

    def _write(self):
        key = f"{PREFIX}{len(self.revisions)}"

        def put():
            body = {"key": base64.b64encode(key.encode()).decode()}
            self.revisions[key] = int(self.etcd.call(self.etcd.ready_pod(), "/v3/kv/put", body)["header"]["revision"])
            return State(True, "written")

        wait(key, put)

    def _await_streamer(self, image):
        def running():
            images = [image_of(pod) for pod in self.pods()]
            return self.etcd.streamed() if images == [image] else State(False, str(images))

        wait(f"one streamer with {image}", running)

    def _await_stored(self):
        wait("the last write in S3", self.etcd.streamed, max(self.revisions.values()))
