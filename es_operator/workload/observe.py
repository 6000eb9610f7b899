"""Converts pods, StatefulSets and Deployments into their observed form, including why a node exited."""

from __future__ import annotations

import re

import msgspec
from msgspec.structs import asdict, replace

from common.sdk import ContainerStatus, PodSpec, PVCSpec, RawObject, StatefulSet
from common.sdk import Pod as KubernetesPod
from common.sdk.control import WHEN_SCALED_DOWN_ANNOTATION
from common.sdk.kube import HIBERNATED_REPLICAS, Deployment
from common.sdk.resources import core_keys, epoch, es_keys
from common.sdk.volumes import created_for, template_annotations
from common.sdk.workload import TemplateMeta, WorkloadSpec, decode_spec, observe_pod, parse_refresh
from es_operator.api.distribution import DISTRIBUTIONS
from es_operator.api.versions import Version, image_tag, parse_version
from es_operator.cluster.environment import AuxiliaryObject
from es_operator.cluster.state import TLS_ANNOTATION, decode_tls_config, keystore_suffix
from es_operator.repositories.observation import ACCESS_ANNOTATION
from es_operator.workload.names import ADOPTED_ANNOTATION, CONTAINER, FILES_ANNOTATION, GROUP_LABEL, MASTER_LABEL
from es_operator.workload.objects import (
    DEFAULTS_ANNOTATION,
    IMAGE_ANNOTATION,
    TEMPLATE_HASH_ANNOTATION,
    VERSION_ANNOTATION,
)
from es_operator.workload.observation import Pod, Workload

CONFIG_ANNOTATION = es_keys.CONFIG_HASH
# The kubelet keeps the last 2048 bytes of the log. The cause is inside a stack trace, which from 8.0 on is part of a
# truncated JSON line.
_BOOTSTRAP_CHECK = re.compile(r"bootstrap check failure \[\d+\] of \[\d+\]: (.+?)(?=\\n|\n|\"|$)")
_EXCEPTION = re.compile(r'[\w.$]+(?:Exception|Error): (?!java\.|org\.)(.+?)(?=\\n|\\"|"[,}]|\n|$)')
_JSON_MESSAGE = re.compile(r'"error\.message":"((?:[^"\\]|\\.)+)"')
MAX_ERROR_LENGTH = 300  # short enough for a condition message


class _ClaimTemplate(msgspec.Struct):
    spec: PVCSpec
    metadata: TemplateMeta = TemplateMeta()


class _RetentionPolicy(msgspec.Struct, rename="camel"):
    when_scaled: str = "Retain"


class _StatefulSetSpec(WorkloadSpec, frozen=True):
    persistent_volume_claim_retention_policy: _RetentionPolicy = msgspec.field(default_factory=_RetentionPolicy)
    volume_claim_templates: list[_ClaimTemplate] = msgspec.field(default_factory=list)


class _Variable(msgspec.Struct, frozen=True):
    name: str = ""
    value: str = ""


class _Container(msgspec.Struct, frozen=True):
    name: str = ""
    command: tuple[str, ...] = ()
    args: tuple[str, ...] = ()
    env: tuple[_Variable, ...] = ()


class _StartupPod(msgspec.Struct, frozen=True, rename="camel"):
    init_containers: tuple[_Container, ...] = ()
    containers: tuple[_Container, ...] = ()


class _StartupTemplate(msgspec.Struct, frozen=True):
    spec: _StartupPod = _StartupPod()


class _StartupSpec(msgspec.Struct, frozen=True):
    """The arguments and variables of a workload's containers, which `WorkloadSpec` omits."""

    template: _StartupTemplate = _StartupTemplate()


def parse_stateful_set(found: StatefulSet) -> Workload:
    """Convert a StatefulSet."""
    spec = decode_spec(found, _StatefulSetSpec)
    current = found.status.observed_generation >= found.metadata.generation
    claim = spec.volume_claim_templates[0].spec if spec.volume_claim_templates else PVCSpec()
    policy = spec.persistent_volume_claim_retention_policy.when_scaled
    stopped = HIBERNATED_REPLICAS in found.metadata.annotations
    return replace(
        _workload(found, spec),
        replicas=found.resumed_replicas if stopped else spec.replicas,
        stopped=stopped,
        created_for=created_for(found.metadata),
        update_revision=found.status.update_revision if current else "",
        storage_size=claim.resources.requests.get("storage", ""),
        storage_class=claim.storage_class_name,
        terminating=found.metadata.deletion_timestamp is not None,
        deletes_drained_pvcs=found.metadata.annotations.get(WHEN_SCALED_DOWN_ANNOTATION, policy) == "Delete",
        claim_annotations=template_annotations(found),
        deletes_pvcs_when_scaled=policy == "Delete",
        claims=tuple(template.metadata.name for template in spec.volume_claim_templates),
    )


def parse_deployment(found: Deployment) -> Workload:
    """Convert a Deployment."""
    return replace(_workload(found, decode_spec(found, WorkloadSpec)), kind="Deployment")


