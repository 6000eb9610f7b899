"""Snapshots and restores run once, even if their resource is re-created. Pure.

Backup tools keep annotations and drop the status, so an annotation holds a copy of the final status. A manifest in Git
has neither, so successful restores are also listed in a history ConfigMap that outlives them, and in
the cluster's backups, which outlive the namespace.
"""

from __future__ import annotations

import hashlib
from collections.abc import Mapping

import msgspec

from common.control.operator import World
from common.control.plan import Condition, Plan, Reason
from common.control.reporting.readiness import DERIVED_CONDITIONS
from common.json_types import JsonDict
from common.keys import core_keys, user_keys
from common.kube.objects import ObjectMeta
from common.kube.resource import CONFIG_MAP, PVC
from common.resources.kind import CustomResource, Kind
from common.text import epoch
from common.workload.carried_out import DIGEST_LENGTH, CarriedOut
from common.workload.manifests import decode_or_none
from common.workload.names import INSTANCE_LABEL
from common.workload.payload import stored_data

ANNOTATION = core_keys.RUN_RECORD
RUN_ANNOTATION = user_keys.RUN
"""Annotation set by users: a new value makes the same manifest a new run."""
FINAL_PHASES = frozenset({"Succeeded", "Failed"})
HISTORY_ENTRIES = 1000  # for each namespace and application
RECHECK_SECONDS = 60.0
SEARCH_POLL_SECONDS = 5.0
SEARCH_START_SECONDS = 3600.0
"""A cluster that has reported no search by this age is not waited for."""
_BEFORE_START = ("", "Pending", "Verifying")
_SEARCHING = "SearchingBackups"
_UNFINISHED_SEARCH = (_SEARCHING, "BackupSearchFailed")
_VELERO = "velero.io/restore-name"
_TOOL_MARKERS = frozenset(
    {
        _VELERO,
        INSTANCE_LABEL,  # Argo CD's tracking label before 3.0
        "argocd.argoproj.io/instance",
        "argocd.argoproj.io/tracking-id",
        "kustomize.toolkit.fluxcd.io/name",
        "helm.toolkit.fluxcd.io/name",
        "meta.helm.sh/release-name",
    }
)


class RunRecord(msgspec.Struct, frozen=True, omit_defaults=True):
    """The value of the annotation."""

    name: str
    uid: str
    identity: str
    run: str = ""
    status: JsonDict | None = None
    """The final status; None until there is one."""


def may_run(resource: CustomResource, world: World) -> bool:
    """Whether the resource is not a copy of one that already ran. For controllers that read restores directly."""
    return blocked(resource, world) is None


def is_tool_managed(resource: CustomResource) -> bool:
    """Whether a GitOps or backup tool created the resource, judging by its labels and annotations."""
    return not _TOOL_MARKERS.isdisjoint({*resource.metadata.labels, *resource.metadata.annotations})


def blocked(resource: CustomResource, world: World) -> Plan | None:
    """Return the recorded result or the blocking reason of a resource that must not run, or None if it may run."""
    one_shot = resource.kind.one_shot
    meta = resource.metadata
    if one_shot is None or resource.spec is None or is_final(resource.kind, resource.status):
        return None
    record = _record(resource)
    # Users can write the annotation, so it must not plant a status that the operator would act on.
    if record and record.status and is_final(resource.kind, record.status) and record.identity == identity(resource):
        return _result(record.status)
    if one_shot.overwrites is None:
        return None
    if ran_before_loss(resource, world):
        plan = block_repeat("AlreadyRestored", "The backups record that a restore with this name and spec has run")
        # Without a record of its own, the history ConfigMap blocks it even if the cluster's resource is recreated.
        return msgspec.structs.replace(plan, annotations={ANNOTATION: None})
    if (waiting := _await_search(resource, world)) is not None:
        return waiting
    if record is not None and record.uid == meta.uid:
        return None
    run = meta.annotations.get(RUN_ANNOTATION, "")
    if (record.run == run) if record is not None else (_VELERO in meta.labels and not run):
        return block_repeat(
            "Imported", f"{resource.kind.resource.kind} {meta.name} was imported and may have run before"
        )
    finished = history(resource, world).get(identity(resource))
    deliberate = one_shot.reuses_name and not is_tool_managed(resource)
    if finished is None or deliberate or not _has_data(one_shot.overwrites(resource), meta.namespace, world):
        return None
    return block_repeat("AlreadyRestored", f"A restore with this name and spec had already run by {finished}")


