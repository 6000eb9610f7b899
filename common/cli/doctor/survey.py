"""Reads the objects that `doctor` and `support-bundle` look at, once each, and remembers what could not be read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING, Any

from common.cli.applications import applications
from common.cli.clusters import ClusterNotFound, find_cluster, list_clusters
from common.cli.doctor.findings import Check, Finding
from common.cli.doctor.shared_lists import SharedLists
from common.cli.errors import CommandError
from common.cli.features.application import Application
from common.cli.features.cluster import Cluster
from common.cli.status import explain as why
from common.cli.status.causes import Events, oldest_first
from common.cli.status.overview import Data
from common.kube.errors import ApiError, Forbidden, Unauthorized, Unreachable
from common.kube.resource import (
    CORE_EVENT,
    CRON_JOB,
    DEPLOYMENT,
    JOB,
    NAMESPACE,
    POD,
    SECRET,
    STATEFUL_SET,
    Resource,
)
from common.limits.compression import decompress
from common.workload.job_defaults import JobDefaults
from common.workload.names import APPLICATION_LABEL, INSTANCE_LABEL, KIND_LABEL, MANAGED_BY_LABEL
lazy from common.cli.backup.image import published_defaults

if TYPE_CHECKING:
    from common.cli.api import Api, Object

MAX_INFLATED_BYTES = 64 << 20


class Unreadable(Exception):
    """A read was denied or failed. The message is a sentence that says which."""


class Reads:
    """Cached reads of the API server."""

    def __init__(self, api: Api, *, many_clusters: bool = False) -> None:
        self.api = api
        self._lists = SharedLists(api)
        self.per_cluster_api = self._lists.as_api() if many_clusters else api
        """For the reads that are made for each cluster."""
        self._discovery: dict[str, set[str]] = {}
        self._verdicts: dict[str, Data] = {}

    def serves(self, resource: Resource) -> bool:
        """Whether API discovery lists a kind. Every user may ask."""
        if resource.api_version not in self._discovery:
            self._discovery[resource.api_version] = self.api.served(resource)
        return resource.plural in self._discovery[resource.api_version]

    def by_namespace(self, resource: Resource, scope: str | None, labels: str = "") -> dict[str, list[Object]]:
        """List a kind in one namespace or in all. Raises Unreadable."""
        try:
            return self._lists.listing(resource, scope, labels).by_namespace
        except ApiError as error:
            raise Unreadable(explain(error, f"list {resource.qualified_name}")) from None

    def verdict(self, cluster: Cluster) -> Data:
        """Return the data of `triad why`. Raises Unreadable."""
        uid = cluster.object["metadata"]["uid"]
        if uid not in self._verdicts:
            try:
                self._verdicts[uid] = why.explain(self.per_cluster_api, cluster)
            except ApiError as error:
                raise Unreadable(explain(error, f"read the objects of {cluster}")) from None
        return self._verdicts[uid]

    def get(self, resource: Resource, namespace: str, name: str) -> Object | None:
        """Return an object, or None if it does not exist. Raises Unreadable."""
        try:
            return self.api.get(resource, namespace, name)
        except ApiError as error:
            raise Unreadable(explain(error, f"get {resource.qualified_name}")) from None


class Survey(Reads):
    """The clusters that a command is about, and cached reads of their surroundings."""

    def __init__(self, api: Api, scope: str | None, reference: str = "", selector: str = "") -> None:
        super().__init__(api, many_clusters=not reference)
        self.scope = scope
        self.reference = reference
        self.selector = selector
        self.unlisted: list[str] = []
        """The kinds of clusters that the user may not list."""
        self.clusters = self._find_clusters()
        named = {cluster.application for cluster in self.clusters}
        self.applications = [application for application in applications() if not reference or application in named]

    def _find_clusters(self) -> list[Cluster]:
        with suppress(Forbidden):  # or a misspelled namespace would pass as an empty one
            if self.scope and self.api.get(NAMESPACE, None, self.scope) is None:
                raise CommandError(f"Namespace {self.scope} does not exist. Select another with -n.")
        if self.reference and self.scope:
            return [find_cluster(self.api, self.scope, self.reference)]
        try:
            listing = list_clusters(self.api, self.scope, self.reference, self.selector)
        except Forbidden:
            if self.scope is None:
                raise
            self.unlisted = [kind.key for application in applications() for kind in application.clusters]
            return []
        if self.reference and not listing.clusters:
            raise ClusterNotFound(f"Cannot find {self.reference} in any namespace.")
        self.unlisted = [kind.key for kind, _ in listing.forbidden if self.serves(kind.resource)]
        return listing.clusters

    @cached_property
    def namespaces(self) -> list[Namespace]:
        """The namespace of the command, or with -A each one that has a cluster."""
        clusters: dict[str, list[Cluster]] = {self.scope: []} if self.scope else {}
        for cluster in self.clusters:
            clusters.setdefault(cluster.namespace, []).append(cluster)
        return [Namespace(self, name, found) for name, found in clusters.items()]

    @cached_property
    def job_defaults(self) -> dict[Application, JobDefaults]:
        """The image and pull Secrets of each operator that publishes them in its CRDs, which every user can read."""
        found = {application: published_defaults(self.api, application) for application in self.applications}
        return {application: defaults for application, defaults in found.items() if defaults is not None}


@dataclass(frozen=True)
class Namespace:
    """The part of a survey in one namespace. Its reads raise Unreadable."""

    survey: Survey
    name: str
    clusters: list[Cluster]

    def all(self, resource: Resource, labels: str = "") -> list[Object]:
        """Return the objects of a kind."""
        return self.survey.by_namespace(resource, self.survey.scope, labels).get(self.name, [])

    def owned(self, resource: Resource) -> list[Object]:
        """Return the objects that the operators manage; with NAME, only those of that cluster."""
        operators = ",".join(application.operator_name for application in self.survey.applications)
        found = self.all(resource, f"{MANAGED_BY_LABEL} in ({operators})")
        return [o for o in found if not self.survey.reference or any(owns(c, o) for c in self.clusters)]

    def secret(self, name: str) -> Object | None:
        """Return a Secret, or None if it does not exist."""
        return self.survey.get(SECRET, self.name, name)

    def pod_specs(self) -> Iterator[tuple[Object, Object]]:
        """Yield each owned pod and each workload that will still create pods, with its pod spec."""
        for resource in (POD, STATEFUL_SET, DEPLOYMENT, JOB, CRON_JOB):
            for found in self.owned(resource):
                if resource != JOB or not is_finished(found):
                    spec = found["spec"].get("jobTemplate", found)["spec"]
                    yield found, spec.get("template", found)["spec"]

    @cached_property
    def events(self) -> list[Object]:
        """All events, oldest first. They are only further evidence, so there are none if they cannot be read."""
        try:
            return oldest_first(self.all(CORE_EVENT))
        except Unreadable:
            return []

    def events_of(self, found: Object) -> list[Object]:
        """Return the events of an object, newest first."""
        return self._events_by_object.about(found)

    @cached_property
    def _events_by_object(self) -> Events:
        return Events(self.events)


def guarded(check: Check, findings: Iterable[Finding]) -> Iterator[Finding]:
    """End a check with `not checked` when it cannot read something."""
    try:
        yield from findings
    except Unreadable as error:
        yield check.not_checked(str(error))


def explain(error: ApiError, action: str) -> str:
    """Say why a request failed, or raise the error if no other request can succeed either."""
    if isinstance(error, Unauthorized | Unreachable):
        raise error
    denied = isinstance(error, Forbidden) and " cannot " in error.message  # as opposed to a quota or a policy
    return f"You may not {action}" if denied else f"Cannot {action}: {error.message}"


def owns(cluster: Cluster, found: Object) -> bool:
    """Whether an object belongs to a cluster. Those adopted from prometheus-operator have no kind label."""
    labels = found["metadata"].get("labels", {})
    if labels.get(INSTANCE_LABEL, cluster.name) != cluster.name:  # a Service that several clusters share has none
        return False
    if KIND_LABEL in labels:
        return bool(labels[KIND_LABEL] == cluster.kind.key)
    return labels.get(APPLICATION_LABEL, "").replace("-", "") in cluster.kind.names


def clusters_of(survey: Survey, application: Application) -> list[Cluster]:
    """Return the clusters of one application."""
    return [cluster for cluster in survey.clusters if cluster.application is application]


def name_of(found: Object) -> str:
    """Return the name of an object."""
    return str(found["metadata"]["name"])


def is_finished(job: Object) -> bool:
    """Whether a Job has succeeded or failed."""
    conditions = job.get("status", {}).get("conditions", ())
    return any(c["type"] in ("Complete", "Failed") and c["status"] == "True" for c in conditions)


def all_containers(pod_spec: Object) -> list[Object]:
    """Return the init containers and the containers."""
    return [*pod_spec.get("initContainers", ()), *pod_spec["containers"]]


def container_statuses(pod: Object) -> dict[str, Object]:
    """Return the status of each container that has one, by name."""
    status = pod.get("status", {})
    return {c["name"]: c for c in (*status.get("initContainerStatuses", ()), *status.get("containerStatuses", ()))}


def all_fields(value: object) -> Iterator[tuple[str, Any]]:
    """Yield the name and value of every field at any depth of a spec, which may have any shape."""
    pending = [value]
    while pending:
        current = pending.pop()
        if isinstance(current, dict):
            yield from current.items()
            pending += current.values()
        elif isinstance(current, list):
            pending += current


def inflate(compressed: bytes) -> bytes:
    """Decompress gzip or zlib data. Raises zlib.error, also beyond MAX_INFLATED_BYTES."""
    return decompress(compressed, MAX_INFLATED_BYTES)
