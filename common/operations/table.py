"""Which operation waits for which, in every application. Pure.

The manual's reference page is generated from this module.
"""

from __future__ import annotations

from enum import IntEnum, StrEnum
from typing import NamedTuple

from common.control.admission import Exemption
from common.control.admission import OperationType as Type


class Traits(NamedTuple):
    """What the operations of one type do."""

    meaning: str
    disruptive: bool = False
    """Whether it stops pods, or keeps a member from serving."""
    deletes_volumes: bool = False


class Strength(IntEnum):
    """How much an operation gives way to another. Each value includes the lower ones."""

    AFTER = 1
    """It does not start while the other is under way."""
    BEHIND = 2
    """If both are requested, the other goes first."""
    YIELDS = 3
    """Even if it has started, it takes no further step."""


class Row(NamedTuple):
    """The operations that wait, and those that they wait for."""

    waiting: tuple[Type, ...]
    strength: Strength
    others: tuple[Type, ...]
    reason: str


class Waiver(NamedTuple):
    """The waits that an exemption lifts."""

    waiting: tuple[Type, ...]
    others: tuple[Type, ...]
    reason: str


class Overlap(NamedTuple):
    """Disruptive operations that may start although another is under way, and that do not suspend it."""

    starting: tuple[Type, ...]
    others: tuple[Type, ...]
    reason: str


TRAITS = {
    Type.CREATE: Traits("The first start of a cluster, until it serves"),
    Type.RESUME: Traits("The start after hibernation or another planned stop of all members, until the cluster serves"),
    Type.REPAIR: Traits("Replacing a lost member, or a pod or PVC that cannot start", True, deletes_volumes=True),
    Type.GROWTH: Traits("Expanding PVCs, after an edit or because they are nearly full"),
    Type.IMPORT: Traits("Joining a running etcd cluster and replacing its members", True, deletes_volumes=True),
    Type.TAKEOVER: Traits("Adopting a running Elasticsearch cluster, until the commit"),
    Type.STANDBY: Traits("Following another cluster's backup, until the promotion"),
    Type.SNAPSHOT: Traits("A scheduled or on-demand snapshot"),
    Type.RESTORE: Traits("A restore, or a rebuild after a quorum loss", True, deletes_volumes=True),
    Type.KEY_RESTORE: Traits("Writing selected keys from a backup into a running etcd cluster"),
    Type.HIBERNATE: Traits("Stopping all pods. It lasts until the cluster is resumed", True),
    Type.SCALE_UP: Traits("Adding members"),
    Type.SCALE_DOWN: Traits("Draining and removing members", True, deletes_volumes=True),
    Type.SWITCHOVER: Traits("Making another member the leader on request", True),
    Type.VOLUME_MOVE: Traits("Replacing volumes, one at a time", True, deletes_volumes=True),
    Type.RESIZE: Traits("Changing the CPU or memory of running pods, without a restart"),
    Type.UPGRADE: Traits("A version change, with its restarts", True),
    Type.RESTART: Traits("A rolling restart", True),
    Type.TLS_SWITCH: Traits("Enabling TLS in a running cluster. Each stage ends with a rolling restart"),
    Type.CA_ROTATION: Traits("Adding a new CA, or removing the previous one"),
    Type.MAINTENANCE: Traits("An application's own disruptive work, such as defragmentation", True),
    Type.REBALANCE: Traits("Restarting a pod to move it off a crowded node", True),
    Type.REHEARSAL: Traits("Trying an edit on a disposable copy that is restored from a backup"),
    Type.PAUSE: Traits("`spec.paused` is set"),
    Type.CLOSED_WINDOW: Traits("Maintenance windows are set, and none is open"),
}

STATES = (Type.PAUSE, Type.CLOSED_WINDOW)
"""These are settings, which wait for nothing."""
_SCALING = (Type.SCALE_UP, Type.SCALE_DOWN)
_ROLLOUTS = (Type.UPGRADE, Type.RESTART)
_HOUSEKEEPING = (Type.MAINTENANCE, Type.REBALANCE)
_MEMBER_CHANGES = (*_SCALING, Type.SWITCHOVER, Type.VOLUME_MOVE, *_ROLLOUTS, Type.TLS_SWITCH, *_HOUSEKEEPING)

