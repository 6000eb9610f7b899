"""A small synchronous model of Kubernetes and Elasticsearch that runs only the operator's rules.

The full simulator (world.py) runs the whole operator, with seeded randomness. This model has no randomness and no I/O,
so Hypothesis can search and shrink sequences of edits, killed pods and plans that are cut after any step. It covers
edits that the full simulator never makes: five masters, and a rename or resize at any moment.

It also asserts what the full simulator does not: an apply never lowers the replicas, a scale-down names exactly the
nodes that it removes, masters leave one at a time and only after a voting exclusion, a deleted StatefulSet has no
replicas, and a replaced pod really is crashing or unable to join.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from common.control.plan import Action, Apply, Delete
from es_operator.analyze import analyze
from es_operator.api.versions import Version, parse_version
from es_operator.objects.workloads import VERSION_ANNOTATION
from es_operator.observation.calls import (
    ClearVotingExclusions,
    EnableAllocation,
    ExcludeFromAllocation,
    ExcludeFromVoting,
    Flush,
    LowerReplicas,
    RecordOnClaims,
    ReplaceBrokenPod,
    ReplaceShutOutNode,
    RestartNode,
)
from es_operator.observation.cluster import Observation
from es_operator.observation.elasticsearch import ClusterState, Health, Node, ShardCopy, VotingConfiguration
from es_operator.observation.settings import ALLOCATION_SETTING, EXCLUDE_SETTING, Exclusions
from es_operator.observation.state import INITIAL_MASTERS_KEY, UUID_KEY, VERSION_KEY, ClusterRecord
from es_operator.observation.upgrade import UpgradeObservation
from es_operator.observation.workloads import Pod, Pvc, Workload
from tests.support.es.observations import NOW, UUID, new, node_set, replaced, spec_of

STARTS_AFTER = 2  # ticks from a pod's creation until its node has joined
TICK = 30.0  # seconds


def holds_data(node: str) -> bool:
    """Whether a node holds data, which all nodes except the masters do."""
    return not node.startswith("c-es-m")


@dataclass
class Running:
    """A pod. Its node joins a few ticks after the pod is created."""

    uid: str
    group: str
    revision: int
    version: Version
    age: int = 0
    error: str = ""
    """The error that the node exits with at every start."""
    shut_out: bool = False
    """Whether the node cannot join because every node in the cluster is newer."""

    @property
    def joined(self) -> bool:
        return self.age >= STARTS_AFTER and not self.shut_out and not self.error


@dataclass
class Shard:
    """A shard's desired number of copies and the nodes that hold one."""

    copies: int
    nodes: list[str] = field(default_factory=list)


