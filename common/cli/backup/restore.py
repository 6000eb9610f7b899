"""`triad restore`: finds the data, shows what it replaces, asks, and runs the restore."""

from __future__ import annotations

from dataclasses import dataclass, field

from common.cli import terminal, units
from common.cli.api import Api, Object
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.former import continuous_places, find_point, find_snapshot
from common.cli.backup.most_recent import Found, find_most_recent
from common.cli.backup.places import (
    choose_place,
    find_places,
    place_of,
    snapshot_resources,
    with_former_places,
)
from common.cli.backup.point_in_time import has_continuous_backups, parse_target
from common.cli.backup.run import RunOptions, one_shot, run, validate
from common.cli.backup.subject import require_elasticsearch
from common.cli.backup.target import (
    Target,
    check_target,
    choose_target,
    copy_advice,
    creation_fields,
    describe_copy,
    volumes,
)
from common.cli.clusters import member_pods
from common.cli.errors import USAGE, CommandError
from common.cli.features.backup import RestoreRequest, Row, Subject, destination_fields
from common.features.backups.formats.listing import COMPLETE, LATEST, PARTIAL
from common.features.backups.one_time.target import RecoveryTarget
from common.features.backups.workloads.arguments import without_empty
from common.keys import user_keys
from common.text import epoch, format_names


@dataclass(frozen=True)
class RestoreFlags:
    """What the user asked for."""

    snapshot: str | None
    """None for the most recent data, unless `to` is set."""
    into: str | None
    destination: DestinationFlags
    fields: Object
    """The fields of an ElasticsearchRestore that flags set."""
    image: str
    yes: bool
    to: str | None = None
    timeline: str | None = None
    keys: Object = field(default_factory=dict)
    """The fields of an EtcdRestore's `spec.keys` that flags set."""
    undo: str | None = None


def restore_snapshot(api: Api, subject: Subject, flags: RestoreFlags, options: RunOptions) -> None:
    """Nothing but a Job that reads the bucket is created before the user has agreed."""
    own, annotations = _fields_and_annotations(subject, flags)
    to = _recovery_target(api, subject, flags)
    target = choose_target(subject, flags.into)
    if target.template is None and not subject.feature.IN_PLACE:
        raise CommandError(f"{subject} cannot be restored in place. Add --into NAME to create another one.")
    check_target(api, subject, target)
    found = _resolve(api, subject, flags) if to is None else _resolve_point(api, subject, flags, to)
    snapshots = found.listing.snapshots
    request = RestoreRequest(
        subject, found.place, snapshots, target.name, target.template, flags.fields, api.now(), found.point
    )
    spec = {subject.application.cluster_field: target.name, **creation_fields(target, snapshots[0].prefix)}
    spec |= {**subject.feature.restore_fields(request), **own}
    kind = subject.application.restore
    manifest = one_shot(kind, subject.namespace, target.name, spec)
    if not (target.copy_of or options.dry_run):
        # It is known to be new, so it waits for no search of the cluster's own destinations, which may be lost.
        annotations[user_keys.RUN] = manifest["metadata"]["name"]
    if annotations:
        manifest["metadata"]["annotations"] = annotations
    validate(api, kind, manifest)
    rows = [*_describe_point(request), *describe_snapshots(request), *_describe_target(api, subject, target)]
    rows += subject.feature.restore_effects(api, request)
    rows += (("Leaves out", data) for data in found.listing.left_out)
    if found.warning:
        rows.append(("Warning", found.warning))
    terminal.show(terminal.table((), ([terminal.Styled(f"{a}:", "bold"), b] for a, b in rows), prose=True), stderr=True)
    if not (options.dry_run or flags.yes):
        terminal.confirm(_action(api, request), target.name)
    check_target(api, subject, target)
    run(api, kind, manifest, options, lambda status: terminal.show([line] for line in _result(subject, target, status)))


