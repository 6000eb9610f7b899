"""Relates a deleted cluster to the new one that takes its place under another name, or in another namespace."""

import asyncio
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress
from typing import NamedTuple

from msgspec.structs import replace

from common.cli.applications import applications_for
from common.cli.features.values import mappings, value
from common.cli.preview import files
from common.cli.preview.result import Preview
from common.cli.preview.worlds import Overlay, load_worlds
from common.cli.session import Session
from common.control.annotations.values import parse_namespaces, parse_yaml
from common.control.reconcile.bookkeeping import resource_key
from common.engine.forecast.result import Forecast
from common.features.backups.recovery.search import EARLIER_BACKUPS_IGNORED, SEARCH_FAILED
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.observe_schedules import effective_schedules
from common.features.recoverability.assessment import assess
from common.keys import DECLARED, user_keys
from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.resource import NAMESPACE, POD, PVC
from common.manifests.document import Document
from common.resources.kind import Kind
from common.workload.restore_from import split_reference

type _Subject = tuple[str, str, str]


class _Source(NamedTuple):
    """What a successor needs to know about a deleted cluster."""

    shared_with: str
    has_class_backups: bool
    recovery_point: str = ""
    """The time up to which a recovery would get its data; empty if there is none, or if that is not known."""
    volumes: frozenset[tuple[str, str]] = frozenset()
    """The kinds and names of the objects that hold its data."""


def with_renames(
    previews: Sequence[Preview], base: Iterable[Document], namespace: str, session: Session | None
) -> list[Preview]:
    """Say what each new cluster gets of a deleted one. `session` is None under --offline."""
    earlier = {(one.kind, one.namespace or namespace, one.name): one for one in base}
    results = list(previews)
    deleted = {one.subject: index for index, one in enumerate(previews) if _is_deleted_cluster(one, earlier)}
    for index, new in enumerate(previews):
        if new.document is None or (kind := files.kind_of(new.document)) is None or not kind.is_cluster:
            continue
        named = _predecessor(new, new.document)
        if named in deleted and _has_not_started(new, kind, earlier, session):
            old = results[deleted[named]]
            live = None if session is None else asyncio.run(_of_live_cluster(old, new.namespace, kind, session))
            source = live or _of_manifest(earlier[named])
            results[index] = _as_successor(old, new, new.document, source)
            if source.recovery_point and _may_read(old, new, source):
                holders = {named} if old.namespace == new.namespace else {named, (NAMESPACE.kind, "", old.namespace)}
                results = [_hand_over(one, new, source) if one.subject in holders else one for one in results]
        elif named not in deleted and new.action == "create" and new.subject not in earlier:
            results[index] = _with_notes(new, _remedies(new, kind, (previews[one] for one in deleted.values())))
    return results


def _is_deleted_cluster(preview: Preview, earlier: dict[_Subject, Document]) -> bool:
    document = earlier.get(preview.subject) if preview.action == "delete" else None
    return document is not None and (kind := files.kind_of(document)) is not None and kind.is_cluster


def _uses_annotation(preview: Preview) -> bool:
    return preview.kind in DECLARED[user_keys.RESTORE_FROM].on


def _predecessor(preview: Preview, document: Document) -> _Subject | None:
    restore_from: object = value(document.object, dict, "spec", "restoreFrom")
    if _uses_annotation(preview):
        restore_from = parse_yaml(value(document.object, str, "metadata", "annotations", user_keys.RESTORE_FROM), dict)
    namespace, name = split_reference(value(restore_from, str, "predecessor"), preview.namespace)
    return (preview.kind, namespace, name) if name else None


def _has_not_started(new: Preview, kind: Kind, earlier: dict[_Subject, Document], session: Session | None) -> bool:
    """The field stays in Git, and says nothing about a later cluster with the former name."""
    if session is None:
        return new.subject not in earlier
    if new.action == "create":
        return True
    with suppress(Forbidden):
        conditions = mappings(session.api.get(kind.resource, new.namespace, new.name), "status", "conditions")
        return any((one.get("type"), one.get("status")) == (EARLIER_BACKUPS_IGNORED, "Unknown") for one in conditions)
    return False


