"""Observe the StatefulSets of a server, with their pods."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import cast

from msgspec.structs import asdict, replace

from common.sdk import (
    POD,
    STATEFUL_SET,
    JsonDict,
    Key,
    Pod,
    StatefulSet,
    World,
)
from common.sdk.kube import HIBERNATED_REPLICAS
from common.sdk.workload import KIND_LABEL, decode_spec, observe_pod, parse_refresh
from prom_operator.config.prometheus.retention import retention_flags
from prom_operator.config.references import ReferenceKind, reloader_variables
from prom_operator.server import names
from prom_operator.server.comparison.observation import parse_record
from prom_operator.server.observation import ADOPTION_ANNOTATION, INPUT_HASH, pod_version
from prom_operator.server.observe_views import PodView, find_referenced
from prom_operator.server.reloads.pod_inputs import mounted_objects
from prom_operator.server.workload.observation import AdoptedTemplate, ServerPod, Shard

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
        observed_pods = (
            observe_server_pod(key, pod, world.now, claims, status.update_revision, unmountable=bool(missing))
            for pod in own_pods
        )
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
            pods=tuple(pod for pod in observed_pods if pod.ordinal >= 0),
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
            finished_revision=status.current_revision,
            comparison=parse_record(annotations_.get(names.COMPARISON_ANNOTATION, "")),
        )


def _adopted_template(annotations: Mapping[str, str], template: JsonDict) -> AdoptedTemplate | None:
    """Return None if the template is ours. Its labels decide, because StatefulSet annotations survive a takeover."""
    input_hash = annotations.get(INPUT_HASH)
    if input_hash is None or KIND_LABEL in (template.get("metadata", {}).get("labels") or {}):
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


def observe_server_pod(
    key: Key,
    found: PodView,
    now: float,
    claims: Sequence[JsonDict] = (),
    revision: str = "",
    *,
    unmountable: bool = False,
) -> ServerPod:
    """Describe a pod. The arguments with defaults describe the StatefulSet that controls it, if there is one."""
    pod = observe_pod(found, names.ALL_SERVERS[key.kind].container)
    age = now - (pod.created or now)
    stuck = found.status.phase == "Pending" and (unmountable or age > PENDING_TIMEOUT_SECONDS)
    scheduling = now < pod.created + SCHEDULING_SECONDS and found.condition("PodScheduled", "False") is not None
    failing = stuck or (bool(pod.failure_reason) and not scheduling)
    stopping = pod.terminating and now < pod.termination_deadline + STOP_MARGIN_SECONDS
    return ServerPod(
        **asdict(replace(pod, started=pod.started or found.status.phase == "Running")),
        outdated=bool(revision) and pod.revision != revision,
        failing=failing,
        starting=not (pod.ready or failing or pod.terminating) and age < START_TIMEOUT_SECONDS,
        stopping=stopping,
        node_lost=_is_unreachable(found) or (pod.terminating and not stopping),
        version=pod_version(found.metadata.labels),
        lacks_pvc=any(f"{claim['metadata']['name']}-{pod.name}" not in found.pvcs for claim in claims),
        last_refresh=parse_refresh(found.metadata.annotations.get(names.CONFIG_ANNOTATION, "")),
        reloader_image=next((item.image for item in found.spec.containers if item.name == "config-reloader"), ""),
    )
