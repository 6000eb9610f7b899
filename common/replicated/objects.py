"""Builds the objects of a replicated cluster. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from copy import deepcopy
from posixpath import dirname

from msgspec.structs import replace

from common.control.key import Key
from common.control.objects.closed_service import closing_selector, must_be_closed
from common.control.plan import Manifest
from common.features.backups.api import Destination, SnapshotSchedule
from common.features.backups.recovery.carried_out import with_carried_out
from common.features.backups.schedules.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.features.backups.workloads.arguments import (
    bucket_options,
    format_args,
    key_prefix,
    lineage_options,
    s3_mounts,
    without_empty,
)
from common.features.backups.workloads.job_pods import with_container_user
from common.features.backups.workloads.jobs import JobTemplate, SecretMount
from common.features.certificates.secret_keys import certificate_volume
from common.features.certificates.spec import DesiredCertificates, Subject, dns_names
from common.features.copies.spec import nested_mapping
from common.features.rehearsal.pod_isolation import separate_pod_spec
from common.features.volumes.recovery import grown_volume_bytes
from common.helm.keep import PRUNE_PROTECTION
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.objects import ObjectMeta
from common.kube.quantity import format_bytes
from common.kube.resource import CONFIG_MAP, PVC, SERVICE, STATEFUL_SET, Resource
from common.replicated import job_context
from common.replicated.application import DATA_DIRECTORY, TLS_DIRECTORY, ReplicatedApplication
from common.replicated.observation import BOOTSTRAP, ClusterObservation, client_service_state
from common.replicated.origin import RESTORE_TARGET, data_id, first_copy, recorded, snapshot_member, state_annotations
from common.resources.kind import CustomResource
from common.workload import manifests, names
from common.workload.client_service import ClientService, with_service_settings
from common.workload.common_metadata import entries_of, with_pod_metadata
from common.workload.pod_template import merge_pod_template
from common.workload.registry import image_tag
from common.workload.spreading import preferred_anti_affinity
from common.workload.templates import Templates
from common.workload.volume_spec import VolumeSpec, created_for, created_for_annotation, new_pvc_spec

DIGEST = core_keys.TEMPLATE_DIGEST
TRUST = core_keys.TRUST_REVISION
EXPIRES = core_keys.CERTIFICATE_EXPIRES
STORAGE_CLASS = core_keys.STORAGE_CLASS
STORAGE_SIZE = core_keys.STORAGE_SIZE
RESOURCE_UID = core_keys.RESOURCE_UID
APPLYING = "Applying the spec"
CERTIFICATE_SECONDS = 365 * 86400.0
JOB_SECONDS = 6 * 3600
_TEMPLATES = Templates("common.replicated")


def service_host(key: Key) -> str:
    """Return the name of the client Service, which every member's certificate has."""
    return f"{key.name}.{key.namespace}.svc"


def desired_certificates(key: Key) -> DesiredCertificates:
    """Return the certificates of the members, which they also present to each other, and of the administrator."""
    hosts = (*dns_names(key.name, key.namespace), *dns_names(f"*.{key.name}-members", key.namespace))
    return DesiredCertificates(
        ca_secret=f"{key.name}-ca",
        common_name=key.name,
        secrets={"member": f"{key.name}-member-tls", "admin": f"{key.name}-admin-tls"},
        subjects={
            "member": Subject(common_name="member", names=hosts, server=True, client=True),
            "admin": Subject(common_name="admin", client=True),
        },
        lifetime_seconds=CERTIFICATE_SECONDS,
        client_facing=("member",),
    )


def owned(app: ReplicatedApplication, owner: CustomResource, kind: Resource, suffix: str, **fields: object) -> JsonDict:
    """Return an object that is named after the cluster."""
    return manifests.owned_object(app.operator_name, owner, kind, owner.metadata.name + suffix, fields)


def labels(app: ReplicatedApplication, key: Key, job: str = "") -> dict[str, str]:
    """Return the labels of the members or of a kind of Job, which the Services must not select."""
    return names.standard_labels(
        app.operator_name, f"{app.name}-{job}" if job else app.kind.singular, key.kind, key.name
    )


