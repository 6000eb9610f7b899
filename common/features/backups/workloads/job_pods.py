"""Fits the pod of a Job to the application's pods, the user's Job settings and the bucket's identity. Pure."""

from __future__ import annotations

import hashlib
import math
from collections.abc import Iterable, Mapping, Sequence

from common.features.backups.api import BackupVolume, StorageLocation
from common.features.backups.job_settings import JOB_CONTAINER, JobSettings
from common.features.backups.lineage.model import ROOT_CA_DIRECTORY
from common.json_types import JsonDict, JsonMapping
from common.workload.names import BACKUP_VOLUME_PREFIX
from common.workload.pod_template import as_mapping, as_mappings, find_container, merge_pod_template

Manifest = JsonDict

TOKEN_DIRECTORY = "/var/run/triad/web-identity"  # noqa: S105 - a path
TOKEN_SECONDS = 3600  # the kubelet renews the file before then
_TOKEN_VOLUME = "web-identity-token"  # noqa: S105 - a volume name
KEYS_DIRECTORY = "/var/run/triad/encryption-keys"
_KEYS_VOLUME = "encryption-keys"
AZURE_IDENTITY_LABEL = {"azure.workload.identity/use": "true"}
"""Makes the webhook of AKS inject the token and the variables of the ServiceAccount's identity."""
NODE_FAILURE_TAINTS = ("node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable")
NODE_FAILURE_SECONDS = 300
"""How long a Job's pod stays on a failed node at most. This is the default of Kubernetes."""
_GROUP_READABLE = 0o440
_WORLD_READABLE = 0o444

_ROOT_CA_VOLUME = "kube-root-ca"
_ROOT_CA = {
    "spec": {
        "volumes": [{"name": _ROOT_CA_VOLUME, "configMap": {"name": "kube-root-ca.crt", "optional": True}}],
        "containers": [
            {
                "name": JOB_CONTAINER,
                "volumeMounts": [{"name": _ROOT_CA_VOLUME, "mountPath": ROOT_CA_DIRECTORY, "readOnly": True}],
            }
        ],
    }
}
"""Kubernetes publishes this ConfigMap in every namespace."""
_NATIVE_SIDECARS = {
    "sidecar.istio.io/nativeSidecar": "true",
    "config.alpha.linkerd.io/proxy-enable-native-sidecar": "true",
    "config.beta.linkerd.io/proxy-enable-native-sidecar": "true",
}
"""A proxy that is injected as a regular container never exits, so the Job would run until its deadline."""
_MESH_SWITCHES = frozenset(
    {
        "sidecar.istio.io/inject",
        "istio.io/dataplane-mode",
        "linkerd.io/inject",
        "kuma.io/sidecar-injection",
        "consul.hashicorp.com/connect-inject",
        "appmesh.k8s.aws/sidecarInjectorWebhook",
    }
)
_OFF = ("false", "disabled", "none")
_IDENTITY_KEYS = ("iam.amazonaws.com/role", "eks.amazonaws.com/token-expiration")
_REQUIRED_SCC = "openshift.io/required-scc"
_INHERITED_FIELDS = (
    "serviceAccountName", "imagePullSecrets", "nodeSelector", "tolerations", "priorityClassName", "schedulerName",
    "runtimeClassName", "hostUsers", "hostAliases", "dnsConfig",
)  # fmt: skip
_USER_FIELDS = ("runAsUser", "runAsGroup", "runAsNonRoot", "seLinuxOptions")
"""Fields that both a pod's and a container's securityContext have, and that decide who can read a file."""
_CONTAINERS = ("initContainers", "containers")
_ACCESS_FIELDS = ("env", "envFrom", "volumeMounts")


def fit_job_pod(
    generated: JsonMapping,
    *,
    image: str,
    application: JsonMapping,
    settings: JobSettings,
    location: StorageLocation | None,
    more: JsonMapping | None = None,
) -> Manifest:
    """Return the pod template of a Job. Each layer overrides those before it.

    `image` is the operator image, `application` the user's pod template of the application, and `location` the bucket
    that the Job accesses, if any.
    """
    own = {field: [c["name"] for c in generated["spec"].get(field, ()) if c["image"] == image] for field in _CONTAINERS}
    pod = merge_pod_template(generated, {"metadata": {"annotations": _NATIVE_SIDECARS}})
    if location is not None:
        pod = merge_pod_template(pod, _for_containers(_ROOT_CA, own))
    for patch in (inherited_patch(application), more, _for_containers(settings.pod_template, own)):
        pod = merge_pod_template(pod, patch)
    return _with_readable_secrets(merge_pod_template(pod, _for_containers(access_patch(location), own)))