def ran_before_loss(resource: CustomResource, world: World) -> bool:
    """Whether the backups that a restore's cluster has found record that the same restore has run."""
    cluster = _target(resource, world)
    return cluster is not None and _digest(resource) in CarriedOut.of(cluster.metadata).inherited


def started_restores(cluster: ObjectMeta, world: World) -> tuple[str, ...]:
    """Return the digests of a cluster's restores that have started and may be in Git, the newest first.

    The first backup after a restore can precede its result, and one that has failed may succeed the next time.
    """
    runs = (run for store in world.custom.values() for run in store.of((cluster.namespace, cluster.name)))
    restores = (run for run in runs if run.kind.family == "restore" and run.metadata.controller is None)
    started = (one for one in restores if not _is_before_start(one) or identity(one) in history(one, world))
    return tuple(map(_digest, sorted(started, key=lambda one: one.metadata.creation_timestamp, reverse=True)))


def _target(resource: CustomResource, world: World) -> CustomResource | None:
    """Return the cluster whose data a restore from Git is about to replace, unless that restore has created it."""
    one_shot = resource.kind.one_shot
    if one_shot is None or one_shot.overwrites is None or resource.spec is None or one_shot.reuses_name:
        return None
    if resource.metadata.controller is not None or not _is_before_start(resource):
        return None
    meta = resource.metadata
    name = one_shot.overwrites(resource)
    namesakes = filter(None, (store.get(meta.namespace, name) for store in world.custom.values()))
    clusters = (one for one in namesakes if one.kind.accepted_spec)
    return next((one for one in clusters if one.metadata.annotations.get(core_keys.RESTORE_UID) != meta.uid), None)


def _is_before_start(restore: CustomResource) -> bool:
    return restore.status.get("phase", "") in _BEFORE_START


def _digest(restore: CustomResource) -> str:
    return identity(restore)[:DIGEST_LENGTH]


def _await_search(restore: CustomResource, world: World) -> Plan | None:
    """Only the backups of a new cluster tell whether a restore has run. The `triad` command makes only new ones."""
    cluster = _target(restore, world)
    if cluster is None or world.offline or world.is_preview or not getattr(cluster.spec, "snapshots", None):
        return None
    found = cluster.metadata
    has_started = core_keys.INVENTORY in found.annotations or _has_pvcs(found.name, found.namespace, world)
    search = cluster.condition("EarlierBackupsIgnored")
    is_recent = world.now < epoch(found.creation_timestamp) + SEARCH_START_SECONDS
    is_searching = search.get("reason") in _UNFINISHED_SEARCH if search else is_recent
    is_new = restore.metadata.annotations.get(RUN_ANNOTATION) in (found.uid, restore.metadata.name)
    if has_started or is_new or not is_searching:
        return None
    message = (
        f"Waiting for {found.name} to search its backups, which record whether this restore has run before. "
        f"To run it at once, set the annotation {RUN_ANNOTATION} to {found.uid}"
    )
    return Plan(
        conditions=(Condition("Succeeded", "Unknown", _SEARCHING, message),),
        status={"phase": "Pending", "message": message},
        reasons=(Reason(_SEARCHING, message),),
        requeue_after=SEARCH_POLL_SECONDS,
    )


