"""Reads the Secrets that a class names, which are in the operator's namespace."""

from __future__ import annotations

from enum import StrEnum

from common.keys import class_keys
from common.kube.config import operator_namespace
from common.kube.lookup import Lookup, LookupForbidden
from common.kube.objects import Object, Secret
from common.kube.resource import SECRET
from common.kube.secrets import read_secret
from common.storage.failure import Failure
from common.text import epoch

SECRET_MISSING = "ClassSecretMissing"  # noqa: S105 - a reason
SECRET_UNUSABLE = "ClassSecretUnusable"  # noqa: S105 - a reason


class Purpose(StrEnum):
    """The value of a Secret's label. Only one for a namespace is ever copied."""

    STS = "sts"
    NAMESPACE = "namespace"
    ENCRYPTION = "encryption"


class PlatformSecrets:
    """The Secrets whose label offers them to classes. Many clusters share each read."""

    def __init__(self, lookup: Lookup, namespace: str = "") -> None:
        """Only a caller that is not the operator passes the operator's namespace."""
        self.namespace = namespace or operator_namespace(lookup.client.access.namespace)
        self._client = lookup.client
        self._lookup = lookup

    async def read(self, name: str, purpose: Purpose) -> Secret:
        """Return a Secret. Raises Failure, which does not tell a missing one from one that is not offered."""
        found = await self._lookup.derived(
            SECRET, self.namespace, f"data of {name}", lambda: read_secret(self._client, self.namespace, name)
        )
        if found is None or found.metadata.labels.get(class_keys.CLASS_SECRET) != purpose:
            label = f"{class_keys.CLASS_SECRET}={purpose}"
            raise Failure(SECRET_MISSING, f"Namespace {self.namespace} has no Secret {name} with the label {label}")
        return found

    async def last_offered(self) -> float:
        """Return when the newest Secret for a class was created, or 0 if none is known."""

        async def read() -> float:
            label = class_keys.CLASS_SECRET
            listed = await self._lookup.live_list(SECRET, self.namespace, Object, label, only_metadata=True)
            return max((epoch(one.metadata.creation_timestamp) for one in listed), default=0.0)

        try:
            return await self._lookup.derived(SECRET, self.namespace, "time of the newest", read)
        except LookupForbidden:
            return 0.0

    async def namespaces_with(self, name: str) -> set[str]:
        """Return the namespaces for which a Secret `<name>.<namespace>` is provided."""
        provided = await self._lookup.names(SECRET, self.namespace, f"{class_keys.CLASS_SECRET}={Purpose.NAMESPACE}")
        return {one.removeprefix(f"{name}.") for one in provided if one.startswith(f"{name}.")}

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
