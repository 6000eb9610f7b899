"""Runs a copy between two volumes in this process, and records what it reads and writes."""

import json

import msgspec

from common.features.backups.programs import entrypoint
from common.features.backups.workloads.arguments import format_args
from common.storage.backends import open_storage
from common.storage.backends.volume import Volume
from common.storage.failure import Failure
from tests.support.storages import job_options, volume


class Copy:
    """Copies `prefix` to `q`. `before` is called with each method and key, and may raise."""

    def __init__(self, main, folder, monkeypatch, prefix="p"):
        self._main = main
        self._message = folder / "result"
        self._prefix = prefix
        self.folder = folder
        self.source_config = volume(folder / "source")
        self.target_config = volume(folder / "target")
        self.source = open_storage(self.source_config)
        self.target = open_storage(self.target_config)
        self.calls = []
        self.before = lambda method, key: None
        monkeypatch.setattr(entrypoint, "configure_logging", lambda *_: None)
        for method in ("read", "stream", "upload", "write", "delete"):
            monkeypatch.setattr(Volume, method, self._recording(method, getattr(Volume, method)))

    def _recording(self, method, original):
        def call(storage, key, *arguments, **options):
            self.calls.append((method, key))
            self.before(method, key)
            return original(storage, key, *arguments, **options)

        return call

    def run(self, scheduled=True, **options):
        """Return the termination message."""
        self.calls.clear()
        given = job_options(self.source_config) | {name.replace("_", "-"): value for name, value in options.items()}
        given |= {"action": "copy", "scheduled": scheduled, "prefix": self._prefix, "termination-log": self._message}
        given |= {"target": msgspec.json.encode(self.target_config).decode(), "target-prefix": "q"}
        self._main(format_args(given))
        return json.loads(self._message.read_text())

    def run_failing(self, fails, reason="StorageError", **options):
        """Run while the calls fail for which `fails(method, key)` is true."""

        def before(method, key):
            if fails(method, key):
                raise Failure(reason, key)

        self.before = before
        try:
            return self.run(**options)
        finally:
            self.before = lambda method, key: None

    def used(self, *methods, containing=""):
        """Return the keys of the last run's calls."""
        return list(dict.fromkeys(key for method, key in self.calls if method in methods and containing in key))

    def empty_source(self):
        for stored in list(self.source.scan("")):
            self.source.delete(stored.key)


def flip_byte(storage, key, at=0):
    data = bytearray(storage.read(key))
    data[at] ^= 1
    storage.write(key, bytes(data))
