"""The objects that specs name, and the live clusters that name a Secret or ConfigMap."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from contextlib import suppress

from common.cli.api import Api, Object
from common.cli.applications import applications, applications_for
from common.cli.features.application import Application
from common.cli.features.references import IfMissing, ObjectReference
from common.cli.features.values import value
from common.cli.preview.dry_run import Outcome
from common.control.checks.missing_mounts import missing_reason
from common.control.plan import SpecFinding
from common.kube.errors import Forbidden
from common.kube.resource import CONFIG_MAP, PVC, SECRET, SERVICE_ACCOUNT, STORAGE_CLASS, Resource
from common.manifests.document import Document
from common.resources.kind import Kind
from common.resources.validate import FieldPath
from common.workload.mounts import IN_EVERY_NAMESPACE, Mount, field_name, find_mounts, walk

_PRIORITY_CLASS = Resource("scheduling.k8s.io", "v1", "PriorityClass", "priorityclasses", namespaced=False)
_RUNTIME_CLASS = Resource("node.k8s.io", "v1", "RuntimeClass", "runtimeclasses", namespaced=False)
_ATTRIBUTES_CLASS = Resource(
    "storage.k8s.io", "v1", "VolumeAttributesClass", "volumeattributesclasses", namespaced=False
)
_KUBERNETES_FIELDS: Mapping[FieldPath, tuple[Resource, IfMissing]] = {
    ("serviceAccountName",): (SERVICE_ACCOUNT, "no pods"),
    ("priorityClassName",): (_PRIORITY_CLASS, "no pods"),
    ("runtimeClassName",): (_RUNTIME_CLASS, "no pods"),
    ("storageClassName",): (STORAGE_CLASS, "rules"),
    ("volumeAttributesClassName",): (_ATTRIBUTES_CLASS, "note"),
    ("persistentVolumeClaim", "claimName"): (PVC, "note"),
    ("volume", "claimName"): (PVC, "rules"),
}
"""By the end of the field's path."""
_ALWAYS_PRESENT = {
    *((CONFIG_MAP, name) for name in IN_EVERY_NAMESPACE),
    (SERVICE_ACCOUNT, "default"),
    (_PRIORITY_CLASS, "system-cluster-critical"),
    (_PRIORITY_CLASS, "system-node-critical"),
}


def named_objects(document: Document) -> Iterator[ObjectReference]:
    """Yield the references of a manifest of one of the operators' kinds, except to what every cluster has."""
    return (found for found in _all_references(document) if (found.resources[0], found.name) not in _ALWAYS_PRESENT)


def _all_references(document: Document) -> Iterator[ObjectReference]:
    manifest = document.object
    for application in applications_for([document]):
        operator = application.operator()
        for kind in (*operator.kinds, *operator.dependents):
            if (kind.resource.api_version, kind.resource.kind) == (document.api_version, document.kind):
                # A user resource names only the Secret that the operator writes for it.
                data = {} if kind.family == "user" else references(manifest)
                yield from (ObjectReference(path, (mount.resource,), mount.name) for mount, path in data.items())
                yield from _kubernetes_objects(manifest)
                yield from _own_resources(manifest, application, kind)
                yield from application.feature("references").references(manifest)
                return


def _kubernetes_objects(manifest: Object) -> Iterator[ObjectReference]:
    for path, name in walk(manifest.get("spec"), ("spec",)):
        found = _KUBERNETES_FIELDS.get(path[-1:]) or _KUBERNETES_FIELDS.get(path[-2:])
        if found is not None and name and isinstance(name, str):
            resource, if_missing = found
            yield ObjectReference(path, (resource,), name, if_missing=if_missing)


def _own_resources(manifest: Object, application: Application, kind: Kind) -> Iterator[ObjectReference]:
    """Yield the cluster that a resource belongs to, and the snapshot or cluster that it restores from."""
    spec = value(manifest, dict, "spec")
    clusters = [other for other in application.operator().kinds if other.is_cluster]
    targets = tuple(other.resource for other in clusters if other.family == clusters[0].family)
    fields: dict[tuple[str, ...], tuple[Resource, ...]] = {}
    creates_cluster = kind.resource == application.restore and "template" in spec
    if not kind.is_cluster and not creates_cluster:
        fields[application.cluster_field,] = targets
        fields["keys", application.cluster_field] = targets
    for source in ("source", "restoreFrom"):
        fields[source, "snapshotName"] = (application.snapshot,)
        if not value(spec, dict, source, "destination"):
            fields[source, "clusterName"] = targets
    for path, resources in fields.items():
        if resources and (name := value(spec, str, *path)):
            yield ObjectReference(("spec", *path), resources, name, value(spec, str, "clusterNamespace"), "waits")


def mounts(manifest: Object) -> dict[Mount, FieldPath]:
    """Return what the pods of a resource need to start."""
    return find_mounts(manifest.get("spec"), value(manifest, str, "apiVersion").partition("/")[0])


def references(manifest: Object) -> dict[Mount, FieldPath]:
    """Return the mounts, and whatever else has the shape of a reference. Only the operator can judge those."""
    found = mounts(manifest)
    for path, item in walk(manifest.get("spec"), ("spec",)):
        field = field_name(path)
        names_secret = field.lower().endswith(("secret", "secrets", "secretname", "securesettings"))
        key = value(item, str, "key")
        name = item if isinstance(item, str) else value(item, str, "name")
        if name and (names_secret or key) and "volumes" not in path and not value(item, bool, "optional"):
            found.setdefault(Mount(CONFIG_MAP if field.startswith("configMap") else SECRET, name, key), path)
    return found


class LiveClusters:
    """Lists the clusters of each namespace once."""

    def __init__(self, api: Api) -> None:
        self._api = api
        self._listed: dict[str, list[Object]] = {}

    def of(self, namespace: str) -> list[Object]:
        """Return those that the user may list."""
        if namespace not in self._listed:
            self._listed[namespace] = []
            for kind in (kind for application in applications() for kind in application.clusters):
                with suppress(Forbidden):
                    self._listed[namespace] += self._api.list_(kind.resource, namespace)
        return self._listed[namespace]


def removed_keys(outcomes: Sequence[Outcome], clusters: LiveClusters) -> Iterator[SpecFinding]:
    """Report the removal of a key that a cluster mounts. An edited cluster reports that itself."""
    edited = {(o.resource.kind, o.namespace, o.name) for o in outcomes if o.changed}
    for outcome in outcomes:
        removed = _keys(outcome.before) - _keys(outcome.after) if outcome.changed else ()
        subject = (outcome.resource.kind, outcome.namespace, outcome.name)
        for mount in (Mount(outcome.resource, outcome.name, key) for key in sorted(removed)):
            for cluster in clusters.of(outcome.namespace):
                name = cluster["metadata"]["name"]
                if mount in mounts(cluster) and (cluster["kind"], outcome.namespace, name) not in edited:
                    message = f"The pods of {cluster['kind']} {name} cannot start without the key {mount.key}. Keep it"
                    yield SpecFinding(missing_reason(mount), message, subject=subject)


def _keys(stored: Object | None) -> set[str]:
    return {*value(stored, dict, "data"), *value(stored, dict, "binaryData")}
