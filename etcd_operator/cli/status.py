"""What `triad status` shows about an etcd cluster."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from common.sdk import ClusterKind, Resource
from common.sdk.cli import Cluster, Facts, Summary, known_facts, mappings, value
from etcd_operator.cli import APPLICATION

if TYPE_CHECKING:
    from common.sdk.cli import Api, Object

_LEGACY = ("etcd.database.coreos.com", "v1beta2")
ADVISORY_REASONS = frozenset({"EphemeralStorage", "EvenSize", "NotSupportedYet", "UnknownVersion"})
BACKUP_KINDS = frozenset({"EtcdCluster", "Cluster"})
RUN_KINDS = (
    ClusterKind(APPLICATION.snapshot, ("etcdsnapshot", "snapshot")),
    ClusterKind(APPLICATION.restore, ("etcdrestore", "restore")),
    ClusterKind(Resource(*_LEGACY, "EtcdBackup", "etcdbackups"), ("etcdbackup", "snapshot")),
    ClusterKind(Resource(*_LEGACY, "EtcdRestore", "etcdrestores"), ("etcdrestore-v1beta2", "etcdrestore", "restore")),
)


def summary(cluster: Cluster) -> Summary:
    """The legacy kinds list the names of the ready members instead of counting them."""
    status = cluster.object.get("status")
    ready = value(status, int, "readyMembers") or len(value(status, list, "members", "ready"))
    return Summary(ready, value(cluster.spec, int, "size"), value(status, str, "currentVersion"))


def facts(cluster: Cluster, pods: Sequence[Object]) -> Facts:
    """Read the members as the operator last saw them."""
    status = cluster.object.get("status")
    members = {
        value(member, str, "name"): known_facts(
            {
                "role": value(member, str, "role").lower(),
                "version": value(member, str, "version"),
                "dataBytes": value(member, int, "dbSize") or None,
            }
        )
        for member in mappings(status, "members")
    }
    members |= {str(name): {"role": "unreachable"} for name in value(status, list, "members", "unready")}
    alarms = list(map(str, value(status, list, "alarms")))
    details = {
        "alarms": alarms,
        "targetVersion": value(status, str, "targetVersion"),
        "continuousBackup": list(mappings(status, "continuousBackup")),
    }
    return Facts(
        {**_leader(members), **details, **known_facts({"standby": value(status, dict, "standby") or None})}, members
    )


def live_facts(api: Api, cluster: Cluster, running: Sequence[Object]) -> Facts:
    """Read roles and sizes from the metrics port, for the legacy kinds, whose status has neither."""
    ports = (port for c in mappings(running[0], "spec", "containers") for port in mappings(c, "ports"))
    port = next((port["containerPort"] for port in ports if port.get("name") == "metrics"), None)
    if cluster.kind == APPLICATION.clusters[0] or port is None:
        return Facts()
    from common.sdk.cli import Endpoint, scrape

    names = ("etcd_server_is_leader", "etcd_server_is_learner", "etcd_mvcc_db_total_size_in_bytes")
    scraped = scrape(api, running, Endpoint(port=port, example=""), names)
    members = {pod: _member(samples) for pod, samples in scraped.items()}
    return Facts(_leader(members), members)


def _member(samples: dict[str, float]) -> dict[str, object]:
    role = next((role for role in ("leader", "learner") if samples.get(f"etcd_server_is_{role}")), "follower")
    return known_facts({"role": role, "dataBytes": int(samples.get("etcd_mvcc_db_total_size_in_bytes", 0)) or None})


def _leader(members: dict[str, dict[str, object]]) -> dict[str, object]:
    return known_facts({"leader": next((name for name, m in members.items() if m.get("role") == "leader"), "")})
