"""Builders for concise observations of Elasticsearch clusters."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.key import Key
from common.control.plan import Call, Condition, Plan
from common.operations.settings import read_operations
from common.resources.decode import decode
from common.resources.kind import CustomResource
from es_operator.analyze import analyze
from es_operator.api import enterprises_v1, v1
from es_operator.api.v1 import ElasticsearchClusterSpec
from es_operator.api.versions import parse_version
from es_operator.cli.forecast import model
from es_operator.cluster.elasticsearch import ClusterState, Health, Node, ShardCopy
from es_operator.cluster.environment import Environment
from es_operator.cluster.observation import Observation
from es_operator.cluster.observe_cache import observe_legacy_options
from es_operator.cluster.state import ClusterRecord, KeystoreState
from es_operator.settings.observation import EXCLUDE_SETTING, Disk, Exclusions
from es_operator.upgrade.rules import desired_image
from es_operator.workload.names import layout_of
from es_operator.workload.observation import Pod, Workload

KEYSTORE = KeystoreState(formats=frozenset({4, 5, 6, 7}))
"""A keystore in every format, without S3 credentials."""
UUID = "b0s2nPz-RbqvXyLQmE0TNw"
OLD = "rev-1"
NEW = "rev-2"
NOW = 1_700_000_000.0
OPEN_WINDOW = {"maintenanceWindows": [{"schedule": "0 22 * * *", "duration": "1h"}]}
CLOSED_WINDOW = {"maintenanceWindows": [{"schedule": "0 2 * * *", "duration": "1h"}]}
"""Fields of a spec. NOW is at 22:13 UTC."""
KINDS = {"v1": v1.KIND, "2017": enterprises_v1.KIND}


def resource(spec: dict[str, Any], kind: str = "v1", name: str = "c") -> CustomResource:
    """Build a custom resource as the API server would return it."""
    meta = {"name": name, "namespace": "ns", "uid": "u-1", "resourceVersion": "1", "generation": 1}
    found = decode(KINDS[kind], {"metadata": meta, "spec": spec})
    assert found.problem is None, found.problem
    return found


def node_set(name: str = "all", count: int = 3, **more: Any) -> dict[str, Any]:
    return {"name": name, "count": count, **more}


def spec_of(*node_sets: dict[str, Any], version: str = "8.19.0", **more: Any) -> dict[str, Any]:
    return {"version": version, "nodeSets": list(node_sets) or [node_set()], **more}


def new(spec: dict[str, Any] | None = None, kind: str = "v1", name: str = "c", **more: Any) -> Observation:
    """Build a cluster that has no objects yet."""
    found = resource(spec if spec is not None else spec_of(), kind, name)
    hub: ElasticsearchClusterSpec = found.hub
    key = Key(found.kind.key, "ns", name)
    more = {"keystore": KEYSTORE, **more}
    return Observation(
        key=key,
        resource=found.kind.resource,
        meta=found.metadata,
        hub=hub,
        layout=layout_of(key, found, hub),
        version=parse_version(hub.version),
        legacy_options=observe_legacy_options(found, layout_of(key, found, hub), ()),
        now=NOW,
        operations=read_operations(found, (), NOW),
        **more,
    )


def pod(name: str, group: str, **more: Any) -> Pod:
    """A pod that has been ready for a minute."""
    usual = {"revision": NEW, "ready": True, "address": "10.0.0.1", "created": NOW - 3600, "ready_since": NOW - 60}
    suffix = name.rpartition("-")[2]
    ordinal = int(suffix) if suffix.isdecimal() else -1
    return Pod(ordinal=ordinal, name=name, uid=f"uid-{name}", group=group, **{**usual, **more})


def running(spec: dict[str, Any] | None = None, kind: str = "v1", **more: Any) -> Observation:
    """Build a healthy cluster that matches its spec: all nodes are ready and joined, and the first
    master is elected.
    """
    observed = new(spec, kind)
    assert observed.version is not None
    workloads: list[Workload] = []
    pods: list[Pod] = []
    nodes: list[Node] = []
    for group in observed.layout.groups:
        size = str(group.node_set.storage.size)
        workloads.append(
            Workload(
                group.name, f"uid-{group.name}", "7", group.count, NEW, size, group.storage_class, group.workload,
                observed.version, desired_image(observed.hub, observed.version),
            )
        )  # fmt: skip
        for name in group.nodes:
            pods.append(pod(name, group.name))
            letters = "".join(role[0] for role in group.node_set.roles) or "-"
            first = group.node_set.master and not any(n.elected for n in nodes)
            nodes.append(Node(name, f"id-{name}", letters, first, str(observed.version)))
    cluster = ClusterState(uuid=UUID, health=Health("green", len(nodes), len(nodes)), nodes=tuple(nodes), copies=())
    record = ClusterRecord(cluster_uuid=UUID, version=observed.version)
    return replaced(observed, workloads=tuple(workloads), pods=tuple(pods), cluster=cluster, record=record, **more)


def replaced(observed: Observation, **changes: Any) -> Observation:
    """Return a copy with some fields changed and the cached properties reset."""
    return Observation(**msgspec.structs.asdict(observed) | changes)


def asks_for(observed: Observation, spec: dict[str, Any], kind: str = "v1") -> Observation:
    """Return the same cluster with an edited spec."""
    desired = new(spec, kind)
    fields = ("hub", "layout", "version", "legacy_options", "operations")
    return replaced(observed, **{name: getattr(desired, name) for name in fields})


def with_cluster(observed: Observation, **changes: Any) -> Observation:
    assert observed.cluster is not None
    return replaced(observed, cluster=msgspec.structs.replace(observed.cluster, **changes))


def health(status: str, **numbers: int) -> Health:
    return msgspec.convert({"status": status, **numbers}, Health)


def outdated(observed: Observation, *names: str) -> Observation:
    """Give these pods, or all pods if none is named, an older revision."""
    pods = tuple(msgspec.structs.replace(p, revision=OLD) if not names or p.name in names else p for p in observed.pods)
    return replaced(observed, pods=pods)


def copies(index: str, *nodes: str, state: str = "STARTED") -> tuple[ShardCopy, ...]:
    """Build one shard with a copy on each of these nodes; "" is an unassigned copy."""
    return tuple(
        ShardCopy(index, "0", state if node else "UNASSIGNED", node, primary=i == 0) for i, node in enumerate(nodes)
    )


def emptying(*nodes: str) -> dict[str, str]:
    """Return the exclusion setting with which the operator drains these nodes."""
    return {EXCLUDE_SETTING: Exclusions().with_drained(nodes) or ""}


def disk(node: str, used_by_shards: int = 0, used: int = 10, total: int = 100) -> Disk:
    return Disk(node, 1, used_by_shards, used, total)


def calls(plan: Plan) -> list[Call]:
    """Return the calls in a plan."""
    return [s.action for s in plan.steps if isinstance(s.action, Call)]


def next_calls(observed: Observation) -> list[Call]:
    return calls(analyze(observed))


def recorded(observed: Observation) -> Observation:
    """Return the cluster once the annotations of its plan are on the resource."""
    return with_annotations(observed, analyze(observed).annotations)


def condition(observed: Observation, type_: str) -> Condition | None:
    """Return the planned condition of this type."""
    return next((found for found in analyze(observed).conditions if found.type == type_), None)


def waits_for(observed: Observation) -> str:
    """Return the reason for which the plan waits."""
    plan = analyze(observed)
    assert calls(plan) == []
    return plan.reasons[0].code if plan.reasons else ""


__all__ = ["ClusterState", "Environment"]


def with_annotations(observed, changes):
    """Record annotations on the resource. None removes one."""
    merged = {**observed.meta.annotations, **changes}
    return model.with_annotations(observed, {name: text for name, text in merged.items() if text is not None})
