"""The invariants that are checked against etcd and the API server after the storm, besides the clients' checks."""

from __future__ import annotations

import time
from dataclasses import dataclass

from tests.chaos.target import Target

IDLE_SECONDS = 35.0  # longer than the requeue interval of a healthy cluster
IDLE_ATTEMPTS = 3  # the first reconciles after the storm still update the status, such as the database size
WRITTEN = (
    ("v1", "ConfigMap"), ("v1", "Service"), ("apps/v1", "StatefulSet"), ("policy/v1", "PodDisruptionBudget"),
)  # fmt: skip


@dataclass(frozen=True)
class Identity:
    """The cluster and member IDs, recorded before the storm for comparison."""

    cluster: str
    members: dict[str, str]


def identity(target: Target) -> Identity:
    """Read the current IDs from etcd."""
    status = next(s for p in target.pods() if (s := target.query(p, "/v3/maintenance/status")))
    return Identity(str(status["header"]["cluster_id"]), target.member_ids())


def check_invariants(target: Target, before: Identity) -> dict[str, str]:
    """Return "held" or a description of the violation for each invariant."""
    return {
        "the cluster was never formed anew": _same_cluster(target, before),
        "only members that lost their volume were replaced": _replaced(target, before),
        "all members hold the same data": _same_data(target),
        "no alarm is raised": _alarms(target),
        "nothing is left over": _leftovers(target),
        "nothing is written when all is settled": _idle(target),
    }


def _result(wrong: str) -> str:
    return wrong or "held"


def _same_cluster(target: Target, before: Identity) -> str:
    now = identity(target).cluster
    return _result("" if now == before.cluster else f"the cluster ID changed from {before.cluster} to {now}")


def _replaced(target: Target, before: Identity) -> str:
    now = target.member_ids()
    replaced = {name for name, id_ in before.members.items() if now.get(name) != id_}
    without_reason = sorted(replaced - target.volumes_lost)
    return _result(f"{', '.join(without_reason)} were replaced" if without_reason else "")


def _same_data(target: Target) -> str:
    pods = target.pods()
    revisions = [int((target.query(p, "/v3/maintenance/status") or {})["header"]["revision"]) for p in pods]
    body = {"revision": str(min(revisions))}
    hashes = {
        p["metadata"]["name"]: (response.get("hash"), response.get("compact_revision"))
        for p in pods
        if (response := target.query(p, "/v3/maintenance/hash", body))
    }
    same = len(hashes) == len(pods) and len(set(hashes.values())) == 1
    return _result("" if same else f"hashes at revision {body['revision']}: {hashes}")


def _alarms(target: Target) -> str:
    response = target.query(target.pods()[0], "/v3/maintenance/alarm", {"action": "GET"}) or {}
    return _result(", ".join(str(alarm) for alarm in response.get("alarms", [])))


def _leftovers(target: Target) -> str:
    """Check that the only pods and PVCs are those of the members."""
    etcd = target.etcd
    wanted = {f"{etcd.name}-{i}" for i in range(etcd.desired_pods(etcd.resource()["spec"]))}
    pods = {p["metadata"]["name"] for p in etcd.pods()}
    claims = target.cluster.list_("v1", "PersistentVolumeClaim", etcd.namespace, etcd.selector)
    of_claims = {c["metadata"]["name"].removeprefix("data-") for c in claims}
    found = sorted((pods ^ wanted) | (of_claims ^ wanted))
    return _result(f"pods {sorted(pods)}, PVCs of {sorted(of_claims)}" if found else "")


def _idle(target: Target) -> str:
    written: list[str] = []
    for _ in range(IDLE_ATTEMPTS):
        before = _versions(target)
        time.sleep(IDLE_SECONDS)
        written = sorted(name for name, version in _versions(target).items() if before.get(name) != version)
        if not written:
            break
    return _result(f"written repeatedly: {', '.join(written)}" if written else "")


def _versions(target: Target) -> dict[str, str]:
    """Return the resourceVersions of the custom resource and of the objects that the operator writes for it."""
    etcd = target.etcd
    versions = {etcd.kind: etcd.resource()["metadata"]["resourceVersion"]}
    for api_version, kind in WRITTEN:
        for found in target.cluster.list_(api_version, kind, etcd.namespace, etcd.selector):
            versions[f"{kind}/{found['metadata']['name']}"] = found["metadata"]["resourceVersion"]
    return versions
