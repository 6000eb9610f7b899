"""Gives a node's pod its plugins, and the CAs and the cloud identity with which it reaches S3."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import msgspec

from common.workload.pod_template import merge_pod_template
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version
from es_operator.objects.metadata import TEMPLATES
from es_operator.objects.names import CONTAINER
from es_operator.objects.repository_access import repository_patch
from es_operator.objects.s3_needs import desired_access
from es_operator.observation import s3
from es_operator.observation.cluster import Observation
from es_operator.observation.layout import NodeGroup
from es_operator.observation.upgrade import Release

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
    security: Mapping[str, Any],
    *,
    old_defaults: bool = False,
) -> dict[str, Any] | None:
    """Return the init container that installs `spec.plugins` and repository-s3, or None if it has nothing to do."""
    access = desired_access(observed, release, old_defaults=old_defaults)
    # An OpenSearch node with an identity has a setting that it rejects without the plugin.
    required = access.plugin and access.identity is not None
    plugins = [*observed.hub.plugins, s3.S3_PLUGIN] if required else observed.hub.plugins
    if not plugins and not access.plugin:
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


def with_s3_access(
    pod: Mapping[str, Any], observed: Observation, release: Release, *, old_defaults: bool = False
) -> dict[str, Any]:
    """Add the CAs, the identity and the backup PVCs to the pod template of a cluster node or of a drill's node.

    The template has an init container `settings` that fills the volume of that name, and a container or sidecar
    `elasticsearch`. Its plugins come from `plugin_installer`.
    """
    access = desired_access(observed, release, old_defaults=old_defaults)
    if access == s3.NodeAccess():
        return dict(pod)
    record = msgspec.json.encode(access, order="sorted").decode()
    annotated = merge_pod_template(pod, {"metadata": {"annotations": {s3.ACCESS_ANNOTATION: record}}})
    distribution, before = DISTRIBUTIONS[observed.hub.distribution], pod["spec"]["initContainers"]
    sidecar = next((index for index, found in enumerate(before) if found["name"] == CONTAINER), None)
    field = "containers" if sidecar is None else "initContainers"
    if access.volumes or access.azure_identity:
        annotated = merge_pod_template(annotated, repository_patch(access, distribution.home, field))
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


def _node_variables(identity: s3.NodeIdentity | None, version: Version, home: str) -> dict[str, str]:
    """Return the environment of the node. The OpenSearch image turns a name with dots into a setting."""
    if identity is None:
        return {}
    token = f"{home}/config/repository-s3/{TOKEN_FILE}"
    variables = {"AWS_ROLE_SESSION_NAME": "triad"}  # some versions have no default
    if identity.web_identity is not None:
        variables |= {"AWS_ROLE_ARN": identity.web_identity.role_arn, "AWS_WEB_IDENTITY_TOKEN_FILE": token}
    if version.is_opensearch:
        variables[f"s3.client.{s3.WEB_IDENTITY_CLIENT}.identity_token_file"] = token
        variables[f"node.attr.{s3.ROLE_ATTRIBUTE}"] = f"${{AWS_ROLE_ARN:{s3.NO_ROLE}}}"
    return variables
