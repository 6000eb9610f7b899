"""Runs the real code of the Jobs on buckets in memory, which outlive the Kubernetes cluster."""

import json
import os
from contextlib import contextmanager
from unittest.mock import patch

from msgspec.structs import replace

from common.features.backups.programs.entrypoint import run_job
from common.kube.resource import NAMESPACE
from common.storage import failure
from common.storage.failure import PERMANENT_REASONS, Failure
from common.storage.transfer.storage import Storage, StoredObject
from common.testing.kubernetes.pods import ProcessExit

MISTYPED = "mistyped"
"""A bucket with this in its name does not exist."""
JOB_SECONDS = 6.0
PATIENCE_SECONDS = 60.0


class Bucket(Storage):
    """It has the objects that the operator sees. It checks no credentials, and encrypts nothing."""

    def __init__(self, kubernetes, modified, config):
        super().__init__(replace(config, encryption_keys=""))
        if MISTYPED in self.name:
            raise Failure(failure.BUCKET_MISSING, f"Bucket {self.name} does not exist")
        self._kubernetes = kubernetes
        self._objects = kubernetes.buckets.objects[self.name]
        self._modified = modified

    def scan(self, prefix, after="", *, recursive=True):
        for key, body in sorted(self._objects.items()):
            if key.startswith(prefix) and key > after and (recursive or "/" not in key.removeprefix(prefix)):
                yield StoredObject(key, len(body), self._modified.get((self.name, key), 0.0))

    def folders(self, prefix):
        start = prefix.rfind("/") + 1
        keys = (stored.key for stored in self.scan(prefix) if "/" in stored.key[start:])
        return sorted({key[: key.index("/", start) + 1] for key in keys})

    def size(self, key):
        return len(self._objects[key]) if key in self._objects else None

    def read(self, key, first=None, length=0):
        if key not in self._objects:
            raise Failure(failure.OBJECT_MISSING, f"Bucket {self.name} does not contain {key}")
        return self._objects[key] if first is None else self._objects[key][first : first + length]

    def stream(self, key, chunk=0):
        yield self.read(key)

    def write(self, key, body, *, only_new=False, content_type=""):
        if only_new and key in self._objects:
            return False
        self._objects[key] = body
        self._modified[self.name, key] = self._kubernetes.now
        return True

    def upload(self, key, chunks, part_bytes=0):
        self.write(key, b"".join(chunks))
        return self.size(key)

    def delete(self, key):
        self._objects.pop(key, None)


def dumped(values):
    return json.dumps(sorted(values)).encode()


def loaded(contents):
    return frozenset(json.loads(contents))


def kubernetes_id(api):
    return api.require(NAMESPACE, "kube-system")["metadata"]["uid"]


def arguments_of(container):
    """Return what follows `-m MODULE PROGRAM` or `MODULE PROGRAM`."""
    words = container["args"]
    return words[words.index(container["name"]) + 1 if container["name"] in words else 2 :]


class RealJobs:
    """An adapter whose Jobs claim, list, select and expire as the real ones do. A snapshot is a list of values."""

    def __init__(self, kubernetes, folder):
        super().__init__(kubernetes)
        self.folder = folder
        self._modified = kubernetes.buckets.modified

    def start_seconds(self, pod):
        return 2.0

    def read(self):
        return self.read_copy(self.user.name)

    def await_values(self, read):
        """Return the result of `read` once the server answers."""
        deadline = self.kubernetes.now + PATIENCE_SECONDS
        while (values := read()) is None:
            if self.kubernetes.now > deadline:
                raise ProcessExit(json.dumps({"reason": "Unreachable", "message": "No member answers"}))
            yield JOB_SECONDS
        return frozenset(values)

    def run_program(self, pod, main, *options):
        """Run the entry point of a program with the pod's arguments, and return its termination message."""
        return self._run(pod, lambda log: main([*arguments_of(pod.container), *options, f"--termination-log={log}"]))

    def run_work(self, pod, work):
        """Run a function that returns an encoded result or raises Failure."""

        def failed(reason, message):
            return json.dumps({"reason": reason, "message": message}).encode()

        return self._run(pod, lambda log: run_job(work, failed, PERMANENT_REASONS | {"SnapshotMissing"}, log))

    def _run(self, pod, program):
        log = self.folder / "termination-log"
        with self._inside(pod):
            code = program(str(log))
        message = log.read_text()
        self.kubernetes.log(f"{pod.name} exits with {code}: {message}")
        assert '"Unexpected"' not in message, message
        if code:
            raise ProcessExit(message, code)
        return message

    @contextmanager
    def _inside(self, pod):
        root_ca = self.folder / "ca.crt"
        root_ca.write_text(kubernetes_id(self.api))

        def open_bucket(config, retry_seconds):
            return Bucket(self.kubernetes, self._modified, config)

        with (
            patch("common.storage.backends.s3.Bucket", open_bucket),
            patch("common.storage.backends.azure.AzureContainer", open_bucket),
            patch("common.features.backups.lineage.site.ROOT_CA_FILE", root_ca),
            patch("common.features.backups.programs.entrypoint.configure_logging", lambda *_: None),
            patch("time.time", self.api.now),
            patch("socket.gethostname", lambda: pod.name),
            patch("os.sync", lambda: None),
            patch.dict(os.environ, pod.env),
        ):
            yield
