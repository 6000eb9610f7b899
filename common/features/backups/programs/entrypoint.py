"""Shared parts of Job entry points: exit codes, termination messages and command-line options."""

from __future__ import annotations

import argparse
import faulthandler
import logging
import time
from collections.abc import Callable, Collection
from pathlib import Path
from typing import get_args

import msgspec
from msgspec import Struct

from common.control.process.logs import configure_logging
from common.features.backups.api import StorageLocation
from common.features.backups.formats.manifest import Owner
from common.features.backups.formats.result import BaseResult, encode_with_newest, shorten
from common.features.backups.lineage.model import Ancestry, decode_ancestry
from common.storage.addressing import Provider
from common.storage.failure import Failure
from common.storage.runtime.termination import Terminated, ignore_sigterm, raise_on_sigterm
from common.storage.transfer.storage import BucketConfig, bucket_config
from common.text import epoch

log = logging.getLogger(__name__)

EXIT_RETRYABLE = 1
EXIT_PERMANENT = 2
"""The Job's pod failure policy does not retry after this exit code."""
MAX_MESSAGE_LENGTH = 1500
"""Bytes of a failure's message in JSON. The containers of a pod share 12 KiB for their termination messages."""


def run_job(
    work: Callable[[], bytes],
    failed: Callable[[str, str], bytes],
    permanent_reasons: Collection[str],
    termination_log: str,
) -> int:
    """Run `work`, write its result as the termination message, and return the exit code.

    `failed` encodes the termination message for a failure's reason and message.
    """
    configure_logging("json", "info")
    faulthandler.enable()  # an interpreter crash leaves no termination message, so log a traceback
    with ignore_sigterm():  # after the work, only its result is left to report
        try:
            with raise_on_sigterm():
                message = work()
                code = 0
        except Failure as failure:
            log.error("Job failed", extra={"reason": failure.reason, "error": failure.message})
            message = failed(failure.reason, shorten(failure.message, MAX_MESSAGE_LENGTH))
            code = EXIT_PERMANENT if failure.reason in permanent_reasons else EXIT_RETRYABLE
        except Terminated:
            message = failed("Interrupted", "The pod was terminated")
            code = EXIT_RETRYABLE
        except Exception as error:
            log.exception("Job failed with an unexpected error")
            message = failed("Unexpected", shorten(f"{type(error).__name__}: {error}", MAX_MESSAGE_LENGTH))
            code = EXIT_RETRYABLE
        if termination_log:
            Path(termination_log).write_bytes(message)
        log.info("Job finished", extra={"outcome": message.decode()})
    return code


def run_snapshot_job(
    work: Callable[[], bytes], result_type: type[BaseResult], permanent_reasons: Collection[str], termination_log: str
) -> int:
    """Run work that returns an encoded result. A failure is shortened if it does not fit the termination message."""

    def failed(reason: str, message: str) -> bytes:
        return encode_with_newest(result_type(reason=reason, message=message), ())

    return run_job(work, failed, permanent_reasons, termination_log)


def run_restore_job(work: Callable[[], BaseResult], permanent_reasons: Collection[str], termination_log: str) -> int:
    """Run work whose result is the termination message."""

    def failed(reason: str, message: str) -> bytes:
        return msgspec.json.encode(BaseResult(reason=reason, message=message))

    return run_job(lambda: msgspec.json.encode(work()), failed, permanent_reasons, termination_log)


def retry_failures[V](call: Callable[[], V], timeout: float, reasons: Collection[str] | None = None) -> V:
    """Repeat a call every second until the timeout, while it fails for one of these reasons (default: any)."""
    deadline = time.monotonic() + timeout
    while True:
        try:
            return call()
        except Failure as failure:
            if (reasons is not None and failure.reason not in reasons) or time.monotonic() >= deadline:
                raise
            time.sleep(1)


class BaseSnapshotRequest(Struct, frozen=True, kw_only=True):
    """The inputs that every snapshot Job has."""

    place: BucketConfig
    owner: Owner
    schedule: str = ""
    count: int | None = None
    max_age: float | None = None
    """Seconds."""
    ancestry: Ancestry | None = None
    volume_bytes: int = 0
    released_until: float = 0.0
    """Seconds since the epoch."""