def parse_companion(found: Deployment) -> AuxiliaryObject:
    """Convert the Deployment of a companion. No pod counts as ready until its controller has seen the latest spec."""
    meta = found.metadata
    status = found.status
    version = parse_version(meta.annotations.get(VERSION_ANNOTATION, ""))
    ready = status.ready_replicas if status.observed_generation >= meta.generation else 0
    replicas = parse_deployment(found).replicas
    containers = decode_spec(found, _StartupSpec).template.spec.containers
    arguments = tuple(argument for container in containers for argument in container.args)
    return AuxiliaryObject(
        "apps/v1", "Deployment", meta.name, meta.uid, version, dict(meta.annotations), replicas, ready, arguments
    )


def _workload(found: RawObject, spec: WorkloadSpec) -> Workload:
    """Convert what both kinds have. Without the annotation, the version is the image tag."""
    meta = found.metadata
    template = spec.template.metadata
    startup = decode_spec(found, _StartupSpec).template.spec
    image = meta.annotations.get(IMAGE_ANNOTATION) or _image(spec.template.spec)
    recorded = parse_version(meta.annotations.get(VERSION_ANNOTATION, ""))
    return Workload(
        name=meta.name,
        uid=meta.uid,
        resource_version=meta.resource_version,
        replicas=spec.replicas,
        version=recorded or parse_version(image_tag(image)),
        image=image,
        config=template.annotations.get(CONFIG_ANNOTATION, ""),
        tls_config=decode_tls_config(meta.annotations, TLS_ANNOTATION),
        old_defaults=DEFAULTS_ANNOTATION not in template.annotations,
        template_hash=meta.annotations.get(TEMPLATE_HASH_ANNOTATION, ""),
        unsized_hash=meta.annotations.get(es_keys.UNSIZED_TEMPLATE_HASH, ""),
        s3_access=template.annotations.get(ACCESS_ANNOTATION, ""),
        master=template.labels.get(MASTER_LABEL) == "true",
        plugins=next((c.args for c in startup.init_containers if _is_plugin_installer(c)), ()),
        java_options=_java_options(startup, recorded),
        settings=meta.annotations.get(es_keys.SETTINGS, ""),
        keystore_suffix=keystore_suffix(template.annotations.get(es_keys.SECURE_SETTINGS, "")),
    )


def _is_plugin_installer(container: _Container) -> bool:
    """A podTemplate may add an init container of the same name."""
    return container.name == "plugins" and container.command[-1:] == ("plugins",)


def _java_options(pod: _StartupPod, version: Version | None) -> str:
    name = DISTRIBUTIONS["opensearch" if version and version.is_opensearch else "elasticsearch"].java_options
    variables = (variable for c in pod.containers if c.name == CONTAINER for variable in c.env)
    return next((variable.value for variable in variables if variable.name == name), "")


def _image(spec: PodSpec) -> str:
    return next((c.image for c in spec.containers if c.name == CONTAINER), "")


def parse_pod(found: KubernetesPod) -> Pod:
    """Convert a pod."""
    meta = found.metadata
    adopted = ADOPTED_ANNOTATION in meta.annotations
    pod = observe_pod(found, CONTAINER)
    failed_phase = "the pod is in phase Failed" if found.status.phase == "Failed" else ""
    return Pod(
        **asdict(replace(pod, started=pod.started or adopted, failure_reason=pod.failure_reason or failed_phase)),
        group=meta.labels.get(GROUP_LABEL, ""),
        config=meta.annotations.get(CONFIG_ANNOTATION, ""),
        version=parse_version(image_tag(_image(found.spec))),
        exit_error="" if pod.ready else _exit_error(found),
        ready_since=epoch(next((c.last_transition_time for c in found.status.conditions if c.type == "Ready"), "")),
        refresh=parse_refresh(meta.annotations.get(FILES_ANNOTATION, "")),
        old_defaults=DEFAULTS_ANNOTATION not in meta.annotations and not adopted,
        adopted=adopted,
        restarted=found.container(CONTAINER).restart_count > 0,
        resizing=core_keys.RESIZE in meta.annotations,
        init_error="" if pod.ready else _init_error(found),
        s3_access=meta.annotations.get(ACCESS_ANNOTATION, ""),
        master=meta.labels.get(MASTER_LABEL) == "true",
        keystore_suffix=keystore_suffix(meta.annotations.get(es_keys.SECURE_SETTINGS, "")),
    )


def _exit_error(found: KubernetesPod) -> str:
    installer = next((s for s in found.status.init_container_statuses if s.name == "plugins"), None)
    plugin_error = " ".join(_termination_message(installer).split())[: 2 * MAX_ERROR_LENGTH]
    return plugin_error or parse_exit_error(_termination_message(found.container(CONTAINER)))


def _init_error(found: KubernetesPod) -> str:
    for status in found.status.init_container_statuses:
        if not status.ready and status.last_exit is not None and status.last_exit.exit_code:
            return f"init container {status.name} exited with code {status.last_exit.exit_code}"
    return ""


def _termination_message(status: ContainerStatus | None) -> str:
    ended = status.last_exit if status is not None else None
    return ended.message if ended is not None and ended.exit_code else ""


def parse_exit_error(log: str) -> str:
    """Extract the innermost exception's message from a log as one line; empty if there is none."""
    found = _BOOTSTRAP_CHECK.findall(log) or _JSON_MESSAGE.findall(log) or _EXCEPTION.findall(log)
    return " ".join(found[-1].replace('\\"', '"').split())[:MAX_ERROR_LENGTH] if found else ""
