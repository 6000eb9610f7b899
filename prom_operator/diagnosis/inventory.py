"""The Services, pods and workloads in which a monitor looks for targets, with only the fields that matter."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import ClassVar, Protocol

import msgspec
from msgspec import Struct

from common.sdk import POD, SERVICE, STATEFUL_SET, JsonMapping, Object, Resource
from common.sdk.backups import without_nulls
from common.sdk.kube import CRON_JOB, DEPLOYMENT, ENDPOINT_SLICE, ENDPOINTS
from prom_operator.api.shared import LabelSelector

EVERYTHING = LabelSelector()


class Unknown(Exception):
    """The inventory cannot say which objects exist. The message says why."""


class _Part(Struct, frozen=True, rename="camel"):
    pass


class Listed(Object, kw_only=True):
    """An object of the inventory."""

    RESOURCE: ClassVar[Resource]

    def __str__(self) -> str:
        return f"{self.RESOURCE.kind} {self.metadata.namespace}/{self.metadata.name}"


class Inventory(Protocol):
    """The objects of a cluster, or of manifest files."""

    @property
    def is_complete(self) -> bool:
        """Whether an object that it lacks does not exist."""

    def find[T: Listed](self, type_: type[T], namespace: str | None, selector: LabelSelector) -> Sequence[T]:
        """Return the matching objects of a namespace, or of all. Raises Unknown."""


def converted[T: Listed](type_: type[T], objects: Iterable[JsonMapping]) -> Iterator[T]:
    """Yield the objects that have the form of their kind."""
    for item in objects:
        with suppress(msgspec.ValidationError):
            yield msgspec.convert(without_nulls(item), type_)


class Port(_Part, frozen=True):
    """A port of a Service, a container or an endpoint."""

    name: str = ""
    port: int = 0
    target_port: int | str = 0
    container_port: int = 0


class _ServiceSpec(_Part, frozen=True):
    selector: dict[str, str] = {}
    ports: tuple[Port, ...] = ()
    type: str = ""


class Service(Listed, kw_only=True):
    """A Service."""

    RESOURCE = SERVICE
    spec: _ServiceSpec = _ServiceSpec()


class _Container(_Part, frozen=True):
    ports: tuple[Port, ...] = ()


class _PodSpec(_Part, frozen=True):
    containers: tuple[_Container, ...] = ()
    init_containers: tuple[_Container, ...] = ()

    @property
    def ports(self) -> list[Port]:
        return [port for container in (*self.containers, *self.init_containers) for port in container.ports]


class _PodStatus(_Part, frozen=True):
    phase: str = ""
    pod_ip: str = msgspec.field(default="", name="podIP")


class Pod(Listed, kw_only=True):
    """A pod."""

    RESOURCE = POD
    spec: _PodSpec = _PodSpec()
    status: _PodStatus = _PodStatus()


class _Labeled(_Part, frozen=True):
    labels: dict[str, str] = {}


class _Template(_Part, frozen=True):
    metadata: _Labeled = _Labeled()
    spec: _PodSpec = _PodSpec()


class _JobSpec(_Part, frozen=True):
    template: _Template = _Template()


class _JobTemplate(_Part, frozen=True):
    spec: _JobSpec = _JobSpec()


class _WorkloadSpec(_JobSpec, frozen=True):
    replicas: int = 1
    job_template: _JobTemplate | None = None


class _WorkloadStatus(_Part, frozen=True):
    desired_number_scheduled: int | None = None


class Workload(Listed, kw_only=True):
    """An object that creates pods."""

    spec: _WorkloadSpec = _WorkloadSpec()
    status: _WorkloadStatus = _WorkloadStatus()

    @property
    def template(self) -> _Template:
        """The template of its pods."""
        return (self.spec.job_template.spec if self.spec.job_template else self.spec).template

    @property
    def is_idle(self) -> bool:
        """Whether it may have no pod on purpose."""
        is_scheduled = self.spec.job_template is not None
        return is_scheduled or 0 in (self.spec.replicas, self.status.desired_number_scheduled)


class Deployment(Workload, kw_only=True):
    """A Deployment."""

    RESOURCE = DEPLOYMENT


class StatefulSet(Workload, kw_only=True):
    """A StatefulSet."""

    RESOURCE = STATEFUL_SET


class DaemonSet(Workload, kw_only=True):
    """A DaemonSet."""

    RESOURCE = Resource("apps", "v1", "DaemonSet", "daemonsets")


class CronJob(Workload, kw_only=True):
    """A CronJob."""

    RESOURCE = CRON_JOB


class ReplicaSet(Workload, kw_only=True):
    """A ReplicaSet, which stands for a controller such as Argo Rollouts unless a Deployment owns it."""

    RESOURCE = Resource("apps", "v1", "ReplicaSet", "replicasets")


class _Subset(_Part, frozen=True):
    ports: tuple[Port, ...] = ()


class Endpoints(Listed, kw_only=True):
    """The addresses of a Service for the discovery role `endpoints`. The API server drops a subset without any."""

    RESOURCE = ENDPOINTS
    subsets: tuple[_Subset, ...] = ()


class EndpointSlice(Listed, kw_only=True):
    """The addresses of a Service for the discovery role `endpointslice`."""

    RESOURCE = ENDPOINT_SLICE
    endpoints: tuple[_Part, ...] | None = None
    ports: tuple[Port, ...] | None = None


class Ingress(Listed, kw_only=True):
    """An Ingress, whose hosts a Probe can select."""

    RESOURCE = Resource("networking.k8s.io", "v1", "Ingress", "ingresses")
