"""Adds the requested labels and annotations to the manifests that a plan or a call writes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from functools import partial

from common.control.key import Key
from common.control.metadata.sources import requested_entries
from common.control.operator import World
from common.control.plan import Manifest
from common.json_types import JsonDict, JsonMapping
from common.keys import core_keys
from common.kube.compare import APPLIED_HASH, with_applied_hash
from common.kube.objects import Object, ObjectMeta, RawObject
from common.kube.resource import CERTIFICATE, CRON_JOB, JOB, POD_MONITOR, SERVICE_MONITOR, STATEFUL_SET, resource_of
from common.resources.kind import CustomResource
from common.workload.common_metadata import Entries, merge_entries, recorded_entries, with_defaults, with_entries
from common.workload.monitor_labels import without_reserved
from common.workload.names import MANAGED_BY_LABEL
from common.workload.payload import decode_spec
from common.workload.pod_template import as_mapping

BUILT_HASH = core_keys.BUILT_HASH
"""Annotation of a Job with the hash of its manifest before the entries were added."""
_MONITORS = (POD_MONITOR.kind, SERVICE_MONITOR.kind)
_POD_METADATA = ("spec", "template", "metadata")


def built_hash(job: ObjectMeta) -> str:
    """Return the hash that a rule can compare with that of the Job which it would build now."""
    return job.annotations.get(BUILT_HASH) or job.annotations.get(APPLIED_HASH, "")


def plain_metadata(meta: ObjectMeta) -> JsonDict:
    """Return the labels and annotations of a cached object as in a manifest."""
    return {"labels": meta.labels, "annotations": meta.annotations}


class Labeler:
    """Rewrites the manifests of one resource. The pod templates of long-running workloads are left to the builders."""

    def __init__(self, resource: CustomResource, world: World) -> None:
        self._resource = resource
        self._world = world
        self.entries = requested_entries(resource, world)

    def manifest(self, manifest: Manifest) -> Manifest:
        """Return the manifest with the entries. Without any, it is unchanged."""
        meta = manifest["metadata"]
        if not meta.get("ownerReferences") and MANAGED_BY_LABEL not in as_mapping(meta.get("labels")):
            return manifest  # an Event, or the cluster that a restore creates for the user
        entries = self._entries_for(manifest)
        if manifest["kind"] == JOB.kind:
            return self._job(manifest, entries)
        if not entries:
            return manifest
        return _with_templates(_labeled(manifest, ("metadata",), entries), entries)

    def _entries_for(self, manifest: Manifest) -> Entries:
        requested = list(self._requested_by_sharers(manifest)) or [self.entries]
        sources = [self._kept(manifest) if entries is None else entries for entries in requested]
        if manifest["kind"] in _MONITORS:
            # The operator's labels win: a team's own chart may label the resource with another `release`.
            labels = without_reserved(self._resource.metadata.labels) | self._world.monitor_labels
            sources.insert(0, Entries(labels))
        return merge_entries(sources)

    def _requested_by_sharers(self, manifest: Manifest) -> Iterator[Entries | None]:
        """All owners of a shared object must build the same manifest, or they would overwrite each other."""
        kind = self._resource.kind
        for owner in manifest["metadata"].get("ownerReferences") or ():
            if owner["kind"] == kind.resource.kind and not owner.get("controller"):
                sharer = self._world.resource(Key(kind.key, self._resource.metadata.namespace, owner["name"]))
                yield Entries() if sharer is None else requested_entries(sharer, self._world)

    def _kept(self, manifest: Manifest) -> Entries:
        live = self._live(manifest)
        return Entries() if live is None else recorded_entries(plain_metadata(live.metadata))

    def _live(self, manifest: Manifest) -> Object | None:
        store = self._world.stores.get(resource_of(manifest))
        meta = manifest["metadata"]
        return None if store is None else store.get(meta.get("namespace", ""), meta["name"])

    def _job(self, manifest: Manifest, entries: Entries) -> Manifest:
        """The pod template of a Job is immutable, so it keeps the entries that it was created with."""
        for_pods = entries
        if isinstance(live := self._live(manifest), RawObject):
            template = as_mapping(decode_spec(live, JsonDict).get("template"))
            for_pods = recorded_entries(as_mapping(template.get("metadata")))
        if not entries and not for_pods:
            return manifest
        digest = with_applied_hash(manifest)["metadata"]["annotations"][APPLIED_HASH]
        metadata = with_defaults(with_entries(manifest["metadata"], entries), Entries(annotations={BUILT_HASH: digest}))
        return _labeled({**manifest, "metadata": metadata}, _POD_METADATA, for_pods)


def _with_templates(manifest: Manifest, entries: Entries) -> Manifest:
    """Add the entries to the templates from which other controllers create objects."""
    match manifest:
        case {"kind": CRON_JOB.kind}:
            with_jobs = _labeled(manifest, ("spec", "jobTemplate", "metadata"), entries)
            return _labeled(with_jobs, ("spec", "jobTemplate", *_POD_METADATA), entries)
        case {"kind": CERTIFICATE.kind}:
            return _changed(manifest, ("spec", "secretTemplate"), partial(with_defaults, entries=entries))
        case {"kind": STATEFUL_SET.kind, "spec": {"volumeClaimTemplates": [*templates]}}:
            # The planner then gives an existing StatefulSet its stored templates back.
            claims = [_labeled(template, ("metadata",), entries) for template in templates]
            return {**manifest, "spec": {**manifest["spec"], "volumeClaimTemplates": claims}}
    return manifest


def _labeled(manifest: Manifest, path: Sequence[str], entries: Entries) -> Manifest:
    return _changed(manifest, path, partial(with_entries, entries=entries))


def _changed(value: JsonMapping, path: Sequence[str], change: Callable[[JsonMapping], JsonMapping]) -> JsonMapping:
    if not path:
        return change(value)
    return {**value, path[0]: _changed(as_mapping(value.get(path[0])), path[1:], change)}
