"""Reads and writes the owner marker and the branch records of a prefix."""

from __future__ import annotations

import hashlib
import logging
import math
import time
from collections.abc import Collection, Iterable
from contextlib import suppress

import msgspec
from msgspec.structs import asdict, replace

from common.features.backups.formats.listing import StoredSnapshot
from common.features.backups.formats.manifest import MANIFEST_SUFFIX, Manifest, Owner
from common.features.backups.lineage.earlier_formats import derived_branches
from common.features.backups.lineage.graph import Lineage
from common.features.backups.lineage.model import Ancestry, Branch, Inventory, OwnerRecord
from common.features.backups.lineage.ownership import Claim, judge_claim, next_marker
from common.features.backups.lineage.site import local_site
from common.storage import failure
from common.storage.failure import Failure
from common.storage.transfer.storage import Storage, StoredObject
from common.text import timestamp

log = logging.getLogger(__name__)
OWNER_MARKER = ".owner.json"
"""The object that records which cluster owns a prefix."""
LINEAGE_FOLDER = ".lineage/"
BRANCH_SUFFIX = ".branch"
MAX_RECORD_BYTES = 1 << 16
_BRANCH_DECODER = msgspec.json.Decoder(Branch)
_MANIFEST_DECODER = msgspec.json.Decoder(Manifest)


def claim_prefix(
    bucket: Storage,
    prefix: str,
    owner: Owner,
    former_owners: Collection[str] = (),
    ancestry: Ancestry | None = None,
    now: float | None = None,
) -> None:
    """Record the owner of a prefix and its ancestry. Raise Failure, and change nothing, if it may not write there.

    A conditional write (`If-None-Match`) decides between concurrent attempts. The record is stored with the configured
    encryption, so a server that ignores encryption is detected before it gets any data.
    `former_owners` has each `<UID>/<cluster ID>` that this cluster had before.
    """
    key = _marker_key(prefix)
    branch = Branch(owner=owner, ancestry=ancestry or Ancestry())
    own_records = (branch, Branch(owner=owner, site=local_site()))
    found = None
    with failure.Ignoring(failure.OBJECT_MISSING):
        found = read_owner(bucket, key)
    if found is None and bucket.write(key, msgspec.json.encode(owner), only_new=True):
        for record in own_records:
            record_branch(bucket, prefix, record)
        return
    found = found or read_owner(bucket, key)
    branches = [] if ancestry is None or owner.is_same(found) else read_branches(bucket, prefix)
    claim = judge_claim(found, branches, branch, former_owners)
    if claim is None:
        problem = f"{bucket.name}/{prefix} contains snapshots of cluster {found} ({found.uid})"
        raise Failure(failure.PREFIX_TAKEN, f"{problem}; use another prefix, or delete {key} to take this one over")
    records = [*_unrecorded_branches(bucket, prefix, found), *own_records]
    if claim is Claim.SUCCESSOR:
        records.append(Branch(owner=owner, previous_owner=found.uid))
    former_uids = {former.partition("/")[0] for former in former_owners}
    claimed = timestamp(time.time() if now is None else now)
    is_recreated = claim in (Claim.OWNER, Claim.RECREATED) and found.uid not in (owner.uid, "")
    # A marker that cannot be updated shows the former UID to every run.
    if is_recreated and not any(one.recreated and one.owner.uid == owner.uid for one in read_branches(bucket, prefix)):
        records.append(Branch(owner=owner, former_uids=(found.uid,), recreated=claimed))
    records += (Branch(owner=owner, former_uids=(uid,)) for uid in sorted(former_uids - {owner.uid, ""}))
    for record in records:
        record_branch(bucket, prefix, record)
    marker = next_marker(found, owner, claim, claimed)
    if bucket.lacks_encryption(key):
        bucket.write(key, msgspec.json.encode(marker))
    elif marker != found:
        _update_owner(bucket, key, marker)


def hand_over_prefix(bucket: Storage, prefix: str, successor: Owner) -> None:
    """Make a new cluster the owner of the prefix that it is restored from, if the owner had its namespace and name.

    This records no ancestry, because the restore may yet fail. A failure here does not stop the restore.
    """
    key = _marker_key(prefix)
    try:
        found = read_owner(bucket, key)
        if str(found) == str(successor) and found.uid != successor.uid:
            handover = Branch(owner=successor, previous_owner=found.uid)
            for record in (*_unrecorded_branches(bucket, prefix, found), handover):
                record_branch(bucket, prefix, record)
            bucket.write(key, msgspec.json.encode(next_marker(found, successor, Claim.SUCCESSOR, "")))
    except Failure as refused:
        log.warning("Cannot take over the prefix", extra={"key": key, "error": refused.message})


def _unrecorded_branches(bucket: Storage, prefix: str, marker: OwnerRecord) -> list[Branch]:
    return derived_branches(marker, read_branches(bucket, prefix)) if derived_branches(marker) else []


