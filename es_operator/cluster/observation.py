"""The observed state of one cluster at one moment, and the facts that rules derive from it."""

from __future__ import annotations

from functools import cached_property

from msgspec import Struct, field

from common.sdk import Key, ObjectMeta, Operation, Operations, OperationType, Resource
from common.sdk.backups import ObservedDrills
from common.sdk.operations import REBALANCED_ANNOTATION, Imbalance
from common.sdk.recovery import BackupSearch, RefreshRestore
from common.sdk.resize import Resizes
from common.sdk.volumes import Move, recorded_moves
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.api.versions import (
    OLDEST_OPENSEARCH,
    Version,
    parse_version,
    parse_versions,
    version_from_downgrade_error,
)
from es_operator.auth.observation import NO_AUTH, AuthObservation
from es_operator.backup.observation import BackupObservation
from es_operator.cluster.elasticsearch import NO_CLUSTER_UUID, ClusterState, FullDisks, Health, Node
from es_operator.cluster.environment import AuxiliaryObject, Environment, LegacyOptions
from es_operator.cluster.state import ClusterRecord, KeystoreState, TakeoverRecord
from es_operator.node_attributes.observation import NodeLabels
from es_operator.repositories.observation import RepositoryObservation
from es_operator.restore.observation import RestoreReport
from es_operator.takeover.helm_observation import HelmObservation
from es_operator.takeover.observation import Source
from es_operator.tls.observation import NO_TLS, TlsObservation
from es_operator.volumes.move_observation import MoveProgress, decode_progress
from es_operator.workload.layout import Layout, NodeGroup
from es_operator.workload.observation import Pod, Pvc, Workload