def block_repeat(code: str, finding: str) -> Plan:
    """Return the plan that blocks a repeated restore and explains how to repeat it deliberately."""
    message = (
        f"{finding}. It is blocked because it would overwrite newer data. "
        f'To run it again, set the annotation {RUN_ANNOTATION} to a new value, such as "2". Otherwise delete it.'
    )
    return Plan(
        conditions=(Condition("Succeeded", "Unknown", code, message), Condition("Accepted", "False", code, message)),
        status={"phase": "Pending", "message": message},
        reasons=(Reason(code, message),),
        requeue_after=RECHECK_SECONDS,
    )


def is_final(kind: Kind, status: Mapping[str, object]) -> bool:
    """Whether a status is the result of a one-shot resource."""
    return kind.one_shot is not None and kind.one_shot.phase(status) in FINAL_PHASES


def annotation(resource: CustomResource, status: Mapping[str, object]) -> str | None:
    """Return the record to write for a resource that is running or has run, or None if it is up to date."""
    meta = resource.metadata
    before = _record(resource)
    final = is_final(resource.kind, status)
    digest = identity(resource)
    if before is not None and (before.uid, before.identity, before.status is not None) == (meta.uid, digest, final):
        return None
    record = RunRecord(
        meta.name, meta.uid, digest, meta.annotations.get(RUN_ANNOTATION, ""), dict(status) if final else None
    )
    return msgspec.json.encode(record).decode()


def identity(resource: CustomResource) -> str:
    """Return a digest that copies of a manifest share. It omits defaults, so that a new field does not change it."""
    meta = resource.metadata
    parts = [resource.kind.key, meta.name, meta.annotations.get(RUN_ANNOTATION, ""), _without_defaults(resource.spec)]
    return hashlib.sha256(msgspec.json.encode(parts, order="sorted")).hexdigest()[:32]


def history_name(kind: Kind) -> str:
    """Return the name of the ConfigMap that lists the successful restores of a namespace."""
    return f"{kind.singular}-history"


def history(resource: CustomResource, world: World) -> dict[str, str]:
    """Return the completion times of successful restores, by identity."""
    return stored_data(world.store(CONFIG_MAP).get(resource.metadata.namespace, history_name(resource.kind)))


def _record(resource: CustomResource) -> RunRecord | None:
    """Return the run record, ignoring one that was copied from a resource with another name."""
    record = decode_or_none(resource.metadata.annotations.get(ANNOTATION, ""), RunRecord)
    return record if record is not None and record.name == resource.metadata.name else None


def _result(status: Mapping[str, object]) -> Plan:
    try:
        conditions = msgspec.convert(status.get("conditions") or (), tuple[Condition, ...])
    except msgspec.ValidationError:
        conditions = ()
    return Plan(
        conditions=tuple(c for c in conditions if c.type not in {"Accepted", *DERIVED_CONDITIONS}), status=status
    )


def _has_data(cluster: str, namespace: str, world: World) -> bool:
    """Whether the cluster or one of its PVCs exists. If neither does, a repeated restore overwrites nothing."""
    resources = (store.get(namespace, cluster) for store in world.custom.values())
    exists = any(found is not None and found.kind.accepted_spec for found in resources)
    return exists or _has_pvcs(cluster, namespace, world)


def _has_pvcs(cluster: str, namespace: str, world: World) -> bool:
    return any(
        pvc.metadata.namespace == namespace and pvc.metadata.labels.get(INSTANCE_LABEL) == cluster
        for pvc in world.store(PVC)
    )


def _without_defaults(value: object) -> object:
    if isinstance(value, msgspec.Struct):
        former = getattr(value, "former_defaults", {})
        return {
            field.encode_name: _without_defaults(given)
            for field in msgspec.structs.fields(value)
            if (given := getattr(value, field.name))
            != (field.default if field.default_factory is msgspec.NODEFAULT else field.default_factory())
            and given != former.get(field.name, msgspec.NODEFAULT)
        }
    if isinstance(value, Mapping):
        return {name: _without_defaults(item) for name, item in value.items()}
    return [_without_defaults(item) for item in value] if isinstance(value, list | tuple) else value
