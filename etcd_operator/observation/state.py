"""Persisted state: the ConfigMaps `<name>-members` (also read by the pods) and `<name>-care`.

Why anything is written down: raft rests on a member never forgetting what it voted for. etcd itself would let a member
that lost its volume start again under its old ID, since `--initial-cluster-state=existing` only compares peer URLs. So
two things stand here.

`ETCD_INITIAL_CLUSTER` names by its pod only a member that is to start without data: all of them at the first start,
later the one that was added and has not joined yet. The others stand there under their IDs. A pod that finds no data
looks for its own name in the list, and if it is not there it ends with "couldn't find local name in the initial
cluster configuration". A pod that has its data never reads the list. (etcd: embed.PeerURLsMapAndToken is called for
members without a WAL only; ServerConfig.hasLocalMember.)

`members` says which member's data is on which volume (UID of the claim, or of the pod for an emptyDir). A new UID alone
does not prove that the data is gone; see `evidence`.

`recovery` and `restore-pending` say how far a restore is, and which pods have yet to be restored; see restore/.

What healing and maintenance write down for later looks, in the ConfigMap `<name>-care`. Only what the world itself does
not tell: when something was last tried, and since when it is so. It is made when there is something to note for the
first time. Without it nothing is lost but patience: what was tried is tried again at once.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Mapping

import msgspec
from msgspec import Struct

from common.workload.manifests import decode_or
from etcd_operator.api.versions import MinorVersion, parse_version
from etcd_operator.observation.recovery import RecoveryState, decode_recovery_state, encode_recovery_state

INITIAL_CLUSTER = "ETCD_INITIAL_CLUSTER"
INITIAL_STATE = "ETCD_INITIAL_CLUSTER_STATE"
CLUSTER_ID_KEY = "cluster-id"
CLUSTER_VERSION_KEY = "cluster-version"
MEMBERS_KEY = "members"
VOTER, PROMISED, LEARNER = "voter", "promised", "learner"
V2_LOG_KEY = "v2-log-until"
V2_LOG_STILL_WRITTEN = 0
RECOVERY_KEY = "recovery"
RESTORE_PENDING_KEY = "restore-pending"
TEMPLATE_KEY = "template"
_JOINED_MEMBER_NAME = re.compile(r"member-([0-9a-f]+)")
INITIAL_BACKOFF_SECONDS = 60.0
MAX_BACKOFF_SECONDS = 3600.0
BACKOFF_RESET_SECONDS = 7200.0
"""Seconds between tries of one thing: after the first, at most, and after which the next counts as the first again."""
_MAINTENANCE_KEY = "notes"
RECLAIM_ATTEMPT = "space"
"""In `Notes.tries`: the healing of NOSPACE. No pod has this name: those end with their number."""
DISARM_ATTEMPT = "room"
"""The same of an alarm that was cleared without more, since the quota seemed to be larger by now."""


class MemberVolume(Struct, frozen=True):
    """The member whose data is on a pod's volume."""

    id: int
    volume: str
    """UID of the volume that it was seen on."""
    voter: bool = True
    vote_uncertain: bool = False
    """Its vote was about to be given or taken away, and was not seen since."""


class ClusterRecord(Struct, frozen=True):
    """The contents of the ConfigMap."""

    initial_cluster: tuple[tuple[str, str], ...]
    """Names and peer URLs, as a member that starts without data needs them."""
    existing: bool = False
    """The cluster was formed."""
    cluster_id: int = 0
    volumes: dict[str, MemberVolume] = {}
    """By name of the pod."""
    line: MinorVersion | None = None
    """Major and minor that the members spoke with each other when all of them were last well."""
    recovery: RecoveryState = RecoveryState()
    """Restores and rebuilds."""
    version: str = ""
    image: str = ""
    """What the pods were made with last: for when somebody deletes the StatefulSet, where it stands as well."""
    v2_log: int | None = None
    """The raft index below which the log may hold requests of the v2 API, STILL_WRITTEN while there may be more; see
    old_log. None where it holds none."""

    def may_start_empty(self, pod: str) -> bool:
        """A pod of this name may start without data."""
        return any(name == pod for name, _ in self.initial_cluster)

    def joined_members(self) -> dict[str, int]:
        """IDs of the members that had joined, by the pods that their URLs lead to."""
        found = {}
        for name, url in self.initial_cluster:
            pod, id_ = pod_of_url(url), _JOINED_MEMBER_NAME.fullmatch(name)
            if id_ is not None and pod != name:
                found[pod] = int(id_[1], 16)
        return found


def pod_of_url(url: str) -> str:
    """The pod that a peer URL of ours leads to."""
    return url.partition("://")[2].partition(".")[0]


