"""Observe the StatefulSets of a server, with their pods."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import cast

from common.features.backups.schedules.observe import pod_start_error
from common.kube.objects import HIBERNATED_REPLICAS
from common.sdk import (
    POD,
    STATEFUL_SET,
    JsonDict,
    Key,
    Pod,
    StatefulSet,
    World,
)
from common.text import epoch
from common.workload.names import KIND
from common.workload.payload import decode_spec
from prom_operator.config.prometheus.retention import retention_flags
from prom_operator.config.references import ReferenceKind, reloader_variables
from prom_operator.server import names
from prom_operator.server.observation import ADOPTION_ANNOTATION, INPUT_HASH, pod_version
from prom_operator.server.observe_views import PodView, find_referenced
from prom_operator.server.reloads.pod_inputs import mounted_objects
from prom_operator.server.workload.observation import AdoptedTemplate, Shard, ShardPod

START_TIMEOUT_SECONDS = 1800.0
"""Twice what the default startup probe of Prometheus allows."""
PENDING_TIMEOUT_SECONDS = 600.0
"""The status of a pod does not say that a volume cannot be mounted."""
SCHEDULING_SECONDS = 120.0
"""A new pod is unschedulable until its volume is provisioned or a node is added."""
STOP_MARGIN_SECONDS = 60.0


def observe_shards(key: Key, world: World) -> Iterator[Shard]:
    """Yield the StatefulSets of a resource."""
    own: list[StatefulSet] = world.owned(key, STATEFUL_SET)
    pods: dict[str, list[PodView]] = defaultdict(list)
    for pod in world.owned(key, POD):
        if (controller := pod.metadata.controller) is not None:
            pods[controller.uid].append(pod)
    for item in own:
        number = item.metadata.labels.get(names.SHARD, "0")
        if not number.isdecimal():
            continue
        spec = decode_spec(item, JsonDict)
        status = item.status
        annotations_ = item.metadata.annotations
        template = spec.get("template") or {}
        labels = template.get("metadata", {}).get("labels") or {}
        adopted = _adopted_template(annotations_, template)
        partition = annotations_.get(names.PAUSED_ROLLOUT, "")
        own_pods = pods[item.metadata.uid]
        missing = _missing_mounts(template, own_pods, world)
        claims = tuple(spec.get("volumeClaimTemplates") or ())
        yield Shard(
            number=int(number),
            name=item.metadata.name,
            uid=item.metadata.uid,
            resource_version=item.metadata.resource_version,
            deleting=item.metadata.deletion_timestamp is not None,
            desired=spec.get("replicas", 1),
            replicas=status.replicas,
            updated=status.updated_replicas,
            available=status.available_replicas,
            previous=status.current_replicas if status.current_revision != status.update_revision else 0,
            pods=tuple(_shard_pods(own_pods, claims, status.update_revision, world.now, unmountable=bool(missing))),
            generation_observed=status.observed_generation >= item.metadata.generation,
            claim_templates=claims,
            service_name=spec.get("serviceName", ""),
            pod_management=spec.get("podManagementPolicy", ""),
            version=annotations_.get(names.VERSION_ANNOTATION, "") if adopted is None else pod_version(labels),
            template_digest=annotations_.get(names.TEMPLATE_ANNOTATION, "") if adopted is None else "",
            pvc_digest=annotations_.get(names.PVC_ANNOTATION, "") if adopted is None else "",
            adoption=adopted,
            update_strategy=spec.get("updateStrategy") or {},
            partition_before_pause=int(partition) if partition.isdecimal() else None,
            deletes_pvcs=(spec.get("persistentVolumeClaimRetentionPolicy") or {}).get("whenDeleted") == "Delete",
            corrected_digest=annotations_.get(names.CORRECTED_ANNOTATION, ""),
            retained=annotations_.get(names.RETAINED_ANNOTATION, ""),
            has_zone="TOPOLOGY_ZONE" in reloader_variables((template.get("spec") or {}).get("containers") or ()),
            mounts=mounted_objects(template),
            resumed_replicas=item.resumed_replicas if HIBERNATED_REPLICAS in annotations_ else None,
            retention_flags=retention_flags(template),
            template=template,
            revision=status.update_revision,
            missing_mounts=missing,
            unfinished=status.current_revision not in ("", status.update_revision),
        )


def _adopted_template(annotations: Mapping[str, str], template: JsonDict) -> AdoptedTemplate | None:
    """Return None if the template is ours. Its labels decide, because StatefulSet annotations survive a takeover."""
    input_hash = annotations.get(INPUT_HASH)
    if input_hash is None or KIND in (template.get("metadata", {}).get("labels") or {}):
        return None
    recorded, _, valid_for = annotations.get(ADOPTION_ANNOTATION, "").partition(" ")
    return AdoptedTemplate(input_hash, valid_for if recorded == input_hash else "", mounted_objects(template))


def _missing_mounts(template: JsonDict, pods: Iterable[Pod], world: World) -> frozenset[tuple[str, str]]:
    pending = next((pod for pod in pods if pod.status.phase == "Pending"), None)
    if pending is None or world.offline:
        return frozenset()
    return frozenset(
        (kind, name)
        for kind, name in mounted_objects(template, only_required=True)
        if find_referenced(cast("ReferenceKind", kind), pending.metadata.namespace, name, world) is None
    )


def _is_unreachable(pod: Pod) -> bool:
    """If a node stops responding, Kubernetes changes only the Ready condition of its pods."""
    return pod.condition("Ready", "False") is not None and pod.condition("ContainersReady", "True") is not None


def _shard_pods(
    pods: Iterable[PodView], claims: Sequence[JsonDict], revision: str, now: float, *, unmountable: bool
) -> Iterator[ShardPod]:
    for pod in pods:
        meta = pod.metadata
        if (ordinal := meta.name.rpartition("-")[2]).isdecimal():
            age = now - (epoch(meta.creation_timestamp) or now)
            stuck = pod.status.phase == "Pending" and (unmountable or age > PENDING_TIMEOUT_SECONDS)
            new = now < epoch(meta.creation_timestamp) + SCHEDULING_SECONDS
            scheduling = new and pod.condition("PodScheduled", "False") is not None
            failing = stuck or (bool(pod_start_error([pod])) and not scheduling)
            terminating = meta.deletion_timestamp is not None
            stopping = terminating and now < epoch(meta.deletion_timestamp) + STOP_MARGIN_SECONDS
            yield ShardPod(
                ordinal=int(ordinal),
                uid=meta.uid,
                resource_version=meta.resource_version,
                ready=pod.ready,
                terminating=terminating,
                outdated=bool(revision) and pod.revision != revision,
                failing=failing,
                starting=not (pod.ready or failing or terminating) and age < START_TIMEOUT_SECONDS,
                stopping=stopping,
                node_lost=_is_unreachable(pod) or (terminating and not stopping),
                version=pod_version(meta.labels),
                lacks_pvc=any(f"{claim['metadata']['name']}-{meta.name}" not in pod.pvcs for claim in claims),
            )
