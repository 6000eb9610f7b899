"""The links from a pod selector to a port that Prometheus can discover."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from common.sdk import format_names
from common.sdk.control import Diagnosis, Link
from prom_operator.api.shared import LabelSelector
from prom_operator.diagnosis.inventory import (
    EVERYTHING,
    CronJob,
    DaemonSet,
    Deployment,
    Inventory,
    Pod,
    Port,
    ReplicaSet,
    StatefulSet,
    Workload,
)
from prom_operator.server.selection.selectors import matches

PODS = Link("Pods")
PORT = Link("Port")
PORT_NOT_FOUND = "PortNotFound"
NO_RUNNING_PODS = "NoRunningPods"


class ContainerPort(NamedTuple):
    """A port that the pods must declare."""

    port: int | str
    named_by: str
    """The field or object that asks for it."""
    field: str = ""


def workloads(inventory: Inventory, namespace: str | None, selector: LabelSelector) -> list[Workload]:
    """Return the workloads whose pods would match a selector. Raises Unknown."""
    types = (Deployment, StatefulSet, DaemonSet, CronJob)
    found: list[Workload] = [item for type_ in types for item in inventory.find(type_, namespace, EVERYTHING)]
    for item in inventory.find(ReplicaSet, namespace, selector):
        if not any(owner.kind == "Deployment" for owner in item.metadata.owner_references):
            found.append(item)
    return [item for item in found if matches(selector, item.template.metadata.labels)]


def without_pods(found: Sequence[Workload]) -> Diagnosis:
    """Explain that these workloads have no pod."""
    if (active := next((item for item in found if not item.is_idle), None)) is None:
        return PODS.note("ScaledToZero", f"{format_names(list(map(str, found)))} has no pods to run now")
    meta = active.metadata
    remedy = f"Run `kubectl -n {meta.namespace} describe {active.RESOURCE.plural} {meta.name}`."
    return PODS.failed(NO_RUNNING_PODS, f"{active} has no pod", remedy)


def check_pods(pods: Sequence[Pod], required: ContainerPort | None) -> Iterator[Diagnosis]:
    """Check that one of the pods has an address and the port. Prometheus also scrapes pods that are not ready."""
    unfinished = [pod for pod in pods if pod.status.phase not in ("Succeeded", "Failed")]
    running = [pod for pod in unfinished if pod.status.pod_ip]
    names = format_names([pod.metadata.name for pod in running or unfinished or pods], 3)
    if not unfinished:
        yield PODS.note("PodsFinished", f"The pods have finished: {names}")
    elif not running:
        meta = unfinished[0].metadata
        remedy = f"Run `kubectl -n {meta.namespace} describe pod {meta.name}`."
        yield PODS.failed(NO_RUNNING_PODS, f"No pod has an IP address yet: {names}", remedy)
    else:
        yield PODS.ok(f"Running: {names}")
        if required is not None:
            yield check_container_port([port for pod in running for port in pod.spec.ports], required, str(running[0]))


def check_container_port(declared: Sequence[Port], required: ContainerPort, owner: str) -> Diagnosis:
    """Check that a container declares a port. Prometheus does not discover one that is only open."""
    if any(required.port in (port.name, port.container_port) for port in declared):
        return PORT.ok(f"The pods declare port {required.port}")
    offered = list(dict.fromkeys(f"{port.name or 'unnamed'} ({port.container_port})" for port in declared))
    message = f"{required.named_by} names container port {required.port}, but {owner} declares "
    entry = f"containerPort: {required.port}" if isinstance(required.port, int) else f"name: {required.port}"
    remedy = f"Add an entry with `{entry}` to the ports of the container that serves the metrics"
    remedy += ", or name one that it has." if offered else "."
    return PORT.failed(PORT_NOT_FOUND, message + (format_names(offered) or "no ports"), remedy, required.field)
