"""Reports what keeps the source's clients from the new members: its Services, and pods that form a second cluster."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from common.sdk import format_names
from common.sdk.workload import KIND_LABEL
from etcd_operator.cluster.observation import Observation
from etcd_operator.workload.names import object_labels, pod_selector


def leftover_risks(observed: Observation) -> Iterator[tuple[str, str]]:
    """Yield the reasons and messages for AtRisk."""
    workload = observed.source_workload
    for service in workload.services:
        if _is_merged(observed, service.selector):
            message = (
                f"Service {service.name} selects no pod, because its selector has labels of both the source and this "
                f"cluster, as after a helm upgrade. Replace it with that of Service {observed.key.name}-client"
            )
            yield "SourceServiceBroken", message
    if observed.import_state is None or observed.import_state.stage != "Completed":
        return
    if serving := next((service for service in workload.services if service.ready_pods), None):
        message = (
            f"Service {serving.name} leads to {format_names(serving.ready_pods)} of the import's source, so its "
            f"clients do not reach this cluster. Stop those pods, and use Service {observed.key.name}-client"
        )
        yield "SourceStillServes", message
    if workload.stateful_set is not None and workload.release:
        message = (
            f"An upgrade of Helm release {workload.release} would start StatefulSet {workload.stateful_set.name} "
            f"again and reset its Services. To prevent that, {', then '.join(_removal_steps(observed))}"
        )
        yield "SourceStillInstalled", message


def _is_merged(observed: Observation, selector: Mapping[str, str]) -> bool:
    """Helm restores the chart's labels in a selector, and keeps those that the user has added."""
    ours = object_labels(observed.key)
    if KIND_LABEL not in selector or selector.get("etcd_cluster") != observed.key.name:
        return False
    return any(ours.get(key) != value for key, value in selector.items() if key.startswith("app.kubernetes.io/"))


def _removal_steps(observed: Observation) -> Iterator[str]:
    workload = observed.source_workload
    if workload.secrets:
        yield f"replace Secret {format_names(workload.secrets)} in the spec with a copy"
    ours = pod_selector(observed).items()
    if moved := [service.name for service in workload.services if ours <= service.selector.items()]:
        yield f"move the clients from Service {format_names(moved)} to {observed.key.name}-client"
    if workload.subchart:
        yield f"disable the subchart {workload.subchart}"
    else:
        yield "remove etcd from the release, or uninstall it if it has nothing else"