def with_job_access(pod: JsonMapping, container: str, settings: JobSettings, location: StorageLocation) -> Manifest:
    """Give an init container of an application's pod the access to the bucket that a Job has.

    A Job checks the snapshot before the application is stopped. The check proves nothing unless the pod that then
    downloads the snapshot has the same ServiceAccount, token and proxy settings.
    """
    spec = as_mapping(settings.pod_template.get("spec"))
    job = find_container(settings.pod_template, JOB_CONTAINER)
    mounted = [mount.get("name") for mount in as_mappings(job.get("volumeMounts"))]
    annotations = as_mapping(as_mapping(settings.pod_template.get("metadata")).get("annotations"))
    access = {
        "metadata": _without_empty({"annotations": _pick(annotations, _IDENTITY_KEYS)}),
        "spec": {
            **_pick(spec, ("serviceAccountName",)),
            **_without_empty({"volumes": [v for v in as_mappings(spec.get("volumes")) if v.get("name") in mounted]}),
            "containers": [{"name": JOB_CONTAINER, **_pick(job, _ACCESS_FIELDS)}],
        },
    }
    own = {"initContainers": [container]}
    pod = merge_pod_template(pod, _for_containers(access, own))
    return merge_pod_template(pod, _for_containers(access_patch(location, read_only=True), own))


def inherited_patch(application: JsonMapping) -> Manifest:
    """Return the parts of an application's pod template that also apply to its Jobs.

    Other labels and annotations would put the Job's pod behind Services, or inject agents that never exit. Pod affinity
    and spread constraints describe how the replicas relate to each other.
    """
    metadata = as_mapping(application.get("metadata"))
    spec = as_mapping(application.get("spec"))
    inherited = _without_empty({field: spec.get(field) for field in _INHERITED_FIELDS})
    if node_affinity := as_mapping(spec.get("affinity")).get("nodeAffinity"):
        inherited["affinity"] = {"nodeAffinity": node_affinity}
    if tolerations := inherited.get("tolerations"):
        inherited["tolerations"] = _leaving_failed_nodes(as_mappings(tolerations))
    inherited |= _pick(spec, ("securityContext",))
    selected = {field: _inherited_keys(as_mapping(metadata.get(field))) for field in ("labels", "annotations")}
    return {"metadata": _without_empty(selected), "spec": inherited}


def _leaving_failed_nodes(tolerations: Sequence[JsonMapping]) -> list[JsonMapping]:
    """A member may wait for its node forever, but a Job would then block others until its deadline."""
    brief = [
        node_failure_toleration(taint, NODE_FAILURE_SECONDS)
        for taint in NODE_FAILURE_TAINTS
        if toleration_seconds(tolerations, taint) > NODE_FAILURE_SECONDS
    ]
    return [*brief, *tolerations]


def toleration_seconds(tolerations: Sequence[JsonMapping], taint: str) -> float:
    """Return how long a pod stays on a node with one of NODE_FAILURE_TAINTS. The first matching toleration decides."""
    for toleration in tolerations:
        if (toleration.get("key") or taint) == taint and (toleration.get("effect") or "NoExecute") == "NoExecute":
            seconds = toleration.get("tolerationSeconds")
            return seconds if isinstance(seconds, int) else math.inf
    return NODE_FAILURE_SECONDS


def node_failure_toleration(taint: str, seconds: int) -> Manifest:
    """Return the toleration with which a pod is evicted this long after its node has got the taint."""
    return {"key": taint, "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": seconds}


def with_container_user(application: JsonMapping, container: str) -> JsonMapping:
    """Move the user that a pod template sets on the application's container to the pod, where Jobs inherit it."""
    user = container_user(application, container)
    if not user:
        return application
    spec = application["spec"]
    return {**application, "spec": {**spec, "securityContext": {**as_mapping(spec.get("securityContext")), **user}}}


def container_user(application: JsonMapping, container: str) -> Manifest:
    """Return the user and group that a pod template sets on one container."""
    found = find_container(application, container)
    return _without_empty(_pick(as_mapping(found.get("securityContext")), _USER_FIELDS))


