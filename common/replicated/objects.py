"""Builds the objects of a replicated cluster. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from posixpath import dirname

from common.certificates.secret_keys import certificate_volume
from common.certificates.spec import DesiredCertificates, Subject, dns_names
from common.control.key import Key
from common.control.plan import Manifest
from common.control.pvc_protection import PRUNE_PROTECTION
from common.kube.json_types import JsonDict
from common.kube.resource import CONFIG_MAP, PVC, SERVICE, STATEFUL_SET, Resource
from common.replicated.application import DATA_DIRECTORY, TLS_DIRECTORY, ReplicatedApplication
from common.replicated.observation import ClusterObservation
from common.resources.kind import CustomResource
from common.snapshot.api import Destination, SnapshotSchedule
from common.snapshot.arguments import bucket_options, format_args, key_prefix, s3_mounts, without_empty
from common.snapshot.job_pods import with_container_user
from common.snapshot.jobs import JobTemplate, SecretMount
from common.snapshot.observation import ON_DEMAND_LABEL, SCHEDULE_LABEL
from common.workload import manifests, names
from common.workload.pod_template import merge_pod_template
from common.workload.templates import Templates

DIGEST, TRUST, EXPIRES, STORAGE_CLASS = (
    f"triad.dev/{name}" for name in ("template-digest", "trust-revision", "certificate-expires", "storage-class")
)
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
        authority=f"{key.name}-ca",
        common_name=key.name,
        secrets={"member": f"{key.name}-member-tls", "admin": f"{key.name}-admin-tls"},
        subjects={
            "member": Subject(common_name="member", names=hosts, server=True, client=True),
            "admin": Subject(common_name="admin", client=True),
        },
        life=CERTIFICATE_SECONDS,
    )


def owned(app: ReplicatedApplication, owner: CustomResource, kind: Resource, suffix: str, **fields: object) -> JsonDict:
    """Return an object that is named after the cluster."""
    return manifests.owned_object(app.operator_name, owner, kind, owner.metadata.name + suffix, fields)


def labels(app: ReplicatedApplication, key: Key, job: str = "") -> dict[str, str]:
    """Return the labels of the members or of a kind of Job, which the Services must not select."""
    return names.labels(app.operator_name, f"{app.name}-{job}" if job else app.kind.singular, key.kind, key.name)


def selector(app: ReplicatedApplication, key: Key) -> dict[str, str]:
    """Return the labels that select the members."""
    return names.selector(app.kind.singular, key.kind, key.name)


def supporting_objects(app: ReplicatedApplication, observed: ClusterObservation) -> list[Manifest]:
    """Return the state ConfigMap, whose data only RecordState writes, the Services and the PodDisruptionBudget."""
    owner, members = observed.resource, selector(app, observed.key)
    ports = [{"name": "client", "port": app.port, "targetPort": "client"}]
    leader = {} if app.leader is None else {"statefulset.kubernetes.io/pod-name": app.leader(observed) or "none"}
    headless = {"clusterIP": "None", "publishNotReadyAddresses": True, "selector": members, "ports": ports}
    client = owned(app, owner, SERVICE, "", spec={"selector": members | leader, "ports": ports})
    return [
        owned(app, owner, CONFIG_MAP, "-state"),
        client,
        owned(app, owner, SERVICE, "-members", spec=headless),
        manifests.disruption_budget(client["metadata"], members, 1),
    ]


def _container(app: ReplicatedApplication, observed: ClusterObservation) -> JsonDict:
    spec = observed.spec
    image, resources = f"{spec.image or app.image}:{spec.version}", manifests.to_unstructured(spec.resources)
    return {"name": app.name, "image": image, "resources": resources, **app.container(observed)}


def pod_annotations(app: ReplicatedApplication, observed: ClusterObservation) -> dict[str, str]:
    """Return what identifies an up-to-date pod. The core's defaults are omitted, so a new one restarts nothing."""
    leaf = observed.certificates.leaves.get("member")
    certificate = {TRUST: leaf.trust, EXPIRES: f"{leaf.not_after:.0f}"} if leaf else {}
    inputs = (_container(app, observed), observed.spec.pod_template, certificate, leaf and leaf.fingerprint)
    return {DIGEST: manifests.json_digest(inputs), **certificate}


