"""Predicts whether the stored backups can still be decrypted after an edit."""

from common.cli.features.forecast import Edit
from common.features.backups.api import BackupLocation, Destination
from common.features.backups.location_records import schedule_of
from common.features.backups.locations.history import History
from common.features.backups.schedules.observe import find_missing_secrets
from common.features.backups.schedules.observe_keys import observe_encryption_keys


async def lost_keys(history: History, edit: Edit) -> tuple[list[str], list[str]]:
    """Return the losses of locations whose key the edit takes away, and what could not be checked."""
    losses = []
    unknown = []
    for location in history.previous:
        destination = schedule_of(location).destination
        if destination.client_encryption is None:
            continue
        old = destination.client_encryption.secret_name
        readers = _readers(history, location)
        names = sorted({one.client_encryption.secret_name for one in readers if one.client_encryption is not None})
        new = " and ".join(names)
        lost = f"The backups in {location.url} can no longer be restored"
        if not names:
            losses.append(f"{lost}: they need clientEncryption to be decrypted")
            continue
        before = (await observe_encryption_keys(edit.key.namespace, [destination], edit.before)).get(old)
        after = await observe_encryption_keys(edit.key.namespace, readers, edit.after)
        available = {key for keys in after.values() for key in keys.decrypting}
        if old not in names and len(find_missing_secrets(edit.key, edit.after, names)) == len(names):
            losses.append(f"{lost}: Secret {new} does not exist. Create it with the keys of Secret {old}")
        elif before is not None and available:
            # Removing an earlier key from a Secret is the last step of a rotation.
            needed = before.decrypting & {before.current} if old in names else before.decrypting
            if not needed <= available:
                losses.append(f"{lost}: Secret {new} lacks a key that they need. Keep it there under another name")
        elif old not in names and not find_missing_secrets(edit.key, edit.before, [old]):
            unknown.append(f"It is not known whether Secret {new} has the keys of the backups in {location.url}.")
    return losses, unknown


def _readers(history: History, location: BackupLocation) -> list[Destination]:
    """Return the destinations through which a recovery, or else `triad restore`, reads a location after the edit."""
    cluster = history.cluster
    schedule = schedule_of(location)
    if location.state != "Current":
        return [schedule.destination]
    sharers = [one for one in history.schedules if cluster.address(one) == cluster.address(schedule)]
    namesakes = [one for one in sharers if one.name == schedule.name]
    return [one.destination for one in namesakes or sharers or [schedule]]
