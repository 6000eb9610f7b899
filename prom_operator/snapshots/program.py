"""`python -m prom_operator snapshot`: what the Jobs run. It needs Prometheus, its volume and S3, and no Kubernetes."""

from __future__ import annotations

import argparse
import socket
from collections.abc import Sequence
from pathlib import Path

from common.control.errand import bucket_options, place_of, run, termination_log_option
from common.snapshot.failure import FOR_A_PERSON
from common.snapshot.manifest import Owner
from prom_operator.snapshots.folder import NOT_THE_VOLUME
from prom_operator.snapshots.identity import volume_id
from prom_operator.snapshots.result import Result, written
from prom_operator.snapshots.server import ADMIN_API_OFF
from prom_operator.snapshots.take import PATIENCE_SECONDS, Wish, take

HOPELESS = FOR_A_PERSON | {ADMIN_API_OFF, NOT_THE_VOLUME}


def main(arguments: Sequence[str]) -> int:
    """Take one snapshot, and say in the termination message what became of it. Returns the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        result, newest = take(wish_of(options), patience=options.patience)
        return written(result, newest)

    def failed(reason: str, message: str) -> bytes:
        return written(Result(reason=reason, message=message))

    return run(work, failed, HOPELESS, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """The options; jobs.py writes them."""
    known = argparse.ArgumentParser(prog="prom-operator snapshot", description="Take one snapshot into S3.")
    known.add_argument("--url", required=True, help="of the replica whose data is mounted here")
    known.add_argument("--data", required=True, type=Path, metavar="FOLDER", help="of its database")
    bucket_options(known)
    known.add_argument("--prefix", required=True, help="what keys begin with")
    known.add_argument("--shard", type=int, default=0, metavar="NUMBER")
    known.add_argument("--owner-uid", required=True)
    known.add_argument("--owner", required=True, metavar="NAMESPACE/NAME")
    known.add_argument("--volume-uid", default="", help="of the claim: whoever has the same data may go on here")
    known.add_argument("--label", required=True, help="what the key ends with")
    known.add_argument("--schedule", default="", help="what retention goes by; empty for a single one")
    # A Job's pods are named after it.
    known.add_argument("--run", default=socket.gethostname().rpartition("-")[0], help="name of the Job")
    known.add_argument("--keep", type=int, metavar="COUNT")
    known.add_argument("--max-age", type=float, metavar="SECONDS")
    known.add_argument("--longest", type=float, default=3600.0, metavar="SECONDS")
    known.add_argument("--patience", type=float, default=PATIENCE_SECONDS, metavar="SECONDS")
    termination_log_option(known)
    return known


def wish_of(options: argparse.Namespace) -> Wish:
    """The options as a wish."""
    namespace, _, name = options.owner.partition("/")
    return Wish(
        url=options.url,
        data=options.data,
        place=place_of(options),
        prefix=options.prefix,
        shard=options.shard,
        owner=Owner(
            uid=options.owner_uid,
            namespace=namespace,
            name=name,
            cluster_id=volume_id(options.data, options.volume_uid),
        ),
        label=options.label,
        schedule=options.schedule,
        run=options.run,
        count=options.keep,
        max_age=options.max_age,
        longest=options.longest,
    )
