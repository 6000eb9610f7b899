"""Relates a deleted cluster to the new one that takes its place under another name, or in another namespace."""

import asyncio
from collections.abc import Iterable, Iterator, Sequence
from contextlib import suppress

from msgspec.structs import replace

from common.cli.features.values import mappings, value
from common.cli.preview import files
from common.cli.preview.result import Preview
from common.cli.preview.succession import Succession, missing_consent, read_succession
from common.cli.session import Session
from common.control.annotations.values import parse_namespaces, parse_yaml
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.recovery.search import EARLIER_BACKUPS_IGNORED, SEARCH_FAILED
from common.keys import DECLARED, user_keys
from common.kube.errors import Forbidden
from common.kube.resource import NAMESPACE
from common.manifests.document import Document
from common.resources.kind import Kind
from common.text import format_names
from common.workload.restore_from import split_reference

type _Subject = tuple[str, str, str]


RECENT_SECONDS = 600
"""A backup that lacks no more than this counts as the one that was taken for the rename."""


def with_renames(
    previews: Sequence[Preview], base: Iterable[Document], namespace: str, session: Session | None
) -> list[Preview]:
    """Say what each new cluster gets of a deleted one. `session` is None under --offline."""
    earlier = {(one.kind, one.namespace or namespace, one.name): one for one in base}
    results = list(previews)
    outcomes = [one.outcome for one in previews if one.outcome is not None]
    deleted = {one.subject: index for index, one in enumerate(previews) if _is_deleted_cluster(one, earlier)}
    for index, new in enumerate(previews):
        if new.document is None or (kind := files.kind_of(new.document)) is None or not kind.is_cluster:
            continue
        named = _predecessor(new, new.document)
        if named in deleted and _has_not_started(new, kind, earlier, session):
            old = results[deleted[named]]
            live = None if session is None else asyncio.run(read_succession(old, new, kind, outcomes, session))
            succession = live or _of_manifest(old, new, earlier[named])
            results[index] = _as_successor(old, new, new.document, succession, is_live=live is not None)
            if _is_recent(succession):
                holders = {named} if old.namespace == new.namespace else {named, (NAMESPACE.kind, "", old.namespace)}
                results = [_hand_over(one, new, succession) if one.subject in holders else one for one in results]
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


def _of_manifest(old: Preview, new: Preview, document: Document) -> Succession:
    """Only the live cluster shows a default class, and whether there is a backup."""
    annotations = value(document.object, dict, "metadata", "annotations")
    has_class = bool(value(document.object, str, "spec", "className") or annotations.get(user_keys.CLASS))
    has_own = any("destination" in schedule for schedule in mappings(document.object, "spec", "snapshots"))
    readers = (old.namespace, *parse_namespaces(value(annotations, str, user_keys.SHARE_BACKUPS_WITH)))
    needs_consent = has_class and not has_own and new.namespace not in readers
    return Succession(obstacle=missing_consent(old, new.namespace) if needs_consent else "")


def _is_recent(succession: Succession) -> bool:
    """A hibernated cluster takes no writes, so its backup does not age."""
    return succession.loss is not None and succession.loss.seconds <= RECENT_SECONDS


def _as_successor(old: Preview, new: Preview, document: Document, succession: Succession, *, is_live: bool) -> Preview:
    if succession.obstacle:
        field = "metadata.annotations" if _uses_annotation(new) else "spec.restoreFrom.predecessor"
        return replace(new, findings=(*new.findings, document.locate(succession.obstacle, field, reason=SEARCH_FAILED)))
    new = _with_notes(new, succession.notes)
    if succession.retained_pvcs:
        why = (
            f"{new} starts from the retained PVCs {format_names(succession.retained_pvcs)}, and gets none of this "
            "cluster's data. Delete those PVCs first, or remove predecessor if you want to revert to their data"
        )
        return _with_loss(new, old, why)
    if succession.loss is None:
        note = f"It starts only if {old} has a backup, and none is known that it can rely on."
        new = _with_notes(new, [note])
        why = f"It has no backup that {new} can rely on. Run `triad report` for the cause"
        return _with_loss(new, old, why) if is_live else new
    point = succession.loss.recovery_point
    if not _is_recent(succession):
        remedy = f"First stop the clients, apply this manifest, and wait until it has succeeded: {succession.snapshot}"
        return _with_loss(new, old, f"{new} starts from its backup of {point}, and lacks all later writes. {remedy}")
    note = f"It starts from the newest backup of {old}, now that of {point}, and lacks later writes."
    return _with_notes(new, [note])


def _with_loss(new: Preview, old: Preview, why: str) -> Preview:
    """It is a loss even if the predecessor's PVCs stay, because nothing merges their data into the successor's."""
    losses = (*new.forecast.data_loss, DataLoss(old.kind, old.name, why))
    return replace(new, forecast=replace(new.forecast, data_loss=losses))


def _hand_over(deleted: Preview, new: Preview, succession: Succession) -> Preview:
    """The volumes that go with a cluster or its Namespace are no loss, because its successor gets a backup."""
    why = f"{new} starts from the backups instead"
    losses = tuple(
        replace(loss, why=why, replicated=True) if (loss.kind, loss.name) in succession.volumes else loss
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
