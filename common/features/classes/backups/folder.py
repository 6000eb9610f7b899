"""What the operator itself reads and writes in a class's destination: a folder's owner, users and retirements."""

import hashlib
import re
from collections.abc import Iterable, Mapping
from functools import partial
from pathlib import Path

import msgspec

from common.features.backups.lineage.model import Branch
from common.features.backups.lineage.store import BRANCH_SUFFIX, LINEAGE_FOLDER, OWNER_MARKER
from common.features.backups.retirement.records import (
    RECORD_SUFFIX,
    RETIREMENTS_FOLDER,
    RetirementRecord,
    decode_record,
)
from common.features.classes.backups.api import ClassDestination
from common.features.classes.backups.credentials import bucket_config, for_operator, read_source
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.owner import Claimant, FolderOwner, after_decision, were_written_here
from common.features.classes.backups.platform_secrets import PlatformSecrets
from common.kube.client import Client
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, Secret
from common.kube.resource import NAMESPACE, SECRET
from common.kube.secrets import secret_version
from common.storage.backends.records import CloudRecords, OpenRecords, Records
from common.storage.backends.s3_records import S3Records
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig, StoredObject
from common.workload.manifests import decode_or_none, json_digest

OWNERS_FOLDER = ".owners"
"""Beside the folders of the namespaces, so that no team's credentials reach it. No namespace has a dot in its name."""
OWNER_RECORD = ".folder-owner.json"
"""Inside the folder, where the operator has only the credentials of the team."""
MAX_RECORDS = 1000


class NamespaceFolder:
    """The folder of a cluster's namespace in one destination. Every method raises Failure."""

    def __init__(
        self, grant: Grant, place: ClassDestination, source: Secret, lookup: Lookup, replacement: OpenRecords | None
    ) -> None:
        self.grant = grant
        self.place = place
        self._source = source
        self._lookup = lookup
        self._open_records = replacement or _open_records
        self._path = place.folder(grant.folder_name)
        self._prefix = grant.destination(place).prefix

    def of(self, grant: Grant) -> NamespaceFolder:
        """Return the folder for another cluster or another generation of the namespace."""
        return NamespaceFolder(grant, self.place, self._source, self._lookup, self._open_records)

    @property
    def url(self) -> str:
        """The URL of the cluster's prefix."""
        return self.grant.url(self.place)

    @property
    def has_generations(self) -> bool:
        """Whether the operator can confine a new owner of the namespace's name to a folder of its own."""
        return self.place.sts is not None

    async def has_history(self) -> bool:
        """Whether anything is stored for a cluster with this name."""
        return bool(await self.objects(1))

    async def objects(self, limit: int) -> list[StoredObject]:
        """Return the first objects in the cluster's prefix."""
        return await (await self._open(self._path)).objects(f"{self._prefix}/", limit)

    async def cluster_names(self) -> list[str]:
        """Return the names for which the application has stored anything."""
        return _names(await (await self._open(self._path)).folders(f"{self._path}/{self.grant.application}/"))

    async def retirements(self, name: str | None = None) -> list[RetirementRecord]:
        """Return the records that retire the clusters with a name, or without one the namespace."""
        records, folder = await self._retirements(name)
        keys = (stored.key for stored in await records.objects(folder, MAX_RECORDS))
        return [decode_record(key, await records.read(key) or b"") for key in keys if key.endswith(RECORD_SUFFIX)]

    async def record(self, retirement: RetirementRecord, name: str | None = None) -> None:
        """Store one of the `retirements`."""
        records, folder = await self._retirements(name)
        await records.write(folder + retirement.file_name, msgspec.json.encode(retirement), only_new=False)

    async def claim_times(self, name: str | None = None) -> list[float]:
        """Return when clusters have begun to write to the prefix of a name, or to any. An unknown time is 0."""
        records = await self._open(self._path)
        times = []
        for prefix in await self._prefixes() if name is None else [self._prefix_of(name)]:
            folders = await _owned_folders(records, prefix)
            starts = (folder + start for folder in folders for start in (OWNER_MARKER, LINEAGE_FOLDER))
            times += [one.modified for start in starts for one in await records.objects(start, MAX_RECORDS)] or [0.0]
        return times

    async def branches(self) -> list[Branch]:
        """Return the records about the clusters that have used the prefix."""
        return await _branches(await self._open(self._path), f"{self._prefix}/")

    async def owner(self) -> FolderOwner | None:
        """Return the recorded owner, which is the same for all generations."""
        records, key = await self._owner_record()
        return _decode_owner(await records.read(key))

    async def claim(self, claimant: Claimant) -> FolderOwner | None:
        """Record the claimant as the owner if it may be, and return the owner. None means that the folder has none."""
        records, key = await self._owner_record()
        stored = await records.read(key)
        recorded = _decode_owner(stored)
        owner = after_decision(recorded, claimant)
        if owner is None and not claimant.decision.owner and were_written_here(await self._histories(), claimant):
            owner = FolderOwner(kubernetes_cluster=claimant.kubernetes_cluster)
        if owner == recorded:
            return owner
        await records.write(key, msgspec.json.encode(owner), only_new=stored is None)
        return _decode_owner(await records.read(key))  # another Kubernetes cluster may have been faster

    async def readers(self) -> tuple[str, ...]:
        """Return the namespaces with which the cluster has last shared its backups."""
        records = await self._open(self._path)
        return decode_or_none(await records.read(self._readers_key) or b"", tuple[str, ...]) or ()

    async def consent_time(self) -> float:
        """Return when the `readers` were stored, or 0."""
        records = await self._open(self._path)
        return max((stored.modified for stored in await records.objects(self._readers_key, 1)), default=0.0)

    async def record_readers(self, readers: tuple[str, ...]) -> None:
        """Store the cluster's consent, which a successor in another namespace needs after its deletion."""
        if readers != await self.readers():
            records = await self._open(self._path)
            await records.write(self._readers_key, msgspec.json.encode(readers), only_new=False)

    @property
    def _readers_key(self) -> str:
        return f"{self._path}/.readers.{self.grant.application}.{self.grant.name}.json"

    async def _owner_record(self) -> tuple[Records, str]:
        if self.place.sts is None:
            folder = self.place.folder(self.grant.namespace)
            return await self._open(folder), f"{folder}/{OWNER_RECORD}"
        folder = self.place.folder(OWNERS_FOLDER)
        return await self._open(folder), f"{folder}/{self.grant.namespace}.json"

    async def _retirements(self, name: str | None) -> tuple[Records, str]:
        if name is not None:
            return await self._open(self._path), self._prefix_of(name) + RETIREMENTS_FOLDER
        records, owner_key = await self._owner_record()
        own = f"{self.grant.namespace}/" if self.has_generations else ""
        return records, f"{owner_key.rpartition('/')[0]}/{RETIREMENTS_FOLDER}{own}"

    def _prefix_of(self, name: str) -> str:
        return f"{self._path}/{self.grant.application}/{name}/"

    async def _prefixes(self) -> list[str]:
        """Return the prefix of each cluster of any application that has stored anything in the folder."""
        records = await self._open(self._path)
        return [
            prefix for folder in await records.folders(f"{self._path}/") for prefix in await records.folders(folder)
        ]

    async def _histories(self) -> list[list[Branch]]:
        records = await self._open(self._path)
        return [await _branches(records, prefix) for prefix in await self._prefixes()]

    async def _open(self, path: str) -> Records:
        return await _open(self.grant, self.place, path, self._source, self._lookup, self._open_records)


