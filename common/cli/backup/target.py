"""The cluster that a restore replaces or creates."""

from __future__ import annotations

from dataclasses import dataclass

from common.cli.api import Api, Object
from common.cli.backup.subject import manifest_of
from common.cli.editing import require_active
from common.cli.errors import USAGE, CommandError
from common.cli.features.backup import Row, Subject
from common.cli.features.cluster import Cluster
from common.control.spec.accepted_spec import fields_in_effect
from common.features.backups.one_time.on_demand import FINAL_PHASES
from common.features.backups.one_time.restore import without_nulls
from common.features.copies.schedules import move_prefixes
from common.kube.resource import PVC
from common.resources.class_meta import CLASS_NAME
from common.resources.kind import CustomResource, InvalidResource
from common.text import format_names
from common.workload import names
from common.workload.copies import COPY_OF
from common.workload.manifests import to_unstructured

_NOT_INHERITED = ("restoreFrom", "paused", "hibernated")


@dataclass(frozen=True)
class Target:
    """Where the snapshot goes."""

    name: str
    template: Object | None = None
    """The spec of the cluster to create; None to restore in place."""
    origin: str = ""
    """Where the template comes from."""
    copy_of: str = ""
    """The original, unless the cluster recovers its own data."""


def choose_target(subject: Subject, into: str | None) -> Target:
    """Return the live cluster, or a new one from its own manifest or else from the spec of the original."""
    name = subject.name if into is None else into
    if into is None and subject.live is not None:
        return Target(name)
    try:
        names.check_name(name)
    except InvalidResource:
        limit = f"at most {names.MAX_NAME_LENGTH} characters"
        raise CommandError(f"--into: Expected a name such as db-copy, with {limit}", USAGE) from None
    own = manifest_of(subject, name)
    original = manifest_of(subject, subject.name)
    source = own or original or subject.resource
    if source is None:
        raise CommandError(f"{subject} no longer exists. Give its manifest with -f, to create the cluster from.")
    spec = {field: value for field, value in v1_spec(subject, source).items() if field not in _NOT_INHERITED}
    origin = f"the manifest of {source.metadata.name}" if own or original else f"the spec of {subject}"
    if name == subject.name:
        return Target(name, spec, origin)
    if source.class_record is not None:
        _leave_backups_to_class(spec, source, is_live=source is subject.resource and subject.live is not None)
    if own is None and (omitted := subject.feature.detach(spec)):
        origin += f", without {', '.join(omitted)}"
    if own is None and (prefixes := move_prefixes(spec, subject.name, name)):
        origin += f", with its backups under {format_names(prefixes)}"
    return Target(name, spec, origin, subject.name)


def _leave_backups_to_class(spec: Object, source: CustomResource, *, is_live: bool) -> None:
    """Remove the folder and the credentials that the class gave to the source. It gives a copy its own."""
    spec.pop("snapshots", None)
    if (schedules := source.own_fields.get("snapshots")) is not None:
        spec["snapshots"] = schedules
    if is_live:
        spec.pop(CLASS_NAME, None)  # the operator passes the class on, unless the copy would have to wait for it
    elif source.class_record is not None and source.kind.operations != "annotations":
        spec[CLASS_NAME] = source.class_record.name


def creation_fields(target: Target, prefix: str) -> Object:
    """Return the fields of the restore resource that describe a new cluster. `prefix` is that of the snapshot."""
    if target.template is None:
        return {}
    if not target.copy_of and target.name in prefix.split("/"):
        return {"template": target.template}  # an operator that does not know copyOf can recover, too
    return {"template": target.template, "copyOf": target.copy_of}


def describe_copy(subject: Subject, target: Target) -> list[Row]:
    """Say in the summary of a restore that it creates a copy."""
    return [("Copy", f"of {target.copy_of}: {subject.feature.COPY_ISOLATION}")] if target.copy_of else []


def copy_advice(subject: Subject, target: Target) -> list[str]:
    """Say what can become of a copy."""
    if not target.copy_of:
        return []
    resource = subject.feature.CLUSTER_KINDS[0].resource.qualified_name
    return [
        f"{target.name} is an isolated copy of {target.copy_of}.",
        f"To make it a replacement: kubectl -n {subject.namespace} annotate {resource} {target.name} {COPY_OF}-",
        f"To delete it with its data: triad delete-copy -n {subject.namespace} {target.name}",
    ]


def v1_spec(subject: Subject, resource: CustomResource) -> Object:
    """Return the spec as it was written, or that of a legacy cluster in its v1 form."""
    if resource.kind is subject.feature.CLUSTER_KINDS[0]:
        return fields_in_effect(resource)
    spec: Object = without_nulls(to_unstructured(subject.feature.hub_spec(resource)))
    return spec


def volumes(api: Api, subject: Subject, name: str) -> list[str]:
    """Return the PVCs of the application's cluster of this name."""
    labels = f"{names.APPLICATION_LABEL}={subject.feature.APPLICATION},{names.INSTANCE_LABEL}={name}"
    return [pvc["metadata"]["name"] for pvc in api.list_(PVC, subject.namespace, labels)]


def check_target(api: Api, subject: Subject, target: Target) -> None:
    """Raise CommandError unless a live read shows that the restore would start now, and do what the summary says."""
    kind = subject.application.restore
    for other in api.list_(kind, subject.namespace):
        finished = (other.get("status") or {}).get("phase") in FINAL_PHASES
        if subject.application.cluster_of(other) == target.name and not finished:
            name = other["metadata"]["name"]
            raise CommandError(f"{kind.kind} {name} into {target.name} has not finished. Wait for it, or delete it.")
    if target.template is None:
        current = api.get(subject.kind.resource, subject.namespace, subject.name)
        if current is None or current["metadata"]["uid"] != subject.uid or "deletionTimestamp" in current["metadata"]:
            raise CommandError(f"{subject} was deleted or replaced in the meantime. Nothing was changed.")
        require_active(Cluster(subject.application, subject.kind, current))
        return
    if any(api.get(known.resource, subject.namespace, target.name) for known in subject.feature.CLUSTER_KINDS):
        raise CommandError(f"{subject.application.title} {target.name} already exists. Give --into a new name.")
    if left := volumes(api, subject, target.name):
        raise CommandError(
            f"A new {target.name} would start from the data on the PVCs of an earlier one ({format_names(left)}). "
            "Give --into another name, or delete them, such as with `triad delete-copy`. To use their data, apply the "
            "cluster's manifest."
        )
