"""Gives a node's pod what its repositories need: plugins, CAs, a cloud identity and the backup PVCs."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence

import msgspec
from msgspec.structs import replace

from common.sdk import BackupVolume, Destination, JsonDict, JsonMapping
from common.sdk.backups import AZURE_IDENTITY_LABEL, Manifest, backup_volume, build_job, job_name
from common.sdk.recovery import Location, listing_template
from common.sdk.rehearsal import is_rehearsal_copy
from common.sdk.workload import as_mapping, as_mappings, merge_pod_template, standard_labels
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version
from es_operator.backup.objects import SNAPSHOT_APPLICATION, job_target, with_node_user
from es_operator.cluster.observation import Observation
from es_operator.repositories import observation
from es_operator.repositories.needs import desired_access, desired_volumes
from es_operator.repositories.observation import PROBE_APPLICATION, PROBED_CLAIM, NodeAccess
from es_operator.upgrade.deferred_settings import effective_plugins
from es_operator.upgrade.observation import Release
from es_operator.workload.layout import NodeGroup
from es_operator.workload.metadata import TEMPLATES
from es_operator.workload.names import CONTAINER, OPERATOR

PROBE_SECONDS = 300
"""The time limit of a probe, and how long its result is kept. A failed one is repeated after that."""
_AZURE_TOKEN = "node-azure-token"  # noqa: S105 - a volume name
TOKEN_FILE = "aws-web-identity-token-file"  # noqa: S105 - a file name, which Elasticsearch prescribes
_SHARED_FIELDS = ("image", "imagePullPolicy", "securityContext", "resources")
_STS_PROPERTIES = {
    "elasticsearch": (
        "com.amazonaws.sdk.stsMetadataServiceEndpointOverride",
        "org.elasticsearch.repositories.s3.stsEndpointOverride",
    ),
    "opensearch": ("com.amazonaws.sdk.stsEndpointOverride", "aws.stsEndpointOverride"),
}
"""The system properties for the STS endpoint, in the versions with the AWS SDK v1 and v2."""


def plugin_installer(
    observed: Observation,
    group: NodeGroup,
    release: Release,
    security: Mapping[str, object],
    *,
    old_defaults: bool = False,
) -> dict[str, object] | None:
    """Return the init container that installs `spec.plugins` and repository-s3, or None if it has nothing to do."""
    access = desired_access(observed, release, old_defaults=old_defaults)
    # An OpenSearch node with an identity has a setting that it rejects without the plugin.
    required = access.plugin and access.identity is not None
    plugins = [*observed.hub.plugins, observation.S3_PLUGIN] if required else observed.hub.plugins
    plugins = effective_plugins(observed, group, release.version, plugins)
    if not plugins and not access.plugin and not _needs_plugins_volume(group):
        return None
    return TEMPLATES.render(
        "plugins",
        plugins=plugins,
        optional_s3=access.plugin and not required,
        old_defaults=old_defaults,
        image=release.image,
        pull_policy=observed.hub.image_pull_policy,
        security=security,
        resources=group.node_set.resources,
        **DISTRIBUTIONS[observed.hub.distribution].template_values,
    )


def _needs_plugins_volume(group: NodeGroup) -> bool:
    """Whether a container of the podTemplate mounts the installer's volume, and not one of the user with that name."""
    spec = as_mapping(group.node_set.pod_template.get("spec"))
    containers = [*as_mappings(spec.get("initContainers")), *as_mappings(spec.get("containers"))]
    mounted = [mount.get("name") for container in containers for mount in as_mappings(container.get("volumeMounts"))]
    return "plugins" in mounted and all(volume.get("name") != "plugins" for volume in as_mappings(spec.get("volumes")))


def with_repository_access(
    pod: JsonMapping, observed: Observation, release: Release, *, old_defaults: bool = False
) -> JsonDict:
    """Add the CAs, the identity and the backup PVCs to the pod template of a cluster node or of a drill's node.

    The template has an init container `settings` that fills the volume of that name, and a container or sidecar
    `elasticsearch`. Its plugins come from `plugin_installer`.
    """
    access = desired_access(observed, release, old_defaults=old_defaults)
    if access == observation.NodeAccess():
        return dict(pod)
    record = msgspec.json.encode(access, order="sorted").decode()
    annotated = merge_pod_template(pod, {"metadata": {"annotations": {observation.ACCESS_ANNOTATION: record}}})
    distribution = DISTRIBUTIONS[observed.hub.distribution]
    before = pod["spec"]["initContainers"]
    sidecar = next((index for index, found in enumerate(before) if found["name"] == CONTAINER), None)
    field = "containers" if sidecar is None else "initContainers"
    if access.volumes or access.azure_identity:
        patch = _repository_patch(access, distribution.home, field, read_only=is_rehearsal_copy(observed.meta))
        annotated = merge_pod_template(annotated, patch)
    if not access.cas and access.identity is None:
        return annotated
    identity = access.identity.web_identity if access.identity is not None else None
    endpoint = identity.sts_endpoint if identity is not None else None
    added = TEMPLATES.render(
        "s3_access",
        home=distribution.home,
        secrets=list(access.cas),
        identity=identity,
        region=access.identity.region if access.identity is not None else "",
        options=[f"-D{name}={endpoint}" for name in _STS_PROPERTIES[observed.hub.distribution] if endpoint],
        token_file=TOKEN_FILE,
        variables=_node_variables(access.identity, release.version, distribution.home),
    )
    node = {field: [{"name": CONTAINER, **added["node"]}]}
    merged = merge_pod_template(annotated, {"spec": {**node, "volumes": added["volumes"]}})
    settings = next(found for found in before if found["name"] == "settings")
    setup = added["setup"] | {name: settings[name] for name in _SHARED_FIELDS if name in settings}
    containers = list(merged["spec"]["initContainers"])
    containers.insert(len(containers) if sidecar is None else sidecar, setup)
    return {**merged, "spec": {**merged["spec"], "initContainers": containers}}


