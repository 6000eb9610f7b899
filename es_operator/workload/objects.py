"""Builds the StatefulSets and Deployments with their pod templates."""

from __future__ import annotations

from collections.abc import Sequence
from functools import partial
from typing import NamedTuple

from msgspec.structs import replace

from common.sdk import JsonDict, Manifest
from common.sdk.control import WHEN_SCALED_DOWN_ANNOTATION
from common.sdk.helm import PRUNE_PROTECTION
from common.sdk.resize import with_sizes
from common.sdk.resources import core_keys, es_keys
from common.sdk.volumes import VolumeSpec, created_for_annotation, new_pvc_spec
from common.sdk.workload import (
    container_security,
    json_digest,
    merge_pod_template,
    pod_security,
    preferred_anti_affinity,
    with_pod_metadata,
)
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.v1 import DefaultRoles
from es_operator.api.versions import Version, parse_version
from es_operator.auth.security_plugin import enable_security_plugin
from es_operator.cluster.observation import Observation
from es_operator.cluster.state import (
    INITIAL_RESTORE_ANNOTATION,
    TLS_ANNOTATION,
    KeystoreState,
    encode_initial_restore,
    encode_tls_config,
)
from es_operator.keystore.objects import keystore_file_name, keystore_format, supports_generated_keystore
from es_operator.membership.master_handover import with_retained_master_role
from es_operator.node_attributes.objects import with_label_affinity
from es_operator.repositories.objects import plugin_installer, with_repository_access
from es_operator.restore.initial_observation import initial_restore
from es_operator.settings.objects import bootstrap_settings, java_options, node_settings, render_settings, settings_hash
from es_operator.tls.objects import mount_security_files
from es_operator.upgrade.deferred_settings import effective_java_options
from es_operator.upgrade.observation import Release
from es_operator.volumes.objects import desired_volume, new_volume_size, storage_class_for
from es_operator.workload.layout import NodeGroup
from es_operator.workload.memory import default_memory_annotation
from es_operator.workload.metadata import TEMPLATES, metadata, selector
from es_operator.workload.names import (
    GROUP_LABEL,
    MASTER_LABEL,
    RUN_AS_GROUP,
    RUN_AS_USER,
    SERVING_LABEL,
    cluster_labels,
    settings_file,
)
from es_operator.workload.observation import Pod, Workload

VERSION_ANNOTATION = core_keys.VERSION
IMAGE_ANNOTATION = es_keys.ORIGINAL_IMAGE
"""The image before the mirror was applied, so that a cluster whose upgrade is blocked follows a change of mirror."""
"""Records the PVC policy for drained nodes on the StatefulSet, so that it outlives the node set's removal."""
DEFAULTS_ANNOTATION = es_keys.POD_DEFAULTS
"""Annotation of pods that have the preStop hook and the node attribute, which 0.1.0 did not set."""
TEMPLATE_HASH_ANNOTATION = es_keys.TEMPLATE_HASH
"""Annotation of workloads that still have the pod defaults of an earlier release."""


def workload_manifest(observed: Observation, group: NodeGroup, release: Release, replicas: int) -> Manifest:
    """The StatefulSet or Deployment of a node group."""
    group = with_retained_master_role(observed, group)
    labels = pod_labels(observed, group)
    effective = group_release(observed, group, release)
    annotations = {VERSION_ANNOTATION: str(effective.version), **encode_tls_config(observed.tls.config, TLS_ANNOTATION)}
    if observed.environment.registry.image(effective.image) != effective.image:
        annotations[IMAGE_ANNOTATION] = effective.image
    if group.workload == "StatefulSet":
        annotations[WHEN_SCALED_DOWN_ANNOTATION] = group.node_set.storage.when_scaled_down
    if (volume := _created_for(observed, group)) is not None:
        annotations |= created_for_annotation(volume)
    defaults = pod_defaults(observed, group, effective)
    if defaults.template_hash:
        annotations[TEMPLATE_HASH_ANNOTATION] = defaults.template_hash
    if defaults.unsized_hash:
        annotations[es_keys.UNSIZED_TEMPLATE_HASH] = defaults.unsized_hash
    if group.workload == "StatefulSet":
        annotations[es_keys.SETTINGS] = _settings_copy(observed, defaults, effective.version)
    common = {
        "metadata": metadata(observed, group.name, annotations),
        "replicas": replicas,
        "selector": selector(observed, **{GROUP_LABEL: group.name}),
        "template": pod_template(observed, defaults.group, effective, labels, old_defaults=defaults.old),
    }
    if group.workload == "Deployment":
        return TEMPLATES.render("deployment", **common)
    return TEMPLATES.render("stateful_set", **common, **_volume_values(observed, group))


