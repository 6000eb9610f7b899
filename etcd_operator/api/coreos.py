"""Pod policy and status conversion shared by the two legacy cluster kinds."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from msgspec import Struct

from common.sdk import Column, CustomResource, JsonDict, JsonMapping, LegacyAPI, Refused
from common.sdk.resources import AGE_COLUMN
from etcd_operator.api.v1_security import TLS


class LegacyPodPolicy(Struct, frozen=True, kw_only=True):
    """The pod policy of either legacy kind."""

    labels: Mapping[str, str]
    annotations: Mapping[str, str] = {}
    node_selector: Mapping[str, str]
    affinity: Mapping[str, object] | None = None
    anti_affinity: bool
    tolerations: Sequence[Mapping[str, object]]
    env: Sequence[Mapping[str, object]]
    security_context: Mapping[str, object] | None = None
    automount_token: bool | None = None


CLUSTER_API = LegacyAPI(without_rollout=frozenset({"size", "paused", "backup", "restore"}))
CLUSTER_COLUMNS = (
    Column("Size", ".spec.size", "integer"),
    Column("Version", ".status.currentVersion"),
    Column("Phase", ".status.phase"),
    Column("Available", '.status.conditions[?(@.type=="Available")].status'),
    AGE_COLUMN,
)
NO_TLS = TLS(mode="Off")
"""The legacy kinds default to plaintext."""


def static_tls(peer: str | None, server: str | None, operator: str | None) -> TLS:
    """Return the TLS settings for user-provided certificates. As in coreos/etcd-operator, clients need one too."""
    if not (peer or server):
        return NO_TLS
    return TLS(mode="Secrets", peer_secret=peer, server_secret=server, client_secret=operator)


def ignored_tls_fields(server: str | None, operator: str | None) -> dict[str, bool]:
    """Return the TLS fields that may have no effect, and whether that is so."""
    return {"spec.TLS.static.operatorSecret (it requires member.serverSecret)": bool(operator and not server)}


def ignored_fields(resource: CustomResource, candidates: Mapping[str, object]) -> tuple[str, ...]:
    """Return the candidates whose value is set, and the keys that match no field."""
    return (*(path for path, value in candidates.items() if value), *resource.ignored_keys)


def is_reserved_label(label: str) -> bool:
    """Whether coreos/etcd-operator kept this label for its selectors."""
    return label == "app" or label.startswith("etcd_")


def pod_template(pod: LegacyPodPolicy, cluster: str, *, corrections_deferred: bool = False) -> JsonDict:
    """Convert a pod policy to a pod template. Raises Refused if it sets a reserved label."""
    reserved = [label for label in pod.labels if is_reserved_label(label)]
    if reserved:
        raise Refused.at("ReservedLabel", "spec.pod.labels", f"{reserved[0]} is reserved for the operator. Remove it")
    spec: JsonDict = {}
    if pod.node_selector:
        spec["nodeSelector"] = dict(pod.node_selector)
    affinity = dict(pod.affinity or {})
    if pod.anti_affinity and (pod.affinity is None or corrections_deferred):
        affinity["podAntiAffinity"] = _anti_affinity(cluster)
    if affinity:
        spec["affinity"] = affinity
    if pod.tolerations:
        spec["tolerations"] = list(pod.tolerations)
    if pod.automount_token is not None and not corrections_deferred:
        spec["automountServiceAccountToken"] = pod.automount_token
    container: dict[str, object] = {"env": list(pod.env)} if pod.env else {}
    if pod.security_context:
        spec["securityContext"] = _security_context(pod.security_context, deferred=corrections_deferred)
        if "$patch" in spec["securityContext"]:
            # Without this capability, root cannot open the files that another user left on the volume.
            container["securityContext"] = {"capabilities": {"add": ["DAC_OVERRIDE"]}}
    if container:
        spec["containers"] = [{"name": "etcd", **container}]
    metadata = {k: dict(v) for k, v in (("labels", pod.labels), ("annotations", pod.annotations)) if v}
    return {k: v for k, v in (("metadata", metadata), ("spec", spec)) if v}


def _security_context(given: Mapping[str, object], *, deferred: bool) -> dict[str, object]:
    """Return the patch for the default securityContext. coreos/etcd-operator had no default.

    For root, the given one replaces ours. Any other user needs an fsGroup to write to a new volume, and runAsNonRoot
    and a seccomp profile to be admitted to a restricted namespace. Without a user, etcd would run as root unasked.
    """
    user = given.get("runAsUser")
    if user == 0 and not (deferred and given.get("runAsNonRoot") is False):  # otherwise, it could never start
        return {"$patch": "replace", **given}
    return dict(given) if user is None or deferred else {"runAsGroup": None, **given}


def _anti_affinity(cluster: str) -> dict[str, object]:
    """Return the rule for `antiAffinity: true`: at most one member per node."""
    term = {"labelSelector": {"matchLabels": {"etcd_cluster": cluster}}, "topologyKey": "kubernetes.io/hostname"}
    return {"requiredDuringSchedulingIgnoredDuringExecution": [term]}


def shared_status(status: JsonMapping) -> JsonDict:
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


def _failure_reason(status: JsonMapping) -> str:
    """Return the message of a failure that requires manual action, or an empty string."""
    for condition in status.get("conditions", ()):
        wrong = "False" if condition["type"] == "Accepted" else "True"
        if condition["type"] in {"Accepted", "QuorumLost", "DataLost"} and condition["status"] == wrong:
            return str(condition["message"])
    return ""
