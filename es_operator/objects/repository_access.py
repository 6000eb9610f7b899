"""Gives the nodes what `fs` and `azure` repositories need: the backup PVCs, and a token for workload identity."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from typing import Any

import msgspec

from common.snapshot.api import BackupVolume, Destination
from common.snapshot.job_pods import AZURE_IDENTITY_LABEL, backup_volume
from common.snapshot.jobs import Manifest, build_job, job_name
from common.snapshot.search import Location, listing_template
from common.workload import names
from es_operator.objects.backup import SNAPSHOT_APPLICATION, observed_job_target, with_node_user
from es_operator.objects.names import CONTAINER, OPERATOR
from es_operator.objects.s3_needs import desired_volumes
from es_operator.observation.cluster import Observation
from es_operator.observation.s3 import PROBE_APPLICATION, PROBED_CLAIM, NodeAccess

PROBE_SECONDS = 300
"""The time limit of a probe, and how long its result is kept. A failed one is repeated after that."""
_AZURE_TOKEN = "node-azure-token"  # noqa: S105 - a volume name


def repository_patch(access: NodeAccess, home: str, field: str) -> dict[str, Any]:
    """Return the patch for a pod whose list `field` has the node's container."""
    mounted = [backup_volume(BackupVolume(claim_name=claim)) for claim in access.volumes]
    node: dict[str, Any] = {"name": CONTAINER}
    if access.azure_identity:  # the plugin may read only below config/, and the webhook keeps a variable that is set
        folder = f"{home}/config/azure/tokens"
        token = {"serviceAccountToken": {"audience": "api://AzureADTokenExchange", "path": "azure-identity-token"}}
        mount = {"name": _AZURE_TOKEN, "mountPath": folder, "readOnly": True}
        mounted.append(({"name": _AZURE_TOKEN, "projected": {"sources": [token]}}, mount))
        node["env"] = [{"name": "AZURE_FEDERATED_TOKEN_FILE", "value": f"{folder}/azure-identity-token"}]
    spec = {field: [node | {"volumeMounts": [mount for _, mount in mounted]}], "volumes": [v for v, _ in mounted]}
    return {"spec": spec} | ({"metadata": {"labels": AZURE_IDENTITY_LABEL}} if access.azure_identity else {})


def with_repository_paths(settings: Mapping[str, Any], observed: Observation) -> dict[str, Any]:
    """Add the mounted PVCs to `path.repo`, after the user's own paths."""
    paths = [BackupVolume(claim_name=claim).directory for claim in desired_volumes(observed)]
    own: Sequence[str] = settings.get("path.repo") or ()
    own = [path.strip() for path in own.split(",")] if isinstance(own, str) else own
    return {**settings, "path.repo": [*own, *paths]} if paths else dict(settings)


def volume_probe_job(observed: Observation, destination: Destination) -> Manifest:
    """Build a Job that mounts and lists a PVC as the nodes would. That also binds one that waits for a consumer."""
    key, target = observed.key, observed_job_target(observed)
    labels = names.labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    at = Location("", destination, "", labels, with_node_user(target.pod_template, destination), target.settings)
    template = listing_template(at, "es_operator", key.namespace, target.image, {"probe": True}, PROBE_SECONDS)
    digest = hashlib.sha256(msgspec.json.encode([target.uid, template], order="sorted")).hexdigest()[:8]
    job = build_job(job_name(key.name, f"volume-{digest}"), msgspec.structs.replace(template, owner=target.owner))
    job["metadata"]["labels"] = names.labels(OPERATOR, PROBE_APPLICATION, key.kind, key.name)
    job["metadata"]["annotations"] = {PROBED_CLAIM: destination.name}
    job["spec"] |= {"activeDeadlineSeconds": PROBE_SECONDS, "ttlSecondsAfterFinished": PROBE_SECONDS}
    return job