class Observation(Struct, frozen=True, kw_only=True, dict=True):
    """The observed state of one cluster."""

    key: Key
    resource: Resource
    meta: ObjectMeta
    hub: ElasticsearchClusterSpec
    layout: Layout
    version: Version | None
    reported_uuid: str = ""
    """The `reported_` fields are what the last reconcile wrote to the status."""
    reported_nodes: int = 0
    reported_degraded: bool = False
    record: ClusterRecord | None = None
    workloads: tuple[Workload, ...] = ()
    pods: tuple[Pod, ...] = ()
    claims: tuple[Pvc, ...] = ()
    auxiliary_objects: tuple[AuxiliaryObject, ...] = ()
    cluster: ClusterState | None = None
    """None if no node responded."""
    rejected: bool = False
    """Whether the nodes rejected the operator's password, which they have not loaded yet."""
    tls: TlsObservation = NO_TLS
    auth: AuthObservation = NO_AUTH
    environment: Environment = Environment()
    node_labels: NodeLabels = NodeLabels()
    legacy_options: LegacyOptions = LegacyOptions()
    keystore: KeystoreState | None = None
    """None if the keystore Secret does not exist."""
    s3_secrets: dict[str, str] = field(default_factory=dict)
    """The resourceVersion of each key source's Secret, whatever its storage provider."""
    keys_to_move: str | None = None
    """The Secret that the S3 credentials of a legacy resource have yet to be copied to."""
    wrongly_owned: tuple[str, ...] = ()
    """Secrets whose owner reference has to be added or removed."""
    snapshots: BackupObservation = BackupObservation()
    drills: ObservedDrills = ObservedDrills()
    now: float = 0.0
    s3: RepositoryObservation = RepositoryObservation()
    initial_restore_phase: str = ""
    """The phase of the ElasticsearchRestore that the cluster was created for; empty if there is none."""
    was_restored: bool = False
    """Whether an ElasticsearchRestore into this cluster has succeeded."""
    is_restoring: bool = False
    """Whether the Job of one is running."""
    backup_search: BackupSearch = BackupSearch()
    reported_version: Version | None = None
    """The newest version in the status."""
    full_disks: FullDisks = FullDisks()
    reported_full: bool = False
    source: Source = Source()
    helm: HelmObservation = HelmObservation()
    operations: Operations = Operations()
    resizes: Resizes = Resizes()
    imbalance: Imbalance | None = None
    """A Kubernetes node with so many masters that losing it would lose the quorum."""
    edited: bool = False
    """Whether the spec has changed since the status was last written."""
    has_unaccepted_edit: bool = False
    """Whether the spec is about to replace the last accepted one."""
    backup_operations: tuple[Operation, ...] = ()
    """The snapshots and restores that are requested or running."""
    reported_operations: frozenset[OperationType] = frozenset()
    """The types of the operations that were running."""
    restore_report: RestoreReport = RestoreReport()
    refresh_restore: RefreshRestore | None = None
    master_sets_before_edit: frozenset[str] = frozenset()
    """The node sets with the master role in the last accepted spec; empty unless an edit is about to replace it."""

    def workload(self, name: str) -> Workload | None:
        """The existing workload of this name."""
        return next((w for w in self.workloads if w.name == name), None)

    def pod(self, name: str) -> Pod | None:
        """The pod of this name."""
        return next((p for p in self.pods if p.name == name), None)

    def node(self, name: str) -> Node | None:
        """The joined node of this name."""
        return self.cluster.node(name) if self.cluster else None

    @property
    def health(self) -> Health | None:
        """The cluster's health; None unless an elected master responds."""
        return self.cluster.health if self.cluster else None

    def companion(self, name: str) -> AuxiliaryObject | None:
        """The existing Deployment of a companion."""
        return next((o for o in self.auxiliary_objects if (o.kind, o.name) == ("Deployment", name)), None)

    @property
    def cluster_name(self) -> str:
        """The value of the setting cluster.name."""
        return self.hub.cluster_name or self.key.name

    @property
    def takeover_record(self) -> TakeoverRecord | None:
        """The record to keep; None unless the cluster is being taken over, or was."""
        return self.source.record or (self.record.takeover if self.record is not None else None)

    @property
    def taking_over(self) -> bool:
        """Whether a takeover has been requested and is not final yet."""
        record = self.takeover_record
        return self.hub.takeover is not None if record is None else not record.committed

    @property
    def is_hibernated(self) -> bool:
        """Whether hibernation has stopped the cluster, and its last pod is gone."""
        return self.operations.hibernation.stopped and not self.pods

    def workload_for(self, group: NodeGroup) -> Workload | None:
        """The existing workload of a node group."""
        return self.workload(group.name)

    @cached_property
    def surviving_record(self) -> ClusterRecord | None:
        """The record in the ConfigMap or, if that was deleted, the newest copy on a PVC or in the status.

        PVCs outlive the CRD, and the status outlives PVCs whose volumes are retained.
        """
        if self.record is not None:
            return self.record
        fields = (pvc.record.split(" ") for pvc in self.claims)
        copies = [
            ClusterRecord(cluster_uuid=f[0], version=parse_version(f[1]), image=f[2]) for f in fields if len(f) == 3
        ]
        if self.reported_uuid and self.reported_version is not None:
            copies.append(ClusterRecord(cluster_uuid=self.reported_uuid, version=self.reported_version))
        return max(copies, key=lambda copy: copy.version or OLDEST_OPENSEARCH, default=None)

    @property
    def cluster_uuid(self) -> str:
        """The cluster UUID from the record, the status or Elasticsearch; empty if it is not known to have formed."""
        existing = self.cluster.uuid if self.cluster and self.cluster.uuid != NO_CLUSTER_UUID else ""
        record = self.surviving_record
        return (record.cluster_uuid if record else "") or self.reported_uuid or existing

    @property
    def current_uuid(self) -> str:
        """The UUID that the nodes last reported. `cluster_uuid` stays the first one."""
        if self.cluster is not None and self.cluster.formed:
            return self.cluster.uuid
        return (self.record.current_uuid if self.record is not None else "") or self.cluster_uuid

    @cached_property
    def leaving(self) -> tuple[str, ...]:
        """The nodes that a scale-down removes, in removal order: highest ordinal first."""
        names: list[str] = []
        for workload in self.workloads:
            if workload.kind == "StatefulSet":
                group = self.layout.group(workload.name)
                desired = group.count if group else 0
                names += [workload.node(i) for i in reversed(range(desired, workload.replicas))]
        return tuple(names)

    @cached_property
    def losing_data_role(self) -> tuple[str, ...]:
        """The nodes that will restart without a data role. Such a node does not start with shards on its volume."""
        desired = {group.name: group.node_set.data for group in self.layout.groups}
        nodes = {n.name: n for n in self.cluster.nodes} if self.cluster else {}
        data_pods = (p for p in self.outdated if p.name in nodes and nodes[p.name].data)
        return tuple(sorted(p.name for p in data_pods if not desired.get(p.group, True)))

    @cached_property
    def draining(self) -> tuple[str, ...]:
        """The nodes whose shards have to be relocated."""
        return (*self.leaving, *self.losing_data_role, *(pvc.node for pvc in self.replacing))

    @cached_property
    def moves(self) -> dict[str, Move]:
        """The recorded volume moves, by StatefulSet."""
        return recorded_moves(self.meta.annotations)

    @cached_property
    def move(self) -> MoveProgress:
        """How far a volume move has come."""
        return decode_progress(self.meta.annotations)

    @cached_property
    def pvcs_to_replace(self) -> tuple[Pvc, ...]:
        """The PVCs of desired nodes that an edit has given another StorageClass or a smaller size."""
        listed = {uid for move in self.moves.values() for uid in move.pvcs}
        return tuple(c for c in self.claims if c.uid in listed and c.node in self.layout.nodes and not c.terminating)

    @cached_property
    def replacing(self) -> tuple[Pvc, ...]:
        """The PVC whose node is being drained for a move, or was deleted for one and is still in use."""
        deleted = (c for c in self.claims if c.drained and c.terminating and c.node in self.layout.nodes)
        chosen = (c for c in self.pvcs_to_replace if c.uid == self.move.pvc)
        return tuple(c for c in deleted if self.pod(c.node) is not None) or tuple(chosen)

    @property
    def departing(self) -> tuple[str, ...]:
        """The nodes that leave the cluster for good. One that gets a new volume comes back with another ID."""
        return (*self.leaving, *(pvc.node for pvc in self.replacing))

    @property
    def drains_for_move(self) -> bool:
        """Whether nodes are drained only for a volume move, so that as many remain as the spec asks for."""
        group = self.layout.group(self.move.group) if self.move.finishing else None
        own = {*(pvc.node for pvc in self.replacing), *([group.node(group.count)] if group else [])}
        return bool(self.draining) and own.issuperset(self.draining)

    @cached_property
    def joined(self) -> frozenset[str]:
        """The nodes that have joined from their current pod. The master briefly lists a deleted pod's node too."""
        addresses = {p.name: p.address for p in self.pods}
        nodes = self.cluster.nodes if self.cluster else ()
        return frozenset(n.name for n in nodes if not n.ip or addresses.get(n.name) == n.ip)

    @cached_property
    def missing(self) -> tuple[str, ...]:
        """The nodes that the existing StatefulSets should run, but that have not joined."""
        expected = [w.node(i) for w in self.workloads if w.kind == "StatefulSet" for i in range(w.replicas)]
        return tuple(name for name in expected if name not in self.joined)

    @cached_property
    def terminating_pvcs(self) -> tuple[Pvc, ...]:
        """PVCs that someone else deleted, and that exist only as long as their pods do."""
        deleted = (pvc for pvc in self.claims if pvc.terminating and not self._is_removed(pvc))
        return tuple(pvc for pvc in deleted if self.pod(pvc.node) is not None)

    def _is_removed(self, pvc: Pvc) -> bool:
        pod = self.pod(pvc.node)
        return pvc.drained and (pvc.node not in self.layout.nodes or (pod is not None and pod.terminating))

    def has_terminating_pvc(self, pod: Pod) -> bool:
        """Whether deleting this pod would delete its volume."""
        return any(pvc.node == pod.name for pvc in self.terminating_pvcs)

    @cached_property
    def stale_pods(self) -> tuple[Pod, ...]:
        """The pods whose revision is older than their StatefulSet's update revision, unless a resize is enough."""
        newest = {w.name: w.update_revision for w in self.workloads if w.kind == "StatefulSet"}
        known = (pod for pod in self.pods if newest.get(pod.group) and pod.revision)
        differing = (pod for pod in known if pod.resizing or pod.revision != newest[pod.group])
        return tuple(pod for pod in differing if self.resizes.needs_restart(pod.name, outdated=True))

    @cached_property
    def outdated(self) -> tuple[Pod, ...]:
        """The pods to restart: those that are stale or marked for rebalancing, and are not being removed."""
        leaving = set(self.leaving)
        marked = (
            self.meta.annotations.get(REBALANCED_ANNOTATION, "").partition(" ")[2] if self.operations.rebalances else ""
        )
        moving = (p for p in self.pods if marked and p.uid == marked and p not in self.stale_pods)
        return tuple(p for p in (*self.stale_pods, *moving) if p.name not in leaving)

    @cached_property
    def running_versions(self) -> tuple[Version, ...]:
        """The versions of the nodes that have joined, oldest first."""
        return tuple(sorted(set(parse_versions(n.version for n in self.cluster.nodes)))) if self.cluster else ()

    @property
    def has_voting_configuration(self) -> bool:
        """Whether all masters run 7.0 or later, where the voting configuration replaces minimum_master_nodes."""
        masters = parse_versions(n.version for n in self.cluster.nodes if n.master) if self.cluster else []
        oldest = min(masters, default=self.newest_started_version or self.version)
        return oldest is not None and oldest.has_voting_configuration

    @cached_property
    def newest_started_version(self) -> Version | None:
        """The newest version that any node with a volume has started on, or None.

        A node writes its version to its volume at startup, before it joins, and older versions then refuse that volume.
        Their downgrade error reveals a start that no reconcile observed.
        """
        templates = [self.template_version(p) for p in self.pods if p.started]
        marked = [version_from_downgrade_error(p.exit_error) for p in self.pods if p.exit_error]
        recorded = self.surviving_record.version if self.surviving_record else None
        known = [*self.running_versions, *templates, *marked, recorded]
        if self.cluster_uuid and not any(known) and not self.hub.image:
            known = [p.version for p in self.pods if p.started]  # the record is lost, but official tags are reliable
        return max((v for v in known if v is not None), default=None)

    def template_version(self, pod: Pod) -> Version | None:
        """The version of a pod's template, if the pod is on its StatefulSet's update revision."""
        workload = self.workload(pod.group)
        if workload is None or workload.kind != "StatefulSet":
            return None
        return workload.version if "" != pod.revision == workload.update_revision else None

    @property
    def masters_joined(self) -> tuple[str, ...]:
        """Master-eligible nodes that have joined."""
        return tuple(n.name for n in self.cluster.nodes if n.master) if self.cluster else ()

    @property
    def ready(self) -> int:
        """The number of ready pods."""
        return sum(p.ready for p in self.pods)
