"""Why a change of resources needs a restart, as far as that is known before trying. Pure.

Source: Kubernetes, "Resize CPU and Memory Resources assigned to Containers".
"""

from __future__ import annotations

from collections.abc import Iterator

from common.features.resize import sizes
from common.features.resize.application import ResizeApplication
from common.features.resize.observation import Candidate
from common.features.resize.sizes import Setting
from common.json_types import JsonDict, JsonMapping
from common.workload.pod_template import as_mapping, find_container

OTHER_CHANGES = "the pod template has other changes too"


def restart_cause(app: ResizeApplication, candidate: Candidate) -> str:
    """Return the first cause, or an empty string if the pod can be resized in place."""
    return next(filter(None, _causes(app, candidate)), "")


def _causes(app: ResizeApplication, candidate: Candidate) -> Iterator[str]:
    if candidate.old is None:
        yield "the pod's ControllerRevision is missing, or RBAC does not allow `get` on controllerrevisions"
        return
    yield from (application_cause(app, candidate, setting) for setting in candidate.changes)
    old, new = app.comparable(candidate.old, candidate.new)
    if without_sizes(app, old) != without_sizes(app, new):
        yield OTHER_CHANGES
    yield from (_setting_cause(candidate, setting) for setting in candidate.changes)
    yield _qos_cause(candidate)
    if candidate.changes and candidate.pod["status"].get("phase") != "Running":
        yield "the pod is not running"
    yield from (_container_cause(candidate, setting) for setting in candidate.live_changes)
    for limit in candidate.lowered_memory:
        if not sizes.amount(candidate.requested, limit):
            yield f"{limit} is new, and could not be taken back if the kubelet refused it"
        if limit.container != app.container or not candidate.used_memory:
            yield f"{limit} is lowered, and it is not known how much is in use"


def without_sizes(app: ResizeApplication, template: JsonMapping) -> JsonDict:
    """Return the part of a template that a resize leaves as it is."""
    metadata = as_mapping(template.get("metadata"))
    annotations = {k: v for k, v in as_mapping(metadata.get("annotations")).items() if k not in app.annotations}
    # Kubernetes before 1.34 stores `creationTimestamp: null` in a revision.
    kept = {field: value for field, value in {**metadata, "annotations": annotations}.items() if value}
    return {**sizes.with_sizes(template, {}), "metadata": kept}


def application_cause(app: ResizeApplication, candidate: Candidate, setting: Setting) -> str:
    """Say why the application must start again for a changed setting; empty if it need not."""
    if setting.container != app.container:
        return ""
    old = find_container(candidate.old or candidate.pod, app.container)
    return app.restart_cause(setting, old, find_container(candidate.new, app.container))


def _setting_cause(candidate: Candidate, setting: Setting) -> str:
    if setting in sizes.referenced_settings(candidate.pod):
        return f"a resourceFieldRef passes {setting} to a process at its start"
    if setting.resource not in (sizes.CPU, sizes.MEMORY):
        return f"Kubernetes cannot change {setting.resource} in a running pod"
    if setting in candidate.live_changes and not sizes.amount(candidate.changes, setting):
        return f"{setting} is removed"
    media = (as_mapping(volume.get("emptyDir")).get("medium") for volume in candidate.new["spec"].get("volumes") or ())
    if setting.is_memory_limit and "Memory" in media:
        return "an emptyDir in memory gets its size from the memory limit"
    return ""


def _qos_cause(candidate: Candidate) -> str:
    """An init container keeps its size in this pod but not in the next, and both must have the same class."""
    present = sizes.qos_class(candidate.pod, candidate.requested)
    for changes in (candidate.changes, candidate.live_changes):
        desired = sizes.qos_class(candidate.pod, candidate.requested | changes)
        if desired != present:
            return f"the QoS class changes from {present} to {desired}"
    return ""


def _container_cause(candidate: Candidate, setting: Setting) -> str:
    name = setting.container
    status = next((one for one in sizes.statuses_of(candidate.pod) if one["name"] == name), {})
    if "running" not in status.get("state", {}):
        return f"container {name} is not running"
    if "resources" not in status:
        return "in-place resize needs Kubernetes 1.33 or later, also on the node"
    container = next(one for one in sizes.containers_of(candidate.pod) if one["name"] == name)
    if {"resourceName": setting.resource, "restartPolicy": "RestartContainer"} in container.get("resizePolicy", ()):
        return f"the resizePolicy of container {name} is RestartContainer for {setting.resource}"
    return ""
