"""The options of `python -m etcd_operator stream`."""

from __future__ import annotations

import argparse

from etcd_operator.jobs import backup
from etcd_operator.observation.stream_report import STREAM_PORT


def parser() -> argparse.ArgumentParser:
    """Return a parser with the options of `snapshot`, which apply to the streamer's full snapshots, and its own."""
    command = backup.parser()
    command.prog, command.description = "etcd-operator stream", "Stream every revision to S3."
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
