"""Entry point of `python -m etcd_operator standby`: follows a continuous backup until it is terminated."""

from __future__ import annotations

import argparse
import os
import signal
import threading
from collections.abc import Sequence
from pathlib import Path
from typing import NoReturn

import msgspec

from common.sdk.control import configure_logging
from common.sdk.jobs import add_bucket_options, bucket_config_from
from etcd_operator.api.ports import METRICS_PORT
from etcd_operator.standby.jobs.follower import Follower
from etcd_operator.standby.observation import FRESH_PATH
from etcd_operator.stream.jobs.status_server import create_server


def parser() -> argparse.ArgumentParser:
    """Return the parser for the arguments that standby/objects.py generates."""
    command = argparse.ArgumentParser(prog="etcd-operator standby", description="Follow a continuous backup.")
    add_bucket_options(command)
    add = command.add_argument
    add("--prefix", required=True, help="key prefix of the primary's schedule")
    add("--folder", required=True, type=Path, help="mount path of the data volume")
    add("--etcd-version", default="", help="etcd version that starts on the data after a promotion")
    add("--port", type=int, default=METRICS_PORT, help="port of /status and /healthz (default: %(default)s)")
    add("--address", default="", help="address to listen on (default: all)")
    return command


def main(arguments: Sequence[str]) -> NoReturn:
    """Follow until SIGTERM, which needs no cleanup."""
    options = parser().parse_args(arguments)
    configure_logging("json", "info")
    signal.signal(signal.SIGTERM, lambda *_: os._exit(0))
    follower = Follower(options.folder, bucket_config_from(options), options.prefix, options.etcd_version)
    pages = {
        "/status": lambda: ("application/json", msgspec.json.encode(follower.report())),
        FRESH_PATH: lambda: ("application/json", msgspec.json.encode(follower.report(fresh=True))),
    }
    threading.Thread(target=follower.run_forever, daemon=True).start()
    create_server(options.address, options.port, pages).serve_forever()
    raise SystemExit(1)
