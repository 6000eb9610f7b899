"""Persisted state: the ConfigMaps `<name>-members` (also read by the pods) and `<name>-care`.

Raft requires that a member never forgets its votes, but etcd lets a member that lost its volume restart under its old
ID, because `--initial-cluster-state=existing` compares only peer URLs. Two keys of `<name>-members` prevent this.

`ETCD_INITIAL_CLUSTER` lists a member under its pod name only while it may start without data: at bootstrap, or after it
was added. Other members are listed by ID, so a pod that lost its data exits with "couldn't find local name in the
initial cluster configuration". A member with a WAL never reads the list (etcd: embed.PeerURLsMapAndToken,
ServerConfig.hasLocalMember).

`members` maps each member to the UID of its PVC, or of its pod for an emptyDir. A new UID alone does not prove that the
data is gone; see `evidence`. The keys `recovery`, `restore-pending` and `check-at-start` track a restore.

`<name>-care` holds the timestamps of remediation and maintenance, and is created on first use. Losing it only resets
the backoffs.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Mapping

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from common.sdk.workload import decode_or
from etcd_operator.api.versions import MinorVersion, parse_version
from etcd_operator.live_import.observation import ImportState, decode_import_state, encode_import_state
from etcd_operator.restore.recovery import RecoveryState, decode_recovery_state, encode_recovery_state
from etcd_operator.tls.observation import TlsConfig, decode_tls_config, encode_tls_config

INITIAL_CLUSTER = "ETCD_INITIAL_CLUSTER"
INITIAL_STATE = "ETCD_INITIAL_CLUSTER_STATE"
CLUSTER_ID_KEY = "cluster-id"
CLUSTER_VERSION_KEY = "cluster-version"
MEMBERS_KEY = "members"
VOTER = "voter"
PROMISED = "promised"
LEARNER = "learner"
V2_LOG_KEY = "v2-log-until"
V2_LOG_STILL_WRITTEN = 0
RECOVERY_KEY = "recovery"
RESTORE_PENDING_KEY = "restore-pending"
CHECK_AT_START_KEY = "check-at-start"
TEMPLATE_KEY = "template"
QUOTA_KEY = "default-quota"
TLS_KEY = "tls"
DEPLOYED_TLS_KEY = "deployed-tls"
IMPORT_KEY = "import"
SOURCE_MEMBER_PREFIX = "source."
"""Names a member of an import's source in the initial cluster. Its pod may be named like one of ours."""
UNKNOWN_MEMBER_PREFIX = "unknown-"
"""Names the members in the record that replaces a deleted one."""
_JOINED_MEMBER_NAME = re.compile(r"member-([0-9a-f]+)")
INITIAL_BACKOFF_SECONDS = 60.0
MAX_BACKOFF_SECONDS = 3600.0
BACKOFF_RESET_SECONDS = 7200.0
"""The first backoff, the longest backoff, and the idle time after which the attempt count resets."""
_MAINTENANCE_KEY = "notes"
RECLAIM_ATTEMPT = "space"
"""The key in `MaintenanceState.tries` for reclaiming space after NOSPACE. Pod names end in a
number, so none collides.
"""
DISARM_ATTEMPT = "room"
"""The key for only disarming NOSPACE, after the quota appears to have been raised."""


class MemberVolume(Struct, frozen=True):
    """The member whose data is on a pod's volume."""

    id: int
    volume: str
    """The UID of the PVC, or of the pod for an emptyDir."""
    voter: bool = True
    vote_uncertain: bool = False
    """True if the member was about to be promoted or removed, and the result has not been observed."""


class ClusterRecord(Struct, frozen=True):
    """The contents of the members ConfigMap."""

    initial_cluster: tuple[tuple[str, str], ...]
    """The names and peer URLs that a member needs to start without data."""
    existing: bool = False
    """True once the cluster was formed."""
    cluster_id: int = 0
    volumes: dict[str, MemberVolume] = {}
    """By pod name."""
    line: MinorVersion | None = None
    """The cluster version when all members were last healthy."""
    recovery: RecoveryState = RecoveryState()
    version: str = ""
    image: str = ""
    """The deployed version and image, kept here in case the StatefulSet is deleted."""
    v2_log: int | None = None
    """The Raft index below which the log may hold v2 requests, V2_LOG_STILL_WRITTEN, or None; see `v2_log`."""
    tls: TlsConfig | None = None
    """Present only while TLS is being turned on. `members_config_map` sets it."""
    importing: ImportState | None = None
    default_quota: int = 0
    """The quota in bytes that was derived from the volume size; 0 if etcd's default applies."""
    deployed_tls: TlsConfig | None = None
    """What the StatefulSet last had, kept here in case it is deleted. `members_config_map` sets it."""

    @property
    def own_urls(self) -> list[str]:
        """The peer URLs in the initial cluster, except those of an import's source."""
        return [url for name, url in self.initial_cluster if not name.startswith(SOURCE_MEMBER_PREFIX)]

    @property
    def is_placeholder(self) -> bool:
        """Whether it replaces a deleted record, and no member list has been read since."""
        unknown = any(name.startswith(UNKNOWN_MEMBER_PREFIX) for name, _ in self.initial_cluster)
        return unknown and self.existing and not self.cluster_id

    def may_start_empty(self, pod: str) -> bool:
        """Whether this pod may start without data."""
        return any(name == pod for name, _ in self.initial_cluster)

    def joined_members(self) -> dict[str, int]:
        """Return the IDs of the members that have joined, by pod name."""
        found = {}
        for name, url in self.initial_cluster:
            pod = pod_of_url(url)
            id_ = _JOINED_MEMBER_NAME.fullmatch(name)
            if id_ is not None and pod != name:
                found[pod] = int(id_[1], 16)
        return found


