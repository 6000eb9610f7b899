"""Finds the clusters that a command is about, in every served kind."""

from __future__ import annotations

import re
from collections.abc import Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from typing import TYPE_CHECKING

from common.cli.applications import applications
from common.cli.errors import USAGE, CommandError
from common.cli.features.application import Application, ClusterKind
from common.cli.features.cluster import Cluster
from common.kube.errors import Forbidden
from common.kube.resource import POD
from common.resources.typos import corrected
from common.workload.names import APPLICATION_LABEL, INSTANCE_LABEL, KIND_LABEL, MANAGED_BY_LABEL

if TYPE_CHECKING:
    from common.cli.api import Api, Object

MEMBER_LABEL = "statefulset.kubernetes.io/pod-name"
_NAME = re.compile(r"[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?")


class ClusterNotFound(CommandError):
    """No readable cluster has the name."""


@dataclass(frozen=True)
class Listing:
    """The clusters that were found, and the kinds that the user may not list."""

    clusters: list[Cluster]
    forbidden: list[tuple[ClusterKind, Forbidden]]


def parse_reference(reference: str) -> tuple[list[tuple[Application, ClusterKind]], str]:
    """Split `NAME` or `KIND/NAME` into the kinds that it can mean and the name."""
    prefix, _, name = reference.rpartition("/")
    if not _NAME.fullmatch(name):
        raise CommandError(f"{reference!r} is not a name such as db or etcd/db", USAGE)
    kinds = [(a, kind) for a, kind in all_kinds() if not prefix or prefix.lower() in spellings(kind)]
    if not kinds:
        known = ", ".join(kind.names[0] for _, kind in all_kinds())
        raise CommandError(f"Unknown kind {prefix!r}. Use one of: {known}", USAGE)
    return kinds, name


def all_kinds() -> list[tuple[Application, ClusterKind]]:
    """Return every kind that runs pods."""
    return [(application, kind) for application in applications() for kind in application.clusters]


def spellings(kind: ClusterKind) -> set[str]:
    """Return all that a user may write before `/NAME`, in lower case."""
    resource = kind.resource
    names = {*kind.names, resource.kind.lower(), resource.plural}
    return names | {f"{name}.{resource.group}" for name in names}


def list_clusters(api: Api, namespace: str | None, reference: str = "", selector: str = "") -> Listing:
    """List the clusters of a namespace or of all, sorted. Raises Forbidden if no kind may be listed."""
    kinds, name = parse_reference(reference) if reference else (all_kinds(), "")

    def read(kind: ClusterKind) -> list[Object] | Forbidden:
        try:
            if name and namespace is not None:
                return list(filter(None, [api.get(kind.resource, namespace, name)]))
            return api.list_(kind.resource, namespace, selector, fields=name and f"metadata.name={name}")
        except Forbidden as error:
            return error

    listing = Listing([], [])
    with ThreadPoolExecutor(len(kinds)) as pool:
        for (application, kind), found in zip(kinds, pool.map(read, (kind for _, kind in kinds)), strict=True):
            if isinstance(found, Forbidden):
                listing.forbidden.append((kind, found))
            else:
                listing.clusters.extend(Cluster(application, kind, item) for item in found)
    if len(listing.forbidden) == len(kinds):
        raise listing.forbidden[0][1]
    listing.clusters.sort(key=lambda cluster: (cluster.namespace, cluster.name))
    return listing


def find_cluster(api: Api, namespace: str, reference: str) -> Cluster:
    """Return the one cluster that `NAME` or `KIND/NAME` means. Raises CommandError if there is none or several."""
    listing = list_clusters(api, namespace, reference)
    if len(listing.clusters) > 1:
        choices = " or ".join(map(str, listing.clusters))
        raise CommandError(f"Several clusters in namespace {namespace} have this name. Use {choices}.")
    if listing.clusters:
        return listing.clusters[0]
    message = f"Cannot find {reference} in namespace {namespace}."
    try:
        others = {cluster.name: cluster for cluster in list_clusters(api, namespace).clusters}
    except Forbidden:
        others = {}
    if meant := corrected(reference.rpartition("/")[2], others):
        message += f" Did you mean {others[meant]}?"
    elif listing.forbidden:
        message += f" You may not read {', '.join(kind.key for kind, _ in listing.forbidden)}."
    raise ClusterNotFound(message)


def member_pods(api: Api, cluster: Cluster) -> list[Object]:
    """Return the pods of the cluster's StatefulSets, in the order of their names and ordinals."""
    pods = api.list_(POD, cluster.namespace, f"{INSTANCE_LABEL}={cluster.name},{MEMBER_LABEL}")
    return members_among(pods, cluster)


def members_among(pods: Iterable[Object], cluster: Cluster) -> list[Object]:
    """Do the same for pods that have MEMBER_LABEL, and the cluster's name as their instance."""
    return sorted((pod for pod in pods if _is_of_kind(pod["metadata"]["labels"], cluster)), key=_pod_order)


def _is_of_kind(labels: dict[str, str], cluster: Cluster) -> bool:
    """Pods that were adopted from prometheus-operator have only its labels, such as the name `thanos-ruler`."""
    if KIND_LABEL in labels:
        return labels[KIND_LABEL] == cluster.kind.key
    named = labels.get(APPLICATION_LABEL, "").replace("-", "") == cluster.kind.resource.kind.lower()
    return named and labels.get(MANAGED_BY_LABEL) == cluster.application.operator_name


def _pod_order(pod: Object) -> tuple[str, int]:
    stateful_set, _, ordinal = pod["metadata"]["name"].rpartition("-")
    return stateful_set, int(ordinal) if ordinal.isdigit() else 0


def is_ready(pod: Object) -> bool:
    """Whether a pod is Ready and not terminating."""
    conditions = pod.get("status", {}).get("conditions", ())
    ready = any(c["type"] == "Ready" and c["status"] == "True" for c in conditions)
    return ready and "deletionTimestamp" not in pod["metadata"]
