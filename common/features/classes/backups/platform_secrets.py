"""Reads the Secrets that a class names, which are in the operator's namespace."""

from __future__ import annotations

from enum import StrEnum

from common.control.operator import World
from common.keys import class_keys
from common.kube.client import Client
from common.kube.config import operator_namespace
from common.kube.lookup import Lookup
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret
from common.storage.failure import Failure

SECRET_MISSING = "ClassSecretMissing"  # noqa: S105 - a reason
SECRET_UNUSABLE = "ClassSecretUnusable"  # noqa: S105 - a reason


class Purpose(StrEnum):
    """The value of a Secret's label. Only one for a namespace is ever copied."""

    STS = "sts"
    NAMESPACE = "namespace"
    ENCRYPTION = "encryption"


class PlatformSecrets:
    """The Secrets whose label offers them to classes. Many clusters share each read."""

    def __init__(self, world: World, client: Client) -> None:
        self.namespace = operator_namespace(client.access.namespace)
        self._client = client
        self._lookup = world.lookup or Lookup(client)

    async def read(self, name: str, purpose: Purpose) -> Secret:
        """Return a Secret. Raises Failure, which does not tell a missing one from one that is not offered."""
        found = await self._lookup.derived(
            SECRET, self.namespace, f"data of {name}", lambda: read_secret(self._client, self.namespace, name)
        )
        if found is None or found.metadata.labels.get(class_keys.CLASS_SECRET) != purpose:
            label = f"{class_keys.CLASS_SECRET}={purpose}"
            raise Failure(SECRET_MISSING, f"Namespace {self.namespace} has no Secret {name} with the label {label}")
        return found

    async def of_other_namespaces(self, namespace: str) -> list[Secret]:
        """Return the Secrets that are provided for any namespace but this one."""

        async def read_all() -> list[Secret]:
            selector = f"{class_keys.CLASS_SECRET}={Purpose.NAMESPACE}"
            listed = await self._lookup.live_list(SECRET, self.namespace, Object, selector, only_metadata=True)
            found = [await read_secret(self._client, self.namespace, one.metadata.name) for one in listed]
            return list(filter(None, found))

        provided = await self._lookup.derived(SECRET, self.namespace, "data of all", read_all)
        return [secret for secret in provided if not secret.metadata.name.endswith(f".{namespace}")]


def unusable(secret: Secret, problem: str) -> Failure:
    """Return the failure for a Secret with the wrong contents."""
    return Failure(SECRET_UNUSABLE, f"Secret {secret.metadata.namespace}/{secret.metadata.name} {problem}")
