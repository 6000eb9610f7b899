"""What a user can do to a cluster, and how each action changes what the manifest asks for. Pure."""

from __future__ import annotations

from dataclasses import dataclass, replace
from functools import partial

CLASSES = ("standard", "histories")
GROWTH_MEBIBYTES = 256
RESIZE_MILLICORES = 5
COMMON = (
    "scale-up",
    "scale-down",
    "restart",
    "resize",
    "upgrade",
    "rehearse",
    "move",
    "growth",
    "snapshot",
    "restore",
    "rotate-ca",
    "hibernate",
    "resume",
    "pause",
    "unpause",
    "close-window",
    "open-window",
    "recreate",
    "orphan",
    "delete-pod",
)
UNDOING = ("unpause", "open-window", "resume")
"""These end the states in which a cluster need not converge."""
LOSSES = ("lose", "wipe", "fail-over", "fail-back")
"""Only the backups survive these."""
SCHEDULES = {"backup": "regular", "second-backup": "second"}
"""The schedule that each of these actions runs."""
RECOVERY = (*SCHEDULES, "lose", "wipe", "lose-disk", "recreate", "snapshot", "restore", "growth", "hibernate", "resume")
RECOVERY_SUFFIX = "-recovery"
SITES = ("db", "dr")
"""The name of the cluster, and that of the standby to which it fails over."""


@dataclass(frozen=True)
class Profile:
    """What can be drawn for one application."""

    options: tuple[str, ...]
    own_actions: tuple[str, ...]
    first_sizes: tuple[int, ...]
    max_size: int
    pace: int = 1
    """A factor for the pauses, so that actions also meet the later steps of slow operations."""
    common_actions: tuple[str, ...] = COMMON
    redundant_size: int = 2
    """The fewest members that survive the loss of a disk."""

    @property
    def actions(self) -> tuple[str, ...]:
        return (*self.common_actions, *self.own_actions)


_OPTIONS = ("window", "volume", "schedule", "slow")
PROFILES = {
    "etcd": Profile(
        ("tls", "auth", "encryption", "continuous", *_OPTIONS), ("enable-tls", "add-user", "defragment"), (1, 3, 3), 4
    ),
    "prometheus": Profile(("tls", "encryption", *_OPTIONS), ("reshard", "reconfigure", "mount-secret"), (1, 2, 2), 3),
    "elasticsearch": Profile(("tls", *_OPTIONS), ("add-user", "reconfigure"), (1, 2), 2, pace=2),
    "postgres": Profile(("encryption", *_OPTIONS), ("switchover",), (2,), 3),
}
_recovery = partial(Profile, common_actions=RECOVERY)
RECOVERY_PROFILES = {
    "etcd-recovery": _recovery(
        ("tls", "auth", "encryption", "continuous", "schedule", "slow"),
        ("fail-over", "promote", "fail-back", "restart"),
        (1, 3, 3),
        3,
        redundant_size=3,
    ),
    "prometheus-recovery": _recovery(("tls", "encryption", "schedule", "slow"), ("reshard",), (1, 2, 2), 2),
    "elasticsearch-recovery": _recovery(("tls", "schedule"), (), (1, 1, 3), 3, pace=4, redundant_size=3),
    "postgres-recovery": _recovery(("encryption", "schedule", "slow"), ("switchover", "scale-up", "restart"), (2,), 3),
}
ALL_PROFILES = PROFILES | RECOVERY_PROFILES


@dataclass(frozen=True)
class Desired:
    """What the user has asked for so far. Each application turns this into its manifest."""

    size: int
    tls: bool = False
    auth: bool = False
    upgraded: bool = True
    storage_class: str = CLASSES[0]
    mebibytes: int = 4096
    """The local Elasticsearch images keep 2 GiB free, so a smaller volume fits no data."""
    names_class: bool = True
    hibernated: bool = False
    paused: bool = False
    window_closed: bool = False
    defragments: bool = False
    mounts_secret: bool = False
    shards: int = 1
    primary: int = 0
    restarts: int = 0
    millicores: int = 10
    """The CPU request of each member."""
    rehearsals: int = 0
    rotations: int = 0
    configurations: int = 0
    users: int = 0
    snapshots: int = 0
    restores: int = 0
    lost_snapshots: int = 0
    """How many of the snapshot resources were lost with a cluster."""
    continuous: bool = False
    failovers: int = 0
    standby: bool = False
    """Whether the cluster follows the other site, and has not been promoted."""

    @property
    def site(self) -> str:
        return SITES[self.failovers % 2]

    @property
    def other_site(self) -> str:
        return SITES[1 - self.failovers % 2]


def after(action: str, desired: Desired, profile: Profile) -> Desired | None:
    """Return what is desired after an action, or None if the action makes no sense now."""
    other_class = CLASSES[1 - CLASSES.index(desired.storage_class)]
    serves = not desired.hibernated and not desired.standby
    lost = {"lost_snapshots": desired.snapshots}
    moved = {**lost, "failovers": desired.failovers + 1, "standby": True}
    possible, changes = {
        "scale-up": (desired.size < profile.max_size, {"size": desired.size + 1}),
        "scale-down": (desired.size > desired.primary + 1, {"size": desired.size - 1}),
        "restart": (True, {"restarts": desired.restarts + 1}),
        "upgrade": (not desired.upgraded, {"upgraded": True}),
        "resize": (True, {"millicores": desired.millicores + RESIZE_MILLICORES}),
        "rehearse": (desired.snapshots > 0, {"rehearsals": desired.rehearsals + 1}),
        "move": (True, {"storage_class": other_class}),
        "unset-class": (desired.names_class, {"names_class": False}),
        "set-class": (not desired.names_class, {"names_class": True}),
        "growth": (True, {"mebibytes": desired.mebibytes + GROWTH_MEBIBYTES}),
        "snapshot": (not desired.standby, {"snapshots": desired.snapshots + 1}),
        "restore": (desired.snapshots > desired.lost_snapshots, {"restores": desired.restores + 1}),
        # A second rotation would wait a day for the overlap of the first.
        "rotate-ca": (desired.tls and not desired.rotations, {"rotations": desired.rotations + 1}),
        "hibernate": (not desired.hibernated, {"hibernated": True}),
        "resume": (desired.hibernated, {"hibernated": False}),
        "pause": (not desired.paused, {"paused": True}),
        "unpause": (desired.paused, {"paused": False}),
        "close-window": (not desired.window_closed, {"window_closed": True}),
        "open-window": (desired.window_closed, {"window_closed": False}),
        "recreate": (True, {}),
        "orphan": (True, {}),
        "delete-pod": (not desired.hibernated, {}),
        "enable-tls": (not desired.tls, {"tls": True}),
        "add-user": (desired.auth, {"users": desired.users + 1}),
        "defragment": (not desired.defragments, {"defragments": True}),
        "reshard": (True, {"shards": 2 if desired.shards == 1 else 1}),
        "reconfigure": (True, {"configurations": desired.configurations + 1}),
        "mount-secret": (not desired.mounts_secret, {"mounts_secret": True}),
        "switchover": (desired.size > 1, {"primary": (desired.primary + 1) % desired.size}),
        "backup": (serves, {}),
        "second-backup": (serves, {}),
        "lose": (True, lost),
        "wipe": (True, lost),
        "lose-disk": (serves and desired.size >= profile.redundant_size, {}),
        "fail-over": (serves and desired.continuous and desired.site == SITES[0], moved),
        "fail-back": (serves and desired.site == SITES[1], moved),
        "promote": (desired.standby, {"standby": False}),
    }[action]
    return replace(desired, **changes) if possible else None
