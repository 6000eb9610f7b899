"""Finds the clusters that exist, and what refers to a destination, in all namespaces."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress

import msgspec

from common.cli.api import Api, Object
from common.cli.backup.all_namespaces import AllNamespaces
from common.cli.backup.bucket import MANAGER, typed
from common.cli.backup.places import copy_places, find_places
from common.cli.backup.subject import subject_of
from common.cli.clusters import list_clusters
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject
from common.cli.features.cluster import Cluster
from common.control.reporting.one_shot import is_final
from common.features.backups.api import StorageLocation
from common.features.backups.formats.report import PROGRAM
from common.features.backups.pruning.rules import Usage
from common.features.rehearsal.api import FAMILY as REHEARSAL
from common.kube.errors import Forbidden
from common.kube.objects import Job
from common.kube.resource import JOB
from common.workload.mounts import field_name, walk
from common.workload.names import MANAGED_BY_LABEL
from common.workload.pod_template import as_mapping

_CLUSTER_NAME_FIELDS = ("clusterName", "prometheusName", "copyOf")
_PASSIVE_ACTIONS = ("--action=inventory", "--action=survey")


def read_usage(api: Api, subject: Subject, place: Place) -> Usage:
    """Read the resources live. Raises CommandError if the user may not list one of their kinds in all namespaces."""
    cached = AllNamespaces(api)
    try:
        usage = _Census(cached, subject, place).usage()
    except Forbidden as error:
        raise _incomplete(error) from None
    if cached.forbidden:
        raise _incomplete(next(iter(cached.forbidden.values())))
    return usage


def _incomplete(error: Forbidden) -> CommandError:
    problem = "Nothing can be pruned, because a cluster or a restore in any namespace may need the backups"
    return CommandError(f"{problem}, and you may not list them all: {error.message}")


class _Census:
    """Where it is in doubt whether a resource means the destination, it does."""

    def __init__(self, api: Api, subject: Subject, place: Place) -> None:
        self._api = api
        self._subject = subject
        self._destination = place.destination
        self._prefix = subject.feature.prefix(subject, place.destination)
        self._users: list[str] = []
        self._references: dict[str, str] = {}

    def usage(self) -> Usage:
        subject = self._subject
        application = subject.application
        clusters = list_clusters(self._api, None).clusters
        kinds = {kind.key for kind in subject.feature.CLUSTER_KINDS}
        peers = [cluster for cluster in clusters if cluster.kind.key in kinds]
        for cluster in peers:
            self._add_cluster(cluster)
        for kind in (kind for kind in application.operator().kinds if kind.family in ("restore", REHEARSAL)):
            for run in self._api.list_(kind.resource, None):
                if not is_final(kind, run.get("status") or {}) and self._is_read_by(run, run.get("spec")):
                    self._users.append(f"{_title(kind.resource.kind, run)} has not finished, and may read it")
        for snapshot in self._api.list_(application.snapshot, None):
            reason = f"{_title(application.snapshot.kind, snapshot)} lists it. Delete that resource first"
            self._references |= dict.fromkeys(_strings(snapshot.get("status"), "key", "keys"), reason)
        self._add_jobs()
        return Usage(
            living={_uid(cluster): _name(cluster) for cluster in clusters},
            namesakes={f"{c.namespace}/{c.name}": _name(c) for c in peers if _uid(c) != subject.uid},
            users=tuple(self._users),
            references=self._references,
        )

    def _add_cluster(self, cluster: Cluster) -> None:
        """Both the spec in effect and the submitted one count, because an edit may be rejected or held."""
        specs: list[Mapping[str, object]] = [cluster.spec]
        is_other = _uid(cluster) != self._subject.uid
        writes_here = False
        with suppress(CommandError):
            if (peer := subject_of(cluster)) is not None and peer.resource is not None:
                specs.append(msgspec.to_builtins(peer.feature.hub_spec(peer.resource)))
                places = [place for place in find_places(self._api, peer) if place.schedule]
                writes_here = any(self._is_same_place(peer, place) for place in (*places, *copy_places(places)))
        if is_other and (writes_here or self._names_prefix(cluster.object, cluster.spec.get("snapshots"))):
            self._users.append(f"{_name(cluster)} stores its backups here. Prune the backups of that cluster instead")
        for spec in specs:
            if self._is_read_by(cluster.object, spec.get("standby"), by_default=False):
                self._users.append(f"{_name(cluster)} names this destination in spec.standby")
            self._add_initial_restore(cluster, as_mapping(spec.get("restoreFrom")))

    def _add_initial_restore(self, cluster: Cluster, source: Mapping[str, object]) -> None:
        """The field stays in the manifest, so the cluster's next recovery reads the same source."""
        reason = f"{_name(cluster)} names it in spec.restoreFrom"
        if key := source.get("key"):
            self._references[str(key)] = reason
        elif source and not source.get("optional") and self._is_read_by(cluster.object, source):
            self._users.append(f"{reason}, and may restore any of these backups after a loss")

    def _add_jobs(self) -> None:
        application = self._subject.application
        selector = f"{MANAGED_BY_LABEL} in ({MANAGER},{application.operator_name})"
        reads = {f"--bucket={self._destination.name}", f"--prefix={self._prefix}"}
        for job in self._api.list_(JOB, None, selector):
            arguments = set(_strings(job["spec"], "args"))
            is_here = reads <= arguments or f"--target-prefix={self._prefix}" in arguments
            is_active = "deletionTimestamp" not in job["metadata"] and typed(job, Job).end is None
            if is_here and is_active and PROGRAM in arguments and arguments.isdisjoint(_PASSIVE_ACTIONS):
                self._users.append(f"{_title('Job', job)} is working on these backups. Try again when it has ended")

    def _is_same_place(self, peer: Subject, place: Place) -> bool:
        theirs = place.destination.address(peer.feature.prefix(peer, place.destination))
        is_reachable = self._destination.volume is None or peer.namespace == self._subject.namespace
        return is_reachable and theirs == self._destination.address(self._prefix)

    def _names_prefix(self, resource: Object, part: object) -> bool:
        metadata = resource["metadata"]
        is_reachable = self._destination.volume is None or metadata["namespace"] == self._subject.namespace
        default = f"{metadata['namespace']}/{metadata['name']}"
        addresses = (to.address((to.prefix or default).strip("/")) for to in _destinations(part))
        return is_reachable and self._destination.address(self._prefix) in addresses

    def _is_read_by(self, resource: Object, part: object, *, by_default: bool = True) -> bool:
        """Whether a part of a spec may select a backup here. `by_default`, it may mean the backups of a cluster."""
        if not part:
            return False
        namespace = resource["metadata"]["namespace"]
        snapshot_names = set(_strings(part, "snapshotName"))
        snapshots = self._api.list_(self._subject.application.snapshot, namespace)
        parts = [part, *(one.get("spec") for one in snapshots if one["metadata"]["name"] in snapshot_names)]
        names = {resource["metadata"]["name"], *_strings(parts, *_CLUSTER_NAME_FIELDS)}
        destinations = list(_destinations(parts))
        is_about_subject = namespace == self._subject.namespace and self._subject.name in names
        if by_default and is_about_subject and not as_mapping(part).get("destination"):
            return True
        paths = [*_strings(parts, "key", "keys"), *(path.partition("/")[2] for path in _strings(parts, "path"))]
        for to in destinations:
            if to.url() == self._destination.url():  # a server can have several addresses
                paths += [to.prefix] if to.prefix else [f"{namespace}/{name}" for name in names]
        return any(_overlap(path.strip("/"), self._prefix) for path in paths if path)


def _overlap(one: str, other: str) -> bool:
    shorter, longer = sorted((one, other), key=len)
    return f"{longer}/".startswith(f"{shorter}/".lstrip("/"))


def _destinations(root: object) -> Iterator[StorageLocation]:
    for path, value in walk(root):
        if path[-1:] == ("destination",):
            with suppress(msgspec.ValidationError):
                yield msgspec.convert(value, StorageLocation)


def _strings(root: object, *fields: str) -> Iterator[str]:
    return (value for path, value in walk(root) if isinstance(value, str) and field_name(path) in fields)


def _uid(cluster: Cluster) -> str:
    return str(cluster.object["metadata"]["uid"])


def _name(cluster: Cluster) -> str:
    return f"{cluster} in namespace {cluster.namespace}"


def _title(kind: str, resource: Object) -> str:
    return f"{kind} {resource['metadata']['name']} in namespace {resource['metadata']['namespace']}"
