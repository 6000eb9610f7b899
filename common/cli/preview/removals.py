"""Previews the objects whose manifests were removed or renamed, as a GitOps tool would prune them."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from msgspec.structs import replace

from common.cli.api import Object
from common.cli.applications import applications, applications_for
from common.cli.features.values import value
from common.cli.preview import files
from common.cli.preview.coverage import FLUX_GROUP, Ledger, group_and_kind
from common.cli.preview.deletion import deletion_forecast, root_key_forecast
from common.cli.preview.result import Preview
from common.cli.preview.schedules import Change, with_ended_backups
from common.cli.preview.worlds import Overlay, Worlds, load_worlds
from common.cli.session import Session
from common.engine.forecast.result import Forecast
from common.kube.client import Client
from common.kube.errors import Forbidden
from common.kube.resource import CRD, NAMESPACE, PVC, SECRET, Resource
from common.manifests.document import Document

_OF_ANY_APPLICATION = (CRD, NAMESPACE, PVC, SECRET)
"""The built-in kinds whose deletion can take data or backups with it."""
_PRUNING_PROTECTIONS = (
    (f"{FLUX_GROUP}/name", f"{FLUX_GROUP}/prune", "disabled"),
    ("argocd.argoproj.io/tracking-id", "argocd.argoproj.io/sync-options", "Prune=false"),
    ("meta.helm.sh/release-name", "helm.sh/resource-policy", "keep"),
)
"""The key with which a tool marks its objects, and the key and value with which it keeps one."""
_UNKNOWN_NAME = "It was removed, and its name is not substituted, so the effects are not known"
_UNRENDERED = "It was removed. What it has deployed is not rendered, and may be deleted with it"
_OFFLINE = Forecast(messages=("What is deleted with it is not known without the cluster.",))


def removed_documents(base: Sequence[Document], present: Sequence[Document], namespace: str) -> list[Document]:
    """Return the documents of the base whose object the input no longer has, in any file or API version."""

    def identity(document: Document) -> tuple[object, ...]:
        return group_and_kind(document), document.namespace or namespace, document.name

    kept = set(map(identity, present))
    return list({identity(one): one for one in base if one.name and identity(one) not in kept}.values())


def preview_removals(
    removed: Sequence[Document], present: Sequence[Document], namespace: str, session: Session | None, ledger: Ledger
) -> list[Preview]:
    """Return a preview for each of these objects that concerns the operators. `session` is None under --offline."""
    resources = files.previewed_kinds(removed) | {(one.api_version, one.kind): one for one in (CRD, PVC)}
    for unchecked in Ledger().close(removed, (), resources).unchecked:
        if unchecked.cause == "unrendered":
            ledger.add(replace(unchecked, message=_UNRENDERED))
    previews = []
    deleted = {}
    for document in removed:
        resource = resources.get((document.api_version, document.kind))
        if resource is None or not (resource in _OF_ANY_APPLICATION or files.is_reconciled(document)):
            continue
        scope = (document.namespace or namespace) if resource.namespaced else ""
        preview = Preview(document.api_version, document.kind, scope, document.name, "delete")
        if "${" in scope + document.name:
            ledger.name(document, "variable", _UNKNOWN_NAME, any_effect=resource != SECRET)
        elif session is None:
            previews.append(replace(preview, forecast=_OFFLINE))
        elif (live := _live(session, resource, preview, document)) is not None:
            if protection := _protection(live):
                note = f"Its manifest was removed, but {protection} keeps it from being pruned."
                previews.append(replace(preview, action="unchanged", forecast=Forecast(messages=(note,))))
            elif root_key := root_key_forecast(preview.name, value(live, dict, "metadata", "labels")):
                previews.append(replace(preview, forecast=root_key))
            else:
                deleted[preview] = resource
    if session is not None and deleted:
        worlds = asyncio.run(_load(session, deleted))
        change = Change.of(deleted, present, namespace)
        forecasts = {
            one: deletion_forecast(resource, one.namespace, one.name, change, worlds)
            for one, resource in deleted.items()
        }
        relevant = (one for one in deleted if deleted[one] not in _OF_ANY_APPLICATION or forecasts[one] != Forecast())
        previews += (replace(one, forecast=forecasts[one]) for one in relevant)
        previews = with_ended_backups(previews, change, worlds)
    return previews


def _live(session: Session, resource: Resource, preview: Preview, document: Document) -> Object | None:
    """An object that may not be read is assumed to exist."""
    with suppress(Forbidden):
        return session.api.get(resource, preview.namespace, preview.name)
    return document.object


def _protection(live: Object) -> str:
    marks = value(live, dict, "metadata", "labels") | value(live, dict, "metadata", "annotations")
    used = [(key, keep) for mark, key, keep in _PRUNING_PROTECTIONS if mark in marks]
    is_kept = all(keep in map(str.strip, str(marks.get(key)).split(",")) for key, keep in used)
    return used[0][0] if used and is_kept else ""


async def _load(session: Session, deleted: dict[Preview, Resource]) -> list[Worlds]:
    namespaces = {one.name if resource == NAMESPACE else one.namespace for one, resource in deleted.items()} - {""}
    concerns_all = any(resource in _OF_ANY_APPLICATION for resource in deleted.values())
    concerned = applications() if concerns_all else applications_for(deleted)
    async with Client(session.access) as client, Overlay(session.access, ()) as overlay:
        return [await load_worlds(one.operator(), client, overlay, sorted(namespaces)) for one in concerned]