def state_config_map(app: ReplicatedApplication, observed: ClusterObservation) -> Manifest:
    """Return the state ConfigMap, whose data only calls write. It describes the PVCs, and like them has no owner."""
    manifest = owned(app, observed.resource, CONFIG_MAP, "-state")
    if not observed.is_disposable:
        del manifest["metadata"]["ownerReferences"]
    manifest["metadata"]["annotations"] = {RESOURCE_UID: observed.resource.metadata.uid, **state_annotations(observed)}
    if (volume := last_volume(observed)) is not None:
        manifest["metadata"]["annotations"] |= _volume_annotations(volume)
    return manifest


def _extra_ports(app: ReplicatedApplication, observed: ClusterObservation) -> list[tuple[str, int]]:
    return [] if app.ports is None else sorted(app.ports(observed.spec).items())


def _serving_pod(app: ReplicatedApplication, observed: ClusterObservation) -> str:
    """Return the only pod that clients may reach, or an empty string for all."""
    if app.leader is not None:
        return app.leader(observed) or "none"
    member = first_copy(observed)
    return "" if member is None else member.name


def _is_closed(observed: ClusterObservation) -> bool:
    """Whether clients must wait, because the state may still let a member create empty data."""
    return must_be_closed(
        client_service_state(observed),
        start_recorded=observed.state.get(BOOTSTRAP) == "",
        may_be_serving=observed.workload is not None or any(member.ready for member in observed.members),
    )


def supporting_objects(app: ReplicatedApplication, observed: ClusterObservation) -> list[Manifest]:
    """Return the Services and the PodDisruptionBudget."""
    owner = observed.resource
    members = observed.selector
    numbers = [("client", app.port), *_extra_ports(app, observed)]
    ports = [{"name": name, "port": number, "targetPort": name} for name, number in numbers]
    pod = _serving_pod(app, observed)
    only = {"statefulset.kubernetes.io/pod-name": pod} if pod else {}
    only |= closing_selector(closed=_is_closed(observed))
    headless = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": members, "ports": ports}
    client = owned(app, owner, SERVICE, "", spec={"selector": members | only, "ports": ports})
    settings: object = observed.spec.service  # an application may have a field of its own with this name
    return [
        with_service_settings(client, settings) if isinstance(settings, ClientService) else client,
        owned(app, owner, SERVICE, "-members", spec=headless),
        manifests.disruption_budget(client["metadata"], members, 1),
    ]


def _container(app: ReplicatedApplication, observed: ClusterObservation) -> JsonDict:
    spec = observed.spec
    container: JsonDict = {
        "name": app.name,
        "image": f"{spec.image or app.image}:{spec.version}",
        "resources": manifests.to_unstructured(spec.resources),
        **app.container(observed),
    }
    if ports := [{"name": name, "containerPort": number} for name, number in _extra_ports(app, observed)]:
        container["ports"] = [*container.get("ports", ()), *ports]
    return _copy_container(container) if observed.is_copy else container


def _copy_container(container: JsonDict) -> JsonDict:
    """A rehearsal reports why the server exits, and takes no port of a node."""
    ports = [{name: port[name] for name in port if name != "hostPort"} for port in container.get("ports", ())]
    return container | without_empty({"ports": ports, "terminationMessagePolicy": "FallbackToLogsOnError"})


def _pod_template(app: ReplicatedApplication, observed: ClusterObservation) -> JsonMapping:
    """Return the user's pod template. Only the application knows its container from the sidecars that a copy lacks."""
    if not observed.is_copy:
        return observed.spec.pod_template
    template = deepcopy(dict(observed.spec.pod_template))
    separate_pod_spec(nested_mapping(template, "spec"), [app.name])
    return template


def desired_version(app: ReplicatedApplication, observed: ClusterObservation) -> str:
    """Return the image tag of an up-to-date pod. The application and the podTemplate can override the spec's."""
    template = merge_pod_template({"spec": {"containers": [_container(app, observed)]}}, observed.spec.pod_template)
    own = (container for container in template["spec"]["containers"] if container.get("name") == app.name)
    return next((image_tag(str(container.get("image"))) for container in own), "")


def desired_volume(observed: ClusterObservation) -> VolumeSpec:
    """Return the volume in the spec."""
    return VolumeSpec.of(new_pvc_spec(observed.spec.storage))


