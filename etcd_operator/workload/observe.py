"""Converts the StatefulSet, pods and PVCs of a cluster to their observed form."""

from __future__ import annotations

import re
from collections.abc import Iterable

from msgspec.structs import asdict, replace

from common.sdk import JsonDict, JsonMapping, PersistentVolumeClaim, Pod, StatefulSet
from common.sdk.kube import HIBERNATED_REPLICAS
from common.sdk.resize import RESIZED
from common.sdk.resources import epoch
from common.sdk.volumes import observe_pvc as volume_claim
from common.sdk.volumes import template_annotations
from common.sdk.workload import decode_or_none, decode_spec, observe_pod
from etcd_operator.api.versions import parse_version
from etcd_operator.cluster.state import parse_count
from etcd_operator.membership.learner_observation import SERVING_LABEL, LearnerGuard, decode_guard, unguarded_digest
from etcd_operator.membership.observation import MemberPod, ObservedPvc, ObservedStatefulSet
from etcd_operator.restore.containers import cleanup_succeeded, is_held_up_by_restore, operator_container
from etcd_operator.restore.history import HISTORY_ANNOTATION, decode_history
from etcd_operator.standby.observation import FOLLOWER_CONTAINER
from etcd_operator.tls.objects import TRUST_ANNOTATION
from etcd_operator.tls.observation import PVC_PEER_TLS, TLS_ANNOTATION, decode_tls_config
from etcd_operator.workload.liveness import KEPT_PROBE_ANNOTATION, TOLERANT_PROBE_ANNOTATION
from etcd_operator.workload.names import (
    CONTAINER,
    DATA_VOLUME,
    IMAGE_ANNOTATION,
    PVC_SPEC_ANNOTATION,
    QUOTA_ANNOTATION,
    VERSION_ANNOTATION,
)
from etcd_operator.workload.observe_pods import (
    data_fault,
    is_stuck_terminating,
    last_start_found_no_data,
    lost_initial_data,
    pod_problem,
    required_minor,
    unready_seconds,
)

_ORDINAL = re.compile(r"0|[1-9]\d{0,3}")


def observe_stateful_set(found: StatefulSet | None) -> ObservedStatefulSet | None:
    """Describe the StatefulSet, or return None if it does not exist."""
    if found is None:
        return None
    spec = decode_spec(found, JsonDict)
    templates = spec.get("volumeClaimTemplates") or []
    pod = spec.get("template", {})
    containers = pod.get("spec", {}).get("containers") or ()
    restoring = operator_container(pod)
    annotations = found.metadata.annotations
    pod_annotations = pod.get("metadata", {}).get("annotations") or {}
    guard = decode_guard(pod_annotations)
    return ObservedStatefulSet(
        uid=found.metadata.uid,
        replicas=found.resumed_replicas if HIBERNATED_REPLICAS in annotations else spec.get("replicas", 1),
        version=parse_version(annotations.get(VERSION_ANNOTATION, "")),
        image=annotations.get(IMAGE_ANNOTATION, ""),
        restore_image=str(restoring.get("image", "")),
        restore_resources=restoring.get("resources") or {},
        restore_security=restoring.get("securityContext") or {},
        claim_spec=templates[0].get("spec") if templates else None,
        requested_claim_spec=decode_or_none(annotations.get(PVC_SPEC_ANNOTATION, ""), JsonDict),
        pvc_annotations=template_annotations(found),
        follows=_runs_follower(c["name"] for c in containers),
        follower_image=next((c.get("image", "") for c in containers if c["name"] == FOLLOWER_CONTAINER), ""),
        token=_cluster_token(containers),
        settled=_has_observed_template(found),
        service_name=spec.get("serviceName", ""),
        pod_management=spec.get("podManagementPolicy", ""),
        terminating=found.metadata.deletion_timestamp is not None,
        resource_version=found.metadata.resource_version,
        tls_config=decode_tls_config(annotations.get(TLS_ANNOTATION, "")),
        trust=pod_annotations.get(TRUST_ANNOTATION, ""),
        guard=guard,
        revision=found.status.update_revision,
        unguarded_digest="" if guard == LearnerGuard() else unguarded_digest(pod),
        tolerates_defragmentation=TOLERANT_PROBE_ANNOTATION in pod_annotations,
        kept_probe_digest=annotations.get(KEPT_PROBE_ANNOTATION, ""),
        default_quota=parse_count(annotations.get(QUOTA_ANNOTATION, "")) or 0,
    )


