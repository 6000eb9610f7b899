"""Operations as values, and what plans and steps say about them. `common.operations.gate` decides. Pure."""

from __future__ import annotations

from enum import StrEnum
from typing import Annotated, Literal

from msgspec import Struct

from common.control.key import Key
from common.resources.fields import doc


class OperationType(StrEnum):
    """What an operation does. `common.operations.table` describes each type, and says which waits for which."""

    CREATE = "Create"
    RESUME = "Resume"
    REPAIR = "Repair"
    GROWTH = "VolumeGrowth"
    IMPORT = "Import"
    TAKEOVER = "Takeover"
    STANDBY = "Standby"
    SNAPSHOT = "Snapshot"
    RESTORE = "Restore"
    KEY_RESTORE = "KeyRestore"
    HIBERNATE = "Hibernate"
    SCALE_UP = "ScaleUp"
    SCALE_DOWN = "ScaleDown"
    SWITCHOVER = "Switchover"
    VOLUME_MOVE = "VolumeMove"
    RESIZE = "Resize"
    UPGRADE = "Upgrade"
    RESTART = "Restart"
    TLS_SWITCH = "TLSSwitch"
    CA_ROTATION = "CARotation"
    MAINTENANCE = "Maintenance"
    REBALANCE = "Rebalance"
    REHEARSAL = "Rehearsal"
    PAUSE = "Pause"
    CLOSED_WINDOW = "ClosedWindow"


class Exemption(StrEnum):
    """A situation in which an operation skips some of its waits. The table says which, and why."""

    CERTIFICATE_EXPIRES = "CertificateExpires"
    CA_CHANGED = "CAChanged"
    NO_RESTART = "NoRestart"
    OUT_OF_SPACE = "OutOfSpace"
    REDUNDANCY = "Redundancy"
    ROLLBACK = "Rollback"
    NEW_MOUNT = "NewMount"
    CHECK_SKIPPED = "CheckSkipped"
    CLUSTER_DOWN = "ClusterDown"
    DRAIN_NEEDS_RESTART = "DrainNeedsRestart"
    ONLINE_RESTORE = "OnlineRestore"
    ROLLOUT_BEGUN = "RolloutBegun"
    INDEPENDENT_MEMBERS = "IndependentMembers"
    FOLLOWERS = "Followers"
    AUTHENTICATION = "Authentication"
    START_FAILED = "StartFailed"
    CA_REVOKED = "CARevoked"


class Operation(Struct, frozen=True):
    """Work that is requested or under way. It is derived from the observation, so there is no lock to release."""

    type: OperationType
    description: str
    """A noun phrase, such as `a restart of db-0`."""
    started: bool = False
    """Whether it has left the cluster in a state that only finishing it, or its current step, can end."""
    obstacle: str = ""
    """What it needs apart from its turn, as a noun phrase. Until it has started, such an operation delays no other."""
    exemptions: tuple[Exemption, ...] = ()
    identity: str = ""
    """Distinguishes operations of one type, such as two restores. The lowest goes first."""


class OperationStatus(Struct, frozen=True, kw_only=True, rename="camel", omit_defaults=True):
    """An operation that is running or waiting."""

    type: Annotated[str, doc("Type of the operation, such as Upgrade, VolumeMove or Snapshot.")]
    state: Annotated[Literal["Running", "Waiting"], doc("Whether the operator is carrying it out.")]
    waits_for: Annotated[str, doc("Type of the operation that it waits for, or Pause or ClosedWindow.")] = ""
    message: Annotated[str, doc("What it does, and what it waits for.")] = ""


OperationStatuses = Annotated[list[OperationStatus], doc("The operations that are running or waiting.")]


class Admission(Struct, frozen=True):
    """The operation that a step starts. The executor asks the cluster's gate again, after a live read."""

    cluster: Key
    operation: Operation