def template_volume(observed: ClusterObservation) -> VolumeSpec | None:
    """Return what the StatefulSet was created for."""
    return None if observed.workload is None else _annotated_volume(observed, observed.workload.metadata)


def last_volume(observed: ClusterObservation) -> VolumeSpec | None:
    """Return what the last StatefulSet was created for, so that a resource that is recreated can count as edited."""
    state = observed.state_metadata
    if observed.workload is None and state is not None and STORAGE_CLASS in state.annotations:
        return _annotated_volume(observed, state)
    return template_volume(observed)


def _volume_annotations(volume: VolumeSpec) -> dict[str, str]:
    return {STORAGE_CLASS: volume.storage_class, STORAGE_SIZE: str(volume.size)}


def _annotated_volume(observed: ClusterObservation, metadata: ObjectMeta) -> VolumeSpec:
    """An earlier release recorded no size, and ignored a lower one. Upgrading the operator must move nothing."""
    annotations = metadata.annotations
    size = annotations.get(STORAGE_SIZE, "")
    return replace(
        created_for(metadata) or VolumeSpec("", 0),
        storage_class=annotations.get(STORAGE_CLASS, ""),
        size=int(size) if size.isdecimal() else desired_volume(observed).size,
    )


def pod_annotations(app: ReplicatedApplication, observed: ClusterObservation) -> dict[str, str]:
    """Return what identifies an up-to-date pod. The core's defaults are omitted, so a new one restarts nothing."""
    leaf = observed.certificates.leaves.get("member")
    certificate = {TRUST: leaf.trust, EXPIRES: f"{leaf.not_after:.0f}"} if leaf else {}
    inputs = (_container(app, observed), observed.spec.pod_template, certificate, leaf and leaf.fingerprint)
    entries = entries_of(observed.spec)
    return {DIGEST: manifests.json_digest((*inputs, entries) if entries else inputs), **certificate}


def claim_template(app: ReplicatedApplication, observed: ClusterObservation, name: str = "data") -> JsonDict:
    """Return the metadata and spec of a member's PVC. It outlives the resource, unless that is disposable."""
    storage = observed.spec.storage
    metadata: JsonDict = {"name": name, "labels": labels(app, observed.key), "annotations": dict(PRUNE_PROTECTION)}
    if observed.is_disposable:
        owner = manifests.owner_reference(app.kind.resource, observed.resource.metadata)
        del owner["blockOwnerDeletion"]  # the StatefulSet controller may lack the permission to set it
        metadata["ownerReferences"] = [owner]
    return {"metadata": metadata, "spec": new_pvc_spec(replace(storage, size=str(storage.size)))}


def stateful_set(app: ReplicatedApplication, observed: ClusterObservation, replicas: int) -> JsonDict:
    """Return the StatefulSet."""
    key = observed.key
    annotations = pod_annotations(app, observed)
    spec = _TEMPLATES.render(
        "stateful_set",
        name=key.name,
        replicas=replicas,
        selector=observed.selector,
        anti_affinity=preferred_anti_affinity(observed.selector),
        labels=labels(app, key),
        annotations=annotations,
        claim=claim_template(app, observed),
        container=app.name,
        port=app.port,
        pod_security=manifests.pod_security(app.user),
        container_security=manifests.container_security(),
        data=dirname(DATA_DIRECTORY),
        tls=TLS_DIRECTORY,
        tls_volume=certificate_volume("tls", desired_certificates(key).secrets["member"]),
    )
    template = merge_pod_template(spec["template"], {"spec": {"containers": [_container(app, observed)]}})
    spec["template"] = with_pod_metadata(merge_pod_template(template, _pod_template(app, observed)), observed.spec)
    manifest = owned(app, observed.resource, STATEFUL_SET, "", spec=spec)
    volume = template_volume(observed) or desired_volume(observed)  # the claim template is immutable
    records = _volume_annotations(volume) | created_for_annotation(volume)
    manifest["metadata"]["annotations"] = {DIGEST: annotations[DIGEST], **records}
    return manifest


def claim(app: ReplicatedApplication, observed: ClusterObservation, member: str, size: int) -> JsonDict:
    """Return a member's PVC with at least this many bytes, for a restore that precedes the StatefulSet."""
    pvc = claim_template(app, observed, f"data-{member}")
    pvc["metadata"]["namespace"] = observed.key.namespace
    if size > desired_volume(observed).size:
        pvc["spec"]["resources"]["requests"]["storage"] = format_bytes(size)
    return {"apiVersion": PVC.api_version, "kind": PVC.kind, **pvc}


