"""Entry point of `python -m etcd_operator stream`: streams every revision to S3 until it is terminated."""

from __future__ import annotations

import argparse
import ctypes
import faulthandler
import logging
import os
import threading
import time
from collections.abc import Callable, Sequence
from contextlib import suppress

import msgspec
from prometheus_client import CONTENT_TYPE_PLAIN_0_0_4, generate_latest

from common.sdk.control import configure_logging
from common.sdk.jobs import owner_from, request_from
from common.sdk.storage import PROMPT_SECONDS, Storage, Terminated, ignore_sigterm, open_storage, raise_on_sigterm
from etcd_operator.backup.jobs import backup
from etcd_operator.backup.jobs.backup import SnapshotRequest
from etcd_operator.stream.jobs.format.store import StreamStore
from etcd_operator.stream.jobs.status_server import create_server
from etcd_operator.stream.jobs.streamer.maintenance import Maintenance
from etcd_operator.stream.jobs.streamer.progress import REGISTRY, Progress
from etcd_operator.stream.jobs.streamer.transfer import MAX_RETRY_SECONDS, Streamer
from etcd_operator.stream.report import STREAM_PORT

log = logging.getLogger(__name__)
FLUSH_TIMEOUT_SECONDS = 15.0
# From glibc's malloc.h.
_M_MMAP_THRESHOLD = -3
_M_ARENA_MAX = -8


def main(arguments: Sequence[str]) -> int:
    """Stream until SIGTERM. Failures are reported and retried, and never end the process."""
    options = parser().parse_args(arguments)
    configure_logging("json", "info")
    faulthandler.enable()
    _return_freed_memory()
    progress = Progress()
    server = create_server(options.address, options.port, _pages(progress))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with ignore_sigterm():
        stored = _stream(options, progress)
    log.info("Stopped", extra={"revision": progress.stored_revision, "flushed": stored})
    os._exit(0 if stored else 1)  # the interpreter would wait for, or crash under, threads that are blocked in gRPC


def _pages(progress: Progress) -> dict[str, Callable[[], tuple[str, bytes]]]:
    def metrics() -> tuple[str, bytes]:
        progress.report()
        return CONTENT_TYPE_PLAIN_0_0_4, generate_latest(REGISTRY)

    return {"/status": lambda: ("application/json", msgspec.json.encode(progress.report())), "/metrics": metrics}


def _stream(options: argparse.Namespace, progress: Progress) -> bool:
    """Return whether everything that was received is stored."""
    request = request_from(SnapshotRequest, options, owner=owner_from(options))
    streamer = None
    with suppress(Terminated), raise_on_sigterm():
        store = StreamStore(_open_bucket(request, progress), request.prefix)
        streamer = Streamer(request, store, progress, options.flush_interval)
        for loop in (streamer.receive_forever, streamer.upload_forever):
            threading.Thread(target=loop, daemon=True).start()
        Maintenance(request, store, streamer, progress, options).run_forever()  # here SIGTERM aborts a snapshot
    return streamer is None or streamer.flush(FLUSH_TIMEOUT_SECONDS)


def _open_bucket(request: SnapshotRequest, progress: Progress) -> Storage:
    while True:
        try:
            return open_storage(request.place, PROMPT_SECONDS)
        except Exception as error:
            progress.fail("watch", error)
            time.sleep(MAX_RETRY_SECONDS)


def _return_freed_memory() -> None:
    """By default glibc keeps the peak of each thread's heap, and moves large buffers there after the first is freed."""
    if (mallopt := getattr(ctypes.CDLL(None), "mallopt", None)) is not None:
        mallopt(_M_MMAP_THRESHOLD, 128 << 10)
        mallopt(_M_ARENA_MAX, 1)


def parser() -> argparse.ArgumentParser:
    """Return a parser with the options of `snapshot`, which apply to the streamer's full snapshots, and its own."""
    command = backup.parser()
    command.prog = "etcd-operator stream"
    command.description = "Stream every revision to S3."
    add = command.add_argument
    add("--port", type=int, default=STREAM_PORT, help="port of /status, /metrics and /healthz (default: %(default)s)")
    add("--address", default="", help="address to listen on (default: all)")
    seconds = {
        "--flush-interval": (0.5, "longest time that a revision waits for its upload"),
        "--survey-interval": (30.0, "how often to look for new snapshots and timelines"),
        "--merge-interval": (300.0, "how often to merge small segments"),
        "--snapshot-backoff": (10.0, "shortest pause between full snapshots; it doubles while they are frequent"),
    }
    for name, (default, text) in seconds.items():
        add(name, type=float, default=default, metavar="SECONDS", help=f"{text} (default: %(default)s)")
    add(
        "--max-replay",
        type=int,
        default=1_000_000,
        metavar="REVISIONS",
        help="take a full snapshot after this many revisions without one (default: %(default)s)",
    )
    return command
