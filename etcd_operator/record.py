"""What is written down of a cluster's members, in the ConfigMap `<name>-members` that their pods read too.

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
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Mapping

from msgspec import Struct

from etcd_operator.restore import progress
from etcd_operator.restore.progress import Progress
from etcd_operator.versions import Line, parse

INITIAL_CLUSTER = "ETCD_INITIAL_CLUSTER"
INITIAL_STATE = "ETCD_INITIAL_CLUSTER_STATE"
CLUSTER_ID = "cluster-id"
CLUSTER_VERSION = "cluster-version"
MEMBERS = "members"
VOTER, PROMISED, LEARNER = "voter", "promised", "learner"
V2_LOG = "v2-log-until"
STILL_WRITTEN = 0
RECOVERY = "recovery"
RESTORE_PENDING = "restore-pending"
TEMPLATE = "template"


class Held(Struct, frozen=True):
    """The member whose data is on a pod's volume."""

    id: int
    volume: str
    """UID of the volume that it was seen on."""
    voter: bool = True
    promised: bool = False
    """Its vote was about to be given or taken away, and was not seen since."""


class Record(Struct, frozen=True):
    """The contents of the ConfigMap."""

    initial: tuple[tuple[str, str], ...]
    """Names and peer URLs, as a member that starts without data needs them."""
    existing: bool = False
    """The cluster was formed."""
    cluster_id: int = 0
    held: dict[str, Held] = {}
    """By name of the pod."""
    line: Line | None = None
    """Major and minor that the members spoke with each other when all of them were last well."""
    recovery: Progress = Progress()
    """Restores and rebuilds."""
    version: str = ""
    image: str = ""
    """What the pods were made with last: for when somebody deletes the StatefulSet, where it stands as well."""
    v2_log: int | None = None
    """The raft index below which the log may hold requests of the v2 API, STILL_WRITTEN while there may be more; see
    old_log. None where it holds none."""

    def expects(self, pod: str) -> bool:
        """A pod of this name may start without data."""
        return any(name == pod for name, _ in self.initial)

    def joined(self) -> dict[str, int]:
        """IDs of the members that had joined, by the pods that their URLs lead to."""
        found = {}
        for name, url in self.initial:
            pod, id_ = pod_of(url), _JOINED.fullmatch(name)
            if id_ is not None and pod != name:
                found[pod] = int(id_[1], 16)
        return found


def pod_of(url: str) -> str:
    """The pod that a peer URL of ours leads to."""
    return url.partition("://")[2].partition(".")[0]


_JOINED = re.compile(r"member-([0-9a-f]+)")


def read(data: Mapping[str, str]) -> Record:
    """Read the ConfigMap's data. What cannot be read is taken as not written."""
    pairs = [p.partition("=") for p in data.get(INITIAL_CLUSTER, "").split(",") if "=" in p]
    held: dict[str, Held] = {}
    for line in data.get(MEMBERS, "").splitlines():
        with contextlib.suppress(ValueError):
            pod, id_, volume, role = line.split()
            held[pod] = Held(int(id_, 16), volume, role in (VOTER, PROMISED), role == PROMISED)
    cluster_id = 0
    with contextlib.suppress(ValueError):
        cluster_id = int(data.get(CLUSTER_ID, ""), 16)
    spoken = parse(data.get(CLUSTER_VERSION, "") + ".0")
    spoken_line = None if spoken is None else spoken.line
    # Only the word `new` may let a cluster be formed: anything else errs on the side of the data.
    initial, existing = tuple((n, u) for n, _, u in pairs), data.get(INITIAL_STATE) != "new"
    version, _, image = data.get(TEMPLATE, "").partition(" ")
    under_way = progress.read(data.get(RECOVERY, ""))
    v2_log = _v2_log(data.get(V2_LOG, ""))
    return Record(initial, existing, cluster_id, held, spoken_line, under_way, version, image, v2_log)


def _role(held: Held) -> str:
    if held.promised:
        return PROMISED
    return VOTER if held.voter else LEARNER


def _v2_log(text: str) -> int | None:
    return int(text) if text.isascii() and text.isdigit() else None


def written(record: Record) -> dict[str, str]:
    """The ConfigMap's data."""
    data = {
        INITIAL_CLUSTER: ",".join(f"{name}={url}" for name, url in record.initial),
        INITIAL_STATE: "existing" if record.existing else "new",
    }
    if record.cluster_id:
        data[CLUSTER_ID] = f"{record.cluster_id:x}"
    if record.line is not None:
        data[CLUSTER_VERSION] = f"{record.line[0]}.{record.line[1]}"
    if record.version:
        data[TEMPLATE] = f"{record.version} {record.image}"
    if record.v2_log is not None:
        data[V2_LOG] = str(record.v2_log)
    if record.held:
        data[MEMBERS] = "".join(
            f"{pod} {held.id:x} {held.volume} {_role(held)}\n" for pod, held in sorted(record.held.items())
        )
    if recovery := progress.written(record.recovery):
        data[RECOVERY] = recovery
    if record.recovery.pending:
        data[RESTORE_PENDING] = record.recovery.pending
    return data