def _node_variables(identity: observation.NodeIdentity | None, version: Version, home: str) -> dict[str, str]:
    """Return the environment of the node. The OpenSearch image turns a name with dots into a setting."""
    if identity is None:
        return {}
    token = f"{home}/config/repository-s3/{TOKEN_FILE}"
    variables = {"AWS_ROLE_SESSION_NAME": "triad"}  # some versions have no default
    if identity.web_identity is not None:
        variables |= {"AWS_ROLE_ARN": identity.web_identity.role_arn, "AWS_WEB_IDENTITY_TOKEN_FILE": token}
    if version.is_opensearch:
        variables[f"s3.client.{observation.WEB_IDENTITY_CLIENT}.identity_token_file"] = token
        variables[f"node.attr.{observation.ROLE_ATTRIBUTE}"] = f"${{AWS_ROLE_ARN:{observation.NO_ROLE}}}"
    return variables


def _repository_patch(access: NodeAccess, home: str, field: str, *, read_only: bool) -> dict[str, object]:
    """Return the patch for a pod whose list `field` has the node's container."""
    mounted = [backup_volume(BackupVolume(claim_name=claim), read_only=read_only) for claim in access.volumes]
    node: dict[str, object] = {"name": CONTAINER}
    if access.azure_identity:  # the plugin may read only below config/, and the webhook keeps a variable that is set
        folder = f"{home}/config/azure/tokens"
        token = {"serviceAccountToken": {"audience": "api://AzureADTokenExchange", "path": "azure-identity-token"}}
        mount = {"name": _AZURE_TOKEN, "mountPath": folder, "readOnly": True}
        mounted.append(({"name": _AZURE_TOKEN, "projected": {"sources": [token]}}, mount))
        node["env"] = [{"name": "AZURE_FEDERATED_TOKEN_FILE", "value": f"{folder}/azure-identity-token"}]
    spec = {field: [node | {"volumeMounts": [mount for _, mount in mounted]}], "volumes": [v for v, _ in mounted]}
    return {"spec": spec} | ({"metadata": {"labels": AZURE_IDENTITY_LABEL}} if access.azure_identity else {})


def with_repository_paths(settings: JsonMapping, observed: Observation) -> dict[str, object]:
    """Add the mounted PVCs to `path.repo`, after the user's own paths."""
    paths = [BackupVolume(claim_name=claim).directory for claim in desired_volumes(observed)]
    own: Sequence[str] = settings.get("path.repo") or ()
    own = [path.strip() for path in own.split(",")] if isinstance(own, str) else own
    return {**settings, "path.repo": [*own, *paths]} if paths else dict(settings)


def volume_probe_job(observed: Observation, destination: Destination) -> Manifest:
    """Build a Job that mounts and lists a PVC as the nodes would. That also binds one that waits for a consumer."""
    key = observed.key
    target = job_target(observed)
    labels = standard_labels(OPERATOR, SNAPSHOT_APPLICATION, key.kind, key.name)
    at = Location("", destination, "", labels, with_node_user(target.pod_template, destination), target.settings)
    template = listing_template(at, "es_operator", key.namespace, target.image, {"probe": True}, PROBE_SECONDS)
    digest = hashlib.sha256(msgspec.json.encode([target.uid, template], order="sorted")).hexdigest()[:8]
    job = build_job(job_name(key.name, f"volume-{digest}"), replace(template, owner=target.owner))
    job["metadata"]["labels"] = standard_labels(OPERATOR, PROBE_APPLICATION, key.kind, key.name)
    job["metadata"]["annotations"] = {PROBED_CLAIM: destination.name}
    job["spec"] |= {"activeDeadlineSeconds": PROBE_SECONDS, "ttlSecondsAfterFinished": PROBE_SECONDS}
    return job
