"""The minor that members speak with each other: how it rises, how a downgrade lowers it, and who may start."""

from __future__ import annotations

from etcd_operator.api.versions import Version
from etcd_operator.client.cluster import EtcdError
from tests.support.simulation.etcd.raft import Agreed, DataDir, Ensemble, Entry, Line, Process

STORAGE_HAS_FORMS = (3, 6)


def refuses_to_start(data: DataDir | None, remote: Agreed | None, version: Version) -> str:
    """Why etcd of this version would not start on this data, or beside these members; empty where it would.

    Words and order as of 3.5.35 on data of 3.6 and of 3.6.16 on data of 3.7: 3.5 knows of no forms, and ends at the
    first entry of its log that raises the minor above its own.
    """
    if data is not None and data.storage is not None and STORAGE_HAS_FORMS <= version.line < data.storage:
        return f'{{"msg":"discovery failed","error":"version \\"{_written(data.storage)}.0\\" is not supported"}}'
    agreed = data.agreed if data is not None else remote
    if agreed is not None and agreed.line is not None and version.line < agreed.line:
        told = (e.agreed.line for e in data.log if e.agreed and e.agreed.line) if data is not None else ()
        first = next((line for line in told if line > version.line), agreed.line)
        return f'{{"msg":"{_TOO_OLD}","determined-cluster-version":"{_written(first)}"}}'
    if data is None and agreed is not None and agreed.downgrade_to is not None:
        return "server version is not allowed to join when downgrade is enabled"
    if data is not None and data.storage is not None and version.line < data.storage:
        return "the data has the form of a newer version"
    return ""


_TOO_OLD = "invalid downgrade; server version is lower than determined cluster version"


def _written(line: Line) -> str:
    return f"{line[0]}.{line[1]}"


def see_to(ensemble: Ensemble) -> None:
    """What the leader and each member do every few seconds."""
    for process in ensemble:
        if process.leads and ensemble.decides(process):
            _lead(ensemble, process)
    for process in ensemble:
        line = process.data.agreed.line
        if line is not None and process.version.line >= STORAGE_HAS_FORMS:
            process.data.storage = min(line, process.version.line)


def _lead(ensemble: Ensemble, leader: Process) -> None:
    """Move the members to the highest minor that all know, or to the one a downgrade leads to; close a downgrade."""
    members = [ensemble.reach(leader, p) for p in leader.data.config.values()]
    if any(m is None for m in members):
        return
    lines = [m.version.line for m in members if m is not None]
    agreed = leader.data.agreed
    if agreed.downgrade_to is not None:
        if agreed.line != agreed.downgrade_to:
            _agree(ensemble, leader, Agreed(agreed.downgrade_to, agreed.downgrade_to))
        elif all(line == agreed.downgrade_to for line in lines):
            _agree(ensemble, leader, Agreed(agreed.line))
    elif agreed.line is None or agreed.line < min(lines):
        _agree(ensemble, leader, Agreed(min(lines)))


def probe_cluster_version(agreed: Agreed, line: Line) -> tuple[bool, bool]:
    """What a downgrade to the minor below would be answered."""
    return (True, agreed.downgrade_to is not None) if agreed.line == line else (False, False)


def enable_downgrade(ensemble: Ensemble, leader: Process, target: str) -> None:
    """Maintenance.Downgrade, ENABLE."""
    major, minor = (int(part) for part in target.split(".")[:2])
    agreed = leader.data.agreed
    if agreed.line != (major, minor + 1):
        raise EtcdError("etcdserver: invalid downgrade target version")
    if agreed.downgrade_to is not None:
        raise EtcdError("etcdserver: cluster has a downgrade job in progress")
    _agree(ensemble, leader, Agreed(agreed.line, (major, minor)))


def cancel_downgrade(ensemble: Ensemble, leader: Process) -> None:
    """Maintenance.Downgrade, CANCEL."""
    if leader.data.agreed.downgrade_to is None:
        raise EtcdError("etcdserver: no inflight downgrade job")
    _agree(ensemble, leader, Agreed(leader.data.agreed.line))


def _agree(ensemble: Ensemble, leader: Process, agreed: Agreed) -> None:
    ensemble.propose(leader, Entry(leader.data.term, agreed=agreed))