def claim_template(app: ReplicatedApplication, observed: ClusterObservation, name: str = "data") -> JsonDict:
    """Return the metadata and spec of a member's PVC. It has no owner, so it outlives the resource."""
    storage = observed.spec.storage
    spec = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": str(storage.size)}}}
    return {
        "metadata": {"name": name, "labels": labels(app, observed.key), "annotations": dict(PRUNE_PROTECTION)},
        "spec": spec | without_empty({"storageClassName": storage.storage_class_name}),
    }


def stateful_set(app: ReplicatedApplication, observed: ClusterObservation, replicas: int) -> JsonDict:
    """Return the StatefulSet."""
    key, annotations = observed.key, pod_annotations(app, observed)
    spec = _TEMPLATES.render(
        "stateful_set",
        name=key.name,
        replicas=replicas,
        selector=selector(app, key),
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
    spec["template"] = merge_pod_template(template, observed.spec.pod_template)
    manifest = owned(app, observed.resource, STATEFUL_SET, "", spec=spec)
    storage_class = observed.spec.storage.storage_class_name or ""
    if observed.workload is not None:  # the claim template is immutable
        storage_class = observed.workload.metadata.annotations.get(STORAGE_CLASS, "")
    manifest["metadata"]["annotations"] = {DIGEST: annotations[DIGEST], STORAGE_CLASS: storage_class}
    return manifest


def first_claim(app: ReplicatedApplication, observed: ClusterObservation) -> Manifest:
    """Return the PVC of the first member, for a restore that fills it before the StatefulSet exists."""
    claim = claim_template(app, observed, f"data-{observed.key.name}-0")
    claim["metadata"]["namespace"] = observed.key.namespace
    return {"apiVersion": PVC.api_version, "kind": PVC.kind, **claim}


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
) -> JobTemplate:
    """Return a Job that runs a program of jobs.py."""
    key, meta = observed.key, observed.resource.metadata
    common = {"prefix": key_prefix(to, key.namespace, key.name), "owner": f"{key.namespace}/{key.name}"}
    arguments = {**bucket_options(to), "path-style": to.path_style, **common, "owner-uid": meta.uid, **options}
    mounts: list[Manifest] = [{"name": "tmp", "mountPath": "/tmp"}]  # noqa: S108
    volumes: list[Manifest] = [{"name": "tmp", "emptyDir": {}}]
    if program == "restore":
        mounts.append({"name": "data", "mountPath": dirname(DATA_DIRECTORY)})
        volumes.append({"name": "data", "persistentVolumeClaim": {"claimName": f"data-{key.name}-0"}})
    return JobTemplate(
        program=program,
        namespace=key.namespace,
        labels=labels(app, key, program) | dict(job_labels),
        owner=manifests.owner_reference(app.kind.resource, meta),
        image=observed.snapshots.image,
        arguments=[app.package, program, *format_args(arguments)],
        secrets=s3_mounts(to) | {"tls": SecretMount(desired_certificates(key).secrets["admin"])},
        longest=JOB_SECONDS,
        pod_template=job_inheritance(app, observed.spec.pod_template),
        settings=observed.spec.jobs,
        location=to,
        more={"spec": {"containers": [{"name": program, "volumeMounts": mounts}], "volumes": volumes}},
    )


def snapshot_job(
    app: ReplicatedApplication, observed: ClusterObservation, to: Destination, origin: SnapshotSchedule | str
) -> JobTemplate:
    """Return the Job of a schedule, or of the snapshot resource with this name."""
    options: dict[str, object] = {
        "host": service_host(observed.key),
        "longest": observed.spec.jobs.deadline(JOB_SECONDS),
    }
    if isinstance(origin, str):
        return job_template(app, observed, "snapshot", to, options, {ON_DEMAND_LABEL: origin})
    options |= {"schedule": origin.name, "keep": origin.retention.count, "max-age": origin.retention.oldest}
    return job_template(app, observed, "snapshot", to, options, {SCHEDULE_LABEL: origin.name})
