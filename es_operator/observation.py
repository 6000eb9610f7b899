"""What is seen of one cluster at one moment, and the questions that rules ask about it."""

from __future__ import annotations

from functools import cached_property
from typing import Literal

from msgspec import Struct, field

from common.control.operator import Key
from common.control.snapshots.drills import DrillsSeen
from common.kube.objects import Meta
from common.kube.resource import Resource
from common.workload.claims import VolumeClaim
from common.workload.told import Told
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.auth.seen import NO_AUTH, AuthSeen
from es_operator.cluster_state import (
    ALLOCATION,
    AWARENESS,
    CLOSED,
    EXCLUDED,
    MINIMUM_MASTERS,
    NO_CLUSTER,
    Cluster,
    Copy,
)
from es_operator.keystore.notes import KeystoreSeen
from es_operator.last_words import version_of_data
from es_operator.layout import Group, Layout
from es_operator.snapshots.seen import SnapshotsSeen
from es_operator.surroundings import Beside, Notes, Surroundings
from es_operator.tls.seen import NO_CERTIFICATES, Certificates
from es_operator.tls.terms import OFF, Terms
from es_operator.versions import OLDEST_OPENSEARCH, Version, version_of, versions_of

__all__ = [
    "ALLOCATION", "AWARENESS", "CLOSED", "EXCLUDED", "MINIMUM_MASTERS", "NO_CLUSTER",
    "Claim", "Cluster", "Copy", "Observation", "Pod", "Record", "Workload",
]  # fmt: skip


class Record(Struct, frozen=True):
    """What the ConfigMap remembers: the one thing that must outlive the operator and may not be computed anew."""

    initial_masters: tuple[str, ...] = ()
    cluster_uuid: str = ""
    version: Version | None = None
    """The newest version that a node has ever started on: none older can read its data."""
    image: str = ""
    """What the nodes' image was when that was written down."""
    files: dict[str, str] = field(default_factory=dict)
    """elasticsearch.yml of each group, by its key; nodes that have yet to restart read an older one."""
    terms: Terms = OFF
    given_up: tuple[str, ...] = ()
    """The first masters, when it could still be told by their pods that none ever ran."""


class Workload(Struct, frozen=True):
    """A StatefulSet or Deployment that exists."""

    name: str
    uid: str
    resource_version: str
    replicas: int
    update_revision: str = ""
    """Empty until the StatefulSet controller has seen the newest template."""
    storage_size: str = ""
    storage_class: str | None = None
    kind: Literal["StatefulSet", "Deployment"] = "StatefulSet"
    version: Version | None = None
    """What its template says."""
    image: str = ""
    config: str = ""
    """The hash of the settings that its template says."""
    terms: Terms = OFF
    leaving: bool = False
    """It is being deleted."""
    volumes_go: bool = True
    """Whether the volume of a node that was drained is to go with it."""
    parting: bool = False
    """Volumes of pods that are beyond its replicas go now."""
    old_defaults: bool = False
    """Its template has the pod defaults of 0.1.0."""
    claim_annotations: dict[str, str] = field(default_factory=dict)
    """Of its claim template, which cannot be changed."""
    template_hash: str = ""
    """Of such a template, once it has been recorded."""

    def node(self, ordinal: int) -> str:
        """The name of a node, which is its pod's."""
        return f"{self.name}-{ordinal}"


class Pod(Struct, frozen=True):
    """A pod of the cluster."""

    name: str
    uid: str
    group: str
    revision: str
    ready: bool
    ip: str = ""
    started: bool = True
    """Whether Elasticsearch has ever run in it, be it for a moment."""
    leaving: bool = False
    ends: float = 0.0
    """When it will be killed if it has not ended by then, in seconds since the epoch; 0 unless it is leaving."""
    machine: str = ""
    trouble: str = ""
    """Why it does not run: Unschedulable, ImagePullBackOff, CrashLoopBackOff, …; empty when it runs or just starts."""
    config: str = ""
    """The hash of the settings that it was made with."""
    said: str = ""
    """What Elasticsearch said when it last ended by itself, while it is not ready again."""
    created: float = 0.0
    """Seconds since the epoch."""
    ready_since: float = 0.0
    """When it last became ready, or ceased to be, in seconds since the epoch."""
    version: Version | None = None  # by its image's tag; None where that says none
    told: Told = Told()
    """Which certificates and users its kubelet was last told to fetch."""
    old_defaults: bool = False
    """It has the pod defaults of 0.1.0."""

    @property
    def ordinal(self) -> int:
        """Its number in its StatefulSet."""
        return int(self.name.rpartition("-")[2])