class UploadRequest(BaseSnapshotRequest, frozen=True, kw_only=True):
    """The inputs of a Job that uploads the snapshot itself."""

    prefix: str
    longest: float = 3600.0
    """The timeout of a run in seconds. An upload older than this is abandoned."""


def snapshot_parser(operator: str, startup_timeout: float) -> argparse.ArgumentParser:
    """Return a parser with the options that every snapshot Job has."""
    command = argparse.ArgumentParser(prog=f"{operator} snapshot", description="Take a snapshot and upload it.")
    add_bucket_options(command)
    command.add_argument("--owner-uid", required=True, help="UID of the cluster's custom resource")
    command.add_argument("--owner", required=True, metavar="NAMESPACE/NAME", help="the cluster's custom resource")
    command.add_argument("--schedule", default="", help="name of the schedule that started this Job")
    command.add_argument("--keep", dest="count", type=int, help="maximum number of the schedule's snapshots to keep")
    command.add_argument("--max-age", type=float, metavar="SECONDS", help="delete older snapshots of the schedule")
    command.add_argument("--ancestry", type=decode_ancestry, metavar="JSON", help="where the cluster got its data")
    command.add_argument("--volume-bytes", type=int, default=0, metavar="BYTES", help="size of the cluster's volumes")
    command.add_argument(
        "--released-until",
        type=epoch,
        default=0.0,
        metavar="TIME",
        help="let snapshots up to this RFC 3339 time expire, even if no newer one has their data",
    )
    command.add_argument(
        "--patience",
        dest="startup_timeout",
        type=float,
        default=startup_timeout,
        metavar="SECONDS",
        help="how long to wait for the server",
    )
    add_termination_log_option(command)
    return command


def owner_from(options: argparse.Namespace, cluster_id: str = "") -> Owner:
    """Return the owner that the options of a snapshot Job name."""
    namespace, _, name = options.owner.partition("/")
    return Owner(uid=options.owner_uid, namespace=namespace, name=name, cluster_id=cluster_id)


def request_from[S: Struct](request_type: type[S], options: argparse.Namespace, **fields: object) -> S:
    """Build a request. `place` is the bucket; every other field that is not given comes from the option of its name."""
    values = vars(options) | {"place": bucket_config_from(options)} | fields
    selected = {name: values[name] for name in request_type.__struct_fields__}
    return request_type(**{name: tuple(v) if isinstance(v, list) else v for name, v in selected.items()})


def add_termination_log_option(command: argparse.ArgumentParser) -> None:
    """Add `--termination-log`."""
    command.add_argument("--termination-log", default="/dev/termination-log", metavar="FILE", help="JSON result file")


def add_bucket_options(command: argparse.ArgumentParser) -> None:
    """Add the options that identify a bucket and its credentials."""
    command.add_argument("--bucket", required=True, help="name of the bucket, container or PVC")
    command.add_argument("--provider", default="s3", choices=get_args(Provider), help="kind of storage (default: s3)")
    command.add_argument("--account", default="", help="Azure storage account")
    command.add_argument("--directory", default="", metavar="FOLDER", help="mount path of the PVC")
    command.add_argument("--encryption-keys", default="", metavar="FOLDER", help="directory with age keys")
    command.add_argument("--s3-endpoint", default="", metavar="URL", help="URL of the server, if not the cloud's")
    command.add_argument("--region", default="", help="region of the bucket")
    addressing = command.add_mutually_exclusive_group()
    addressing.add_argument("--path-style", action="store_true", help="use path-style S3 URLs")
    addressing.add_argument("--virtual-host", action="store_true", help="use virtual-hosted S3 URLs")
    command.add_argument("--credentials", default="", metavar="FOLDER", help="directory with the credentials")
    command.add_argument("--web-identity", action="store_true", help="assume AWS_ROLE_ARN, and reject static keys")
    command.add_argument("--encryption", default="", choices=("AES256", "aws:kms"), help="server-side encryption")
    command.add_argument("--kms-key-id", default="", metavar="KEY", help="KMS key for --encryption=aws:kms")


def bucket_config_from(options: argparse.Namespace) -> BucketConfig:
    """Return the bucket configuration from parsed options."""
    return bucket_config(vars(options))


def bucket_config_of(location: StorageLocation, credentials: str) -> BucketConfig:
    """Return the configuration of a location whose Secret, if it has one, is mounted at `credentials`."""
    return bucket_config({"bucket": location.name, "path-style": location.path_style, **location.options(credentials)})
