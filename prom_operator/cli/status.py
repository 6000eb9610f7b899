"""What `triad status` shows about a Prometheus, agent, Alertmanager or ThanosRuler."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

from common.sdk import ClusterKind
from common.sdk.cli import Cluster, Facts, Summary, known_facts, value
from prom_operator.cli import APPLICATION

if TYPE_CHECKING:
    from common.sdk.cli import Api, Object

ADVISORY_REASONS = frozenset({"NotActedOn", "StorageClassStays"})
BACKUP_KINDS = frozenset({"Prometheus"})
RUN_KINDS = (
    ClusterKind(APPLICATION.snapshot, ("promsnap", "prometheussnapshot", "snapshot")),
    ClusterKind(APPLICATION.restore, ("promrestore", "prometheusrestore", "restore")),
)


def summary(cluster: Cluster) -> Summary:
    """These kinds have no version in their status, and that of the spec may have been rejected."""
    spec = cluster.spec
    replicas = spec["replicas"] if isinstance(spec.get("replicas"), int) else 1
    desired = replicas * (value(spec, int, "shards") or 1)
    return Summary(value(cluster.object, int, "status", "availableReplicas"), desired, "")


def facts(cluster: Cluster, pods: Sequence[Object]) -> Facts:
    """Read the shard and version of each pod from its labels."""
    members = {}
    for pod in pods:
        labels = pod["metadata"]["labels"]
        shard = labels.get("operator.prometheus.io/shard")
        members[pod["metadata"]["name"]] = known_facts(
            {"role": shard and f"shard {shard}", "version": labels.get("app.kubernetes.io/version")}
        )
    return Facts({}, members)


def live_facts(api: Api, cluster: Cluster, running: Sequence[Object]) -> Facts:
    """Read the expiry of the web certificate, and the size of each TSDB."""
    from common.sdk.cli import read_endpoint, scrape
    from prom_operator.server.full_disks.observation import DATA_METRICS

    endpoint = read_endpoint(api, cluster)
    has_tsdb = cluster.kind.resource.kind in ("Prometheus", "ThanosRuler")
    sizes = scrape(api, running, endpoint, DATA_METRICS) if has_tsdb else {}
    members = {pod: _member(samples) for pod, samples in sizes.items()}
    return Facts({"certificatesExpire": _expiry(endpoint.server_certificate)}, members)


def _member(sizes: dict[str, float]) -> dict[str, object]:
    return {"dataBytes": int(sum(sizes.values()))} if sizes else {}


def _expiry(certificate: bytes) -> str:
    from cryptography import x509

    try:
        return x509.load_pem_x509_certificate(certificate).not_valid_after_utc.strftime("%Y-%m-%dT%H:%M:%SZ")
    except ValueError:
        return ""
