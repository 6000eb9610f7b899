"""What `triad status` shows about an Elasticsearch or OpenSearch cluster."""

from __future__ import annotations

import json
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import TYPE_CHECKING

from common.sdk import ClusterKind
from common.sdk.cli import Cluster, CommandError, Facts, Summary, known_facts, mappings, value
from common.sdk.resources import label_keys
from es_operator.cli import APPLICATION

if TYPE_CHECKING:
    from common.sdk.cli import Api, Object

ADVISORY_REASONS = frozenset(
    {"NoMemoryLimit", "NotActedOn", "OlderThanTested", "TooFewMasters", "TurnedOff", "VersionWithout"}
)
BACKUP_KINDS = frozenset({"ElasticsearchCluster"})
RUN_KINDS = (
    ClusterKind(APPLICATION.snapshot, ("essnap", "elasticsearchsnapshot", "snapshot")),
    ClusterKind(APPLICATION.restore, ("esrestore", "elasticsearchrestore", "restore")),
)
_QUERIES = (
    "/_cluster/health",
    "/_cat/nodes?format=json&h=name,master,node.role,version",
    "/_cat/allocation?format=json&bytes=b&h=node,shards,disk.indices,disk.percent",
)


def summary(cluster: Cluster) -> Summary:
    """The status has the counts as text, such as `2/3`. That of the legacy kind has no version."""
    ready, _, desired = value(cluster.object, str, "status", "ready").partition("/")
    in_spec = sum(value(node_set, int, "count") for node_set in mappings(cluster.spec, "nodeSets"))
    version = value(cluster.object, str, "status", "version")
    if version and cluster.spec.get("distribution") == "opensearch":
        version = f"OpenSearch {version}"
    return Summary(_number(ready) or 0, _number(desired) or in_spec, version)


def facts(cluster: Cluster, pods: Sequence[Object]) -> Facts:
    """Read the health and the nodes that wait for a change. The labels tell only which nodes can be master."""
    eligible = (pod for pod in pods if pod["metadata"]["labels"].get(label_keys.MASTER_ELIGIBLE) == "true")
    members: dict[str, dict[str, object]] = {pod["metadata"]["name"]: {"role": "master-eligible"} for pod in eligible}
    for node in mappings(cluster.object, "status", "pendingNodes"):
        change = value(node, str, "change")
        rule = value(node, str, "heldBy")
        members.setdefault(value(node, str, "name"), {})["pending"] = f"{change} ({rule})" if rule else change
    return Facts({"health": value(cluster.object, str, "status", "health")}, members)


def live_facts(api: Api, cluster: Cluster, running: Sequence[Object]) -> Facts:
    """Ask one node for the master, the shards and the disks, which change too often for a status."""
    from common.sdk.cli import choose_pod, get_from_pod, read_endpoint

    endpoint = read_endpoint(api, cluster)
    pod = choose_pod(api, cluster, endpoint)
    with ThreadPoolExecutor() as pool:
        bodies = list(pool.map(lambda path: get_from_pod(api, cluster.namespace, pod, endpoint, path), _QUERIES))
    try:
        return read_answers(*map(json.loads, bodies))
    except ValueError:
        raise CommandError(f"Pod {pod} does not answer with JSON") from None


def read_answers(health: object, nodes: object, allocation: object) -> Facts:
    """Read the responses to the three queries. The cat APIs return numbers as text."""
    members: dict[str, dict[str, object]] = {}
    counts = {
        name: value(health, int, f"{name}_shards") for name in ("active", "relocating", "initializing", "unassigned")
    }
    found = {"health": value(health, str, "status"), "shards": counts}
    for node in mappings(nodes):
        name = value(node, str, "name")
        letters = set(value(node, str, "node.role"))
        master = "master" if node.get("master") == "*" else "master-eligible" if "m" in letters else ""
        roles = (master, "data" if letters & set("cdfhsw") else "", "ingest" if "i" in letters else "")
        members[name] = {
            "role": ",".join(filter(None, roles)) or "coordinating",
            "version": value(node, str, "version"),
        }
        if master == "master":
            found["master"] = name
    for row in mappings(allocation):
        columns = {"shards": "shards", "dataBytes": "disk.indices", "diskPercent": "disk.percent"}
        numbers = {fact: _number(value(row, str, column)) for fact, column in columns.items()}
        members.get(value(row, str, "node"), {}).update(known_facts(numbers))
    return Facts(found, members)


def _number(text: str) -> int | None:
    return int(text) if text.isdecimal() and len(text) < 20 else None
