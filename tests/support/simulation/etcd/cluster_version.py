"""The cluster version: how upgrades raise it, how a downgrade lowers it, and which etcd versions can start."""

from __future__ import annotations

from etcd_operator.api.versions import Version
from etcd_operator.client.cluster import EtcdError
from tests.support.simulation.etcd.raft import ClusterVersion, DataDir, Ensemble, Entry, Line, Process

STORAGE_VERSION_SINCE = (3, 6)


def startup_error(data: DataDir | None, remote: ClusterVersion | None, version: Version) -> str:
    """Return why this version cannot start on this data or join these members, or an empty string.

    The messages and their order follow 3.5.35 on data from 3.6, and 3.6.16 on data from 3.7. etcd 3.5 has no storage
    version, and exits at the first log entry that raises the cluster version above its own.
    """
    if data is not None and data.storage is not None and STORAGE_VERSION_SINCE <= version.line < data.storage:
        return (
            f'{{"msg":"discovery failed","error":"version \\"{_format_version(data.storage)}.0\\" is not supported"}}'
        )
    agreed = data.agreed if data is not None else remote
    if agreed is not None and agreed.line is not None and version.line < agreed.line:
        versions = (e.agreed.line for e in data.log if e.agreed and e.agreed.line) if data is not None else ()
        first = next((line for line in versions if line > version.line), agreed.line)
        return f'{{"msg":"{_TOO_OLD}","determined-cluster-version":"{_format_version(first)}"}}'
    if data is None and agreed is not None and agreed.downgrade_to is not None:
        return "server version is not allowed to join when downgrade is enabled"
    if data is not None and data.storage is not None and version.line < data.storage:
        return "the storage version is newer than the server version"
    return ""


_TOO_OLD = "invalid downgrade; server version is lower than determined cluster version"


def _format_version(line: Line) -> str:
    return f"{line[0]}.{line[1]}"


def update_versions(ensemble: Ensemble) -> None:
    """Run the periodic updates of the cluster version and of each member's storage version."""
    for process in ensemble:
        if process.leads and ensemble.has_quorum(process):
            _update_cluster_version(ensemble, process)
    for process in ensemble:
        line = process.data.agreed.line
        if line is not None and process.version.line >= STORAGE_VERSION_SINCE:
            process.data.storage = min(line, process.version.line)


def _update_cluster_version(ensemble: Ensemble, leader: Process) -> None:
    """Raise the cluster version to the lowest member version, or advance a downgrade."""
    members = [ensemble.reach(leader, p) for p in leader.data.config.values()]
    if any(m is None for m in members):
        return
    lines = [m.version.line for m in members if m is not None]
    agreed = leader.data.agreed
    if agreed.downgrade_to is not None:
        if agreed.line != agreed.downgrade_to:
            _propose(ensemble, leader, ClusterVersion(agreed.downgrade_to, agreed.downgrade_to))
        elif all(line == agreed.downgrade_to for line in lines):
            _propose(ensemble, leader, ClusterVersion(agreed.line))
    elif agreed.line is None or agreed.line < min(lines):
        _propose(ensemble, leader, ClusterVersion(min(lines)))


def probe_cluster_version(agreed: ClusterVersion, line: Line) -> tuple[bool, bool]:
    """Return whether the cluster has this version, and if so whether a downgrade is in progress."""
    return (True, agreed.downgrade_to is not None) if agreed.line == line else (False, False)


def enable_downgrade(ensemble: Ensemble, leader: Process, target: str) -> None:
    """Maintenance.Downgrade, ENABLE."""
    major, minor = (int(part) for part in target.split(".")[:2])
    agreed = leader.data.agreed
    if agreed.line != (major, minor + 1):
        raise EtcdError("etcdserver: invalid downgrade target version")
    if agreed.downgrade_to is not None:
        raise EtcdError("etcdserver: cluster has a downgrade job in progress")
    _propose(ensemble, leader, ClusterVersion(agreed.line, (major, minor)))


def cancel_downgrade(ensemble: Ensemble, leader: Process) -> None:
    """Maintenance.Downgrade, CANCEL."""
    if leader.data.agreed.downgrade_to is None:
        raise EtcdError("etcdserver: no inflight downgrade job")
    _propose(ensemble, leader, ClusterVersion(leader.data.agreed.line))


def _propose(ensemble: Ensemble, leader: Process, agreed: ClusterVersion) -> None:
    ensemble.propose(leader, Entry(leader.data.term, agreed=agreed))