def _cluster_token(containers: Iterable[JsonMapping]) -> str:
    flags = (arg.partition("=") for c in containers if c["name"] == "etcd" for arg in c.get("args") or ())
    return next((value for flag, _, value in flags if flag == "--initial-cluster-token"), "")


def observe_member_pod(pod: Pod, stateful_set: ObservedStatefulSet | None, now: float) -> MemberPod:
    """Describe a member pod."""
    current = stateful_set if stateful_set is not None and stateful_set.settled else None
    predates_guard = stateful_set is not None and _predates_guard(pod, stateful_set)
    unready = unready_seconds(pod, now)
    is_current = current is None or pod.revision == current.revision or predates_guard
    needs_plain_template = current is not None and not current.restore_image and is_held_up_by_restore(pod, unready)
    return MemberPod(
        **asdict(replace(observe_pod(pod, CONTAINER), failure_reason=pod_problem(pod, now))),
        unready_seconds=unready,
        outdated=not is_current or needs_plain_template,
        guard=decode_guard(pod.metadata.annotations),
        predates_guard=predates_guard,
        tolerates_defragmentation=TOLERANT_PROBE_ANNOTATION in pod.metadata.annotations,
        serves_clients=pod.metadata.labels.get(SERVING_LABEL) == "true",
        overdue=is_stuck_terminating(pod, now),
        sign=data_fault(pod),
        found_no_data=last_start_found_no_data(pod),
        lost_initial_data=lost_initial_data(pod),
        cleanup_succeeded=cleanup_succeeded(pod),
        needs=required_minor(pod),
        trust=pod.metadata.annotations.get(TRUST_ANNOTATION, ""),
        follows=_runs_follower(container.name for container in pod.spec.containers),
        has_sidecars=_has_sidecars(pod),
    )


def _has_sidecars(pod: Pod) -> bool:
    """A native sidecar is an init container that keeps running."""
    init_states = (status.state for status in pod.status.init_container_statuses)
    return len(pod.spec.containers) > 1 or any(state.running is not None for state in init_states)


def _predates_guard(pod: Pod, stateful_set: ObservedStatefulSet) -> bool:
    """A resize gives such a pod the newest revision, but not the guard."""
    lacks_guard = stateful_set.guard is not None and decode_guard(pod.metadata.annotations) is None
    is_resized = RESIZED in pod.metadata.annotations and pod.revision == stateful_set.revision
    return pod.revision == stateful_set.kept_revision or (lacks_guard and is_resized)


def _runs_follower(containers: Iterable[str]) -> bool:
    """Whether these are the containers of a standby's pod. A webhook may have added some."""
    names = set(containers)
    return FOLLOWER_CONTAINER in names and CONTAINER not in names


def _has_observed_template(stateful_set: StatefulSet) -> bool:
    """Whether the controller has observed the current template, without which outdated pods cannot be identified."""
    status = stateful_set.status
    return status.observed_generation >= stateful_set.metadata.generation and bool(status.update_revision)


def observe_pvc(cluster: str, pvc: PersistentVolumeClaim) -> ObservedPvc:
    """Describe a member PVC."""
    pod = pvc.metadata.name.removeprefix(f"{DATA_VOLUME}-")
    return ObservedPvc(
        **asdict(volume_claim(pvc)),
        pod=pod,
        ordinal=pod_ordinal(cluster, pod),
        peers_by_tls=pvc.metadata.annotations.get(TLS_ANNOTATION) == PVC_PEER_TLS,
        default_quota=parse_count(pvc.metadata.annotations.get(QUOTA_ANNOTATION, "")) or 0,
        history=decode_history(pvc.metadata.annotations.get(HISTORY_ANNOTATION, "")),
        created_at=epoch(pvc.metadata.creation_timestamp),
    )


def pod_ordinal(cluster: str, pod: str) -> int:
    """Return the ordinal of a member pod, or -1 for any other name."""
    name, _, number = pod.rpartition("-")
    ours = name == cluster and _ORDINAL.fullmatch(number) is not None
    return int(number) if ours else -1
