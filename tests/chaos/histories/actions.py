"""What a user can do to a cluster, and how each action changes what the manifest asks for. Pure."""

from __future__ import annotations

from dataclasses import dataclass, replace

CLASSES = ("standard", "histories")
GROWTH_MEBIBYTES = 256
COMMON = (
    "scale-up",
    "scale-down",
    "restart",
    "upgrade",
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


@dataclass(frozen=True)
class Profile:
    """What can be drawn for one application."""

    options: tuple[str, ...]
    own_actions: tuple[str, ...]
    first_sizes: tuple[int, ...]
    max_size: int
    pace: int = 1
    """A factor for the pauses, so that actions also meet the later steps of slow operations."""

    @property
    def actions(self) -> tuple[str, ...]:
        return (*COMMON, *self.own_actions)


_OPTIONS = ("window", "volume", "schedule", "slow")
PROFILES = {
    "etcd": Profile(
        ("tls", "auth", "encryption", "continuous", *_OPTIONS), ("enable-tls", "add-user", "defragment"), (1, 3, 3), 4
    ),
    "prometheus": Profile(("tls", "encryption", *_OPTIONS), ("reshard", "reconfigure", "mount-secret"), (1, 2, 2), 3),
    "elasticsearch": Profile(("tls", *_OPTIONS), ("add-user", "reconfigure"), (1, 2), 2, pace=2),
    "postgres": Profile(("encryption", *_OPTIONS), ("switchover",), (2,), 3),
}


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
    rotations: int = 0
    configurations: int = 0
    users: int = 0
    snapshots: int = 0
    restores: int = 0


def after(action: str, desired: Desired, profile: Profile) -> Desired | None:
    """Return what is desired after an action, or None if the action makes no sense now."""
    other_class = CLASSES[1 - CLASSES.index(desired.storage_class)]
    possible, changes = {
        "scale-up": (desired.size < profile.max_size, {"size": desired.size + 1}),
        "scale-down": (desired.size > desired.primary + 1, {"size": desired.size - 1}),
        "restart": (True, {"restarts": desired.restarts + 1}),
        "upgrade": (not desired.upgraded, {"upgraded": True}),
        "move": (True, {"storage_class": other_class}),
        "unset-class": (desired.names_class, {"names_class": False}),
        "set-class": (not desired.names_class, {"names_class": True}),
        "growth": (True, {"mebibytes": desired.mebibytes + GROWTH_MEBIBYTES}),
        "snapshot": (True, {"snapshots": desired.snapshots + 1}),
        "restore": (desired.snapshots > 0, {"restores": desired.restores + 1}),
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
    }[action]
    return replace(desired, **changes) if possible else None