def pod_of_url(url: str) -> str:
    """Return the pod name in a managed member's peer URL."""
    return url.partition("://")[2].partition(".")[0]


def decode_record(data: Mapping[str, str]) -> ClusterRecord:
    """Decode the ConfigMap's data, ignoring invalid entries."""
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
    minor = None if cluster_minor is None else cluster_minor.line
    # Only the exact value `new` allows bootstrapping, so that a damaged record cannot endanger the data.
    initial = tuple((n, u) for n, _, u in pairs)
    existing = data.get(INITIAL_STATE) != "new"
    version, _, image = data.get(TEMPLATE_KEY, "").partition(" ")
    recovery = decode_recovery_state(data.get(RECOVERY_KEY, ""))
    v2_log = parse_count(data.get(V2_LOG_KEY, ""))
    quota = parse_count(data.get(QUOTA_KEY, "")) or 0
    tls, last = (decode_tls_config(data[key]) if key in data else None for key in (TLS_KEY, DEPLOYED_TLS_KEY))
    importing = decode_import_state(data.get(IMPORT_KEY, ""))
    return ClusterRecord(
        initial, existing, cluster_id, recorded, minor, recovery, version, image, v2_log, tls, importing, quota, last
    )


def _role(recorded: MemberVolume) -> str:
    if recorded.vote_uncertain:
        return PROMISED
    return VOTER if recorded.voter else LEARNER


def parse_count(text: str) -> int | None:
    """Parse a stored number, or return None if it is malformed."""
    return int(text) if text.isascii() and text.isdigit() else None


def encode_record(record: ClusterRecord) -> dict[str, str]:
    """Encode the record as ConfigMap data."""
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
    if record.default_quota:
        data[QUOTA_KEY] = str(record.default_quota)
    for key, config in ((TLS_KEY, record.tls), (DEPLOYED_TLS_KEY, record.deployed_tls)):
        if config is not None:
            data[key] = encode_tls_config(config)
    if record.importing is not None:
        data[IMPORT_KEY] = encode_import_state(record.importing)
    if record.volumes:
        data[MEMBERS_KEY] = "".join(
            f"{pod} {recorded.id:x} {recorded.volume} {_role(recorded)}\n"
            for pod, recorded in sorted(record.volumes.items())
        )
    if recovery := encode_recovery_state(record.recovery):
        data[RECOVERY_KEY] = recovery
    if record.recovery.pending:
        data[RESTORE_PENDING_KEY] = record.recovery.pending
        data[CHECK_AT_START_KEY] = "false" if record.recovery.phase == "Restoring" else "true"
    return data


class Attempts(Struct, frozen=True):
    """The number of attempts, and the Unix time of the last one."""

    count: int
    last: float

    def backoff_until(self, free: int) -> float:
        """Return the earliest time of the next attempt. The backoff doubles after the first `free` attempts."""
        paid = min(self.count, 16) - free
        return self.last + min(MAX_BACKOFF_SECONDS, INITIAL_BACKOFF_SECONDS * 2.0 ** (paid - 1)) if paid > 0 else 0.0


class Expansion(Struct, frozen=True):
    """The capacity of a volume before it was expanded, and the Unix time of the request."""

    size: int
    time: float


class MaintenanceState(Struct, frozen=True, kw_only=True, omit_defaults=True, rename="camel"):
    """The remediation and maintenance state of one cluster. Times are Unix times."""

    defragmented: dict[str, float] = {}
    """The start of the last defragmentation, by pod name."""
    space_since: float = 0.0
    """The start of the current NOSPACE remediation; 0 if there is none."""
    tries: dict[str, Attempts] = {}
    """By the pod whose member was replaced, RECLAIM_ATTEMPT or DISARM_ATTEMPT."""
    unstarted: dict[str, float] = {}
    """When each unmanaged member was first observed as not started, by hexadecimal ID."""
    expanded: dict[str, Expansion] = {}
    """The last expansion of a nearly full volume, by pod name."""

    def with_attempt(self, what: str, now: float) -> MaintenanceState:
        """Return the state with one more attempt recorded."""
        before = self.tries.get(what)
        count = 1 if before is None or now - before.last > BACKOFF_RESET_SECONDS else before.count + 1
        return replace(self, tries={**self.tries, what: Attempts(count, now)})

    def backoff_until(self, what: str, now: float, free: int = 0) -> float:
        """Return the earliest time of the next attempt, or 0 if it may run now."""
        before = self.tries.get(what)
        ends = before.backoff_until(free) if before is not None else 0.0
        return ends if ends > now else 0.0


def maintenance_config_map_name(cluster: str) -> str:
    """Return the name of the ConfigMap that stores MaintenanceState."""
    return f"{cluster}-care"


def decode_maintenance_state(data: Mapping[str, str]) -> MaintenanceState:
    """Decode the ConfigMap's data. Invalid data yields an empty state."""
    return decode_or(data.get(_MAINTENANCE_KEY, "{}"), MaintenanceState())


def encode_maintenance_state(state: MaintenanceState) -> dict[str, str]:
    """Encode the state as ConfigMap data."""
    return {_MAINTENANCE_KEY: msgspec.json.encode(state, order="deterministic").decode()}
