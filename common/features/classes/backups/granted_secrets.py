"""The Secrets that the operator writes for a cluster from those of a class. Each write is safe to repeat."""

from collections.abc import Awaitable, Callable, Mapping

from common.control.operator import World
from common.features.classes.backups.credentials import Credentials, withdrawn
from common.features.classes.backups.platform_secrets import Purpose
from common.keys import class_keys
from common.kube.client import Client
from common.kube.objects import Secret
from common.kube.ownership import create_only, write_secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret, secret_version
from common.resources.kind import CustomResource
from common.storage.secret_keys import OWN_NAMES
from common.text import epoch, timestamp
from common.workload.manifests import encode_data, json_digest, owned_object

RENEWAL_SHARE = 1 / 3
"""The part of their lifetime after which credentials are renewed. The rest has to cover an outage."""
MIN_RENEWAL_SECONDS = 60.0
"""A server may grant less than was requested, or have another time."""


class GrantedSecrets:
    """Every write raises Conflict if the Secret has changed since it was read."""

    def __init__(self, operator: str, cluster: CustomResource, world: World, client: Client) -> None:
        self._operator = operator
        self._cluster = cluster
        self._world = world
        self._client = client

    async def read(self, name: str) -> Secret | None:
        """A Secret that has lost its labels is not in every operator's cache."""
        namespace = self._cluster.metadata.namespace
        return await self._world.secret(namespace, name) or await read_secret(self._client, namespace, name)

    async def issue(
        self,
        name: str,
        place: object,
        source: Secret,
        obtain: Callable[[], Awaitable[Credentials]],
        annotations: Mapping[str, str] | None = None,
    ) -> None:
        """Write new credentials for a place, unless the present ones come from this source and are not due."""
        existing = await self.read(name)
        annotations = dict(annotations or {})
        if existing is not None:
            expected = annotations | {class_keys.ISSUED_FROM: self._origin(place, source, existing.data)}
            present = existing.metadata.annotations
            is_temporary = source.metadata.labels.get(class_keys.CLASS_SECRET) == Purpose.STS
            is_due = is_temporary and self._world.now >= time_in(existing, class_keys.RENEW_AT)
            if expected.items() <= present.items() and not is_due:
                return
        credentials = await obtain()
        annotations[class_keys.ISSUED_FROM] = self._origin(place, source, credentials.data)
        if credentials.expires is not None:
            annotations[class_keys.CREDENTIALS_EXPIRE] = timestamp(credentials.expires)
            delay = max((credentials.expires - self._world.now) * RENEWAL_SHARE, MIN_RENEWAL_SECONDS)
            annotations[class_keys.RENEW_AT] = timestamp(self._world.now + delay)
        await self.write(name, credentials.data, existing, annotations)

    async def withdraw(self, name: str) -> None:
        """Make the credentials useless."""
        existing = await self.read(name)
        if existing is not None and existing.data != withdrawn(existing.data):
            await self.write(name, withdrawn(existing.data), existing)

    async def write(
        self,
        name: str,
        data: Mapping[str, bytes],
        existing: Secret | None,
        annotations: Mapping[str, str] | None = None,
        *,
        outlives_cluster: bool = False,
    ) -> None:
        """Even the first write is an apply, so that a later one can remove an entry such as the session token."""
        manifest = owned_object(self._operator, self._cluster, SECRET, name, {"data": encode_data(data)})
        manifest["metadata"]["labels"][class_keys.CLASS_GRANT] = "true"
        if annotations:
            manifest["metadata"]["annotations"] = dict(annotations)
        if outlives_cluster:
            del manifest["metadata"]["ownerReferences"]
        if existing is None:
            response = await create_only(self._client, manifest, self._operator)
        else:
            response = await write_secret(self._client, manifest, self._operator, existing)
        self._world.remember(SECRET, response)

    def _origin(self, place: object, source: Secret, data: Mapping[str, bytes]) -> str:
        credentials = {name: value for name, value in data.items() if name in source.data or name in OWN_NAMES}
        return json_digest([self._cluster.metadata.uid, place, secret_version(source.metadata), credentials])


def time_in(secret: Secret, annotation: str) -> float:
    """Return the time in an annotation, or 0 if it has none."""
    try:
        return epoch(secret.metadata.annotations.get(annotation))
    except ValueError:
        return 0.0
