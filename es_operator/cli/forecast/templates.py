"""The pod templates of a cluster, and what a change of one means for the data. Pure."""

from __future__ import annotations

from collections.abc import Mapping

from common.sdk import JsonMapping
from common.sdk.forecast import Template
from common.sdk.resources import es_keys
from common.sdk.workload import as_mapping, as_mappings, find_container
from es_operator.cluster.observation import Observation
from es_operator.companions.objects import companion_objects
from es_operator.repositories.observation import ACCESS_ANNOTATION
from es_operator.upgrade.observation import Release
from es_operator.upgrade.rules import desired_image
from es_operator.workload.layout import Layout
from es_operator.workload.names import CONTAINER, GROUP_LABEL
from es_operator.workload.objects import workload_manifest
from es_operator.workload.observe import CONFIG_ANNOTATION

POD_ANNOTATIONS = {
    CONFIG_ANNOTATION: "settings",
    es_keys.SECURE_SETTINGS: "secure settings",
    ACCESS_ANNOTATION: "snapshot access",
    es_keys.CERTIFICATES: "certificates",
}


def desired_templates(observed: Observation) -> dict[str, Template]:
    """Return the template of each existing workload in the spec, at the version that it has reached."""
    if observed.version is None:
        return {}
    manifests = [m for m in companion_objects(observed) if m["kind"] == "Deployment"]
    for group in observed.layout.groups:
        if (found := observed.workload_for(group)) is not None:
            release = Release(version=observed.version, image=desired_image(observed.hub, observed.version))
            if found.version is not None and found.version != observed.version:
                release = Release(version=found.version, image=found.image)
            manifests.append(workload_manifest(observed, group, release, found.replicas))
    return {manifest["metadata"]["name"]: manifest["spec"]["template"] for manifest in manifests}


def changed_access(before: Mapping[str, Template], after: Mapping[str, Template]) -> set[str]:
    """Return the workloads whose pods get another plugin, CA or identity for their repositories."""
    old, new = ({name: _annotations(t).get(ACCESS_ANNOTATION) for name, t in each.items()} for each in (before, after))
    return {name for name, access in new.items() if access != old.get(name, access)}


def _annotations(template: Template) -> Mapping[str, object]:
    return as_mapping(as_mapping(template.get("metadata")).get("annotations"))


def data_loss_cause(old: Template, new: Template, layout: Layout) -> str:
    """Say why a node does not find its data after a restart, which only a podTemplate can cause; empty if it does."""
    before = _data_volume(old, layout)
    after = _data_volume(new, layout)
    if "emptyDir" in before or "ephemeral" in before:
        return f"Its data is in the volume {before['name']}, which is deleted with the pod"
    return "" if before["name"] == after["name"] else f"It restarts on the volume {after['name']}, without its data"


def _data_volume(template: Template, layout: Layout) -> JsonMapping:
    mounts = as_mappings(find_container(template, CONTAINER).get("volumeMounts"))
    claim = layout.claim_of(layout.group(as_mapping(template.get("metadata")).get("labels", {}).get(GROUP_LABEL, "")))
    name = next((mount.get("name") for mount in mounts if mount.get("mountPath") == layout.data_path), claim)
    # The StatefulSet controller replaces a volume that has the name of the claim template.
    volumes = () if name == claim else as_mappings(as_mapping(template.get("spec")).get("volumes"))
    return next((volume for volume in volumes if volume.get("name") == name), {"name": name})
