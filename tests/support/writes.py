"""Write requests as the API server counts them."""

from __future__ import annotations

import re
from collections import Counter

from deploy.install.cluster import Cluster

WRITES = frozenset({"POST", "PUT", "PATCH", "APPLY", "DELETE", "DELETECOLLECTION"})
# These writes occur on any idle cluster: Lease renewals, reviews (POST requests that change nothing), node heartbeats,
# and the kubelet's token renewals.
IGNORED_RESOURCES = frozenset({"leases", "tokenreviews", "subjectaccessreviews", "nodes", "serviceaccounts"})
_LABEL = re.compile(r'(\w+)="([^"]*)"')


def parse_write_counts(metrics: str, *, dry_runs: bool = True) -> Counter[tuple[str, str]]:
    """Parse the API server's /metrics text into write counts by verb and resource."""
    writes: Counter[tuple[str, str]] = Counter()
    for line in metrics.splitlines():
        if not line.startswith("apiserver_request_total{"):
            continue
        labels, _, value = line.rpartition(" ")
        found = dict(_LABEL.findall(labels))
        if found.get("dry_run") and not dry_runs:
            continue
        if found["verb"] in WRITES and found["resource"] not in IGNORED_RESOURCES:
            writes[found["verb"], found["resource"]] += int(float(value))
    return writes


def write_requests(cluster: Cluster, *, dry_runs: bool = True) -> Counter[tuple[str, str]]:
    """Return the write counts since the API server started."""
    return parse_write_counts(cluster.request("GET", "/metrics").decode(), dry_runs=dry_runs)
