"""The progress of restores and rebuilds. It is stored in the cluster record, so that a restarted
operator resumes them.
"""

from __future__ import annotations

from typing import Literal

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.backups import StoredLocation
from common.sdk.recovery import Ancestry
from common.sdk.workload import decode_or, decode_or_none
from etcd_operator.restore.auth_reset import AuthReset
from etcd_operator.restore.history import DataHistory
from etcd_operator.restore.result import Replay, SelectedSnapshot

MAX_HISTORY = 10
_REPLAY_SEPARATOR = " replay "


class SafetySnapshot(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The snapshot of the data that a restore overwrites."""

    bucket: str = ""
    key: str = ""
    revision: int = 0
    skipped: str = ""
    """Why no safety snapshot was taken."""


class ActiveRestore(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A restore in progress."""

    id: str
    asked_by: str = ""
    """What requested the restore, for messages."""
    stage: Literal["Stopping", "Restoring"]
    chosen: SelectedSnapshot
    destination: StoredLocation
    members: tuple[str, ...]
    pending: tuple[str, ...] = ()
    """The pods that have not responded yet. Only these may be restored."""
    bump: int | None = None
    before: int = 0
    """The last known revision before the restore; 0 if the cluster did not respond."""
    old_cluster: int = 0
    """The cluster ID before the restore. A member that reports it has not been restored."""
    served_since: float = 0.0
    """The Unix time at which a quorum of the restored members first responded."""
    safety: SafetySnapshot | None = None
    auth: AuthReset | None = None
    staged: bool = False
    """Whether the restored data is already on the volumes, so that the pods only put it in place."""

    def former_owner(self, uid: str) -> str:
        """Return `<resource UID>/<cluster ID>` before the restore."""
        return f"{uid}/{self.old_cluster:x}" if self.old_cluster else f"{uid}/"


class Staging(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The data that a restore writes to the volumes before the members stop."""

    id: str
    digest: str = ""
    """Identifies the data and the volumes; empty if the attempt was given up."""
    since: float = 0.0
    pending: tuple[str, ...] = ()
    """The pods whose Jobs are awaited."""
    volumes: tuple[str, ...] = ()
    """The pods whose volumes may have staged data."""
    problem: str = ""
    """Why the attempt was given up."""


class ActiveRebuild(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A rebuild in progress, which turns a survivor's volume into a single-member cluster."""

    id: str
    stage: Literal["Stopping", "Forcing", "Starting"]
    survivor: str
    member: int
    volume: str
    """The UID of the survivor's PVC."""
    before: int
    """The highest known revision before the rebuild."""
    lost: tuple[str, ...]
    """Pods whose volumes are gone."""
    after: int = 0
    warning: str = ""
    """Why the continuous backup was not used, although it may have later revisions."""


class FinishedRecovery(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """A completed restore or rebuild."""

    id: str
    asked_by: str = ""
    """Empty if release 0.1.0 recorded it."""
    time: str
    source: str
    """The survivor's pod, or the snapshot's key."""
    before: int = 0
    after: int = 0
    snapshot: int = 0
    """The revision of the restored data. `after` is higher if the revision was bumped."""
    safety: SafetySnapshot | None = None
    timeline: str = ""
    """The timeline of the continuous backup that was replayed, if any."""
    revision_time: str = ""
    """When the continuous backup recorded the restored revision."""
    snapshot_time: str = ""
    warning: str = ""
    """How the result differs from what was requested."""
    former_owner: str = ""
    """`<resource UID>/<cluster ID>` before a restore. A prefix's owner record has them until its next backup."""


class RecoveryState(Struct, frozen=True, omit_defaults=True, rename="camel", kw_only=True):
    """The persisted state of a cluster's restores and rebuilds."""

    awaits: bool = False
    """True while a new cluster waits for its initial snapshot to be selected."""
    staging: Staging | None = None
    restoring: ActiveRestore | None = None
    lasting: ActiveRestore | None = None
    """A finished restore that stays in the pod template, because restarting the pods would erase their emptyDirs."""
    rebuild: ActiveRebuild | None = None
    doubted_since: float = 0.0
    """The Unix time at which a majority was first observed to have lost its data."""
    leftovers: tuple[str, ...] = ()
    """Pods whose volumes still hold the old data."""
    finished: tuple[FinishedRecovery, ...] = ()
    """Oldest first."""
    last_id: str = ""
    """The ID of the last restore or rebuild that reached the pods."""
    standby: bool = False
    """True from the creation of a standby until its promotion. It is never set again."""
    unnotified: str = ""
    """The cluster ID of the former primary, until the promotion is recorded in its backup."""
    primary_ancestry: Ancestry | None = None
    """The primary and its ancestors, as a standby's search found them in all of its destinations."""
    empty_volumes: tuple[str, ...] = ()
    """The UIDs of the retained PVCs, if the cluster started over because none of them had data."""
    history: DataHistory = DataHistory()

    @property
    def in_progress(self) -> bool:
        """Whether a restore or rebuild is running or may be about to start."""
        return self.awaits or bool(self.restoring or self.rebuild or self.doubted_since)

    @property
    def restored_but_not_serving(self) -> bool:
        """Whether the members are restoring and no quorum has responded yet, so a recreated pod is restored too."""
        active = self.restoring
        return active is not None and active.stage == "Restoring" and not active.served_since

    @property
    def phase(self) -> str:
        """The current phase; empty if nothing is in progress."""
        if self.restoring is not None:
            return self.restoring.stage
        return "Rebuilding" if self.rebuild is not None else ""

    def is_finished(self, id_: str) -> bool:
        """Whether the restore or rebuild with this ID has finished."""
        return any(f.id == id_ for f in self.finished)

    def former_owners(self, uid: str) -> tuple[str, ...]:
        """Return each `<UID>/<cluster ID>` under which a prefix may know the resource that now has this UID."""
        owners = [f.former_owner for f in self.finished if f.former_owner.partition("/")[0] not in ("", uid)]
        for owner in self.history.former_owners:
            former_uid, _, cluster_id = owner.partition("/")
            if former_uid != uid:
                owners.append(owner)
            if cluster_id:  # the prefix may have it with the UID from before an earlier recreation
                owners.append(f"{uid}/{cluster_id}")
        return tuple(dict.fromkeys(owners))

    def with_finished(self, active: FinishedRecovery) -> tuple[FinishedRecovery, ...]:
        """Return the history with this entry appended."""
        return (*self.finished, active)[-MAX_HISTORY:]

    @property
    def pending(self) -> str:
        """The value that init containers read: the restore ID, followed by the pods that still need restoring."""
        active = self.restoring
        if active is not None and active.stage == "Restoring":
            return " ".join((active.id, *active.pending))
        return self.last_id


def decode_recovery_state(text: str) -> RecoveryState:
    """Decode the state. Invalid input yields an empty state."""
    state = decode_or(text, RecoveryState()) if text else RecoveryState()
    if state.restoring is None and state.lasting is None:
        return state
    return replace(state, restoring=_unfolded(state.restoring), lasting=_unfolded(state.lasting))


def encode_recovery_state(progress: RecoveryState) -> str:
    """Encode the state. An empty state yields an empty string."""
    if progress == RecoveryState():
        return ""
    stored = replace(progress, restoring=_folded(progress.restoring), lasting=_folded(progress.lasting))
    return msgspec.json.encode(stored).decode()


def _folded(active: ActiveRestore | None) -> ActiveRestore | None:
    """Store the replay as part of the snapshot's checksum.

    Release 0.1.0 would drop a new key and restore the remaining members from the base snapshot alone. It keeps the
    checksum, which matches no object, so those members wait until the operator is upgraded again.
    """
    if active is None or active.chosen.replay is None:
        return active
    sha256 = active.chosen.sha256 + _REPLAY_SEPARATOR + msgspec.json.encode(active.chosen.replay).decode()
    return replace(active, chosen=replace(active.chosen, sha256=sha256, replay=None))


def _unfolded(active: ActiveRestore | None) -> ActiveRestore | None:
    if active is None or _REPLAY_SEPARATOR not in active.chosen.sha256:
        return active
    sha256, _, text = active.chosen.sha256.partition(_REPLAY_SEPARATOR)
    if (replay := decode_or_none(text, Replay)) is None:
        return active  # the checksum keeps the members from starting on the base snapshot
    return replace(active, chosen=replace(active.chosen, sha256=sha256, replay=replay))


def describe_selection(selected: SelectedSnapshot) -> str:
    """Describe the data that a restore starts the members from."""
    replay = selected.replay
    if replay is None:
        return describe_data(selected.key, selected.revision)
    return describe_data(selected.key, replay.revision, replay.timeline, replay.time)


def describe_data(key: str, revision: int, timeline: str = "", time: str = "") -> str:
    """Describe a snapshot, or a revision of a continuous backup that starts from it."""
    if not timeline:
        return f"{key} at revision {revision}"
    description = f"{key} and timeline {timeline} up to revision {revision}"
    return f"{description} ({time})" if time else description