def restore_keys(api: Api, subject: Subject, flags: RestoreFlags, options: RunOptions) -> None:
    """Find the data as for any restore, and let the application write selected keys from it."""
    if not has_continuous_backups(subject):
        raise CommandError(f"Only the keys of etcd can be restored, and {subject} has none.", USAGE)
    if flags.into is not None:
        raise CommandError("Keys are restored into the cluster itself. Remove --into, or use --into-prefix.", USAGE)
    _, annotations = _fields_and_annotations(subject, flags)
    to = _recovery_target(api, subject, flags)
    feature = subject.application.feature("restore_keys")
    if flags.undo is None:
        feature.check_keys(subject, flags.keys)
    elif flags.keys or to is not None or flags.snapshot is not None or flags.destination != DestinationFlags():
        raise CommandError("--undo reverts a whole restore. Remove the flags that select keys or data.", USAGE)
    check_target(api, subject, Target(subject.name))
    if flags.undo is None:
        source, keys = _key_source(api, subject, flags, to), flags.keys
    else:
        source, keys = feature.undo_fields(api, subject, flags.undo)
    feature.KeyRestoreCommand(api, subject, source, keys, options).run(yes=flags.yes, skip_journal=bool(annotations))


def _key_source(api: Api, subject: Subject, flags: RestoreFlags, to: RecoveryTarget | None) -> Object:
    """Return a source that names the same data for the preview and for the restore."""
    if to is not None and to.revision is not None:
        places = continuous_places(api, subject, flags.destination, to)
        place = places[0] if len(places) == 1 else find_point(api, subject, places, to, flags.image).place
        prefix = subject.feature.prefix(subject, place.destination)
        point = without_empty({"toRevision": to.revision, "timeline": to.timeline})
        return {"destination": destination_fields(place.destination, prefix=prefix), **point}
    found = _resolve(api, subject, flags) if to is None else _resolve_point(api, subject, flags, to)
    for warning in filter(None, (found.warning, *(f"It leaves out {data}" for data in found.listing.left_out))):
        terminal.warn(warning)
    (snapshot,) = found.listing.snapshots
    source = {"destination": destination_fields(found.place.destination, prefix=snapshot.prefix), "key": snapshot.key}
    return source | ({"toRevision": found.point.revision, "timeline": found.point.timeline} if found.point else {})


def _action(api: Api, request: RestoreRequest) -> str:
    subject = request.subject
    if request.template is not None:
        return f"This creates {request.target}."
    if subject.feature.overwrites(api, request):
        return f"This overwrites data of {subject}."
    return f"This adds data to {subject}."


def _fields_and_annotations(subject: Subject, flags: RestoreFlags) -> tuple[Object, dict[str, str]]:
    fields = dict(flags.fields)
    annotation = subject.feature.SKIP_SAFETY_ANNOTATION
    annotations = {annotation: "true"} if annotation and fields.pop("skipSafetySnapshot", False) else {}
    if "skipSafetySnapshot" in fields and not subject.feature.IN_PLACE:
        raise CommandError(f"--skip-safety-snapshot does not apply to {subject}, which is never overwritten.", USAGE)
    return require_elasticsearch(subject, fields), annotations


def _recovery_target(api: Api, subject: Subject, flags: RestoreFlags) -> RecoveryTarget | None:
    if flags.snapshot == "":
        raise CommandError("--from: Expected the name of a snapshot, or latest", USAGE)
    if flags.to is None:
        if flags.timeline is not None:
            raise CommandError("--timeline needs --to, such as --to latest.", USAGE)
        return None
    if not has_continuous_backups(subject):
        raise CommandError(f"--to applies only to etcd, and not to {subject}. Select a snapshot with --from.", USAGE)
    if flags.snapshot not in (None, LATEST):
        raise CommandError("--to selects its own snapshot. Remove --from or --to.", USAGE)
    return parse_target(flags.to, flags.timeline, api.now())


