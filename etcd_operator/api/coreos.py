"""Pod policy and status conversion shared by the two legacy cluster kinds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from msgspec import Struct

from common.control.plan import Refused
from etcd_operator.api.v1_security import TLS


class LegacyPodPolicy(Struct, frozen=True, kw_only=True):
    """The pod policy of either legacy kind."""

    labels: Mapping[str, str]
    annotations: Mapping[str, str] = {}
    node_selector: Mapping[str, str]
    affinity: Mapping[str, Any] | None = None
    anti_affinity: bool
    tolerations: Sequence[Mapping[str, Any]]
    env: Sequence[Mapping[str, Any]]
    security_context: Mapping[str, Any] | None = None


NO_TLS = TLS(mode="Off")
"""The legacy kinds default to plaintext."""


def static_tls(peer: str | None, server: str | None, operator: str | None) -> TLS:
    """Return the TLS settings for user-provided certificates. As in coreos/etcd-operator, clients need one too."""
    if not (peer or server):
        return NO_TLS
    return TLS(mode="Secrets", peer_secret=peer, server_secret=server, client_secret=operator)


def pod_template(pod: LegacyPodPolicy, cluster: str) -> dict[str, Any]:
    """Convert a pod policy to a pod template. Raises Refused if it sets a reserved label."""
    reserved = [label for label in pod.labels if label == "app" or label.startswith("etcd_")]
    if reserved:
        raise Refused("ReservedLabel", f"spec.pod.labels: {reserved[0]} is reserved for the operator. Remove it")
    spec: dict[str, Any] = {}
    if pod.node_selector:
        spec["nodeSelector"] = dict(pod.node_selector)
    affinity = dict(pod.affinity or {})
    if pod.anti_affinity:
        affinity["podAntiAffinity"] = _anti_affinity(cluster)
    if affinity:
        spec["affinity"] = affinity
    if pod.tolerations:
        spec["tolerations"] = list(pod.tolerations)
    if pod.env:
        spec["containers"] = [{"name": "etcd", "env": list(pod.env)}]
    if pod.security_context:
        spec["securityContext"] = dict(pod.security_context)
    metadata = {k: dict(v) for k, v in (("labels", pod.labels), ("annotations", pod.annotations)) if v}
    return {k: v for k, v in (("metadata", metadata), ("spec", spec)) if v}


def _anti_affinity(cluster: str) -> dict[str, Any]:
    """Return the rule for `antiAffinity: true`: at most one member per node."""
    term = {"labelSelector": {"matchLabels": {"etcd_cluster": cluster}}, "topologyKey": "kubernetes.io/hostname"}
    return {"requiredDuringSchedulingIgnoredDuringExecution": [term]}


def shared_status(status: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a v1 status to the fields that both legacy kinds have. An already converted status is unchanged."""
    members = status.get("members")
    phase = status.get("phase", "")
    shaped = {k: v for k, v in status.items() if k in _SHARED_STATUS_FIELDS}
    shaped["reason"] = _failure_reason(status)
    unreported = "Failed" if shaped["reason"] else "Creating"
    shaped["phase"] = {"Pending": "Creating", "Paused": "Running", "": unreported}.get(phase, phase)
    if isinstance(members, list):
        shaped["controlPaused"] = phase == "Paused"
        shaped["members"] = {
            "ready": [m["name"] for m in members if m["role"] != "Unreachable"],
            "unready": [m["name"] for m in members if m["role"] == "Unreachable"],
        }
        shaped["size"] = len(members)
    return shaped


_SHARED_STATUS_FIELDS = frozenset(
    {
        "controlPaused",
        "members",
        "size",
        "currentVersion",
        "targetVersion",
        "observedGeneration",
        "conditions",
        "snapshots",
        "lastSnapshotTime",
    }
)


def _failure_reason(status: Mapping[str, Any]) -> str:
    """Return the message of a failure that requires manual action, or an empty string."""
    for condition in status.get("conditions", ()):
        wrong = "False" if condition["type"] == "Accepted" else "True"
        if condition["type"] in {"Accepted", "QuorumLost", "DataLost"} and condition["status"] == wrong:
            return str(condition["message"])
    return ""