def first_claim(app: ReplicatedApplication, observed: ClusterObservation, size: int = 0) -> Manifest:
    """Return the PVC that a restore fills."""
    pvc = claim(app, observed, f"{observed.key.name}-0", size)
    pvc["metadata"]["annotations"][RESTORE_TARGET] = "true"
    return pvc


def job_inheritance(app: ReplicatedApplication, pod_template: Manifest) -> Manifest:
    """Return the members' pod template, from which Jobs take their user and placement."""
    default = {"spec": {"securityContext": manifests.pod_security(app.user)}}
    return with_container_user(merge_pod_template(default, pod_template), app.name)


def job_template(
    app: ReplicatedApplication,
    observed: ClusterObservation,
    program: str,
    to: Destination,
    options: Mapping[str, object],
    job_labels: Mapping[str, str],
    optional: Mapping[str, object] | None = None,
) -> JobTemplate:
    """Return a Job that runs a program of jobs.py. An older image ignores the `optional` options."""
    key = observed.key
    meta = observed.resource.metadata
    common = {"prefix": key_prefix(to, key.namespace, key.name), "owner": f"{key.namespace}/{key.name}"}
    arguments = {**bucket_options(to), "path-style": to.path_style, **common, "owner-uid": meta.uid, **options}
    mounts: list[Manifest] = [{"name": "tmp", "mountPath": "/tmp"}]  # noqa: S108
    volumes: list[Manifest] = [{"name": "tmp", "emptyDir": {}}]
    if program == "restore":
        mounts.append({"name": "data", "mountPath": dirname(DATA_DIRECTORY)})
        volumes.append({"name": "data", "persistentVolumeClaim": {"claimName": f"data-{key.name}-0"}})
    credentials = {} if app.credentials is None else app.credentials(key.name, observed.spec)
    variables = job_context.variables(observed.resource, credentials)
    variables.append({"name": job_context.DATA_ID_VARIABLE, "value": data_id(observed)})
    variables += job_context.option_variables(optional or {})
    container = {"name": program, "volumeMounts": mounts, "env": variables}
    certificate = {"tls": SecretMount(desired_certificates(key).secrets["admin"])}
    return JobTemplate(
        program=program,
        namespace=key.namespace,
        labels=labels(app, key, program) | dict(job_labels),
        owner=manifests.owner_reference(app.kind.resource, meta),
        image=observed.snapshots.image,
        arguments=[app.package, program, *format_args(arguments)],
        secrets=s3_mounts(to) | certificate | job_context.mounts(credentials),
        longest=JOB_SECONDS,
        pod_template=job_inheritance(app, observed.spec.pod_template),
        settings=observed.spec.jobs,
        location=to,
        pod_patch={"spec": {"containers": [container], "volumes": volumes}},
    )


def snapshot_job(
    app: ReplicatedApplication, observed: ClusterObservation, to: Destination, origin: SnapshotSchedule | str
) -> JobTemplate:
    """Return the Job of a schedule, or of the snapshot resource with this name."""
    key = observed.key
    member = snapshot_member(app, observed)
    lineage = _lineage_options(observed)
    options: dict[str, object] = {
        "host": service_host(key) if member is None else f"{member.name}.{key.name}-members.{key.namespace}.svc",
        "longest": observed.spec.jobs.deadline(JOB_SECONDS),
    }
    if isinstance(origin, str):
        return job_template(app, observed, "snapshot", to, options, {ON_DEMAND_LABEL: origin}, lineage)
    options |= {"schedule": origin.name, "keep": origin.retention.count, "max-age": origin.retention.oldest}
    return job_template(app, observed, "snapshot", to, options, {SCHEDULE_LABEL: origin.name}, lineage)


def _lineage_options(observed: ClusterObservation) -> dict[str, object]:
    restored = recorded(observed)
    sizes = (member.pvc.least for member in observed.members if member.pvc)
    grown = grown_volume_bytes(desired_volume(observed).size, sizes)
    meta = observed.resource.metadata
    return lineage_options(meta.annotations, with_carried_out(restored.ancestry if restored else None, meta), grown)