def _resolve_point(api: Api, subject: Subject, flags: RestoreFlags, to: RecoveryTarget) -> Found:
    """Find the revision in the continuous backup, and the snapshot from which it is replayed."""
    return find_point(api, subject, continuous_places(api, subject, flags.destination, to), to, flags.image)


def _resolve(api: Api, subject: Subject, flags: RestoreFlags) -> Found:
    """Find the snapshot in the bucket. The name of a snapshot resource stands for its key and its destination."""
    desired = flags.snapshot
    if desired is None or desired == LATEST:
        return find_most_recent(api, subject, flags.destination, flags.image, snapshot_only=desired == LATEST)
    places = find_places(api, subject, former=True)
    named = next((r for r in snapshot_resources(api, subject) if r["metadata"]["name"] == desired), None)
    if named is not None:
        status = named.get("status") or {}
        desired = (status.get("snapshots") or [status])[0].get("key", "")
        if not desired:
            raise CommandError(f"{subject.application.snapshot.kind} {flags.snapshot} has not stored a snapshot.")
        places = list(filter(None, [place_of(subject, named)])) or [*places[:1], *(one for one in places if one.former)]
    place = choose_place(subject, places, flags.destination)
    found = find_snapshot(
        api, subject, with_former_places(subject, place, places, flags.destination), desired, flags.image
    )
    if broken := [snapshot for snapshot in found.listing.snapshots if snapshot.state not in (COMPLETE, PARTIAL)]:
        raise CommandError(f"Snapshot {broken[0].name} is {broken[0].state}. Select another one with --from.")
    return found


def _describe_point(request: RestoreRequest) -> list[Row]:
    point = request.point
    if point is None:
        return []
    return [
        ("Restores", f"revision {point.revision} of timeline {point.timeline}"),
        ("Recorded", f"{point.time} ({units.format_duration(request.now - epoch(point.time))} ago)"),
    ]


def describe_snapshots(request: RestoreRequest) -> list[Row]:
    """Describe what is restored."""
    rows = []
    for one in request.snapshots:
        details = [f"{one.time} ({units.format_duration(request.now - epoch(one.time))} ago)"]
        if one.revision:
            details.append(f"revision {one.revision}")
        if one.version:
            details.append(f"version {one.version}")
        if one.size:
            details.append(units.format_size(one.size))
        key = one.key if one.key.startswith(one.prefix) else f"{one.prefix}/{one.key}"
        rows += [("Snapshot", request.place.destination.url(key)), ("Taken", ", ".join(details))]
        if one.samples_from:
            rows.append(("Samples", f"{one.samples_from} to {one.samples_until}"))
        if one.state == PARTIAL:
            rows.append(("Warning", "the snapshot is partial; the shards that it lacks are restored empty"))
        if request.subject.uid and one.owner_uid not in ("", request.subject.uid):
            rows.append(("Warning", f"another or an earlier cluster took it (UID {one.owner_uid})"))
    return rows


def _describe_target(api: Api, subject: Subject, target: Target) -> list[Row]:
    if target.template is not None or subject.live is None:
        kind = subject.feature.CLUSTER_KINDS[0].resource.kind
        return [
            ("Creates", f"{kind} {target.name} in namespace {subject.namespace}, from {target.origin}"),
            *describe_copy(subject, target),
            ("Replaces", "nothing"),
        ]
    return [
        ("Into", f"{subject} in namespace {subject.namespace} on {api.access.server}"),
        ("Pods", format_names([pod["metadata"]["name"] for pod in member_pods(api, subject.live)], 9) or "none"),
        ("PVCs", format_names(volumes(api, subject, target.name), 9) or "none"),
    ]


def _result(subject: Subject, target: Target, status: Object) -> list[str]:
    keys = ", ".join(status.get("keys") or [status.get("key", "")])
    lines = [status.get("message") or f"Restored {keys} into {target.name}", status.get("undo")]
    lines += (f"Skipped {skipped}" for skipped in status.get("skipped") or ())
    return [*filter(None, lines), *copy_advice(subject, target)]