ROWS = (
    Row(
        tuple(type_ for type_ in Type if type_ not in (*STATES, Type.SNAPSHOT, Type.REHEARSAL)),
        Strength.YIELDS,
        (Type.PAUSE,),
        "The operator changes nothing in a paused cluster. A snapshot only reads it.",
    ),
    Row(
        (Type.REHEARSAL,),
        Strength.AFTER,
        (Type.PAUSE,),
        "One that has started changes only its copy, which must be removed by the deadline.",
    ),
    Row(
        (Type.REHEARSAL,),
        Strength.BEHIND,
        (Type.SNAPSHOT,),
        "It restores the newest backup, and this may be the first.",
    ),
    Row(
        (Type.UPGRADE,),
        Strength.AFTER,
        (Type.REHEARSAL,),
        "Only with `rehearsal.beforeUpgrade`, and only for the rehearsal of this upgrade, which must pass.",
    ),
    Row(
        (Type.REPAIR, Type.RESIZE, *_MEMBER_CHANGES),
        Strength.YIELDS,
        (Type.HIBERNATE,),
        "The pods are stopped on purpose. They start with the newest spec, which saves a rollout.",
    ),
    Row(
        (Type.SNAPSHOT, Type.RESTORE, Type.IMPORT),
        Strength.AFTER,
        (Type.HIBERNATE,),
        "These need running members. A restore first saves the data that it replaces.",
    ),
    Row(
        (*_ROLLOUTS, Type.TLS_SWITCH, *_HOUSEKEEPING),
        Strength.YIELDS,
        (Type.CLOSED_WINDOW,),
        "Members are disrupted only at the times that you chose.",
    ),
    Row(
        (Type.SWITCHOVER, Type.VOLUME_MOVE, Type.CA_ROTATION),
        Strength.AFTER,
        (Type.CLOSED_WINDOW,),
        "These restart pods too, but a leader, a volume or a CA that is half replaced cannot wait for days.",
    ),
    Row(
        _MEMBER_CHANGES,
        Strength.YIELDS,
        (Type.RESTORE,),
        "A restore needs its members to stay, and it may be the only way out of an operation that is stuck.",
    ),
    Row(
        (Type.RESTORE, Type.HIBERNATE),
        Strength.BEHIND,
        (Type.RESTORE,),
        "An interrupted restore leaves incomplete data. Restores run in the order of their creation.",
    ),
    Row(
        (Type.KEY_RESTORE,),
        Strength.AFTER,
        (Type.HIBERNATE, Type.CREATE, Type.RESUME, Type.RESTORE, Type.STANDBY, Type.IMPORT),
        "It compares the backup with the cluster's own data, which the members must serve.",
    ),
    Row(
        (Type.HIBERNATE,),
        Strength.AFTER,
        (Type.KEY_RESTORE,),
        "Only some of the keys would be restored. It does continue across the restart of a member.",
    ),
    Row(
        (Type.RESTORE, Type.HIBERNATE, *_MEMBER_CHANGES),
        Strength.YIELDS,
        (Type.IMPORT,),
        "The cluster has members that the operator does not manage.",
    ),
    Row(
        (Type.HIBERNATE, Type.VOLUME_MOVE, Type.REBALANCE),
        Strength.AFTER,
        (Type.TAKEOVER,),
        "The previous operator must be able to take the cluster back.",
    ),
    Row(
        (Type.SNAPSHOT, Type.RESTORE),
        Strength.AFTER,
        (Type.STANDBY,),
        "A standby serves no data of its own.",
    ),
    Row(
        (Type.SNAPSHOT,),
        Strength.AFTER,
        (Type.CREATE, Type.RESUME, Type.RESTORE),
        "It would fail, or save incomplete data as the newest backup.",
    ),
    Row(
        (Type.HIBERNATE, Type.SWITCHOVER, Type.VOLUME_MOVE, *_HOUSEKEEPING),
        Strength.AFTER,
        (Type.CREATE,),
        "The members have not formed a cluster yet. Other edits apply, because one may be what lets them start.",
    ),
    Row(
        (Type.RESTORE, Type.HIBERNATE, Type.SCALE_DOWN, Type.SWITCHOVER, Type.VOLUME_MOVE),
        Strength.BEHIND,
        (Type.SNAPSHOT,),
        "A snapshot that was requested with a risky change must hold the data from before it.",
    ),
    Row(
        (*_ROLLOUTS, *_HOUSEKEEPING),
        Strength.YIELDS,
        (Type.SNAPSHOT,),
        "A snapshot fails if its member stops. It runs between two restarts, so a stuck rollout stops no backup.",
    ),
    Row(
        (Type.HIBERNATE, Type.VOLUME_MOVE, *_HOUSEKEEPING),
        Strength.AFTER,
        (Type.UPGRADE,),
        "Members of two versions may be unable to start together, or to copy each other's data.",
    ),
    Row(
        (Type.HIBERNATE, Type.SCALE_DOWN, Type.SWITCHOVER, Type.VOLUME_MOVE, *_ROLLOUTS, *_HOUSEKEEPING),
        Strength.AFTER,
        (Type.SCALE_DOWN, Type.SWITCHOVER, Type.VOLUME_MOVE),
        "Data or leadership is being handed over, which needs the other members.",
    ),
    Row(
        (Type.SWITCHOVER, Type.VOLUME_MOVE, *_HOUSEKEEPING),
        Strength.AFTER,
        (Type.RESTART, *_HOUSEKEEPING),
        "Only one member is out of service at a time.",
    ),
)
"""If an operation waits for several others, the first row names the one that is reported."""

