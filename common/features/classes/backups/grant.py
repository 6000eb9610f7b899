"""What the `backups` of a class mean for one cluster: its destinations, and the Secrets that they name. Pure."""

from __future__ import annotations

from collections.abc import Sequence

import msgspec
from msgspec import Struct
from msgspec.structs import asdict, replace

from common.control.spec.accepted_spec import accepted_json
from common.features.backups.api import AzureBlob, ClientEncryption, Destination, GoogleStorage
from common.features.backups.location_records import location_secrets
from common.features.backups.recovery.consent import readers_of
from common.features.backups.recovery.progress import of_other_revisions
from common.features.backups.retirement.records import compact_time
from common.features.classes.backups.api import ClassBackups, ClassDestination, location_of
from common.resources.kind import CustomResource, Kind
from common.text import format_names
from common.workload.manifests import json_digest
from common.workload.rehearsal_copy import is_rehearsal_copy


class RecordedBackups(ClassBackups, rename="camel", frozen=True, kw_only=True, omit_defaults=True):
    """The value of `ClassRecord.backups`."""

    earlier_destinations: tuple[ClassDestination, ...] = ()
    """Those of earlier revisions. They are in the last accepted spec, or still hold backups."""
    used_before_owners: tuple[str, ...] | None = None
    """The credentials that the cluster had before folders had owners, by the names of their Secrets.

    Release 0.4.0 did not write the field, so None stands for all of them.
    """
    generation: str = ""
    generation_of: str = ""
    """The namespace that has this generation. A status can be imported into another."""


class Grant(Struct, frozen=True, kw_only=True):
    """The access of one cluster. It extends to the backups of its whole namespace."""

    backups: ClassBackups
    namespace: str
    application: str
    name: str
    earlier: tuple[ClassDestination, ...] = ()
    used_before_owners: tuple[str, ...] = ()
    """The Secrets that the cluster keeps whoever owns their folders, until a class names another owner."""
    generation: str = ""
    """If an earlier namespace with this name was retired, the time of that retirement."""

    @classmethod
    def of(cls, backups: ClassBackups, cluster: CustomResource) -> Grant:
        """Return the access of a cluster. Its own metadata decides the namespace, never anything that is stored."""
        meta = cluster.metadata
        recorded = {} if cluster.class_record is None else cluster.class_record.backups
        return cls(
            backups=backups,
            namespace=meta.namespace,
            application=application_of(cluster.kind),
            name=meta.name,
            generation=recorded["generation"] if recorded.get("generationOf") == meta.namespace else "",
        )

    @property
    def folder_name(self) -> str:
        """The name of its folder, from which its keys are derived too. No namespace has a dot in its name."""
        return f"{self.namespace}.{compact_time(self.generation)}" if self.generation else self.namespace

    @property
    def places(self) -> tuple[ClassDestination, ...]:
        """The destinations for which the cluster needs credentials."""
        return tuple(filter(None, (self.backups.destination, self.backups.copy_destination, *self.earlier)))

    @property
    def keys_secret(self) -> str:
        """The name of the Secret with the encryption keys."""
        return f"{self.name}-{self.application}-backup-keys"

    def credentials_secret(self, place: ClassDestination) -> str:
        """Return a name that changes with the location, so that a running Job never gets the keys of another server."""
        digest = json_digest((*location_of(place), *filter(None, [self.generation])))[:6]
        return f"{self.name}-{self.application}-backup-{digest}"

    @property
    def secret_names(self) -> tuple[str, ...]:
        """The Secrets that the operator writes for the cluster."""
        keys = (self.keys_secret,) if self.backups.client_encryption else ()
        return (*map(self.credentials_secret, self.places), *keys)

    def url(self, place: ClassDestination) -> str:
        """Return the URL of the cluster's prefix."""
        destination = self.destination(place)
        return destination.url(destination.prefix or "")

    def folder_url(self, place: ClassDestination) -> str:
        """Return the URL of the namespace's folder."""
        return self.destination(place).url(place.folder(self.folder_name))

    def destination(self, place: ClassDestination) -> Destination:
        """Return the destination for a schedule or its copy. Backups are copied as they are, so a copy has no keys."""
        azure = gcs = None
        if place.azure is not None:
            azure = AzureBlob(account=place.azure.account, container=place.azure.container_prefix + self.namespace)
        if place.gcs is not None:
            gcs = GoogleStorage(bucket=place.gcs.bucket_prefix + self.namespace)
        encrypts = self.backups.client_encryption is not None and place == self.backups.destination
        return Destination(
            bucket=place.bucket,
            azure=azure,
            gcs=gcs,
            prefix=f"{place.folder(self.folder_name)}/{self.application}/{self.name}",
            endpoint=place.endpoint,
            region=place.region,
            path_style=place.path_style,
            encryption=place.encryption,
            secret_name=self.credentials_secret(place),
            client_encryption=ClientEncryption(secret_name=self.keys_secret) if encrypts else None,
        )


