"""What the operator itself reads and writes in a class's destination: the owner of a folder, and who has used it."""

import hashlib
from collections.abc import Mapping
from functools import partial
from pathlib import Path

import msgspec

from common.features.backups.lineage.model import Branch
from common.features.backups.lineage.store import BRANCH_SUFFIX, LINEAGE_FOLDER
from common.features.classes.backups.api import ClassDestination
from common.features.classes.backups.credentials import bucket_config, for_operator
from common.features.classes.backups.grant import Grant
from common.features.classes.backups.owner import Claimant, FolderOwner, after_decision, were_written_here
from common.kube.client import Client
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, Secret
from common.kube.resource import NAMESPACE, SECRET
from common.kube.secrets import secret_version
from common.storage.backends.records import CloudRecords, OpenRecords, Records
from common.storage.backends.s3_records import S3Records
from common.storage.failure import Failure
from common.storage.transfer.storage import BucketConfig
from common.workload.manifests import decode_or_none, json_digest

OWNERS_FOLDER = ".owners"
"""Beside the folders of the namespaces, so that no team's credentials reach it. No namespace has a dot in its name."""
OWNER_RECORD = ".folder-owner.json"
"""Inside the folder, where the operator has only the credentials of the team."""
MAX_BRANCH_RECORDS = 1000


class NamespaceFolder:
    """The folder of a cluster's namespace in one destination. Every method raises Failure."""

    def __init__(
        self, grant: Grant, place: ClassDestination, source: Secret, lookup: Lookup, replacement: OpenRecords | None
    ) -> None:
        self._grant = grant
        self._place = place
        self._source = source
        self._lookup = lookup
        self._open_records = replacement or _open_records
        self._path = place.folder(grant.namespace)

    async def has_history(self) -> bool:
        """Whether anything is stored for a cluster with this name."""
        records = await self._open(self._path)
        return bool(await records.keys(f"{self._grant.destination(self._place).prefix}/", 1))

    async def claim(self, claimant: Claimant) -> FolderOwner | None:
        """Record the claimant as the owner if it may be, and return the owner. None means that the folder has none."""
        if self._place.sts is None:
            folder = self._path
            key = f"{folder}/{OWNER_RECORD}"
        else:
            folder = self._place.folder(OWNERS_FOLDER)
            key = f"{folder}/{self._grant.namespace}.json"
        records = await self._open(folder)
        stored = await records.read(key)
        recorded = _decode_owner(stored)
        owner = after_decision(recorded, claimant)
        if owner is None and not claimant.decision.owner and were_written_here(await self._histories(), claimant):
            owner = FolderOwner(kubernetes_cluster=claimant.kubernetes_cluster)
        if owner == recorded:
            return owner
        await records.write(key, msgspec.json.encode(owner), only_new=stored is None)
        return _decode_owner(await records.read(key))  # another Kubernetes cluster may have been faster

    async def readers(self) -> tuple[str, ...] | None:
        """Return the namespaces with which the cluster has last shared its backups, or None if it never has."""
        records = await self._open(self._path)
        return decode_or_none(await records.read(self._readers_key) or b"", tuple[str, ...])

    async def record_readers(self, readers: tuple[str, ...]) -> None:
        """Store the cluster's consent, which a successor in another namespace needs after its deletion."""
        if readers != (await self.readers() or ()):
            records = await self._open(self._path)
            await records.write(self._readers_key, msgspec.json.encode(readers), only_new=False)

    @property
    def _readers_key(self) -> str:
        return f"{self._path}/.readers.{self._grant.application}.{self._grant.name}.json"

    async def _histories(self) -> list[list[Branch]]:
        """Return the branch records of each cluster that has stored anything in the folder."""
        records = await self._open(self._path)
        return [
            await _branches(records, prefix)
            for application in await records.folders(f"{self._path}/")
            for prefix in await records.folders(application)
        ]

    async def _open(self, path: str) -> Records:
        """The clusters that check their owners at about the same time share one session of the token service."""
        request = partial(for_operator, self._grant, self._place, path, self._source)
        key = f"access to {path} with {json_digest([self._place, secret_version(self._source.metadata)])}"
        credentials = await self._lookup.derived(SECRET, self._source.metadata.namespace, key, request)
        return self._open_records(bucket_config(self._grant, self._place), credentials)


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


async def _branches(records: Records, prefix: str) -> list[Branch]:
    """Shards and the repositories of Elasticsearch have their records one level down."""
    inner = (folder for folder in await records.folders(prefix) if not folder.removeprefix(prefix).startswith("."))
    found = [
        decode_or_none(await records.read(key) or b"", Branch)
        for folder in (prefix, *inner)
        for key in await records.keys(folder + LINEAGE_FOLDER, MAX_BRANCH_RECORDS)
        if key.endswith(BRANCH_SUFFIX)
    ]
    return list(filter(None, found))
