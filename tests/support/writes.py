"""Write requests as the API server counts them."""

from __future__ import annotations

from collections import Counter

from common.limits.metrics import parse_samples
from deploy.install.cluster import Cluster

WRITES = frozenset({"POST", "PUT", "PATCH", "APPLY", "DELETE", "DELETECOLLECTION"})
# These writes occur on any idle cluster: Lease renewals, reviews (POST requests that change nothing), node heartbeats,
# and the kubelet's token renewals.
IGNORED_RESOURCES = frozenset({"leases", "tokenreviews", "subjectaccessreviews", "nodes", "serviceaccounts"})


def parse_write_counts(page: bytes, *, dry_runs: bool = True) -> Counter[tuple[str, str]]:
    """Parse the API server's /metrics text into write counts by verb and resource."""
    writes: Counter[tuple[str, str]] = Counter()
    for sample in parse_samples(page, ["apiserver_request_total"], limit=None):
        labels = sample.labels
        if labels.get("dry_run") and not dry_runs:
            continue
        if labels["verb"] in WRITES and labels["resource"] not in IGNORED_RESOURCES:
            writes[labels["verb"], labels["resource"]] += int(sample.value)
    return writes


def write_requests(cluster: Cluster, *, dry_runs: bool = True) -> Counter[tuple[str, str]]:
    """Return the write counts since the API server started."""
    return parse_write_counts(cluster.request("GET", "/metrics"), dry_runs=dry_runs)
