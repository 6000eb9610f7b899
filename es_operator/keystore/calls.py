"""The calls about keys for snapshots."""

from __future__ import annotations

from common.control.plan import Call


class KeepKeys(Call, frozen=True):
    """Have the cluster's keystore hold the S3 keys of these Secrets, as they are now, in these formats.

    The secure settings that the resource names are read anew too.
    """

    secrets: tuple[str, ...]
    formats: tuple[int, ...]
    remove_s3_keys: bool = False
    """Write it without any S3 keys, because a node might not start with them."""


class MoveKeys(Call, frozen=True):
    """Put the S3 keys that stand in a resource of 2017 in plain text into a Secret of this name."""

    secret: str
