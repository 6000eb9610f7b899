"""`triad backups -A`: lists the backups of every cluster.

Credentials belong to a namespace, so each namespace needs a Job. Its clusters share one if their Jobs would differ only
in the prefix.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from itertools import batched
from threading import Event

import msgspec
from msgspec.structs import asdict, replace

from common.cli import terminal, units
from common.cli.api import Api, Object
from common.cli.applications import applications
from common.cli.backup.all_namespaces import AllNamespaces
from common.cli.backup.bucket import DEFAULT_TIMEOUT_SECONDS, bucket_job
from common.cli.backup.flags import DestinationFlags
from common.cli.backup.gone import Found, Gone, class_histories, distinct, gone_lines
from common.cli.backup.image import published_defaults
from common.cli.backup.places import find_places, places_to_search, url_of
from common.cli.backup.subject import subject_of
from common.cli.clusters import list_clusters
from common.cli.errors import FAILED, CommandError
from common.cli.features.backup import Place, Subject, destination_fields
from common.cli.features.cluster import Cluster
from common.cli.terminal import Line, Part, Styled
from common.features.backups.formats.gone import GoneHistory
from common.features.backups.formats.listing import COMPLETE, PROGRAM, Listing, Listings
from common.features.backups.retirement.observation import class_secrets
from common.features.backups.workloads.arguments import without_empty
from common.features.backups.workloads.job_pods import inherited_patch
from common.kube.errors import ApiError, Forbidden, Unauthorized
from common.kube.resource import Resource
from common.resources.class_record import stored_record
from common.text import epoch, format_names
from common.workload.job_defaults import JobDefaults

MAX_JOBS = 8
"""How many run at once."""
MAX_PREFIXES = 25
"""How many one Job lists, so that it ends in time and its result fits in its log."""


@dataclass(frozen=True)
class _Location:
    """One destination of one cluster."""

    cluster: Cluster
    subject: Subject
    place: Place

    @property
    def prefix(self) -> str:
        return self.subject.feature.prefix(self.subject, self.place.destination)

    @property
    def folder(self) -> str | None:
        """Where other clusters would be, with a slash. None if a class surveys that, or if it is unknown."""
        folder, _, name = self.prefix.rpartition("/")
        is_granted = self.place.destination.secret_name in set(class_secrets(stored_record(self.cluster.status)))
        return f"{folder}/" if name == self.cluster.name and not is_granted else None


@dataclass(frozen=True)
class _Row:
    """Without a location, the cluster has no destination, or the error says why none is known."""

    cluster: Cluster
    location: _Location | None = None
    listing: Listing | None = None
    error: str = ""
    neighbors: tuple[GoneHistory, ...] | str = ()
    """The other prefixes in its folder, or why they were not read."""


def list_all_backups(api: Api, *, image: str, timeout: float, output: str | None) -> int:
    """Print a row for each destination of each cluster. Return the exit code, which fails if anything was not read."""
    cached = AllNamespaces(api)
    rows: list[_Row] = []
    locations: list[_Location] = []
    clusters = list_clusters(cached, None).clusters
    for cluster in clusters:
        try:
            found = _locations(cached, cluster)
        except CommandError as error:
            rows.append(_Row(cluster, error=str(error)))
            continue
        if found:
            locations += found
        elif found is not None:
            rows.append(_Row(cluster))
    rows += _read_all(api, locations, image, timeout or DEFAULT_TIMEOUT_SECONDS)
    rows.sort(key=lambda row: (row.cluster.namespace, row.cluster.name, row.cluster.kind.key))
    gone = _gone_histories(api, rows, clusters)
    unlisted = sorted(f"{resource.plural}.{resource.group}" for resource in cached.forbidden)
    if output:
        more = {"goneHistories": msgspec.to_builtins(gone.histories), "notChecked": gone.unread, "notListed": unlisted}
        terminal.write_data({"items": list(map(_data, rows)), **without_empty(more)}, output)
    elif rows:
        terminal.show(_table(rows, api.now()))
    else:
        terminal.note("No clusters found.")
    if not output:
        terminal.show(gone_lines(gone.histories, api.now()))
    for text in gone.unread:
        terminal.note(f"Not checked: {text}")
    failures: dict[tuple[str, str], list[str]] = defaultdict(list)
    for row in (row for row in rows if row.error):
        failures[row.cluster.namespace, row.error].append(str(row.cluster))
    for (namespace, problem), names in failures.items():
        terminal.note(f"Not read: {format_names(list(dict.fromkeys(names)))} in namespace {namespace}: {problem}")
    if unlisted:
        terminal.note(f"You may not list {', '.join(unlisted)}, so clusters or destinations may be missing.")
    return FAILED if unlisted or any(row.error for row in rows) else 0


def _gone_histories(api: Api, rows: Sequence[_Row], clusters: Sequence[Cluster]) -> Found:
    """Return what the classes have published, and what the Jobs have found beside the other clusters."""
    denied = []

    def list_classes(resource: Resource) -> list[Object]:
        try:
            return api.list_(resource, None)
        except Forbidden:
            if resource.plural in api.served(resource):
                denied.append(f"the backups of deleted clusters of each {resource.kind}, which you may not list")
            return []

    histories, unread = class_histories(applications(), list_classes)
    existing = {(cluster.namespace, cluster.name) for cluster in clusters}
    for row in rows:
        if row.location is None:
            continue
        url = row.location.place.destination.url
        if isinstance(row.neighbors, str):
            unread.append(f"the backups of deleted clusters in {url(row.location.folder or '')}: {row.neighbors}")
        else:
            others = (one for one in row.neighbors if (one.namespace, one.name) not in existing)
            histories += (Gone(**asdict(replace(one, url=url(one.url)))) for one in others)
    return Found(distinct(histories), list(dict.fromkeys((*denied, *unread))))


def _locations(api: Api, cluster: Cluster) -> list[_Location] | None:
    """Return None if the cluster's kind has no backups. Raises CommandError."""
    if (subject := subject_of(cluster)) is None:
        return None
    places = find_places(api, subject, former=True)
    searched = places_to_search(subject, places, DestinationFlags()) if places else []
    return [_Location(cluster, subject, place) for place in searched]


