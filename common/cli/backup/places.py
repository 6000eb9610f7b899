"""The destinations of a cluster's snapshots, and the choice of one by flags."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace

import msgspec

from common.cli.api import Api, Object
from common.cli.backup.flags import FLAGS, DestinationFlags
from common.cli.errors import USAGE, CommandError
from common.cli.features.backup import Place, Subject, destination_fields
from common.features.backups.api import BackupLocation, Destination
from common.features.backups.job_settings import JobSettings
from common.features.backups.location_records import ClusterName, cluster_locations, reported_locations, schedule_of
from common.features.backups.schedules.copy_names import COPY_SUFFIX
from common.kube.errors import Forbidden
from common.kube.resource import PVC, SECRET, Resource
from common.resources.decode import decode_spec, parse_validation_error

FORMER_SUFFIX = ".former"
"""After the name of a schedule, it selects its former location."""


class MissingReference(CommandError):
    """A Secret or PVC of a destination does not exist."""

    def __init__(self, name: str, namespace: str, flag: str) -> None:
        super().__init__(f"{name} does not exist in namespace {namespace}. Create it, or change {flag}.")
        self.name = name


def find_places(api: Api, subject: Subject, *, former: bool = False) -> list[Place]:
    """Return the cluster's schedules, and then the destinations of its snapshot resources, newest first.

    With `former`, its former locations come between them.
    """
    places = subject.feature.own_places(api, subject)
    resources = snapshot_resources(api, subject)
    earlier = list(_former_places(subject, resources)) if former else []
    for resource in resources:
        # A destination that has never worked may be a typing error.
        worked = "uid" not in resource["metadata"] or (resource.get("status") or {}).get("phase") == "Succeeded"
        if (place := place_of(subject, resource)) is not None and (place.schedule or worked):
            places.append(place)
    single = sorted((place for place in places if not place.schedule), key=lambda place: place.created, reverse=True)
    return [*(place for place in places if place.schedule), *earlier, *single]


def _former_locations(subject: Subject, resources: Sequence[Object]) -> Iterator[tuple[BackupLocation, Place | None]]:
    """Yield those that a snapshot resource lists, with its place, and then the others of the cluster."""
    cluster = ClusterName(subject.namespace, subject.name)
    listed = set()
    for resource in resources:
        for location in reported_locations(resource.get("status") or {}):
            listed.add(cluster.digest(schedule_of(location)))
            if location.state != "Current":
                yield location, place_of(subject, resource)
    if subject.live is not None:
        annotations = subject.live.object["metadata"].get("annotations") or {}
        own = cluster_locations(cluster, annotations, subject.live.object.get("status") or {})
        former = (location for location in own if location.state != "Current")
        yield from ((location, None) for location in former if cluster.digest(schedule_of(location)) not in listed)


def _former_places(subject: Subject, resources: Sequence[Object]) -> Iterator[Place]:
    """Yield the former locations of each schedule, the most recent first."""
    counts = Counter[str]()
    for location, own in _former_locations(subject, resources):
        schedule = schedule_of(location)
        counts[schedule.name] += 1
        number = counts[schedule.name]
        name = f"{schedule.name}{FORMER_SUFFIX}{number if number > 1 else ''}"
        yield Place(
            schedule.destination,
            f"schedule {name}",
            name,
            resource_name=own.resource_name if own else "",
            jobs=own.jobs if own else JobSettings(),
            writable=False,
            continuous=bool(location.schedule.get("continuous")),
            former=True,
            end_time=location.end_time,
            needs_flag=location.state == "Recorded",
        )


def place_of(subject: Subject, resource: Object) -> Place | None:
    """Return the destination of a snapshot resource, unless it uses that of the cluster's first schedule."""
    kind = subject.feature.SNAPSHOT_KIND
    name = resource["metadata"]["name"]
    spec = decode_spec(kind, resource["spec"])[0]
    if spec is None or spec.destination is None:
        return None
    schedule = name if getattr(spec, "schedule", None) else ""
    jobs = getattr(spec, "jobs", JobSettings())
    created = str(resource["metadata"].get("creationTimestamp") or "")
    copy = getattr(spec, "copy", None)
    return Place(spec.destination, f"{kind.resource.kind} {name}", schedule, name, jobs, created=created, copy=copy)


def snapshot_resources(api: Api, subject: Subject) -> list[Object]:
    """Return the cluster's snapshot resources, newest first, followed by those in the manifests of -f."""
    found = live_and_manifests(api, subject, subject.application.snapshot)
    return [resource for resource in found if resource["spec"].get(subject.application.cluster_field) == subject.name]


