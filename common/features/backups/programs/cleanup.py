"""The clean-up around a backup. It never fails the backup, and never touches a key of somebody else."""

from __future__ import annotations

import logging
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from common.features.backups.formats.manifest import Manifest
from common.features.backups.retention import after_retention
from common.storage.failure import ACCESS_DENIED, STORAGE_FULL, Failure, Ignoring
from common.storage.transfer.storage import Storage

log = logging.getLogger(__name__)


@contextmanager
def best_effort(key: str) -> Iterator[None]:
    """Log any error in the clean-up of a key, because servers differ most in the requests that only clean-up sends."""
    try:
        yield
    except Exception as error:
        log.warning("Cannot clean up", extra={"key": key, "error": f"{type(error).__name__}: {error}"})


def snapshot_keys(prefix: str, names: str) -> Callable[[str], bool]:
    """Return a test for the keys `<prefix>/<time>-<name>`, encrypted or not. `names` is a regular expression."""
    pattern = re.compile(rf"{re.escape(prefix)}/\d{{8}}T\d{{6}}Z-(?:{names})(?:\.age)?")
    return lambda key: pattern.fullmatch(key) is not None


def is_backup_key(prefix: str, key: str) -> bool:
    """Whether a key is that of a snapshot directly under the prefix, or of a file that such snapshots share."""
    return snapshot_keys(prefix, "[^/]+")(key) or key.startswith(f"{prefix}/.blocks/")


def as_warning(error: Exception) -> str:
    """Describe a failure of retention, which comes after the snapshot was stored."""
    if isinstance(error, Failure):
        return str(error)
    log.error("Retention failed with an unexpected error", exc_info=error)
    return f"Unexpected: {type(error).__name__}: {error}"


def abort_uploads(bucket: Storage, prefix: str, before: float, ours: Callable[[str], bool] = lambda _: True) -> None:
    """Abort the multipart uploads of killed Jobs, which are invisible but billed. Not every server lists them."""
    with best_effort(prefix):
        for key, upload in _unfinished_uploads(bucket, prefix, before):
            if ours(key):
                with best_effort(key):
                    bucket.abort(key, upload)


def _unfinished_uploads(bucket: Storage, prefix: str, before: float) -> list[tuple[str, str]]:
    """Credentials for one folder never have this permission, which covers the whole bucket."""
    with Ignoring(ACCESS_DENIED):
        return bucket.unfinished(prefix, before)
    log.info("Skipping incomplete uploads, which the credentials may not list", extra={"prefix": prefix})
    return []


@contextmanager
def prune_if_full(apply_retention: Callable[[], tuple[int, list[Manifest], str]]) -> Iterator[None]:
    """Apply retention if an upload fails because the bucket is full, so that the Job's retry may find room.

    After any other failure, the cluster may be broken, and its older snapshots may soon be needed.
    """
    try:
        yield
    except Failure as failed:
        if failed.reason != STORAGE_FULL:
            raise
        deleted, _, warning = apply_retention()
        raise after_retention(failed, deleted, warning) from None