def application_of(kind: Kind) -> str:
    """Return the folder that the clusters of a kind have in that of their namespace."""
    return kind.singular.removesuffix("cluster")


def recorded_grant(cluster: CustomResource) -> Grant | None:
    """Return the access that a cluster has taken from its class. A rehearsal's copy uses that of its original."""
    record = cluster.class_record
    if record is None or not record.backups or is_rehearsal_copy(cluster.metadata):
        return None
    backups = msgspec.convert(record.backups, RecordedBackups)
    grant = Grant.of(backups, cluster)
    grant = replace(grant, earlier=_still_in_use(backups.earlier_destinations, grant, cluster))
    used = backups.used_before_owners
    return replace(grant, used_before_owners=grant.secret_names if used is None else used)


def writes_to_class(cluster: CustomResource) -> bool:
    """Whether a schedule in effect has the destination of the cluster's class."""
    grant = recorded_grant(cluster)
    if grant is None or cluster.class_record is None:
        return False
    secret = grant.credentials_secret(grant.backups.destination).encode()
    return secret in msgspec.json.encode([cluster.class_record.schedules, getattr(cluster.spec, "snapshots", None)])


def shared_with(cluster: CustomResource) -> tuple[str, ...]:
    """Return the namespaces that may read the cluster's backups in the destination of its class."""
    readers = readers_of(cluster)
    return readers if readers and writes_to_class(cluster) else ()


def sharing_sentence(readers: Sequence[str]) -> str:
    """Return what the condition BackupAccessGranted says once the consent for these namespaces is in the storage."""
    return f"The backups of this cluster are shared with namespace {format_names(readers)}"


def backups_to_record(grant: Grant, cluster: CustomResource) -> RecordedBackups:
    """Return what a cluster records when it takes a revision with this access."""
    previous = recorded_grant(cluster)
    earlier = () if previous is None else _still_in_use(previous.places, grant, cluster)
    used = () if previous is None else previous.used_before_owners
    return RecordedBackups(
        **asdict(grant.backups),
        earlier_destinations=earlier,
        used_before_owners=used,
        generation=grant.generation,
        generation_of=grant.namespace if grant.generation else "",
    )


def _still_in_use(
    places: Sequence[ClassDestination], grant: Grant, cluster: CustomResource
) -> tuple[ClassDestination, ...]:
    others = {grant.credentials_secret(place): place for place in places}
    earlier = [name for name in others if name not in grant.secret_names]
    remembered = location_secrets(cluster)
    if remembered is None:
        return tuple(others[name] for name in earlier)
    needed = {*remembered, *(to.secret_name for to in of_other_revisions(cluster))}
    in_use = (name for name in earlier if name in needed or name.encode() in accepted_json(cluster))
    return tuple(others[name] for name in in_use)