def _inherited_keys(values: JsonMapping) -> Manifest:
    opt_outs = {key: value for key, value in values.items() if key in _MESH_SWITCHES and value in _OFF}
    return opt_outs | _pick(values, (*_IDENTITY_KEYS, _REQUIRED_SCC))


def access_patch(
    location: StorageLocation | None, container: str = JOB_CONTAINER, *, read_only: bool = False
) -> Manifest:
    """Return what a pod needs to access a location, apart from its credentials: identity, encryption keys and PVC."""
    if location is None:
        return {}
    variables: dict[str, str | None] = {}
    mounted: list[tuple[Manifest, Manifest]] = []
    if (identity := location.web_identity) is not None:  # what the webhook of EKS would otherwise inject
        variables = {
            "AWS_ROLE_ARN": identity.role_arn,
            "AWS_WEB_IDENTITY_TOKEN_FILE": f"{TOKEN_DIRECTORY}/token",
            "AWS_ENDPOINT_URL_STS": identity.sts_endpoint,
        }
        token = {"audience": identity.audience, "expirationSeconds": TOKEN_SECONDS, "path": "token"}
        volume = {"name": _TOKEN_VOLUME, "projected": {"sources": [{"serviceAccountToken": token}]}}
        mounted.append((volume, {"name": _TOKEN_VOLUME, "mountPath": TOKEN_DIRECTORY, "readOnly": True}))
    if (keys := location.client_encryption) is not None:
        volume = {"name": _KEYS_VOLUME, "secret": {"secretName": keys.secret_name, "defaultMode": _GROUP_READABLE}}
        mounted.append((volume, {"name": _KEYS_VOLUME, "mountPath": KEYS_DIRECTORY, "readOnly": True}))
    if location.volume is not None:
        mounted.append(backup_volume(location.volume, read_only=read_only))
    spec = _without_empty({"serviceAccountName": location.service_account_name})
    if mounted:
        env = _without_empty({"env": [{"name": name, "value": value} for name, value in variables.items() if value]})
        spec["volumes"] = [volume for volume, _ in mounted]
        spec["containers"] = [{"name": container, **env, "volumeMounts": [mount for _, mount in mounted]}]
    federated = location.azure is not None and bool(location.service_account_name or not location.secret_name)
    return {"spec": spec} | ({"metadata": {"labels": AZURE_IDENTITY_LABEL}} if federated else {})


def backup_volume(volume: BackupVolume, *, read_only: bool = False) -> tuple[Manifest, Manifest]:
    """Return a PVC's volume and mount. The name follows from the PVC, which a pod must not list twice."""
    name = f"{BACKUP_VOLUME_PREFIX}{hashlib.sha256(volume.claim_name.encode()).hexdigest()[:8]}"
    access = {"readOnly": True} if read_only else {}
    source = {"name": name, "persistentVolumeClaim": {"claimName": volume.claim_name, **access}}
    return source, {"name": name, "mountPath": volume.directory, **access}


def _for_containers(patch: JsonMapping, names: Mapping[str, list[str]]) -> JsonMapping:
    """Replace the container named `job` in a patch with one copy for each of the given containers."""
    spec = dict(as_mapping(patch.get("spec")))
    shared = [c for c in as_mappings(spec.get("containers")) if c.get("name") == JOB_CONTAINER]
    if not shared:
        return patch
    spec["containers"] = [c for c in spec["containers"] if c not in shared]
    for field, containers in names.items():
        copies = [{**c, "name": name} for name in containers for c in shared]
        if copies:
            spec[field] = [*copies, *as_mappings(spec.get(field))]
    return {**patch, "spec": spec}


def _with_readable_secrets(pod: Manifest) -> Manifest:
    """Without fsGroup, Secret files belong to root, so they must be world-readable. The pod has no other user."""
    spec = as_mapping(pod.get("spec"))
    if "fsGroup" in as_mapping(spec.get("securityContext")):
        return pod
    secrets = [
        v for v in as_mappings(spec.get("volumes")) if as_mapping(v.get("secret")).get("defaultMode") == _GROUP_READABLE
    ]
    volumes = [{"name": volume.get("name"), "secret": {"defaultMode": _WORLD_READABLE}} for volume in secrets]
    return merge_pod_template(pod, {"spec": {"volumes": volumes}}) if volumes else pod


def _pick(values: JsonMapping, keys: Iterable[str]) -> Manifest:
    return {key: values[key] for key in keys if key in values}


def _without_empty(values: JsonMapping) -> Manifest:
    return {key: value for key, value in values.items() if value not in (None, "", [], {})}
