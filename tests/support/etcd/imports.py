"""Observation builders for a live import: `importing("ab", source="xyz")` has two new members and three old ones."""

from __future__ import annotations

from msgspec.structs import replace

from etcd_operator.api.versions import parse_version
from etcd_operator.live_import.observation import ImportState, SourceObservation
from etcd_operator.live_import.workload import SourceWorkload
from etcd_operator.membership.observation import Member
from tests.support.etcd.observations import cluster, new

ENDPOINT = "http://old:2379"


def source_member(letter, *, leader="x", down="", version="3.6.16", scheme="http", **fields):
    """A member whose pod has the name of one of ours, behind another Service: `x` is db-0.old."""
    ordinal = "xyzvw".index(letter)
    return Member(
        id=0x900 + ordinal, pod="", name=f"old-{letter}", url=f"{scheme}://db-{ordinal}.old.default.svc:2380",
        alive=letter not in down, leader=letter == leader, raft_index=10_000, revision=50,
        version=None if letter in down else parse_version(version), **fields,
    )  # fmt: skip


def variables(env):
    return [{"name": name, "value": value} for name, value in env.items()]


def with_source_pod(observed, env=None, pod=None, **container):
    """Add a pod of the source. The other arguments are fields of its etcd container."""
    spec = {"containers": [{"name": "etcd", "env": variables(env or {}), **container}], **(pod or {})}
    return replace(observed, source_workload=SourceWorkload(pod_specs=(spec,)))


def checking(members=None, observed=None, request=None, **fields):
    """A new resource, and a source with three members."""
    resource = new(importFrom={"endpoints": [ENDPOINT], "skipSnapshot": True, **(request or {})}, **fields)
    members = tuple(map(source_member, "xyz") if members is None else members)
    source = observed or SourceObservation()
    return replace(resource, members=members, cluster_id=7, import_state=ImportState(stage="Checking"), source=source)


def importing(ours, source="xyz", *, stage="Joining", leader="x", down="", request=None, size=3, **fields):
    """An import in progress. `ours` and the other arguments are as for `cluster`."""
    requested = {"endpoints": [ENDPOINT], "skipSnapshot": True, **(request or {})}
    observed = cluster(ours or "a", size=size, leader=leader, down=down, importFrom=requested, **fields)
    theirs = tuple(source_member(m, leader=leader, down=down, version=fields.get("made", "3.6.16")) for m in source)
    state = ImportState(stage=stage, cluster_id=7, sources=tuple(m.url for m in theirs))
    record = observed.record if ours else replace(observed.record, initial_cluster=(), volumes={})
    if not ours:
        observed = replace(
            observed, members=(), pods=(), claims=(), stateful_set=replace(observed.stateful_set, replicas=0)
        )
    members = (*observed.members, *theirs) if fields.get("known", True) else ()
    return replace(observed, members=members, import_state=state, record=replace(record, importing=state))