async def namespaces_in(
    grant: Grant, place: ClassDestination, secrets: PlatformSecrets, lookup: Lookup, replacement: OpenRecords | None
) -> set[str]:
    """Return the namespaces that may have a folder in a destination. Raises Failure."""
    if place.namespace_secrets is not None:
        return await secrets.namespaces_with(place.namespace_secrets.name)
    source = await read_source(place, "", secrets)
    records = await _open(grant, place, place.folder(""), source, lookup, replacement or _open_records)
    return {name.partition(".")[0] for name in _names(await records.folders(f"{place.folder('')}/"))}


async def _open(
    grant: Grant, place: ClassDestination, path: str, source: Secret, lookup: Lookup, open_records: OpenRecords
) -> Records:
    """The clusters that check their owners at about the same time share one session of the token service."""
    request = partial(for_operator, grant, place, path, source)
    key = f"access to {path} with {json_digest([place, secret_version(source.metadata)])}"
    credentials = await lookup.derived(SECRET, source.metadata.namespace, key, request)
    return open_records(bucket_config(grant, place), credentials)


def _names(folders: Iterable[str]) -> list[str]:
    """A team can write any key, and what no resource can be named is not the folder of one."""
    names = (folder.removesuffix("/").rpartition("/")[2] for folder in folders)
    return [name for name in names if re.fullmatch(r"[a-z0-9][a-zA-Z0-9.-]{0,252}", name)]


async def kubernetes_cluster_id(lookup: Lookup) -> str:
    """Return the ID by which a folder records its owner. Raises Failure."""
    try:
        found = await lookup.get(NAMESPACE, None, "kube-system", Object)
    except LookupForbidden:
        found = None
    if found is None:
        problem = "Cannot read namespace kube-system, whose UID identifies this Kubernetes cluster"
        raise Failure("ClassUnreadable", f"{problem}; grant the operator get on namespaces")
    return found.metadata.uid


def operator_site(client: Client) -> str:
    """Return the site that the Jobs of this Kubernetes cluster record. A ServiceAccount has the same CA as they do."""
    access = client.access
    ca = Path(access.ca_file).read_bytes() if access.ca_file else access.ca_data
    return hashlib.sha256(ca).hexdigest()[:16] if ca else ""


def _open_records(config: BucketConfig, secret: Mapping[str, bytes]) -> Records:
    return S3Records(config, secret) if config.provider == "s3" else CloudRecords(config, secret)


def _decode_owner(stored: bytes | None) -> FolderOwner | None:
    """A damaged record counts as none, so the backups in the folder decide."""
    return decode_or_none(stored or b"", FolderOwner)


async def _owned_folders(records: Records, prefix: str) -> list[str]:
    """Shards and the repositories of Elasticsearch have their records one level down."""
    inner = (folder for folder in await records.folders(prefix) if not folder.removeprefix(prefix).startswith("."))
    return [prefix, *inner]


async def _branches(records: Records, prefix: str) -> list[Branch]:
    found = [
        decode_or_none(await records.read(stored.key) or b"", Branch)
        for folder in await _owned_folders(records, prefix)
        for stored in await records.objects(folder + LINEAGE_FOLDER, MAX_RECORDS)
        if stored.key.endswith(BRANCH_SUFFIX)
    ]
    return list(filter(None, found))
