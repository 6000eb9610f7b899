"""Builds the World for the `plan` command from manifest files instead of a cluster."""

from __future__ import annotations

import base64
import hashlib
import os
import time
from collections.abc import Iterable, Mapping, Sequence
from typing import Any

import msgspec

from common.control.key import Key
from common.control.operator import Operator, World
from common.control.plan import Refused
from common.kube.informer import Watch
from common.kube.objects import Object
from common.kube.resource import NAMESPACE_NAME_LABEL
from common.kube.store import HasMeta, Store
from common.kube.unstructured import Unstructured, decode_unstructured
from common.manifests.document import Document, Finding, InputError, Unreadable
from common.manifests.read import read_manifests
from common.resources.decode import Malformed, decode, parse_validation_error
from common.resources.kind import CustomResource, Kind
from common.workload import assigned_uids
from common.workload.monitor_labels import configured_monitor_labels
from common.workload.pod_template import as_mapping
from common.workload.registry import Registry

_DEFAULT_CREATION_TIME = "2024-01-01T00:00:00Z"  # fixed, so that objects without one are equally old


class InvalidFile(Refused):
    """A document cannot be loaded."""

    def __init__(self, finding: Finding) -> None:
        super().__init__("FileInvalid", str(finding))
        self.finding = finding


def load_world(operator: Operator, paths: Sequence[str]) -> tuple[World, list[Key]]:
    """Return the World that the files describe, and the keys of the operator's resources in file order.

    Raises Refused if a file is unreadable or invalid.
    """
    world, sources = build_world(operator, read_documents(paths))
    return world, list(sources)


def read_documents(paths: Sequence[str], recursive: bool = False) -> list[Document]:
    """Return the documents of the files. Raises Refused if a file is unreadable or invalid."""
    try:
        return read_manifests(paths, recursive)
    except InputError as error:
        raise Refused("FileUnreadable" if isinstance(error, Unreadable) else "FileInvalid", str(error)) from None


def build_world(
    operator: Operator, documents: Sequence[Document], namespace: str = "default"
) -> tuple[World, dict[Key, Document]]:
    """Return the World that the documents describe, and the document of each of the operator's resources.

    Documents that the operator does not watch are skipped, and the last of two with one name wins. Raises Refused.
    """
    world = World(operator.kinds, operator.watches, clock=time.time, offline=True)
    world.reads_file_secrets = True
    try:
        world.registry = Registry.from_environment(os.environ)
        world.monitor_labels = configured_monitor_labels(os.environ)
        world.assigns_uids = bool(assigned_uids.configured_value(os.environ))
    except ValueError as error:
        raise Refused("EnvironmentInvalid", str(error)) from None
    own = {(k.resource.api_version, k.resource.kind): k for k in operator.kinds}
    watched = _watched(operator)
    sources: dict[Key, Document] = {}
    owners = _owner_uids(documents, namespace)
    for document in documents:
        identity = (document.api_version, document.kind)
        if identity == ("v1", "Namespace") and document.name:
            world.file_namespace_labels[document.name] = _as_stored(document, owners, namespace)["metadata"]["labels"]
        if kind := own.get(identity):
            resource = _decode_own(document, _as_stored(document, owners, namespace, kind.resource.namespaced), kind)
            _replace(world.custom[kind.key], resource)
            sources[Key(kind.key, resource.metadata.namespace, resource.metadata.name)] = document
        elif (watch := watched.get(identity)) and document.name:
            stored = _as_stored(document, owners, namespace)
            _replace(world.store(watch.resource), _decode_watched(document, stored, watch))
            if keys := frozenset({*as_mapping(stored.get("data")), *as_mapping(stored.get("binaryData"))}):
                known = world.file_secret_keys if document.kind == "Secret" else world.file_config_map_keys
                known[stored["metadata"].get("namespace", ""), document.name] = keys
    return world, sources