WAIVERS = {
    Exemption.CERTIFICATE_EXPIRES: Waiver(
        (*_ROLLOUTS, Type.CA_ROTATION),
        (Type.CLOSED_WINDOW,),
        "A certificate would expire within a week of the next window.",
    ),
    Exemption.CA_CHANGED: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW,),
        "The CA has changed, and members that have not loaded it reject the new certificates.",
    ),
    Exemption.NO_RESTART: Waiver(
        (Type.CA_ROTATION,),
        (Type.CLOSED_WINDOW,),
        "No pod restarts for it: the application reloads its CA, or the cluster is hibernated.",
    ),
    Exemption.OUT_OF_SPACE: Waiver(
        (*_ROLLOUTS, Type.MAINTENANCE),
        (Type.CLOSED_WINDOW, Type.SNAPSHOT, Type.UPGRADE, Type.VOLUME_MOVE),
        "The database rejects writes, or is about to, until it has more space.",
    ),
    Exemption.REDUNDANCY: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW,),
        "Data on an upgraded member gets no replica until another member is upgraded.",
    ),
    Exemption.ROLLBACK: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW, Type.SNAPSHOT),
        "It reverts or corrects a change that has left a member unable to start.",
    ),
    Exemption.NEW_MOUNT: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW,),
        "Configuration that never waits for a window needs a new mount, variable, feature or version.",
    ),
    Exemption.CHECK_SKIPPED: Waiver(
        _ROLLOUTS,
        (Type.SNAPSHOT,),
        "You turned this check off with an annotation.",
    ),
    Exemption.CLUSTER_DOWN: Waiver(
        (Type.RESTORE,),
        (Type.SNAPSHOT,),
        "The cluster does not serve, and a snapshot cannot finish before it does.",
    ),
    Exemption.DRAIN_NEEDS_RESTART: Waiver(
        _ROLLOUTS,
        (Type.SCALE_DOWN, Type.VOLUME_MOVE),
        "The other operation cannot finish until the remaining members restart with a new role, version or setting.",
    ),
    Exemption.ONLINE_RESTORE: Waiver(
        (Type.SCALE_UP,),
        (Type.RESTORE,),
        "Elasticsearch restores into the running cluster, and may need the new nodes for the shards.",
    ),
    Exemption.ROLLOUT_BEGUN: Waiver(
        _ROLLOUTS,
        (Type.PAUSE, Type.CLOSED_WINDOW, Type.SNAPSHOT),
        "Kubernetes finishes the rollout of a Prometheus shard once its first pod is compared. The next shard waits.",
    ),
    Exemption.INDEPENDENT_MEMBERS: Waiver(
        (Type.HIBERNATE,),
        (Type.CREATE,),
        "The replicas of the Prometheus kinds have no cluster to form, so they can stop before their first start.",
    ),
    Exemption.FOLLOWERS: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW,),
        "The followers of an etcd standby serve no clients, and must not fall behind for lack of a new source or key.",
    ),
    Exemption.AUTHENTICATION: Waiver(
        _ROLLOUTS,
        (Type.CLOSED_WINDOW,),
        "An etcd member must restart to read client certificates, or to end a watch whose access was revoked.",
    ),
    Exemption.START_FAILED: Waiver(
        (Type.HIBERNATE,),
        (Type.CREATE,),
        "The first start keeps failing, so the wait would not end. The start continues when the cluster resumes.",
    ),
    Exemption.CA_REVOKED: Waiver(
        (*_ROLLOUTS, Type.CA_ROTATION),
        (Type.CLOSED_WINDOW,),
        "You asked to remove a CA, and whoever has its key keeps access until every member has restarted.",
    ),
}