def read_owner(bucket: Storage, key: str) -> OwnerRecord:
    """Return the owner record with this key. Raises Failure."""
    try:
        return msgspec.json.decode(bucket.read(key), type=OwnerRecord)
    except msgspec.MsgspecError:
        raise Failure(failure.PREFIX_TAKEN, f"{bucket.name}/{key} is not a valid owner record; inspect it") from None
    except Failure as failed:
        if failed.reason != failure.OBJECT_ARCHIVED or (owner := _last_writer(bucket, key)) is None:
            raise
        return OwnerRecord(**asdict(owner))


def _last_writer(bucket: Storage, marker_key: str) -> Owner | None:
    """Return the owner in the newest manifest, if that is later than the marker: its run has claimed the prefix."""
    listed = list(bucket.scan(marker_key.removesuffix(OWNER_MARKER), recursive=False))
    marked = next((stored.modified for stored in listed if stored.key == marker_key), math.inf)
    manifests = []
    for stored in listed:
        is_record = stored.key.endswith(MANIFEST_SUFFIX) and stored.size <= MAX_RECORD_BYTES
        if is_record and stored.modified >= marked and not stored.archived:
            with suppress(msgspec.MsgspecError), failure.Ignoring(failure.OBJECT_MISSING, failure.OBJECT_ARCHIVED):
                manifest = _MANIFEST_DECODER.decode(bucket.read(stored.key))
                if stored.key == manifest.key + MANIFEST_SUFFIX:
                    manifests.append(manifest)
    return max(manifests, key=lambda manifest: manifest.time).owner if manifests else None


def record_branch(bucket: Storage, prefix: str, branch: Branch) -> None:
    """Store a record unless the prefix has it, or it says nothing. Its key is its digest, so writers never collide."""
    if branch == Branch(owner=branch.owner):
        return
    body = msgspec.json.encode(replace(branch, owner=replace(branch.owner, cluster_id="")))
    key = f"{prefix}/{LINEAGE_FOLDER}{hashlib.sha256(body).hexdigest()[:32]}{BRANCH_SUFFIX}".lstrip("/")
    if bucket.size(key) is None:
        bucket.write(key, body, only_new=True)


def read_branches(bucket: Storage, prefix: str) -> list[Branch]:
    """Return the records of a prefix. Raises Failure."""
    return branches_among(bucket, bucket.scan(f"{prefix}/{LINEAGE_FOLDER}".lstrip("/")))


def branches_among(bucket: Storage, listed: Iterable[StoredObject]) -> list[Branch]:
    """Return the records in a listing. Without a damaged one, its cluster counts as unrelated, which is reported."""
    found = []
    for stored in listed:
        if stored.key.endswith(BRANCH_SUFFIX) and stored.size <= MAX_RECORD_BYTES:
            with suppress(msgspec.MsgspecError), failure.Ignoring(failure.OBJECT_MISSING):
                found.append(_BRANCH_DECODER.decode(bucket.read(stored.key)))
    return found


def read_inventory(
    bucket: Storage, prefix: str, backups: Iterable[StoredSnapshot], derived: Iterable[Branch] = ()
) -> Inventory:
    """Return listed backups with the records of their folders, and those that the application has derived."""
    backups = tuple(backups)
    branches = list(derived)
    sites: list[Branch] = []
    for folder in backup_folders(prefix, backups):
        recorded = read_branches(bucket, folder)
        sites += (branch for branch in recorded if branch.site)
        branches += (branch for branch in recorded if not (branch.previous_owner or branch.site))
        with failure.Ignoring(failure.OBJECT_MISSING, failure.PREFIX_TAKEN, failure.OBJECT_ARCHIVED):
            branches += derived_branches(read_owner(bucket, _marker_key(folder)), recorded)
    inventory = Inventory(backups=backups, branches=tuple(dict.fromkeys(branches)))
    return replace(inventory, remote=_remote_owners(inventory, sites))


def _remote_owners(inventory: Inventory, sites: Iterable[Branch]) -> tuple[str, ...]:
    if not (site := local_site()):
        return ()
    local = Lineage(inventory).cluster(*(branch.owner.uid for branch in sites if branch.site == site))
    return tuple(sorted({backup.owner_uid for backup in inventory.backups} - local - {""}))


def backup_folders(prefix: str, backups: Iterable[StoredSnapshot]) -> list[str]:
    """Return the prefix, and the folders below it that have an owner of their own, such as shards."""
    folders = {backup.key.rpartition("/")[0] or backup.prefix for backup in backups if not backup.safety}
    return sorted({prefix} | {folder for folder in folders if folder.startswith(prefix)})


def _marker_key(prefix: str) -> str:
    return f"{prefix}/{OWNER_MARKER}".lstrip("/")


def _update_owner(bucket: Storage, key: str, marker: OwnerRecord) -> None:
    """A server with locks but no versions cannot overwrite the record. The old one still identifies this cluster."""
    try:
        bucket.write(key, msgspec.json.encode(marker))
    except Failure as refused:
        if refused.reason not in (failure.OBJECT_LOCKED, failure.OBJECT_ARCHIVED):
            raise
        log.warning("Cannot update the owner record", extra={"key": key, "error": refused.message})
