"""What a rollout knows about one cluster. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from enum import Enum, auto

from msgspec import Struct

from common.control.key import Key
from common.json_types import JsonMapping
from common.keys import user_keys
from common.operations.window import Window
from common.workload.manifests import json_digest

BACKUPS = "backups"
"""Among the changed fields, it stands for any change that only a snapshot can verify."""
_OF_BACKUPS = frozenset({BACKUPS, "jobs", "restoreFrom", "snapshots"})
_WITHOUT_RESTART = _OF_BACKUPS | frozenset(
    {
        "maintenanceWindows",
        "recoveryObjectives",
        "rehearsal",
        "service",
        user_keys.MAINTENANCE_WINDOWS,
        user_keys.RECOVERY_OBJECTIVES,
        user_keys.REHEARSAL,
        user_keys.REHEARSAL_CHECK,
    }
)
"""A change of these fields and annotations needs no maintenance window."""


class Health(Enum):
    """What the status of a cluster says about the revision in its record."""

    SETTLED = auto()
    """It is healthy, and runs its spec."""
    BUSY = auto()
    """It is carrying out a change, or its status describes an earlier spec."""
    AWAITS_WINDOW = auto()
    REHEARSING = auto()
    STOPPED = auto()
    """It is paused or hibernated, or cannot take a revision for another reason."""
    UNHEALTHY = auto()
    """Members are down, as they also are during a restart."""
    STALLED = auto()
    """It needs manual action."""
    REJECTED = auto()
    """It refuses the spec, and keeps running the previous one."""


class Trial(Enum):
    """Whether the backups of a cluster have worked with the revision in its record."""

    SUCCEEDED = auto()
    AWAITS_SNAPSHOT = auto()
    AWAITS_COPY = auto()
    """A snapshot has succeeded. Its second copy runs on a schedule of its own."""
    IMPOSSIBLE = auto()
    """It is a standby, or has no schedule that runs."""


class ClusterSummary(Struct, frozen=True, kw_only=True):
    """A cluster that has a record of the class."""

    key: Key
    uid: str
    section: str = ""
    """The section of the class for its kind. It is empty for the first kind."""
    created: float = 0.0
    labels: Mapping[str, str] = {}
    namespace_labels: Mapping[str, str] | None = {}
    """None in a preview that cannot see the namespace."""
    revision: str
    """The one in its record."""
    changes: frozenset[str] = frozenset()
    """The top-level fields of its effective spec that the current revision of the class would change."""
    own_values: JsonMapping = {}
    """The fields and annotations that it sets itself."""
    health: Health = Health.SETTLED
    reason: str = ""
    """Why it is not settled. Its messages stay out of the class's status, which every team can read."""
    warnings: Mapping[str, float] = {}
    """When each problem that leaves it healthy began, such as failing snapshots, by reason."""
    trial: Trial = Trial.SUCCEEDED
    backup_failure: str = ""
    """The reason for which its backups fail, since whenever."""
    window: Window = Window()
    updated_pods: int = 0

    @property
    def name(self) -> str:
        """The cluster as namespace/name."""
        return f"{self.key.namespace}/{self.key.name}"

    def qualified(self, field: str) -> str:
        """Return a field as the status lists it once it is verified. One kind verifies nothing for another."""
        return f"{self.section}.{field}" if self.section else field

    def overrides(self, fields: Iterable[str]) -> str:
        """Return a digest of what it sets itself in these fields."""
        own = {"snapshots" if field == BACKUPS else field for field in fields}
        return json_digest({field: self.own_values.get(field) for field in sorted(own)})[:10]


def concerns_only_backups(fields: Iterable[str]) -> bool:
    """Whether a stopped cluster can be passed over for a change of these fields: the next one tries it alone."""
    return _OF_BACKUPS.issuperset(fields)


def needs_window(fields: Iterable[str]) -> bool:
    """Whether a change of these fields may restart pods."""
    return not _WITHOUT_RESTART.issuperset(fields)
