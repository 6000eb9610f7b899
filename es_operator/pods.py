"""Pods and the workloads that make them, as rules see them."""

from __future__ import annotations

from typing import Any

import msgspec

from common.control.claim_protection import template_annotations
from common.control.condition import epoch
from common.kube import objects as kube
from common.workload import told
from es_operator.last_words import LONGEST, last_words
from es_operator.layout import GROUP_LABEL, TOLD
from es_operator.objects import (
    DEFAULTS_ANNOTATION,
    IMAGE_ANNOTATION,
    TEMPLATE_HASH,
    VERSION_ANNOTATION,
    WHEN_SCALED_DOWN,
)
from es_operator.observation import Pod, Workload
from es_operator.tls import terms
from es_operator.versions import tag_of, version_of

IN_TROUBLE = frozenset({
    "CrashLoopBackOff", "ImagePullBackOff", "ErrImagePull", "ErrImageNeverPull", "InvalidImageName",
    "CreateContainerConfigError", "CreateContainerError", "RunContainerError",
})  # fmt: skip
"""Reasons of a waiting container that do not pass by themselves."""
NEVER_RAN = ("StartError", "ContainerCannotRun")
CONTAINER, CONFIG_ANNOTATION = "elasticsearch", "triad.dev/config-hash"


class _Requests(msgspec.Struct):
    requests: dict[str, str] = msgspec.field(default_factory=dict)


class _ClaimSpec(msgspec.Struct, rename="camel"):
    storage_class_name: str | None = None
    resources: _Requests = msgspec.field(default_factory=_Requests)


class _ClaimTemplate(msgspec.Struct):
    spec: _ClaimSpec


class _TemplateMeta(msgspec.Struct):
    annotations: dict[str, str] = msgspec.field(default_factory=dict)


class _PodTemplate(msgspec.Struct):
    metadata: _TemplateMeta = msgspec.field(default_factory=_TemplateMeta)
    spec: kube.PodSpec = msgspec.field(default_factory=kube.PodSpec)


class _RetentionPolicy(msgspec.Struct, rename="camel"):
    when_scaled: str = "Retain"


class _StatefulSetSpec(msgspec.Struct, rename="camel"):
    replicas: int = 1
    persistent_volume_claim_retention_policy: _RetentionPolicy = msgspec.field(default_factory=_RetentionPolicy)
    volume_claim_templates: list[_ClaimTemplate] = msgspec.field(default_factory=list)
    template: _PodTemplate = msgspec.field(default_factory=_PodTemplate)


_SET_SPEC = msgspec.json.Decoder(_StatefulSetSpec)


def stateful_set(found: kube.StatefulSet) -> Workload:
    """What matters of a StatefulSet."""
    spec = _SET_SPEC.decode(found.spec) if isinstance(found.spec, msgspec.Raw) else _StatefulSetSpec()
    current = found.status.observed_generation >= found.metadata.generation
    claim = spec.volume_claim_templates[0].spec if spec.volume_claim_templates else _ClaimSpec()
    policy = spec.persistent_volume_claim_retention_policy.when_scaled
    return Workload(
        name=found.metadata.name,
        uid=found.metadata.uid,
        resource_version=found.metadata.resource_version,
        replicas=spec.replicas,
        update_revision=found.status.update_revision if current else "",
        storage_size=claim.resources.requests.get("storage", ""),
        storage_class=claim.storage_class_name,
        leaving=found.metadata.deletion_timestamp is not None,
        volumes_go=found.metadata.annotations.get(WHEN_SCALED_DOWN, policy) == "Delete",
        claim_annotations=template_annotations(found),
        parting=policy == "Delete",
        **_made_of(found.metadata, spec.template),
    )


