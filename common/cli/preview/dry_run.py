"""Asks the API server what an object would become. Every request that could write has dryRun=All."""

from __future__ import annotations

import uuid
from dataclasses import dataclass, replace
from urllib.parse import quote

import msgspec

from common.cli.api import FIELD_MANAGER, MERGE_PATCH, Api, Object
from common.cli.preview.merge import Update, merge_locally, plan_update, visible
from common.kube.client import APPLY_PATCH, yaml_safe
from common.kube.errors import Conflict, Forbidden, Invalid, NotFound
from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from common.manifests.document import Document
from common.resources.crd import object_schema
from common.resources.decode import format_validation_error
from common.resources.kind import Kind
from common.text import timestamp


@dataclass(frozen=True)
class Outcome:
    """An object before and after its manifest is applied."""

    resource: Resource
    namespace: str
    name: str
    before: Object | None = None
    after: Object | None = None
    """None if the manifest is rejected or the object cannot be read."""
    document: Document | None = None
    rejection: str = ""
    unknown: str = ""
    messages: tuple[str, ...] = ()

    @property
    def changed(self) -> bool:
        """Whether the object is created or updated."""
        return self.after is not None and (self.before is None or visible(self.before) != visible(self.after))


def dry_run(api: Api, resource: Resource, namespace: str, document: Document, kind: Kind | None) -> Outcome:
    """Return the outcome of applying a document. If the API server cannot tell, it is merged with `kind`'s defaults."""
    outcome = Outcome(resource, namespace, document.name, document=document)
    manifest = {**document.object, "metadata": {**document.object["metadata"], "namespace": namespace or None}}
    try:
        live = api.get(resource, namespace, document.name)
    except Forbidden:
        if resource.plural in api.served(resource):  # without its CRD, users have no rights to a kind either
            where = f" in namespace {namespace}" if namespace else ""
            return replace(outcome, unknown=f"You may not get {resource.plural}{where}, so the effects are not known.")
        live = None
    outcome = replace(outcome, before=live)
    update = None if live is None else plan_update(live, manifest)
    try:
        return _create(api, outcome, manifest) if update is None else _update(api, outcome, update)
    except (Invalid, Conflict) as error:
        return replace(outcome, rejection=error.message)
    except (Forbidden, NotFound) as error:
        verb = "create" if live is None else "patch"
        if resource.plural not in api.served(resource):
            cause = f"The CRD of {resource.kind} is not installed"
        elif isinstance(error, NotFound):
            cause = f"Namespace {namespace} does not exist"
        elif not api.may(verb, resource, namespace):
            cause = f"You may not {verb} {resource.plural}"
        else:  # a quota or an admission policy
            return replace(outcome, rejection=error.message)
    outcome = replace(outcome, messages=(f"{cause}, so the API server has not validated the manifest.",))
    return merged_locally(api, outcome, manifest if update is None else update.patch, kind)


def merged_locally(api: Api, outcome: Outcome, patch: Object, kind: Kind | None) -> Outcome:
    """Return the outcome of a merge patch without asking the API server."""
    stored = outcome.before or {"metadata": {"uid": str(uuid.uuid4()), "creationTimestamp": timestamp(api.now())}}
    after = merge_locally(stored, patch, object_schema(kind) if kind else {})
    try:
        msgspec.convert(after["metadata"], ObjectMeta)
    except msgspec.ValidationError as invalid:
        return replace(outcome, rejection=format_validation_error(str(invalid), "metadata"))
    return replace(outcome, after=after)


def _create(api: Api, outcome: Outcome, manifest: Object) -> Outcome:
    metadata = {name: value for name, value in manifest["metadata"].items() if name != "resourceVersion"}
    return replace(outcome, after=api.create(outcome.resource, {**manifest, "metadata": metadata}, dry_run=True))


def _update(api: Api, outcome: Outcome, update: Update) -> Outcome:
    path = outcome.resource.path(outcome.namespace, quote(outcome.name, safe=":"))
    query = {"dryRun": "All", "fieldValidation": "Strict", "fieldManager": update.manager or FIELD_MANAGER}
    if not update.manager:
        return replace(outcome, after=api.json("PATCH", path, update.patch, query=query, content_type=MERGE_PATCH))
    body = yaml_safe(msgspec.json.encode(update.manifest))
    try:
        return replace(outcome, after=api.json("PATCH", path, body, query=query, content_type=APPLY_PATCH))
    except Conflict as conflict:
        forced = api.json("PATCH", path, body, query={**query, "force": "true"}, content_type=APPLY_PATCH)
        return replace(outcome, after=forced, messages=(f"Server-side apply must force conflicts. {conflict.message}",))
