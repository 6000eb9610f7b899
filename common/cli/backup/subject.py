"""Finds the cluster of a snapshot command: live, in the manifests of -f, or only by its name."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import replace

from common.cli.api import Api, Object
from common.cli.applications import applications
from common.cli.backup.class_defaults import with_class_defaults
from common.cli.backup.places import snapshot_resources
from common.cli.clusters import ClusterNotFound, find_cluster, list_clusters, parse_reference
from common.cli.connection.resource import resource_in_effect
from common.cli.errors import USAGE, CommandError
from common.cli.features.application import Application, ClusterKind
from common.cli.features.backup import Backup, Subject
from common.cli.features.cluster import Cluster
from common.control.plan import Refused
from common.manifests.check import check
from common.manifests.document import Document, InputError
from common.manifests.read import read_manifests
from common.resources.decode import Malformed, decode
from common.resources.kind import CustomResource, Kind


def subject_of(cluster: Cluster) -> Subject | None:
    """Return the subject for a live cluster, or None if its kind has no snapshots. Raises CommandError."""
    if _kind(cluster.application, cluster.kind) is None:
        return None
    subject = Subject(cluster.application, cluster.kind, cluster.namespace, cluster.name, cluster)
    return _with_resource(subject, resource_in_effect(cluster, *subject.feature.CLUSTER_KINDS))


def live_subject(api: Api, namespace: str, reference: str) -> Subject:
    """Return the one live cluster with snapshots that the reference means."""
    found = list(filter(None, map(subject_of, list_clusters(api, namespace, reference).clusters)))
    if len(found) == 1:  # an Alertmanager often has the name of its Prometheus
        return found[0]
    raise _no_snapshots(str(find_cluster(api, namespace, reference)))


def find_subject(api: Api, namespace: str, reference: str, files: Sequence[str]) -> Subject:
    """Return the cluster that the reference means, even if it no longer exists."""
    try:
        documents = read_manifests(files)
    except InputError as error:
        raise CommandError(str(error)) from None
    documents = [with_class_defaults(api, document, namespace) for document in documents]
    try:
        return replace(live_subject(api, namespace, reference), documents=documents)
    except ClusterNotFound as error:
        missing = str(error)
    kinds, name = parse_reference(reference)
    candidates = [Subject(a, kind, namespace, name, documents=documents) for a, kind in kinds if _kind(a, kind)]
    if not candidates:
        raise _no_snapshots(reference)
    described = [_with_resource(s, resource) for s in candidates if (resource := manifest_of(s, name)) is not None]
    found = described or list({s.application.package: s for s in reversed(candidates)}.values())
    if len(found) > 1 and not described:
        found = [subject for subject in found if snapshot_resources(api, subject)]
    if len(found) != 1:
        raise CommandError(f"{missing} If it was deleted, give its kind, such as etcd/{name}, or its manifest with -f.")
    return found[0]


def manifest_of(subject: Subject, name: str) -> CustomResource | None:
    """Return the manifest of -f that has the subject's kind and this name. Raises CommandError if it is invalid."""
    kind = _kind(subject.application, subject.kind)
    assert kind is not None  # noqa: S101 - every subject has one
    desired = (kind.resource.api_version, kind.resource.kind, name)
    named = [d for d in subject.documents if (d.api_version, d.kind, d.name) == desired]
    if not named:
        return None
    document = max(named, key=lambda d: d.namespace == subject.namespace)
    if errors := [finding for finding in check(document, kind) if finding.error]:
        raise CommandError(str(errors[0]))
    return _decode(document, kind, subject.namespace)


def _decode(document: Document, kind: Kind, namespace: str) -> CustomResource:
    """The manifest's namespace is kept, because the default prefix of a legacy cluster contains it."""
    metadata = {**document.object["metadata"], "namespace": document.namespace or namespace}
    try:
        resource = decode(kind, {**document.object, "metadata": metadata})
    except Malformed as error:
        raise CommandError(str(document.locate(str(error), error.field))) from None
    if resource.problem is not None:
        raise CommandError(str(document.locate(resource.problem.message, resource.problem.field)))
    return resource


def _with_resource(subject: Subject, resource: CustomResource) -> Subject:
    try:
        subject.feature.hub_spec(resource)
    except Refused as error:
        raise CommandError(f"The spec of {subject} is not supported: {error}") from None
    return replace(subject, resource=resource)


def _kind(application: Application, kind: ClusterKind) -> Kind | None:
    if not application.has_backups:
        return None
    feature: Backup = application.feature("backup").BACKUP
    return next((known for known in feature.CLUSTER_KINDS if known.key == kind.key), None)


def _no_snapshots(what: str) -> CommandError:
    titles = ", ".join(application.title for application in applications() if application.has_backups)
    return CommandError(f"{what} has no snapshots. They exist for {titles}.")


def require_elasticsearch(subject: Subject, fields: Object) -> Object:
    """Return the fields of the flags that only Elasticsearch has. Raises CommandError for another application."""
    if fields and subject.application.title != "Elasticsearch":
        flag = re.sub("[A-Z]", r"-\g<0>", next(iter(fields))).lower()
        raise CommandError(f"--{flag} applies only to Elasticsearch, and not to {subject}.", USAGE)
    return fields
