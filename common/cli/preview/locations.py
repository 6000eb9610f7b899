"""Predicts what becomes of the backups in the locations that an edit leaves."""

from collections.abc import Iterator

from msgspec.structs import replace

from common.cli.features.forecast import Edit
from common.engine.forecast.result import DataLoss, Forecast
from common.features.backups.api import BackupLocation, Retention
from common.features.backups.locations.history import History
from common.features.backups.locations.records import (
    ClusterName,
    has_locations,
    locations_of_spec,
    reported_locations,
    schedule_of,
    schedules_of,
)
from common.features.backups.schedules.observe import find_missing_secrets
from common.features.backups.schedules.observed_locations import FormerLocation
from common.features.classes.backups.grant import recorded_grant
from common.resources.kind import CustomResource
from common.text import timestamp


def with_location_effects(forecast: Forecast, edit: Edit) -> Forecast:
    """Add a note for each location that the edit leaves, and a loss if it takes away the access to one."""
    before = edit.before.resource(edit.key)
    after = edit.after.resource(edit.key)
    if before is None or after is None or None in (before.spec, after.spec) or not has_locations(after.kind):
        return forecast
    history = History(
        cluster=ClusterName.of(after),
        previous=_previous(before, edit.after.now),
        schedules=schedules_of(after.spec, edit.key.name),
        now=edit.after.now,
    )
    in_spec = {history.cluster.digest(schedule_of(one)): one for one in history.previous if one.state == "Current"}
    losses = list(_undecryptable(history, in_spec))
    if in_spec and not history.schedules:
        losses.append(
            "The last schedule is removed, so nothing is backed up any more, and a cluster that is created from this "
            "manifest does not find the earlier backups"
        )
    messages = []
    for location in history.former():
        is_left = location.digest in in_spec
        if cause := _lost_access(edit, before, after, location, is_left=is_left):
            losses.append(f"The backups in {location.status.url} can no longer be restored: {cause}")
        elif is_left:
            messages.append(_describe(location))
    data_loss = (DataLoss(after.kind.resource.kind, edit.key.name, why) for why in losses)
    return replace(forecast, data_loss=(*forecast.data_loss, *data_loss), messages=(*forecast.messages, *messages))


def _previous(before: CustomResource, now: float) -> tuple[BackupLocation, ...]:
    """A location counts as holding backups unless the status shows that it has never taken over."""
    known = reported_locations(before.status) or locations_of_spec(before, before.spec)
    if any(one.state == "Outgoing" for one in known):
        return known
    return tuple(replace(one, newest_time=one.newest_time or timestamp(now)) for one in known)


def _undecryptable(history: History, in_spec: dict[str, BackupLocation]) -> Iterator[str]:
    for schedule in history.schedules:
        location = in_spec.get(history.cluster.digest(schedule))
        if location is None or schedule.destination.client_encryption is not None:
            continue
        if schedule_of(location).destination.client_encryption is not None:
            yield f"The backups in {location.url} can no longer be restored: they need clientEncryption to be decrypted"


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
    secrets = () if location.sharers else schedule.destination.secret_names
    needs = f" They need Secret {' and '.join(secrets)} as it is." if secrets else ""
    return f"{start} stay restorable with `triad restore`, {end}.{needs}"