def _of_manifest(document: Document) -> _Source:
    """Only the live cluster shows a default class, and whether there is a backup."""
    annotations = value(document.object, dict, "metadata", "annotations")
    has_class = bool(value(document.object, str, "spec", "className") or annotations.get(user_keys.CLASS))
    has_own = any("destination" in schedule for schedule in mappings(document.object, "spec", "snapshots"))
    return _Source(value(annotations, str, user_keys.SHARE_BACKUPS_WITH), has_class and not has_own)


async def _of_live_cluster(old: Preview, new_namespace: str, kind: Kind, session: Session) -> _Source | None:
    """The backups on a PVC cannot follow the cluster to another namespace."""
    (application,) = applications_for([old])
    async with Client(session.access) as client, Overlay(session.access, ()) as overlay:
        world = (await load_worlds(application.operator(), client, overlay, [old.namespace])).before
    cluster = world.custom[kind.key].get(old.namespace, old.name)
    if cluster is None:
        return None
    key = resource_key(cluster)
    schedules = effective_schedules(cluster, world)
    grant = recorded_grant(cluster)
    granted = () if grant is None else grant.secret_names
    readable = (one for one in schedules if one.spec.destination.volume is None or new_namespace == old.namespace)
    assessments = [assess(one.evidence, world.now, is_current=False) for one in readable]
    points = (one.loss.recovery_point for one in assessments if one.loss and not one.loss.omitted)
    return _Source(
        shared_with=cluster.metadata.annotations.get(user_keys.SHARE_BACKUPS_WITH, ""),
        has_class_backups=any(one.spec.destination.secret_name in granted for one in schedules),
        recovery_point="" if any(one.doubt for one in assessments) else max(points, default=""),
        volumes=frozenset((one.kind, found.metadata.name) for one in (PVC, POD) for found in world.owned(key, one)),
    )


def _may_read(old: Preview, new: Preview, source: _Source) -> bool:
    return not source.has_class_backups or new.namespace in (old.namespace, *parse_namespaces(source.shared_with))


def _as_successor(old: Preview, new: Preview, document: Document, source: _Source) -> Preview:
    if not _may_read(old, new, source):
        message = (
            f"It would wait for the backups of {old}, which does not share them with namespace {new.namespace}. Apply "
            f"the annotation {user_keys.SHARE_BACKUPS_WITH}={new.namespace} to that cluster first, and delete it in a "
            "later change"
        )
        field = "metadata.annotations" if _uses_annotation(new) else "spec.restoreFrom.predecessor"
        return replace(new, findings=(*new.findings, document.locate(message, field, reason=SEARCH_FAILED)))
    if not source.recovery_point:
        return _with_notes(new, [f"It starts only if {old} has a backup, and none is known that it can rely on."])
    note = f"It starts from the newest backup of {old}, now that of {source.recovery_point}, and lacks later writes."
    return _with_notes(new, [note])


def _hand_over(deleted: Preview, new: Preview, source: _Source) -> Preview:
    """The volumes that go with a cluster or its Namespace are no loss, because its successor gets a backup."""
    why = f"{new} starts from the backups instead"
    losses = tuple(
        replace(loss, why=why, replicated=True) if (loss.kind, loss.name) in source.volumes else loss
        for loss in deleted.forecast.data_loss
    )
    return replace(deleted, forecast=replace(deleted.forecast, data_loss=losses))


def _remedies(new: Preview, kind: Kind, deleted: Iterable[Preview]) -> Iterator[str]:
    setting = f"the annotation {user_keys.RESTORE_FROM}" if _uses_annotation(new) else "spec.restoreFrom"
    for old in deleted:
        if old.kind == new.kind and (old.namespace == new.namespace or old.name == new.name):
            name = old.name if old.namespace == new.namespace else f"{old.namespace}/{old.name}"
            note = f"If it replaces {old}: a new name or namespace makes a new cluster, on new volumes."
            remedy = f" To start from that cluster's backups, set {setting} to {{predecessor: {name}}}."
            yield note + remedy if kind.isolate_copy is not None else note


def _with_notes(preview: Preview, notes: Iterable[str]) -> Preview:
    return replace(preview, forecast=preview.forecast.with_notes_of(Forecast(messages=tuple(notes))))