def _read_all(api: Api, locations: Sequence[_Location], image: str, timeout: float) -> list[_Row]:
    groups: dict[bytes, list[_Location]] = defaultdict(list)
    for location in locations:
        groups[_access(location)].append(location)
    batches = [batch for group in groups.values() for batch in batched(group, MAX_PREFIXES, strict=False)]
    if not batches:
        return []
    terminal.note(f"Reading the destinations with {len(batches)} Job{'' if len(batches) == 1 else 's'}")
    applications = dict.fromkeys(location.subject.application for location in locations)
    defaults = {application.package: published_defaults(api, application) for application in applications}
    stopped = Event()
    known: dict[str | None, set[str]] = defaultdict(set)
    for location in locations:
        known[location.folder].add(location.prefix)
    read = partial(_read, api, defaults, known, image, timeout, stopped)
    with ThreadPoolExecutor(MAX_JOBS) as pool:
        try:
            return [row for found in pool.map(read, batches) for row in found]
        finally:
            stopped.set()  # after Ctrl-C, each thread deletes its Job


def _access(location: _Location) -> bytes:
    """Return what decides whether a Job can read the destination, apart from the prefix and the cluster's name."""
    subject = location.subject
    pod = subject.feature.job_pod(subject, location.place, assigned_uids=False)
    destination = destination_fields(location.place.destination, prefix="")
    parts = (subject.namespace, subject.application.package, destination, inherited_patch(pod.inherited), pod.settings)
    return msgspec.json.encode(parts, order="sorted")


def _read(
    api: Api,
    defaults: Mapping[str, JobDefaults | None],
    prefixes: Mapping[str | None, Collection[str]],
    image: str,
    timeout: float,
    stopped: Event,
    batch: Sequence[_Location],
) -> list[_Row]:
    first = batch[0]
    folders = sorted({location.folder for location in batch if location.folder})
    query = {
        "each-prefix": [location.prefix for location in batch],
        "neighbors": folders,
        "known-prefix": sorted(prefix for folder in folders for prefix in prefixes[folder]),
    }
    known = defaults[first.subject.application.package]
    try:
        with bucket_job(
            api, first.subject, first.place, PROGRAM, query, image=image, timeout=timeout, defaults=known
        ) as job:
            job.stopped = stopped
            found = job.result(f"read {first.place.destination.url()}", Listings)
    except Unauthorized:
        raise
    except (CommandError, ApiError) as error:
        message = error.message if isinstance(error, ApiError) else str(error)
        return [_Row(location.cluster, location, error=message) for location in batch]
    return [
        _Row(
            location.cluster,
            location,
            found.listings.get(location.prefix),
            found.errors.get(location.prefix, ""),
            found.neighbors.get(location.folder or "", ()),
        )
        for location in batch
    ]


def _data(row: _Row) -> Object:
    cluster = row.cluster
    data: Object = {"namespace": cluster.namespace, "name": cluster.name, "kind": cluster.kind.key}
    if (location := row.location) is not None:
        data["destination"] = destination_fields(location.place.destination, prefix=location.prefix)
        data["origin"] = location.place.origin
    if row.listing is not None:
        data |= msgspec.to_builtins(
            {"snapshots": row.listing.snapshots} | without_empty({"windows": row.listing.windows})
        )
    return data | without_empty({"error": row.error})


def _table(rows: Sequence[_Row], now: float) -> list[Line]:
    header = ("NAMESPACE", "CLUSTER", "COMPLETE", "UNUSABLE", "OLDEST", "NEWEST", "SIZE", "DESTINATION")
    lines = ([row.cluster.namespace, str(row.cluster), *_figures(row, now), _destination(row)] for row in rows)
    return terminal.table(header, lines, optional=("SIZE", "OLDEST"))


def _destination(row: _Row) -> Part:
    if row.location is not None:
        return url_of(row.location.subject, row.location.place)
    return "-" if row.error else Styled("<none>", "yellow")


def _figures(row: _Row, now: float) -> list[Part]:
    if row.listing is None:
        return [Styled("Not read", "red") if row.error else "-", "-", "-", "-", "-"]
    complete = [snapshot for snapshot in row.listing.snapshots if snapshot.state == COMPLETE]
    unusable = len(row.listing.snapshots) - len(complete)
    counts: list[Part] = [str(len(complete)) if complete else Styled("0", "red"), str(unusable)]
    if not complete:
        return [*counts, "-", "-", "-"]
    times = [*(snapshot.taken for snapshot in complete), *(epoch(window.last_time) for window in row.listing.windows)]
    newest_of_shards = {snapshot.shard: snapshot for snapshot in reversed(complete)}.values()
    sizes = [snapshot.size for snapshot in newest_of_shards if snapshot.size is not None]
    ages = (units.format_duration(now - time) for time in (min(times), max(times)))
    return [*counts, *ages, units.format_size(sum(sizes)) if sizes else "-"]
