"""Builds the command lines, labels and Secret mounts of snapshot and restore Jobs. Pure.

Credentials are passed as files, because anyone who can read a Job can read its arguments.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from common.features.backups.api import Destination, SnapshotSchedule, StorageLocation
from common.features.backups.coverage import RELEASE_ANNOTATION
from common.features.backups.lineage.model import Ancestry, encode_ancestry
from common.features.backups.workloads.job_pods import KEYS_DIRECTORY
from common.features.backups.workloads.jobs import SECRETS_DIRECTORY, SecretMount
from common.text import epoch, timestamp

S3_CREDENTIALS_DIRECTORY = f"{SECRETS_DIRECTORY}/s3"
"""The destination's Secret is mounted here for every provider."""
TARGET_MOUNT = "target"
TARGET_CREDENTIALS_DIRECTORY = f"{SECRETS_DIRECTORY}/{TARGET_MOUNT}"
"""Likewise for the destination of a copy."""


def default_destination(schedules: Iterable[SnapshotSchedule]) -> Destination | None:
    """Return the destination of the first schedule, which a snapshot uses unless it names its own."""
    return next((s.destination for s in schedules), None)


def key_prefix(destination: Destination, namespace: str, name: str) -> str:
    """Return the destination's prefix, which defaults to the namespace and name of the cluster."""
    return (destination.prefix or f"{namespace}/{name}").strip("/")


def format_args(options: Mapping[str, object]) -> list[str]:
    """Return `--name=value` for each option, in order. True is a switch, a list repeats, None and False are omitted."""
    arguments = []
    for name, value in options.items():
        for item in value if isinstance(value, list) else [value]:
            if item is not None and item is not False:
                arguments.append(f"--{name}" if item is True else f"--{name}={item}")
    return arguments


def without_empty[V](values: Mapping[str, V]) -> dict[str, V]:
    """Drop the options or labels whose value is empty or zero."""
    return {name: value for name, value in values.items() if value}


def lineage_options(
    annotations: Mapping[str, str], ancestry: Ancestry | None, volume_bytes: int = 0
) -> dict[str, object]:
    """Return what a snapshot Job needs to know about the data. Give `volume_bytes` only if the volumes have grown."""
    return {
        "ancestry": encode_ancestry(ancestry),
        "volume-bytes": volume_bytes or None,
        "released-until": _release_time(annotations.get(RELEASE_ANNOTATION, "")),
    }


def _release_time(text: str) -> str | None:
    """An invalid time must not stop the backups. The warning then stays, and shows the right value."""
    try:
        return timestamp(epoch(text)) if text else None
    except ValueError, OverflowError:
        return None


def connection_options(location: StorageLocation) -> dict[str, str | bool | None]:
    """Return the options that say how to reach the storage and how to write to it."""
    return location.options(S3_CREDENTIALS_DIRECTORY, KEYS_DIRECTORY)


def bucket_options(location: StorageLocation) -> dict[str, str | bool | None]:
    """Return the options of a bucket, except `path-style`: existing Jobs have it last, and are immutable."""
    return {"bucket": location.name, **connection_options(location)}


def s3_mounts(location: StorageLocation) -> dict[str, SecretMount]:
    """Return the mount of the Secret with the bucket's credentials, if there is one."""
    return {"s3": SecretMount(location.secret_name)} if location.secret_name else {}
