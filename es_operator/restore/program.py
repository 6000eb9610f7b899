"""`python -m es_operator restore`: what the Jobs run. It needs Elasticsearch and S3, and no Kubernetes."""

from __future__ import annotations

import argparse
import asyncio
from collections.abc import Sequence

import msgspec

from common.control.errand import bucket_options, place_of, run, termination_log_option
from common.snapshot.failure import FOR_A_PERSON
from es_operator.restore.put_back import EXISTS, INCOMPLETE, MISSING, UNSUPPORTED, Wish, put_back
from es_operator.restore.result import Result
from es_operator.snapshots.api import PLUGIN_MISSING
from es_operator.snapshots.take import PATIENCE_SECONDS

HOPELESS = FOR_A_PERSON | {PLUGIN_MISSING, MISSING, EXISTS, INCOMPLETE, UNSUPPORTED}


def main(arguments: Sequence[str]) -> int:
    """Restore, and say in the termination message what became of it. Returns the exit code."""
    options = parser().parse_args(arguments)

    def work() -> bytes:
        return msgspec.json.encode(asyncio.run(put_back(wish_of(options), options.patience)))

    def failed(reason: str, message: str) -> bytes:
        return msgspec.json.encode(Result(reason=reason, message=message))

    return run(work, failed, HOPELESS, options.termination_log)


def parser() -> argparse.ArgumentParser:
    """The options; jobs.py writes them."""
    known = argparse.ArgumentParser(prog="es-operator restore", description="Put indices back from a snapshot in S3.")
    known.add_argument("--host", required=True, help="a Service or address of the cluster")
    bucket_options(known)
    place = known.add_mutually_exclusive_group()
    place.add_argument("--base-path", default="", metavar="PATH", help="of the repository")
    place.add_argument("--below", default="", metavar="PATH", help="the newest repository below this path")
    known.add_argument("--repository", required=True, metavar="NAME", help="that it is registered as for the time")
    known.add_argument("--client", default="", metavar="NAME", help="of the S3 client in the nodes' keystore")
    known.add_argument("--key", default="", metavar="SNAPSHOT")
    known.add_argument("--before", default="", metavar="TIME")
    known.add_argument("--index", dest="indices", action="append", default=[], metavar="PATTERN")
    known.add_argument("--rename-pattern", default="")
    known.add_argument("--rename-replacement", default="")
    known.add_argument("--global-state", action="store_true")
    known.add_argument("--feature-state", dest="feature_states", action="append", default=[], metavar="NAME")
    known.add_argument("--safety-repository", default="", metavar="NAME", help="save what is overwritten there first")
    known.add_argument("--earlier-paths", action="store_true", help="also search the paths of earlier resource UIDs")
    known.add_argument("--patience", type=float, default=PATIENCE_SECONDS, metavar="SECONDS")
    termination_log_option(known)
    return known


def wish_of(options: argparse.Namespace) -> Wish:
    """The options as a wish."""
    return Wish(
        host=options.host,
        place=place_of(options),
        base_path=options.base_path,
        below=options.below,
        repository=options.repository,
        client=options.client,
        key=options.key,
        before=options.before,
        indices=tuple(options.indices),
        rename_pattern=options.rename_pattern,
        rename_replacement=options.rename_replacement,
        global_state=options.global_state,
        feature_states=tuple(options.feature_states),
        safety_repository=options.safety_repository,
        earlier_paths=options.earlier_paths,
    )
