"""Writes the Secrets with which a cluster reads the backups of another namespace, while that one consents."""

from functools import partial

import msgspec
from msgspec.structs import replace

from common.control.errors.failures import failure_of
from common.control.operator import World
from common.features.backups.api import ClientEncryption
from common.features.backups.recovery.consent import not_shared, readers_of
from common.features.backups.recovery.named_cluster import (
    SourceAccess,
    recorded_access,
    source_secret,
)
from common.features.backups.recovery.restore_from import read_request, restore_fields
from common.features.classes.backups.credentials import obtain_for_reader, read_reader_source, read_source, withdrawn
from common.features.classes.backups.folder import NamespaceFolder, kubernetes_cluster_id, operator_site
from common.features.classes.backups.grant import Grant, recorded_grant, writes_to_class
from common.features.classes.backups.granted_secrets import GrantedSecrets, time_in
from common.features.classes.backups.keys import namespace_keys
from common.features.classes.backups.owner import FOLDER_TAKEN, Claimant, class_decision, refusal
from common.features.classes.backups.platform_secrets import SECRET_MISSING, SECRET_UNUSABLE, PlatformSecrets, Purpose
from common.features.classes.backups.retirement import current_history, has_new_owner, last_history
from common.keys import class_keys
from common.kube.client import Client
from common.kube.errors import ApiError, Conflict
from common.kube.lookup import Lookup, LookupForbidden
from common.resources.kind import CustomResource, Kind
from common.storage.backends.s3_sts import NOT_CONFINED
from common.storage.failure import ACCESS_DENIED, Failure
from common.workload.restore_from import split_reference

_REFUSALS = (ACCESS_DENIED, FOLDER_TAKEN, NOT_CONFINED, SECRET_MISSING, SECRET_UNUSABLE)


