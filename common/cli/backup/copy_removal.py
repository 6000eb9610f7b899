"""`triad delete-copy`: deletes a copy with everything that was made for it, or what a deleted copy has left."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

import msgspec

from common.cli import terminal
from common.cli.api import Api, Object
from common.cli.clusters import parse_reference
from common.cli.errors import CommandError
from common.cli.features.application import Application
from common.features.backups.one_time.on_demand import FINAL_PHASES
from common.features.backups.one_time.restore import CREATED_BY_RESTORE
from common.kube import resource as kinds
from common.kube.compare import PREEXISTING
from common.kube.objects import ObjectMeta
from common.kube.resource import Resource
from common.text import format_names
from common.workload.copies import COPY_OF, original_of
from common.workload.names import INSTANCE_LABEL, MANAGED_BY_LABEL

GENERATED_KINDS = (
    kinds.CRON_JOB,
    kinds.JOB,
    kinds.STATEFUL_SET,
    kinds.DEPLOYMENT,
    kinds.SERVICE,
    kinds.DISRUPTION_BUDGET,
    kinds.CONFIG_MAP,
    kinds.SECRET,
    kinds.PVC,
)
"""In the order of their deletion. A NetworkPolicy protects the pods to the end, and goes with its owner."""
DATA_KINDS = (kinds.SECRET, kinds.PVC)
ROUNDS = 5
SETTLE_SECONDS = 2.0  # a reconcile that is under way, or the StatefulSet controller, may create an object again


@dataclass(frozen=True)
class Part:
    """An object with the name of the copy in its labels or its spec."""

    resource: Resource
    meta: ObjectMeta


@dataclass(frozen=True)
class Remains:
    """What exists of a copy."""

    application: Application
    cluster: Part | None
    parts: list[Part]
    """What to delete, in this order."""
    kept: list[Part]
    """PVCs and Secrets with the copy's labels, but without the proof that they were made for it."""


def delete_copy(api: Api, namespace: str, reference: str, *, yes: bool, dry_run: bool) -> None:
    """Show what belongs to the copy, ask, and delete it. Run again, it continues where it was interrupted."""
    name, shown = _find(api, namespace, reference)
    rows = [*_rows("Deletes", shown.parts), *_rows("Keeps", shown.kept)]
    terminal.show(terminal.table((), rows, prose=True), stderr=True)
    if dry_run:
        terminal.say(f"Would delete the copy {name} (dry run)")
        return
    if not yes:
        terminal.confirm(f"This deletes the copy {name} and its data.", name)
    for _ in range(ROUNDS):
        remains = _remains(api, shown.application, namespace, name)
        if remains.cluster and (shown.cluster is None or remains.cluster.meta.uid != shown.cluster.meta.uid):
            raise CommandError(f"{name} was created again in the meantime, and was not deleted.")
        if not remains.parts:
            terminal.say(f"Deleted the copy {name}. Kubernetes removes each PVC once its pod has stopped.")
            return
        for part in remains.parts:
            api.delete(part.resource, namespace, part.meta.name, part.meta.uid)
        time.sleep(SETTLE_SECONDS)
    raise CommandError(f"Something keeps creating objects of {name}. Stop it, and run this command again.")


def _find(api: Api, namespace: str, reference: str) -> tuple[str, Remains]:
    candidates, name = parse_reference(reference)
    found = []
    refusals = []
    for application in dict.fromkeys(application for application, _ in candidates if application.has_backups):
        try:
            found.append(_remains(api, application, namespace, name))
        except CommandError as refusal:
            refusals.append(refusal)
    found = [remains for remains in found if remains.parts]
    if len(found) + len(refusals) > 1:
        raise CommandError(f"Several clusters in namespace {namespace} are named {name}. Use KIND/{name}.")
    if refusals:
        raise refusals[0]
    if not found:
        raise CommandError(f"Namespace {namespace} has no copy {reference}, and nothing that is marked as left by one.")
    return name, found[0]


def _remains(api: Api, application: Application, namespace: str, name: str) -> Remains:
    """Read the objects, and then the cluster, so that a promotion before the last read is noticed."""
    labels = f"{MANAGED_BY_LABEL}={application.operator_name},{INSTANCE_LABEL}={name}"
    labeled = [_part(kind, found) for kind in GENERATED_KINDS for found in api.list_(kind, namespace, labels)]
    runs = api.list_(application.restore, namespace)
    cluster = _copy(api, application, namespace, name)
    made = [part for part in labeled if is_made_for_copy(part.meta)]
    restores = _restores(application, runs, name, cluster, has_leftovers=bool(made))
    # An unfinished restore would create the cluster again, and the cluster its objects.
    parts = [*restores, *filter(None, [cluster]), *made]
    return Remains(
        application,
        cluster,
        [part for part in parts if part.meta.deletion_timestamp is None],
        [part for part in labeled if part.resource in DATA_KINDS and part not in made],
    )


def _copy(api: Api, application: Application, namespace: str, name: str) -> Part | None:
    """Return the live copy. Raises CommandError if another cluster has the name."""
    for kind in application.feature("backup").BACKUP.CLUSTER_KINDS:
        if (found := api.get(kind.resource, namespace, name)) is None:
            continue
        cluster = _part(kind.resource, found)
        if kind.isolate_copy is None or not original_of(cluster.meta):
            raise CommandError(
                f"{kind.resource.kind} {name} has no annotation {COPY_OF}, so it is not the copy of a restore. "
                "This command does not delete it."
            )
        return cluster
    return None


def is_made_for_copy(found: ObjectMeta) -> bool:
    """Whether the operator has marked a generated object. An object of the user's that it only writes to stays."""
    return bool(original_of(found)) and PREEXISTING not in found.annotations


def _restores(
    application: Application, runs: Iterable[Object], name: str, cluster: Part | None, *, has_leftovers: bool
) -> Iterator[Part]:
    """Yield the restore that has created the copy. One that waits to recover a cluster of this name stays."""
    for run in runs:
        spec = run["spec"]
        if spec.get(application.cluster_field) != name or not spec.get("template"):
            continue
        if cluster is not None:
            is_creator = run["metadata"]["uid"] == cluster.meta.annotations.get(CREATED_BY_RESTORE)
        else:
            is_finished = (run.get("status") or {}).get("phase") in FINAL_PHASES
            is_creator = bool(spec.get("copyOf")) or (has_leftovers and is_finished)
        if is_creator:
            yield _part(application.restore, run)


def _part(resource: Resource, found: Object) -> Part:
    return Part(resource, msgspec.convert(found["metadata"], ObjectMeta))


def _rows(verb: str, parts: list[Part]) -> Iterator[list[terminal.Part]]:
    for resource in dict.fromkeys(part.resource for part in parts):
        names = [part.meta.name for part in parts if part.resource == resource]
        yield [terminal.Styled(f"{verb}:", "bold"), f"{resource.kind} {format_names(names, 20)}"]