def _settings_copy(observed: Observation, defaults: PodDefaults, version: Version) -> str:
    """Return the settings file for the time when the spec no longer has the group. It can never bootstrap a cluster."""
    static = node_settings(observed, defaults.group, version, old_defaults=defaults.old)
    return render_settings({**static, **bootstrap_settings(observed, defaults.group, version, ())})


def _created_for(observed: Observation, group: NodeGroup) -> VolumeSpec | None:
    if (existing := observed.workload_for(group)) is not None:
        return existing.created_for
    return None if group.ephemeral or observed.layout.role_label else desired_volume(group)


def group_release(observed: Observation, group: NodeGroup, release: Release) -> Release:
    """The release for a node group. Deployments are upgraded after the data nodes."""
    if group.workload == "Deployment":
        return _deployment_release(observed, observed.workload_for(group), release)
    return release


class PodDefaults(NamedTuple):
    """The defaults with which a group's template and settings are built."""

    group: NodeGroup
    """The group, with master, data and ingest in place of the default roles if it was created with those."""
    old: bool = False
    """Whether it has the pod defaults of 0.1.0."""
    template_hash: str = ""
    """The hash of a template that keeps earlier defaults."""
    unsized_hash: str = ""
    """The same without its resources, if its pods can be resized in place."""


def pod_defaults(observed: Observation, group: NodeGroup, release: Release) -> PodDefaults:
    """Return the earlier defaults if the group has to keep them, or else today's.

    Upgrading the operator must restart no pod. So the first reconcile records the hash, and the defaults change only
    together with an edit that changes more than resources. A recreated workload follows the pods that it adopts.
    """
    existing = observed.workload_for(group)
    built: Sequence[Workload | Pod] = [existing] if existing else [p for p in observed.pods if p.group == group.name]
    old = bool(built) and all(found.old_defaults for found in built)
    basic = replace(group, node_set=replace(group.node_set, roles=list(group.node_set.roles)))
    if not old:
        if not (built and release.version.has_node_roles and isinstance(group.node_set.roles, DefaultRoles)):
            return PodDefaults(group)
        config = settings_hash(node_settings(observed, basic, release.version))
        if any(found.config != config for found in built):
            return PodDefaults(group)
    template = pod_template(observed, basic, release, pod_labels(observed, group), old_defaults=old)
    digest = json_digest(template)
    unsized = json_digest(with_sizes(template, {})) if group.workload == "StatefulSet" else ""
    unchanged = existing is None or existing.template_hash in ("", digest) or "" != existing.unsized_hash == unsized
    return PodDefaults(basic, old, digest, unsized) if unchanged else PodDefaults(group)


def pod_template(
    observed: Observation, group: NodeGroup, release: Release, labels: dict[str, str], *, old_defaults: bool = False
) -> JsonDict:
    """Build a group's pod template, with the user's podTemplate merged over it."""
    hub = observed.hub
    node_set = group.node_set
    layout = observed.layout
    version = release.version
    config = settings_hash(node_settings(observed, group, version, old_defaults=old_defaults))
    security = container_security(read_only_root=False)  # nodes write to their config directory
    secure_settings = (observed.keystore or KeystoreState()).settings
    generated = TEMPLATES.render(
        "pod",
        labels=labels,
        config_hash=config,
        old_defaults=old_defaults,
        secure_settings=secure_settings.revision,
        restarted_at=hub.restarted_at,
        plugins=plugin_installer(observed, group, release, security, old_defaults=old_defaults),
        pod_security=pod_security(RUN_AS_USER, RUN_AS_GROUP),
        container_security=security,
        service_account=hub.service_account_name,
        pull_secrets=[{"name": name} for name in hub.image_pull_secrets],
        pull_policy=hub.image_pull_policy,
        anti_affinity=preferred_anti_affinity(selector(observed)),
        node_attributes=bool(node_set.node_attributes),
        zone=group.zone,
        zone_required=node_set.zone_placement == "Required",
        image=release.image,
        **DISTRIBUTIONS[hub.distribution].template_values,
        java_options=effective_java_options(observed, group, version, java_options(version, node_set)),
        resources=node_set.resources,
        config_map=layout.config_map,
        config_key=settings_file(group.name, config),
        keystore=layout.keystore,
        keystore_file=keystore_file_name(keystore_format(version), secure_settings.suffix),
        generated_keystore=supports_generated_keystore(version),
        data_volume=layout.claim_of(group),
        http_port=layout.http_port,
        data_path=layout.data_path,
        legacy_data_path="" if group.workload == "Deployment" else layout.legacy_data_path,
        ephemeral=group.ephemeral,
        secured=observed.tls.config.secured and not version.is_opensearch,
    )
    if observed.tls.config.secured and version.is_opensearch:
        enable_security_plugin(generated, observed, version)
    elif observed.tls.config.secured:
        mount_security_files(generated, layout)
    generated = with_repository_access(generated, observed, release, old_defaults=old_defaults)
    merged = merge_pod_template(generated, node_set.pod_template)
    return with_pod_metadata(with_label_affinity(merged, node_set), hub)


