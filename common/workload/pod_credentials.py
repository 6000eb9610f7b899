"""Keeps the original's identity and Secrets from the user's init containers in a rehearsal or drill. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from msgspec import Struct

from common.json_types import JsonDict, JsonMapping
from common.keys import user_keys
from common.kube.objects import ObjectMeta
from common.workload.pod_template import as_mapping, as_mappings

REMEDY = f"unless the cluster's annotation {user_keys.TRUSTED_CONTAINERS} names the container that needs it"
_ACCOUNT_FIELDS = ("serviceAccountName", "serviceAccount")
_IDENTITY_PREFIXES = (
    "iam.amazonaws.com/",
    "eks.amazonaws.com/",
    "azure.workload.identity/",
    "aadpodidbinding",
    "vault.hashicorp.com/",
)
_SECRET_SOURCES = frozenset({"secret", "projected", "csi"})
_INPUT_SOURCES = _SECRET_SOURCES | {"configMap", "downwardAPI", "image"}


class Trust(Struct, frozen=True, kw_only=True):
    """What the pods keep of the original's credentials."""

    backup_needs_identity: bool = False
    containers: frozenset[str] = frozenset()
    """Those that the user trusts with all that they have in the original."""

    @property
    def keeps_identity(self) -> bool:
        """Whether the pods have the original's ServiceAccount and cloud identity."""
        return self.backup_needs_identity or bool(self.containers)

    def withholds(self, key: str) -> bool:
        """Whether the pods lack a label or annotation, because it would give them an identity."""
        return not self.keeps_identity and key.startswith(_IDENTITY_PREFIXES)


def trusted_containers(cluster: ObjectMeta) -> frozenset[str]:
    """Return the containers that a cluster's annotation names."""
    names = cluster.annotations.get(user_keys.TRUSTED_CONTAINERS, "").split(",")
    return frozenset(name.strip() for name in names if name.strip())


def limit_credentials(spec: JsonDict, init_containers: Collection[str], trust: Trust) -> list[str]:
    """Change a pod spec in place, given the user's init containers. Each difference starts with its field."""
    differences = list(drop_service_account(spec, trust))
    if spec.get("automountServiceAccountToken") and not trust.containers:
        spec["automountServiceAccountToken"] = False
        differences.append(f"automountServiceAccountToken is false, {REMEDY}")
    for container in as_mappings(spec.get("initContainers")):
        name = container.get("name")
        if name not in init_containers or not isinstance(container, dict):
            continue
        if name in trust.containers:
            differences.append(f"initContainers[{name}] is trusted, so it runs with the original's credentials")
        elif trust.keeps_identity:  # all containers of a pod share its identity
            spec["initContainers"].remove(container)
            differences.append(f"initContainers lacks {name}, which would get the original's identity, {REMEDY}")
        else:
            differences += _limit_secrets(container, spec)
    return differences


def drop_service_account(spec: JsonDict, trust: Trust) -> Iterator[str]:
    """Give the pods the namespace's default ServiceAccount, in place. Yield the differences."""
    if trust.keeps_identity:
        return
    for field in _ACCOUNT_FIELDS:
        if spec.pop(field, None):
            yield f"{field} is not set, {REMEDY}"


def _limit_secrets(container: JsonDict, spec: JsonMapping) -> Iterator[str]:
    """An init container can prepare the server only through a volume. One that fills none needs no Secret for that."""
    sources = {volume.get("name"): volume.keys() for volume in as_mappings(spec.get("volumes"))}
    mounts = as_mappings(container.get("volumeMounts"))
    with_secrets = {
        "env": [one for one in as_mappings(container.get("env")) if "secretKeyRef" in as_mapping(one.get("valueFrom"))],
        "envFrom": [source for source in as_mappings(container.get("envFrom")) if "secretRef" in source],
        "volumeMounts": [mount for mount in mounts if _SECRET_SOURCES.intersection(sources.get(mount.get("name"), ()))],
    }
    if not any(with_secrets.values()):
        return
    path = f"initContainers[{container['name']}]"
    writable = (mount.get("name") for mount in mounts if not mount.get("readOnly"))
    if any(_INPUT_SOURCES.isdisjoint(sources.get(name, ())) for name in writable):
        yield f"{path} keeps its Secrets, because it writes files that the server may need"
        return
    for field, entries in with_secrets.items():
        if entries:
            container[field] = [entry for entry in container[field] if entry not in entries]
    yield f"{path} gets no Secret, {REMEDY}"
