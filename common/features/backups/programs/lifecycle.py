"""Finds the lifecycle rule of a bucket that deletes objects which newer backups still need."""

from __future__ import annotations

import logging

from common.features.backups.formats.result import shorten
from common.features.backups.lineage.store import LINEAGE_FOLDER
from common.storage.transfer.storage import ExpiryRule, Storage

log = logging.getLogger(__name__)

MAX_RULE_NAME_BYTES = 100


def harmful_expiry(bucket: Storage, prefix: str, shared_folder: str | None = None) -> str:
    """Describe such a rule, or return "". Rules that cannot be read count as none, because the snapshot is stored.

    `shared_folder` has the objects below the prefix that several backups use. It is empty for the whole prefix.
    """
    try:
        rules = bucket.expiry_rules()
    except Exception as error:
        log.info("Cannot read the lifecycle rules of the bucket", extra={"error": f"{type(error).__name__}: {error}"})
        return ""
    for rule in rules:
        if shared_folder is not None and _overlaps(rule, prefix, shared_folder):
            return _describe(bucket, rule, "objects that newer backups still need")
        if not rule.only_large_objects and _overlaps(rule, prefix, LINEAGE_FOLDER):
            return _describe(bucket, rule, "the records of which cluster the backups belong to")
    return ""


def _overlaps(rule: ExpiryRule, prefix: str, folder: str) -> bool:
    path = f"{prefix}/{folder}" if prefix else folder
    return path.startswith(rule.prefix) or rule.prefix.startswith(path)


def _describe(bucket: Storage, rule: ExpiryRule, objects: str) -> str:
    name = shorten(rule.name, MAX_RULE_NAME_BYTES)
    return f"Lifecycle rule {name!r} of bucket {bucket.name} deletes {objects} {rule.when}"
