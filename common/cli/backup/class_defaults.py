"""Completes the manifest of a cluster that does not exist with the defaults of its class."""

from __future__ import annotations

import dataclasses
from contextlib import suppress

from common.cli.api import Api
from common.cli.applications import applications
from common.cli.errors import CommandError
from common.control.operator import standard_status
from common.control.reporting.class_status import record_patch
from common.features.classes.choice import ClassObservation, choose
from common.kube.errors import Forbidden
from common.kube.resource import NAMESPACE
from common.manifests.document import Document
from common.resources.class_meta import recorded_origin
from common.resources.decode import Malformed, decode
from common.resources.kind import CustomResource, Kind


def with_class_defaults(api: Api, document: Document, namespace: str) -> Document:
    """Return a manifest with the record that the operator would store, if it needs one. Raises CommandError."""
    served = (kind for application in applications() for kind in application.operator().kinds)
    for class_kind in (kind for kind in served if kind.is_class):
        for kind in class_kind.spec.cluster_kinds:
            if (kind.resource.api_version, kind.resource.kind) == (document.api_version, document.kind):
                with suppress(Malformed):  # the caller reports it
                    return _completed(api, class_kind, kind, document, document.namespace or namespace)
    return document


def _completed(api: Api, class_kind: Kind, kind: Kind, document: Document, namespace: str) -> Document:
    manifest = {**document.object, "metadata": {**(document.object.get("metadata") or {}), "namespace": namespace}}
    cluster = decode(kind, manifest)
    if cluster.problem is None:
        return document
    choice = choose(_observe(api, class_kind, cluster))
    if choice.obstacle is not None:
        raise CommandError(str(document.locate(choice.obstacle.message)))
    if choice.record is None:
        return document
    status = record_patch(cluster, choice.record, standard_status)
    return dataclasses.replace(document, object={**document.object, "status": status})


def _observe(api: Api, class_kind: Kind, cluster: CustomResource) -> ClassObservation:
    classes = labels = None
    with suppress(Forbidden):
        classes = {
            found["metadata"]["name"]: decode(class_kind, found) for found in api.list_(class_kind.resource, None)
        }
    with suppress(Forbidden):
        labels = (api.get(NAMESPACE, "", cluster.metadata.namespace) or {"metadata": {}})["metadata"].get("labels", {})
    origin = recorded_origin(cluster.metadata.annotations)
    return ClassObservation(
        cluster=cluster, class_kind=class_kind, classes=classes, namespace_labels=labels, origin=origin
    )