@dataclass
class RuleModel:
    """One cluster with dedicated masters and one set of data nodes, which may be renamed."""

    masters: int = 3
    data: int = 3
    template: int = 0
    version: str = "8.19.0"
    data_set: str = "d"
    """The name of the set of data nodes."""
    now: float = NOW
    record: dict[str, str] | None = None
    replicas: dict[str, int] = field(default_factory=dict)
    revisions: dict[str, int] = field(default_factory=dict)
    templates: dict[str, str] = field(default_factory=dict)
    versions: dict[str, Version] = field(default_factory=dict)
    """The version in each StatefulSet's template."""
    volumes: dict[str, Version] = field(default_factory=dict)
    """The version that last wrote each node's volume."""
    pods: dict[str, Running] = field(default_factory=dict)
    shards: list[Shard] = field(default_factory=list)
    settings: dict[str, str] = field(default_factory=dict)
    exclusions: set[str] = field(default_factory=set)
    formed: bool = False
    _count: int = 0

    # The observation.

    def observe(self) -> Observation:
        java = f"-Dt={self.template}"
        observed = new(spec_of(
            node_set("m", self.masters, roles=["master"], javaOptions=java),
            node_set(self.data_set, self.data, roles=["data"], javaOptions=java),
            version=self.version,
        ))  # fmt: skip
        record = None
        if self.record is not None:
            masters = tuple(filter(None, self.record.get(INITIAL_MASTERS_KEY, "").split(",")))
            record = ClusterRecord(masters, self.record[UUID_KEY], parse_version(self.record.get(VERSION_KEY, "")))
        return replaced(
            observed,
            record=record,
            workloads=tuple(
                Workload(
                    name, f"uid-{name}", "1", count, str(self.revisions[name]), "10Gi", version=self.versions[name]
                )
                for name, count in sorted(self.replicas.items())
            ),
            pods=tuple(
                Pod(
                    name, p.uid, p.group, str(p.revision), ready=p.age >= STARTS_AFTER and not p.error, ip="10.0.0.1",
                    exit_error=p.error, trouble="CrashLoopBackOff" if p.error else "", created=self.now - p.age * TICK,
                    ready_since=self.now - (p.age - STARTS_AFTER) * TICK,
                )
                for name, p in sorted(self.pods.items())
            ),
            claims=self._master_pvcs(),
            cluster=self._cluster(),
            now=self.now,
        )  # fmt: skip

    def _master_pvcs(self) -> tuple[Pvc, ...]:
        """Until the cluster UUID is recorded, a bound PVC is the only evidence that a master without a pod has run."""
        nodes = [f"c-es-m-{i}" for i in range(self.replicas.get("c-es-m", 0))]
        return tuple(
            Pvc(name=f"data-{n}", uid=f"pvc-{n}", group="c-es-m", node=n, requested=10 << 30, capacity=10 << 30)
            for n in nodes
            if n in self.volumes
        )

    @property
    def joined(self) -> list[str]:
        return [name for name, p in sorted(self.pods.items()) if p.joined]

    @property
    def voters(self) -> list[str]:
        return [n for n in self.joined if n.startswith("c-es-m") and n not in self.exclusions]

    def _cluster(self) -> ClusterState | None:
        if not self.joined:
            return None
        if not self.formed or not self.voters:
            return ClusterState(uuid="")
        nodes = tuple(
            Node(n, f"id-{n}", "d" if holds_data(n) else "m", n == self.voters[0], str(self.pods[n].version))
            for n in self.joined
        )
        return ClusterState(
            uuid=UUID, health=self._health(), nodes=nodes, settings=dict(self.settings), copies=self._copies(),
            votes=VotingConfiguration(tuple((n, f"id-{n}") for n in sorted(self.exclusions))),
            survey=UpgradeObservation(),
        )  # fmt: skip

    def _started(self, shard: Shard) -> list[str]:
        return [n for n in shard.nodes if n in self.joined]

    def _health(self) -> Health:
        started = [len(self._started(s)) for s in self.shards]
        missing = sum(s.copies - n for s, n in zip(self.shards, started, strict=True))
        if not all(started):
            return Health("red", unassigned_shards=missing)
        return Health("yellow" if missing else "green", unassigned_shards=missing)

    def _copies(self) -> tuple[ShardCopy, ...]:
        rows = []
        for number, shard in enumerate(self.shards):
            started = self._started(shard)
            rows += [ShardCopy("i", str(number), "STARTED", node, i == 0) for i, node in enumerate(started)]
            rows += [ShardCopy("i", str(number), "UNASSIGNED")] * (shard.copies - len(started))
        return tuple(rows)

    # Kubernetes and Elasticsearch.

    def pass_time(self) -> None:
        self.now += TICK
        for pod in self.pods.values():
            pod.age += 1
        desired = {f"{name}-{i}": name for name, count in self.replicas.items() for i in range(count)}
        self.pods = {name: pod for name, pod in self.pods.items() if name in desired}
        for name, group in desired.items():
            if name not in self.pods:
                self._count += 1
                self._start(name, group)
        self._admit_nodes()
        first = set(filter(None, (self.record or {}).get(INITIAL_MASTERS_KEY, "").split(",")))
        if not self.formed and first and len(first & set(self.joined)) * 2 > len(first):
            self.formed = True
        if self.formed and self.voters:
            self._allocate()

    def _start(self, name: str, group: str) -> None:
        version = self.versions[group]
        before = self.volumes.get(name, version)
        error = f"cannot downgrade a node from version [{before}] to version [{version}]" if before > version else ""
        self.volumes[name] = max(before, version)
        self.pods[name] = Running(f"pod-{self._count}", group, self.revisions[group], version, error=error)

    def _admit_nodes(self) -> None:
        """Admit a node that has just started, unless every node in the cluster is newer. An admitted node stays."""
        for pod in self.pods.values():
            inside = [p.version for p in self.pods.values() if p.age > STARTS_AFTER and p.joined]
            if self.formed and (pod.age == STARTS_AFTER or pod.shut_out):
                pod.shut_out = bool(inside) and min(inside) > pod.version

    def _allocate(self) -> None:
        excluded = set(self.settings.get(EXCLUDE_SETTING, "").split(","))
        free = [n for n in self.joined if holds_data(n) and n not in excluded]
        for shard in self.shards:
            there = self._started(shard)
            primary = max((self.pods[n].version for n in there[:1]), default=None)
            room = [n for n in free if n not in shard.nodes and (not primary or self.pods[n].version >= primary)]
            if there and len(there) < shard.copies and room and self.settings.get(ALLOCATION_SETTING, "all") == "all":
                shard.nodes = [*there, room.pop(0)]
            for node, other in zip([n for n in there if n in excluded], room, strict=False):
                shard.nodes.remove(node)
                shard.nodes.append(other)

    # The operator.

    def reconcile(self, max_steps: int | None = None) -> None:
        """Reconcile once. The operator is killed after `max_steps` steps."""
        for step in analyze(self.observe()).steps[:max_steps]:
            if not self._act(step.action):
                return

    def _act(self, action: Action) -> bool:
        """Perform an action. Return False if a precondition fails, which aborts the plan."""
        match action:
            case Apply(object=manifest):
                self._apply(dict(manifest))
            case Delete(name=name):
                assert self.replicas.pop(name) == 0, "only an empty StatefulSet is deleted"
            case ExcludeFromAllocation(nodes=nodes):
                self._set(EXCLUDE_SETTING, Exclusions().with_drained(nodes) or "")
            case EnableAllocation(shards=shards):
                self._set(ALLOCATION_SETTING, shards or "")
            case ExcludeFromVoting(node=node):
                self.exclusions.add(node)
                assert self.voters, "no master is left to elect"
            case ClearVotingExclusions():
                self.exclusions.clear()
            case Flush() | RecordOnClaims():
                pass
            case RestartNode(pod=name, uid=uid):
                return self._restart(name, uid)
            case LowerReplicas():
                self._lower(action)
            case ReplaceShutOutNode(pod=name):
                assert self.pods[name].shut_out, f"{name} has joined"
                del self.pods[name]
            case ReplaceBrokenPod(pod=name):
                assert self.pods[name].error, f"{name} is not broken"
                del self.pods[name]
            case _:
                raise AssertionError(f"unexpected: {action}")
        return True

    def _set(self, name: str, value: str) -> None:
        self.settings.pop(name, None)
        if value:
            self.settings[name] = value

    def _apply(self, manifest: dict[str, dict[str, object]]) -> None:
        name = str(manifest["metadata"]["name"])
        kind = str(manifest["kind"])
        if kind == "ConfigMap":
            self.record = {k: str(v) for k, v in manifest["data"].items()}
        if kind == "StatefulSet":
            count = int(str(manifest["spec"]["replicas"]))
            assert count >= self.replicas.get(name, 0), "an apply must not remove a node"
            self.replicas[name] = count
            template = str(manifest["spec"]["template"])
            annotations: Any = manifest["metadata"]["annotations"]
            self.versions[name] = parse_version(annotations[VERSION_ANNOTATION]) or Version(0, 0, 0)
            if self.templates.get(name) != template:
                self.templates[name] = template
                self.revisions[name] = self.revisions.get(name, 0) + 1

    def _restart(self, name: str, uid: str) -> bool:
        pod = self.pods.get(name)
        if pod is None or pod.uid != uid:
            return True
        for shard in self.shards:
            started = self._started(shard)
            assert started != [name] or shard.copies == 1, f"{name} holds the last copy"
        others = [n for n in self.voters if n != name]
        assert others or not name.startswith("c-es-m") or len(self.voters) == 1, "no master would be left"
        del self.pods[name]
        return True

    def _lower(self, call: LowerReplicas) -> None:
        for shard in self.shards:
            assert not set(shard.nodes) & set(call.nodes), "a node with a shard is removed"
        gone = set(call.nodes)
        assert {f"{call.workload}-{i}" for i in range(call.replicas, self.replicas[call.workload])} == gone
        if call.workload.startswith("c-es-m"):
            assert gone <= self.exclusions, "a master is removed while it still votes"
            assert len(gone) == 1
        self.replicas[call.workload] = call.replicas

    def follow_status(self) -> None:
        """Respond to a refused downgrade as a user would: request the newest version that a node has started on."""
        newest = max(self.volumes.values(), default=Version(0, 0, 0))
        if (parse_version(self.version) or newest) < newest:
            self.version = str(newest)

    # The final state.

    def converged(self) -> bool:
        return (
            self.formed
            and self.replicas == {"c-es-m": self.masters, f"c-es-{self.data_set}": self.data}
            and len(self.joined) == self.masters + self.data
            and all(p.revision == self.revisions[p.group] for p in self.pods.values())
            and not self.settings
            and not self.exclusions
            and all(len(self._started(s)) == s.copies for s in self.shards)
        )
