"""Plans with the Secrets and ConfigMaps whose values are not known, and records what was assumed."""

from __future__ import annotations

import dataclasses
from collections import defaultdict
from collections.abc import Iterator, Sequence

from common.cli.preview import files
from common.cli.preview.assumptions import Assumptions
from common.cli.preview.coverage import RENDERING_PAGE, Ledger
from common.cli.preview.dry_run import Outcome, merged_locally
from common.cli.preview.merge import plan_update
from common.cli.preview.references import LiveClusters, references
from common.cli.preview.unknown.contents import Provided
from common.cli.preview.unknown.syntax import STAND_IN, fits
from common.cli.session import Session
from common.kube.errors import Forbidden
from common.manifests.document import Document
from common.text import format_names
from common.workload.mounts import NOT_READ, Mount

_PEM_SUFFIXES = (".crt", ".key", ".pem")


def assume_offline(documents: Sequence[Document], provided: Sequence[Provided], ledger: Ledger) -> list[Document]:
    """Return the documents and the provided objects. One without data counts as having any key."""
    result = list(documents)
    for item in provided:
        ledger.name(item.document, item.cause, _problem(item))
        manifest = (item._replace(data={}) if item.has_more_keys else item).manifest(None)
        manifest["metadata"] = {**manifest["metadata"], "namespace": item.namespace}
        # A Secret in the files wins over a controller that adds to it.
        result.insert(len(result) if item.is_written else 0, dataclasses.replace(item.document, object=manifest))
    return result


def assume_live(
    session: Session, documents: Sequence[Document], provided: Sequence[Provided], ledger: Ledger
) -> Assumptions:
    """Give each object its live values, and a placeholder for each new one."""
    selected = defaultdict(list)
    for document, mount in _references(documents):
        selected[mount.resource.kind, document.namespace or session.namespace, mount.name].append(mount.key)
    assumed = Assumptions()
    clusters = LiveClusters(session.api)
    for item in (*provided, *_with_unknown_names(documents, provided)):
        namespace = item.namespace or session.namespace
        identity = (item.resource.kind, namespace, item.name)
        if item.has_more_keys:
            assumed.unknown_keys.add(identity)
        if item.has_more_keys or any(key.endswith(_PEM_SUFFIXES) for key in item.data):
            assumed.unparsable.add((namespace, item.name))
        outcome = _outcome(session, item, namespace, selected[identity])
        if outcome is not None and (outcome.changed or outcome.rejection):
            assumed.outcomes.append(outcome)
        if item.is_written:
            assumed.documents.add(item.document)
        sentences = [_problem(item)]
        if outcome is not None and outcome.before is not None:
            sentences.append("The plan keeps the live values")
        if users := list(_users(item, namespace, clusters)):
            sentences.append(f"Other values may restart the pods of {format_names(users)}")
        ledger.name(item.document, item.cause, ". ".join(sentences))
    return assumed


def _outcome(session: Session, item: Provided, namespace: str, selected: Sequence[str]) -> Outcome | None:
    """No dry run is made, because the API server validates the values of some types of Secrets."""
    try:
        live = session.api.get(item.resource, namespace, item.name)
    except Forbidden:
        return None
    if item.has_more_keys:
        keys = [*filter(None, selected), *(() if live else [STAND_IN])]  # an empty Secret would change no keystore
        item = item._replace(data={**dict.fromkeys(keys, NOT_READ), **item.data})
    patch = item.manifest(live)
    patch["metadata"] = {**patch["metadata"], "namespace": namespace}
    if live is not None and item.is_written and not item.has_more_keys:
        patch = plan_update(live, patch).patch
    outcome = Outcome(item.resource, namespace, item.name, live, document=item.document if item.is_written else None)
    return merged_locally(session.api, outcome, patch, None)


def _problem(item: Provided) -> str:
    if not item.is_written:
        return f"The values of its {item.resource.kind} are not known"
    if item.cause == "encrypted":
        return "Its values are encrypted"
    return f"Its values have variables, which `flux build kustomization` substitutes; see {RENDERING_PAGE}"


def _users(item: Provided, namespace: str, clusters: LiveClusters) -> Iterator[str]:
    for cluster in clusters.of(namespace):
        if any((mount.resource, mount.name) == (item.resource, item.name) for mount in references(cluster)):
            yield f"{cluster['kind']} {cluster['metadata']['name']}"


def _references(documents: Sequence[Document]) -> Iterator[tuple[Document, Mount]]:
    """A user resource names only the Secret that the operator writes for it."""
    for document in documents:
        if (kind := files.kind_of(document)) is not None and kind.family != "user":
            yield from ((document, mount) for mount in references(document.object))


def _with_unknown_names(documents: Sequence[Document], provided: Sequence[Provided]) -> Iterator[Provided]:
    """Yield the objects that a reference may or may not find, because either side has a variable."""
    names = [*((item.resource.kind, item.name) for item in provided), *((d.kind, d.name) for d in documents)]
    patterns = [(kind, name.split(STAND_IN)) for kind, name in names if STAND_IN in name and name != STAND_IN]
    for document, mount in _references(documents):
        may_match = any(kind == mount.resource.kind and fits(parts, mount.name) for kind, parts in patterns)
        if may_match or STAND_IN in mount.name or STAND_IN in mount.key:
            yield Provided(document, mount.resource, mount.name, document.namespace, "variable", {}, True)