def deployment(found: kube.Deployment) -> Workload:
    """What matters of a Deployment."""
    spec = _SET_SPEC.decode(found.spec) if isinstance(found.spec, msgspec.Raw) else _StatefulSetSpec()
    meta = found.metadata
    made_of = _made_of(meta, spec.template)
    return Workload(meta.name, meta.uid, meta.resource_version, spec.replicas, kind="Deployment", **made_of)


def _made_of(meta: kube.Meta, template: _PodTemplate) -> dict[str, Any]:
    """What a template says: version, image, settings and terms. Older operators left the version to the image's tag."""
    image = meta.annotations.get(IMAGE_ANNOTATION) or _image(template.spec)
    return {
        "version": version_of(meta.annotations.get(VERSION_ANNOTATION, "")) or version_of(tag_of(image)),
        "image": image,
        "config": template.metadata.annotations.get(CONFIG_ANNOTATION, ""),
        "terms": terms.read(meta.annotations, terms.ANNOTATION),
        "old_defaults": DEFAULTS_ANNOTATION not in template.metadata.annotations,
        "template_hash": meta.annotations.get(TEMPLATE_HASH, ""),
    }


def _image(spec: kube.PodSpec) -> str:
    return next((c.image for c in spec.containers if c.name == CONTAINER), "")


def pod_seen(found: kube.Pod) -> Pod:
    """What matters of a pod."""
    meta = found.metadata
    return Pod(
        name=meta.name,
        uid=meta.uid,
        group=meta.labels.get(GROUP_LABEL, ""),
        revision=found.revision,
        ready=found.ready,
        ip=found.status.pod_ip,
        started=_has_run(found),
        config=meta.annotations.get(CONFIG_ANNOTATION, ""),
        version=version_of(tag_of(_image(found.spec))),
        leaving=meta.deletion_timestamp is not None,
        ends=epoch(meta.deletion_timestamp or ""),
        machine=found.spec.node_name,
        trouble=_trouble(found),
        said="" if found.ready else _said(found),
        created=epoch(meta.creation_timestamp),
        ready_since=epoch(next((c.last_transition_time for c in found.status.conditions if c.type == "Ready"), "")),
        told=told.parse(meta.annotations.get(TOLD, "")),
        old_defaults=DEFAULTS_ANNOTATION not in meta.annotations,
    )


def _status(found: kube.Pod) -> kube.ContainerStatus | None:
    return next((s for s in found.status.container_statuses if s.name == CONTAINER), None)


def _said(found: kube.Pod) -> str:
    installer = next((s for s in found.status.init_container_statuses if s.name == "plugins"), None)
    return " ".join(_failure(installer).split())[: 2 * LONGEST] or last_words(_failure(_status(found)))


def _failure(status: kube.ContainerStatus | None) -> str:
    ended = (status.state.terminated or status.last_state.terminated) if status is not None else None
    return ended.message if ended is not None and ended.exit_code else ""


def _has_run(found: kube.Pod) -> bool:
    """Whether Elasticsearch ever started in it; a container that could not be made has an end, too.

    After a machine's restart nothing but the count may tell of it.
    """
    status = _status(found)
    if status is None:
        return False
    ended = status.state.terminated or status.last_state.terminated
    if ended is None:
        return status.state.running is not None or status.restart_count > 0
    return status.state.running is not None or ended.reason not in NEVER_RAN


def _trouble(found: kube.Pod) -> str:
    """Why a pod does not run, in one line."""
    for condition in found.status.conditions:
        if condition.type == "PodScheduled" and condition.status == "False":
            return f"{condition.reason}: {condition.message}"[:300]
    for status in (*found.status.init_container_statuses, *found.status.container_statuses):
        waiting = status.state.waiting
        if waiting is not None and waiting.reason in IN_TROUBLE:
            ended = status.last_state.terminated
            exit_code = f" (exit code {ended.exit_code})" if ended is not None and ended.exit_code else ""
            return f"{waiting.reason}{exit_code}: {waiting.message}"[:300]
    return f"the pod failed: {found.status.phase}" if found.status.phase == "Failed" else ""
