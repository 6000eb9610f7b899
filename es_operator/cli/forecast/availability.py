"""What the restarts and removals of a forecast mean for the order of the nodes, for clients and for shards. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from common.sdk import POD, format_names
from common.sdk.forecast import DataLoss, Effects
from es_operator.cli.forecast.start import Start
from es_operator.cluster.elasticsearch import ClusterState, Node
from es_operator.cluster.observation import Observation
from es_operator.rollout.predicates import role_rank
from es_operator.upgrade.checks import pending_major_upgrade


class Availability:
    """Adds to the effects what only Elasticsearch's roles and shards show."""

    def __init__(self, start: Start, settled: Observation, effects: Effects) -> None:
        """`settled` is the cluster before the edit, once its recoveries have finished."""
        self._start = start
        self._settled = settled
        self._effects = effects
        self._emptied: set[str] = set()
        """The nodes that are drained before they restart without the data role."""

    def restart(self, observed: Observation, pod: str, why: str, loses_data: str) -> None:
        """Record the restart of a node. `loses_data` says why it does not find its data afterwards, if so."""
        cluster = observed.cluster or ClusterState(uuid="")
        node = cluster.node(pod)
        messages = self._effects.messages
        self._emptied.update(observed.losing_data_role)
        together, order = ("not running", "") if node is None else self._unordered_group(observed, cluster, node)
        if self._effects.restart(pod, why, together) and order:
            messages.append(order)
        masters = [other for other in cluster.nodes if other.electable]
        needed = node in masters and len(masters) <= (1 if observed.has_voting_configuration else 2)
        if needed:
            messages.append(f"The cluster is unavailable while {pod} restarts, because no master can be elected.")
        if loses_data:
            replicated = self._start.queried and not needed and not self._unreplicated({pod})
            self._effects.lose(DataLoss(POD.kind, pod, loses_data, replicated))

    def _unordered_group(self, observed: Observation, cluster: ClusterState, node: Node) -> tuple[str, str]:
        """Name the nodes among which this one has no fixed place, if any, and say what their order depends on."""
        most = observed.hub.max_unavailable
        if self._emptied:
            order = "The order of the restarts depends on how fast the nodes that lose the data role are drained."
            return "drained", order
        if node.master and not any(other.elected for other in cluster.nodes):
            return "masters", "Master nodes restart one at a time, and whichever is elected at that point goes last."
        if not node.master and most > 1:
            order = f"Up to {most} nodes of a wave restart at a time, if they have no shard in common."
            return f"batch {role_rank(node)}", order
        return "", ""

    def summarize(self) -> None:
        """Record what all restarts and removals together mean for the shards."""
        self._effects.messages += self._shard_messages()

    def _shard_messages(self) -> Iterator[str]:
        first = self._start.observed
        restarted = {restart.pod for restart in self._effects.restarts}
        data = {node.name for node in first.cluster.nodes if node.data} if first.cluster else set()
        removed = (name for name in self._effects.removed if name not in self._effects.hibernated)
        drained = [name for name in (*removed, *sorted(self._emptied)) if name in data]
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

    def _unreplicated(self, nodes: set[str]) -> list[str]:
        """Return the indices with a shard whose only copy is on one of these nodes."""
        cluster = self._settled.cluster or ClusterState(uuid="")
        held = (copy for node in nodes for copy in cluster.copies_on(node))
        return sorted({copy.index for copy in held if sum(bool(c.node) for c in cluster.copies_of(copy)) == 1})