_DISRUPTIVE = tuple(type_ for type_, traits in TRAITS.items() if traits.disruptive)
OVERLAPS = (
    Overlap(
        (Type.REPAIR,),
        _DISRUPTIVE,
        "A repair touches only a member that is already down, and the other operation may need that member.",
    ),
    Overlap(
        _DISRUPTIVE,
        (Type.REPAIR,),
        "The edit may be what the repair needs. A healthy member stops only if the others can serve without it.",
    ),
    Overlap(
        (Type.SCALE_DOWN,),
        (*_ROLLOUTS, *_HOUSEKEEPING),
        "Removing a member is a way out if it does not come back. The remaining members must be able to serve.",
    ),
    Overlap(
        _ROLLOUTS,
        (*_ROLLOUTS, *_HOUSEKEEPING),
        "They share one rollout, which waits for each member to return.",
    ),
    Overlap(
        (Type.SWITCHOVER,),
        (Type.UPGRADE,),
        "The leader can move to an upgraded member before its own restart.",
    ),
)


class Caveat(StrEnum):
    """The exceptions to the invariants, each with its reason. The conformance suite accepts no others."""

    INTERRUPTED_RUN = (
        "An on-demand snapshot or a restore can fail if you delete its cluster, because nothing delays a deletion."
    )
    OUTAGE = "A snapshot, a restore or a rehearsal can fail while a fault keeps all members from serving."
    REVOKED_CA = "Members restart outside the maintenance window when you remove a CA, because its key may have leaked."
    REFUSED_SETTING = (
        "A rehearsal fails while the spec has a setting that the server refuses, because its copy has it too."
    )
    LEADER_OF_COPY = (
        "A rehearsal of an SDK application fails if its edit would delete the leader's volume, "
        "because only you can change the leader."
    )
    NO_QUORUM = "An etcd snapshot fails during a quorum loss, because no member can show that its data is current."
    KEYS_WITHOUT_QUORUM = (
        "A restore of keys fails after five minutes without a quorum, so that it does not delay the restores after it."
    )
    FAILED_NODE = "A snapshot fails while a cluster does not serve because it has lost a node that it cannot spare."
    FOLLOWERS = "The followers of an etcd standby restart together and at any time, because they serve no clients."
    OTHER_FOLLOWER = (
        "Rebalancing can move another etcd member than `triad plan` named. "
        "It moves a follower, and a defragmentation changes the leader."
    )
    SHARD_ROLLOUT = "The rollout of a Prometheus shard continues after the window closes, because Kubernetes runs it."
    OTHER_SHARD = "A Prometheus shard can restart during the scheduled snapshot of another, because they share no data."
    REMOVED_SHARD = (
        "A Prometheus shard that is being removed keeps its version when the others hibernate, "
        "because it never starts again."
    )
    MISSING_PROMETHEUS = (
        "Scheduled snapshots fail while their Prometheus is deleted, because the schedule is a resource of its own."
    )
    STAGING_PVC = (
        "`triad plan` does not list the deletion of the staging PVC in a Prometheus move, because it holds only a copy."
    )
    WAL_REPAIR = (
        "`triad plan` does not list the restart that repairs Prometheus's write-ahead log after a full volume, "
        "because no edit causes it."
    )


def strength_of(waiting: Type, other: Type) -> Strength | None:
    """Return how one type gives way to another, or None if it does not."""
    return max((row.strength for row in ROWS if waiting in row.waiting and other in row.others), default=None)


def may_overlap(starting: Type, other: Type) -> bool:
    """Whether a disruptive operation is declared to run alongside another."""
    return any(starting in overlap.starting and other in overlap.others for overlap in OVERLAPS)
