"""Kubernetes resource types and their REST paths."""

from __future__ import annotations

from collections.abc import Iterable

import msgspec

from common.json_types import JsonMapping


class Resource(msgspec.Struct, frozen=True):
    """The group, version, kind and plural of a resource type."""

    group: str
    version: str
    kind: str
    plural: str
    namespaced: bool = True

    @property
    def api_version(self) -> str:
        """The apiVersion of a manifest, such as `apps/v1`, or `v1` for the core group."""
        return f"{self.group}/{self.version}" if self.group else self.version

    @property
    def qualified_name(self) -> str:
        """The name that kubectl takes, such as `jobs.batch`, or `pods` for the core group."""
        return f"{self.plural}.{self.group}".removesuffix(".")

    def path(self, namespace: str | None = None, name: str | None = None, subresource: str | None = None) -> str:
        """Return the REST path of a collection or an object. A namespace of None means all namespaces."""
        root = f"/apis/{self.group}/{self.version}" if self.group else f"/api/{self.version}"
        parts = [root.removesuffix("/")]  # without a version, this is the discovery document of the group
        if self.namespaced and namespace is not None:
            parts += ["namespaces", namespace]
        if self.plural:  # without one, this is the discovery document of the group version
            parts.append(self.plural)
        if name is not None:
            parts.append(name)
        if subresource is not None:
            parts.append(subresource)
        return "/".join(parts)


POD = Resource("", "v1", "Pod", "pods")
SERVICE = Resource("", "v1", "Service", "services")
ENDPOINTS = Resource("", "v1", "Endpoints", "endpoints")
ENDPOINT_SLICE = Resource("discovery.k8s.io", "v1", "EndpointSlice", "endpointslices")
CONFIG_MAP = Resource("", "v1", "ConfigMap", "configmaps")
SECRET = Resource("", "v1", "Secret", "secrets")
PVC = Resource("", "v1", "PersistentVolumeClaim", "persistentvolumeclaims")
PERSISTENT_VOLUME = Resource("", "v1", "PersistentVolume", "persistentvolumes", namespaced=False)
SERVICE_ACCOUNT = Resource("", "v1", "ServiceAccount", "serviceaccounts")
RESOURCE_QUOTA = Resource("", "v1", "ResourceQuota", "resourcequotas")
LIMIT_RANGE = Resource("", "v1", "LimitRange", "limitranges")
NAMESPACE = Resource("", "v1", "Namespace", "namespaces", namespaced=False)
NODE = Resource("", "v1", "Node", "nodes", namespaced=False)
STATEFUL_SET = Resource("apps", "v1", "StatefulSet", "statefulsets")
CONTROLLER_REVISION = Resource("apps", "v1", "ControllerRevision", "controllerrevisions")
DEPLOYMENT = Resource("apps", "v1", "Deployment", "deployments")
DISRUPTION_BUDGET = Resource("policy", "v1", "PodDisruptionBudget", "poddisruptionbudgets")
NETWORK_POLICY = Resource("networking.k8s.io", "v1", "NetworkPolicy", "networkpolicies")
JOB = Resource("batch", "v1", "Job", "jobs")
CRON_JOB = Resource("batch", "v1", "CronJob", "cronjobs")
STORAGE_CLASS = Resource("storage.k8s.io", "v1", "StorageClass", "storageclasses", namespaced=False)
LEASE = Resource("coordination.k8s.io", "v1", "Lease", "leases")
EVENT = Resource("events.k8s.io", "v1", "Event", "events")
CORE_EVENT = Resource("", "v1", "Event", "events")  # the same objects; the role `view` can read only this form
CRD = Resource("apiextensions.k8s.io", "v1", "CustomResourceDefinition", "customresourcedefinitions", namespaced=False)
ROLE = Resource("rbac.authorization.k8s.io", "v1", "Role", "roles")
ROLE_BINDING = Resource("rbac.authorization.k8s.io", "v1", "RoleBinding", "rolebindings")
SERVICE_MONITOR = Resource("monitoring.coreos.com", "v1", "ServiceMonitor", "servicemonitors")
POD_MONITOR = Resource("monitoring.coreos.com", "v1", "PodMonitor", "podmonitors")
CERTIFICATE = Resource("cert-manager.io", "v1", "Certificate", "certificates")

NAMESPACE_NAME_LABEL = "kubernetes.io/metadata.name"
"""The API server sets it on every Namespace."""

BUILT_IN = (
    POD, SERVICE, CONFIG_MAP, SECRET, PVC, SERVICE_ACCOUNT, NAMESPACE, NODE, STATEFUL_SET, DEPLOYMENT,
    DISRUPTION_BUDGET, NETWORK_POLICY, JOB, CRON_JOB, STORAGE_CLASS, LEASE, EVENT, CRD, ROLE, ROLE_BINDING,
    SERVICE_MONITOR, POD_MONITOR, CERTIFICATE,
)  # fmt: skip
_BY_KIND = {(r.api_version, r.kind): r for r in BUILT_IN}


def declare(resources: Iterable[Resource]) -> None:
    """Make further resource types known to `resource_of`. Every Operator declares those that it names."""
    for resource in resources:
        _BY_KIND.setdefault((resource.api_version, resource.kind), resource)


def resource_of(manifest: JsonMapping) -> Resource:
    """Return the resource type of a manifest. Raises KeyError for one that is neither built in nor declared."""
    version = manifest["apiVersion"]
    kind = manifest["kind"]
    if (found := _BY_KIND.get((version, kind))) is None:
        raise KeyError(f"The kind {kind} of {version} is unknown. Add it to Operator.watches or Operator.unwatched.")
    return found