def decode_record(data: Mapping[str, str]) -> ClusterRecord:
    """Read the ConfigMap's data. What cannot be read is taken as not written."""
    pairs = [p.partition("=") for p in data.get(INITIAL_CLUSTER, "").split(",") if "=" in p]
    recorded: dict[str, MemberVolume] = {}
    for line in data.get(MEMBERS_KEY, "").splitlines():
        with contextlib.suppress(ValueError):
            pod, id_, volume, role = line.split()
            recorded[pod] = MemberVolume(int(id_, 16), volume, role in (VOTER, PROMISED), role == PROMISED)
    cluster_id = 0
    with contextlib.suppress(ValueError):
        cluster_id = int(data.get(CLUSTER_ID_KEY, ""), 16)
    cluster_minor = parse_version(data.get(CLUSTER_VERSION_KEY, "") + ".0")
    spoken_line = None if cluster_minor is None else cluster_minor.line
    # Only the word `new` may let a cluster be formed: anything else errs on the side of the data.
    initial, existing = tuple((n, u) for n, _, u in pairs), data.get(INITIAL_STATE) != "new"
    version, _, image = data.get(TEMPLATE_KEY, "").partition(" ")
    under_way = decode_recovery_state(data.get(RECOVERY_KEY, ""))
    v2_log = _parse_v2_log(data.get(V2_LOG_KEY, ""))
    return ClusterRecord(initial, existing, cluster_id, recorded, spoken_line, under_way, version, image, v2_log)


def _role(recorded: MemberVolume) -> str:
    if recorded.vote_uncertain:
        return PROMISED
    return VOTER if recorded.voter else LEARNER


def _parse_v2_log(text: str) -> int | None:
    return int(text) if text.isascii() and text.isdigit() else None


def encode_record(record: ClusterRecord) -> dict[str, str]:
    """The ConfigMap's data."""
    data = {
        INITIAL_CLUSTER: ",".join(f"{name}={url}" for name, url in record.initial_cluster),
        INITIAL_STATE: "existing" if record.existing else "new",
    }
    if record.cluster_id:
        data[CLUSTER_ID_KEY] = f"{record.cluster_id:x}"
    if record.line is not None:
        data[CLUSTER_VERSION_KEY] = f"{record.line[0]}.{record.line[1]}"
    if record.version:
        data[TEMPLATE_KEY] = f"{record.version} {record.image}"
    if record.v2_log is not None:
        data[V2_LOG_KEY] = str(record.v2_log)
    if record.volumes:
        data[MEMBERS_KEY] = "".join(
            f"{pod} {recorded.id:x} {recorded.volume} {_role(recorded)}\n"
            for pod, recorded in sorted(record.volumes.items())
        )
    if recovery := encode_recovery_state(record.recovery):
        data[RECOVERY_KEY] = recovery
    if record.recovery.pending:
        data[RESTORE_PENDING_KEY] = record.recovery.pending
    return data


class Attempts(Struct, frozen=True):
    """How often something was tried, and when last (seconds since the epoch)."""

    count: int
    last: float

    def backoff_until(self, free: int) -> float:
        """Not before then is it tried again. The pauses double, after so many tries that cost none."""
        paid = min(self.count, 16) - free
        return self.last + min(MAX_BACKOFF_SECONDS, INITIAL_BACKOFF_SECONDS * 2.0 ** (paid - 1)) if paid > 0 else 0.0


class MaintenanceState(Struct, frozen=True, kw_only=True, omit_defaults=True, rename="camel"):
    """All notes of one cluster. Times are seconds since the epoch."""

    defragmented: dict[str, float] = {}
    """By pod: when its member was last told to defragment."""
    space_since: float = 0.0
    """When the healing of NOSPACE began that is under way; 0 while none is."""
    tries: dict[str, Attempts] = {}
    """By what was tried: a pod whose member was replaced, or SPACE."""
    unstarted: dict[str, float] = {}
    """By ID in hexadecimal: when a member that somebody else added was first seen not started."""

    def with_attempt(self, what: str, now: float) -> MaintenanceState:
        """With one try more."""
        before = self.tries.get(what)
        count = 1 if before is None or now - before.last > BACKOFF_RESET_SECONDS else before.count + 1
        return msgspec.structs.replace(self, tries={**self.tries, what: Attempts(count, now)})

    def backoff_until(self, what: str, now: float, free: int = 0) -> float:
        """When it may be tried again; 0 where that is now."""
        before = self.tries.get(what)
        ends = before.backoff_until(free) if before is not None else 0.0
        return ends if ends > now else 0.0


def maintenance_config_map_name(cluster: str) -> str:
    """Name of the ConfigMap."""
    return f"{cluster}-care"


def decode_maintenance_state(data: Mapping[str, str]) -> MaintenanceState:
    """Read the ConfigMap's data. What cannot be read is taken as not written."""
    return decode_or(data.get(_MAINTENANCE_KEY, "{}"), MaintenanceState())


def encode_maintenance_state(state: MaintenanceState) -> dict[str, str]:
    """The ConfigMap's data."""
    return {_MAINTENANCE_KEY: msgspec.json.encode(state, order="deterministic").decode()}
