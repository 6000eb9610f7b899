"""Predicts what becomes of the backups in the locations that an edit leaves."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.cli.preview.keys import lost_keys
from common.cli.preview.retention import retention_losses
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.api import BackupLocation, Retention, SnapshotSchedule
from common.features.backups.location_records import (
    ClusterName,
    has_locations,
    locations_of,
    locations_of_spec,
    reported_locations,
    schedule_of,
    schedules_of,
)
from common.features.backups.locations.history import History, copies_of
from common.features.backups.schedules.observe import find_missing_secrets
from common.features.backups.schedules.observed_locations import FormerLocation
from common.features.classes.backups.grant import recorded_grant
from common.features.classes.observe_schedules import effective_schedules
from common.features.classes.schedules import EffectiveSchedule
from common.resources.kind import CustomResource
from common.text import timestamp

LAST_SCHEDULE = (
    "The last schedule is removed, so nothing is backed up any more, and a cluster that is created from this "
    "manifest does not find the earlier backups"
)


async def with_location_effects(forecast: Forecast, edit: Edit) -> Forecast:
    """Add a note for each location that the edit leaves, and a loss if it takes away the access to one."""
    before = edit.before.resource(edit.key)
    after = edit.after.resource(edit.key)
    if before is None or after is None or None in (before.spec, after.spec):
        return forecast
    kind = after.kind.resource.kind
    now = edit.after.now
    if has_locations(after.kind):
        cluster = ClusterName.of(after)
        schedules = schedules_of(after.spec, edit.key.name)
        previous = _previous(before, now)
    elif after.kind.classes is not None:
        cluster = ClusterName(edit.key.namespace, edit.key.name)
        old = effective_schedules(before, edit.before)
        new = effective_schedules(after, edit.after)
        schedules = [one.spec for one in new]
        previous = _previous_of_server(before, old, now)
        expired = retention_losses(kind, edit.key.name, _generated(old), _generated(new))
        forecast = replace(forecast, data_loss=(*forecast.data_loss, *expired))
    else:
        return forecast
    history = History(cluster=cluster, previous=previous, schedules=schedules, now=now)
    in_spec = {cluster.digest(schedule_of(one)) for one in previous if one.state == "Current"}
    losses, unknown = await lost_keys(history, edit)
    if in_spec and not schedules:
        losses.append(LAST_SCHEDULE)
    messages = list(_left_copies(history))
    for location in history.former():
        is_left = location.digest in in_spec
        if cause := _lost_access(edit, before, after, location, is_left=is_left):
            losses.append(f"The backups in {location.status.url} can no longer be restored: {cause}")
        elif is_left:
            messages.append(_describe(location))
    return replace(
        forecast,
        data_loss=(*forecast.data_loss, *(DataLoss(kind, edit.key.name, why) for why in dict.fromkeys(losses))),
        messages=(*forecast.messages, *messages),
        unknown=(*forecast.unknown, *unknown),
    )


def _generated(schedules: Sequence[EffectiveSchedule]) -> list[SnapshotSchedule]:
    """A user's own resource has a preview of its own."""
    return [one.spec for one in schedules if not one.is_independent]


def _previous(before: CustomResource, now: float) -> tuple[BackupLocation, ...]:
    """A location counts as holding backups unless the status shows that it has never taken over."""
    known = reported_locations(before.status) or locations_of_spec(before, before.spec)
    if any(one.state == "Outgoing" for one in known):
        return known
    return tuple(replace(one, newest_time=one.newest_time or timestamp(now)) for one in known)


def _previous_of_server(
    server: CustomResource, schedules: Sequence[EffectiveSchedule], now: float
) -> tuple[BackupLocation, ...]:
    """Return the locations of the schedules that an edit of the server can change, and all former ones."""
    cluster = ClusterName.of(server)
    previous: list[BackupLocation] = []
    for one in (one for one in schedules if not one.is_independent):
        if one.resource is None:  # the user may be unable to list it
            previous.append(cluster.current(one.spec, newest_time=timestamp(now)))
        else:
            previous += _previous(one.resource, now)
    known = {cluster.digest(schedule_of(one)) for one in previous}
    former = (one for one in locations_of(server) if one.state != "Current")
    return *previous, *(one for one in former if cluster.digest(schedule_of(one)) not in known)


def _lost_access(
    edit: Edit, before: CustomResource, after: CustomResource, location: FormerLocation, *, is_left: bool
) -> str:
    destination = location.schedule.destination
    secret = destination.secret_name or ""
    granted = recorded_grant(before)
    if granted is not None and secret in granted.secret_names:
        keeps_class = after.class_name != "" and recorded_grant(after) is not None
        return "" if keeps_class else f"no class renews the credentials in Secret {secret}"
    if not is_left:
        return ""
    if missing := find_missing_secrets(edit.key, edit.after, destination.secret_names):
        return f"Secret {missing[0]} does not exist"
    old, new = (world.find_secret(edit.key.namespace, secret) for world in (edit.before, edit.after))
    is_rewritten = (
        old is not None and new is not None and old.metadata.resource_version != new.metadata.resource_version
    )
    if is_rewritten and _serves_another_server(location):
        return f"Secret {secret} gets the credentials of another server. Give those a Secret of their own"
    return ""


def _serves_another_server(location: FormerLocation) -> bool:
    old = location.schedule.destination
    destinations = (successor.destination for successor in location.successors)
    others = (new for new in destinations if (new.provider, new.endpoint) != (old.provider, old.endpoint))
    return any(new.secret_name == old.secret_name for new in others)


def _left_copies(history: History) -> Iterator[str]:
    """No status remembers the destination of a second copy."""
    cluster = history.cluster
    named = set(map(cluster.address, (*history.schedules, *copies_of(history.schedules))))
    for copy in copies_of(schedule_of(one) for one in history.previous if one.state == "Current"):
        if cluster.address(copy) not in named:
            yield (
                f"The copy of schedule {copy.name} in {copy.destination.url(cluster.prefix(copy))} is left behind. It "
                "does not expire, and no recovery searches it. To list or restore it, name it with --destination."
            )


def _describe(location: FormerLocation) -> str:
    schedule = location.schedule
    url = location.status.url
    start = f"Schedule {schedule.name} stops. Its backups in {url}"
    if location.status.state == "Outgoing":
        successors = " and ".join(one.name for one in location.successors)
        start = (
            f"Schedule {schedule.name} keeps writing to {url} until the destination of {successors} holds a snapshot. "
            "The earlier backups"
        )
    end = "and then expire under the retention that they have now"
    if schedule.retention == Retention() or not location.successors:
        end = "and do not expire"
    in_use = {name for one in location.sharers for name in one.destination.secret_names}
    secrets = [name for name in schedule.destination.secret_names if name not in in_use]
    needs = f" They need Secret {' and '.join(secrets)} as it is." if secrets else ""
    return f"{start} stay restorable with `triad restore`, {end}.{needs}"