def defers_settings(observed: Observation, group: NodeGroup) -> bool:
    """Whether an edit of the group waits for the version."""
    existing = observed.workload_for(group)
    if existing is None or existing.version is None or existing.version == observed.version:
        return False
    if observed.hub.paused:
        return False  # the spec is not validated, so no template can be built from it
    release = Release(version=existing.version, image=existing.image)
    reverted = replace(observed, version=existing.version)
    defaults = pod_defaults(observed, group, release)
    template = partial(pod_template, group=defaults.group, release=release, labels={}, old_defaults=defaults.old)
    return template(observed) != template(reverted)


def _volume_values(observed: Observation, group: NodeGroup) -> dict[str, object]:
    """Return the volume values of the template. Immutable fields keep the values of an existing StatefulSet."""
    existing = observed.workload_for(group)
    storage = group.node_set.storage
    size = existing.storage_size if existing and existing.storage_size else new_volume_size(observed, group)
    storage_class = existing.storage_class if existing else storage_class_for(observed, group)
    serves_data = observed.layout.data_service and group.node_set.data
    service = observed.layout.data_service if serves_data else observed.layout.discovery_service
    return {
        "service": group.options.service_name or service,
        "claim": "" if group.ephemeral else observed.layout.claim_of(group),
        "claim_labels": {**cluster_labels(observed.key, observed.layout), GROUP_LABEL: group.name},
        "claim_annotations": existing.claim_annotations if existing else _claim_annotations(observed, group),
        "claim_spec": new_pvc_spec(replace(storage, size=size, storage_class_name=storage_class)),
        "when_deleted": storage.when_deleted,
    }


def _claim_annotations(observed: Observation, group: NodeGroup) -> dict[str, str]:
    restore = encode_initial_restore(initial_restore(observed), INITIAL_RESTORE_ANNOTATION)
    tls = encode_tls_config(observed.tls.config, TLS_ANNOTATION) if observed.hub.distribution == "opensearch" else {}
    return {**PRUNE_PROTECTION, **default_memory_annotation(group.node_set), **restore, **tls}


def pod_labels(observed: Observation, group: NodeGroup) -> dict[str, str]:
    """Return the operator's labels for the pods of a group."""
    roles = group.node_set.roles
    labels = {**cluster_labels(observed.key, observed.layout), GROUP_LABEL: group.name}
    if group.node_set.master:
        labels[MASTER_LABEL] = "true"
    if set(roles) - {"master", "voting_only"} or not roles:
        labels[SERVING_LABEL] = "true"
    if observed.layout.role_label:
        labels["role"] = group.node_set.name
    return labels


def _deployment_release(observed: Observation, existing: Workload | None, release: Release) -> Release:
    """Keep a Deployment, which rolls its pods by itself, on its version until all data nodes are upgraded.

    It also waits while their versions are unknown, unless the cluster has never formed.
    """
    if existing is None or existing.version is None or not observed.cluster_uuid:
        return release
    data_groups = [parse_version(n.version) for n in observed.cluster.nodes if n.data] if observed.cluster else []
    behind = not data_groups or any(v is not None and v < release.version for v in data_groups)
    if behind and existing.version < release.version:
        return Release(version=existing.version, image=existing.image)
    return release


def image_for_version(observed: Observation, version: Version) -> str:
    """Return the image of a version, from the workloads, the cluster record or the default repository."""
    existing = next((w.image for w in observed.workloads if w.version == version and w.image), "")
    record = observed.surviving_record
    recorded = record.image if record is not None and record.version == version else ""
    return existing or recorded or f"{DISTRIBUTIONS[observed.hub.distribution].repository}:{version}"