class SourceDelivery:
    """One pass over those Secrets. Every method raises Conflict if one has changed meanwhile."""

    def __init__(self, operator: str, class_kind: Kind, cluster: CustomResource, world: World, client: Client) -> None:
        self._class_kind = class_kind
        self._cluster = cluster
        self._reader = cluster.metadata.namespace
        self._world = world
        self._client = client
        self._lookup = world.lookup or Lookup(client)
        self._platform = PlatformSecrets(self._lookup)
        self._secrets = GrantedSecrets(operator, cluster, world, client)
        self._credentials_name = source_secret(cluster)
        self._keys_name = f"{self._credentials_name}-keys"

    async def grant(self, reference: str) -> bool:
        """Give the cluster access to the backups of `NAMESPACE/NAME`, or record why not. Return whether that worked."""
        try:
            found = await self._find(reference)
            if found is None:
                await self.withdraw(SourceAccess(source=reference))
            else:
                await self._issue(reference, *found)
        except Conflict:
            raise
        except (Failure, ApiError, LookupForbidden) as error:
            cause = error if isinstance(error, Failure) else failure_of(error)
            if cause.reason in _REFUSALS or not await self._still_has_access(reference):
                await self.withdraw(SourceAccess(source=reference, problem=cause.message))
            return False
        return True

    async def withdraw(self, outcome: SourceAccess | None = None) -> None:
        """End the access. The Secrets stay, because pods may mount them."""
        keys = await self._secrets.read(self._keys_name)
        if keys is not None and keys.data:
            await self._secrets.write(self._keys_name, {}, keys)
        existing = await self._secrets.read(self._credentials_name)
        annotations = {} if outcome is None else _annotations(outcome)
        recorded = None if existing is None else existing.metadata.annotations.get(class_keys.SOURCE_ACCESS)
        if recorded != annotations.get(class_keys.SOURCE_ACCESS):
            data = {} if existing is None else withdrawn(existing.data)
            await self._secrets.write(self._credentials_name, data, existing, annotations)

    async def _still_has_access(self, reference: str) -> bool:
        """An outage of the storage or of STS need not interrupt a restore."""
        access = recorded_access(self._cluster, self._world)
        existing = await self._secrets.read(self._credentials_name)
        if existing is None or access is None or access.source != reference or access.destination is None:
            return False
        return not 0 < time_in(existing, class_keys.CREDENTIALS_EXPIRE) <= self._world.now

    async def _find(self, reference: str) -> tuple[Grant, str] | None:
        """Return the access of the source and the name of its class. Raises Failure unless it consents."""
        namespace, name = split_reference(reference, self._reader)
        if not self._world.knows(self._cluster.kind, namespace):
            raise Failure(ACCESS_DENIED, f"The operator does not manage namespace {namespace}")
        source = self._world.custom[self._cluster.kind.key].get(namespace, name)
        if source is None:
            return await self._find_deleted(namespace, name)
        if self._reader not in readers_of(source):
            raise Failure(ACCESS_DENIED, not_shared(reference, self._reader))
        grant = recorded_grant(source)
        if grant is None or source.class_record is None or not writes_to_class(source):
            return None
        return grant, source.class_record.name

    async def _find_deleted(self, namespace: str, name: str) -> tuple[Grant, str] | None:
        """The consent of a cluster that is gone is in its folder."""
        unreadable = None
        for cluster_class in sorted(self._world.custom[self._class_kind.key], key=lambda one: one.metadata.name):
            if cluster_class.spec is None or cluster_class.spec.backups is None:
                continue
            backups = cluster_class.spec.backups
            own = replace(Grant.of(backups, self._cluster), generation="")
            try:
                folder = await self._history(replace(own, namespace=namespace, name=name))
                if folder is None or self._reader not in await folder.readers():
                    continue
                if not await has_new_owner(own, await folder.consent_time(), self._world, self._lookup):
                    return folder.grant, cluster_class.metadata.name
            except Failure as failure:
                if failure.reason != SECRET_MISSING or backups.destination.sts is not None:
                    unreadable = failure
        if unreadable is not None:
            raise unreadable
        return None

    async def _history(self, grant: Grant) -> NamespaceFolder | None:
        """Only a successor gets retired backups, so that one commit can move a cluster and retire its old name."""
        if read_request(restore_fields(self._cluster), self._cluster.metadata).predecessor:
            return await last_history(grant, self._world, self._lookup)
        history = await current_history(
            grant.backups, grant.namespace, grant.application, grant.name, self._world, self._lookup
        )
        return None if history.is_retired else await self._folder(history.grant)

    async def _issue(self, reference: str, grant: Grant, class_name: str) -> None:
        await self._require_own_folder(grant, class_name)
        place = grant.backups.destination
        source = await read_reader_source(place, grant.namespace, self._platform)
        destination = replace(grant.destination(place), secret_name=self._credentials_name)
        if (root := grant.backups.client_encryption) is not None:
            root_keys = await self._platform.read(root.secret_name, Purpose.ENCRYPTION)
            keys = namespace_keys(root_keys, grant.folder_name, {}).data
            existing = await self._secrets.read(self._keys_name)
            if existing is None or existing.data != keys:
                await self._secrets.write(self._keys_name, keys, existing)
            destination = replace(destination, client_encryption=ClientEncryption(secret_name=self._keys_name))
        request = partial(obtain_for_reader, grant, self._reader, source, self._platform)
        annotations = _annotations(SourceAccess(source=reference, destination=destination))
        await self._secrets.issue(self._credentials_name, place, source, request, annotations)

    async def _require_own_folder(self, grant: Grant, class_name: str) -> None:
        """A namespace of the same name in another Kubernetes cluster cannot consent for the real one."""
        claimant = Claimant(
            kubernetes_cluster=await kubernetes_cluster_id(self._lookup),
            site=operator_site(self._client),
            uid="",
            decision=class_decision(
                self._class_kind, class_name, self._world.custom[self._class_kind.key].get("", class_name)
            ),
        )
        owner = await (await self._folder(grant)).claim(claimant)
        if owner is None or owner.kubernetes_cluster != claimant.kubernetes_cluster:
            raise Failure(FOLDER_TAKEN, refusal(owner, claimant, grant.folder_url(grant.backups.destination)))

    async def _folder(self, grant: Grant) -> NamespaceFolder:
        place = grant.backups.destination
        source = await read_source(place, grant.namespace, self._platform)
        return NamespaceFolder(grant, place, source, self._lookup, self._world.open_records)


def _annotations(access: SourceAccess) -> dict[str, str]:
    return {class_keys.SOURCE_ACCESS: msgspec.json.encode(access).decode()}
