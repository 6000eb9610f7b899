"""`triad backup`: takes one snapshot."""

from __future__ import annotations

from collections.abc import Sequence

from common.cli import terminal, units
from common.cli.api import Api, Object
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.places import choose_place, find_places, require_references
from common.cli.backup.run import RunOptions, one_shot, run, validate
from common.cli.backup.subject import live_subject, require_elasticsearch
from common.cli.editing import is_hibernated
from common.cli.errors import CommandError
from common.cli.features.backup import Place, Subject, destination_fields
from common.features.backups.workloads.arguments import without_empty


def take_snapshot(
    api: Api, namespace: str, reference: str, flags: DestinationFlags, indices: Sequence[str], options: RunOptions
) -> None:
    """Create the snapshot resource and report its result."""
    subject = live_subject(api, namespace, reference)
    if subject.live is not None and is_hibernated(subject.live):
        raise CommandError(f"{subject} is hibernated. Run `triad resume {subject.argument}` first.")
    own = require_elasticsearch(subject, without_empty({"indices": list(indices)}))
    places = [place for place in find_places(api, subject) if place.writable]
    place = choose_place(subject, places, flags)
    if not place.writable:
        raise CommandError(f"Snapshots cannot be written to {place.origin}. Choose the schedule itself.")
    spec = {subject.application.cluster_field: subject.name, **subject.feature.snapshot_fields(subject, place), **own}
    if not _is_implicit(subject, place, places):
        spec["destination"] = destination_fields(place.destination)
    require_references(api, namespace, place.destination)
    kind = subject.application.snapshot
    manifest = one_shot(kind, namespace, subject.name, spec)
    validate(api, kind, manifest)
    run(api, kind, manifest, options, lambda status: terminal.show([line] for line in describe_taken(subject, status)))


def _is_implicit(subject: Subject, place: Place, places: Sequence[Place]) -> bool:
    """Whether this is the schedule of a legacy cluster, whose bucket name the v1 schema may reject."""
    legacy = subject.kind.key != subject.feature.CLUSTER_KINDS[0].key
    return legacy and bool(place.schedule) and place == places[0]


def describe_taken(subject: Subject, status: Object) -> list[str]:
    """Return one line for each stored snapshot. A Prometheus has one for each shard."""
    lines = []
    for taken in status.get("snapshots") or ([status] if status.get("key") else []):
        details = [units.format_size(taken["size"])] if taken.get("size") else []  # OpenSearch may not report it
        if "revision" in taken:
            details.append(f"revision {taken['revision']}")
        if "indices" in taken:
            details.append(f"{taken['indices']} {'index' if taken['indices'] == 1 else 'indices'}")
        if taken.get("samplesFrom"):
            details.append(f"samples from {taken['samplesFrom']} to {taken.get('samplesUntil', '')}")
        saved = f"Saved {subject} as {taken['key']} in bucket {status.get('bucket', '')}"
        lines.append(f"{saved} ({', '.join(details)})" if details else saved)
    return lines or [f"Saved {subject}. {status.get('message', '')}"]