class Claim(VolumeClaim, frozen=True, kw_only=True):
    """A volume claim of the cluster."""

    group: str = ""
    node: str = ""
    """The node that it is for."""
    created: float = 0.0
    """Seconds since the epoch."""
    of_pod: bool = False
    """It goes with its pod, which is taken away."""
    drained: bool = False
    """The operator emptied its node in order to remove it."""
    record: str = ""
    """Its copy of the cluster's record."""


class Observation(Struct, frozen=True, kw_only=True, dict=True):
    """One cluster at one moment."""

    key: Key
    resource: Resource
    meta: Meta
    hub: ElasticsearchClusterSpec
    layout: Layout
    version: Version | None
    reported_uuid: str = ""
    """The UUID that the resource's status holds."""
    reported_nodes: int = 0
    reported_degraded: bool = False
    """This and the previous field are what the last reconcile wrote into the status."""
    record: Record | None = None
    workloads: tuple[Workload, ...] = ()
    pods: tuple[Pod, ...] = ()
    claims: tuple[Claim, ...] = ()
    beside: tuple[Beside, ...] = ()
    cluster: Cluster | None = None
    """None when no node answered."""
    rejected: bool = False
    """Nodes do not know the operator's password yet."""
    tls: Certificates = NO_CERTIFICATES
    auth: AuthSeen = NO_AUTH
    around: Surroundings = Surroundings()
    notes: Notes = Notes()
    keystore: KeystoreSeen | None = None
    """None where its Secret is not there."""
    s3_secrets: dict[str, str] = field(default_factory=dict)
    """Secrets with the keys of schedules' destinations, each with its resourceVersion; those that are there."""
    keys_to_move: str | None = None
    """The Secret that lacks the S3 keys which a resource of 2017 holds; None where none does."""
    wrongly_owned: tuple[str, ...] = ()
    """Secrets whose owner reference has to be added or removed."""
    snapshots: SnapshotsSeen = SnapshotsSeen()
    drills: DrillsSeen = DrillsSeen()
    now: float = 0.0
    """Seconds since the epoch."""

    def workload(self, name: str) -> Workload | None:
        """The existing workload of this name."""
        return next((w for w in self.workloads if w.name == name), None)

    def pod(self, name: str) -> Pod | None:
        """The pod of this name."""
        return next((p for p in self.pods if p.name == name), None)

    def live(self, group: Group) -> Workload | None:
        """The workload that runs a group now."""
        return self.workload(group.name)

    @cached_property
    def surviving_record(self) -> Record | None:
        """The ConfigMap's record. If that was deleted, as with the CRD, the newest copy on a PVC."""
        if self.record is not None:
            return self.record
        fields = (claim.record.split(" ") for claim in self.claims)
        copies = [Record(cluster_uuid=f[0], version=version_of(f[1]), image=f[2]) for f in fields if len(f) == 3]
        return max(copies, key=lambda copy: copy.version or OLDEST_OPENSEARCH, default=None)

    @property
    def cluster_uuid(self) -> str:
        """The cluster's identity, from whoever knows it; empty while it has never formed, as far as anybody knows."""
        live = self.cluster.uuid if self.cluster and self.cluster.uuid != NO_CLUSTER else ""
        record = self.surviving_record
        return (record.cluster_uuid if record else "") or self.reported_uuid or live

    @cached_property
    def leaving(self) -> tuple[str, ...]:
        """Nodes that run and are no longer wanted, in the order in which they can go: highest ordinal first."""
        names: list[str] = []
        for workload in self.workloads:
            if workload.kind == "StatefulSet":
                group = self.layout.group(workload.name)
                wanted = group.count if group else 0
                names += [workload.node(i) for i in reversed(range(wanted, workload.replicas))]
        return tuple(names)

    @cached_property
    def giving_up_data(self) -> tuple[str, ...]:
        """Nodes with a role for data that are to restart without one; with a shard on its volume none would start."""
        wanted = {group.name: group.node_set.data for group in self.layout.groups}
        nodes = {n.name: n for n in self.cluster.nodes} if self.cluster else {}
        held = (p for p in self.outdated if p.name in nodes and nodes[p.name].data)
        return tuple(sorted(p.name for p in held if not wanted.get(p.group, True)))

    @cached_property
    def emptied(self) -> tuple[str, ...]:
        """The nodes whose shards have to go elsewhere."""
        return (*self.leaving, *self.giving_up_data)

    @cached_property
    def joined(self) -> frozenset[str]:
        """The names of the nodes that have joined, each as the pod that it is now.

        For some seconds the elected master still lists the one that was there before: by another address.
        """
        addresses = {p.name: p.ip for p in self.pods}
        nodes = self.cluster.nodes if self.cluster else ()
        return frozenset(n.name for n in nodes if not n.ip or addresses.get(n.name) == n.ip)

    @cached_property
    def missing(self) -> tuple[str, ...]:
        """Nodes that shall run, by their StatefulSets as they are, and have not joined."""
        expected = [w.node(i) for w in self.workloads if w.kind == "StatefulSet" for i in range(w.replicas)]
        return tuple(name for name in expected if name not in self.joined)

    @cached_property
    def terminating_claims(self) -> tuple[Claim, ...]:
        """PVCs that someone else deleted, and that exist only as long as their pods do."""
        deleted = (claim for claim in self.claims if claim.terminating and not self._is_removed(claim))
        return tuple(claim for claim in deleted if self.pod(claim.node) is not None)

    def _is_removed(self, claim: Claim) -> bool:
        return claim.drained and claim.node not in self.layout.nodes

    def holds_claim(self, pod: Pod) -> bool:
        """Whether deleting this pod would delete its volume."""
        return any(claim.node == pod.name for claim in self.terminating_claims)

    @cached_property
    def behind(self) -> tuple[Pod, ...]:
        """Pods made from an older template than their StatefulSet's newest."""
        newest = {w.name: w.update_revision for w in self.workloads if w.kind == "StatefulSet"}
        return tuple(p for p in self.pods if newest.get(p.group) and p.revision and p.revision != newest[p.group])

    @cached_property
    def outdated(self) -> tuple[Pod, ...]:
        """Those of them that stay."""
        leaving = set(self.leaving)
        return tuple(p for p in self.behind if p.name not in leaving)

    @cached_property
    def runs(self) -> tuple[Version, ...]:
        """The versions of the nodes that have joined, oldest first."""
        return tuple(sorted(set(versions_of(n.version for n in self.cluster.nodes)))) if self.cluster else ()

    @property
    def has_voting_configuration(self) -> bool:
        """From 7.0 on masters keep one; before, and until the last of 6 is gone, a number says how many must agree."""
        masters = versions_of(n.version for n in self.cluster.nodes if n.master) if self.cluster else []
        oldest = min(masters, default=self.started_on or self.version)
        return oldest is not None and oldest.has_voting_configuration

    @cached_property
    def started_on(self) -> Version | None:
        """The newest version that a node with a volume ever started on; None where none ever did.

        A node writes its version onto its volume as it starts, before it joins or fails, and no older one starts there:
        that one's last words tell where nobody looked in between.
        """
        templates = [self.made_for(p) for p in self.pods if p.started]
        marked = [version_of_data(p.said) for p in self.pods if p.said]
        known = [*self.runs, *templates, *marked, self.surviving_record.version if self.surviving_record else None]
        if self.cluster_uuid and not any(known) and not self.hub.image:
            known = [p.version for p in self.pods if p.started]  # the record was lost; upstream's tags are true
        return max((v for v in known if v is not None), default=None)

    def made_for(self, pod: Pod) -> Version | None:
        """The version in a pod's template, where that is still the newest of its StatefulSet."""
        made = self.workload(pod.group)
        newest = made is not None and made.kind == "StatefulSet" and "" != pod.revision == made.update_revision
        return made.version if made is not None and newest else None

    @property
    def masters_joined(self) -> tuple[str, ...]:
        """Master-eligible nodes that have joined."""
        return tuple(n.name for n in self.cluster.nodes if n.master) if self.cluster else ()

    @property
    def ready(self) -> int:
        """The number of ready pods."""
        return sum(p.ready for p in self.pods)
