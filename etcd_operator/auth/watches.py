"""Members that may still serve a watch of a client whose access was revoked.

etcd checks permissions only when a watch starts, has no call that ends one, and does not say whose a watch is
(v3rpc/watch.go, 3.4 to 3.7). Only a restart of the member ends it.
"""

from __future__ import annotations

from collections.abc import Collection

from msgspec.structs import replace

from etcd_operator.cluster.observation import Observation

MIN_MEMBERS_WITHOUT_OUTAGE = 3


def restarts_keep_quorum(observed: Observation) -> bool:
    """Whether the cluster is large enough to serve while a member restarts."""
    return min(observed.spec.size, observed.replicas) >= MIN_MEMBERS_WITHOUT_OUTAGE


def with_watch_restarts(observed: Observation, uids: Collection[str]) -> Observation:
    """Mark the pods with these UIDs as outdated, so that the next rollout replaces them."""
    if not restarts_keep_quorum(observed):
        return observed
    pods = (replace(pod, outdated=True, restarts_for_watches=True) if pod.uid in uids else pod for pod in observed.pods)
    return replace(observed, pods=tuple(pods))