def live_and_manifests(api: Api, subject: Subject, kind: Resource) -> list[Object]:
    """Return the namespace's resources of a kind that have a spec, newest first, and then the others of -f."""
    try:
        live = api.list_(kind, subject.namespace)
    except Forbidden:
        live = []
    live.sort(key=lambda resource: resource["metadata"]["creationTimestamp"], reverse=True)
    known = {"", *(resource["metadata"]["name"] for resource in live)}
    documents = (d for d in subject.documents if (d.api_version, d.kind) == (kind.api_version, kind.kind))
    found = (*live, *(document.object for document in documents if document.name not in known))
    return [resource for resource in found if isinstance(resource.get("spec"), dict)]


def copy_places(places: Sequence[Place]) -> list[Place]:
    """Return the destinations of the schedules' second copies."""
    return [
        replace(
            place,
            destination=place.copy.readable(place.destination),
            origin=f"the copy of {place.origin}",
            schedule=place.schedule + COPY_SUFFIX,
            writable=False,
            copy=None,
        )
        for place in places
        if place.copy is not None
    ]


def choose_place(subject: Subject, places: Sequence[Place], flags: DestinationFlags) -> Place:
    """Return the destination of the flags, of the schedule, or of the latest snapshot resource."""
    if flags.fields.keys() & set(Destination.exactly_one_of):
        return Place(parse_destination(flags.fields), "the flags")
    schedules = [place for place in places if place.schedule]
    names = " or ".join(place.schedule for place in schedules)
    if flags.schedule:
        places = [place for place in (*schedules, *copy_places(schedules)) if place.schedule == flags.schedule]
        if not places:
            advice = f" Use {names}." if names else ""
            raise CommandError(f"{subject} has no schedule {flags.schedule}.{advice}")
    elif len({url_of(subject, place) for place in schedules if not place.former}) > 1:
        raise CommandError(f"The schedules of {subject} have different destinations. Add --schedule {names}.", USAGE)
    places = [place for place in places if flags.schedule or not place.needs_flag]
    if not places:
        raise CommandError(
            f"{subject} has no schedule and no successful snapshot to take a destination from. "
            "Give one, such as --destination s3://backups --secret s3-keys."
        )
    if not flags.fields:
        return places[0]
    return replace(places[0], destination=parse_destination(destination_fields(places[0].destination) | flags.fields))


def continuous_place(subject: Subject, places: Sequence[Place], flags: DestinationFlags) -> Place:
    """Return the destination of the flags, or else that of the continuous backup."""
    continuous = [place for place in places if place.continuous and not (place.former or flags.schedule)]
    return choose_place(subject, continuous or places, flags)


def with_former_places(
    subject: Subject, chosen: Place, places: Sequence[Place], flags: DestinationFlags
) -> list[Place]:
    """Return the chosen place, and then the other former locations, unless the flags select exactly one place."""
    distinct = {url_of(subject, chosen): chosen}
    if not flags.fields and not (flags.schedule and not chosen.writable):
        for place in (place for place in places if place.former and not place.needs_flag):
            distinct.setdefault(url_of(subject, place), place)
    return list(distinct.values())


def places_to_search(subject: Subject, places: Sequence[Place], flags: DestinationFlags) -> list[Place]:
    """Return the destination of the flags, or else each one once: the schedules, their copies, and the others."""
    if flags.schedule or flags.fields or not places:
        return [choose_place(subject, places, flags)]
    schedules = [place for place in places if place.schedule]
    distinct: dict[str, Place] = {}
    for place in (*schedules, *copy_places(schedules), *places):
        if not place.needs_flag:
            distinct.setdefault(url_of(subject, place), place)
    return list(distinct.values())


def parse_destination(fields: Object, url_flag: str = "--destination") -> Destination:
    """Validate the fields that flags have set. Raises CommandError, which names the flag."""
    try:
        return msgspec.convert(fields, Destination)
    except msgspec.ValidationError as error:
        field, problem = parse_validation_error(str(error), "")
        flag = (FLAGS | {"encryption": "--kms-key-id"}).get(field, "")
        flag = flag.replace("--", "--to-") if url_flag == "--to" else flag
        raise CommandError(f"{flag or url_flag}: {problem}", USAGE) from None


def url_of(subject: Subject, place: Place) -> str:
    """Return the location as a URL, with the server unless it is the public cloud's."""
    to = place.destination
    url = to.url(subject.feature.prefix(subject, to))
    return f"{url} at {to.endpoint}" if to.endpoint else url


def require_references(api: Api, namespace: str, to: Destination, prefix: str = "--") -> None:
    """Raise CommandError if a Secret or PVC of the destination is known to be missing: a Job would wait for it."""
    for resource, name, flag in (
        (SECRET, to.secret_name, f"{prefix}secret"),
        (SECRET, to.client_encryption and to.client_encryption.secret_name, "--encryption-secret"),
        (PVC, to.volume and to.volume.claim_name, "the URL"),
    ):
        with suppress(Forbidden):
            if name and api.get(resource, namespace, name) is None:
                raise MissingReference(f"{resource.kind} {name}", namespace, flag)
