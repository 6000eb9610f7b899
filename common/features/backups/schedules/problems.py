"""What is wrong with a destination, or with a Job that has succeeded. Pure."""

from collections.abc import Iterator

from common.control.plan import Event
from common.features.backups.api import Destination
from common.features.backups.coverage import COVERAGE_SHRANK, LOG_DAMAGED
from common.features.backups.schedules.backup_volumes import volume_problem
from common.features.backups.schedules.observation import ObservedRun, ObservedSnapshots, SnapshotEntry
from common.storage.addressing import virtual_host_error
from common.storage.failure import OBJECT_ARCHIVED, OBJECT_LOCKED, VIRTUAL_HOST_UNUSABLE, stored_failure
from common.storage.secret_keys import KEYS_PROBLEMS, encryption_keys_problem


def destination_problems[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], to: Destination, sharers: str
) -> Iterator[tuple[str, str, str]]:
    """Yield the reason, the message and the field of each problem."""
    if to.virtual_host and (problem := virtual_host_error(to.name, to.endpoint or "")):
        yield VIRTUAL_HOST_UNUSABLE, problem, "pathStyle"
    encryption_secret = to.client_encryption.secret_name if to.client_encryption else None
    for secret, check, field in (
        (to.secret_name, None if to.web_identity else KEYS_PROBLEMS.get(to.provider), "secretName"),
        (encryption_secret, encryption_keys_problem, "clientEncryption.secretName"),
    ):
        if secret is None:
            continue
        if secret in snapshots.missing_secrets:
            yield "SecretMissing", f"Secret {secret} does not exist; create it", field
        elif secret in snapshots.secret_keys and check and (problem := check(secret, snapshots.secret_keys[secret])):
            yield "SecretIncomplete", problem, field
    if (unusable := volume_problem(snapshots.volumes, to, sharers)) is not None:
        yield unusable.code, unusable.message, "volume.claimName"


def retention_warning[T: SnapshotEntry](run: ObservedRun[T] | None) -> Event | None:
    """Return why a Job that stored its snapshot did not delete the expired ones."""
    if run is None or run.outcome is None or not run.outcome.warning:
        return None
    warning = stored_failure(run.outcome.warning)
    if warning.reason in (OBJECT_LOCKED, OBJECT_ARCHIVED, COVERAGE_SHRANK, LOG_DAMAGED):
        return Event("Warning", warning.reason, warning.message)
    return Event("Warning", "RetentionFailed", run.outcome.warning)
