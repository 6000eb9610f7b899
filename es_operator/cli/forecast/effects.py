"""Collects the effects of a projected operation, and words them as a forecast. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from common.certificates.calls import IssueCertificates, RotateCa
from common.control.objects.storage import GrowClaim
from common.engine.forecast.result import DataLoss, Forecast, Restart
from common.engine.forecast.wording import HIBERNATION_NOTE
from common.sdk import POD, PVC, Call, Reason, format_names
from es_operator.cli.forecast.start import Start
from es_operator.observation import calls
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState, Node
from es_operator.observation.workloads import Pod
from es_operator.rules.rollout_predicates import role_rank
from es_operator.rules.upgrade_checks import pending_major_upgrade

_MASTERS = "masters"
_BATCH = "batch"
_DRAINED = "drained"


class Effects:
    """What has happened to the model so far."""

    def __init__(self, start: Start, settled: Observation) -> None:
        self._start = start
        self._settled = settled
        self._restarts: list[Restart] = []
        self._together = ""
        self._added: list[str] = []
        self._stopped: list[str] = []
        self._losses: list[DataLoss] = []
        self._messages: list[str] = []
        self._emptied: set[str] = set()
        """The nodes that are drained before they restart without the data role."""
        self.removed: list[str] = []
        self.unknown: list[str] = []
        self.changes: dict[str, str] = {}
        """What changed last in the template of each workload."""
        self._expanded: dict[str, str] = {}
        """The new size of each PVC."""

    def add_message(self, message: str) -> None:
        """Record another effect. Repeated ones are reported once."""
        self._messages.append(message)

    def describe(self, observed: Observation, call: Call) -> None:
        """Record a call that users would expect to restart nodes, or that changes their data."""
        match call:
            case GrowClaim(claim, _, size):
                self._expanded[claim] = size
            case IssueCertificates() | RotateCa() | calls.CopyCertificate() if observed.tls.leaves:
                self.add_message("The nodes load the new certificates without a restart.")
            case calls.WriteUsers() if observed.auth.current_digest:
                self.add_message("Users, roles and passwords are updated without a restart.")
                if observed.hub.distribution == "elasticsearch":
                    self.add_message("A user that loses its password or a permission loses its API keys and tokens.")
            case calls.CreateRestore():
                self.add_message("The new cluster is restored from the snapshot in spec.restoreFrom.")
            case calls.MigrateFeatures():
                self.add_message("The system indices are migrated before the upgrade.")

    def restart(self, pod: str, why: str, together: str = "") -> None:
        """Record a restart. Consecutive ones with the same `together` have no fixed order, and so share a wave."""
        wave = self._restarts[-1].wave if self._restarts else 0
        repeated = any((earlier.pod, earlier.wave) == (pod, wave) for earlier in self._restarts)
        shares = bool(together) and together == self._together and not repeated
        self._restarts.append(Restart(pod, why, wave if shares else wave + 1))
        self._together = together
        if shares and together == _MASTERS:
            self.add_message("Master nodes restart one at a time, and whichever is elected at that point goes last.")
        elif shares and together == _DRAINED:
            self.add_message(
                "The order of the restarts depends on how fast the nodes that lose the data role are drained."
            )
        elif shares and together.startswith(_BATCH):
            most = self._start.observed.hub.max_unavailable
            self.add_message(f"Up to {most} nodes of a wave restart at a time, if they have no shard in common.")

    def restart_node(self, observed: Observation, pod: Pod, loses_data: str) -> None:
        """Record the restart of a StatefulSet's pod, and what it means for availability."""
        cluster = observed.cluster or ClusterState(uuid="")
        workload = observed.workload(pod.group)
        node = cluster.node(pod.name)
        version = str(workload.version) if workload else ""
        why = self.changes.get(pod.group, "rollout already under way")
        if pod not in observed.stale_pods and pod in observed.outdated:
            why = f"rebalancing off Kubernetes node {pod.node_name}"
        if node is not None and node.version != version:
            why = f"upgrade from {node.version} to {version}"
        self._emptied.update(observed.losing_data_role)
        if node is None:
            self.restart(pod.name, why, "not running")
        else:
            self.restart(pod.name, why, _DRAINED if self._emptied else _unordered_group(observed, cluster, node))
        masters = [other for other in cluster.nodes if other.electable]
        needed = node in masters and len(masters) <= (1 if observed.has_voting_configuration else 2)
        if needed:
            self.add_message(f"The cluster is unavailable while {pod.name} restarts, because no master can be elected.")
        if loses_data:
            replicated = self._start.queried and not needed and not self._unreplicated({pod.name})
            self._losses.append(DataLoss(POD.kind, pod.name, loses_data, replicated))

    def scale_deployment(self, name: str, replicas: int, desired: int) -> None:
        """Record the pods that a Deployment gains or loses, whose names are not known in advance."""
        self._added += [f"{name}-*"] * (desired - replicas)
        self.removed += [f"{name}-*"] * (replicas - desired)

    def replace_volume(self, pvc: str, node: str) -> None:
        """Record that a node starts again on a new volume. Whichever master is elected at that point goes last."""
        group = node.rpartition("-")[0]
        self.restart(node, "new volume", together=f"move of {group}")
        self.delete_pvc(pvc, "its node is drained and gets a new volume")
        self.add_message(f"{group} has an extra node while its volumes are replaced, one at a time.")

    def stop(self, pods: list[str]) -> None:
        """Record the pods that hibernation stops."""
        self._stopped += pods
        self.add_message(HIBERNATION_NOTE)

    def delete_pvc(self, name: str, why: str) -> None:
        """Record the deletion of a PVC, which the operator allows only once the other nodes hold all shards."""
        self._losses.append(DataLoss(PVC.kind, name, why, replicated=True))

    def forecast(self, final: Observation, blocked: Reason | None, *unknown: str) -> Forecast:
        """Return the forecast, given the model's state at the end."""
        first = self._start.observed
        existing = {w.node(i) for w in first.workloads if not w.stopped for i in range(w.replicas)}
        existing.update(pod.name for pod in first.pods)
        added = [name for name in final.layout.nodes if name not in existing and final.pod(name) is not None]
        added += [name for name in self.removed if name not in existing and not name.endswith("*")]
        messages = (*self._messages, *self._availability_messages(), *self._volume_messages(final, added))
        return Forecast(
            restarts=tuple(self._restarts),
            added=(*added, *self._added),
            removed=(*self.removed, *self._stopped),
            data_loss=tuple(self._losses),
            messages=tuple(dict.fromkeys(messages)),
            blocked=blocked,
            unknown=tuple(dict.fromkeys((*self._start.unknown, *self.unknown, *unknown))),
        )

    def _unreplicated(self, nodes: set[str]) -> list[str]:
        """Return the indices with a shard whose only copy is on one of these nodes."""
        cluster = self._settled.cluster or ClusterState(uuid="")
        held = (copy for node in nodes for copy in cluster.copies_on(node))
        return sorted({copy.index for copy in held if sum(bool(c.node) for c in cluster.copies_of(copy)) == 1})

    def _availability_messages(self) -> Iterator[str]:
        first = self._start.observed
        restarted = {restart.pod for restart in self._restarts}
        data = {node.name for node in first.cluster.nodes if node.data} if first.cluster else set()
        drained = [name for name in (*self.removed, *sorted(self._emptied)) if name in data]
        interrupted = (restarted & data) - self._emptied
        if drained:
            yield f"Shards move off {format_names(drained)} first."
        if interrupted and (indices := self._unreplicated({*interrupted, *drained})):
            yield f"Indices without a replica are unavailable while their node restarts: {format_names(indices)}."
        unchecked = {
            "indices without a replica": bool(interrupted),
            "whether the remaining nodes can take the shards": bool(drained),
            "whether indices or deprecations block the upgrade": pending_major_upgrade(first) is not None,
        }
        if not self._start.queried and any(unchecked.values()):
            skipped = "; ".join(what for what, applies in unchecked.items() if applies)
            yield f"The nodes could not be queried through a port-forward, so this was not checked: {skipped}."

    def _volume_messages(self, final: Observation, added: list[str]) -> Iterator[str]:
        for size in dict.fromkeys(self._expanded.values()):
            names = sorted(name for name, expanded in self._expanded.items() if expanded == size)
            yield f"PVCs are expanded to {size}, if their StorageClass allows it: {format_names(names)}."
        if retained := [pvc.name for pvc in final.claims if pvc.node in self.removed]:
            yield f"PVCs of removed nodes are retained: {format_names(retained)}."
        if reused := [pvc.name for pvc in self._start.observed.claims if pvc.node in added and not pvc.terminating]:
            yield f"New nodes start with the data in existing PVCs: {format_names(reused)}."


def _unordered_group(observed: Observation, cluster: ClusterState, node: Node) -> str:
    """Name the nodes among which this one has no fixed place, if any. Batches depend on where the shards are then."""
    if node.master:
        return "" if any(other.elected for other in cluster.nodes) else _MASTERS
    return f"{_BATCH}{role_rank(node)}" if observed.hub.max_unavailable > 1 else ""
