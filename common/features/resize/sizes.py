"""The requests and limits of a pod or a pod template. Pure.

Source: Kubernetes, "Pod Quality of Service Classes", "Sidecar Containers" and "Downward API".
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from decimal import Decimal
from typing import NamedTuple

from common.json_types import JsonDict, JsonMapping
from common.kube.quantity import parse_quantity
from common.workload.pod_template import as_mapping, as_mappings
from common.workload.successor import peak_usage

CPU = "cpu"
MEMORY = "memory"
REQUESTS = "requests"
LIMITS = "limits"
GUARANTEED = "Guaranteed"
CONTAINER_LISTS = ("initContainers", "containers")


class Setting(NamedTuple):
    """One request or limit of one container."""

    container: str
    section: str
    resource: str

    @property
    def is_memory_limit(self) -> bool:
        """Whether the container is killed if it uses more."""
        return self.section == LIMITS and self.resource == MEMORY

    def __str__(self) -> str:
        return f"{self.section}.{self.resource} of container {self.container}"


Sizes = Mapping[Setting, str]
"""Quantities. Among changes, an empty one removes the setting."""


def containers_of(pod: JsonMapping) -> list[JsonMapping]:
    """Return all containers of a pod or template, in the order in which they start."""
    spec = as_mapping(pod.get("spec"))
    return [container for field in CONTAINER_LISTS for container in as_mappings(spec.get(field))]


def statuses_of(pod: JsonMapping) -> list[JsonMapping]:
    """Return the statuses of all containers."""
    status = as_mapping(pod.get("status"))
    return [*as_mappings(status.get("initContainerStatuses")), *as_mappings(status.get("containerStatuses"))]


def run_once(pod: JsonMapping) -> set[str]:
    """Name the init containers that are not sidecars. They have exited in a running pod, and are not resized."""
    return {one["name"] for one in pod["spec"].get("initContainers") or () if one.get("restartPolicy") != "Always"}


def sizes_in(containers: Iterable[JsonMapping]) -> dict[Setting, str]:
    """Return what containers or their statuses state."""
    return {
        Setting(container.get("name", ""), section, resource): str(quantity)
        for container in containers
        for section in (REQUESTS, LIMITS)
        for resource, quantity in as_mapping(as_mapping(container.get("resources")).get(section)).items()
    }


def sizes_of(pod: JsonMapping) -> dict[Setting, str]:
    """Return the sizes of a pod, or those that a template gives one: a missing request defaults to its limit."""
    stated = sizes_in(containers_of(pod))
    return {setting._replace(section=REQUESTS): quantity for setting, quantity in stated.items()} | stated


def amount(sizes: Sizes, setting: Setting) -> Decimal:
    """Return a value, which is zero if it is not set."""
    return parse_quantity(sizes.get(setting) or 0)


def differing(desired: Sizes, present: Sizes) -> dict[Setting, str]:
    """Return the desired sizes that have another value at present."""
    return {one: quantity for one, quantity in desired.items() if amount(desired, one) != amount(present, one)}


def changes_between(old: JsonMapping, new: JsonMapping) -> dict[Setting, str]:
    """Return the sizes that change from one template to another. A container that comes or goes is not resized."""
    before = sizes_of(old)
    kept = {one.get("name") for one in containers_of(old)} & {one.get("name") for one in containers_of(new)}
    changes = differing(dict.fromkeys(before, "") | sizes_of(new), before)
    return {setting: quantity for setting, quantity in changes.items() if setting.container in kept}


def with_sizes(template: JsonMapping, sizes: Sizes) -> JsonDict:
    """Return a template with no other requests and limits than these."""

    def resized(container: JsonMapping) -> JsonDict:
        others = {k: v for k, v in as_mapping(container.get("resources")).items() if k not in (REQUESTS, LIMITS)}
        return {**container, "resources": others | _resources(sizes, container.get("name", ""))}

    spec = as_mapping(template.get("spec"))
    lists = {field: [resized(one) for one in as_mappings(spec.get(field))] for field in CONTAINER_LISTS}
    return {"metadata": template.get("metadata", {}), "spec": {**spec, **lists}}


def spec_patch(pod: JsonMapping, sizes: Sizes) -> JsonDict:
    """Return the strategic merge patch of a pod's spec. It keeps the order of the containers, which is immutable."""
    patch: JsonDict = {}
    for field in CONTAINER_LISTS:
        for container in pod["spec"].get(field) or ():
            if resources := _resources(sizes, container["name"]):
                patch.setdefault(field, []).append({"name": container["name"], "resources": resources})
    return patch


def _resources(sizes: Sizes, container: str) -> JsonDict:
    resources: JsonDict = {}
    for setting, quantity in sizes.items():
        if setting.container == container:
            resources.setdefault(setting.section, {})[setting.resource] = quantity
    return resources


def qos_class(pod: JsonMapping, sizes: Sizes) -> str:
    """Return the class that a pod has with these sizes."""
    pairs = [
        [amount(sizes, Setting(container["name"], section, resource)) for section in (REQUESTS, LIMITS)]
        for container in containers_of(pod)
        for resource in (CPU, MEMORY)
    ]
    if all(request == limit != 0 for request, limit in pairs):
        return GUARANTEED
    return "Burstable" if any(map(any, pairs)) else "BestEffort"


def pod_total(pod: JsonMapping, sizes: Sizes, section: str, resource: str) -> Decimal:
    """Return what the scheduler and quotas count for a pod with these sizes."""
    return peak_usage(pod, lambda container: amount(sizes, Setting(container["name"], section, resource)))


def referenced_settings(pod: JsonMapping) -> Iterator[Setting]:
    """Yield the settings that a variable or a file passes to a process."""
    for container in containers_of(pod):
        for variable in container.get("env") or ():
            yield from _referenced(as_mapping(variable.get("valueFrom")), container["name"])
    for volume in pod["spec"].get("volumes") or ():
        for source in as_mapping(volume.get("projected")).get("sources") or [volume]:
            for item in as_mapping(source.get("downwardAPI")).get("items") or ():
                yield from _referenced(item, "")


def _referenced(source: JsonMapping, container: str) -> Iterator[Setting]:
    if reference := source.get("resourceFieldRef"):
        section, _, resource = reference["resource"].partition(".")
        yield Setting(reference.get("containerName") or container, section, resource)
