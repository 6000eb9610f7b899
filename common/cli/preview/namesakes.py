"""Detects manifests that look new only because they are compared with the wrong namespace."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Sequence

from msgspec.structs import replace

from common.cli.preview.result import Preview
from common.cli.session import Session
from common.kube.errors import Forbidden
from common.kube.resource import Resource
from common.text import format_names

_REMEDY = "Pass the namespace that it is deployed to with -n, or --allow-new if it is new."


def with_namesakes(
    session: Session, previews: Sequence[Preview], clusters: Collection[Resource], *, allow_new: bool
) -> list[Preview]:
    """Name the other namespaces that have a cluster with the name of a new one.

    Its effects are unknown if the manifest leaves the namespace to the tool that applies it, and no cluster of the
    input exists in the assumed one.
    """
    kinds = {(resource.api_version, resource.kind): resource for resource in clusters}
    own = [preview for preview in previews if (preview.api_version, preview.kind) in kinds and preview.document]
    new = {(preview.api_version, preview.kind) for preview in own if preview.action == "create"}
    existing = {kind: _namespaces(session, kinds[kind]) for kind in new}
    unconfirmed = not allow_new and all(preview.action in ("create", "rejected") for preview in own)

    def checked(preview: Preview) -> Preview:
        kind = (preview.api_version, preview.kind)
        forecast = preview.forecast
        if kind not in new or preview.action != "create" or preview.document is None:
            return preview
        doubtful = unconfirmed and not preview.document.namespace
        found = existing[kind]
        if found is not None and (others := found.get(preview.name)):
            text = f"{preview.kind} {preview.name} exists in namespace {format_names(sorted(others))}."
        elif found is None and doubtful and not session.flags.get("namespace"):
            text = f"Namespace {preview.namespace} is that of the context, and you may not look in the others."
        else:
            return preview
        if doubtful:
            return replace(preview, forecast=replace(forecast, unknown=(*forecast.unknown, f"{text} {_REMEDY}")))
        return replace(preview, forecast=replace(forecast, messages=(*forecast.messages, text)))

    return list(map(checked, previews))


def _namespaces(session: Session, resource: Resource) -> dict[str, list[str]] | None:
    """Return the namespaces of each name, or None if the user may not list the kind in all of them."""
    found = defaultdict(list)
    try:
        for item in session.api.list_(resource, None):
            found[item["metadata"]["name"]].append(item["metadata"]["namespace"])
    except Forbidden:
        return None
    return found
