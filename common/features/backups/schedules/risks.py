"""Backups that are taken, but that would not be there when they are needed. Pure.

Their schedule keeps running, and its condition is False until the cause is gone or the user has accepted the risk.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from common.control.checks.risks import consent_hint
from common.control.plan import Condition, SpecFinding
from common.control.verdict import MAX_MESSAGE_LENGTH, failing_condition
from common.features.backups.api import StorageLocation
from common.features.backups.schedules.observation import ObservedSnapshots, SnapshotEntry
from common.features.backups.schedules.reclaim import VOLUME_NOT_CHECKED, reclaim_finding
from common.storage.secret_keys import CURRENT_KEY, MORE_RECIPIENTS

VOLUME_HOLDS_DATA = "VolumeHoldsData"
NO_RECOVERY_KEY = "NoRecoveryKey"
BUCKET_EXPIRES_OBJECTS = "BucketExpiresObjects"


def destination_risks[T: SnapshotEntry](
    snapshots: ObservedSnapshots[T], to: StorageLocation, path: str
) -> Iterator[SpecFinding]:
    """Yield why the backups in a destination, which is the field `path`, would be lost together with the data."""
    if to.volume is not None and to.name in snapshots.data_pvcs:
        problem = f"PVC {to.name} is a data volume of the cluster, so the backups on it would be lost with that data"
        message = f"{problem}. Use a PVC on other storage, or a bucket"
        yield SpecFinding(VOLUME_HOLDS_DATA, message, f"{path}.volume.claimName")
    elif (volume_risk := reclaim_finding(snapshots.reclaim_risks, to, path)) is not None:
        yield volume_risk
    if to.client_encryption is None or NO_RECOVERY_KEY in snapshots.accepted_risks:
        return
    secret = to.client_encryption.secret_name
    keys = snapshots.secret_keys.get(secret, frozenset())
    if CURRENT_KEY in keys and MORE_RECIPIENTS not in keys:
        message = (
            f"Only the key in Secret {secret} decrypts the backups, and it is deleted with the namespace. Add the "
            f"public key of a recovery key to the Secret as {MORE_RECIPIENTS}, or keep a copy of {CURRENT_KEY} "
            f"outside the cluster and accept the risk. {consent_hint(NO_RECOVERY_KEY)}"
        )
        yield SpecFinding(NO_RECOVERY_KEY, message, f"{path}.clientEncryption.secretName", error=False)


def expiry_risks[T: SnapshotEntry](snapshots: ObservedSnapshots[T], schedule: str, path: str) -> Iterator[SpecFinding]:
    """Yield the lifecycle rule that a schedule's last Job has found in its destination, which is the field `path`."""
    run = snapshots.last_finished_run(schedule)
    expiry = run.outcome.expiry if run is not None and run.outcome is not None else ""
    if expiry and BUCKET_EXPIRES_OBJECTS not in snapshots.accepted_risks:
        remedy = "Exclude the backups from that rule, and set retention instead; the next snapshot checks it again"
        message = f"{expiry}. {remedy}. {consent_hint(BUCKET_EXPIRES_OBJECTS)}"
        yield SpecFinding(BUCKET_EXPIRES_OBJECTS, message, path, error=False)


def with_risks(condition: Condition, found: Sequence[SpecFinding]) -> Condition:
    """Add the findings to a condition. A risk makes it False, unless it only says that something was not checked."""
    found = list(dict.fromkeys(found))
    if not found:
        return condition
    known = [finding for finding in found if finding.reason != VOLUME_NOT_CHECKED]
    if known and condition.status != "False":
        return failing_condition(condition.type, list(dict.fromkeys((*known, *found))))
    message = "; ".join((condition.message, *(finding.message for finding in found)))
    return replace(condition, message=message[:MAX_MESSAGE_LENGTH], findings=(*condition.findings, *found))