def _replace(store: Store[Any], found: HasMeta) -> None:
    """A store would ignore a second object with the same resourceVersion."""
    store.discard(found.metadata.namespace, found.metadata.name)
    store.put(found)


def _watched(operator: Operator) -> dict[tuple[str, str], Watch[Any]]:
    """Index the watches by apiVersion and kind, including the other versions in which a kind is served."""
    found = {(w.resource.api_version, w.resource.kind): w for w in operator.watches}
    types = {(w.resource.group, w.resource.kind): w for w in operator.watches}
    for other in (kind.resource for kind in operator.dependents):
        if watch := types.get((other.group, other.kind)):
            found.setdefault((other.api_version, other.kind), watch)
    return found


def _decode_watched(document: Document, manifest: dict[str, Any], watch: Watch[Any]) -> Object:
    try:
        text = msgspec.json.encode(manifest)
        observed: Object = (
            decode_unstructured(text) if watch.view is Unstructured else msgspec.json.decode(text, type=watch.view)
        )
    except msgspec.ValidationError as error:
        invalid = parse_validation_error(str(error), "")
        raise InvalidFile(document.locate(str(invalid), invalid.field)) from None
    return observed


def _decode_own(document: Document, manifest: dict[str, Any], kind: Kind) -> CustomResource:
    try:
        return decode(kind, manifest)
    except Malformed as error:
        raise InvalidFile(document.locate(str(error), error.field)) from None


def _owner_uids(documents: Iterable[Document], namespace: str) -> dict[str, str]:
    """Return the UIDs in owner references, for a resource that comes from Git while its objects come from a cluster."""
    found = {}
    for document in (document for document in documents if document.name):
        owners = document.object["metadata"].get("ownerReferences")
        for owner in owners if isinstance(owners, list) else ():
            if isinstance(owner, Mapping) and isinstance(owner.get("uid"), str):
                found[_identity(owner, document.namespace or namespace, owner.get("name"))] = owner["uid"]
    return found


def _identity(of: Mapping[str, Any], namespace: Any, name: Any) -> str:
    return f"{of.get('apiVersion')}/{of.get('kind')}/{namespace}/{name}"


def _as_stored(
    document: Document, owners: Mapping[str, str], namespace: str, namespaced: bool = True
) -> dict[str, Any]:
    """Fill in what the API server would, and drop the null metadata that `kubectl --dry-run` and charts write."""
    if not document.name:
        message = "Required. Set it to a name such as my-cluster"
        raise InvalidFile(document.finding("metadata.name", "metadata.name", message, error=True))
    metadata = {name: value for name, value in document.object["metadata"].items() if value is not None}
    manifest = {**document.object, "metadata": metadata}
    if document.kind == "Namespace":
        metadata["labels"] = {**as_mapping(metadata.get("labels")), NAMESPACE_NAME_LABEL: document.name}
    elif not namespaced:
        metadata.pop("namespace", None)
    elif metadata.get("namespace", "") == "":
        metadata["namespace"] = namespace
    identity = _identity(manifest, metadata.get("namespace", ""), metadata["name"])
    digest = hashlib.sha256(identity.encode()).hexdigest()
    derived_uid = f"{digest[:8]}-{digest[8:12]}-{digest[12:16]}-{digest[16:20]}-{digest[20:32]}"
    metadata.setdefault("uid", owners.get(identity, derived_uid))
    metadata.setdefault("resourceVersion", "1")
    metadata.setdefault("generation", 1)
    metadata.setdefault("creationTimestamp", _DEFAULT_CREATION_TIME)
    if document.kind == "Secret" and isinstance(manifest.get("stringData"), Mapping):
        encoded = {k: base64.b64encode(str(v).encode()).decode() for k, v in manifest.pop("stringData").items()}
        data = manifest.get("data") or {}
        manifest["data"] = data | encoded if isinstance(data, dict) else data
    return manifest
