"""A Vault is a StatefulSet and a generated key. A restore writes its source into a ConfigMap and succeeds."""

import secrets
from typing import Any

import msgspec

from common.control.key import owner_key
from common.control.operator import Operator, no_calls, owned_state
from common.control.plan import Apply, Condition, Plan, Refused, Step
from common.control.spec.accepted_spec import LastAcceptedSpec
from common.kube.informer import Watch
from common.kube.objects import PersistentVolumeClaim, RawObject, StatefulSet
from common.kube.resource import CONFIG_MAP, PVC, STATEFUL_SET, Resource
from common.resources.kind import Kind, OneShot
from common.workload import names
from common.workload.manifests import owner_reference

NAME = "vault-operator"
GROUP = "vault.triad.dev"


class VaultSpec(msgspec.Struct, rename="camel", kw_only=True):
    """The operator rejects an even `size`; only the API server rejects a bad `restartPolicy`."""

    size: int = 1
    restart_policy: str = "Always"
    paused: bool = False


class PrunedStatus(msgspec.Struct, rename="camel", kw_only=True):
    """A status schema without a field for the accepted spec."""

    replicas: int = 0
    observed_generation: int = 0
    conditions: list[dict[str, Any]] = []


class VaultStatus(PrunedStatus, rename="camel", kw_only=True):
    last_accepted_spec: LastAcceptedSpec = ""


class RestoreSpec(msgspec.Struct, kw_only=True):
    vault: str = "db"
    source: str = "latest"


def _kind(kind, spec, status, **options):
    resource = Resource(GROUP, "v1", kind, kind.lower() + "s")
    return Kind(resource=resource, spec=spec, status=status, singular=kind.lower(), doc=kind, **options)


def _target(restore):
    return restore.spec.vault


VAULT = _kind("Vault", VaultSpec, VaultStatus, accepted_spec="status", live_status=("replicas",))
FOREIGN = _kind("ForeignVault", VaultSpec, PrunedStatus, accepted_spec="annotation")
SNAPSHOT = _kind("VaultSnapshot", RestoreSpec, None, family="snapshot", one_shot=OneShot())
RESTORE = _kind("VaultRestore", RestoreSpec, None, family="restore", one_shot=OneShot(overwrites=_target))
LEGACY_RESTORE = _kind(
    "LegacyRestore", RestoreSpec, None, family="restore", one_shot=OneShot(overwrites=_target, reuses_name=True)
)


async def observe(key, resource, world):
    return resource, world


def analyze(observed):
    resource, world = observed
    return _run_once(resource, world) if resource.kind.one_shot else _vault(resource, world)


def _vault(resource, world):
    spec = resource.spec
    meta = resource.metadata
    live = world.store(STATEFUL_SET).get(meta.namespace, meta.name)
    conditions = (Condition("Available", "True" if live else "False", "Observed"),)
    status = {"replicas": live.replicas if live else 0}
    if spec.paused:
        return Plan((), conditions, status)
    if spec.size % 2 == 0:
        raise Refused("EvenSize", "spec.size must be odd, such as 3")
    key = world.store(CONFIG_MAP).get(meta.namespace, f"{meta.name}-key")
    data = msgspec.json.decode(key.data) if key else {"key": secrets.token_hex(8)}
    pod = {"restartPolicy": spec.restart_policy, "containers": [{"name": "vault", "image": "vault"}]}
    selector = {"vault": meta.name}
    workload = {
        "replicas": spec.size,
        "selector": {"matchLabels": selector},
        "template": {"metadata": {"labels": selector}, "spec": pod},
    }
    objects = (
        _owned(resource, CONFIG_MAP, f"{meta.name}-key", data=data),
        _owned(resource, STATEFUL_SET, meta.name, spec=workload),
    )
    return Plan(tuple(Step(Apply(manifest), "Applying the spec") for manifest in objects), conditions, status)


def _run_once(resource, world):
    done = Plan(conditions=(Condition("Succeeded", "True", "Done"),), status={"phase": "Succeeded"})
    if resource.status.get("phase") == "Succeeded":
        return msgspec.structs.replace(done, status=resource.status)
    meta = resource.metadata
    run = _owned(resource, CONFIG_MAP, f"run-{meta.uid}", data={"source": resource.spec.source})
    return msgspec.structs.replace(done, steps=(Step(Apply(run), "Running"),), status={**done.status, "by": meta.uid})


def _owned(resource, kind, name, **payload):
    meta = resource.metadata
    metadata = {
        "name": name,
        "namespace": meta.namespace,
        "labels": names.standard_labels(NAME, "vault", resource.kind.key, meta.name),
        "ownerReferences": [owner_reference(resource.kind.resource, meta)],
    }
    return {"apiVersion": kind.api_version, "kind": kind.kind, "metadata": metadata, **payload}


OPERATOR = Operator(
    name=NAME,
    kinds=(VAULT, FOREIGN, SNAPSHOT, RESTORE, LEGACY_RESTORE),
    watches=tuple(
        Watch(resource, view, f"{names.MANAGED_BY_LABEL}={NAME}", owner_key)
        for resource, view in ((CONFIG_MAP, RawObject), (STATEFUL_SET, StatefulSet), (PVC, PersistentVolumeClaim))
    ),
    observe=observe,
    analyze=analyze,
    act=no_calls,
    state=owned_state(PVC, CONFIG_MAP),
)
